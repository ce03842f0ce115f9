package lifecycle

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/infer/align"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// endedBy says how a process ended, for the trace.
func endedBy(stopped bool) *timeline.InferredDetail {
	if stopped {
		return &timeline.InferredDetail{Words: trace.ShutDown}
	}
	return &timeline.InferredDetail{}
}

// addEnds tells of the nodes' last processes that ended. One that was drained runs on, and serves nobody.
func addEnds(ro *roster.Roster) (facts []timeline.Fact) {
	for n := range roster.ByNode(ro.Nodes) {
		if e := ro.Nodes[n].End; e != nil && !e.Drained {
			facts = append(facts, timeline.Fact{At: e.At, Raw: int64(e.At), Node: n, Peer: roster.None, InferredKind: trace.Crash, Detail: endedBy(e.Stopped), Ends: true,
				Ref: logfile.Ref{Log: -1, Line: 0}, Provenance: trace.Inferred})
		}
	}
	return facts
}

// AddCrashes finds each node's processes, and adds the ends that no line states. It moves starts to where their processes began to
// write, so it comes before all that looks at who ran when. The facts are left unsorted for the matching of campaigns that follows.
func AddCrashes(ro *roster.Roster, clocks *align.Clocks, facts []timeline.Fact) []timeline.Fact {
	return append(facts, crashes(ro, clocks, facts)...)
}

// AddLosses marks the crashes in which a disk was lost, and adds what ended with a log or with a cluster. It needs all crashes and
// leaders.
func AddLosses(ro *roster.Roster, clocks *align.Clocks, facts []timeline.Fact, generations []Generation, heard map[timeline.LeaderClaim]*timeline.LeaderEvidence) []timeline.Fact {
	markWipes(ro, facts)
	markGenerationWipes(ro, facts, generations)
	return timeline.Merge(ro, facts, endsOfLogs(ro, clocks, facts, heard), generationResets(ro, clocks, generations))
}

// SettleEnds corrects when processes and leaderships ended, now that pauses are known: killed has when a process was killed by its
// last line, and still when each node may have been paused. The facts are left unsorted.
func SettleEnds(ro *roster.Roster, clocks *align.Clocks, facts []timeline.Fact, heard map[timeline.LeaderClaim]*timeline.LeaderEvidence, killed map[timeline.Stamp]corrected.Time, still []timeline.Spans) []timeline.Fact {
	moveCrashes(facts, killed)
	facts = append(extendByEvidence(ro, clocks, facts, heard, still), addEnds(ro)...)
	facts = append(facts, endsUnwitnessed(ro, facts, heard)...)
	discountPausedWitnesses(ro, clocks, facts, still)
	return facts
}

// moveCrashes puts the crashes of processes, which were taken to have come with their last lines, where they were killed.
func moveCrashes(facts []timeline.Fact, killed map[timeline.Stamp]corrected.Time) {
	for i := range facts {
		f := &facts[i]
		if at, ok := killed[timeline.Stamp{Node: f.Node, Raw: f.Raw}]; ok && f.InferredKind == trace.Crash {
			f.At = max(f.At, at)
		}
	}
}

// dies takes in whether a node's process ends by itself. One that goes on has caught the error; what is only of note may be of its clearing up,
// for which Cassandra takes some seconds.
func (r *processState) dies(f *timeline.Fact) {
	switch {
	case f.Kind == text.Dies && r.died == nil:
		r.died = &roster.FatalError{Words: format.ClipError(f.Statement.Text), At: f.Raw, Ref: f.Ref}
		r.died.Starting = f.Statement.Reason == text.ReasonStartFailed || f.Statement.Reason == text.ReasonMasterStartFailed
	case f.Kind == text.Dies, f.Kind == text.Boot, f.Kind == text.Start, f.Kind == text.Note, f.Kind == text.Stop:
	case r.died != nil && f.Raw > r.died.At+threshold.TooLate && r.boots < r.died.At: // else it is of the next process
		r.died = nil
	}
}

// UnattributedStops returns, by log, when processes said that they stop of which nothing tells whose they were, as where logs were merged by
// time. One that somebody confirms soon after was his: "closed etcd server" gives an address.
func UnattributedStops(ro *roster.Roster) [][]int64 {
	all := make([][]int64, len(ro.Logs))
	for i, l := range ro.Logs {
		if len(l.IDs) < 2 {
			continue
		}
		var open []int64
		for k := range l.Statements {
			st := &l.Statements[k]
			if st.Kind != text.Stop || st.Group != "" {
				continue
			}
			if ro.Owner(i, st) == "" {
				open = append(open, st.At)
				continue
			}
			latest := max(0, len(open)-threshold.MaxVoters) // more do not stop at once
			if at := slices.IndexFunc(open[latest:], func(at int64) bool { return st.At-at < threshold.ShutdownTime }); at >= 0 {
				open = slices.Delete(open, latest+at, latest+at+1)
			}
		}
		slices.Sort(open)
		all[i] = open
	}
	return all
}

// MayHaveStopped reports whether the last words of a node's process may be among such lines. Stamps are the node's own.
func MayHaveStopped(p *roster.Node, unclaimed [][]int64, last, next int64) bool {
	for i, stops := range unclaimed {
		at, _ := slices.BinarySearch(stops, last-threshold.LinesAfterStop)
		if _, writes := p.FirstInLog[i]; writes && at < len(stops) && stops[at] < next {
			return true
		}
	}
	return false
}
