package sequence

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// painter draws the shapes first, and collects their labels. Those are placed last, when all that they must avoid is known.
type painter struct {
	*Diagram
	content content
	layout
	room
	list  *draw.List
	notes []note
	track Track
	drawn []course // the arrows
	// onBars has the handle and the racers' marks, which may lie on a bar and so on its text.
	onBars []draw.Rect
}

// good is the colour of what goes well.
var good = draw.Term(2)

func (p *painter) paint() {
	p.paintHeader()
	p.paintAxis()
	p.paintLanes()
	for _, b := range p.content.bars {
		p.paintBar(b)
	}
	p.paintOrder()
	p.paintArrows()
	p.paintPlots()
	p.paintOutcomes()
	p.paintHandle()
	for _, m := range slices.Backward(p.content.marks) { // the racers come first in the list, and lie on top
		p.paintMark(m)
	}
	for _, b := range p.content.bars {
		p.labelBar(b)
	}
	rank := func(n note) int { return map[bool]int{true: 0, false: 1}[n.required] }
	slices.SortStableFunc(p.notes, func(a, b note) int { return rank(a) - rank(b) })
	for _, n := range p.notes {
		p.place(n, p.labelArea)
	}
}

func (p *painter) acrossOf(l lane) float32 { return p.across[slices.Index(p.content.lanes, l)] }

func (p *painter) stroke(color draw.Token, width float32) draw.Style {
	return draw.Style{Stroke: draw.Solid(color), Width: max(1, width*p.size), Round: true}
}

func (p *painter) dotted(color draw.Token, width float32) draw.Style {
	style := p.stroke(color, width)
	style.Dash = draw.Dash{On: style.Width / 2, Off: 2.2 * style.Width}
	return style
}

// line draws a line that labels would rather not cross.
func (p *painter) line(style draw.Style, from, to draw.Point) {
	p.list.Polyline(style, from, to)
	p.rules = append(p.rules, paint.Segment{From: from, To: to})
}

func (p *painter) paintLanes() {
	for i, l := range p.content.lanes {
		if l.part == wholeNode {
			p.line(p.stroke(draw.Rule, 0.16), p.point(p.start, p.across[i]), p.point(p.end, p.across[i]))
		}
		p.paintHead(i)
	}
}

func (p *painter) paintHead(i int) {
	name, detail := p.content.namesOf(p.content.lanes[i], p.Race)
	if name == "" {
		return
	}
	width := 2 * (p.heads - p.area.Min.X - p.size/2)
	if p.down {
		width = p.narrowestGap() - 2
	}
	title := block{lines: []string{p.shortened(name, draw.SansBold, width)}, size: draw.Point{Y: lineHeight * p.size}}
	below := p.wrapped(detail, draw.SansMedium, width)
	middle := p.point(p.heads, p.across[i])
	top := middle.Y - (title.size.Y+below.size.Y)/2
	if p.down {
		top = middle.Y - 1.5*title.size.Y
	}
	title.size.X = paint.Width(draw.SansBold, p.size, title.lines[0])
	p.write(title, draw.Box(middle.X-title.size.X/2, top, title.size.X, title.size.Y), paint.Centred(p.style(draw.SansBold, draw.Text)))
	if detail != "" {
		box := draw.Box(middle.X-below.size.X/2, top+title.size.Y, below.size.X, below.size.Y)
		p.write(below, box, paint.Centred(p.style(draw.SansMedium, draw.Muted)))
	}
}

func (p *painter) narrowestGap() float32 {
	gap := 8 * p.size
	for i := 1; i < len(p.across); i++ {
		gap = min(gap, p.across[i]-p.across[i-1])
	}
	return gap
}

func (p *painter) boxOf(b bar) draw.Rect {
	return p.box(p.along(b.from), p.endOf(b), p.acrossOf(b.lane), p.barSize())
}

// endOf returns where a bar ends. One that still holds when the run ends reaches a little beyond that, so that the run's last
// events are seen to lie within it.
func (p *painter) endOf(b bar) float32 {
	if b.open {
		return min(p.end, p.along(b.to)+2.5*p.size)
	}
	return p.along(b.to)
}

