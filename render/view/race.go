package view

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/view/internal/sequence"
)

type (
	// RaceDiagram draws a race as a sequence diagram, and describes it in sentences.
	RaceDiagram = sequence.Diagram
	// RaceHandle is the duration that a viewer drags in a RaceDiagram.
	RaceHandle = sequence.Handle
	// RaceTrack is where a RaceHandle was drawn.
	RaceTrack = sequence.Track
	// RacePlot plots measurements against the values of a RaceHandle.
	RacePlot = sequence.Plot
	// RaceSeries is one curve of a RacePlot.
	RaceSeries = sequence.Series
	// RacePoint is one point of a RaceSeries.
	RacePoint = sequence.Point
)

// These are the kinds of RaceSeries.
const (
	HarmSeries     = sequence.Harm
	ChangedSeries  = sequence.Changed
	MeasuredSeries = sequence.Measured
	CostSeries     = sequence.Cost
)

// RaceLength returns the length of a time axis that fits all the given runs of a race. Handle is the largest duration
// that the viewer can drag to.
func RaceLength(handle trace.Time, races ...query.Race) trace.Time {
	return sequence.Length(handle, races...)
}
