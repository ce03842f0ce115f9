package roster

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/source"
	"tabletop/replay/text"
)

// processSpan is the time in which a process of a node wrote, by the number in the names of its files.
type processSpan struct {
	id       string
	number   int
	from, to int64
	named    bool // it says which node it is
	logs     []int
}

// attempts finds the logs of processes that were started by mistake beside the running one of their node. Kudu says who it is only
// once it has locked its data directories, and ends if another process holds them: "Could not lock instance file. Make sure that
// Kudu is not already running". So such a process never says which node it is, and the lines of the other one go on behind its last.
func (c *resolver) attempts() {
	var all []*processSpan
	places := map[string]map[int]*processSpan{}
	for i, l := range c.Logs {
		id, number := c.single[i], source.Process(l.Path)
		if id == "" || number == 0 || l.Sink == nil || l.Sink.Headers == 0 {
			continue
		}
		if places[id] == nil {
			places[id] = map[int]*processSpan{}
		}
		from, to := l.Ends(l.Sink.All())
		s := places[id][number]
		if s == nil {
			s = &processSpan{id: id, number: number, from: from, to: to}
			places[id][number], all = s, append(all, s)
		}
		own, sole := l.Writer()
		s.from, s.to, s.named, s.logs = min(s.from, from), max(s.to, to), s.named || own != "" || !sole, append(s.logs, i)
	}
	slices.SortFunc(all, func(a, b *processSpan) int {
		return cmp.Or(cmp.Compare(a.id, b.id), cmp.Compare(a.from, b.from), cmp.Compare(a.number, b.number))
	})
	var runs *processSpan // the process of the node that wrote last so far, of those that say who they are
	for _, s := range all {
		if runs != nil && runs.id == s.id && !s.named && runs.from < s.from && s.to < runs.to {
			for _, i := range s.logs {
				c.Logs[i].SecondProcess = true
			}
		}
		if s.named && (runs == nil || runs.id != s.id || s.to > runs.to) {
			runs = s
		}
	}
}

// SecondProcessNote returns what a line of such a process says of its node: that it was tried, and why it failed. Nil where it says nothing
// of the one that runs.
func SecondProcessNote(st *text.Statement) *text.Statement {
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

// failedBootstraps finds the logs of members of etcd that ended before they had an identity: one that is not let into its cluster ends with
// "discovery failed". Such a log tells where others would reach it. Who was there is that node, else the address is all there is to
// know it by.
func (c *resolver) failedBootstraps() {
	var at map[string][]addressOwner // made for the first of them: few logs have any
	for i, l := range c.Logs {
		if !l.Profile().IdentityFromCluster || len(l.IDs) > 0 {
			continue
		}
		address, when, several := "", int64(0), false
		for k := range l.Statements {
			if st := &l.Statements[k]; st.Kind == text.Named && !st.Told && strings.Contains(st.Text, ":") {
				several = several || address != "" && st.Text != address
				address, when = st.Text, st.At
			}
		}
		if address == "" || several {
			continue
		}
		if at == nil {
			at = c.addressOwners()
		}
		id := address
		if all := at[address]; len(all) > 0 {
			next, _ := slices.BinarySearchFunc(all, when, func(t addressOwner, at int64) int { return cmp.Compare(t.at, at) })
			id = all[min(next, len(all)-1)].id
		}
		c.give(i, id)
	}
}

// failedStarts gives the log of a start that failed, before it met any peer, to the one node whose logs lie beside it. What
// such a process says of its address may be the very mistake that ended it.
func (c *resolver) failedStarts() {
	for i, l := range c.Logs {
		if l.Dialect == nil || !l.Profile().AddressIsIdentity || !onlyFailsToStart(l) {
			continue
		}
		id, ok := c.soleNeighbour(i)
		if !ok || len(l.IDs) > 0 && c.isMentioned(l.IDs[0]) {
			continue
		}
		l.Statements = slices.DeleteFunc(l.Statements, func(st text.Statement) bool { return st.Kind == text.Named })
		for k := range l.Statements {
			l.Statements[k].Node = ""
		}
		c.give(i, id)
	}
}

func onlyFailsToStart(l *logfile.Log) bool {
	failed := false
	for k := range l.Statements {
		st := &l.Statements[k]
		if st.Peer != "" || st.Reason == text.ReasonStartupComplete {
			return false
		}
		failed = failed || st.Kind == text.Dies
	}
	return failed
}

// soleNeighbour returns the node of the other logs in a log's folder, if they are of one, and of another time.
func (c *resolver) soleNeighbour(log int) (id string, ok bool) {
	l := c.Logs[log]
	for i, other := range c.Logs {
		if i == log || other.Dialect == nil || path.Dir(other.Path) != path.Dir(l.Path) || onlyFailsToStart(other) {
			continue
		}
		sameSystem := other.Profile().System == l.Profile().System
		if !sameSystem || c.single[i] == "" || id != "" && c.single[i] != id || other.Sink.Overlaps(l.Sink) {
			return "", false
		}
		id = c.single[i]
	}
	return id, id != ""
}

func (c *resolver) isMentioned(id string) bool {
	return slices.ContainsFunc(c.Logs, func(l *logfile.Log) bool {
		return slices.ContainsFunc(l.Statements, func(st text.Statement) bool { return st.Peer == id })
	})
}
