package intent

import (
	"errors"
	"math"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// Place is a position in a run: a Stop, a StopName, an Event or an Instant.
type Place interface{ isPlace() }

type (
	// Stop is the number of a stop, from 1. The start of the run is 0.
	Stop int
	// StopName is the name of a named stop.
	StopName string
	// Event is the number of an event, from 1. The start of the run is 0.
	Event int
	// Instant is a time on the run's clock.
	Instant trace.Time
)

func (Stop) isPlace()     {}
func (StopName) isPlace() {}
func (Event) isPlace()    {}
func (Instant) isPlace()  {}

// PlaceOf reads the fields of the intent "seek".
func PlaceOf(x protocol.Intent) (Place, error) {
	switch {
	case x.Step != nil:
		return Stop(*x.Step), nil
	case x.Event != nil:
		return Event(*x.Event), nil
	case x.AtUs != nil:
		return Instant(*x.AtUs), nil
	}
	return nil, errors.New("seek: at_us, step or event is missing")
}

// ParsePlace reads a place as a link has it, such as "8", "inbox", "e123" or "12.345s". It returns nil for any other text.
func ParsePlace(text string) Place {
	digits, isEvent := strings.CutPrefix(text, "e")
	if n, err := strconv.ParseUint(digits, 10, strconv.IntSize-1); err == nil && isEvent {
		return Event(n)
	} else if err == nil {
		return Stop(n)
	}
	if instant, ok := seconds(text); ok {
		return Instant(instant)
	}
	if scenes.IsStopName(text) {
		return StopName(text)
	}
	return nil
}

// seconds reads an instant such as 12.345s.
func seconds(text string) (trace.Time, bool) {
	const most = 1e12 // Any number of seconds up to this fits a trace.Time as microseconds.
	digits, hasUnit := strings.CutSuffix(text, "s")
	n, err := strconv.ParseFloat(digits, 64)
	isDecimal := err == nil && strings.Trim(digits, "0123456789.") == ""
	if !hasUnit || !isDecimal || n > most {
		return 0, false
	}
	return trace.Time(math.Round(n * 1e6)), true
}
