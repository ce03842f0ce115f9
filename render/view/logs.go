package view

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/render/draw"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/pictures"
	"tabletop/render/view/internal/pictures/chart"
)

// This file supplies the chronicle in a trace's header to the picture, and adds the chart and the lines below it.

// keptLogs is the decoded chronicle of a trace, with what holds for all of its time.
type keptLogs struct {
	of    *trace.Trace
	read  *viewmodel.Logs
	lanes []chronicle.Lane
}

// logs returns the chronicle that the picture is drawn from, or nil if it is drawn from the trace's events alone.
func (m *Model) logs() *viewmodel.Logs {
	t, k := m.Cursor.Trace(), &m.memory().logs
	isOwnView := m.FromEvents || m.lens() || m.Opened != 0 && m.AllMessages
	if len(t.Header.Chronicles) == 0 || isOwnView {
		return nil
	}
	if k.of == t {
		return k.read
	}
	if *k = (keptLogs{of: t, read: viewmodel.ReadLogs(t)}); k.read != nil {
		k.lanes = chart.Fold(k.read.Chronicle)
	}
	return k.read
}

// hasChart reports whether a chart stands below the picture. With all messages shown, the lanes take its place.
func hasChart(r *viewmodel.Request) bool { return r.Logs != nil && !r.AllMessages }

func scaleOfLogs(r *viewmodel.Request, stage pictures.Stage) float32 {
	const width, leastWidth, height, withChart = 880, 580, 260, 320
	if !hasChart(r) {
		return stage.Fit(width, height)
	}
	return stage.Enlarge(stage.Fit(width, withChart), r.LeastLabel, leastWidth)
}

// placeChart puts the chart at the bottom of an area, and returns the rest.
func (m *Model) placeChart(l *Layout, area draw.Rect) draw.Rect {
	const gap = 6
	leastAbove := float32(215)
	if l.Size.X <= paint.PhoneWidth { // Its cards are narrow, and so need more height.
		leastAbove = 240
	}
	l.chart = chart.Place(m.logs().Chronicle, m.kept.logs.lanes, area, leastAbove)
	area.Max.Y = l.chart.Box.Min.Y - gap
	return area
}

// Logs is what a page shows around the picture of logs.
type Logs struct {
	// Track is the part of the chart across which the cursor is dragged. Its edges are at the times From and To.
	Track    draw.Rect
	From, To trace.Time
	// Description says in a sentence how the cluster stands.
	Description string
	// Lines are the last few lines, in order of time. Lit is the index of the one behind the picture's motion, or -1.
	Lines []trace.LogLine
	Lit   int
}

// Logs returns what belongs around the picture, with up to mostLines lines. It returns nil unless the picture is drawn from
// a chronicle.
func (m *Model) Logs(layout Layout, mostLines int) *Logs {
	r := m.request()
	if layout.chart == nil || r.Logs == nil {
		return nil
	}
	now, offset := r.Moment(), r.Logs.Offset
	out := &Logs{Track: layout.chart.Track, From: offset, To: offset + now.End, Description: now.Description(), Lit: -1}
	// The lines of the events in the picture come before any others.
	var chosen []int
	choose := func(i int) {
		if len(chosen) < mostLines && now.Events[i].Line != nil && !slices.Contains(chosen, i) {
			chosen = append(chosen, i)
		}
	}
	for _, shown := range slices.Backward(r.Lines()) {
		choose(shown.Index)
	}
	lit, next := -1, now.Happened()
	if len(chosen) > 0 {
		lit, next = chosen[0], chosen[0]
	}
	for i := next - 1; i >= 0; i-- {
		choose(i)
	}
	sorting.Sort(chosen)
	for _, i := range chosen {
		out.Lines = append(out.Lines, *now.Events[i].Line)
	}
	out.Lit = slices.Index(chosen, lit)
	return out
}
