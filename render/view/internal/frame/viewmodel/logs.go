package viewmodel

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/engine/trace/fault"
	"tabletop/engine/trace/query"
)

// This file reads the states of the nodes and links from the chronicle of a cluster's logs. The sentences of a story are
// made from the same chronicle, so the two cannot disagree. The trace still supplies what a chronicle lacks, such as the
// terms of followers, the masters' tables and the replicas.

// Logs is a chronicle together with the trace that it is about.
type Logs struct {
	*chronicle.Chronicle
	Offset trace.Time // Offset is the time of the trace at which the chronicle begins.

	ids  []trace.NodeID      // ids is indexed by a chronicle.NodeRef.
	refs []chronicle.NodeRef // refs is indexed by a trace.NodeID.

	hasClient bool
}

// ReadLogs returns the chronicle in a trace's header, or nil if it has none.
func ReadLogs(t *trace.Trace) *Logs {
	c := chronicle.Of(t)
	if c == nil {
		return nil
	}
	l := &Logs{Chronicle: c, Offset: c.Offset(t), ids: []trace.NodeID{0}}
	l.hasClient = slices.ContainsFunc(c.Events, func(e chronicle.Event) bool { return e.Kind.IsOfClient() })
	l.refs = make([]chronicle.NodeRef, len(t.Nodes())+1)
	for i, n := range c.Nodes {
		id := t.Lookup(n.ID)
		if id != 0 && l.refs[id] == 0 && isOfKind(n, t.Node(id).Kind) {
			l.refs[id] = chronicle.NodeRef(i + 1)
		} else {
			id = 0
		}
		l.ids = append(l.ids, id)
	}
	return l
}

// isOfKind is false only in a file that was edited.
func isOfKind(n chronicle.Node, kind trace.NodeKind) bool {
	return kind != trace.Client && n.TabletServer == (kind == trace.TabletServer)
}

// ID returns the trace's node for a node of the chronicle, or 0.
func (l *Logs) ID(n chronicle.NodeRef) trace.NodeID { return l.ids[n] }

// Ref returns the chronicle's node for a node of the trace, or 0.
func (l *Logs) Ref(n trace.NodeID) chronicle.NodeRef { return l.refs[n] }

// Sort puts nodes in the order of the chronicle, which is that of their names. Those that it lacks come last.
func (l *Logs) Sort(nodes []trace.NodeID) {
	place := func(n trace.NodeID) chronicle.NodeRef { return cmp.Or(l.refs[n], chronicle.NodeRef(len(l.ids))) }
	sorting.SortStableFunc(nodes, func(a, b trace.NodeID) int { return cmp.Compare(place(a), place(b)) })
}

// Moment returns the chronicle at the time shown. Call it only if Logs is set.
func (r *Request) Moment() chronicle.Moment { return r.Logs.Moment(max(0, r.At-r.Logs.Offset)) }

// Chronicled reports whether the frame's states come from a chronicle. With all messages shown, the viewer can leave the
// time that it covers.
func (r *Request) Chronicled() bool {
	if r.Logs == nil {
		return false
	}
	return !r.AllMessages || r.Logs.Offset <= r.At && r.At <= r.Logs.Offset+r.Logs.End
}

// StoryStop returns the stop of the chronicle's story at which the picture rests, or nil.
func (r *Request) StoryStop() *chronicle.Stop {
	if r.State.Event() != r.Trace().At(r.At) {
		return nil
	}
	return r.Moment().Stop()
}

// AtNumberedStop reports whether the picture of an incident rests at a stop that is not of its story. Only a post-mortem
// of an earlier release has such stops.
func (f *Frame) AtNumberedStop() bool {
	return f.AtStop() && len(f.Logs.Stops) > 0 && f.StoryStop() == nil
}

// UnhealthyTablets returns how many tablets a chronicle counts as unavailable or under-replicated. It is zero without one.
func (f *Frame) UnhealthyTablets() chronicle.TabletCounts {
	if !f.Chronicled() {
		return chronicle.TabletCounts{}
	}
	return f.Moment().TabletCounts()
}

// Account is what a chronicle says about a node.
type Account struct {
	chronicle.Period
	Ref    chronicle.NodeRef
	HasLog bool
	// HadSlowDisk is true after the last slow sync. No line says that a disk is fast again.
	HadSlowDisk bool
	// Suffers lists how the node fails its clients although it runs.
	Suffers []chronicle.OutageKind
	// SeesDown lists the peers that a running node of a ring has marked as down.
	SeesDown []chronicle.NodeRef
	// Wrote is its line in the picture, if no arrow or state shows what that line says. It may be nil.
	Wrote *chronicle.Event

	stale bool
}

// JoinsLater reports whether a chronicle says that the node is not yet a member. Its place in the picture stays empty.
func (n *Node) JoinsLater() bool {
	return n.Account != nil && n.Account.Condition == chronicle.NotAdded
}

