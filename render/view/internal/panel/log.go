package panel

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/plan"
)

const (
	entryHigh, entryGap = 28, 4
	entryWidest         = 150
	mostEntries         = 12
)

// Group returns the raft group whose logs are shown, 0 for a tablet that no server has.
func (p *Panels) Group() trace.GroupID {
	if p.Tablet == "" {
		return p.Main
	}
	for _, t := range p.HostedTablets() {
		if t.Tablet == p.Tablet || t.String() == p.Tablet {
			return t.Group
		}
	}
	return 0
}

// column is an index that all logs draw at the same place.
type column struct {
	index     uint64
	box       draw.Rect // from the corner of a panel
	committed *query.Entry
}

func (p *Panels) drawLogs() {
	group, spots := p.Group(), slices.Clone(p.Plan.Spots[:len(p.Plan.Members)])
	if p.Tablet != "" {
		hosts := p.Hosts(group)
		spots = slices.DeleteFunc(slices.Clone(p.Plan.Spots), func(s plan.Spot) bool { return group == 0 || !slices.Contains(hosts, s.Node) })
		for i := range spots {
			spots[i].Panel = draw.Rect{Min: spots[i].Box.Min.Add(8, 50), Max: spots[i].Box.Max.Add(-8, -4)}
		}
	}
	if len(spots) == 0 {
		return
	}
	room, logs := draw.Point{X: spots[0].Panel.Dx(), Y: spots[0].Panel.Dy()}, make([]query.Log, len(spots))
	for i, s := range spots {
		logs[i], room.Y = p.Log(s.Node, group), min(room.Y, s.Panel.Dy())
	}
	columns := lastColumns(logs, room)
	for i, s := range spots {
		p.drawLog(s, logs[i], columns)
	}
}

// lastColumns lays out as many of the last entries as have room. The one behind them stays free where it can, for the entry that
// is on its way.
func lastColumns(logs []query.Log, room draw.Point) (fit []column) {
	var last uint64
	for _, log := range logs {
		last = max(last, log.Last)
	}
	from := last + 1 - min(last, mostEntries)
	all := make([]column, last+1-from)
	for i := range all {
		all[i] = column{index: from + uint64(i), box: draw.Box(0, 0, 44, entryHigh)}
	}
	for _, log := range logs {
		for _, e := range log.Entries(from) {
			c := &all[e.Index-from]
			c.box.Max.X = max(c.box.Max.X, min(EntryWidth(e), room.X))
			if e.Committed {
				c.committed = &e
			}
		}
	}
	for first := range all {
		fit = slices.Clone(all[first:])
		var at draw.Point
		for i := range fit {
			if wide := fit[i].box.Dx(); at.X+wide > room.X {
				at = draw.Point{Y: at.Y + entryHigh + entryGap}
			}
			fit[i].box = draw.Box(at.X, at.Y, fit[i].box.Dx(), entryHigh)
			at.X += fit[i].box.Dx() + entryGap
		}
		if at.Y == 0 || at.Y+entryHigh <= room.Y && room.X < 2*entryWidest { // a wide log reads best as one line
			break
		}
	}
	return fit
}

