package kudu

import (
	"strconv"

	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
)

// Measures of a tablet server's report.
const ReportWidth, ReportHeight, reportSlant = 34, 18, 7

// DrawReport draws a report of some tablets: a parallelogram, hollow when it is empty.
func DrawReport(p *paint.Pen, at draw.Point, tablets int, opacity float32) {
	p.Marks.Add(legend.Report)
	line := draw.Fade(draw.Text, opacity)
	fill := line
	if tablets == 0 {
		fill = draw.Solid(draw.Background)
	}
	const w, h = ReportWidth / 2, ReportHeight / 2
	p.List.Polygon(draw.Style{Fill: fill, Stroke: line, Width: paint.StrokeChip}, at.Add(-w+reportSlant, -h), at.Add(w, -h),
		at.Add(w-reportSlant, h), at.Add(-w, h))
}

// DrawReportCount writes into a report how many tablets it tells of, if that is known.
func DrawReportCount(p *paint.Pen, at draw.Point, tablets int, opacity float32) {
	ink := draw.Solid(draw.Background)
	if tablets == 0 {
		ink = draw.Fade(draw.Text, opacity)
	}
	if tablets >= 0 {
		p.List.Text(at.Add(0, 4), strconv.Itoa(tablets), draw.TextStyle{Font: draw.MonoSemi, Size: paint.SizeSmall, Align: draw.Center, Color: ink})
	}
}