// readLogged replaces the node's process and role by those of the chronicle.
func (n *Node) readLogged() {
	f := n.Frame
	ref := f.Logs.Ref(n.ID)
	if ref == 0 {
		return
	}
	now := f.Moment()
	if f.AtNumberedStop() {
		now = n.asTheTraceDatesIt(now, ref)
	}
	period := now.State(ref)
	n.Account = &Account{Period: period, Ref: ref, HasLog: now.Node(ref).HasLog, stale: now.IsStale(ref)}
	n.Account.HadSlowDisk = period.Condition == chronicle.Runs && now.Moment(period.From-1).State(ref).Condition == chronicle.SlowDisk
	for _, kind := range []chronicle.OutageKind{chronicle.AnswersNoReads, chronicle.KnowsNoLeader} {
		if slices.Contains(now.Suffering(kind), ref) {
			n.Account.Suffers = append(n.Account.Suffers, kind)
		}
	}
	for _, link := range now.Present(now.Suspicions) {
		if link.A == ref && !period.Condition.HasEnded() && period.Condition != chronicle.Paused {
			n.Account.SeesDown = append(n.Account.SeesDown, link.B)
		}
	}
	n.Account.Wrote, _ = f.LastLine(func(e *chronicle.Event) bool { return e.From == ref && IsRemark(e) })
	n.Belief = Unknown
	n.readCondition(period)
	n.readLoggedRole(now)
}

// asTheTraceDatesIt returns the nearest moment at which the chronicle agrees with the trace on whether the node runs. The
// sentence of a numbered stop was written for the trace. That dates a crash at the node's last line, and the chronicle when
// the others missed the node.
func (n *Node) asTheTraceDatesIt(now chronicle.Moment, ref chronicle.NodeRef) chronicle.Moment {
	periods, present := now.Node(ref).Periods, now.State(ref)
	later := periods[sort.Search(len(periods), func(i int) bool { return periods[i].From > now.At }):]
	switch {
	case !n.Started:
	case n.Process != trace.Running && !present.Condition.IsAway():
		if i := slices.IndexFunc(later, func(p chronicle.Period) bool { return p.Condition.IsAway() }); i >= 0 {
			return now.Moment(later[i].From)
		}
	case n.Process != trace.Running, present.Condition != chronicle.Paused:
	case len(later) > 0 && later[0].From-now.At < now.At-present.From:
		return now.Moment(later[0].From)
	case present.From > 0:
		return now.Moment(present.From - 1)
	}
	return now
}

func (n *Node) readCondition(p chronicle.Period) {
	k := p.Condition
	n.Started, n.Since, n.Certainty = true, n.Frame.Logs.Offset+p.From, inferredIf(p.Inferred)
	n.Process, n.ShutDown, n.Doubtful, n.PowerCut = trace.Running, false, false, false
	switch {
	case k == chronicle.Paused:
		n.Process = trace.Paused
	case k == chronicle.Crashed, k == chronicle.Exited:
		n.Process = trace.Crashed
	case k.HasEnded(), k == chronicle.Silent, k == chronicle.Stopping, k == chronicle.NotStarted, !k.IsOfMember():
		n.Process, n.ShutDown = trace.Crashed, true
	}
}

func (n *Node) readLoggedRole(now chronicle.Moment) {
	ref, period := n.Account.Ref, n.Account.Period
	if period.Condition == chronicle.Paused {
		// A paused leader still believes that it leads, and becomes stale when another one is elected.
		believed := n.Leads()
		if period.From > 0 {
			before := now.Moment(period.From - 1).State(ref)
			believed, period.Term = before.Leads, before.Term
		}
		period.Leads = believed
		n.Account.stale = believed && now.Leader() != 0
	}
	isCurrent := period.Condition.TakesPart() || period.Condition == chronicle.CutOff
	campaign, _ := n.Frame.LastLine(func(e *chronicle.Event) bool { return e.Kind == chronicle.Campaign && e.From == ref })
	n.Role, n.LaterTerm, n.Timeout = trace.Follower, 0, -1
	n.TermKnown = n.TermKnown && isCurrent && !n.IsBallot
	switch {
	case period.Leads:
		n.Role, n.Term, n.TermKnown = trace.Leader, uint32(period.Term), period.Term > 0
	case campaign != nil:
		n.Role = trace.Candidate
	}
}

// readLoggedFaults reads the cut links, and the walls around the nodes that are cut off.
func (f *Frame) readLoggedFaults() {
	now := f.Moment()
	add := func(link query.LinkFault, inferred bool) {
		link.Effect, link.Severed = fault.Cuts, true
		if link.A != 0 && link.B != 0 {
			f.links, f.Faults = append(f.links, link), append(f.Faults, Fault{LinkFault: link, Certainty: inferredIf(inferred)})
		}
	}
	for _, cut := range now.Present(now.Cuts) {
		add(query.LinkFault{A: f.Logs.ID(cut.A), B: f.Logs.ID(cut.B), Since: trace.NoEvent}, cut.Inferred)
	}
	for i, side := range now.Sides() {
		others := now.Where(func(n chronicle.NodeRef) bool { return !slices.Contains(side, n) })
		for _, own := range slices.DeleteFunc(slices.Clone(side), func(n chronicle.NodeRef) bool { return now.State(n).Partly }) {
			for _, other := range others {
				// No event has made this wall. The links of one wall only need a Since of their own.
				link := query.LinkFault{A: f.Logs.ID(own), B: f.Logs.ID(other), Since: trace.NoEvent - trace.EventID(i)}
				link.AroundNode, link.Wall = true, true
				add(link, false) // The node's own tag says whether that is inferred.
			}
		}
	}
}
