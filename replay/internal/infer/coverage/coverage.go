package coverage

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
)

// Level says how complete a node's logs are, from no lines to all lines.
type Level uint8

// The levels are ordered from least to most complete, so they can be compared with < and >.
const (
	NoLines   Level = iota
	SomeLines       // A filter such as grep selected the lines.
	Warnings        // The logs have all warnings and errors, but no lower levels.
	Excerpt         // The logs have a few consecutive lines on one topic, as quoted in a ticket.
	AllLines
)

// Sign is the kind of evidence which shows that lines are missing from a log.
type Sign uint8

// The signs of missing lines are ordered from the most to the least conclusive.
const (
	OutOfOrder   Sign = iota // The timestamps go back, so the lines of this time cannot be put in order.
	Unread                   // The file breaks off, or has lines with a time that were not read.
	Marked                   // A line such as "[...]" marks the omission.
	Seam                     // One piece of a log ends, and the next piece begins much later.
	TermSkipped              // The node's term rose without a line that explains it.
	UnloggedTerm             // Other nodes saw the node campaign or lead in a term that its log never mentions.
	UnloggedVote             // A candidate received the node's vote at a time when the node's log is silent.
	NoWriter                 // A log that several nodes share has lines whose writer is unknown.
)

// Hole is an interval in which some of a node's lines are, or may be, missing. It begins at the last line before the
// missing ones.
type Hole struct {
	corrected.Span
	Sign Sign
}

// Coverage describes which times one node's logs cover, and how completely.
type Coverage struct {
	Level Level
	// Lines is the interval from the node's first log line to its last.
	Lines corrected.Span
	// Reach is the interval that the logs are assumed to cover. It may extend beyond Lines, because an idle node writes
	// nothing.
	Reach corrected.Span
	// EndsEarly means that the log was cut off: other nodes show that, after its last line, the node did something that
	// it would have logged.
	EndsEarly bool
	// EndUnread means that the node may have logged more after its last line, in a part of the input that was not read.
	EndUnread bool
	// Holes are in the order of time, and do not overlap.
	Holes []Hole
	// PasteEnds are the times, in order, at which a pasted piece of the log ends. The lines before them are complete, but
	// the process may have written more.
	PasteEnds []corrected.Time
}

// Has reports whether the logs have at least the given level of completeness throughout an interval.
func (c *Coverage) Has(level Level, during corrected.Span) bool {
	_, lacking := c.Lacks(level, during)
	return !lacking
}

// Lacks reports whether the logs fall below the given level of completeness during an interval, and if so, from what
// time.
func (c *Coverage) Lacks(level Level, during corrected.Span) (from corrected.Time, lacking bool) {
	if c.Level < level || during.From < c.Reach.From {
		return during.From, true
	}
	hole, found := c.Hole(during)
	// In a log that several nodes share, some lines cannot be assigned to a node. They are not missing, but they make
	// it impossible to prove that a node was silent. Only the levels above Warnings are used for such proofs.
	matters := hole.Sign != NoWriter || level > Warnings
	if found && matters {
		return max(during.From, hole.From), true
	}
	return max(during.From, c.Lines.To), during.To > c.Reach.To
}

// Hole returns the first hole that overlaps an interval.
func (c *Coverage) Hole(during corrected.Span) (Hole, bool) {
	i := sort.Search(len(c.Holes), func(i int) bool { return c.Holes[i].To > during.From })
	if i < len(c.Holes) && c.Holes[i].From < during.To {
		return c.Holes[i], true
	}
	return Hole{}, false
}

// HasEnd reports whether the log is complete enough, around the last line of a process, to show an orderly shutdown.
// Lines of a shared log that cannot be assigned to a node do not count as missing here, because they are searched for
// shutdowns separately.
func (c *Coverage) HasEnd(lastLine corrected.Time) bool {
	linesMissing := c.Omits(corrected.Span{From: lastLine - threshold.ShutdownTime, To: lastLine + 1})
	return c.Level >= Excerpt && !linesMissing && !c.pasteEndsAt(lastLine)
}

// pasteEndsAt reports whether a pasted piece of the log ends with the given line. It allows for an error of a second,
// because some lines are stamped in whole seconds.
func (c *Coverage) pasteEndsAt(line corrected.Time) bool {
	i, _ := slices.BinarySearch(c.PasteEnds, line-threshold.TooLate)
	return i < len(c.PasteEnds) && c.PasteEnds[i] <= line+threshold.TooLate
}

// Omits reports whether lines are missing during an interval. Lines with an unknown writer do not count as missing.
func (c *Coverage) Omits(during corrected.Span) bool {
	for hole, found := c.Hole(during); found; hole, found = c.Hole(during) {
		if hole.Sign != NoWriter {
			return true
		}
		during.From = hole.To
	}
	return false
}

// EndEarly records that the log was cut off, so that it covers nothing after its last line.
func (c *Coverage) EndEarly() {
	c.EndsEarly, c.Reach.To = true, c.Lines.To
}

// EndWithProcess records that the node's last process ended at the given time. If the logs cover that time, they cover
// all later times too, because a stopped node logs nothing.
func (c *Coverage) EndWithProcess(at corrected.Time) {
	if at <= c.Reach.To {
		c.Reach.To = timeline.Forever
	}
}

// mergeHoles sorts holes and merges those that overlap. A merged hole keeps the most conclusive sign.
func mergeHoles(holes []Hole) (all []Hole) {
	sorting.SortFunc(holes, func(a, b Hole) int { return cmp.Compare(a.From, b.From) })
	for _, h := range holes {
		if last := len(all) - 1; last >= 0 && h.From < all[last].To {
			all[last].To, all[last].Sign = max(all[last].To, h.To), min(all[last].Sign, h.Sign)
		} else {
			all = append(all, h)
		}
	}
	return all
}
