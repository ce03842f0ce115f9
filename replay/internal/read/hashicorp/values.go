package hashicorp

import (
	"bytes"
	"cmp"
	"regexp"
	"strings"

	"tabletop/replay/internal/jsonscan"
	"tabletop/replay/internal/read/message"
	"tabletop/replay/internal/read/stamp"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// syntax defines the placeholders, such as <peer>, that this dialect's message patterns may use.
var syntax = message.Syntax[*parser]{NoLength: -1, Holes: map[string]message.Hole[*parser]{
	"node":    {Set: (*parser).node},
	"peer":    {Set: (*parser).peer, Gives: message.Peer},
	"host":    {Set: func(p *parser, st *says, b []byte) { st.PeerAddress = p.Keep(b) }},
	"leader":  {Set: (*parser).leader},
	"server":  {Set: (*parser).server},
	"servers": {Set: (*parser).servers},
	"why":     {Set: (*parser).why, Gives: message.Why},
	"ago":     {Set: (*parser).ago, Gives: message.Length},
}}

var (
	localNode    = regexp.MustCompile(`(?:^Node at |LocalID:")([^ "]+)`)
	listedServer = regexp.MustCompile(`(Voter|Nonvoter|Staging) (?:ID:)?(\S+) (?:Address:)?([^ }]+)|([^\s,[]+:\d+)`)
	namedServer  = regexp.MustCompile(`^(\S+) \(Addr: (?:tcp/)?([^)]+)\)`)
)

// node sets st.Node to the server that wrote the line, from "Node at ADDRESS [Follower]" or from the LocalID in raft's
// configuration.
func (p *parser) node(st *says, b []byte) {
	if m := localNode.FindSubmatch(b); m != nil {
		st.Node = p.Keep(m[1])
	}
}

// peer sets the statement's peer from "{Voter ID ADDRESS}", from the equivalent JSON object, or from a single name or
// address.
func (p *parser) peer(st *says, b []byte) {
	if bytes.HasPrefix(b, []byte(`{"`)) {
		st.Peer = p.Keep(jsonscan.Field(b, "ID"))
		st.PeerAddress = p.Keep(jsonscan.Field(b, "Address"))
		return
	}
	switch words := bytes.Fields(bytes.Trim(b, "{}")); len(words) {
	case 3:
		st.Peer, st.PeerAddress = p.Keep(words[1]), p.Keep(words[2])
	case 1:
		st.Peer = p.Keep(words[0])
	}
}

// leader handles a vote that is denied because the voter already has a leader. It stores that leader in st.No.
func (p *parser) leader(st *says, b []byte) { st.No = strings.Fields(p.Keep(b)) }

// ago parses the time since a follower last answered. Text logs write it like 2.5s, and JSON logs as a number of
// nanoseconds.
func (p *parser) ago(st *says, b []byte) {
	st.Length = max(stamp.Duration(b), int64(message.Number(b)/1000))
}

// servers parses a Raft configuration such as "[{Suffrage:Voter ID:id Address:address} …]", or a plain list of
// addresses. It puts the voters into st.Yes, the others into st.No, and "id=address" pairs into st.Text.
func (p *parser) servers(st *says, b []byte) {
	for _, m := range listedServer.FindAllSubmatch(b, threshold.MaxVoters) {
		suffrage, id := string(m[1]), p.Keep(m[2])
		address := cmp.Or(p.Keep(m[3]), p.Keep(m[4]))
		if suffrage == "" || suffrage == "Voter" {
			st.Yes = append(st.Yes, address)
		} else {
			st.No = append(st.No, address)
		}
		st.Text += cmp.Or(id, address) + "=" + address + " "
	}
}

// server parses a server's name and address from a text such as "s1 (Addr: tcp/192.0.2.1:8300) (DC: dc1)".
func (p *parser) server(st *says, b []byte) {
	if m := namedServer.FindSubmatch(b); m != nil {
		st.Text, st.PeerAddress = p.Keep(m[1]), p.Keep(m[2])
	}
	if bytes.HasPrefix(p.module, []byte("nomad")) {
		st.Group = ofAnyRegion
	}
}

// why stores the error of a failed RPC, and sets the Reason if it is an ordinary network error. Other errors get no
// Reason here, so that the report quotes them.
func (p *parser) why(st *says, b []byte) {
	has := func(words string) bool { return message.Contains(b, words) }
	st.Text = p.KeepError(b)
	switch {
	case st.Group == ofAnyAgent && has("EOF"):
		// An EOF on autopilot's health check does not mean that the peer is failing now. Either end may close the old
		// connection long after a partition has healed.
		st.Kind = text.Note
	case has("connection refused"), has("actively refused"):
		st.Reason = text.ReasonCallRefused
	case has("i/o timeout") && has("dial "):
		st.Reason = text.ReasonConnectTimeout
	case has("i/o timeout"):
		st.Reason = text.ReasonReplyTimeout
	case has("no route to host"), has("network is unreachable"):
		st.Reason = text.ReasonNotConnected
	case has("deadline exceeded"):
		// Autopilot's health check gives up after only a second. Do not record that as a timeout, which would imply the
		// much longer wait of a Raft RPC.
		st.Reason = text.ReasonNotConnected
	}
}
