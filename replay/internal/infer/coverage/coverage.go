// Package coverage says for each node in which times its logs have all of its lines. Whatever rests on a missing line
// asks it: a pause, a crash, "never", "until the end", "no fault".
//
// No format proves that a log is whole, so a log counts as whole unless there is a sign against it. Each Sign has one
// function here that looks for it.
package coverage

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
)

// Level says which of a node's lines its logs have.
type Level uint8

// The levels. Each includes those before it.
const (
	NoLines   Level = iota
	SomeLines       // a filter picked them, as grep does
	Warnings        // all of level warn and above
	Excerpt         // a few on one topic, as in a ticket: they follow each other, but show nothing around them
	AllLines
)

// Sign is what shows that lines are missing.
type Sign uint8

// The signs, from the clearest.
const (
	Marked       Sign = iota // a line such as "[...]" says so
	Seam                     // one piece of a log ends, and the next one begins much later
	TermSkipped              // the term rose, and no line says why
	UnloggedTerm             // others saw the node campaign or lead in a term of which it has no line
	UnloggedVote             // others got a vote from the node in the middle of its silence
	NoWriter                 // there are lines of which nothing tells whose they are
)

// Hole is a time in which some of a node's lines are missing, or may be. It begins at a line that is there.
type Hole struct {
	corrected.Span
	Sign Sign
}

// Coverage is what one node's logs cover.
type Coverage struct {
	Level Level
	// Lines is the time from the first line to the last.
	Lines corrected.Span
	// Reach is the time of which the logs tell. An idle node writes nothing, so that may be more than Lines.
	Reach corrected.Span
	// EndsEarly says that the node demonstrably did something after its last line that it would have logged.
	EndsEarly bool
	// Holes are in the order of time, and do not overlap.
	Holes []Hole
}

// Has reports whether the logs have all lines of a level that the node wrote within a time.
func (c *Coverage) Has(level Level, during corrected.Span) bool {
	_, lacking := c.Lacks(level, during)
	return !lacking
}

// Lacks is the opposite of Has, and also returns from when on lines are missing.
func (c *Coverage) Lacks(level Level, during corrected.Span) (from corrected.Time, lacking bool) {
	if c.Level < level || during.From < c.Reach.From {
		return during.From, true
	}
	// Lines without a writer are there, so they matter only to whoever needs the node to have written nothing.
	if hole, found := c.Hole(during); found && (hole.Sign != NoWriter || level > Warnings) {
		return max(during.From, hole.From), true
	}
	return max(during.From, c.Lines.To), during.To > c.Reach.To
}

// Hole returns the first hole within a time.
func (c *Coverage) Hole(during corrected.Span) (Hole, bool) {
	i := sort.Search(len(c.Holes), func(i int) bool { return c.Holes[i].To > during.From })
	if i < len(c.Holes) && c.Holes[i].From < during.To {
		return c.Holes[i], true
	}
	return Hole{}, false
}

// HasEnd reports whether the logs would have it if a process had said that it stops after a line. Lines without a
// writer are no obstacle, as a stop among them is looked for.
func (c *Coverage) HasEnd(lastLine corrected.Time) bool {
	return c.Level >= Excerpt && !c.Omits(corrected.Span{From: lastLine - threshold.ShutdownTime, To: lastLine + 1})
}

// Omits reports whether lines of a time are missing, other than those without a writer.
func (c *Coverage) Omits(during corrected.Span) bool {
	for hole, found := c.Hole(during); found; hole, found = c.Hole(during) {
		if hole.Sign != NoWriter {
			return true
		}
		during.From = hole.To
	}
	return false
}

// EndEarly notes that the logs tell nothing after their last line.
func (c *Coverage) EndEarly() {
	c.EndsEarly, c.Reach.To = true, c.Lines.To
}

// EndWithProcess notes that the node's last process ended at a moment. If the logs reach it, there is no more to log.
func (c *Coverage) EndWithProcess(at corrected.Time) {
	if at <= c.Reach.To {
		c.Reach.To = timeline.Forever
	}
}

// joined returns holes that overlap as one, with the clearest of their signs.
func joined(holes []Hole) (all []Hole) {
	slices.SortFunc(holes, func(a, b Hole) int { return cmp.Compare(a.From, b.From) })
	for _, h := range holes {
		if last := len(all) - 1; last >= 0 && h.From < all[last].To {
			all[last].To, all[last].Sign = max(all[last].To, h.To), min(all[last].Sign, h.Sign)
		} else {
			all = append(all, h)
		}
	}
	return all
}
