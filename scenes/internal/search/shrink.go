package search

import (
	"cmp"
	"iter"
	"slices"
	"strconv"

	"tabletop/assets/sorting"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
)

// MostShrinks is the maximum number of runs in one call of Shrink.
const MostShrinks = 5000

// Many failures are races, and any change to a script alters their timing. So a change that should not matter is tried
// several times. These constants limit the tries.
const (
	mostRetries = 100
	otherSeeds  = 10
	roundings   = 40
	// fewSteps is the length of the longest script for which retries are worth their time.
	fewSteps = 16
	// longStory is the script length above which removing every pair of faults is worth trying.
	longStory = 7
)

// Trier runs scripts.
type Trier interface {
	// Fails returns the kind of a script's failure, or "" if it passes.
	Fails(Script) string
	// Expect announces the scripts that will probably be asked for next, so that several can be run at once. It must not
	// change any result of Fails.
	Expect(iter.Seq[Script])
}

// OneByOne is a Trier that runs each script when it is asked for.
type OneByOne func(Script) string

// Fails calls the function.
func (f OneByOne) Fails(s Script) string { return f(s) }

// Expect does nothing.
func (OneByOne) Expect(iter.Seq[Script]) {}

type shrinker struct {
	*sim.Stream
	Table
	script      Script
	trier       Trier
	failureKind string
	runsLeft    int
	tail        trace.Time
}

