package hashicorp

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// directory ties the names of servers together, as far as lines have told.
type directory struct {
	address map[string]string // by raft id or node name
	name    map[string]string // by address; empty for a server that has none
}

var generated = regexp.MustCompile(`^[0-9a-f]{8}-[0-9a-f-]{27}$|:`)

// learn takes in what a statement tells of names. In Vault a raft id is the node name, unless it was generated.
func (d directory) learn(st *says) {
	tie := func(id, address string, isName bool) {
		if d.address[id], d.name[address] = address, d.name[address]; isName {
			d.name[address] = id
		}
	}
	switch {
	case st.Kind == text.Called:
		tie(st.Text, st.PeerAddress, !strings.HasPrefix(st.Text, d.name[st.PeerAddress]+".")) // older releases list s1.dc1 too
	case st.Kind == text.Members:
		for pair := range strings.FieldsSeq(st.Text) {
			id, address, _ := strings.Cut(pair, "=")
			tie(id, address, !generated.MatchString(id))
		}
	case st.Group != gossip && st.PeerAddress != "":
		tie(st.Peer, st.PeerAddress, !generated.MatchString(st.Peer))
	case st.Group != gossip:
		for _, address := range append([]string{st.Node, st.Peer}, st.No...) {
			if strings.Contains(address, ":") {
				tie(address, address, false)
			}
		}
	}
}

// at returns the address of the one server on a host, empty if there is none or more than one.
func (d directory) at(host string) (only string) {
	for address := range d.name {
		if strings.HasPrefix(address, host+":") && only != "" {
			return ""
		} else if strings.HasPrefix(address, host+":") {
			only = address
		}
	}
	return only
}

// identity returns that of the server which has a name of any kind, or else the name.
func (d directory) identity(name string) string {
	return cmp.Or(d.name[d.address[name]], d.address[name], name)
}

// newDirectory learns from all logs. Where raft's lines name nobody, gossip gives the name of the agent on a server's host.
func newDirectory(logs []*text.Sink) directory {
	d, agents := directory{map[string]string{}, map[string]string{}}, map[string]string{}
	for _, l := range logs {
		for i := range l.Statements {
			st := &l.Statements[i]
			if d.learn(st); st.Group == gossip && st.PeerAddress != "" && len(agents) < text.MaxNames && len(st.Peer) <= len(cmp.Or(agents[st.PeerAddress], st.Peer)) {
				agents[st.PeerAddress] = st.Peer
			}
		}
	}
	for _, address := range slices.Sorted(maps.Keys(d.name))[:min(len(d.name), threshold.MaxVoters)] {
		if host := hostOf(address); d.name[address] == "" && agents[host] != "" && d.at(host) == address {
			d.address[agents[host]], d.name[address] = address, agents[host]
		}
	}
	return d
}

func hostOf(address string) string { return address[:max(0, strings.LastIndexByte(address, ':'))] }

// rename gives the servers of a statement their identities. It reports false for gossip about an agent that is no server.
func (d directory) rename(st *says) bool {
	if d.learn(st); st.Group == gossip && d.address[st.Peer] == "" {
		return false
	}
	st.Group, st.PeerAddress = "", cmp.Or(d.address[st.Peer], st.PeerAddress)
	st.Node, st.Peer = d.identity(st.Node), d.identity(st.Peer)
	for _, list := range [][]string{st.Yes, st.No} {
		for i, name := range list {
			list[i] = d.identity(name)
		}
	}
	return true
}
