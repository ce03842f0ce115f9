package align

import (
	"math"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/infer/clock"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
)

// Timing assigns a number to each clock whose offset is estimated. When a node's timestamps jump backwards between two
// processes, its logs do not show how much time passed, so its later lines are treated as coming from a new clock. The nodes' first
// clocks are numbered by roster.Node.Rank, and the additional clocks follow.
type Timing struct {
	NodeOf    []roster.NodeIndex // NodeOf maps a clock's number to its node.
	backSteps [][]int64          // backSteps holds the timestamps at which each node switches to its next clock.
	// secondClock holds, for each node, the number of the clock used after its timestamps first jump backwards.
	secondClock []int
	steps       [][]int64 // steps holds, by node, the first timestamp after each logged or estimated step.
}

func newTiming(c *roster.Roster, logs []*logfile.Log) *Timing {
	t := &Timing{
		NodeOf:      make([]roster.NodeIndex, len(c.Nodes)),
		backSteps:   make([][]int64, len(c.Nodes)),
		secondClock: make([]int, len(c.Nodes)),
		steps:       make([][]int64, len(c.Nodes)),
	}
	for n := range roster.ByNode(c.Nodes) {
		t.NodeOf[c.Nodes[n].Rank] = n
	}
	for _, l := range logs {
		n, ok := c.Index[l.SoleWriter]
		for _, s := range l.BackSteps {
			if ok && !s.Whole {
				t.backSteps[n] = append(t.backSteps[n], s.At)
			}
		}
	}
	for n := range roster.ByNode(t.backSteps) {
		sorting.Sort(t.backSteps[n])
		t.backSteps[n] = slices.Compact(t.backSteps[n]) // Two copies of one log report the same steps.
		t.secondClock[n] = len(t.NodeOf)
		for range t.backSteps[n] {
			t.NodeOf = append(t.NodeOf, n)
		}
	}
	return t
}

// adopt rebuilds each node's list of clock steps. It combines the backward jumps that are visible in the node's log
// with the steps that were estimated from messages.
func (t *Timing) adopt(fit clock.Fit) {
	for n, set := range t.backSteps {
		t.steps[n] = slices.Clone(set)
	}
	for r, n := range t.NodeOf {
		t.steps[n] = append(t.steps[n], fit.Places(r)...)
		sorting.Sort(t.steps[n])
	}
}

// Clock returns the number of the clock that a node was using at a raw timestamp. See Timing for the numbering.
func (c *Clocks) Clock(n roster.NodeIndex, raw int64) int {
	i, _ := slices.BinarySearch(c.Timing.backSteps[n], raw+1)
	if i == 0 {
		return c.roster.Nodes[n].Rank
	}
	return c.Timing.secondClock[n] + i - 1
}

// backStepEdges returns an edge across each backward clock step, since the line after the step was written later than
// the line before it.
func (c *Clocks) backStepEdges() (all []clock.Edge) {
	for n, set := range roster.ByNode(c.Timing.backSteps) {
		for _, at := range set {
			all = append(all, clock.Edge{From: c.Clock(n, at-1), To: c.Clock(n, at), Sent: at - 1, Received: at})
		}
	}
	return all
}

// IdleAt returns how much time really passed between the two lines around a backward clock step, and the error bound of
// that estimate. It returns false if the messages do not determine it.
func (c *Clocks) IdleAt(n roster.NodeIndex, at int64) (us, off int64, ok bool) {
	bound := 0.0
	for _, k := range []struct {
		clock int
		at    int64
	}{{c.Clock(n, at-1), at - 1}, {c.Clock(n, at), at}} {
		l := c.Fit.Lines[k.clock]
		if l.Evidence != clock.TwoSided || c.Trusted[l.Component] {
			return 0, 0, false
		}
		bound += c.Fit.Bound(k.clock, k.at)
	}
	return c.Corrected(n, at).Sub(c.Corrected(n, at-1)), int64(math.Ceil(bound)), true
}
