package check

import (
	"cmp"
	"math"
	"slices"

	"tabletop/assets/sorting"
)

// climb is when a counter may have reached each number, from the first that is known of it on. It goes up by one at a time, so that the order
// of its operations need not be searched for: among hundreds of compare-and-sets without an answer that takes for ever.
type climb struct {
	earliest, latest []int64 // by how far a number is above the first
	claimed          []bool  // whether an operation says that it made that step
	refused          []action
}

// climbs reports whether the operations on a counter could have taken effect one by one. It is nil when they are too many to tell.
func climbs(part []action) *bool {
	const most = 50_000_000 // steps: up to two seconds
	first, last := int64(math.MaxInt64), int64(-1)
	var unanswered []int64 // when they were called
	for _, a := range part {
		switch a.answer {
		case unknown:
			unanswered = append(unanswered, a.call)
		case done:
			first, last = min(first, a.number), max(last, a.number)
		case applied:
			first, last = min(first, a.number-1), max(last, a.number)
		}
	}
	if first > last {
		return new(true)
	}
	if uint64(last-first) > uint64(len(part)) { // the difference may be more than an int64 holds
		return new(false)
	}
	sorting.Sort(unanswered)
	rounds := 1 + most/(len(part)+int(last-first)+len(unanswered)+2)
	// Unanswered updates may have raised the counter to the first number that was seen. Starting lower helps only to
	// explain why an update from that number failed.
	for start := first; ; start-- {
		ok := climbsFrom(part, unanswered, start, last, &rounds)
		failedHere := func(a action) bool { return a.answer == notApplied && a.number-1 == start }
		if ok == nil || *ok || start <= 0 || first-start >= int64(len(unanswered)) || !slices.ContainsFunc(part, failedHere) {
			return ok
		}
	}
}

// climbsFrom is climbs for a given initial value. It returns nil when it has used up the rounds.
func climbsFrom(part []action, unanswered []int64, first, last int64, rounds *int) *bool {
	if *rounds--; *rounds < 0 {
		return nil
	}
	c := newClimb(int(last-first) + len(unanswered) + 2)
	c.latest[0] = math.MinInt64
	if !c.hear(part, first) || !c.guess(unanswered, int(last-first)) {
		return new(false)
	}
	for ; *rounds >= 0; *rounds-- {
		if !c.settle() {
			return new(false)
		}
		if !c.refuse(first) {
			return new(true)
		}
	}
	return nil
}

func newClimb(numbers int) *climb {
	c := &climb{earliest: slices.Repeat([]int64{math.MinInt64}, numbers), latest: slices.Repeat([]int64{never}, numbers), claimed: make([]bool, numbers)}
	c.claimed[0] = true // the initial value needs no operation
	return c
}

// hear takes in what clients know: a number that was read had been reached when the answer came, and the next one not when it was asked for.
// It is false if two say that they made the same step.
func (c *climb) hear(part []action, first int64) bool {
	for _, a := range part {
		i := int(a.number - first)
		switch a.answer {
		case done:
			c.latest[i], c.earliest[i+1] = min(c.latest[i], a.ret), max(c.earliest[i+1], a.call)
		case applied:
			if c.claimed[i] {
				return false
			}
			c.claimed[i] = true
			c.earliest[i], c.latest[i] = max(c.earliest[i], a.call), min(c.latest[i], a.ret)
		case notApplied:
			c.refused = append(c.refused, a)
		}
	}
	sorting.SortStableFunc(c.refused, func(a, b action) int { return cmp.Compare(b.number, a.number) }) // a step that is later makes those below it later
	return true
}

// guess has operations without an answer make the other steps, in the order of their calls: any other way makes one later and none earlier.
// It is false if they are too few for the steps that were made.
func (c *climb) guess(calls []int64, made int) bool {
	for i := range c.earliest {
		switch {
		case c.claimed[i]:
		case len(calls) > 0:
			c.earliest[i], calls = max(c.earliest[i], calls[0]), calls[1:]
		case i <= made:
			return false
		default:
			c.earliest[i] = never
		}
	}
	return true
}

// settle lets no number be reached before the one below it, and reports whether each is in time.
func (c *climb) settle() bool {
	for i := range c.earliest {
		if i > 0 {
			c.earliest[i] = max(c.earliest[i], c.earliest[i-1])
		}
		if c.earliest[i] > c.latest[i] {
			return false
		}
	}
	return true
}

// refuse takes in the steps that were refused, as the counter did not stand below them at some moment of the call: if it had not left that
// number by then at the earliest, it came there later. It reports whether that changes anything.
func (c *climb) refuse(first int64) (changed bool) {
	for _, a := range c.refused {
		i := a.number - first
		if i < 1 || i >= int64(len(c.earliest)) || c.earliest[i] <= a.ret || c.earliest[i-1] >= a.call {
			continue
		}
		c.earliest[i-1], changed = a.call, true
	}
	return changed
}
