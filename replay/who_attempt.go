package replay

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/replay/source"
	"tabletop/replay/text"
)

// spell is the time in which a process of a node wrote, by the number in the names of its files.
type spell struct {
	id       string
	number   int
	from, to int64
	named    bool // it says which node it is
	logs     []int
}

// attempts finds the logs of processes that were started by mistake beside the running one of their node. Kudu says who it is only
// once it has locked its data directories, and ends if another process holds them: "Could not lock instance file. Make sure that
// Kudu is not already running". So such a process never says which node it is, and the lines of the other one go on behind its last.
func (c *casting) attempts() {
	var all []*spell
	places := map[string]map[int]*spell{}
	for i, l := range c.logs {
		id, number := c.single[i], source.Process(l.path)
		if id == "" || number == 0 || l.sink == nil || l.sink.Headers == 0 {
			continue
		}
		if places[id] == nil {
			places[id] = map[int]*spell{}
		}
		from, to := l.ends(l.sink.All())
		s := places[id][number]
		if s == nil {
			s = &spell{id: id, number: number, from: from, to: to}
			places[id][number], all = s, append(all, s)
		}
		own, sole := l.writer()
		s.from, s.to, s.named, s.logs = min(s.from, from), max(s.to, to), s.named || own != "" || !sole, append(s.logs, i)
	}
	slices.SortFunc(all, func(a, b *spell) int {
		return cmp.Or(cmp.Compare(a.id, b.id), cmp.Compare(a.from, b.from), cmp.Compare(a.number, b.number))
	})
	var runs *spell // the process of the node that wrote last so far, of those that say who they are
	for _, s := range all {
		if runs != nil && runs.id == s.id && !s.named && runs.from < s.from && s.to < runs.to {
			for _, i := range s.logs {
				c.logs[i].attempt = true
			}
		}
		if s.named && (runs == nil || runs.id != s.id || s.to > runs.to) {
			runs = s
		}
	}
}

// attempted returns what a line of such a process says of its node: that it was tried, and why it failed. Nil where it says nothing
// of the one that runs.
func attempted(st *text.Statement) *text.Statement {
	told := *st
	switch told.Kind = text.Note; st.Kind {
	case text.Start:
		told.Text = "a second process was started beside this one, and did not get further"
	case text.Dies:
		told.Text = "the second process exited with an error: " + st.Text
	default:
		return nil
	}
	return &told
}

// stillborn finds the logs of members of etcd that ended before they had an identity: one that is not let into its cluster ends with
// "discovery failed". Such a log tells where others would reach it. Who was there is that node, else the address is all there is to
// know it by.
func (c *casting) stillborn() {
	var at map[string][]tenant // made for the first of them: few logs have any
	for i, l := range c.logs {
		if !l.profile().IdentityFromCluster || len(l.ids) > 0 {
			continue
		}
		address, when, several := "", int64(0), false
		for k := range l.statements {
			if st := &l.statements[k]; st.Kind == text.Named && !st.Told && strings.Contains(st.Text, ":") {
				several = several || address != "" && st.Text != address
				address, when = st.Text, st.At
			}
		}
		if address == "" || several {
			continue
		}
		if at == nil {
			at = c.tenants()
		}
		id := address
		if all := at[address]; len(all) > 0 {
			next, _ := slices.BinarySearchFunc(all, when, func(t tenant, at int64) int { return cmp.Compare(t.at, at) })
			id = all[min(next, len(all)-1)].id
		}
		c.give(i, id)
	}
}
