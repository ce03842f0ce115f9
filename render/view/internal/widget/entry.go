package widget

import (
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
)

// EntryWidest is the maximum width of a log entry.
const EntryWidest = 210

func indexOf(e query.Entry) string { return strconv.FormatUint(e.Index, 10) }

// EntryWidth returns the preferred width of a log entry.
func EntryWidth(e query.Entry) float32 {
	text := paint.Measure(paint.Code(0), indexOf(e)) + paint.Measure(paint.Strong(0), e.Name)
	return paint.Ceil(min(EntryWidest, text+20+dividerRoom(e)))
}

// dividerRoom returns the width for a line between an entry's index and a written value, or 0 for other entries.
// Without the line, entry 2 with "x = 1" would read as the equation "2 x = 1".
func dividerRoom(e query.Entry) float32 {
	if _, writes := query.WrittenValue(e); writes {
		return 6
	}
	return 0
}

// Entry draws an entry in the colour of its term: filled once it is committed, hatched while it is not on disk.
func Entry(p *paint.Pen, box draw.Rect, e query.Entry, unsynced bool) {
	entryWords(p, box, e, entryFrame(p, box, e, unsynced))
}

// TallEntry is like Entry, but writes the entry's term on a line above its name.
func TallEntry(p *paint.Pen, box draw.Rect, e query.Entry, unsynced bool) {
	ink, name := entryFrame(p, box, e, unsynced), box
	name.Min.Y = box.Max.Y - ChipHigh
	term := draw.Box(box.Min.X+7, box.Min.Y+3, box.Dx()-10, name.Min.Y-box.Min.Y)
	p.Write(term, paint.Small(ink), paint.TermWords(e.Term), "")
	entryWords(p, name, e, ink)
}

// WithTerm returns the entry with its term appended to its name, for boxes too low to show the term separately.
func WithTerm(e query.Entry) query.Entry {
	e.Name = strings.TrimSpace(paint.Clip(e.Name, 16) + " (" + paint.TermWords(e.Term) + ")")
	return e
}

// entryFrame draws the box of a log entry without its text, and returns the colour for the text.
func entryFrame(p *paint.Pen, box draw.Rect, e query.Entry, unsynced bool) draw.Token {
	term, mark, ink := uint32(e.Term), legend.Uncommitted, draw.Text
	if unsynced {
		mark = legend.Unsynced
	} else if e.Committed {
		mark, ink = legend.Committed, draw.TermInk(term)
	} else {
		p.List.Rect(box, 4, draw.Style{Fill: draw.Solid(draw.Background)})
	}
	p.Mark(mark, box, draw.Term(term))
	return ink
}

func entryWords(p *paint.Pen, box draw.Rect, e query.Entry, ink draw.Token) {
	box = draw.Rect{Min: box.Min.Add(7, 0), Max: box.Max.Add(-5, 0)}
	box.Min.X += p.Write(box, paint.Code(ink), indexOf(e)) + 5
	if room := dividerRoom(e); room > 0 {
		p.List.Rect(draw.Box(paint.Round(box.Min.X), box.Min.Y+5, 1, box.Dy()-10), 0, draw.Style{Fill: draw.Fade(ink, 0.55)})
		box.Min.X += room
	}
	p.Write(box, paint.Strong(ink), e.Name)
}

// Dropped draws an entry that a node has removed from its log, struck through.
func Dropped(p *paint.Pen, box draw.Rect, e query.Entry) {
	p.List.Rect(paint.Inset(box, 1), 4, draw.Style{Stroke: draw.Solid(draw.Hair), Width: 2, Dash: paint.Dashed})
	entryWords(p, box, e, draw.Text)
	p.Mark(legend.Truncated, box, 0)
}

// Lack draws a placeholder for a committed entry that is missing from a node's log.
func Lack(p *paint.Pen, box draw.Rect, e query.Entry, alarm bool) {
	line, ink := draw.Hair, draw.Muted
	if alarm {
		line, ink = draw.Alarm, draw.AlarmGlyph
	}
	words := []string{"lacks entry " + indexOf(e), "lacks " + indexOf(e), "–"}
	// Write "lacks TABLE" only if the missing entry creates that table. If another entry about the table is missing,
	// the node may still have the table.
	if table, creates := e.Operation().CreatedTable(); creates {
		words = slices.Insert(words, 0, "lacks "+table)
	}
	p.List.Rect(paint.Inset(box, 0.75), 4, draw.Style{Stroke: draw.Solid(line), Width: 1, Dash: draw.Dash{On: 2, Off: 3}})
	p.Write(paint.Inset(box, 3), paint.Centred(paint.Strong(ink)), words...)
}

// Unseen draws a placeholder for log entries that are not drawn individually.
func Unseen(p *paint.Pen, box draw.Rect, wordings ...string) {
	p.List.Rect(box, 4, draw.Style{Fill: draw.Solid(draw.Raise)})
	p.Write(paint.Inset(box, 3), paint.Centred(paint.Small(draw.Muted)), append(wordings, "…")...)
}