func (p *painter) paintBar(b bar) {
	box := p.boxOf(b)
	if box.Empty() {
		return
	}
	style := draw.Style{Fill: draw.Solid(draw.Panel), Stroke: draw.Solid(draw.Hair), Width: max(1.5, p.size/10)}
	switch b.kind {
	case dangerBar:
		p.list.Rect(box, p.size/3, draw.Style{Fill: draw.Solid(draw.Background)})
		style.Fill, style.Stroke = draw.Fade(draw.Alarm, 0.16), draw.Solid(draw.Alarm)
	case pausedBar:
		style.Hatch = draw.Solid(draw.Rule)
	case crashedBar:
		style.Dash = paint.Dashed
	}
	p.list.Rect(box, min(p.size/3, box.Dx()/2, box.Dy()/2), style)
	if b.open { // covering the end's outline shows that it goes on
		end := p.endOf(b)
		p.list.Rect(p.box(end-p.size/3, end+2, p.acrossOf(b.lane), p.barSize()+4), 0, draw.Style{Fill: draw.Solid(draw.Background)})
	}
	p.take(box)
}

// labelBar writes a bar's text inside it, where no arrow crosses if that is possible. A text that does not fit stands beside it.
func (p *painter) labelBar(b bar) {
	box := p.boxOf(b)
	if box.Empty() {
		return
	}
	n := note{text: b.text, font: draw.SansMedium, color: draw.Muted, near: paint.Centre(box)}
	if b.kind == dangerBar {
		n.font, n.color, n.required = draw.SansSemi, draw.AlarmGlyph, true
	}
	text := p.wrapped(b.text, n.font, p.area.Dx())
	inset := 0.7 * p.size
	first, last := box.Min.X+inset, box.Max.X-inset-text.size.X
	at := func(left float32) draw.Rect { return draw.Box(left, n.near.Y-text.size.Y/2, text.size.X, text.size.Y) }
	best, fits := first, false
	for left := first; left <= last && !p.down && len(text.lines) == 1; left += p.size / 2 {
		isCovered := slices.ContainsFunc(p.onBars, func(other draw.Rect) bool { return paint.Overlap(other, at(left)) })
		if !isCovered && (!fits || crossings(p.room.arrows, at(left)) < crossings(p.room.arrows, at(best))) {
			best, fits = left, true
		}
	}
	if !fits {
		p.notes = append(p.notes, n)
		return
	}
	if b.kind == pausedBar { // the hatching would run through the letters
		p.list.Rect(paint.Inset(at(best), -1), 2, draw.Style{Fill: draw.Solid(draw.Panel)})
	}
	p.write(text, at(best), p.style(n.font, n.color))
}

// hasBarAt reports whether a lane has a bar at a time.
func (p *painter) hasBarAt(l lane, at trace.Time) bool {
	return slices.ContainsFunc(p.content.bars, func(b bar) bool { return b.lane == l && b.from <= at && at <= b.to && b.from < b.to })
}

// sideOf returns the side of its lane on which a racer is marked, so that two racers on one lane never cover each other.
func sideOf(racer int) float32 { return float32(2*racer - 1) }

// markAcross returns where across the lanes a mark stands.
func (p *painter) markAcross(m mark) float32 {
	across := p.acrossOf(m.lane)
	switch {
	case m.racer == noRacer:
	case p.Handle != nil && m.lane == p.content.grip: // it stands clear of the handle, on the side of the other racer
		_, thickness := p.extentOfGrip()
		across -= sideOf(m.racer) * (thickness/2 + markRadius*p.size)
	case p.content.homes[0] == p.content.homes[1] || p.hasBarAt(m.lane, m.at):
		across += sideOf(m.racer) * (p.barSize()/2 + p.size/4)
	}
	return across
}

// paintOrder joins the first racer to the lane of the second, so that one sees whether it falls within the bar.
func (p *painter) paintOrder() {
	homes := p.content.homes
	if homes[0] == homes[1] || p.Undecided {
		return
	}
	for _, m := range p.content.marks {
		if m.racer == 0 && !m.absent {
			style := draw.Style{Stroke: draw.Fade(draw.Text, 0.55), Width: 1.5, Dash: paint.Dashed}
			p.line(style, p.point(p.along(m.at), p.markAcross(m)), p.point(p.along(m.at), p.acrossOf(homes[1])-p.barSize()/2))
		}
	}
}

