package slide

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view"
)

// Frame draws the plot beside the picture of the chosen run. To get that layout, it draws a Sequence slide whose
// diagram has only plots.
func (c *Curve) Frame() *draw.List {
	handle := &view.RaceHandle{Label: c.Label, Moves: trace.NoEvent}
	shares := view.RaceSeries{Kind: view.HarmSeries}
	measured := view.RaceSeries{Kind: view.MeasuredSeries, Name: "measured"}
	costs := view.RaceSeries{Kind: view.CostSeries}
	for i, bar := range c.Bars {
		// Ignore the error: a value that is not a duration is plotted at 0.
		at, _ := trace.ParseDuration(strings.ReplaceAll(bar.Value, " ", ""))
		handle.Positions = append(handle.Positions, at)
		shares.Points = append(shares.Points, sharePoint(at, bar.Bad, bar.Runs, strconv.Itoa(bar.Bad)))
		if bar.RealRuns > 0 {
			text := fmt.Sprintf("%d of %d", bar.RealBad, bar.RealRuns)
			measured.Points = append(measured.Points, sharePoint(at, bar.RealBad, bar.RealRuns, text))
		}
		if i < len(c.Costs) && c.Costs[i] > 0 {
			point := sharePoint(at, int(c.Costs[i]), int(slices.Max(c.Costs)), trace.Duration(c.Costs[i]))
			point.AfterGap = i > 0 && c.Costs[i-1] == 0
			costs.Points = append(costs.Points, point)
		}
	}
	handle.Value = handle.Positions[c.Chosen]

	s := Sequence{Title: c.Race.line(), Still: c.Still, Words: c.Words}
	s.Diagram = view.RaceDiagram{Handle: handle, Length: view.RaceLength(slices.Max(handle.Positions))}
	s.Diagram.Plots = []view.RacePlot{{Title: c.Heading, Series: []view.RaceSeries{shares}}}
	if len(measured.Points) > 0 {
		s.Diagram.Plots[0].Series = append(s.Diagram.Plots[0].Series, measured)
	}
	if c.CostName != "" {
		s.Diagram.Plots = append(s.Diagram.Plots, view.RacePlot{Title: c.CostName, Series: []view.RaceSeries{costs}})
	}
	return s.Frame()
}

func sharePoint(at trace.Time, part, whole int, text string) view.RacePoint {
	return view.RacePoint{Value: at, Height: float32(part) / float32(max(1, whole)), Text: text}
}
