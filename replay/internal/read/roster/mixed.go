package roster

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/replay/text"
)

// lineKey is a line of a log.
type lineKey struct{ log, line int }

// places finds out whose lines are in logs in which several nodes write without a prefix, as when they are merged by time:
// a line that does not name its node may give the address by which others know it, as the one that says that etcd starts. With a
// thread that names nobody in any line, as the one that starts a Kudu server, all its lines are that node's.
func (c *resolver) places() {
	at := c.addressOwners()
	for i, l := range c.Logs {
		for k := range l.Statements {
			st := &l.Statements[k]
			all := at[st.Text]
			if st.Kind != text.Named || len(all) == 0 {
				continue
			}
			next, _ := slices.BinarySearchFunc(all, st.At, func(t addressOwner, at int64) int { return cmp.Compare(t.at, at) })
			id, w := all[min(next, len(all)-1)].id, l.Sink.Writer(st)
			if _, known := c.writers[i][w]; !known && len(l.IDs) > 1 {
				c.writers[i][w] = id
			} else if c.mixed(i, st) {
				c.placed[lineKey{i, st.Line}] = id
			}
		}
	}
}

// addressOwner is who is said to be reached at an address. Where it changes, a process that starts there is the one that is named next.
type addressOwner struct {
	at     int64
	id     string
	itself bool // it says so
}

// addressOwners returns who was reached at each address, by time.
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
		if slices.ContainsFunc(all, func(t addressOwner) bool { return t.itself }) { // others go through all that ever were there
			all = slices.DeleteFunc(all, func(t addressOwner) bool { return !t.itself })
		}
		slices.SortStableFunc(all, func(a, b addressOwner) int { return cmp.Compare(a.at, b.at) })
		at[address] = all
	}
	return at
}

// mixed reports whether several nodes write as the one that wrote a statement's line.
func (c *resolver) mixed(log int, st *text.Statement) bool {
	w := c.Logs[log].Sink.Writer(st)
	id, ok := c.writers[log][w]
	return ok && id == "" && c.single[log] == "" && c.turns[writerKey{log, w}] == nil
}

// scattered gives the nodes of a log the times of those of their lines that name them, where others write between them.
func (c *resolver) scattered(log int) {
	l := c.Logs[log]
	when := map[string]*text.Activity{}
	for k := range l.Statements {
		st := &l.Statements[k]
		id := c.owner(log, st)
		if id == "" || !c.mixed(log, st) {
			continue
		}
		if when[id] == nil {
			when[id] = &text.Activity{}
		}
		when[id].Touch(st.At)
	}
	for _, id := range l.IDs {
		if a := when[id]; a != nil {
			c.lines(id, log, *a)
		}
	}
}
