package align

import (
	"math"
	"slices"

	"tabletop/replay/clock"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
)

// Timing says which clock a stamp is by: a node has another one from where it was set back, for how long its process was
// silent there its file does not tell. The clocks of nodes are numbered by rank, the others behind them.
type Timing struct {
	NodeOf []roster.NodeIndex // by clock: its node
	set    [][]int64          // by node: where it takes the next clock
	later  []int              // by node: the first of the others
	steps  [][]int64          // by node: the first stamp behind each step of its clock, as the fit has them
}

func newTiming(c *roster.Roster, logs []*logfile.Log) *Timing {
	t := &Timing{NodeOf: make([]roster.NodeIndex, len(c.Nodes)), set: make([][]int64, len(c.Nodes)), later: make([]int, len(c.Nodes)),
		steps: make([][]int64, len(c.Nodes))}
	for n := range roster.ByNode(c.Nodes) {
		t.NodeOf[c.Nodes[n].Rank] = n
	}
	for _, l := range logs {
		n, ok := c.Index[l.SoleWriter]
		for _, s := range l.BackSteps {
			if ok && s.By > 0 && !s.Whole && !s.Again {
				t.set[n] = append(t.set[n], s.At)
			}
		}
	}
	for n := range roster.ByNode(t.set) {
		slices.Sort(t.set[n])
		t.set[n] = slices.Compact(t.set[n]) // a copy of a log tells the same
		t.later[n] = len(t.NodeOf)
		for range t.set[n] {
			t.NodeOf = append(t.NodeOf, n)
		}
	}
	return t
}

// adopt takes in where clocks were set by a fit.
func (t *Timing) adopt(fit clock.Fit) {
	for n, set := range t.set {
		t.steps[n] = slices.Clone(set)
	}
	for r, n := range t.NodeOf {
		t.steps[n] = append(t.steps[n], fit.Places(r)...)
		slices.Sort(t.steps[n])
	}
}

// Clock returns by which clock a node wrote a stamp.
func (c *Clocks) Clock(n roster.NodeIndex, raw int64) int {
	i, _ := slices.BinarySearch(c.Timing.set[n], raw+1)
	if i == 0 {
		return c.roster.Nodes[n].Rank
	}
	return c.Timing.later[n] + i - 1
}

// passing returns what is known of a clock that was set back: what is written behind was written later.
func (c *Clocks) passing() (all []clock.Edge) {
	for n, set := range roster.ByNode(c.Timing.set) {
		for _, at := range set {
			all = append(all, clock.Edge{From: c.Clock(n, at-1), To: c.Clock(n, at), Sent: at - 1, Received: at})
		}
	}
	return all
}

// IdleAt returns how long a process was silent where its clock was set back, and how sure that is; false if nothing tells.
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
