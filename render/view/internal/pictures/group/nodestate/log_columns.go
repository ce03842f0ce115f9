package nodestate

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/parts/part"
	"tabletop/render/view/internal/pictures/group/grouplayout"
	"tabletop/render/view/internal/pictures/shared/depict"
)

const (
	entryGap = 4
	// These are heights of a log entry's box. A box at least twoLineEntry high shows the term above the entry's name.
	// No box is taller than tallEntry.
	lowEntry, twoLineEntry, tallEntry = part.ValueHeight, 33, 42
	narrowestEntry, widestEntry       = 44, 210
	mostEntries                       = 12
)

// column is the place of some log indexes, which is the same in every member's panel. It is either that of one entry, or
// a range that stands for the entries before or after those that are drawn one by one.
type column struct {
	first, last uint64
	isRange     bool
	box         draw.Rect // box is relative to the top left corner of the log.
	committed   *query.Entry
	isSubject   bool
}

// columnsOf returns a column for each of the last log indexes, or for those from an older entry on if the stop points at
// that. A column is as wide as its widest entry in any log, up to the limit widest.
func (p *Painter) columnsOf(logs []query.Log, widest float32) []column {
	var last uint64
	for _, log := range logs {
		last = max(last, log.Last)
	}
	for _, s := range p.Subjects {
		if (s.Kind == query.IndexSubject || s.Kind == query.EntrySubject) && 0 < s.Index && s.Index <= last {
			last = min(last, s.Index+mostEntries-1)
		}
	}
	// The columns begin after the last entry that no member has any more.
	from := last + 1
	isHeld := func(log query.Log) bool { return log.Compacted < from-1 && from-1 <= log.Last }
	for from > 1 && last+1-from < mostEntries && slices.ContainsFunc(logs, isHeld) {
		from--
	}
	all := make([]column, last+1-from)
	for i := range all {
		index := from + uint64(i)
		all[i] = column{first: index, last: index, box: draw.Box(0, 0, narrowestEntry, lowEntry)}
		all[i].isSubject = p.About(query.Subject{Kind: query.IndexSubject, Index: index})
	}
	for i, log := range logs {
		n := p.Plan.Members[i]
		for _, e := range slices.Concat(log.Entries(from), p.dropped(n, log, from)) {
			if e.Index > last {
				continue
			}
			c := &all[e.Index-from]
			v := depict.Entry(p.named(e))
			if v.Above = paint.TermWords(e.Term); p.Disk(n).Pending(e.Index) {
				v.Icon = part.Disk
			}
			v.Tight = true
			wide := min(widestEntry, v.Width()+min(14, widest/40))
			c.box.Max.X = max(c.box.Max.X, min(wide, widest))
			c.isSubject = c.isSubject || p.About(entry(n, e))
			if e.Committed {
				c.committed = &e
			}
		}
	}
	// If the stop points at none of these entries, their first conflict stays in view. Hidden among the earlier
	// entries, it would look like agreement.
	conflicts := func(c column) bool {
		differs := func(log query.Log) bool {
			own := log.Entries(c.first)
			return len(own) > 0 && own[0].Index == c.first && own[0].Term != c.committed.Term
		}
		return c.committed != nil && slices.ContainsFunc(logs, differs)
	}
	isOfSubject := slices.ContainsFunc(all, func(c column) bool { return c.isSubject })
	if i := slices.IndexFunc(all, conflicts); i >= 0 && !isOfSubject {
		all[i].isSubject = true
	}
	return all
}

// fitting lays out as many entries as fit into a panel of the given size, with ranges for the others. It drops the
// earliest entries first, but drops later ones to keep one that the stop points at.
func (p *Painter) fitting(all []column, logs []query.Log, room draw.Point) []column {
	end := slices.MaxFunc(logs, func(a, b query.Log) int { return cmp.Compare(a.Last, b.Last) }).Last
	if end == 0 {
		return nil
	}
	for entries := all; ; {
		first, last := end+1, end
		if len(entries) > 0 {
			first, last = entries[0].first, entries[len(entries)-1].last
		}
		fit := slices.Concat(p.ranges(1, first-1, logs, room.X), entries, p.ranges(last+1, end, logs, room.X))
		// Beside more than two ranges, too little would be left of an entry. It then stays only if the stop points at it.
		maySqueeze := len(entries) == 1 && (entries[0].isSubject || len(fit) <= 3)
		switch {
		case p.flow(fit, room), maySqueeze && p.squeeze(fit, room):
			return fit
		case len(entries) == 0: // The ranges alone are too wide, so they share the line equally.
			for i := range fit {
				fit[i].box = draw.Box(0, 0, room.X/float32(len(fit))-entryGap, lowEntry)
			}
			p.flow(fit, room)
			return fit
		case len(entries) == 1 && entries[0].isSubject:
			p.flow(entries, room)
			return entries
		case entries[0].isSubject && !entries[len(entries)-1].isSubject:
			entries = entries[:len(entries)-1]
		default:
			entries = entries[1:]
		}
	}
}

