package roster

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/source"
	"tabletop/replay/text"
)

// processSpan is the interval in which one process of a node wrote its logs. The process is identified by the process
// ID in the names of its files.
type processSpan struct {
	id       string
	pid      int
	from, to int64
	named    bool // The process logs its node's ID.
	logs     []int
}

// markSecondProcesses marks the logs of Kudu processes that were started by mistake while their node was already
// running. Such a process exits with:
//
//	Could not lock instance file. Make sure that Kudu is not already running
//
// Kudu logs its UUID only after it has taken that lock. So we look for a process that never logs a UUID, and whose
// lines all fall within the lifetime of another process of the same node.
func (c *resolver) markSecondProcesses() {
	var all []*processSpan
	byNodeAndPID := map[string]map[int]*processSpan{}
	for i, l := range c.Logs {
		id, pid := c.single[i], source.Process(l.Path)
		if id == "" || pid == 0 || l.Sink == nil || l.Sink.Headers == 0 {
			continue
		}
		if byNodeAndPID[id] == nil {
			byNodeAndPID[id] = map[int]*processSpan{}
		}
		from, to := l.Ends(l.Sink.All())
		s := byNodeAndPID[id][pid]
		if s == nil {
			s = &processSpan{id: id, pid: pid, from: from, to: to}
			byNodeAndPID[id][pid], all = s, append(all, s)
		}
		own, sole := l.Writer()
		s.from, s.to = min(s.from, from), max(s.to, to)
		s.named = s.named || own != "" || !sole
		s.logs = append(s.logs, i)
	}
	sorting.SortFunc(all, func(a, b *processSpan) int {
		return cmp.Or(cmp.Compare(a.id, b.id), cmp.Compare(a.from, b.from), cmp.Compare(a.pid, b.pid))
	})
	// The variable running is the server's real process, which holds the lock. Of the node's processes seen so far that
	// logged a UUID, it is the one that ended last.
	var running *processSpan
	for _, s := range all {
		sameNode := running != nil && running.id == s.id
		withinRunning := sameNode && running.from < s.from && s.to < running.to
		if withinRunning && !s.named {
			for _, i := range s.logs {
				c.Logs[i].SecondProcess = true
			}
		}
		endsLatest := !sameNode || s.to > running.to
		if s.named && endsLatest {
			running = s
		}
	}
}

// SecondProcessNote rewrites a statement from a process that was started by mistake while its node was already running.
// Its start and its fatal error become plain notes, so that they are not mistaken for a restart or crash of the node.
// For any other statement it returns nil.
func SecondProcessNote(st *text.Statement) *text.Statement {
	note := *st
	note.Kind = text.Note
	switch st.Kind {
	case text.Start:
		note.Text = "a second process was started beside this one, and did not get further"
	case text.Dies:
		note.Text = "the second process exited with an error: " + st.Text
	default:
		return nil
	}
	return &note
}

// assignFailedBootstraps finds the node of each etcd log whose process exited before it got a member ID. That happens
// when the cluster does not admit the member:
//
//	"msg":"discovery failed","error":"member count is unequal"
//
// Such a log still gives the process's peer address. It is assigned to the member that used that address. If there is
// no such member, the address serves as the node's ID.
func (c *resolver) assignFailedBootstraps() {
	var at map[string][]addressOwner // This map is built on first use, because failed bootstraps are rare.
	for i, l := range c.Logs {
		if !l.Profile().IdentityFromCluster || len(l.IDs) > 0 {
			continue
		}
		address, when, several := "", int64(0), false
		for k := range l.Statements {
			if st := &l.Statements[k]; st.Kind == text.Named && !st.Told && strings.Contains(st.Text, ":") {
				if address != "" && st.Text != address {
					several = true
				}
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
			id = ownerAt(all, when)
		}
		c.assignLog(i, id)
	}
}

// assignFailedStarts handles a Cassandra log in which the process fails to start before it has contacted any peer:
//
//	Exception encountered during startup
//
// If all other logs in the folder come from one node, the log is assigned to that node. The address that the process
// logged is discarded, because a wrong address may be the very reason that it failed.
func (c *resolver) assignFailedStarts() {
	for i, l := range c.Logs {
		if l.Dialect == nil || !l.Profile().AddressIsIdentity || !onlyFailsToStart(l) {
			continue
		}
		id, ok := c.soleNodeInFolder(i)
		if !ok {
			continue
		}
		knownToPeers := len(l.IDs) > 0 && c.isMentioned(l.IDs[0])
		if knownToPeers {
			continue
		}
		l.Statements = slices.DeleteFunc(l.Statements, func(st text.Statement) bool { return st.Kind == text.Named })
		for k := range l.Statements {
			l.Statements[k].Node = ""
		}
		c.assignLog(i, id)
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

// soleNodeInFolder returns the node that wrote all the other logs in a log's folder, ignoring failed starts. It returns
// false unless there is exactly one such node, it runs the same system, and none of its logs overlaps this log in time.
func (c *resolver) soleNodeInFolder(log int) (id string, ok bool) {
	l := c.Logs[log]
	for i, other := range c.Logs {
		if i == log || other.Dialect == nil || path.Dir(other.Path) != path.Dir(l.Path) || onlyFailsToStart(other) {
			continue
		}
		sameSystem := other.Profile().System == l.Profile().System
		secondNode := id != "" && c.single[i] != id
		if !sameSystem || c.single[i] == "" || secondNode || other.Sink.Overlaps(l.Sink) {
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
