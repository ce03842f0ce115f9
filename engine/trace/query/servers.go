package query

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

func (m *member) noteFullReport(id trace.EventID, note vocab.FullReportHad) {
	had, _ := lastVersion(m.fullReports)
	others := slices.DeleteFunc(slices.Clone(had), func(o vocab.FullReportHad) bool { return o.Server == note.Server })
	setVersion(&m.fullReports, id, append(others, note))
}

// renewFullReport handles an event in which the leading master reads a further full report from a tablet server. It
// updates the term that is noted for that server's report, because the trace has an annotation only for the first
// report.
func (x *Index) renewFullReport(id trace.EventID, e *trace.Event) {
	if !x.notesFullReports || e.Kind != trace.Receive || e.Cause < 0 ||
		vocab.KindOf(x.trace, &x.trace.Events[e.Cause]) != vocab.FullReport {
		return
	}
	g := x.trace.MainGroup()
	election, since := lastVersion(x.elections[g])
	if since == trace.NoEvent || x.trace.Events[election].Node != e.Node {
		return
	}
	m := x.member(e.Node, g)
	had, _ := lastVersion(m.fullReports)
	if slices.ContainsFunc(had, func(o vocab.FullReportHad) bool { return o.Server == e.Peer && o.Term != 0 }) {
		m.noteFullReport(id, vocab.FullReportHad{Server: e.Peer, Term: uint64(x.trace.Events[election].Term)})
	}
}

// forgetFullReports drops a crashed node's notes of full reports, because they were only in its memory.
func (x *Index) forgetFullReports(id trace.EventID, node trace.NodeID) {
	for g := range trace.GroupID(len(x.trace.Groups())) {
		if m := x.members[memberKey{node, g + 1}]; m != nil && len(m.fullReports) > 0 {
			setVersion(&m.fullReports, id, nil)
		}
	}
}

// withServers adds to a map what its master knows about each tablet server. That part is not cached, because heartbeats
// change it.
func (s State) withServers(m ReplicaMap, g trace.GroupID) ReplicaMap {
	m.NotesFullReports, m.StoresServers = s.index.notesFullReports, s.index.storesServers
	m.Servers = slices.Clone(m.Servers)
	for c := range s.cells(m.Master, trace.Memory, vocab.Server) {
		named := func(server Server) bool { return s.Trace().Node(server.Node).Name == c.Name }
		if i := slices.IndexFunc(m.Servers, named); i >= 0 {
			m.Servers[i].Heard = c.Source
		}
	}
	master := s.member(m.Master, g)
	notes, _ := versionAt(master.fullReports, s.Event())
	stored, _ := versionAt(master.storedServers, s.Event())
	for i := range m.Servers {
		server := &m.Servers[i]
		server.Stored = slices.Contains(stored, s.Trace().Node(server.Node).Name)
		for _, note := range notes {
			if note.Server == server.Node {
				server.FullReport = note.Term
			}
		}
	}
	return m
}

// FullReports returns how many servers the master has noted a full report from, and the highest term of those reports.
func (m ReplicaMap) FullReports() (servers int, term uint64) {
	for _, server := range m.Servers {
		if server.FullReport != 0 {
			servers++
			term = max(term, server.FullReport)
		}
	}
	return servers, term
}

// MastersByLeadership returns all masters. The leader comes first, then the former leaders from the latest back, and
// then the others.
func (s State) MastersByLeadership(g trace.GroupID) []trace.NodeID {
	all := []trace.NodeID{s.DefaultSubject(g)}
	add := func(n trace.NodeID) {
		if !slices.Contains(all, n) {
			all = append(all, n)
		}
	}
	masters := s.NodesOf(trace.Master)
	for _, election := range slices.Backward(versionsUpTo(s.index.elections[g], s.Event())) {
		if len(all) >= len(masters) {
			break
		}
		add(s.Trace().Events[election.value].Node)
	}
	for _, n := range masters {
		add(n)
	}
	return all
}

// KnownServers returns the Servers of a master's ReplicaMap, without the cost of its tablets.
func (s State) KnownServers(master trace.NodeID, g trace.GroupID) []Server {
	m := ReplicaMap{Master: master}
	for _, n := range s.NodesOf(trace.TabletServer) {
		m.Servers = append(m.Servers, Server{Node: n, Heard: trace.NoEvent})
	}
	return s.withServers(m, g).Servers
}
