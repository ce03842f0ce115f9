// Package subject presents the subjects of a lesson's stop: the nodes, messages, log entries and other items that the
// stop points at. It describes a subject in text, and draws labels beside it.
package subject

import (
	"cmp"

	"tabletop/assets/sorting"
	"tabletop/render/draw"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/parts/part"
)

// Callout draws words in a remark at the free position nearest to the box at. A line joins the two boxes unless it
// would cross other text. If within is not empty, the callout stays inside it where possible, wrapping its text if
// needed.
func Callout(p *part.Pen, at, within draw.Rect, words string) {
	callout(p, paint.Inset(at, -4), within, words)
}

// CalloutAt is like Callout, but attaches the callout to a point instead of a box.
func CalloutAt(p *part.Pen, end draw.Point, within draw.Rect, words string) {
	callout(p, draw.Rect{Min: end, Max: end}, within, words)
}

func callout(p *part.Pen, at, within draw.Rect, words string) {
	remark := part.NewRemark(words, part.Accent, p.Area.Dx())
	size := remark.Size()
	box := draw.Box(at.Max.X-size.X-16, paint.Round(paint.Centre(at).Y-size.Y/2), size.X, size.Y)
	// The callout goes outside the subject, unless the subject is wide and has free space inside.
	if at.Dx() < 3*size.X || !p.Free(box) {
		box = beside(p, at, within, size)
		if !p.Free(box) || !within.Empty() && !encloses(within, box) {
			wrapped := part.NewRemark(words, part.Accent, min(size.X*0.68, cmp.Or(within.Dx(), size.X)-12))
			narrow := beside(p, at, within, wrapped.Size())
			if len(wrapped.Lines) <= 3 && (encloses(within, narrow) || !p.Free(box)) && p.Free(narrow) {
				box, remark = narrow, wrapped
			}
		}
		if !p.Free(box) && p.Hides(box) { // The sentence says the same, and the picture's own words matter more.
			return
		}
		if from, to := paint.Nearest(box, paint.Centre(at)), paint.Nearest(at, paint.Centre(box)); clearBetween(p, from, to) {
			p.Line(part.Wire, part.Accent, from, to)
		}
	}
	p.Remark(box, remark)
}

func encloses(area, box draw.Rect) bool { return area.Contains(box.Min) && area.Contains(box.Max) }

// Beside returns the free box of the given size that is nearest to the box at. Positions that a line crosses count as
// further away. If no position is free, it returns a box directly above at.
func Beside(p *part.Pen, at draw.Rect, size draw.Point) draw.Rect {
	return beside(p, at, draw.Rect{}, size)
}

func beside(p *part.Pen, at, within draw.Rect, size draw.Point) draw.Rect {
	const step, onLine, outside = 6, 40, 200
	middle := paint.Centre(at)
	best, least := draw.Box(p.Within(middle.X-size.X/2, size.X), max(p.Area.Min.Y, at.Min.Y-size.Y), size.X, size.Y), float32(1e6)
	var rows []float32
	for y := p.Area.Min.Y + 1; y+size.Y < p.Area.Max.Y; y += step / 2 {
		rows = append(rows, y)
	}
	apart := func(y float32) float32 { return max(0, at.Min.Y-y-size.Y, y-at.Max.Y) }
	sorting.SortStableFunc(rows, func(a, b float32) int { return cmp.Compare(apart(a), apart(b)) })
	for _, y := range rows {
		// The rows are sorted by distance, so no later row can be better.
		if apart(y) >= least {
			break
		}
		for x := p.Area.Min.X + 1; x+size.X < p.Area.Max.X; x += step {
			box := draw.Box(x, y, size.X, size.Y)
			across, down := max(0, at.Min.X-box.Max.X, box.Min.X-at.Max.X), apart(y)
			if across+down >= least {
				continue
			}
			centre := paint.Centre(box)
			cost := across + down + min(paint.Abs(centre.X-middle.X), paint.Abs(centre.Y-middle.Y))/4
			if !encloses(within, box) {
				cost += outside
			}
			if max(across, down) < 6 || cost >= least || !p.Free(paint.Inset(box, -2)) {
				continue
			}
			if p.Crossed(box) {
				cost += onLine
			}
			if cost < least && !clearBetween(p, paint.Nearest(box, middle), paint.Nearest(at, centre)) {
				cost += outside
			}
			if cost < least {
				best, least = box, cost
			}
		}
	}
	return best
}

// clearBetween reports whether the straight line between two points avoids all occupied areas.
func clearBetween(p *part.Pen, from, to draw.Point) bool {
	const step = 5
	length := paint.Distance(from, to)
	for along := float32(step); along < length-step; along += step {
		if !p.Free(paint.Around(paint.Between(from, to, along/length), 1, 1)) {
			return false
		}
	}
	return true
}

// DrawChips draws chips, which are short framed texts, as close to the box near as there is free space. It returns
// their bounding box. It tries them in a row, and then in a column.
func DrawChips(p *part.Pen, near draw.Rect, chips []part.Value) draw.Rect {
	const gap, border = 3, 4
	row, column := draw.Point{X: -gap, Y: part.ValueHeight}, draw.Point{Y: -gap}
	for _, chip := range chips {
		row.X += chip.Width() + gap
		column = draw.Point{X: max(column.X, chip.Width()), Y: column.Y + part.ValueHeight + gap}
	}
	box := Beside(p, near, row.Add(2*border, 2*border))
	inRow := p.Free(box)
	if !inRow {
		box = Beside(p, near, column.Add(2*border, 2*border))
	}
	box = paint.Inset(box, border)
	p.Clear(box)
	at := box.Min
	for _, chip := range chips {
		p.Value(draw.Box(at.X, at.Y, chip.Width(), part.ValueHeight), chip)
		if inRow {
			at.X += chip.Width() + gap
		} else {
			at.Y += part.ValueHeight + gap
		}
	}
	return box
}
