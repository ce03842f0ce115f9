package slide

import (
	"fmt"
	"strings"

	"tabletop/assets"
	"tabletop/engine/trace"
	"tabletop/render/draw"
)

// Race is two racers on one time axis, and what came of their order. The zero value is none.
type Race struct {
	Origin   string
	Racers   []Racer
	Outcomes []string

	length trace.Time // of its axis, if that is shared with another race
}

// Racer is a lane of a Race.
type Racer struct {
	Text            string
	After           trace.Time
	Happened, First bool
}

const laneHeight = 22

// axis is where time runs from left to right. The names of its rows stand before it.
type axis struct {
	names, left, right float32
	length             trace.Time
}

func (a axis) x(after trace.Time) float32 {
	return a.left + (a.right-a.left)*min(1, float32(after)/float32(max(1, a.length)))
}

func (a axis) name(l *draw.List, y float32, text string, ink draw.Token) {
	const gap = 14
	text = fitted(text, draw.SansSemi, contrastLabel, a.left-gap-a.names)
	l.Text(draw.Point{X: a.left - gap, Y: y + 7}, text, style(draw.SansSemi, contrastLabel, ink, draw.Right))
}

func (a axis) lane(l *draw.List, y float32, r Racer) {
	a.name(l, y, r.Text, draw.Text)
	if !r.Happened {
		l.Text(draw.Point{X: a.left, Y: y + 7}, "not in this run", style(draw.SansMedium, contrastLabel, draw.Muted, draw.Left))
		return
	}
	at, when := draw.Point{X: a.x(r.After), Y: y}, trace.Duration(r.After)
	if r.First {
		when = "first, " + when
	}
	l.Polyline(draw.Style{Stroke: draw.Solid(draw.Text), Width: 4}, draw.Point{X: a.left, Y: y}, at)
	l.Circle(at, 7, draw.Style{Fill: draw.Solid(draw.Text)})
	l.Text(at.Add(12, 7), when, style(draw.SansMedium, contrastLabel, draw.Muted, draw.Left))
}

// draw sets the lanes and the outcomes into a box, and returns where they end.
func (r Race) draw(l *draw.List, box draw.Rect) float32 {
	const labelRoom = 130
	a := axis{names: box.Min.X, right: box.Max.X - labelRoom, length: r.length}
	for _, racer := range r.Racers {
		a.left = max(a.left, box.Min.X+min(box.Dx()*0.55, assets.Width(int(draw.SansSemi), contrastLabel, racer.Text)+16))
		a.length = max(a.length, racer.After)
	}
	y := box.Min.Y + laneHeight/2
	for _, racer := range r.Racers {
		a.lane(l, y, racer)
		y += laneHeight
	}
	outcomes := fitted(strings.Join(r.Outcomes, ", then "), draw.SansMedium, contrastLabel, box.Dx())
	l.Text(draw.Point{X: box.Min.X, Y: y + 7}, outcomes, style(draw.SansMedium, contrastLabel, draw.Text, draw.Left))
	return y + laneHeight/2
}

// Frame draws the curve above the lanes of its run.
func (c *Curve) Frame() *draw.List {
	const top, ticks = 400, contrastText - 8
	l := &draw.List{}
	camera := c.stage(l, draw.Box(0, 0, ContrastWidth, top))
	a := axis{names: frameMargin, left: 440, right: ContrastWidth - 180, length: c.time(len(c.Bars)-1) * 11 / 10}
	y := float32(ticks - 28 - laneHeight*len(c.Race.Racers))
	plots := draw.Rect{Min: draw.Point{X: a.left, Y: top + 14}, Max: draw.Point{X: a.right, Y: y - laneHeight}}
	if c.CostName != "" {
		costs := plots
		plots.Max.Y, costs.Min.Y = plots.Min.Y+plots.Dy()/2-12, plots.Min.Y+plots.Dy()/2+12
		c.drawCosts(l, a, costs)
	}
	c.drawShares(l, a, plots)
	a.lane(l, y, Racer{Text: c.Label, After: c.time(c.Chosen), Happened: true})
	for _, racer := range c.Race.Racers {
		y += laneHeight
		a.lane(l, y, racer)
	}
	if c.Race.Origin != "" {
		l.Text(draw.Point{X: a.left - 64, Y: ticks}, "At 0: "+c.Race.Origin, style(draw.SansMedium, contrastLabel, draw.Muted, draw.Right))
	}
	last := float32(0)
	for i, bar := range c.Bars {
		if x := a.x(c.time(i)); x-last > 90 {
			l.Text(draw.Point{X: x, Y: ticks}, bar.Value, style(draw.SansMedium, contrastLabel, draw.Muted, draw.Center))
			last = x
		}
	}
	return c.write(l, camera)
}

