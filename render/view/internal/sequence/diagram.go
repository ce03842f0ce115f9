// Package sequence draws a race as a sequence diagram: a lane for each actor, the messages that led to the two racers, the
// dangerous interval as a bar, and the outcome. Time runs to the right, and down on a narrow stage.
//
// A diagram is made in three steps. [read] takes the content from the run, [newLayout] gives each lane and time its place,
// and a painter draws the shapes and then finds free room for each label.
package sequence

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// Diagram is what is to be drawn. If its race has no racers, that is only the handle and the plots.
type Diagram struct {
	Race query.Race
	// Alike are other runs of the same race. The diagram has their lanes too, so that no lane moves under the hand.
	Alike []query.Race
	// Length is that of the time axis. With 0 it is fitted to the race.
	Length trace.Time
	Handle *Handle // nil if nothing can be dragged
	Plots  []Plot
	// Undecided hides the times, the order and the outcome.
	Undecided bool
}

// Handle is the duration that the viewer drags.
type Handle struct {
	Label     string // stands before the value: "The client asks after"
	Value     trace.Time
	Positions []trace.Time // ascending
	// Moves is the event that follows the handle, and on whose lane it stands. With NoEvent the handle has its own row.
	Moves trace.EventID
}

// Plot is a figure at some values of the handle, on the diagram's time axis.
type Plot struct {
	Title  string
	Series []Series
}

// Series is one curve of a Plot.
type Series struct {
	Name   string // empty if the plot's title says it all
	Kind   SeriesKind
	Points []Point
}

// SeriesKind decides how a Series is drawn.
type SeriesKind uint8

// The kinds of series.
const (
	Harm     SeriesKind = iota // the share of bad runs
	Changed                    // the same with a change switched on
	Measured                   // on a real cluster; the points are not joined
	Cost
)

// Point is the figure at one value of the handle.
type Point struct {
	Value  trace.Time
	Height float32 // from 0 to 1
	Text   string
	// AfterGap says that the figure at the value before is not known, so no line leads here.
	AfterGap bool
}

// Track is where the handle can be dragged, for the page's own element above the canvas.
type Track struct {
	Box, Grip draw.Rect
	Down      bool      // time runs down
	Places    []float32 // of each position, as a share of the box's length
}

// Draw paints the diagram into an area, with no text smaller than leastText. The track is zero without a handle.
func (d *Diagram) Draw(list *draw.List, area draw.Rect, leastText float32) Track {
	content := read(d)
	p := painter{Diagram: d, content: content, layout: newLayout(d, content, area, leastText), list: list}
	p.paint()
	return p.track
}

// Share divides a stage between the cluster's picture and the diagram. A diagram with racers takes all of it. Any other stands
// to the right of the picture, or below it on a narrow stage.
func (d *Diagram) Share(stage draw.Rect, leastText float32) (picture, diagram draw.Rect) {
	const wideStage, shareOfPicture = 900, 0.46
	const handleAndAxis, perPlot = 5.6, 6 // in text sizes
	picture, diagram = stage, stage
	switch {
	case d.hasRacers():
		return draw.Rect{}, stage
	case stage.Dx() >= wideStage:
		diagram.Min.X += paint.Round(stage.Dx() * shareOfPicture)
		picture.Max.X = diagram.Min.X
	default:
		height := textSize(stage.Max, leastText) * (handleAndAxis + perPlot*float32(len(d.Plots)))
		diagram.Min.Y = stage.Max.Y - min(height, stage.Dy()*0.55)
		picture.Max.Y = diagram.Min.Y
	}
	return picture, diagram
}

func (d *Diagram) hasRacers() bool { return len(d.Race.Racers) == 2 }

// length returns that of the time axis.
func (d *Diagram) length() trace.Time {
	if d.Length > 0 {
		return d.Length
	}
	return Length(0, d.Race)
}

// Length returns that of an axis for some runs of a race, whose handle goes up to a time. It leaves out what happens so much
// later that the race itself would become too small to see.
func Length(handle trace.Time, races ...query.Race) trace.Time {
	const mostTimesLonger = 3
	longest := max(handle, 1)
	for _, race := range races {
		for _, racer := range race.Racers {
			after := racer.At - race.Began
			if racer.Happens() && (handle == 0 || after <= mostTimesLonger*handle) {
				longest = max(longest, after)
			}
		}
	}
	racers := longest
	for _, race := range races {
		for _, outcome := range race.Outcomes {
			if after := race.Trace.TimeOf(outcome.Event) - race.Began; 2*after <= 3*racers {
				longest = max(longest, after)
			}
		}
	}
	return longest + longest/6
}
