package replay

import (
	"slices"

	"tabletop/engine/trace"
)

// inferred tells what no line states.
func (n *narrator) inferred(f *fact) {
	node := n.ids[f.node]
	switch f.infer {
	case trace.Crash:
		n.emit(f, trace.Event{Kind: trace.Crash, Cause: trace.NoEvent}, f.unstated.words)
		n.b.SetProcess(node, trace.Crashed)
		if f.ends { // its roles are those of the end of the logs
			n.b.ForgetCells(node)
			return
		}
		if n.b.LoseMemory(node); f.wiped {
			n.b.LoseDisk(node)
		}
	case trace.Start:
		n.emit(f, trace.Event{Kind: trace.Start, Cause: trace.NoEvent}, "")
		n.b.SetProcess(node, trace.Running)
	case trace.Pause:
		n.emit(f, trace.Event{Kind: trace.Pause, Cause: trace.NoEvent}, f.unstated.words)
		n.b.SetProcess(node, trace.Paused)
	case trace.Resume:
		n.emit(f, trace.Event{Kind: trace.Resume, Cause: trace.NoEvent}, f.unstated.words)
		n.b.SetProcess(node, trace.Running)
	case trace.Invoke, trace.Return:
		n.operation(f)
	case trace.Request:
		n.asks(f.at, f.unstated.paxos)
	case trace.Receive:
		n.replies(f.at, f.unstated.paxos)
	case trace.Note:
		if f.unstated.group != "" && !n.leads(node, f.unstated.group) {
			return // its own lines have said so before
		}
		if n.emit(f, trace.Event{Kind: trace.Note, Cause: trace.NoEvent}, f.unstated.words); f.wiped {
			n.b.LoseMemory(node)
			n.b.LoseDisk(node)
		}
		if f.ends {
			n.forget(node, f.unstated.group)
		}
	}
}

// leads reports whether a node believes to lead a group.
func (n *narrator) leads(node trace.NodeID, group string) bool {
	s := n.b.Node(node).In(n.b.Group(groupOf(group)))
	if s == nil {
		return false
	}
	is, ok := role(*s)
	return ok && is == trace.Leader
}

// forget takes back the roles of a node of which nothing more is known, in one group or, if none is named, in all.
func (n *narrator) forget(node trace.NodeID, group string) {
	var groups []trace.GroupID
	if group != "" {
		groups = append(groups, n.b.Group(groupOf(group)))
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
func (n *narrator) operation(f *fact) {
	op := f.unstated.op
	if f.infer == trace.Invoke {
		n.calls[op] = n.emit(f, trace.Event{Kind: trace.Invoke, Cause: trace.NoEvent, Index: uint64(len(n.calls) + 1)}, op.Text)
		return
	}
	e := trace.Event{Kind: trace.Return, Cause: n.calls[op]}
	if f.peer != none {
		e.Peer = n.ids[f.peer]
	}
	n.emit(f, e, op.Result)
}

// tellTrace writes facts, which are in their final order, as a trace that begins with the first. It also returns each event's line.
func tellTrace(nodes *cast, facts []fact, contests []contest, calls []*paxosCall) (*trace.Trace, []ref) {
	header := trace.Header{Producer: "tabletop replay", Origin: trace.Origin{Known: true, YearKnown: true, ZoneKnown: true}}
	for _, l := range slices.Backward(nodes.logs) {
		header.Origin.YearKnown = header.Origin.YearKnown && (l.yearKnown || len(l.ids) == 0)
		if len(l.statements) > 0 { // the first log that says anything names the system
			header.System, header.Origin.ZoneKnown = l.profile().System, header.Origin.ZoneKnown && l.zoneKnown
		}
	}
	if len(facts) > 0 {
		header.Origin.At = facts[0].at
	}
	b := trace.NewBuilder(header)
	n := newNarrator(b, header.Origin.At, nodes, facts, contests, calls)
	n.tell()
	return b.Trace(), n.refs
}
