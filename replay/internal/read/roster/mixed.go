package roster

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/replay/text"
)

// lineKey identifies a line by the index of its log and its line number.
type lineKey struct{ log, line int }

// assignByAddress assigns lines to nodes in a log where several nodes' lines are merged without a prefix. A line that
// lacks its node's ID may still give the node's address:
//
//	RPC server started. Bound to: 127.0.0.11:7051
//
// That line belongs to the node that used the address. If the line's thread never logs an ID, like the thread that
// starts a Kudu server, all of the thread's lines belong to that node.
func (c *resolver) assignByAddress() {
	at := c.addressOwners()
	for i, l := range c.Logs {
		for k := range l.Statements {
			st := &l.Statements[k]
			all := at[st.Text]
			if st.Kind != text.Named || len(all) == 0 {
				continue
			}
			id, w := ownerAt(all, st.At), l.Sink.Writer(st)
			if _, known := c.writers[i][w]; !known && len(l.IDs) > 1 {
				c.writers[i][w] = id
			} else if c.hasSharedWriter(i, st) {
				c.lineOwners[lineKey{i, st.Line}] = id
			}
		}
	}
}

// addressOwner records that, according to some log line, the node id used an address at the time at.
type addressOwner struct {
	at     int64
	id     string
	itself bool // The node logged the address itself, and we did not just learn it from a peer.
}

// ownerAt returns the node ID of a process that started listening on an address at the given time. The list of owners
// says which node was seen on that address when, in time order. A process may log its ID only after its address, so we
// choose the node that was seen next, or the last node if none follows.
func ownerAt(owners []addressOwner, at int64) string {
	next, _ := slices.BinarySearchFunc(owners, at, func(o addressOwner, at int64) int { return cmp.Compare(o.at, at) })
	return owners[min(next, len(owners)-1)].id
}

// addressOwners returns, for each address, the nodes that used it, sorted by time.
func (c *resolver) addressOwners() map[string][]addressOwner {
	at := map[string][]addressOwner{}
	for _, l := range c.Logs {
		for k := range l.Statements {
			if st := &l.Statements[k]; st.Kind == text.Named && st.Node != "" && strings.Contains(st.Text, ":") {
				if all := at[st.Text]; len(all) == 0 || all[len(all)-1].id != st.Node || !st.Told {
					at[st.Text] = append(all, addressOwner{st.At, st.Node, !st.Told})
				}
			}
		}
		if len(l.IDs) > 1 {
			reaches(l, func(id, address string, when int64) {
				if all := at[address]; len(all) == 0 || all[len(all)-1].id != id {
					at[address] = append(all, addressOwner{when, id, false})
				}
			})
		}
	}
	for address, all := range at {
		// Prefer what nodes log about themselves, because peers also list members that used the address long ago.
		if slices.ContainsFunc(all, func(t addressOwner) bool { return t.itself }) {
			all = slices.DeleteFunc(all, func(t addressOwner) bool { return !t.itself })
		}
		sorting.SortStableFunc(all, func(a, b addressOwner) int { return cmp.Compare(a.at, b.at) })
		at[address] = all
	}
	return at
}

// hasSharedWriter reports whether a statement's thread or prefix is used by several nodes at once, so that it does not
// identify the node that wrote the line.
func (c *resolver) hasSharedWriter(log int, st *text.Statement) bool {
	w := c.Logs[log].Sink.Writer(st)
	id, ok := c.writers[log][w]
	return ok && id == "" && c.single[log] == "" && c.turns[writerKey{log, w}] == nil
}

// addInterleavedActivity records when each node was logging, for a log in which several nodes' lines are interleaved.
// Only lines that could be assigned to a node individually count.
func (c *resolver) addInterleavedActivity(log int) {
	l := c.Logs[log]
	when := map[string]*text.Activity{}
	for k := range l.Statements {
		st := &l.Statements[k]
		id := c.owner(log, st)
		if id == "" || !c.hasSharedWriter(log, st) {
			continue
		}
		if when[id] == nil {
			when[id] = &text.Activity{}
		}
		when[id].Touch(st.At)
	}
	for _, id := range l.IDs {
		if a := when[id]; a != nil {
			c.addActivity(id, log, *a)
		}
	}
}
