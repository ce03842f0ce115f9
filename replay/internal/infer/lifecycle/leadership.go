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

// endsOfLogs infers an end for each leadership that has a successor but no logged end. The old leader may have been
// killed or cut off, or its log may have been collected too early. The leadership ends at the leader's last line or at
// its last contact with a follower, whichever is later. The facts must be sorted by time.
func endsOfLogs(
	ro *roster.Roster, clocks election.Clocks, facts []timeline.Fact,
	heard map[timeline.LeaderClaim]*timeline.LeaderEvidence,
) (inferred []timeline.Fact) {
	all := election.Leaderships(facts)
	// successors holds the indexes of each Raft group's leaderships, in order of their start.
	successors := map[election.GroupKey][]int{}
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
		next, _ := slices.BinarySearchFunc(list, last+1, func(i int, at corrected.Time) int {
			return cmp.Compare(all[i].From, at)
		})
		successor := slices.IndexFunc(list[next:], func(i int) bool { return all[i].Node != r.Node })
		if successor < 0 {
			continue
		}
		t := heard[timeline.LeaderClaim{Node: r.Node, Group: r.Group, Term: r.Term}]
		if t != nil && t.Until(nil) > last {
			inferred = append(inferred, t.EndFact(min(t.Until(nil), all[list[next+successor]].From-1)))
		} else {
			inferred = append(inferred, timeline.Fact{
				At: last + 1, Raw: int64(last + 1), Node: r.Node, Peer: roster.None,
				InferredKind: trace.Note, Ends: true,
				Detail:     &timeline.InferredDetail{Group: r.Group, Words: "its log ends here"},
				Provenance: trace.Inferred, Ref: logfile.NoLine,
			})
		}
	}
	return inferred
}

// extendByEvidence moves a leader's crash later if followers still heard from it after its last line. An idle leader
// logs nothing, so that line can be long before the crash.
func extendByEvidence(
	ro *roster.Roster, clocks *align.Clocks, facts []timeline.Fact,
	heard map[timeline.LeaderClaim]*timeline.LeaderEvidence, pauses []timeline.Spans,
) []timeline.Fact {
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
		last := t.Missed(pauses)
		if r.To <= last && last+2 < clocks.Corrected(r.Node, incarnations[next].From) {
			ends = append(ends, t.EndFact(last))
			f.At = max(f.At, last+2)
		}
	}
	return timeline.Merge(ro, facts, ends)
}

// discountPausedWitnesses shortens the leaderships that were extended because a follower had not yet missed the leader.
// If that follower was paused, it could not have noticed the loss, so its evidence counts only until the pause began.
func discountPausedWitnesses(ro *roster.Roster, clocks *align.Clocks, facts []timeline.Fact, pauses []timeline.Spans) {
	for i := range facts {
		f := &facts[i]
		if f.Detail == nil || f.Detail.Evidence == nil {
			continue
		}
		last := f.Detail.Evidence.Until(pauses)
		if p := &ro.Nodes[f.Node]; p.HasLines { // The leader's own log shows that it led at least until its last line.
			last = max(last, clocks.Corrected(f.Node, p.Last))
		}
		f.At = min(f.At, last+1)
		f.Raw = int64(f.At)
	}
}

// endsUnwitnessed ends a leadership at the last contact with the leader, if the leader has no log and was found dead
// only much later. For example, the only member with a log may itself have been down in between. Nothing then shows that
// the leader kept leading until it was found dead.
func endsUnwitnessed(
	ro *roster.Roster, facts []timeline.Fact, heard map[timeline.LeaderClaim]*timeline.LeaderEvidence,
) (inferred []timeline.Fact) {
	for _, l := range election.Leaderships(facts) {
		p, evidence := &ro.Nodes[l.Node], heard[timeline.LeaderClaim{Node: l.Node, Group: l.Group, Term: l.Term}]
		if p.HasLines || p.End == nil || evidence == nil {
			continue
		}
		endedEarlier := l.To < p.End.At-1
		if endedEarlier || !ro.Nodes[evidence.First.Node].Profile.FollowersLogLeader {
			continue
		}
		if last := max(l.From, evidence.Until(nil)); p.End.At.Sub(last) > threshold.ClusterRestart {
			inferred = append(inferred, evidence.EndFact(last))
		}
	}
	return inferred
}