func (p *painter) paintMark(m mark) {
	at := p.point(p.along(m.at), p.markAcross(m))
	n := note{text: m.text, font: draw.SansMedium, color: draw.Muted, near: at, toward: p.point(1, -1)}
	switch {
	case m.racer == noRacer:
		n.toward = p.point(-1, -1)
		p.list.Circle(at, p.size/4, draw.Style{Fill: draw.Solid(draw.Muted)})
		p.take(paint.Around(at, p.size/2, p.size/2))
	case m.absent:
		n.required, n.toward = true, p.point(-1, sideOf(m.racer))
	default:
		n.font, n.color, n.required, n.toward = draw.SansBold, draw.Text, true, p.point(1, sideOf(m.racer))
		radius := markRadius * p.size
		p.list.Circle(at, radius, draw.Style{Fill: draw.Solid(draw.Text), Stroke: draw.Solid(draw.Background), Width: 1.5})
		p.list.Text(at.Add(0, 0.36*p.size), m.order, paint.Centred(p.style(draw.SansBold, draw.Background)))
		p.take(paint.Around(at, 2*radius, 2*radius))
		p.onBars = append(p.onBars, paint.Around(at, 2*radius, 1.6*radius))
	}
	if n.required { // the racers choose first
		p.notes = slices.Insert(p.notes, 0, n)
	} else {
		p.notes = append(p.notes, n)
	}
}

// header returns the lines above the diagram. Where time runs down, the axis has no room for the race's origin.
func header(d *Diagram, c content, down bool) (lines []string) {
	if c.earlier != "" {
		lines = append(lines, c.earlier)
	}
	if down && d.Race.Origin != "" {
		lines = append(lines, "Time runs down, from this moment: "+d.Race.Origin)
	}
	return lines
}

func (p *painter) paintHeader() {
	at := p.area.Min.Add(p.margin(), p.size/4)
	for _, line := range header(p.Diagram, p.content, p.down) {
		text := p.wrapped(line, draw.SansMedium, p.area.Dx()-2*p.margin())
		p.write(text, draw.Box(at.X, at.Y, text.size.X, text.size.Y), p.style(draw.SansMedium, draw.Muted))
		at.Y += text.size.Y
	}
}

// paintAxis writes round times, and at 0 what begins the race.
func (p *painter) paintAxis() {
	origin := p.Race.Origin
	if p.down {
		origin = ""
	}
	if p.hidesTimes {
		return
	}
	step := tickStep(p.axisLength, (p.end-p.zero)/(5.5*p.size))
	for at := trace.Time(0); at <= p.axisLength; at += step {
		text := trace.Duration(at)
		switch {
		case at == 0 && origin != "":
			text = origin
		case p.Undecided:
			return
		}
		p.paintTick(at, text)
	}
}

func (p *painter) paintTick(at trace.Time, text string) {
	b := p.wrapped(p.shortened(text, draw.SansMedium, p.area.Dx()/2), draw.SansMedium, p.area.Dx())
	middle := p.point(p.along(at), p.ticks)
	box := paint.Around(middle, b.size.X, b.size.Y)
	if p.down {
		box = draw.Box(max(p.area.Min.X+2, middle.X-b.size.X), box.Min.Y, b.size.X, b.size.Y)
	} else if overhang := p.area.Min.X + p.size - box.Min.X; overhang > 0 {
		box = draw.Box(box.Min.X+overhang, box.Min.Y, b.size.X, b.size.Y)
	}
	if !p.isFree(draw.Rect{Min: box.Min.Add(-2, 0), Max: box.Max.Add(p.size/2, 0)}, p.area) {
		return
	}
	if !p.down {
		p.list.Polyline(p.stroke(draw.Hair, 0.08), middle.Add(0, -1.1*p.size), middle.Add(0, -0.75*p.size))
	}
	p.write(b, box, p.style(draw.SansMedium, draw.Muted))
}

// tickStep returns the shortest of 1, 2 or 5 times a power of ten that divides a length into at most so many parts.
func tickStep(length trace.Time, most float32) trace.Time {
	for power := trace.Time(1); ; power *= 10 {
		for _, step := range []trace.Time{power, 2 * power, 5 * power} {
			if float32(length/step) <= max(most, 1) {
				return step
			}
		}
	}
}