func (p *Panels) drawLog(s plan.Spot, log query.Log, columns []column) {
	line := middle(s.Panel, entryHigh)
	line.Max.Y = line.Min.Y + entryHigh
	switch _, started := p.Process(s.Node); {
	case !log.Known:
		p.write(line, paint.Small(draw.Muted), "its log file names no entries", "entries not logged")
		return
	case len(columns) == 0 || !started && !p.Logged() && log.Last == 0:
		p.write(line, paint.Small(draw.Muted), "its log is empty")
		return
	}
	end, disk := columns[len(columns)-1].box, p.Disk(s.Node)
	corner, entries := middle(s.Panel, end.Max.Y).Min, log.Entries(columns[0].index)
	for _, c := range columns {
		box := draw.Box(corner.X+c.box.Min.X, corner.Y+c.box.Min.Y, c.box.Dx(), entryHigh)
		p.slots[Slot{Node: s.Node, Kind: EntrySlot, Index: c.index}] = paint.Centre(box)
		switch {
		case len(entries) > 0 && entries[0].Index == c.index:
			drawEntry(p.Pen, box, entries[0], disk.Pending(c.index))
			p.term = max(p.term, uint32(entries[0].Term))
			if p.Pen.Take(box); c.committed != nil && c.committed.Term != entries[0].Term {
				p.Pen.Mark(legend.Conflict, paint.Inset(box, -2), 0)
			}
			entries = entries[1:]
		case c.index <= log.Last:
			p.Pen.List.Rect(box, 4, draw.Style{Fill: draw.Solid(draw.Raise)})
			p.write(paint.Inset(box, 3), paint.Centred(paint.Small(draw.Muted)), "compacted", "…")
		case c.committed != nil:
			p.drawLack(s.Node, box, *c.committed)
		}
	}
	const lately = 3_000_000
	if cut := log.Truncated; cut.To > 0 && cut.Event > p.Since && p.Now-p.Trace().TimeOf(cut.Event) < lately {
		if below := draw.Box(corner.X, corner.Y+end.Max.Y+1, s.Panel.Dx(), 16); below.Max.Y <= s.Panel.Max.Y+4 {
			p.write(below, paint.Small(draw.AlarmGlyph), "dropped its own entry "+strconv.FormatUint(cut.From, 10)+", of term "+strconv.FormatUint(cut.Term, 10),
				"dropped its own entry "+strconv.FormatUint(cut.From, 10))
		} else if p.Tablet == "" {
			p.dropped[s.Node] = "dropped " + cmp.Or(log.TruncatedName(), "entry "+strconv.FormatUint(cut.From, 10))
		}
	}
}

// Dropped returns the words about what a node has just dropped from its log, where they had no room below that; else "".
func (p *Panels) Dropped(n trace.NodeID) string { return p.dropped[n] }

// drawLack marks an entry that is committed and that a node does not have. Every follower lacks each for a moment, so only that of
// a node which does not follow is an alarm.
func (p *Panels) drawLack(n trace.NodeID, box draw.Rect, e query.Entry) {
	line, ink := draw.Hair, draw.Muted
	if p.leads(n) {
		line, ink = draw.Alarm, draw.AlarmGlyph
	}
	words := []string{"lacks entry " + indexOf(e), "lacks " + indexOf(e), "–"}
	if table, creates := strings.CutPrefix(e.Name, "create "); creates { // who misses any other entry may well have the table
		words = slices.Insert(words, 0, "lacks "+table)
	}
	p.Pen.List.Rect(paint.Inset(box, 0.75), 4, draw.Style{Stroke: draw.Solid(line), Width: 1, Dash: draw.Dash{On: 2, Off: 3}})
	p.write(paint.Inset(box, 3), paint.Centred(paint.Strong(ink)), words...)
	p.Pen.Take(box)
}

func indexOf(e query.Entry) string { return strconv.FormatUint(e.Index, 10) }

// EntryWidth returns how wide an entry wants to be.
func EntryWidth(e query.Entry) float32 {
	return paint.Ceil(min(entryWidest, paint.Measure(paint.Code(0), indexOf(e))+paint.Measure(paint.Strong(0), e.Name)+20+dividerRoom(e)))
}

// dividerRoom is the room for a line between index and name, without which entry 2 with x = 1 would read as an equation.
func dividerRoom(e query.Entry) float32 {
	if _, writes := query.WrittenValue(e); writes {
		return 6
	}
	return 0
}

// DrawEntry draws an entry in the colour of its term: filled once it is committed.
func DrawEntry(p *paint.Pen, box draw.Rect, e query.Entry) { drawEntry(p, box, e, false) }

func drawEntry(p *paint.Pen, box draw.Rect, e query.Entry, unsynced bool) {
	term, mark, ink := uint32(e.Term), legend.Uncommitted, draw.Text
	if unsynced {
		mark = legend.Unsynced
	} else if e.Committed {
		mark, ink = legend.Committed, draw.TermInk(term)
	} else {
		p.List.Rect(box, 4, draw.Style{Fill: draw.Solid(draw.Background)})
	}
	p.Mark(mark, box, draw.Term(term))
	box = draw.Rect{Min: box.Min.Add(7, 0), Max: box.Max.Add(-5, 0)}
	box.Min.X += p.Write(box, paint.Code(ink), indexOf(e)) + 5
	if room := dividerRoom(e); room > 0 {
		p.List.Rect(draw.Box(paint.Round(box.Min.X), box.Min.Y+5, 1, box.Dy()-10), 0, draw.Style{Fill: draw.Fade(ink, 0.55)})
		box.Min.X += room
	}
	p.Write(box, paint.Strong(ink), e.Name)
}
