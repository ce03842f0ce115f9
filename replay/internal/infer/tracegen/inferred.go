package tracegen

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
)

// emitInferred writes the events for a fact that no server's log line states, such as a crash, a pause or a client
// operation.
func (n *emitter) emitInferred(f *timeline.Fact) {
	node := n.ids[f.Node]
	switch f.InferredKind {
	case trace.Crash:
		n.crash(f)
		// If the node never restarts, keep its Raft roles, so that they still show at the end of the trace.
		if f.Ends {
			n.b.ForgetCells(node)
			return
		}
		n.b.LoseMemory(node)
		if f.Wiped {
			n.b.LoseDisk(node)
		}
	case trace.Start:
		n.emit(f, trace.Event{Kind: trace.Start, Cause: trace.NoEvent}, "")
		n.b.SetProcess(node, trace.Running)
	case trace.Pause:
		n.emit(f, trace.Event{Kind: trace.Pause, Cause: trace.NoEvent}, f.Detail.Words)
		n.b.SetProcess(node, trace.Paused)
	case trace.Resume:
		n.emit(f, trace.Event{Kind: trace.Resume, Cause: trace.NoEvent}, f.Detail.Words)
		n.b.SetProcess(node, trace.Running)
	case trace.Invoke, trace.Return:
		n.operation(f)
	case trace.Request:
		n.emitPaxosRequest(f.At, f.Detail.Paxos)
	case trace.Receive:
		n.emitPaxosResponse(f.At, f.Detail.Paxos)
	case trace.Note:
		if f.Detail.Group != "" && !n.leads(node, f.Detail.Group) {
			return // The node's own log has already ended this leadership.
		}
		n.emit(f, trace.Event{Kind: trace.Note, Cause: trace.NoEvent}, f.Detail.Words)
		if f.Wiped {
			n.b.LoseMemory(node)
			n.b.LoseDisk(node)
		}
		if f.Ends {
			n.forget(node, f.Detail.Group)
		}
	}
}

// crash writes the end of a process. An idle process may have run long after its last line. In that case its state is
// shown as unknown until the time by which it was certainly down.
func (n *emitter) crash(f *timeline.Fact) {
	node, stop := n.ids[f.Node], n.known.StopBefore(f.Node, f.At)
	if f.Ends || stop == nil || stop.Next == timeline.Forever || stop.DownBy().Sub(f.At) <= threshold.CauseEstimate {
		n.emit(f, trace.Event{Kind: trace.Crash, Cause: trace.NoEvent}, f.Detail.Words)
		n.b.SetProcess(node, trace.Crashed)
		return
	}
	n.emit(f, trace.Event{Kind: trace.Crash, Cause: trace.NoEvent}, "now or later")
	n.b.ForgetProcess(node)
	n.mayHaveEnded[f.Node] = true
	n.scheduleNote(f.Node, stop.DownBy(), "is down by now", func() { n.b.SetProcess(node, trace.Crashed) })
}

// scheduleNote schedules an inferred Note event for the given time. change is called right after it, to update the
// node's state.
func (n *emitter) scheduleNote(node roster.NodeIndex, at corrected.Time, words string, change func()) {
	f := timeline.Fact{At: max(at, n.origin), Node: node, Provenance: trace.Inferred, Ref: logfile.NoLine}
	n.schedule(f.At, func() {
		n.emit(&f, trace.Event{Kind: trace.Note, Cause: trace.NoEvent}, words)
		change()
	})
}

// leads reports whether a node currently believes that it leads the given Raft group.
func (n *emitter) leads(node trace.NodeID, group string) bool {
	s := n.b.Node(node).In(n.b.Group(timeline.GroupOf(group)))
	if s == nil {
		return false
	}
	is, ok := role(*s)
	return ok && is == trace.Leader
}

// forget marks a node's role and leader as unknown in one Raft group, or in all its groups if group is empty.
func (n *emitter) forget(node trace.NodeID, group string) {
	var groups []trace.GroupID
	if group != "" {
		groups = append(groups, n.b.Group(timeline.GroupOf(group)))
	} else {
		for _, g := range n.b.Node(node).Groups {
			groups = append(groups, g.Group)
		}
	}
	for _, g := range groups {
		n.b.ForgetField(node, g, trace.FieldRole)
		n.b.ForgetField(node, g, trace.FieldLeader)
	}
}

// operation writes the invocation or the return of a client operation.
func (n *emitter) operation(f *timeline.Fact) {
	op := f.Detail.Op
	if f.InferredKind == trace.Invoke {
		invoke := trace.Event{Kind: trace.Invoke, Cause: trace.NoEvent, Index: uint64(len(n.calls) + 1)}
		n.calls[op] = n.emit(f, invoke, op.Text)
		return
	}
	e := trace.Event{Kind: trace.Return, Cause: n.calls[op]}
	if f.Peer != roster.None {
		e.Peer = n.ids[f.Peer]
	}
	n.emit(f, e, op.Result)
}

// Build converts known.Facts, which must be in their final order, into a trace whose time 0 is the first fact. It also
// returns the log line of each event.
func Build(ro *roster.Roster, known *evidence.Record, campaigns []election.Campaign, calls []*timeline.PaxosCall,
	absences []cause.Absence, left timeline.Omitted,
) (*trace.Trace, []logfile.Ref) {
	facts := known.Facts
	header := trace.Header{
		Producer: "tabletop replay",
		Origin:   trace.Origin{Known: true, YearKnown: true, ZoneKnown: true},
	}
	for _, l := range slices.Backward(ro.Logs) {
		if !l.YearKnown && len(l.IDs) > 0 {
			header.Origin.YearKnown = false
		}
		// The loop runs backwards, so the first log with any statements determines the system.
		if len(l.Statements) > 0 {
			header.System, header.Origin.ZoneKnown = l.Profile().System, header.Origin.ZoneKnown && l.ZoneKnown
		}
	}
	if len(facts) > 0 {
		header.Origin.At = int64(facts[0].At)
	} else if i := slices.IndexFunc(ro.Nodes, func(n roster.Node) bool { return n.HasLines }); i >= 0 {
		// Logs without facts still need a start time, because their warnings can become findings.
		header.Origin.At = ro.Nodes[i].First
	}
	b := trace.NewBuilder(header)
	n := newEmitter(b, corrected.Time(header.Origin.At), ro, facts, campaigns, calls)
	n.known, n.tablets = known, gatherTablets(known, absences)
	if left != (timeline.Omitted{}) {
		n.tablets.forgetSizes()
	}
	n.scheduleAbsences(absences)
	n.scheduleWipes()
	n.scheduleEarlyEnds()
	n.emitAll()
	return b.Trace(), n.refs
}
