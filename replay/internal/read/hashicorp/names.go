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
	name    map[string]string // by address
}

var (
	generatedID = regexp.MustCompile(`^[0-9a-f]{8}-[0-9a-f-]{27}$|:`) // a UUID or an address
	defaultPort = regexp.MustCompile(`:(8300|8201|4647)$`)
)

func newDirectory() directory {
	return directory{address: map[string]string{}, name: map[string]string{}}
}

func (d directory) clone() directory {
	return directory{address: maps.Clone(d.address), name: maps.Clone(d.name)}
}

// learnID takes in a raft id. In Vault it is the node name, unless it was generated.
func (d directory) learnID(id, address string) {
	d.address[id] = address
	if !generatedID.MatchString(id) {
		d.name[address] = id
	}
}

// learn takes in what a statement tells of names.
func (d directory) learn(st *says) {
	switch {
	case st.Kind == text.Called && st.Text != "":
		d.address[st.Text] = st.PeerAddress
		withDatacenter := strings.HasPrefix(st.Text, d.name[st.PeerAddress]+".") // older releases list s1.dc1 too
		if !withDatacenter {
			d.name[st.PeerAddress] = st.Text
		}
	case st.Kind == text.Members:
		for pair := range strings.FieldsSeq(st.Text) {
			id, address, _ := strings.Cut(pair, "=")
			d.learnID(id, address)
			d.address[address] = address // JSON has it in no other line
		}
	case st.Group == ofAnyAgent:
	case st.PeerAddress != "":
		d.learnID(st.Peer, st.PeerAddress)
	default:
		for _, name := range slices.Concat([]string{st.Node, st.Peer}, st.No) {
			if strings.Contains(name, ":") {
				d.address[name] = name
			}
		}
	}
}

// learnHosts ties each raft id of which no line gives the address to the one address on the host of that name.
func (d directory) learnHosts(logs []*text.Sink) {
	onHost := map[string][]string{}
	for name, address := range d.address {
		if host, _, ok := strings.Cut(address, ":"); ok && name == address {
			onHost[host] = append(onHost[host], address)
		}
	}
	for _, log := range logs {
		for i := range log.Statements {
			if id := log.Statements[i].Peer; d.address[id] == "" && len(onHost[id]) == 1 {
				d.learnID(id, onHost[id][0])
			}
		}
	}
}

// identity returns that of the server which has a name of any kind, or else the name.
func (d directory) identity(name string) string {
	return cmp.Or(d.name[d.address[name]], d.address[name], name)
}

// displayName returns a server's node name, or else its address.
func (d directory) displayName(address string) string {
	return cmp.Or(d.name[address], defaultPort.ReplaceAllString(address, ""))
}

// rename gives the servers of a statement their identities. It reports false if that is about an agent that is no server.
func (d directory) rename(st *says) bool {
	d.learn(st)
	if st.Group == ofAnyAgent && d.address[st.Peer] == "" {
		return false
	}
	st.Group = ""
	st.PeerAddress = cmp.Or(d.address[st.Peer], st.PeerAddress)
	st.Node, st.Peer = d.identity(st.Node), d.identity(st.Peer)
	for _, list := range [][]string{st.Yes, st.No} {
		for i, name := range list {
			list[i] = d.identity(name)
		}
	}
	return true
}

// unifyOwnAddresses is for a server whose gossip advertises the loopback address, and whose raft does not. The first member that a
// starting server hears of is itself.
func unifyOwnAddresses(log *text.Sink) {
	joined := slices.IndexFunc(log.Statements, func(st says) bool { return st.Kind == text.PeerUp && st.Group == ofAnyAgent })
	follows := slices.IndexFunc(log.Statements, func(st says) bool { return st.Kind == text.RoleIs })
	if len(log.Sources) > 1 || joined < 0 || follows < 0 {
		return
	}
	self, raft := log.Statements[joined], log.Statements[follows]
	atStart := max(self.At, raft.At)-log.Parts[0].First < threshold.CauseEstimate
	if !atStart || !strings.Contains(raft.Node, ":") {
		return
	}
	for i := range log.Statements {
		st := &log.Statements[i]
		namesSelf := st.Kind == text.Called && st.Text != "" && strings.HasPrefix(self.Peer, st.Text)
		if namesSelf && strings.HasPrefix(st.PeerAddress, "127.") {
			st.PeerAddress = raft.Node
		}
	}
}