// time returns that of a value.
func (c *Curve) time(bar int) trace.Time {
	d, _ := trace.ParseDuration(strings.ReplaceAll(c.Bars[bar].Value, " ", "")) // what is no duration stands at 0
	return d
}

// plot draws the axes of a curve, and returns where a value has a height between 0 and 1.
func (c *Curve) plot(l *draw.List, a axis, box draw.Rect, name, top string, ink draw.Token) func(bar int, height float32) draw.Point {
	const scaleWidth = 64
	scale := style(draw.SansMedium, contrastLabel, draw.Muted, draw.Right)
	l.Polyline(draw.Style{Stroke: draw.Solid(draw.Hair), Width: 2}, box.Min, draw.Point{X: box.Min.X, Y: box.Max.Y}, box.Max)
	l.Text(box.Min.Add(-10, 7), top, scale)
	l.Text(draw.Point{X: box.Min.X - 10, Y: box.Max.Y + 5}, "0", scale)
	axis{names: a.names, left: a.left - scaleWidth}.name(l, box.Min.Y+box.Dy()/2, name, ink)
	return func(bar int, height float32) draw.Point {
		return draw.Point{X: a.x(c.time(bar)), Y: box.Max.Y - height*box.Dy()}
	}
}

func (c *Curve) drawShares(l *draw.List, a axis, box draw.Rect) {
	at := c.plot(l, a, box, c.Heading, "100 %", draw.AlarmGlyph)
	var line []draw.Point
	var lastReal draw.Point
	for i, bar := range c.Bars {
		line = append(line, at(i, float32(bar.Bad)/float32(max(1, bar.Runs))))
		l.Circle(line[i], 4, draw.Style{Fill: draw.Solid(draw.AlarmGlyph)})
	}
	l.Polyline(draw.Style{Stroke: draw.Solid(draw.AlarmGlyph), Width: 3}, line...)
	for i, bar := range c.Bars {
		if bar.RealRuns > 0 {
			p := at(i, float32(bar.RealBad)/float32(bar.RealRuns))
			diamond := draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(draw.Text), Width: 2}
			l.Polygon(diamond, p.Add(0, -7), p.Add(7, 0), p.Add(0, 7), p.Add(-7, 0))
			lastReal = p
		}
	}
	if lastReal != (draw.Point{}) {
		l.Text(lastReal.Add(12, 7), "real", style(draw.SansMedium, contrastLabel, draw.Text, draw.Left))
	}
	chosen := c.Bars[c.Chosen]
	reading := fmt.Sprintf("%d at %s", chosen.Bad, chosen.Value)
	l.Circle(line[c.Chosen], 7, draw.Style{Fill: draw.Solid(draw.AlarmGlyph)})
	l.Text(draw.Point{X: ContrastWidth - 8, Y: box.Min.Y + box.Dy()/2 + 7}, reading, style(draw.SansBold, contrastLabel, draw.AlarmGlyph, draw.Right))
}

// drawCosts joins only neighbours, since a cost of 0 is one that is not known.
func (c *Curve) drawCosts(l *draw.List, a axis, box draw.Rect) {
	highest := trace.Time(1)
	for _, cost := range c.Costs {
		highest = max(highest, cost)
	}
	at := c.plot(l, a, box, c.CostName, fmt.Sprintf("%.1f s", float64(highest)/1e6), draw.Text)
	for i, cost := range c.Costs {
		if cost == 0 {
			continue
		}
		p := at(i, float32(cost)/float32(highest))
		l.Circle(p, 4, draw.Style{Fill: draw.Solid(draw.Text)})
		if i > 0 && c.Costs[i-1] != 0 {
			l.Polyline(draw.Style{Stroke: draw.Solid(draw.Text), Width: 3}, at(i-1, float32(c.Costs[i-1])/float32(highest)), p)
		}
	}
}
