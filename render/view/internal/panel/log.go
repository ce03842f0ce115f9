package panel

import (
	"math"
	"slices"
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/board"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/piece"
	"tabletop/render/view/internal/plan"
)

const (
	entryHigh, entryGap = 22, 4
	termHigh            = 14 // of the words above the first entry of each term
	mostEntries         = 12
)

// column is an index that all logs draw at the same place.
type column struct {
	index            uint64
	box              draw.Rect // from the corner of a panel
	committed        *query.Entry
	earlier, dropped bool // it is no index: it stands for those before the first, or holds what a node has dropped
}

func (p *Panels) drawLogs() {
	group, spots := p.Group(), slices.Clone(p.Plan.Spots[:len(p.Plan.Members)])
	if len(spots) == 0 || spots[0].Panel.Empty() {
		return
	}
	room, logs := draw.Point{X: spots[0].Panel.Dx(), Y: spots[0].Panel.Dy()}, make([]query.Log, len(spots))
	for i, s := range spots {
		logs[i], room.Y = p.Log(s.Node, group), min(room.Y, s.Panel.Dy())
	}
	p.termsInside = room.Y < termHigh+entryHigh
	columns := p.lastColumns(logs, room)
	for i, s := range spots {
		p.drawLog(s, logs[i], columns)
	}
}

// lastColumns lays out as many of the last entries as have room, behind a column for the earlier ones. What a node has dropped
// stands last.
func (p *Panels) lastColumns(logs []query.Log, room draw.Point) (fit []column) {
	var last uint64
	for _, log := range logs {
		last = max(last, log.Last)
	}
	from := last + 1 - min(last, mostEntries)
	all, dropped := make([]column, last+1-from), column{dropped: true}
	for i := range all {
		all[i] = column{index: from + uint64(i), box: draw.Box(0, 0, 44, entryHigh)}
	}
	for _, log := range logs {
		for _, e := range log.Entries(from) {
			c := &all[e.Index-from]
			c.box.Max.X = max(c.box.Max.X, min(max(piece.EntryWidth(p.named(e)), paint.Measure(paint.Small(0), paint.TermWords(e.Term))), room.X))
			if e.Committed {
				c.committed = &e
			}
		}
		if p.showsDropped(log) {
			dropped.box.Max.X = max(dropped.box.Max.X, min(piece.EntryWidth(log.TruncatedEntry()), room.X))
		}
	}
	for first := range all {
		if fit = slices.Clone(all[first:]); fit[0].index > 1 {
			fit = slices.Insert(fit, 0, column{index: fit[0].index, earlier: true, box: draw.Box(0, 0, min(40, room.X/5), entryHigh)})
		}
		if dropped.box.Dx() > 0 {
			fit = append(fit, dropped)
		}
		var at draw.Point
		for i := range fit {
			if wide := fit[i].box.Dx(); at.X+wide > room.X {
				at = draw.Point{Y: at.Y + entryHigh + termHigh + 1}
			}
			fit[i].box = draw.Box(at.X, at.Y, fit[i].box.Dx(), entryHigh)
			at.X += fit[i].box.Dx() + entryGap
		}
		if at.Y == 0 || at.Y+entryHigh+termHigh <= room.Y {
			return fit
		}
	}
	if len(all) > 0 { // there is room for the last entry alone
		fit = all[len(all)-1:]
	}
	return fit
}

func (p *Panels) named(e query.Entry) query.Entry {
	if p.termsInside {
		return piece.WithTerm(e)
	}
	return e
}

func (p *Panels) showsDropped(log query.Log) bool {
	const stays = 10_000_000
	return log.Truncated.To > 0 && p.Now-p.Trace().TimeOf(log.Truncated.Event) < stays
}

func (p *Panels) drawLog(s plan.Spot, log query.Log, columns []column) {
	line := middle(s.Panel, entryHigh)
	line.Max.Y = line.Min.Y + entryHigh
	switch _, started := p.Process(s.Node); {
	case !log.Known && p.Trace().Header.OfCalls():
		p.write(line, paint.Small(draw.Muted), "no call shows an entry yet", "no entry seen")
		return
	case !log.Known:
		p.write(line, paint.Small(draw.Muted), "its log file names no entries", "entries not logged")
		return
	case len(columns) == 0 || !started && !p.Logged() && log.Last == 0:
		p.write(line, paint.Small(draw.Muted), "its log is empty")
		p.Drew(shelf(s.Node, trace.Disk), line)
		return
	}
	end, disk := columns[len(columns)-1].box, p.Disk(s.Node)
	corner, entries := middle(s.Panel, end.Max.Y).Min, log.Entries(columns[0].index)
	if !p.termsInside {
		corner.Y = middle(s.Panel, end.Max.Y+termHigh).Min.Y + termHigh
	}
	var term uint64
	for _, c := range columns {
		box := draw.Box(corner.X+c.box.Min.X, corner.Y+c.box.Min.Y, c.box.Dx(), entryHigh)
		if !c.earlier && !c.dropped {
			p.AddSlot(board.Slot{Node: s.Node, Kind: board.EntrySlot, Index: c.index}, paint.Centre(box))
		}
		switch {
		case c.earlier && log.Last > 0:
			piece.Unseen(p.Pen, box, map[bool]string{true: "1", false: "1–" + strconv.FormatUint(min(log.Last, c.index-1), 10)}[min(log.Last, c.index-1) == 1])
		case c.dropped && p.showsDropped(log):
			piece.Dropped(p.Pen, box, log.TruncatedEntry())
			p.Drew(query.Subject{Kind: query.DroppedSubject, Node: s.Node}, box)
			p.Drew(query.Subject{Kind: query.EntrySubject, Node: s.Node, Index: math.MaxUint64, Name: log.TruncatedName()}, box)
		case c.earlier || c.dropped:
			continue
		case len(entries) > 0 && entries[0].Index == c.index:
			if beginsLine := c.box.Min.X == 0; (entries[0].Term != term || beginsLine) && !p.termsInside {
				term = entries[0].Term
				above := draw.Box(box.Min.X+2, box.Min.Y-termHigh-2, box.Dx()+1, termHigh)
				p.write(above, paint.Small(draw.Muted), paint.TermWords(term))
			}
			piece.Entry(p.Pen, box, p.named(entries[0]), disk.Pending(c.index))
			p.Drew(entry(s.Node, entries[0]), box)
			if c.committed != nil && c.committed.Term != entries[0].Term {
				p.Pen.Mark(legend.Conflict, paint.Inset(box, -2), 0)
			}
			entries = entries[1:]
		case c.index <= log.Last:
			piece.Unseen(p.Pen, box, "compacted")
		case c.committed != nil: // every follower lacks each for a moment, so only what a leader lacks is an alarm
			piece.Lack(p.Pen, box, *c.committed, p.leadsIn(s.Node, p.Group()))
			p.Drew(entry(s.Node, *c.committed), box)
		default:
			continue
		}
		p.Pen.Take(box)
		p.Drew(shelf(s.Node, trace.Disk), box)
	}
}
