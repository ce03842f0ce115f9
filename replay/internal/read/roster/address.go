package roster

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/text"
)

// addressUse is that a node was reached at an address.
type addressUse struct {
	address, id string
	at          int64
}

// addresses finds nodes that were reached at the same address one after the other: one node that came back with another
// identity, as a Kudu master that lost its disks.
func (c *resolver) addresses() {
	all := append(c.registered(), c.readmitted()...)
	for i, l := range c.Logs {
		for k := range l.Statements {
			st := &l.Statements[k]
			if st.Kind != text.Named || st.Told || !strings.Contains(st.Text, ":") || anywhere(st.Text) {
				continue
			}
			if id := c.owner(i, st); id != "" {
				all = append(all, addressUse{st.Text, id, st.At})
			}
		}
	}
	sorting.SortStableFunc(all, func(a, b addressUse) int { return cmp.Compare(a.at, b.at) })
	seen := map[addressUse]bool{}
	for _, h := range slices.Backward(all) { // when an id was last reached is what counts
		if h.at = 0; !seen[h] {
			seen[h] = true
			c.holders[h.address] = append(c.holders[h.address], h.id)
		}
	}
	for _, address := range sorting.Sorted(maps.Keys(c.holders)) {
		ids := c.holders[address]
		slices.Reverse(ids)
		for _, id := range ids {
			if home, ok := c.home[id]; !ok || len(ids) > len(c.holders[home]) { // it may be known by a name as well
				c.home[id] = address
			}
		}
	}
}

// anywhere reports whether an address is that of any machine: a server that listens on all of its own, as Kudu does unless it is told
// otherwise, says "Bound to: 0.0.0.0:7050".
func anywhere(address string) bool {
	return strings.HasPrefix(address, "0.0.0.0:") || strings.HasPrefix(address, "[::]:") || strings.HasPrefix(address, ":::")
}

// Registers reports whether a master says under which identity and address a tablet server has registered with it.
func Registers(st *text.Statement) bool {
	return st.Kind == text.Note && st.Peer != "" && st.PeerAddress != "" && st.Reason == text.ReasonRegisters
}

// registered returns the tablet servers that registered with one master at the same address, one behind the other: what has lost its
// disk registers as a new one, "Registered new tserver with Master: 179440ea… (10.77.2.24:7050)". The same address with another
// master may be another cluster's. If one of them comes back behind another, the address tells nothing.
func (c *resolver) registered() (all []addressUse) {
	type registry struct{ master, address string }
	at := map[registry][]addressUse{}
	var registries []registry
	for i, l := range c.Logs {
		for k := range l.Statements {
			st := &l.Statements[k]
			if st.Told || !Registers(st) {
				continue
			}
			d := registry{c.owner(i, st), st.PeerAddress}
			if d.master == "" {
				continue
			}
			if at[d] == nil {
				registries = append(registries, d)
			}
			at[d] = append(at[d], addressUse{st.PeerAddress, st.Peer, st.At})
		}
	}
	for _, d := range registries {
		came := at[d]
		sorting.SortStableFunc(came, func(a, b addressUse) int { return cmp.Compare(a.at, b.at) })
		if came = slices.CompactFunc(came, func(a, b addressUse) bool { return a.id == b.id }); len(came) > 1 && !returns(came) {
			all = append(all, came...)
		}
	}
	return all
}

// returns reports whether somebody is there twice.
func returns(came []addressUse) bool {
	seen := map[string]bool{}
	for _, h := range came {
		if seen[h.id] {
			return true
		}
		seen[h.id] = true
	}
	return false
}

// readmitted returns the members of etcd that were removed and then added again at the same address, as one log has it: they are one
// node, also where it never wrote a line under its new identity. A member that starts tells once more what was before.
func (c *resolver) readmitted() (all []addressUse) {
	type telling struct {
		log int
		st  *text.Statement
	}
	var told []telling
	for i, l := range c.Logs {
		for k := range l.Statements {
			if st := &l.Statements[k]; l.Profile().IdentityFromCluster && (st.Kind == text.Note && st.Reason == text.ReasonMemberRemoved ||
				st.Kind == text.Named && st.Told && strings.Contains(st.Text, ":") && !anywhere(st.Text)) {
				told = append(told, telling{i, st})
			}
		}
	}
	sorting.SortStableFunc(told, func(a, b telling) int { return cmp.Compare(a.st.At, b.st.At) })
	type heard struct {
		log int
		of  string
	}
	at, removed, gone := map[heard]addressUse{}, map[heard]bool{}, map[string]bool{}
	for _, t := range told {
		switch st := t.st; {
		case st.Kind == text.Note:
			removed[heard{t.log, st.Peer}] = true
		case !gone[st.Node]:
			is := addressUse{st.Text, st.Node, st.At}
			if was := at[heard{t.log, st.Text}]; removed[heard{t.log, was.id}] && was.id != is.id {
				last := addressUse{is.address, is.id, c.Logs[t.log].Sink.All().Last} // whatever a start that failed says of itself later
				all = append(all, was, is, last)
				gone[was.id] = true
			}
			at[heard{t.log, st.Text}] = is
			delete(removed, heard{t.log, st.Node})
		}
	}
	return all
}

