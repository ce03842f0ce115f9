package lifecycle

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/align"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
)

// endsOfLogs finds leaders whose log ends while they lead, and whose place another took later: killed, cut off or collected
// too early. Their belief is told as far as their lines go, or those of others who heard of them later. Facts are in the order of time.
func endsOfLogs(ro *roster.Roster, clocks election.Clocks, facts []timeline.Fact, heard map[timeline.LeaderClaim]*timeline.LeaderEvidence) (inferred []timeline.Fact) {
	all := election.Leaderships(facts)
	successors := map[election.GroupKey][]int{} // the leaderships of a group, in the order in which they began
	for i, r := range all {
		t := election.GroupKey{Cluster: ro.Nodes[r.Node].Cluster, Group: r.Group}
		successors[t] = append(successors[t], i)
	}
	for _, r := range all {
		p := &ro.Nodes[r.Node]
		if r.Ended {
			continue
		}
		last := r.From
		if p.HasLines {
			last = max(last, clocks.Corrected(r.Node, p.Last))
		}
		list := successors[election.GroupKey{Cluster: p.Cluster, Group: r.Group}]
		next, _ := slices.BinarySearchFunc(list, last+1, func(i int, at corrected.Time) int { return cmp.Compare(all[i].From, at) })
		successor := slices.IndexFunc(list[next:], func(i int) bool { return all[i].Node != r.Node })
		if successor < 0 {
			continue
		}
		if t := heard[timeline.LeaderClaim{Node: r.Node, Group: r.Group, Term: r.Term}]; t != nil && t.Until(nil) > last {
			inferred = append(inferred, t.EndFact(min(t.Until(nil), all[list[next+successor]].From-1)))
		} else {
			inferred = append(inferred, timeline.Fact{At: last + 1, Raw: int64(last + 1), Node: r.Node, Peer: roster.None, InferredKind: trace.Note, Ends: true,
				Detail: &timeline.InferredDetail{Group: r.Group, Words: "its log ends here"}, Provenance: trace.Inferred, Ref: logfile.Ref{Log: -1, Line: 0}})
		}
	}
	return inferred
}

// extendByEvidence finds leaders of whom others heard longer than their processes are known to have run: an idle one writes nothing.
func extendByEvidence(ro *roster.Roster, clocks *align.Clocks, facts []timeline.Fact, heard map[timeline.LeaderClaim]*timeline.LeaderEvidence, still []timeline.Spans) []timeline.Fact {
	var ends []timeline.Fact
	timeline.Sort(facts, ro)
	for _, r := range election.Leaderships(facts) {
		t := heard[timeline.LeaderClaim{Node: r.Node, Group: r.Group, Term: r.Term}]
		if r.Crash == 0 || t == nil {
			continue
		}
		f := &facts[r.Crash-1]
		incarnations := ro.Nodes[r.Node].Incarnations
		next := slices.IndexFunc(incarnations, func(l roster.Incarnation) bool { return l.From > f.Raw })
		if next < 0 {
			continue
		}
		last := t.Missed(still)
		if r.To <= last && last+2 < clocks.Corrected(r.Node, incarnations[next].From) {
			ends = append(ends, t.EndFact(last))
			f.At = max(f.At, last+2)
		}
	}
	return timeline.Merge(ro, facts, ends)
}

// discountPausedWitnesses takes back what those told of leaders who slept when they should have heard of them.
func discountPausedWitnesses(ro *roster.Roster, clocks *align.Clocks, facts []timeline.Fact, still []timeline.Spans) {
	for i := range facts {
		f := &facts[i]
		if f.Detail == nil || f.Detail.Evidence == nil {
			continue
		}
		last := f.Detail.Evidence.Until(still)
		if p := &ro.Nodes[f.Node]; p.HasLines { // until there its own lines tell more exactly
			last = max(last, clocks.Corrected(f.Node, p.Last))
		}
		f.At = min(f.At, last+1)
		f.Raw = int64(f.At)
	}
}

// endsUnwitnessed finds leaders without a log that were found dead long after anybody last followed them, as by a
// member that was down itself in between. They are known to have led only until then.
func endsUnwitnessed(
	ro *roster.Roster, facts []timeline.Fact, heard map[timeline.LeaderClaim]*timeline.LeaderEvidence,
) (inferred []timeline.Fact) {
	for _, l := range election.Leaderships(facts) {
		p, told := &ro.Nodes[l.Node], heard[timeline.LeaderClaim{Node: l.Node, Group: l.Group, Term: l.Term}]
		if p.HasLines || p.End == nil || told == nil || l.To < p.End.At-1 || !ro.Nodes[told.First.Node].Profile.FollowersLogLeader {
			continue
		}
		if last := max(l.From, told.Until(nil)); p.End.At.Sub(last) > threshold.ClusterRestart {
			inferred = append(inferred, told.EndFact(last))
		}
	}
	return inferred
}
