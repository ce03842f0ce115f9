package analyze

import (
	"cmp"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/election"
	"tabletop/replay/internal/logfile"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/text"
)

// betweenEvents is apart for the events of a trace. That a process ran again may have been seen by another clock: by who
// refused what it sent.
// A history is by one clock, whoever its clients are.
func (j *pass) betweenEvents(t *trace.Trace, refs []logfile.Ref) check.Clocks {
	return func(a, b trace.EventID) (trace.Time, bool) {
		x, y := &t.Events[a], &t.Events[b]
		if x.Node == 0 || y.Node == 0 {
			return 0, true
		}
		if l := refs[a].Log; l >= 0 && l == refs[b].Log && j.roster.Logs[l].History != nil {
			return 0, true
		}
		from, to := j.origin.Add(int64(x.At)), j.origin.Add(int64(y.At))
		by := roster.NodeIndex(x.Node) - 1
		if x.Kind == trace.Resume && x.Prov == trace.Inferred {
			by = j.awoken(by, from+1)
		}
		off, known := j.Apart(by, from, roster.NodeIndex(y.Node)-1, to)
		return trace.Time(off), known
	}
}

// atWork returns the parts of a time in which a node is known to have run: of one without a log none, of others those in
// which it wrote, or was silent for a reason that is known. What others tell of it before its log begins does not show that.
func (j *pass) atWork(n trace.NodeID, from, to trace.Time) (parts []check.Span) {
	nodeIndex := roster.NodeIndex(n) - 1
	p := &j.roster.Nodes[nodeIndex]
	if !p.HasLines {
		return nil
	}
	by := func(raw int64) trace.Time { return trace.Time(j.Corrected(nodeIndex, raw).Sub(j.origin)) }
	awake := by(p.First)
	if p.AwakeAt != 0 {
		awake = trace.Time(p.AwakeAt.Sub(j.origin)) - 1
	}
	from, to = max(from, awake), min(to, by(p.Last)+1)
	first, _ := slices.BinarySearchFunc(p.Unexplained, from, func(g text.Gap, at trace.Time) int { return cmp.Compare(by(g.To), at) })
	for _, g := range p.Unexplained[first:] {
		if by(g.From) >= to {
			break
		}
		if from < by(g.From) {
			parts = append(parts, check.Span{From: from, To: by(g.From)})
		}
		from = max(from, by(g.To))
	}
	if from < to {
		parts = append(parts, check.Span{From: from, To: to})
	}
	return check.Joined(parts)
}

// awoken returns by whose clock a node was awake again at a time: its own, but if the first sign of it was a refusal.
func (j *pass) awoken(nodeIndex roster.NodeIndex, at corrected.Time) roster.NodeIndex {
	if last, ok := j.awake[timeline.Instant{Node: nodeIndex, At: at}]; ok && j.Corrected(nodeIndex, last) == at {
		return nodeIndex
	}
	i, _ := slices.BinarySearchFunc(j.facts, at, func(f timeline.Fact, at corrected.Time) int { return cmp.Compare(f.At, at) })
	for ; i < len(j.facts) && j.facts[i].At == at; i++ {
		if f := &j.facts[i]; f.Kind == text.RefusesOld && f.Peer == nodeIndex {
			return f.Node
		}
	}
	return nodeIndex
}

// reportChecked passes on what package check finds in the trace, with what only the logs can add.
func (j *pass) reportChecked(all []*raftGroup, losses []diskLoss) {
	groups := map[election.GroupKey]*raftGroup{}
	for _, c := range all {
		groups[election.GroupKey{Cluster: c.cluster, Group: c.group}] = c
	}
	for _, f := range j.checked {
		if f.Kind == check.DoubleVote || f.Kind == check.TermRegression {
			continue // see hardStates: a trace cannot tell a line that was written late
		}
		if f.Kind == check.ElectionSafety && rebuilt(losses, f.Cluster, j.origin.Add(int64(f.From)), j.origin.Add(int64(f.To))) {
			continue
		}
		f.Routine = f.Routine || j.burntAfterShutdown(f, groups)
		f.Text += j.perhapsAwake(f)
		cut := len(f.Events) > threshold.MaxRefs
		f.Events, f.Nodes = f.Events[:min(len(f.Events), threshold.MaxRefs)], f.Nodes[:min(len(f.Nodes), threshold.MaxRefs)]
		j.keep(Finding{Finding: f, cut: cut})
	}
}