// Shrink shortens a script as long as it fails in the same way. A script that does not fail is returned unchanged.
// Shrink works in three phases:
//
//  1. It removes faults with their recoveries: half at a time, then a quarter, and so on. It does the same with
//     requests, and then removes single commands.
//  2. It repeats the removals, and retries each with other times, seeds and nodes.
//  3. It halves and rounds the times between commands.
//
// The resulting script ends one tail after its last command, if it still fails by then.
func Shrink(s Script, t Table, tail trace.Time, trier Trier) Script {
	h := &shrinker{
		Stream: sim.New(s.Seed).Stream("shrink"), Table: t, tail: tail,
		script: s, trier: trier, failureKind: trier.Fails(s), runsLeft: MostShrinks,
	}
	if h.failureKind == "" {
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

// same reports whether a script has the same kind of failure as the original. It returns false once the budget of runs
// is spent.
func (h *shrinker) same(s Script) bool {
	if h.runsLeft == 0 {
		return false
	}
	h.runsLeft--
	return h.trier.Fails(s) == h.failureKind
}

// try makes a script the current one if it has the same kind of failure, and reports whether it did.
func (h *shrinker) try(s Script) bool {
	same := h.same(s)
	if same {
		h.script = s
	}
	return same
}

// expect announces scripts that are drawn at random, and returns them. The announcement draws from a copy of the stream,
// so that the result does not depend on how far the Trier looks ahead.
func (h *shrinker) expect(scripts func(h *shrinker, yield func(Script) bool)) iter.Seq[Script] {
	ahead := *h
	ahead.Stream = new(*h.Stream)
	h.trier.Expect(func(yield func(Script) bool) { scripts(&ahead, yield) })
	return func(yield func(Script) bool) { scripts(h, yield) }
}

// tryEach tries scripts until one has the same kind of failure, and reports whether one had.
func (h *shrinker) tryEach(scripts func(h *shrinker, yield func(Script) bool)) bool {
	for s := range h.expect(scripts) {
		if h.try(s) {
			return true
		}
	}
	return false
}

// retries returns how many random timings to try before concluding that a command cannot be removed. The more rarely
// the current script fails with random delays added, the higher the number.
func (h *shrinker) retries() int {
	const needed = 3
	runs, failed := 0, 0
	for s := range h.expect(func(h *shrinker, yield func(Script) bool) {
		for i := 0; i < mostRetries/2 && yield(h.withRandomDelays(h.script)); i++ {
		}
	}) {
		if runs++; h.same(s) {
			failed++
		}
		if failed == needed {
			break
		}
	}
	if runs == needed {
		return 1
	}
	return 2 * runs
}

// withRandomDelays returns a copy of a script with random time added to some of its long waits, and to waits after
// requests.
func (h *shrinker) withRandomDelays(s Script) Script {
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

// tryOften makes s the current script if it has the same kind of failure, and reports whether it did. If s does not,
// and again is positive, it tries versions of s with longer waits, with other seeds, and with random delays. The
// argument again is the number of tries with random delays.
func (h *shrinker) tryOften(s Script, again int) bool {
	return h.tryEach(func(h *shrinker, yield func(Script) bool) {
		if !yield(s) || again == 0 {
			return
		}
		slower := WithSafeWaits(s, h.Table)
		for _, other := range slower {
			if !yield(other) {
				return
			}
		}
		for i := 0; i < otherSeeds && h.AnySeed && len(slower) > 0; i++ {
			other := slower[0]
			other.Seed = uint64(1 + h.Below(1000))
			if !yield(other) {
				return
			}
		}
		for i := 0; i < again && yield(h.withRandomDelays(s)); i++ {
		}
	})
}

// mostSwapped is the maximum number of nodes that trySwapped permutes.
const mostSwapped = 5

// trySwapped tries a script with each pair of nodes swapped, and with each rotation of the nodes. This helps when the
// only effect of a removed fault was to choose the leader.
func (h *shrinker) trySwapped(s Script) bool {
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
	var swapped []Script
	for _, order := range orders {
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
		swapped = append(swapped, t)
	}
	h.trier.Expect(slices.Values(swapped))
	return slices.ContainsFunc(swapped, h.try)
}

func (h *shrinker) remove(again int) {
	for before := -1; before != len(h.script.Steps); {
		before = len(h.script.Steps)
		h.removeUnits(Fault, again)
		h.removeUnits(Request, again)
		for i := len(h.script.Steps) - 1; i >= 0; i-- {
			s := h.script.Steps
			// Try removing a fault without its recovery, or a recovery without its fault. removeUnits has already tried
			// the steps that have no such partner.
			if s[i].Kind == Recovery || slices.ContainsFunc(s[i+1:], func(o Step) bool { return o.Unit == s[i].Unit }) {
				h.tryOften(h.script.keep(func(k int, _ Step) bool { return k != i }), again)
			}
		}
		if again > 0 {
			// With retries, make only one pass. A second would spend its runs on commands that are needed.
			return
		}
	}
}

// removePair tries to remove two faults at once, for the case that neither can be removed alone. It reports whether it
// removed a pair.
func (h *shrinker) removePair() bool {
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

// removeUnits tries to remove the units (see Step.Unit) that begin with the given kind of step, the later ones first.
func (h *shrinker) removeUnits(kind StepKind, again int) {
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
func (h *shrinker) order() {
	s := h.script
	s.Steps = slices.Clone(s.Steps)
	sorting.SortStableFunc(s.Steps, func(a, b Step) int { return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.Kind, b.Kind)) })
	h.try(s)
}

// renumber renumbers the values of the given placeholders from 1, to close the gaps that removed steps have left.
func (h *shrinker) renumber(placeholders ...string) {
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

func (h *shrinker) closeEnd() {
	if s := h.script; s.End != s.Last()+h.tail {
		s.End = s.Last() + h.tail
		h.try(s)
	}
}

func (h *shrinker) shorten() {
	h.closeEnd()
	for i := range h.script.Steps {
		if h.script.gap(i) > 0 && !h.try(h.script.withGap(i, 0)) {
			for h.script.gap(i) > 1 && h.try(h.script.withGap(i, h.script.gap(i)/2)) {
			}
		}
	}
}

// leadingUnit returns the place value of a duration's first digit, such as 100 for 345.
func leadingUnit(t trace.Time) trace.Time {
	unit := trace.Time(1)
	for unit*10 <= t {
		unit *= 10
	}
	return unit
}

// round tries to round all waits at once to one significant digit. If that loses the failure, it rounds each wait
// separately, to as few digits as possible.
func (h *shrinker) round() {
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

// DropSpareCommand removes the first command without which the script still fails, in any way. It returns false if
// every command is needed.
func DropSpareCommand(s Script, trier Trier) (Script, bool) {
	shorter := make([]Script, len(s.Steps))
	for i := range shorter {
		shorter[i] = s.Without(i)
	}
	trier.Expect(slices.Values(shorter))
	for i := range shorter {
		if trier.Fails(shorter[i]) != "" {
			return s.keep(func(k int, _ Step) bool { return k != i }), true
		}
	}
	return s, false
}
