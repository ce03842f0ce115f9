package search

import (
	"cmp"
	"slices"
	"strconv"

	"tabletop/engine/sim"
	"tabletop/engine/trace"
)

// MostShrinks bounds the runs of one Shrink.
const MostShrinks = 5000

// Many failures are races, and any change to a script is a new throw. So a change that should not matter gets several.
const (
	mostRetries = 100
	otherSeeds  = 10
	roundings   = 40
	// Only a script this short is worth them.
	fewSteps = 16
	// Only one longer than this is worth trying all pairs of faults.
	longStory = 7
)

type shrinking struct {
	*sim.Stream
	Table
	script Script
	fails  func(Script) string
	how    string
	left   int
	tail   trace.Time
}

// Shrink shortens a script as long as it fails in the same way. fails runs a script and names its failure, empty for none; a script
// that does not fail comes back as it is.
//
//  1. Faults go with their recoveries, half of them at a time, then a quarter, and so on. Requests follow, then single commands.
//  2. The same again, trying each removal with other times, seeds and nodes too.
//  3. The times between commands are halved, and rounded.
//
// The script ends a tail behind its last command, if the failure comes in time.
func Shrink(s Script, t Table, tail trace.Time, fails func(Script) string) Script {
	h := &shrinking{Stream: sim.New(s.Seed).Stream("shrink"), script: s, fails: fails, how: fails(s), left: MostShrinks, Table: t, tail: tail}
	if h.how == "" {
		return s
	}
	h.remove(0)
	for before := -1; before != len(h.script.Steps); {
		if len(h.script.Steps) <= fewSteps {
			h.remove(h.retries())
			for len(h.script.Steps) > longStory && h.removePair() {
			}
		}
		before = len(h.script.Steps)
		h.shorten()
		h.round()
		h.remove(0)
	}
	h.closeEnd()
	h.order()
	h.renumber("key")
	h.renumber("value", "old")
	return h.script
}

// same reports whether a script fails in the same way.
func (h *shrinking) same(s Script) bool {
	if h.left == 0 {
		return false
	}
	h.left--
	return h.fails(s) == h.how
}

// try takes a script if it fails in the same way.
func (h *shrinking) try(s Script) bool {
	same := h.same(s)
	if same {
		h.script = s
	}
	return same
}

// retries returns how many a removal gets: the more, the more rarely the script as it stands fails with other times.
func (h *shrinking) retries() int {
	const needed = 3
	runs := 0
	for failed := 0; failed < needed && runs < mostRetries/2; runs++ {
		if h.same(h.drawnOut(h.script)) {
			failed++
		}
	}
	if runs == needed {
		return 1
	}
	return 2 * runs
}

// drawnOut returns a script with some of its longer waits longer still.
func (h *shrinking) drawnOut(s Script) Script {
	return s.withGaps(func(i int, gap trace.Time) trace.Time {
		if (i == 0 || gap > h.Timeout/4) && h.Below(3) > 0 {
			return gap + h.Between(0, h.Timeout)
		}
		if i > 0 && gap > 0 && s.Steps[i-1].Kind == Request {
			return gap + h.Between(0, h.Timeout/10)
		}
		return gap
	})
}

// tryOften tries a script, and then with other times and seeds.
func (h *shrinking) tryOften(s Script, again int) bool {
	if h.try(s) {
		return true
	}
	if again == 0 {
		return false
	}
	roomy := Roomy(s, h.Table)
	if slices.ContainsFunc(roomy, h.try) {
		return true
	}
	for i := 0; i < otherSeeds && h.AnySeed && len(roomy) > 0; i++ {
		other := roomy[0]
		if other.Seed = uint64(1 + h.Below(1000)); h.try(other) {
			return true
		}
	}
	for range again {
		if h.try(h.drawnOut(s)) {
			return true
		}
	}
	return false
}

// mostSwapped is how many nodes take each other's places.
const mostSwapped = 5

// trySwapped tries a script with two nodes in each other's places, and with all moved on in a circle. A fault that was removed
// may have done nothing but choose the leader.
func (h *shrinking) trySwapped(s Script) bool {
	nodes := h.Servers[:min(len(h.Servers), mostSwapped)]
	var orders [][]string
	for a := 1; a < len(nodes); a++ {
		orders = append(orders, slices.Concat(nodes[a:], nodes[:a]))
		for b := range a {
			order := slices.Clone(nodes)
			order[a], order[b] = order[b], order[a]
			orders = append(orders, order)
		}
	}
	return slices.ContainsFunc(orders, func(order []string) bool {
		t := s
		t.Steps = nil
		for _, step := range s.Steps {
			t.Steps = append(t.Steps, step.Renamed(func(node string) string {
				if k := slices.Index(nodes, node); k >= 0 {
					return order[k]
				}
				return node
			}))
		}
		return h.try(t)
	})
}

