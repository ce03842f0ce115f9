package pause

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/align"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/election"
	"tabletop/replay/internal/evidence"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/text"
)

// pauseSpans notes when nodes may have been paused.
func pauseSpans(ro *roster.Roster, pauses []Pause) []timeline.Spans {
	gaps := make([][]corrected.Span, len(ro.Nodes))
	for _, p := range pauses {
		gaps[p.Node] = append(gaps[p.Node], corrected.Span{From: p.From.Add(-p.FromBound), To: p.To})
	}
	still := make([]timeline.Spans, len(gaps))
	for n := range gaps {
		still[n] = timeline.NewSpans(gaps[n])
	}
	return still
}

// addIdleTimes adds the times in which a node wrote nothing and did not do what was due to those in which it is not known to have run: it may
// have been stopped, for less than the shortest pause that is told.
func addIdleTimes(ro *roster.Roster, facts []timeline.Fact) {
	wrote := make([]int64, len(ro.Nodes))
	for i := range facts {
		f := &facts[i]
		if f.Statement == nil || f.Provenance == trace.Inferred {
			continue
		}
		if from := max(f.Raw-f.Statement.Length, wrote[f.Node]); f.Kind == text.Late && f.Raw-from >= threshold.WakeWindow {
			p := &ro.Nodes[f.Node]
			p.Unexplained = append(p.Unexplained, text.Gap{From: from, To: f.Raw - 1}) // it is awake as it writes
		}
		wrote[f.Node] = f.Raw
	}
}

// joined returns gaps that overlap as one, in the order of time.
func joined(gaps []text.Gap) (all []text.Gap) {
	slices.SortFunc(gaps, align.ByEnd)
	for _, g := range gaps {
		for len(all) > 0 && all[len(all)-1].To >= g.From {
			g.From = min(g.From, all[len(all)-1].From)
			all = all[:len(all)-1]
		}
		all = append(all, g)
	}
	return all
}

// Result is what the search for pauses finds.
type Result struct {
	All    []Pause                           // by their beginnings
	Killed map[timeline.Stamp]corrected.Time // when processes were killed, by their last lines
	Awake  map[timeline.Instant]int64        // the stamps of the first lines behind pauses, by node and when it was awake again
	Still  []timeline.Spans                  // by node: when it may have been paused
}

// Find finds the pauses, with how exactly their ends are known. It leaves to each node the times in which it is not known to
// have run, and the end of its last process. It needs all processes and leaderships, and the calls for votes as each node read them.
func Find(ro *roster.Roster, clocks *align.Clocks, facts []timeline.Fact, calls [][]election.VoteRead, known *evidence.Record) Result {
	search := newDetector(ro, clocks, facts, calls)
	search.evidence = known
	found := Result{All: search.search(), Killed: search.deaths, Awake: map[timeline.Instant]int64{}}
	addIdleTimes(ro, facts)
	for n := range roster.ByNode(ro.Nodes) {
		ro.Nodes[n].Unexplained = joined(ro.Nodes[n].Unexplained)
	}
	for i := range found.All {
		p := &found.All[i]
		if !p.Killed {
			found.Awake[timeline.Instant{Node: p.Node, At: p.To}] = p.last
			if o := &ro.Nodes[p.Node]; p.last == o.First {
				o.AwakeAt = p.To
			}
		}
		first, _ := clocks.HalfWidth(p.Node, p.first)
		last, known := clocks.HalfWidth(p.Node, p.last)
		p.Unbound = !known
		p.FromBound, p.ToBound = p.FromBound+max(first, last), p.ToBound+last // it began as long before its end as lines then say
		p.ToBound += clocks.Resolutions[timeline.Instant{Node: p.Node, At: clocks.Corrected(p.Node, p.last)}]
	}
	found.Still = pauseSpans(ro, found.All)
	return found
}