// squeeze makes the only entry and the ranges beside it fit on one line. It narrows the entry or, if the stop points at
// that, the ranges. It reports false if too little would be left of them.
func (p *Painter) squeeze(columns []column, room draw.Point) bool {
	const forEllipsis = 16
	entry := &columns[slices.IndexFunc(columns, func(c column) bool { return !c.isRange })]
	spare := room.X - float32(len(columns)-1)*entryGap - 1
	if entry.isSubject {
		share := (spare - entry.box.Dx()) / float32(len(columns)-1)
		for i := range columns {
			if columns[i].isRange {
				columns[i].box.Max.X = columns[i].box.Min.X + share
			}
		}
		return share >= forEllipsis && p.flow(columns, room)
	}
	for _, c := range columns {
		spare -= c.box.Dx()
	}
	entry.box.Max.X += spare
	return entry.box.Dx() >= narrowestEntry && p.flow(columns, room)
}

// ranges returns the columns for the entries between two indexes. A new range begins where a log's compacted part ends,
// and where a log ends, so that a log that is behind is also shorter.
func (p *Painter) ranges(first, last uint64, logs []query.Log, width float32) (all []column) {
	const narrowest = 24
	padding := max(5, min(9, width/50)) // A narrow panel needs its room for entries.
	ends := []uint64{last}
	for _, log := range logs {
		ends = append(ends, min(log.Last, last), min(log.Compacted, last))
	}
	sorting.Sort(ends)
	var used float32
	for _, end := range ends {
		if end < first {
			continue
		}
		c := column{first: first, last: end, isRange: true, box: draw.Box(0, 0, narrowest, lowEntry)}
		for _, log := range logs {
			block, _ := p.blockOf(log, c)
			switch needed := block.Width() + padding; {
			case end == log.Compacted: // A compacted block also covers the columns before its last one.
				c.box.Max.X = max(c.box.Max.X, needed-used)
			case end > log.Compacted:
				c.box.Max.X = max(c.box.Max.X, needed)
			}
		}
		used += c.box.Dx()
		all, first = append(all, c), end+1
	}
	return all
}

// flow wraps the columns into lines and sets their boxes, as tall as a panel of the given size allows. It
// reports whether the lines fit.
func (p *Painter) flow(columns []column, room draw.Point) bool {
	var x, line float32
	for i := range columns {
		wide := columns[i].box.Dx()
		if x+wide > room.X {
			x, line = 0, line+1
		}
		columns[i].box = draw.Box(x, line, wide, 0)
		x += wide + entryGap
	}
	const lineGap = part.CommitBarHeight + 1
	high := min(tallEntry, float32(int((room.Y-line*lineGap-part.CommitBarHeight)/(line+1))))
	fits := line == 0 || high >= twoLineEntry
	if p.termsInside {
		high = lowEntry
	} else if line == 0 {
		high = max(high, twoLineEntry)
	}
	for i, c := range columns {
		columns[i].box = draw.Box(c.box.Min.X, c.box.Min.Y*(high+lineGap), c.box.Dx(), high)
	}
	return fits
}

// slotOf returns the box of a column within a member's panel.
func slotOf(s grouplayout.Spot, c column, columns []column) draw.Rect {
	corner := middle(s.Panel, columns[len(columns)-1].box.Max.Y+part.CommitBarHeight).Min
	return draw.Box(corner.X+c.box.Min.X, corner.Y+c.box.Min.Y, c.box.Dx(), c.box.Dy())
}

// splitSlot divides a slot into an upper and a lower half for two entries. If the log has only one line, the halves may
// extend a little above the slot.
func splitSlot(slot, panel draw.Rect, columns []column) (upper, lower draw.Rect) {
	if onOneLine(columns) {
		slot.Min.Y = max(slot.Min.Y-10, panel.Min.Y)
	}
	upper, lower = slot, slot
	upper.Max.Y, lower.Min.Y = paint.Centre(slot).Y-1, paint.Centre(slot).Y+1
	return upper, lower
}

func onOneLine(columns []column) bool { return columns[len(columns)-1].box.Min.Y == 0 }
