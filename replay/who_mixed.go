package replay

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/replay/text"
)

// spot is a line of a log.
type spot struct{ log, line int }

// places finds out whose lines are in logs in which several nodes write without a prefix, as when they are merged by time:
// a line that does not name its node may give the address by which others know it, as the one that says that etcd starts. With a
// thread that names nobody in any line, as the one that starts a Kudu server, all its lines are that node's.
func (c *casting) places() {
	at := c.tenants()
	for i, l := range c.logs {
		for k := range l.statements {
			st := &l.statements[k]
			all := at[st.Text]
			if st.Kind != text.Named || len(all) == 0 {
				continue
			}
			next, _ := slices.BinarySearchFunc(all, st.At, func(t tenant, at int64) int { return cmp.Compare(t.at, at) })
			id, w := all[min(next, len(all)-1)].id, l.sink.Writer(st)
			if _, known := c.writers[i][w]; !known && len(l.ids) > 1 {
				c.writers[i][w] = id
			} else if c.mixed(i, st) {
				c.placed[spot{i, st.Line}] = id
			}
		}
	}
}

// tenant is who is said to be reached at an address. Where it changes, a process that starts there is the one that is named next.
type tenant struct {
	at     int64
	id     string
	itself bool // it says so
}

// tenants returns who was reached at each address, by time.
func (c *casting) tenants() map[string][]tenant {
	at := map[string][]tenant{}
	for _, l := range c.logs {
		for k := range l.statements {
			if st := &l.statements[k]; st.Kind == text.Named && st.Node != "" && strings.Contains(st.Text, ":") {
				if all := at[st.Text]; len(all) == 0 || all[len(all)-1].id != st.Node || !st.Told {
					at[st.Text] = append(all, tenant{st.At, st.Node, !st.Told})
				}
			}
		}
		if len(l.ids) > 1 {
			l.reaches(func(id, address string, when int64) {
				if all := at[address]; len(all) == 0 || all[len(all)-1].id != id {
					at[address] = append(all, tenant{when, id, false})
				}
			})
		}
	}
	for address, all := range at {
		if slices.ContainsFunc(all, func(t tenant) bool { return t.itself }) { // others go through all that ever were there
			all = slices.DeleteFunc(all, func(t tenant) bool { return !t.itself })
		}
		slices.SortStableFunc(all, func(a, b tenant) int { return cmp.Compare(a.at, b.at) })
		at[address] = all
	}
	return at
}

// alsoHolds is the error of a log in which another system writes as well, as in what docker compose joins: a log is read with one
// dialect. It looks at the beginning, the middle and the end.
func (l *log) alsoHolds(dialects []fileDialect) error {
	if l.dialect == nil {
		return nil
	}
	const (
		some  = 10       // lines: a few may be quoted
		piece = 16 << 10 // of each place: more would take longer than to read the log
	)
	places := []int64{0}
	if l.entry.Random() && l.entry.Size > piece {
		places = append(places, l.entry.Size/2, l.entry.Size-piece)
	}
	known := make([]int, len(dialects))
	b := make([]byte, piece)
	for _, at := range places {
		n, _ := l.entry.ReadAt(b, at)
		for i, d := range dialects {
			if d.ID() == l.dialect.ID() {
				continue
			}
			if known[i] += d.Score(b[:n]); known[i] >= some && systemIn(d, b[:n]) != l.profile().System {
				return fmt.Errorf("has lines of both %s and %s, and only the latter are read: put each in its own file", d.ID(), l.dialect.ID())
			}
		}
	}
	return nil
}

// mixed reports whether several nodes write as the one that wrote a statement's line.
func (c *casting) mixed(log int, st *text.Statement) bool {
	w := c.logs[log].sink.Writer(st)
	id, ok := c.writers[log][w]
	return ok && id == "" && c.single[log] == "" && c.turns[hand{log, w}] == nil
}

// scattered gives the nodes of a log the times of those of their lines that name them, where others write between them.
func (c *casting) scattered(log int) {
	l := c.logs[log]
	when := map[string]*text.Activity{}
	for k := range l.statements {
		st := &l.statements[k]
		id := c.owner(log, st)
		if id == "" || !c.mixed(log, st) {
			continue
		}
		if when[id] == nil {
			when[id] = &text.Activity{}
		}
		when[id].Touch(st.At)
	}
	for _, id := range l.ids {
		if a := when[id]; a != nil {
			c.lines(id, log, *a)
		}
	}
}

// systemIn returns the system of a dialect, which it tells when it parses.
func systemIn(d fileDialect, sample []byte) string {
	s := text.NewSink()
	d.Parse(text.Region{Bytes: sample, Own: len(sample), First: true}, s)
	return profileOf(d, s.Profile, nil).System
}
