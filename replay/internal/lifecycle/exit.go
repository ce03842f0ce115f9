package lifecycle

import (
	"slices"

	"tabletop/replay/internal/format"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/text"
)

// dies takes in whether a node's process ends by itself. One that goes on has caught the error; what is only of note may be of its clearing up,
// for which Cassandra takes some seconds.
func (r *processState) dies(f *timeline.Fact) {
	switch {
	case f.Kind == text.Dies && r.died == nil:
		r.died = &roster.FatalError{Words: format.ClipError(f.Statement.Text), At: f.Raw, Ref: f.Ref, Starting: f.Statement.Reason == text.ReasonStartFailed}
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
