package intent

import (
	"errors"

	"tabletop/engine/trace"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// Place is a position in a run: a Stop, a StopName, a StopPosition, an Event or an Instant.
type Place interface{ isPlace() }

type (
	// Stop is the number of a stop, from 1. The start of the run is 0.
	Stop int
	// StopName is the name of a stop that has no number.
	StopName string
	// StopPosition counts all stops from 1, including the named ones. Positions change between releases, so links never
	// use them.
	StopPosition int
	// Event is the number of an event, from 1. The start of the run is 0.
	Event int
	// Instant is a time on the run's clock.
	Instant trace.Time
)

func (Stop) isPlace()         {}
func (StopName) isPlace()     {}
func (StopPosition) isPlace() {}
func (Event) isPlace()        {}
func (Instant) isPlace()      {}

// Position converts a stop's number to its position in a run. Nothing else in the page's code does.
func (s Stop) Position(run *scenes.Run) StopPosition { return StopPosition(run.StopPosition(int(s))) }

// Number converts a stop's position in a run to its number. A named stop gets that of the last numbered stop before it.
func (p StopPosition) Number(run *scenes.Run) Stop { return Stop(run.StopNumber(int(p))) }

// PositionOf returns the position of the stop that an intent names, 0 for none. The page itself names stops by position,
// and scripts name them by number.
func PositionOf(x protocol.Intent, run *scenes.Run) StopPosition {
	switch {
	case x.Step == nil:
		return 0
	case x.ByPosition:
		return StopPosition(*x.Step)
	}
	return Stop(*x.Step).Position(run)
}

// PlaceOf reads the fields of the intent "seek".
func PlaceOf(x protocol.Intent) (Place, error) {
	switch {
	case x.Step != nil && x.ByPosition:
		return StopPosition(*x.Step), nil
	case x.Step != nil:
		return Stop(*x.Step), nil
	case x.Event != nil:
		return Event(*x.Event), nil
	case x.AtUs != nil:
		return Instant(*x.AtUs), nil
	}
	return nil, errors.New("seek: at_us, step or event is missing")
}
