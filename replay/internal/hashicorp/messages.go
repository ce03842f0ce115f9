package hashicorp

import (
	"bytes"
	"cmp"
	"regexp"
	"strings"

	"tabletop/engine/trace"
	"tabletop/replay/internal/jsonscan"
	"tabletop/replay/internal/message"
	"tabletop/replay/internal/stamp"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

type says = text.Statement

var row = message.NewRow[*parser]

// The versions of the library, and the programs.
const (
	sentences = "raft 0.1–1.1.1"
	keyed     = "raft 1.1.2+"
	every     = "raft 0.1+"
	preVotes  = "raft 1.7+"
	gossiping = "Consul, Nomad"
	// gossip is the Group, until complete, of what may be about an agent that is no server.
	gossip  = "gossip"
	rejoins = "Vault, to join its cluster" // the start that counts where a log has only the lines about raft
)

var syntax = message.Syntax[*parser]{NoLength: -1, Holes: map[string]message.Hole[*parser]{
	"node":    {Set: (*parser).node},
	"peer":    {Set: (*parser).peer, Gives: message.Peer},
	"leader":  {Set: func(p *parser, st *says, b []byte) { st.No = strings.Fields(p.Keep(b)) }},
	"server":  {Set: (*parser).called},
	"servers": {Set: (*parser).servers},
	"why":     {Set: (*parser).why, Gives: message.Why},
	"ago": {Gives: message.Length, Set: func(_ *parser, st *says, b []byte) { // JSON has nanoseconds
		st.Length = max(stamp.Duration(b), int64(message.Number(b)/1000))
	}},
}}

var messages = syntax.Table(
	row(every, says{Kind: text.Members}, "initial configuration | servers=<servers>", "Initial configuration<servers>").Then((*parser).starts),
	row(every, says{Kind: text.Members}, "updating configuration | servers=<servers>", "Updating configuration with * to <servers>"),
	row(gossiping, says{Kind: text.Members}, "<F|f>ound expected number of peers, attempting bootstrap | peers=<servers>",
		"<F|f>ound expected number of peers<, attempting bootstrap:|> <servers>"),
	row("Vault", says{Kind: text.Start, Text: "Vault"}, "proxy environment"),
	row("Vault", says{Kind: text.Start, Text: rejoins}, "raft retry join initiated"),
	row("Vault", says{Kind: text.Boot}, "creating Raft | config=<node>"),
	row(gossiping, says{Kind: text.Boot}, "<starting restore|restored|Restored> from snapshot*", "detected plugin", "bootstrap_expect *"),
	row(gossiping+", Vault", says{Kind: text.Stop, Text: "$0"}, "shutting down server", "server starting leave", "<R|r>equesting shutdown", "marked as sealed"),

	row(keyed, says{Kind: text.RoleIs, Role: trace.Follower, Now: true}, "entering follower state | follower=<node> | leader=<peer> | leader-address=<peer>"),
	row(sentences, says{Kind: text.RoleIs, Role: trace.Follower, Now: true}, `<node> entering Follower state (Leader: "<peer>")`, "<node> entering Follower state"),
	row(every, says{Kind: text.Stands}, "entering candidate state | node=<node> | term=<term>", "<node> entering Candidate state in term <term>", "<node> entering Candidate state"),
	row(every, says{Kind: text.RoleIs, Role: trace.Leader, Now: true}, "entering leader state | leader=<node>", "<node> entering Leader state"),
	row(every, says{Reason: text.ReasonTimedOut}, "heartbeat timeout reached, starting election | last-leader=<peer> | last-leader-addr=<peer>",
		`Heartbeat timeout from "<peer>" reached, starting election`, "Heartbeat timeout reached, starting election", "Election timeout reached, restarting election"),
	row(preVotes, says{Kind: text.Decided, Pre: true, Won: true}, "pre-vote successful, starting election | term=<term>"),
	row(preVotes, says{Kind: text.Decided, Pre: true}, "pre-vote campaign failed, waiting for election timeout"),
	row(keyed, says{Kind: text.Decided, Won: true}, "election won | term=<term>", "Election won. Tally: *"),
	row(keyed, says{Kind: text.StepsDown, Reason: text.ReasonNoQuorum, Text: "a majority did not answer"}, "<f|F>ailed to contact quorum of nodes, stepping down"),
	row(keyed, says{Kind: text.HearsTerm}, "peer has newer term, stopping replication | peer=<peer>", "peer <peer> has newer term, stopping replication"),

	row(preVotes, says{Kind: text.Votes, Pre: true, Reason: text.ReasonHasLeader, Text: text.Led}, "rejecting pre-vote request since we have a leader | from=<peer> | leader=<leader>"),
	row(keyed, says{Kind: text.Votes, Reason: text.ReasonHasLeader, Text: text.Led}, "rejecting vote request since we have a leader | from=<peer> | leader=<leader>",
		"Rejecting vote request from <peer> since we have a leader: <leader>"),
	row(preVotes, says{Kind: text.Votes, Pre: true}, "rejecting pre-vote request since <text> | candidate=<peer> | from=<peer>"),
	row(keyed, says{Kind: text.Votes}, "rejecting vote request since <text> | candidate=<peer> | from=<peer>", "Rejecting vote request from <peer> since <text>"),

	row(keyed, says{Kind: text.PeerUp, Reason: text.ReasonReplicates, Text: "replicates to it"}, "pipelining replication | peer=<peer>", "pipelining replication to peer <peer>",
		"appendEntries rejected, sending older logs | peer=<peer>", "AppendEntries to <peer> rejected, sending older logs*"), // all that a log of warnings has of an answer
	row(keyed, says{Kind: text.Unreachable, Reason: text.ReasonReplyTimeout, Text: "no contact"}, "failed to contact | server-id=<peer> | time=<ago>", "Failed to contact <peer> in <ago>"),
	row(keyed, says{Kind: text.Unreachable}, "failed to <heartbeat|appendEntries> to | peer=<peer> | error=<why>", "failed to make requestVote RPC | target=<peer> | error=<why>"),
	row(sentences, says{Kind: text.Unreachable}, "Failed to <heartbeat|AppendEntries|make RequestVote RPC> to <peer>: <why>"),

	row(gossiping, says{Kind: text.Called}, "<Adding LAN|Removing LAN|adding|removing> server | server=<server>", "<A|a>dding <LAN |>server <server>", "<R|r>emoving <LAN |>server <server>"),
	row(gossiping, says{Kind: text.LeaderIs, Group: gossip}, "New leader elected | payload=<peer>", "New leader elected: <peer>"),
	row(gossiping, says{Kind: text.PeerUp, Group: gossip, Text: "gossip: alive"}, "EventMemberJoin: <peer> *"),
	row(gossiping, says{Kind: text.PeerDown, Group: gossip, Text: "gossip: failed"}, "EventMemberFailed: <peer> *"),
	row(gossiping, says{Kind: text.PeerDown, Reason: text.ReasonShutdown, Group: gossip, Text: "gossip: left"}, "EventMemberLeave: <peer> *"),
	row(gossiping, says{Kind: text.Unreachable, Reason: text.ReasonNotConnected, Group: gossip, Text: "gossip: no acks"}, "Suspect <peer> has failed, no acks received"),
	row(gossiping, says{Kind: text.Unreachable, Group: gossip}, "<e|E>rror <getting|retrieving> server health from server | server=<peer> | error=<why>", `error getting server health from "<peer>": <why>`),
	row("autopilot", says{Group: gossip, Text: "autopilot: $0"}, "<Promoting server|Attempting removal of failed server node> | address=<peer> | name=<peer>"),
)

// starts reads the line with which raft begins in a process. Now is false where Vault is initialised or joins, which takes no new one.
func (p *parser) starts(st says) {
	p.State(says{Kind: text.Start, Node: st.Node, Now: !bytes.HasPrefix(p.module, []byte("storage")) || string(p.Field("index")) != "1"})
	p.State(st)
}

var (
	writer = regexp.MustCompile(`(?:^Node at |LocalID:")([^ "]+)`)
	server = regexp.MustCompile(`(Voter|Nonvoter|Staging) (?:ID:)?(\S+) (?:Address:)?([^ }]+)|([^\s,[]+:\d+)`)
	called = regexp.MustCompile(`^(\S+) \(Addr: (?:tcp/)?([^)]+)\)`)
)

func (p *parser) node(st *says, b []byte) {
	if m := writer.FindSubmatch(b); m != nil {
		st.Node = p.Keep(m[1])
	}
}

// peer reads "{Voter id address}", the same in JSON, or any one name.
func (p *parser) peer(st *says, b []byte) {
	if bytes.HasPrefix(b, []byte(`{"`)) {
		st.Peer, st.PeerAddress = p.Keep(jsonscan.Field(b, "ID")), p.Keep(jsonscan.Field(b, "Address"))
	} else if words := bytes.Fields(bytes.Trim(b, "{}")); len(words) == 3 {
		st.Peer, st.PeerAddress = p.Keep(words[1]), p.Keep(words[2])
	} else if len(words) == 1 {
		st.Peer = p.Keep(words[0])
	}
}

// servers reads "[{Suffrage:Voter ID:id Address:address} …]", or a list of addresses. Text has "id=address …".
func (p *parser) servers(st *says, b []byte) {
	for _, m := range server.FindAllSubmatch(b, threshold.MaxVoters) {
		address := p.Keep(m[3]) + p.Keep(m[4])
		if len(m[1]) == 0 || m[1][0] == 'V' {
			st.Yes = append(st.Yes, address)
		} else {
			st.No = append(st.No, address)
		}
		st.Text += cmp.Or(p.Keep(m[2]), address) + "=" + address + " "
	}
}

// called reads "s1 (Addr: tcp/192.0.2.1:8300) (DC: dc1)".
func (p *parser) called(st *says, b []byte) {
	if m := called.FindSubmatch(b); m != nil {
		st.Text, st.PeerAddress = p.Keep(m[1]), p.Keep(m[2])
	}
}

// why reads an error. One that says more than that the peer did not answer has no Reason, and is quoted.
func (p *parser) why(st *says, b []byte) {
	has := func(words string) bool { return message.Contains(b, words) }
	switch st.Text = p.KeepError(b); {
	case st.Group == gossip && has("EOF"): // either end closes autopilot's connection, long after a cut has healed
		st.Kind = text.Note
	case has("connection refused"), has("actively refused"):
		st.Reason = text.ReasonCallRefused
	case has("i/o timeout") && has("dial "):
		st.Reason = text.ReasonConnectTimeout
	case has("i/o timeout"):
		st.Reason = text.ReasonReplyTimeout
	case has("no route to host"), has("network is unreachable"), has("deadline exceeded"): // autopilot waits only a second
		st.Reason = text.ReasonNotConnected
	}
}