func (h *shrinking) remove(again int) {
	for before := -1; before != len(h.script.Steps); {
		before = len(h.script.Steps)
		h.removeUnits(Fault, again)
		h.removeUnits(Request, again)
		for i := len(h.script.Steps) - 1; i >= 0; i-- {
			s := h.script.Steps
			if s[i].Kind == Recovery || slices.ContainsFunc(s[i+1:], func(o Step) bool { return o.Unit == s[i].Unit }) { // the others were units
				h.tryOften(h.script.keep(func(k int, _ Step) bool { return k != i }), again)
			}
		}
		if again > 0 {
			return // each further round would spend its retries on the commands that are needed
		}
	}
}

// removePair removes two faults of which neither can go alone, as when both only keep a majority away.
func (h *shrinking) removePair() bool {
	faults := h.script.keep(func(_ int, s Step) bool { return s.Kind == Fault }).Steps
	for i, a := range faults {
		for _, b := range faults[i+1:] {
			if h.tryOften(h.script.keep(func(_ int, s Step) bool { return s.Unit != a.Unit && s.Unit != b.Unit }), 1) {
				return true
			}
		}
	}
	return false
}

// removeUnits removes the units that begin with a kind of step, the later ones first.
func (h *shrinking) removeUnits(kind StepKind, again int) {
	var units []int
	for _, s := range slices.Backward(h.script.Steps) {
		if s.Kind == kind {
			units = append(units, s.Unit)
		}
	}
	size := len(units)
	if again > 0 {
		size = 1
	}
	for ; size > 0; size /= 2 {
		for from := 0; from < len(units); {
			to := min(from+size, len(units))
			less := h.script.keep(func(_ int, s Step) bool { return !slices.Contains(units[from:to], s.Unit) })
			if h.tryOften(less, again) || again > 0 && kind == Fault && h.trySwapped(less) {
				units = slices.Delete(units, from, to)
			} else {
				from = to
			}
		}
	}
}

// order puts the commands of one instant in the order in which they are easiest to follow: faults, recoveries, requests.
func (h *shrinking) order() {
	s := h.script
	s.Steps = slices.Clone(s.Steps)
	slices.SortStableFunc(s.Steps, func(a, b Step) int { return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.Kind, b.Kind)) })
	h.try(s)
}

// renumber closes the gaps that the removals have left among the numbers of some placeholders.
func (h *shrinking) renumber(placeholders ...string) {
	s := h.script
	s.Steps = slices.Clone(s.Steps)
	var seen []string
	for i := range s.Steps {
		step := &s.Steps[i]
		step.Values = slices.Clone(step.Values)
		for k, v := range step.Values {
			if !slices.Contains(placeholders, step.Placeholders[k]) {
				continue
			}
			if !slices.Contains(seen, v) {
				seen = append(seen, v)
			}
			step.Values[k] = strconv.Itoa(1 + slices.Index(seen, v))
		}
	}
	h.try(s)
}

func (h *shrinking) closeEnd() {
	if s := h.script; s.End != s.Last()+h.tail {
		s.End = s.Last() + h.tail
		h.try(s)
	}
}

func (h *shrinking) shorten() {
	h.closeEnd()
	for i := range h.script.Steps {
		if h.script.gap(i) > 0 && !h.try(h.script.withGap(i, 0)) {
			for h.script.gap(i) > 1 && h.try(h.script.withGap(i, h.script.gap(i)/2)) {
			}
		}
	}
}

// leadingUnit returns what the first digit of a duration stands for.
func leadingUnit(t trace.Time) trace.Time {
	unit := trace.Time(1)
	for unit*10 <= t {
		unit *= 10
	}
	return unit
}

// round rounds all waits at once to one digit, and failing that each by itself, to as few as it can.
func (h *shrinking) round() {
	for n := range roundings {
		if h.try(h.script.withGaps(func(_ int, gap trace.Time) trace.Time {
			unit, up := leadingUnit(gap), trace.Time(n)
			if n > 1 {
				up = h.Between(0, 3)
			}
			if gap == 0 || gap < h.Timeout/100 && n > 1 && h.Below(2) == 0 {
				return 0
			}
			return gap - gap%unit + up*unit
		})) {
			return
		}
	}
	for i := range h.script.Steps {
		gap := h.script.gap(i)
		for unit := leadingUnit(gap); gap%unit != 0; unit /= 10 {
			if down := gap - gap%unit; h.try(h.script.withGap(i, down)) || h.try(h.script.withGap(i, down+unit)) {
				break
			}
		}
	}
}

// Spare returns the script without the first command that it can do without, and false if there is none. Any failure will do.
func Spare(s Script, fails func(Script) string) (Script, bool) {
	for i := range s.Steps {
		if fails(s.Without(i)) != "" {
			return s.keep(func(k int, _ Step) bool { return k != i }), true
		}
	}
	return s, false
}
