package pause

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/align"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/support"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// Find finds the pauses of all nodes, with error bounds for their starts and ends. Silences in which a pause can be
// neither shown nor ruled out are stored in each node's Unexplained field.
func Find(r *evidence.Record, rules []Rule) *Result {
	nodes := len(r.Roster.Nodes)
	found := &Result{
		Killed: map[timeline.Stamp]corrected.Time{},
		Awake:  map[timeline.Instant]int64{},
		of:     make([][]Pause, nodes),
	}
	left, uneventful := make([][]text.Gap, nodes), make([][]text.Gap, nodes)
	for n := range roster.ByNode(left) {
		left[n], uneventful[n] = candidates(r, n)
	}
	// Make two passes, because a late vote request may prove a pause only once the other voters' pauses are known.
	for _, secondPass := range []bool{false, true} {
		for n := range roster.ByNode(left) {
			left[n] = slices.DeleteFunc(left[n], func(g text.Gap) bool {
				s := newSilence(r, found, n, g)
				if secondPass && !s.readsLate() {
					return false
				}
				p, paused := s.observed().judge(rules)
				if paused && p.Evidence == report.BySilence {
					paused = support.Judge{Record: r}.Carries(p.Claim().Known(claim.Absent))
				}
				if paused {
					found.of[n] = append(found.of[n], p)
				}
				return paused
			})
		}
	}
	found.shareWholePauses(r)
	for n := range roster.ByNode(left) {
		unexplained := slices.DeleteFunc(left[n], func(g text.Gap) bool {
			s := newSilence(r, found, n, g)
			return s.cutOff()
		})
		r.Node(n).Unexplained = mergeGaps(slices.Concat(unexplained, uneventful[n], idleTimes(r, n)))
		found.of[n] = append(found.of[n], found.untilKilled(r, n)...)
		found.addClockError(r, n)
		found.index(n)
	}
	sorting.SortStableFunc(found.All, byBeginning)
	return found
}

// Given builds a Result from pauses that are already known, because a trace records them.
func Given(r *evidence.Record, all []Pause) *Result {
	found := &Result{Awake: map[timeline.Instant]int64{}, of: make([][]Pause, len(r.Roster.Nodes))}
	for _, p := range all {
		found.of[p.Node] = append(found.of[p.Node], p)
	}
	for n := range roster.ByNode(found.of) {
		found.index(n)
	}
	return found
}

func byBeginning(a, b Pause) int { return cmp.Compare(a.From, b.From) }

// addClockError widens the error bounds of a node's pauses by the error of its clock. It also records when the node
// resumed from each pause.
func (found *Result) addClockError(r *evidence.Record, n roster.NodeIndex) {
	for i := range found.of[n] {
		p := &found.of[n][i]
		if !p.Killed {
			found.Awake[timeline.Instant{Node: n, At: p.To}] = p.last
			if p.last == r.Node(n).First {
				r.Node(n).AwakeAt = p.To
			}
		}
		first, _ := r.HalfWidth(n, p.first)
		last, known := r.HalfWidth(n, p.last)
		p.Unbound = !known
		// The start of a pause is often computed by subtracting a logged duration from its end. So the start gets the
		// larger of the clock's errors at the two times.
		p.FromBound += max(first, last)
		p.ToBound += last + r.Resolutions[timeline.Instant{Node: n, At: r.Corrected(n, p.last)}]
	}
}

// index sorts a node's pauses and appends them to the lookup tables. Call it once for each node, from node 0 upwards.
func (found *Result) index(n roster.NodeIndex) {
	var spans, widest []corrected.Span
	sorting.SortStableFunc(found.of[n], byBeginning)
	for _, p := range found.of[n] {
		spans = append(spans, corrected.Span{From: p.From, To: p.To})
		widest = append(widest, corrected.Span{From: p.From.Add(-p.FromBound), To: p.To})
	}
	found.All = append(found.All, found.of[n]...)
	found.spans = append(found.spans, timeline.NewSpans(spans))
	found.Still = append(found.Still, timeline.NewSpans(widest))
}

// idleTimes returns the intervals in which a node logged nothing while one of its timers was overdue. The node may have
// been paused then, even if too briefly for a pause to be reported.
func idleTimes(r *evidence.Record, n roster.NodeIndex) (all []text.Gap) {
	wrote := int64(0)
	for _, f := range r.Own(n) {
		if f.Provenance == trace.Inferred {
			continue
		}
		if from := max(f.Raw-f.Statement.Length, wrote); f.Kind == text.Late && f.Raw-from >= threshold.WakeWindow {
			all = append(all, text.Gap{From: from, To: f.Raw - 1}) // The node was running again when it wrote the line.
		}
		wrote = f.Raw
	}
	return all
}

// mergeGaps sorts intervals by time and merges those that overlap.
func mergeGaps(gaps []text.Gap) (all []text.Gap) {
	sorting.SortStableFunc(gaps, align.ByEnd) // The stable sort is fast here, because the input consists of sorted runs.
	for _, g := range gaps {
		for len(all) > 0 && all[len(all)-1].To >= g.From {
			g.From = min(g.From, all[len(all)-1].From)
			all = all[:len(all)-1]
		}
		all = append(all, g)
	}
	return all
}
