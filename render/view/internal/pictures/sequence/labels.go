package sequence

import (
	"math"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/render/draw"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/parts/part"
)

// note is a label that is waiting to be placed near a point.
type note struct {
	text   string
	tone   part.Tone
	strong bool
	near   draw.Point
	// toward is the side of the point on which the text reads best. Each coordinate is -1, 0 or 1.
	toward draw.Point
	// required is true if the diagram cannot be understood without the label. Other labels are dropped where space is
	// short.
	required bool
	// close is true if the label would mislead unless it is right beside its point. It is dropped if it does not fit
	// there.
	close bool
	// tied is true if the label always gets a line to its point. It would otherwise seem to be about the time beside it.
	tied bool
}

// obstacles records what has been drawn, so that labels can avoid it.
type obstacles struct {
	taken  []draw.Rect     // Labels never overlap these rectangles.
	arrows []paint.Segment // Labels cross these lines only as a last resort.
	rules  []paint.Segment // Labels cross these lines at a small cost.
}

func (r *obstacles) take(box draw.Rect) { r.taken = append(r.taken, box) }

func (r *obstacles) isFree(box, within draw.Rect) bool {
	inside := box.Min.X >= within.Min.X && box.Min.Y >= within.Min.Y && box.Max.X <= within.Max.X && box.Max.Y <= within.Max.Y
	return inside && !slices.ContainsFunc(r.taken, func(other draw.Rect) bool { return paint.Overlap(box, other) })
}

func crossings(lines []paint.Segment, box draw.Rect) (count float32) {
	for _, line := range lines {
		if line.Crosses(box) {
			count++
		}
	}
	return count
}

// These costs rank the candidate positions of a label. A cost of 1 equals one text size of distance from the label's
// point.
const (
	costOfArrow     = 9
	costOfRule      = 1.6
	costOfLine      = 1.1
	costOfOtherSide = 0.8
	mostCostOfExtra = 4.5 // An optional label is dropped if its best position costs more.
	mostCostOfClose = 1.1
	searchStep      = 0.4
)

// offset is a position relative to a label's point, in multiples of the text size.
type offset struct {
	draw.Point
	distance float32
}

// offsets lists the positions that are tried for a label, the nearest first. They are spaced more widely further out.
var offsets = func() (all []offset) {
	var steps []float32
	for step := float32(searchStep); step < 24; step += max(searchStep, step/6) {
		steps = append(steps, step, -step)
	}
	steps = append(steps, 0)
	for _, x := range steps {
		for _, y := range steps {
			all = append(all, offset{draw.Point{X: x, Y: y}, paint.Distance(draw.Point{}, draw.Point{X: x, Y: y})})
		}
	}
	sorting.SortStableFunc(all, func(a, b offset) int { return int(1000 * (a.distance - b.distance)) })
	return all[1:] // The first offset is zero, and would cover the point itself.
}()

// block is a text that has been wrapped into lines, with its size.
type block struct {
	lines []string
	size  draw.Point
}

func (l *layout) label(tone part.Tone) part.Text  { return part.Label(tone).Sized(l.size) }
func (l *layout) strong(tone part.Tone) part.Text { return part.Strong(tone).Sized(l.size) }
func (l *layout) title() part.Text                { return part.Name(part.Plain).Sized(l.size) }

func (l *layout) textOf(n note) part.Text {
	if n.strong {
		return l.strong(n.tone)
	}
	return l.label(n.tone)
}

// wrapped breaks a text into lines of at most a width, and shortens a word that is wider.
func (p *painter) wrapped(text string, style part.Text, width float32) block {
	const mostLetters = 120
	b := block{lines: style.Wrap(paint.Clip(text, mostLetters), width)}
	for i, line := range b.lines {
		b.lines[i] = style.Shorten(line, max(width, p.area.Dx()/3))
	}
	b.size = draw.Point{X: style.Widest(b.lines), Y: float32(len(b.lines)) * lineHeight * p.size}
	return b
}

// write draws a block of text in a box, and reserves the box against other labels.
func (p *painter) write(b block, box draw.Rect, style part.Text) {
	height := lineHeight * p.size
	top := paint.Centre(box).Y - b.size.Y/2
	for i, line := range b.lines {
		p.pen.Write(draw.Box(box.Min.X, top+float32(i)*height, box.Dx(), height), style, line)
	}
	p.take(box)
}

// place writes a note at the best free place near its point.
func (p *painter) place(n note, within draw.Rect) {
	if strings.TrimSpace(n.text) == "" {
		return
	}
	var best block
	var bestBox draw.Rect
	least := float32(mostCostOfExtra)
	switch {
	case n.required:
		least = math.MaxFloat32
	case n.close:
		least = mostCostOfClose
	}
	lines := 0
	for _, width := range []float32{30, 16, 11, 8, 5.5} {
		b := p.wrapped(n.text, p.textOf(n), width*p.size)
		if len(b.lines) == lines {
			continue
		}
		lines = len(b.lines)
		if box, cost := p.bestPlace(n, b, within, least); cost < least {
			best, bestBox, least = b, box, cost
		}
	}
	if best.lines != nil {
		p.writeNote(n, best, bestBox)
	}
}

// bestPlace returns the cheapest position for a label's text, and its cost. If no position costs less than limit, it
// returns an empty rectangle and limit.
func (p *painter) bestPlace(n note, b block, within draw.Rect, limit float32) (best draw.Rect, least float32) {
	least = limit
	base := costOfLine * float32(len(b.lines)-1)
	for _, o := range offsets {
		cost := base + o.distance
		if cost >= least {
			break
		}
		corner := n.near.Add(beside(o.X*p.size, b.size.X), beside(o.Y*p.size, b.size.Y))
		box := draw.Box(corner.X, corner.Y, b.size.X, b.size.Y)
		padded := draw.Rect{Min: box.Min.Add(-p.size/4, -p.size/8), Max: box.Max.Add(p.size/4, p.size/8)}
		if !p.isFree(padded, within) {
			continue
		}
		cost += costOfArrow*crossings(p.obstacles.arrows, padded) + costOfRule*crossings(p.rules, box)
		if o.X*n.toward.X < 0 || o.Y*n.toward.Y < 0 {
			cost += costOfOtherSide
		}
		if cost < least {
			best, least = box, cost
		}
	}
	return best, least
}

// beside returns the start coordinate of a text with the given extent, such that its nearer edge is at offset. An
// offset of 0 centres the text.
func beside(offset, extent float32) float32 {
	switch {
	case offset > 0:
		return offset
	case offset < 0:
		return offset - extent
	}
	return -extent / 2
}

func (p *painter) writeNote(n note, b block, box draw.Rect) {
	style := p.textOf(n)
	switch {
	case box.Max.X <= n.near.X:
		style = style.Aligned(draw.Right)
	case box.Min.X < n.near.X:
		style = style.Aligned(draw.Center)
	}
	nearest := paint.Nearest(box, n.near)
	distance := paint.Distance(nearest, n.near)
	if n.tied {
		p.pen.Pointer(n.tone, n.near, nearest)
	} else if distance > 2.2*p.size { // Connect a distant label to its point with a thin line.
		end := paint.Between(n.near, nearest, 0.7*p.size/distance)
		p.pen.Line(part.Wire, part.Quiet, nearest, end)
	}
	if crossings(p.rules, box)+crossings(p.obstacles.arrows, box) > 0 {
		p.pen.Clear(box)
	}
	p.write(b, box, style)
}
