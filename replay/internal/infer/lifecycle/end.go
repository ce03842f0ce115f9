package lifecycle

import (
	"slices"

	"tabletop/assets/sorting"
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

// endedBy returns the detail for a Crash fact, which distinguishes a clean shutdown from a real crash in the trace.
func endedBy(stopped bool) *timeline.InferredDetail {
	if stopped {
		return &timeline.InferredDetail{Words: trace.ShutDown}
	}
	return &timeline.InferredDetail{}
}

// finalExits returns a Crash fact for each node whose last process ended. It skips drained Cassandra nodes, because
// their process keeps running.
func finalExits(ro *roster.Roster) (facts []timeline.Fact) {
	for n := range roster.ByNode(ro.Nodes) {
		if e := ro.Nodes[n].End; e != nil && !e.Drained {
			facts = append(facts, timeline.Fact{
				At: e.At, Raw: int64(e.At), Node: n, Peer: roster.None,
				InferredKind: trace.Crash, Detail: endedBy(e.Stopped), Ends: true,
				Ref: logfile.NoLine, Provenance: trace.Inferred,
			})
		}
	}
	return facts
}

// AddCrashes finds each node's successive processes, and appends facts for the ends and starts that no line states. It
// also moves each start back to the first line of its process, so it must run before any stage that asks when a node
// was running. The result is not sorted.
func AddCrashes(ro *roster.Roster, clocks *align.Clocks, facts []timeline.Fact) []timeline.Fact {
	return append(facts, crashes(ro, clocks, facts)...)
}

// AddLosses marks the crashes in which a node lost its disk. It also ends the roles of leaders whose log ends early,
// and of members whose cluster was recreated. The facts must already include all crashes and leaders.
func AddLosses(
	ro *roster.Roster, clocks *align.Clocks, facts []timeline.Fact, generations []Generation,
	heard map[timeline.LeaderClaim]*timeline.LeaderEvidence,
) []timeline.Fact {
	markWipes(ro, facts)
	markGenerationWipes(ro, facts, generations)
	return timeline.Merge(ro, facts, endsOfLogs(ro, clocks, facts, heard), generationResets(ro, clocks, generations))
}

// SettleEnds corrects the end times of processes and leaderships, using two results of package pause: when each killed
// process died, keyed by its last line, and when each node may have been paused. The returned facts are not sorted.
func SettleEnds(
	ro *roster.Roster, clocks *align.Clocks, facts []timeline.Fact,
	heard map[timeline.LeaderClaim]*timeline.LeaderEvidence,
	killed map[timeline.Stamp]corrected.Time, pauses []timeline.Spans,
) []timeline.Fact {
	moveCrashes(facts, killed)
	facts = append(extendByEvidence(ro, clocks, facts, heard, pauses), finalExits(ro)...)
	facts = append(facts, endsUnwitnessed(ro, facts, heard)...)
	discountPausedWitnesses(ro, clocks, facts, pauses)
	return facts
}

// moveCrashes moves each crash from the last line of its process to the time when the process was killed, if that is
// known.
func moveCrashes(facts []timeline.Fact, killed map[timeline.Stamp]corrected.Time) {
	for i := range facts {
		f := &facts[i]
		if at, ok := killed[timeline.Stamp{Node: f.Node, Raw: f.Raw}]; ok && f.InferredKind == trace.Crash {
			f.At = max(f.At, at)
		}
	}
}

// trackFatalError remembers the first fatal error of a process. If the process goes on working, the error must have been
// caught, and is forgotten again. Facts of the kind text.Note do not count as work, because Cassandra logs its cleanup
// for several seconds after a fatal error.
func (r *processState) trackFatalError(f *timeline.Fact, alwaysAborts bool) {
	switch {
	case f.Kind == text.Dies && r.died == nil:
		r.died = &roster.FatalError{Words: format.ClipError(f.Statement.Text), At: f.Raw, Ref: f.Ref}
		reason := f.Statement.Reason
		r.died.Starting = reason == text.ReasonStartFailed || reason == text.ReasonMasterStartFailed
	case r.died == nil, r.died.ShutsDown:
	case f.Kind == text.Stop && f.Statement.Group == "":
		r.died.ShutsDown = f.Raw < r.died.At+threshold.ShutdownTime
	case f.Kind == text.Dies, f.Kind == text.Stop, f.Kind == text.Note:
		// A dying process still logs errors, its shutdown and notes, so these do not show that it survived.
	case f.Kind == text.Boot, f.Kind == text.Start:
		// Start-up lines may come from the next process, so they do not show that the old one survived.
	case alwaysAborts && f.Raw < r.died.At+threshold.ShutdownTime:
		// Other threads go on logging while glog collects the stack.
	case f.Raw > r.died.At+threshold.TooLate && r.bootAt < r.died.At:
		// No new process has booted since the error, so this line shows that the same process survived.
		r.died = nil
	}
}

// UnattributedStops returns, for each log, the times of the shutdowns that cannot be assigned to a node. They occur when
// several nodes' logs were merged into one file. A shutdown is left out if a later line soon reveals the node. For
// example, the first line below names no node, but the second gives its address:
//
//	"msg":"received signal; shutting down","signal":"terminated"
//	"msg":"closed etcd server","name":"m1",…,"advertise-peer-urls":["http://127.0.0.1:12180"]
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
			// Search only the latest shutdown lines, because at most MaxVoters members can be stopping at once.
			latest := max(0, len(open)-threshold.MaxVoters)
			isRecent := func(at int64) bool { return st.At-at < threshold.ShutdownTime }
			if at := slices.IndexFunc(open[latest:], isRecent); at >= 0 {
				open = slices.Delete(open, latest+at, latest+at+1)
			}
		}
		sorting.Sort(open)
		all[i] = open
	}
	return all
}

// MayHaveStopped reports whether a process that seems to have crashed may have written one of the shutdown lines that
// name no node (see UnattributedStops). The two timestamps are those of the process's last line and of the node's next
// start, both on the node's own clock.
func MayHaveStopped(p *roster.Node, unattributed [][]int64, last, next int64) bool {
	for i, stops := range unattributed {
		at, _ := slices.BinarySearch(stops, last-threshold.LinesAfterStop)
		if _, writes := p.FirstInLog[i]; writes && at < len(stops) && stops[at] < next {
			return true
		}
	}
	return false
}
