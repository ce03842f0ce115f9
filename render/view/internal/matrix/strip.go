package matrix

import (
	"time"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// Clock returns how a time of the trace is told.
func (in Instant) Clock(at trace.Time) string {
	if in.Wall {
		return time.UnixMicro(in.Begins + int64(at)).UTC().Format(time.TimeOnly)
	}
	return paint.Elapsed(at)
}

// shares returns, for each of so many slices of a time, the most tablets that were unavailable and that were not
// healthy in it.
func shares(in Instant, slices int, end trace.Time) (unavailable, unhealthy []int) {
	unavailable, unhealthy = make([]int, slices), make([]int, slices)
	slice := func(e trace.EventID) int {
		return min(slices-1, int(int64(in.Trace().TimeOf(e))*int64(slices)/int64(end)))
	}
	for _, table := range in.AllTablets().Tables() {
		down, hurt := make([]int, slices), make([]int, slices)
		for i, c := range table.Counts {
			last := slices - 1
			if i+1 < len(table.Counts) {
				last = slice(table.Counts[i+1].Since)
			}
			for k := slice(c.Since); k <= last && c.Health() != query.Healthy; k++ {
				down[k], hurt[k] = max(down[k], c.Unavailable), max(hurt[k], c.Unavailable+c.UnderReplicated)
			}
		}
		for k := range slices {
			unavailable[k] += down[k]
			unhealthy[k] += hurt[k]
		}
	}
	return unavailable, unhealthy
}

// drawStrip draws the health of all tablets over time. Of a simulation it keeps to itself what is still to come.
func (m *Matrix) drawStrip(p *paint.Pen, in Instant) {
	const step = 2
	end, slices := max(1, in.Trace().End(), in.Now), int(m.strip.Dx()/step)
	if slices < 1 {
		return
	}
	if m.unhealthy == nil || m.stripEnd != end {
		m.unavailable, m.unhealthy = shares(in, slices, end)
		m.stripEnd = end
	}
	total := 0
	for _, table := range in.AllTablets().Tables() {
		total += table.Size
	}
	x := func(slice int) float32 { return m.strip.Min.X + float32(slice*step) }
	now := min(slices, int(int64(in.Now)*int64(slices)/int64(end)))
	shown := slices
	if !in.Wall {
		shown = now
	}
	p.Write(m.margin(m.strip.Min.Y, stripHigh), paint.Small(draw.Muted), "health over time", "over time", "time")
	p.List.Rect(m.strip, 3, draw.Style{Fill: draw.Solid(draw.Panel)})
	labelled := m.strip.Min.X - 100
	for first := 0; first < shown; {
		last := first + 1
		for last < shown && m.unhealthy[last] == m.unhealthy[first] && m.unavailable[last] == m.unavailable[first] {
			last++
		}
		box := draw.Box(x(first), m.strip.Min.Y, x(last)-x(first), stripHigh)
		m.drawShare(p, box, m.unhealthy[first], total, draw.Fade(draw.Alarm, 0.35))
		m.drawShare(p, box, m.unavailable[first], total, draw.Solid(draw.Alarm))
		if m.unhealthy[first] == 0 && box.Dx() > 70 {
			p.Write(box, paint.Centred(paint.Small(draw.Muted)), "healthy")
		}
		turns := first > 0 && (m.unhealthy[first] == 0) != (m.unhealthy[first-1] == 0)
		if label := draw.Box(box.Min.X-34, m.strip.Max.Y+1, 68, 16); turns && label.Min.X >= labelled && label.Max.X <= m.area.Max.X {
			begins := trace.Time(int64(first) * int64(end) / int64(slices))
			turned := turnAt(in, begins, end/trace.Time(slices))
			p.Write(label, paint.Centred(paint.Small(draw.Muted)), in.Clock(turned))
			labelled = label.Max.X
		}
		first = last
	}
	p.List.Rect(draw.Box(x(now)-1, m.strip.Min.Y-4, 2, stripHigh+6), 0, draw.Style{Fill: draw.Solid(draw.Text)})
}

// turnAt returns when, about the beginning of a slice, a table's health changed.
func turnAt(in Instant, begins, slice trace.Time) trace.Time {
	at := trace.Time(0)
	for _, table := range in.AllTablets().Tables() {
		c := table.At(in.Trace().At(begins + slice))
		if c.Since != trace.NoEvent {
			at = max(at, in.Trace().TimeOf(c.Since))
		}
	}
	return at
}

// drawShare fills a box from the bottom. A single tablet among thousands still shows.
func (m *Matrix) drawShare(p *paint.Pen, box draw.Rect, count, total int, color draw.Color) {
	if count > 0 {
		box.Min.Y = box.Max.Y - paint.Round(max(3, box.Dy()*min(1, float32(count)/float32(total))))
		p.List.Rect(box, 0, draw.Style{Fill: color})
	}
}
