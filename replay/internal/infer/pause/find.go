package pause

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/align"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// Find finds the pauses, with how exactly their ends are known. It leaves to each node the times in which it is not known to have run.
func Find(r *evidence.Record, rules []Rule) *Result {
	nodes := len(r.Roster.Nodes)
	found := &Result{Killed: map[timeline.Stamp]corrected.Time{}, Awake: map[timeline.Instant]int64{}, of: make([][]Pause, nodes)}
	left, uneventful := make([][]text.Gap, nodes), make([][]text.Gap, nodes)
	for n := range roster.ByNode(left) {
		left[n], uneventful[n] = candidates(r, n)
	}
	for _, again := range []bool{false, true} { // that others slept explains a late call that the first time is not explained
		for n := range roster.ByNode(left) {
			left[n] = slices.DeleteFunc(left[n], func(g text.Gap) bool {
				s := newSilence(r, found, n, g)
				if again && !s.readsLate() {
					return false
				}
				p, paused := s.observed().judge(rules)
				if paused {
					found.of[n] = append(found.of[n], p)
				}
				return paused
			})
		}
	}
	found.shareWholePauses(r)
	for n := range roster.ByNode(left) {
		unexplained := slices.DeleteFunc(left[n], func(g text.Gap) bool { return newSilence(r, found, n, g).cutOff() })
		r.Node(n).Unexplained = joined(slices.Concat(unexplained, uneventful[n], idleTimes(r, n)))
		found.of[n] = append(found.of[n], found.untilKilled(r, n)...)
		found.complete(r, n)
		found.index(n)
	}
	slices.SortStableFunc(found.All, byBeginning)
	return found
}

// Given returns the result for the pauses that a trace states.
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

// complete adds the clocks' error to the bounds of a node's pauses.
func (found *Result) complete(r *evidence.Record, n roster.NodeIndex) {
	for i := range found.of[n] {
		p := &found.of[n][i]
		if !p.Killed {
			if found.Awake[timeline.Instant{Node: n, At: p.To}] = p.last; p.last == r.Node(n).First {
				r.Node(n).AwakeAt = p.To
			}
		}
		first, _ := r.HalfWidth(n, p.first)
		last, known := r.HalfWidth(n, p.last)
		p.Unbound = !known
		p.FromBound += max(first, last) // it began as long before its end as lines then say
		p.ToBound += last + r.Resolutions[timeline.Instant{Node: n, At: r.Corrected(n, p.last)}]
	}
}

// index must be called for each node in turn.
func (found *Result) index(n roster.NodeIndex) {
	var spans, widest []corrected.Span
	slices.SortStableFunc(found.of[n], byBeginning)
	for _, p := range found.of[n] {
		spans, widest = append(spans, corrected.Span{From: p.From, To: p.To}), append(widest, corrected.Span{From: p.From.Add(-p.FromBound), To: p.To})
	}
	found.All = append(found.All, found.of[n]...)
	found.spans, found.Still = append(found.spans, timeline.NewSpans(spans)), append(found.Still, timeline.NewSpans(widest))
}

// idleTimes returns the times in which a node wrote nothing and did not do what was due: it may have been stopped, for less than the
// shortest pause that is told.
func idleTimes(r *evidence.Record, n roster.NodeIndex) (all []text.Gap) {
	wrote := int64(0)
	for _, f := range r.Own(n) {
		if f.Provenance == trace.Inferred {
			continue
		}
		if from := max(f.Raw-f.Statement.Length, wrote); f.Kind == text.Late && f.Raw-from >= threshold.WakeWindow {
			all = append(all, text.Gap{From: from, To: f.Raw - 1}) // it is awake as it writes
		}
		wrote = f.Raw
	}
	return all
}

// joined returns gaps that overlap as one, in the order of time.
func joined(gaps []text.Gap) (all []text.Gap) {
	slices.SortStableFunc(gaps, align.ByEnd) // which is quick for runs that are in order
	for _, g := range gaps {
		for len(all) > 0 && all[len(all)-1].To >= g.From {
			g.From = min(g.From, all[len(all)-1].From)
			all = all[:len(all)-1]
		}
		all = append(all, g)
	}
	return all
}
