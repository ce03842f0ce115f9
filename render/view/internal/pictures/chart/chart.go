// Package chart paints the chart below a picture of logs. Its time runs evenly from left to right, and it has a cursor at the
// time of the picture. The bars are those of the chronicle.
package chart

import (
	"slices"
	"time"

	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/render/draw"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/parts/part"
)

const laneHeight, lanePitch, axisHeight, padding = 16, 18, 19, 8

// Chart is a chart with its place.
type Chart struct {
	Box   draw.Rect
	Track draw.Rect // Track is the part of Box across which the time runs.

	of    *chronicle.Chronicle
	lanes []chronicle.Lane
}

// Place puts the chart at the bottom of an area. It leaves some height to the picture above, and so a low area gets fewer
// lanes.
func Place(c *chronicle.Chronicle, lanes []chronicle.Lane, area draw.Rect, leastAbove float32) *Chart {
	const mostLanes, longestName, besideLanes = 4, 96, axisHeight + padding
	lanes = fit(lanes, min(mostLanes, max(2, int((area.Dy()-leastAbove-besideLanes)/lanePitch))), c.End)
	height := float32(len(lanes))*lanePitch + besideLanes
	box := draw.Box(area.Min.X, area.Max.Y-height, area.Dx(), height)
	var names float32
	for _, lane := range lanes {
		names = max(names, min(longestName, part.Label(part.Quiet).Width(lane.Name)+1))
	}
	track := draw.Rect{Min: box.Min.Add(names+2*padding, 6), Max: box.Max.Add(-padding-2, -2)}
	return &Chart{Box: box, Track: track, of: c, lanes: lanes}
}

func (c *Chart) xOf(at trace.Time) float32 {
	return c.Track.Min.X + c.Track.Dx()*float32(max(0, min(at, c.of.End)))/float32(c.of.End)
}

// Paint draws the chart with its cursor at a time of the chronicle. HidesFuture leaves the rest of it empty, for a lesson
// that keeps its ending secret.
func (c *Chart) Paint(p *part.Pen, now trace.Time, hidesFuture bool) {
	p.Card(c.Box, part.Runs)
	x, cursorTop := c.xOf(now), c.Track.Min.Y-3
	for i, lane := range c.lanes {
		top := c.Track.Min.Y + float32(i)*lanePitch
		name := draw.Box(c.Box.Min.X+padding, top, c.Track.Min.X-c.Box.Min.X-padding-4, laneHeight)
		p.Write(name, part.Label(part.Quiet), lane.Name)
		if hidesFuture {
			lane.Bars = until(lane.Bars, now)
		}
		// The cursor is interrupted where it would strike through words.
		isStruck := func(words draw.Rect) bool { return words.Min.X-2 < x && x < words.Max.X+2 }
		if slices.ContainsFunc(c.paintBars(p, lane.Bars, top), isStruck) {
			p.Cursor(x, cursorTop, top)
			cursorTop = top + laneHeight
		}
	}
	p.Cursor(x, cursorTop, c.Track.Max.Y-axisHeight)
	c.paintAxis(p, now)
}

func until(bars []chronicle.Bar, end trace.Time) (past []chronicle.Bar) {
	for _, b := range bars {
		if b.From <= end {
			b.To = min(b.To, end)
			past = append(past, b)
		}
	}
	return past
}

// paintBars draws later bars over earlier ones, and returns the boxes of their labels.
func (c *Chart) paintBars(p *part.Pen, bars []chronicle.Bar, top float32) (labels []draw.Rect) {
	const thinnest = 3
	for i, b := range bars {
		tone, state := lookOf(b.Tone())
		box := draw.Box(c.xOf(b.From), top, max(thinnest, c.xOf(b.To)-c.xOf(b.From)), laneHeight)
		p.Bar(box, tone, state)
		text := part.Label(tone).On(tone, state).Centred()
		if text.Width(b.Label)+2*part.TextPadding > box.Dx() {
			b.Label = b.Short
		}
		label := paint.Around(paint.Centre(box), text.Width(b.Label), laneHeight)
		covers := func(later chronicle.Bar) bool {
			return c.xOf(later.From) < label.Max.X && c.xOf(later.To)+thinnest > label.Min.X
		}
		if b.Label != "" && label.Dx()+2*part.TextPadding <= box.Dx() && !slices.ContainsFunc(bars[i+1:], covers) {
			p.Write(box, text, b.Label)
			labels = append(labels, label)
		}
	}
	return labels
}

func lookOf(s chronicle.Tone) (part.Tone, part.State) {
	switch s {
	case chronicle.Harm:
		return part.Alarm, part.Loud
	case chronicle.Trouble:
		return part.Alarm, part.Held
	case chronicle.Out:
		return part.Quiet, part.Loud
	}
	return part.Plain, part.Held
}

// paintAxis draws the cursor's handle with its time, and the times of the two ends unless the handle is near them.
func (c *Chart) paintAxis(p *part.Pen, now trace.Time) {
	axis := draw.Box(c.Track.Min.X, c.Track.Max.Y-axisHeight, c.Track.Dx(), axisHeight-2)
	ofEnds, ofCursor := time.TimeOnly, "15:04:05.0"
	if from, to := c.of.Times(); from.YearDay() != to.YearDay() || to.Sub(from) > 24*time.Hour {
		ofEnds, ofCursor = "Jan 2 15:04", "Jan 2 15:04:05"
	}
	clock := func(at trace.Time, form string) string {
		return time.UnixMicro(c.of.Began() + int64(at)).UTC().Format(form)
	}
	x, reading := c.xOf(now), clock(now, ofCursor)
	width := part.Digits(part.Plain).Width(reading) + 26
	if x-axis.Min.X > 1.4*width {
		p.Write(axis, part.Digits(part.Quiet), clock(0, ofEnds))
	}
	if axis.Max.X-x > 1.4*width {
		p.Write(axis, part.Digits(part.Quiet).Aligned(draw.Right), clock(c.of.End, ofEnds))
	}
	handle := draw.Box(max(c.Box.Min.X+2, min(x-width/2, c.Box.Max.X-width-2)), axis.Min.Y, width, axis.Dy())
	p.Handle(handle, part.Digits(part.Plain), reading, draw.Point{X: 1})
}
