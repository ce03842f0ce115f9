package content

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/frame/viewmodel"
)

// This file reads what logs with a chronicle show of a Kudu cluster.

// Cast says which nodes matter at any time of a chronicle. The layout keeps room for them throughout, so that nothing moves.
type Cast struct {
	Logs *viewmodel.Logs
	// Remembering lists the masters whose memories the lines show.
	Remembering []trace.NodeID
	// MastersTalk is true if a line tells of a message between two masters, or the link between two is cut.
	MastersTalk bool
	// Servers lists the tablet servers, the most important first. It is empty if none adds anything to the picture.
	Servers     []trace.NodeID
	ServersFail bool
	// First and Last are the events of the trace at which the chronicle begins and ends.
	First, Last trace.EventID
}

// CastOf returns the cast of a chronicle.
func CastOf(t *trace.Trace, logs *viewmodel.Logs) Cast {
	c := Cast{Logs: logs, First: t.At(logs.Offset), Last: t.At(logs.Offset + logs.End)}
	cursor, servers := t.Cursor(), logs.TabletServers()
	for _, n := range logs.Where(func(n chronicle.NodeRef) bool { return !logs.Node(n).TabletServer && logs.ID(n) != 0 }) {
		if remembers(cursor, logs, n) {
			c.Remembering = append(c.Remembering, logs.ID(n))
		}
	}
	isMaster := func(n chronicle.NodeRef) bool { return n != 0 && !logs.Node(n).TabletServer }
	c.MastersTalk = slices.ContainsFunc(logs.Cuts, func(l chronicle.Link) bool { return isMaster(l.A) && isMaster(l.B) }) ||
		slices.ContainsFunc(logs.Events, func(e chronicle.Event) bool {
			return e.Kind == chronicle.Campaign || e.IsMessage() && isMaster(e.From) && isMaster(e.To)
		})
	// A server that is only an address in the others' lines adds nothing, unless something happens to it.
	matters := func(n chronicle.NodeRef) bool { return logs.Node(n).HasLog || logs.Rank(n) < chronicle.Bystander }
	if !logs.IsOfTablets() && !slices.ContainsFunc(servers, matters) {
		return c
	}
	sorting.SortStableFunc(servers, func(a, b chronicle.NodeRef) int { return cmp.Compare(logs.Rank(a), logs.Rank(b)) })
	for _, n := range servers {
		if logs.ID(n) != 0 {
			c.Servers, c.ServersFail = append(c.Servers, logs.ID(n)), c.ServersFail || logs.Node(n).HasFault()
		}
	}
	return c
}

// remembers reports whether the chronicle tells how a master fills its memory, or the master has tables while it leads.
func remembers(cursor *trace.Cursor, logs *viewmodel.Logs, master chronicle.NodeRef) bool {
	if slices.ContainsFunc(logs.Memories, func(m chronicle.Memory) bool { return m.Master == master }) {
		return true
	}
	if logs.IsOnlyOfTablets() { // The tablets need the room.
		return false
	}
	t, periods := cursor.Trace(), logs.Node(master).Periods
	for i, p := range periods {
		end := logs.End
		if i+1 < len(periods) {
			end = periods[i+1].From - 1
		}
		if !p.Leads && (i > 0 || p.Condition != chronicle.Paused) {
			continue
		}
		cursor.Seek(t.At(logs.Offset + end))
		for range query.Cells(t, cursor.Node(logs.ID(master)), trace.Memory, vocab.Table) {
			return true
		}
	}
	return false
}

func (r masterReader) readLoggedMemory() Memory {
	f, now := r.Frame, r.Frame.Moment()
	m := Memory{LacksMislead: true, Slots: Registrations}
	if r.Process == trace.Crashed || r.Account.Condition == chronicle.Unknown {
		return m
	}
	if rebuilt := now.Memory(r.Account.Ref); rebuilt != nil {
		m.readRebuilt(f, rebuilt)
		m.Loading = m.Loading && r.Leads()
	} else if r.WithServers {
		m.readRegistrations(f, r.known.Servers)
	}
	if !m.Loading {
		m.Tables, m.Lacks = r.tables(trace.Memory), r.loggedLacks()
	}
	return m
}

func (m *Memory) readRebuilt(f *viewmodel.Frame, rebuilt *chronicle.Memory) {
	now := f.Moment()
	if i := now.Moment(min(rebuilt.To-1, now.End)).Loaded(rebuilt); i >= 0 && now.Events[i].At > now.At {
		m.Loading = true
	} else if i >= 0 {
		m.Loaded = &now.Events[i]
	}
	if m.AllServers = true; rebuilt.Awaits == chronicle.Report {
		m.Slots = SentReports
	}
	for _, server := range now.Slots(rebuilt) {
		line := now.Filled(rebuilt, server)
		m.Servers = append(m.Servers, Server{Name: now.Node(server).Name, Known: line >= 0 && !f.IsUnderWay(line)})
	}
}

// readRegistrations has no empty slots, because a server may have registered before the log begins.
func (m *Memory) readRegistrations(f *viewmodel.Frame, servers []query.Server) {
	for _, s := range servers {
		if s.Heard != trace.NoEvent {
			m.Servers = append(m.Servers, Server{Name: f.Trace().Node(s.Node).Name, Known: true})
		}
	}
}

// loggedLacks returns the tables that the leader has created since it replaced this master. A table that it has only
// loaded may be in this master's memory too, without a line that shows it.
func (r masterReader) loggedLacks() (names []string) {
	f, leader := r.Frame, r.Frame.Moment().Leader()
	wrong := f.Moment().NextWrongAnswer()
	isOutOfDate := r.Stale() || wrong != nil && wrong.From == r.Account.Ref
	if !isOutOfDate || leader == 0 || f.Logs.ID(leader) == 0 {
		return nil
	}
	held := f.State.Tables(r.ID, trace.Memory)
	for cell := range query.Cells(f.Trace(), f.State.Node(f.Logs.ID(leader)), trace.Memory, vocab.Table) {
		if cell.Text == chronicle.CreatedTable && !slices.Contains(held, cell.Name) {
			names = append(names, cell.Name)
		}
	}
	return names
}

// readLoggedElection shows the ballots at a numbered stop about a candidate, whose sentence may count them. They replace
// the arrows of the lines. A story tells of single votes instead.
func (w *World) readLoggedElection(f *viewmodel.Frame) {
	if !f.AtNumberedStop() {
		return
	}
	if e := readElection(f, false); e.Candidate != 0 && about(f, e.Candidate, query.NodeSubject) {
		w.Election = e
		f.Messages = slices.DeleteFunc(f.Messages, func(m viewmodel.Message) bool { return m.Line != nil })
	}
}
