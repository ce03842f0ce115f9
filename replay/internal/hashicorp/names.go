package hashicorp

import (
	"cmp"
	"regexp"
	"strings"

	"tabletop/replay/text"
)

// directory ties the names of servers together, as far as lines have told.
type directory struct {
	address map[string]string // by raft id or node name
	name    map[string]string // by address
}

var generated, port = regexp.MustCompile(`^[0-9a-f]{8}-[0-9a-f-]{27}$|:`), regexp.MustCompile(`:(8300|8201|4647)$`) // the default ones

// learn takes in what a statement tells of names. In Vault a raft id is the node name, unless it was generated.
func (d directory) learn(st *says) {
	tie := func(id, address string, isName bool) {
		if d.address[id] = address; isName {
			d.name[address] = id
		}
	}
	switch {
	case st.Kind == text.Called && st.Text != "":
		tie(st.Text, st.PeerAddress, !strings.HasPrefix(st.Text, d.name[st.PeerAddress]+".")) // older releases list s1.dc1 too
	case st.Kind == text.Members:
		for pair := range strings.FieldsSeq(st.Text) {
			id, address, _ := strings.Cut(pair, "=")
			tie(id, address, !generated.MatchString(id))
			tie(address, address, false) // JSON has it in no other line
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

// identity returns that of the server which has a name of any kind, or else the name.
func (d directory) identity(name string) string {
	return cmp.Or(d.name[d.address[name]], d.address[name], name)
}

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
