package replay

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/clock"
	"tabletop/replay/text"
)

// lasted returns how long a time lasted of which a node's stamps tell.
func (c *clockSet) lasted(n int, g text.Gap) int64 {
	return c.corrected(n, g.To) - c.corrected(n, g.From)
}

// stamp returns what a node's clock showed at a corrected time. Where it was set in a silence, that was at the end of it.
func (c *clockSet) stamp(n int, at int64) (raw int64) {
	raw, end := at, never
	if steps := c.timing.steps[n]; len(steps) > 0 {
		raw = c.cast.players[n].first
		i, _ := slices.BinarySearchFunc(steps, at+1, func(step, at int64) int { return cmp.Compare(c.corrected(n, step), at) })
		if i > 0 {
			raw = steps[i-1]
		}
		if i < len(steps) {
			end = steps[i]
		}
	}
	for range 2 { // a drift moves the stamp that belongs to a time by next to nothing the second time
		raw = min(raw+at-c.corrected(n, raw), end-1)
	}
	return raw
}

// remeasure takes silences, which were found between stamps, by the clocks as they are known now: one that was set forward in
// a silence made it look longer, and one that was set back hid it.
func (c *clockSet) remeasure() {
	for n := range c.cast.players {
		p := &c.cast.players[n]
		for _, at := range c.timing.set[n] {
			p.silences = append(p.silences, text.Gap{From: at - 1, To: at})
		}
		p.silences = slices.DeleteFunc(p.silences, func(g text.Gap) bool { return c.lasted(n, g) < text.MinGap })
		slices.SortFunc(p.silences, byEnd)
	}
	for _, s := range c.fit.Steps {
		if hides(s) {
			p := &c.cast.players[c.timing.of[s.Node]]
			p.unexplained = append(p.unexplained, text.Gap{From: s.After, To: s.At})
		}
	}
}

// idled adds the times in which a node wrote nothing and did not do what was due to those in which it is not known to have run: it may
// have been stopped, for less than the shortest pause that is told.
func idled(nodes *cast, facts []fact) {
	wrote := make([]int64, len(nodes.players))
	for i := range facts {
		f := &facts[i]
		if f.st == nil || f.prov == trace.Inferred {
			continue
		}
		if from := max(f.raw-f.st.Length, wrote[f.node]); f.what == text.Late && f.raw-from >= wakes {
			p := &nodes.players[f.node]
			p.unexplained = append(p.unexplained, text.Gap{From: from, To: f.raw - 1}) // it is awake as it writes
		}
		wrote[f.node] = f.raw
	}
}

func byEnd(a, b text.Gap) int { return cmp.Or(cmp.Compare(a.To, b.To), cmp.Compare(a.From, b.From)) }

// joined returns gaps that overlap as one, in the order of time.
func joined(gaps []text.Gap) (all []text.Gap) {
	slices.SortFunc(gaps, byEnd)
	for _, g := range gaps {
		for len(all) > 0 && all[len(all)-1].To >= g.From {
			g.From = min(g.From, all[len(all)-1].From)
			all = all[:len(all)-1]
		}
		all = append(all, g)
	}
	return all
}

// hides reports whether a clock was set back in a time in which its node wrote: it was silent there for as long as the clock was
// set back, at least, and nothing tells where.
func hides(s clock.Step) bool { return s.JumpUS < 0 && !s.Idle }

// hushed reports whether a node may have been silent within a time, without its stamps showing it.
func (c *clockSet) hushed(n int, from, to int64) bool {
	return slices.ContainsFunc(c.fit.Steps, func(s clock.Step) bool {
		return hides(s) && c.timing.of[s.Node] == n && c.corrected(n, s.After) < to && c.corrected(n, s.At) > from
	})
}

// foundPauses is what the search for pauses finds.
type foundPauses struct {
	all    []pause           // by their beginnings
	killed map[instant]int64 // when processes were killed, by their last lines
	awake  map[instant]int64 // the stamps of the first lines behind pauses, by node and when it was awake again
	still  []spans           // by player: when it may have been paused
}

// findPauses finds the pauses, with how exactly their ends are known. It leaves to each player the times in which it is not known to
// have run, and the end of its last process. It needs all processes and reigns, and the calls for votes as each node read them.
func findPauses(nodes *cast, clocks *clockSet, facts []fact, calls [][]reading) foundPauses {
	search := newPausing(nodes, clocks, facts, calls)
	found := foundPauses{all: search.standstills(), killed: search.deaths, awake: map[instant]int64{}}
	idled(nodes, facts)
	for n := range nodes.players {
		nodes.players[n].unexplained = joined(nodes.players[n].unexplained)
	}
	for i := range found.all {
		p := &found.all[i]
		if !p.killed {
			found.awake[instant{p.node, p.to}] = p.last
			if o := &nodes.players[p.node]; p.last == o.first {
				o.seen = p.to
			}
		}
		first, _ := clocks.halfWidth(p.node, p.first)
		last, known := clocks.halfWidth(p.node, p.last)
		p.unbound = !known
		p.fromBound, p.toBound = p.fromBound+max(first, last), p.toBound+last // it began as long before its end as lines then say
		p.toBound += clocks.blurs[instant{p.node, clocks.corrected(p.node, p.last)}]
	}
	found.still = rest(nodes, found.all)
	return found
}