// AddressLeft is that a node has noted that nobody is reached at an address any more which was somebody's identity.
type AddressLeft struct{ By, ID string }

// moved makes the identities of nodes that came back at another address one, as those of Cassandra's pods on Kubernetes, which are
// known by nothing else: "Host ID collision for 6b6035ac-… between /10.0.0.2:7000 and /10.0.0.22:7000; /10.0.0.22:7000 is the new
// owner". An address at which two nodes were tells neither of them.
func (c *resolver) moved() {
	var all []*text.Statement
	for i, l := range c.Logs {
		all = append(all, c.movedWithinLog(i)...)
		for k := range l.Statements {
			st := &l.Statements[k]
			if st.Kind != text.Moved || len(st.Yes) != 1 || st.Reason == text.ReasonAnswersAsOther {
				continue
			}
			all = append(all, st)
			if by := (AddressLeft{c.owner(i, st), st.Yes[0]}); c.AddressLeft[by] == 0 || st.At < c.AddressLeft[by] {
				c.AddressLeft[by] = st.At
			}
		}
	}
	sorting.SortStableFunc(all, func(a, b *text.Statement) int { return cmp.Compare(a.At, b.At) })
	were, hosts := map[string][]string{}, map[string]string{} // identities by host, and the other way
	shared := map[string]bool{}
	for _, st := range all {
		for _, id := range []string{st.Yes[0], st.Peer} {
			if host, ok := hosts[id]; ok && host != st.Text {
				shared[host], shared[st.Text] = true, true
			} else if !ok {
				hosts[id], were[st.Text] = st.Text, append(were[st.Text], id)
			}
		}
	}
	for _, st := range all {
		if ids := were[st.Text]; !shared[st.Text] && st.Peer == ids[len(ids)-1] {
			address := cmp.Or(c.home[st.Peer], st.PeerAddress)
			c.holders[address] = ids
			for _, id := range ids {
				c.home[id] = address
			}
		}
	}
}

// addressesFromPeers gives Kudu's nodes that do not say where they listen the address at which others last called them. It makes
// nobody the same node: a text may hold two clusters on one machine. Only what one master says does; see registered.
func (c *resolver) addressesFromPeers() {
	if !slices.ContainsFunc(c.Nodes, func(p Node) bool { return p.Address == "" }) {
		return
	}
	for _, l := range c.Logs {
		reaches(l, func(id, address string, _ int64) {
			if i, ok := c.Index[id]; ok && c.home[id] == "" {
				c.Nodes[i].Address = address
			}
		})
	}
}

// reaches tells at which addresses the nodes that wrote a log reach others.
func reaches(l *logfile.Log, tell func(id, address string, at int64)) {
	for k := range l.Statements {
		st := &l.Statements[k]
		if st.Kind == text.Named && st.Told && strings.Contains(st.Text, ":") {
			tell(st.Node, st.Text, st.At)
		}
		if st.Peer != "" && st.PeerAddress != "" {
			tell(st.Peer, st.PeerAddress, st.At)
		}
		if !l.Profile().AddressesInConfigs || st.Kind != text.Members && st.Kind != text.AsksVotes {
			continue
		}
		for pair := range strings.FieldsSeq(st.Text) {
			if id, address, _ := strings.Cut(pair, "="); address != "" {
				tell(id, address, st.At)
			}
		}
	}
}

// movedWithinLog finds the moves that no peer tells of: the next process in a log finds the same tokens on its disk,
// and has another address.
func (c *resolver) movedWithinLog(log int) (moves []*text.Statement) {
	holders := map[string]string{} // by tokens
	for k := range c.Logs[log].Statements {
		st := &c.Logs[log].Statements[k]
		if st.Kind != text.Reuses {
			continue
		}
		before, now := holders[st.Text], c.owner(log, st)
		if before != "" && now != "" && before != now {
			moves = append(moves, &text.Statement{Kind: text.Moved, At: st.At, Text: st.Text, Peer: now, Yes: []string{before}})
		}
		holders[st.Text] = now
	}
	return moves
}
