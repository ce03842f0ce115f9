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

// inferred tells what no line states.
func (n *emitter) inferred(f *timeline.Fact) {
	node := n.ids[f.Node]
	switch f.InferredKind {
	case trace.Crash:
		n.crash(f)
		if f.Ends { // its roles are those of the end of the logs
			n.b.ForgetCells(node)
			return
		}
		if n.b.LoseMemory(node); f.Wiped {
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
		n.asks(f.At, f.Detail.Paxos)
	case trace.Receive:
		n.replies(f.At, f.Detail.Paxos)
	case trace.Note:
		if f.Detail.Group != "" && !n.leads(node, f.Detail.Group) {
			return // its own lines have said so before
		}
		if n.emit(f, trace.Event{Kind: trace.Note, Cause: trace.NoEvent}, f.Detail.Words); f.Wiped {
			n.b.LoseMemory(node)
			n.b.LoseDisk(node)
		}
		if f.Ends {
			n.forget(node, f.Detail.Group)
		}
	}
}

// crash ends a process. One that nobody missed may have run on in silence, so it is drawn as down only from when that is
// known.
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
	n.expectNote(f.Node, stop.DownBy(), "is down by now", func() { n.b.SetProcess(node, trace.Crashed) })
}

// expectNote has a note come at a moment, with the changes that it makes.
func (n *emitter) expectNote(node roster.NodeIndex, at corrected.Time, words string, change func()) {
	f := timeline.Fact{At: max(at, n.origin), Node: node, Provenance: trace.Inferred, Ref: logfile.NoLine}
	n.expect(f.At, func() {
		n.emit(&f, trace.Event{Kind: trace.Note, Cause: trace.NoEvent}, words)
		change()
	})
}

// leads reports whether a node believes to lead a group.
func (n *emitter) leads(node trace.NodeID, group string) bool {
	s := n.b.Node(node).In(n.b.Group(timeline.GroupOf(group)))
	if s == nil {
		return false
	}
	is, ok := role(*s)
	return ok && is == trace.Leader
}

// forget takes back the roles of a node of which nothing more is known, in one group or, if none is named, in all.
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

// operation tells a call or a return.
func (n *emitter) operation(f *timeline.Fact) {
	op := f.Detail.Op
	if f.InferredKind == trace.Invoke {
		n.calls[op] = n.emit(f, trace.Event{Kind: trace.Invoke, Cause: trace.NoEvent, Index: uint64(len(n.calls) + 1)}, op.Text)
		return
	}
	e := trace.Event{Kind: trace.Return, Cause: n.calls[op]}
	if f.Peer != roster.None {
		e.Peer = n.ids[f.Peer]
	}
	n.emit(f, e, op.Result)
}

// Build writes facts, which are in their final order, as a trace that begins with the first. It also returns each event's line.
func Build(ro *roster.Roster, known *evidence.Record, campaigns []election.Campaign, calls []*timeline.PaxosCall,
	absences []cause.Absence, left timeline.Omitted,
) (*trace.Trace, []logfile.Ref) {
	facts := known.Facts
	header := trace.Header{Producer: "tabletop replay", Origin: trace.Origin{Known: true, YearKnown: true, ZoneKnown: true}}
	for _, l := range slices.Backward(ro.Logs) {
		header.Origin.YearKnown = header.Origin.YearKnown && (l.YearKnown || len(l.IDs) == 0)
		if len(l.Statements) > 0 { // the first log that says anything names the system
			header.System, header.Origin.ZoneKnown = l.Profile().System, header.Origin.ZoneKnown && l.ZoneKnown
		}
	}
	if len(facts) > 0 {
		header.Origin.At = int64(facts[0].At)
	} else if i := slices.IndexFunc(ro.Nodes, func(n roster.Node) bool { return n.HasLines }); i >= 0 { // warnings alone make findings too
		header.Origin.At = ro.Nodes[i].First
	}
	b := trace.NewBuilder(header)
	n := newEmitter(b, corrected.Time(header.Origin.At), ro, facts, campaigns, calls)
	n.known, n.tablets = known, gatherTablets(known, absences)
	if left != (timeline.Omitted{}) {
		n.tablets.forgetSizes()
	}
	n.expectAbsences(absences)
	n.expectWipes()
	n.expectEarlyEnds()
	n.emitAll()
	return b.Trace(), n.refs
}
