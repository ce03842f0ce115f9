package intent

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/scenes"
)

// Position is a point in a run: a StopNumber, a StopName, an Event or an Instant.
type Position interface{ isPosition() }

type (
	// StopNumber is the number of a stop, from 1. The start of the run is 0.
	StopNumber int
	// StopName is the name of a named stop.
	StopName string
	// Event is the number of an event, from 1. The start of the run is 0.
	Event int
	// Instant is a time on the run's clock.
	Instant trace.Time
)

func (StopNumber) isPosition() {}
func (StopName) isPosition()   {}
func (Event) isPosition()      {}
func (Instant) isPosition()    {}

// Target is how an intent names a position.
type Target struct {
	Stop  *StopNumber `json:"step"` // the number that the page shows
	Event *Event      `json:"event"`
	At    *Instant    `json:"at_us"`
}

// Position returns nil if no field is set.
func (t Target) Position() Position {
	switch {
	case t.Stop != nil:
		return *t.Stop
	case t.Event != nil:
		return *t.Event
	case t.At != nil:
		return *t.At
	}
	return nil
}

// ParsePosition reads a position as a link has it, such as "8", "inbox", "e123" or "12.345s". It returns nil for any other text.
func ParsePosition(text string) Position {
	digits, isEvent := strings.CutPrefix(text, "e")
	if n, err := strconv.ParseUint(digits, 10, strconv.IntSize-1); err == nil && isEvent {
		return Event(n)
	} else if err == nil {
		return StopNumber(n)
	}
	if instant, ok := seconds(text); ok {
		return Instant(instant)
	}
	if scenes.IsStopName(text) {
		return StopName(text)
	}
	return nil
}

// FormatPosition is the reverse of ParsePosition.
func FormatPosition(at Position) string {
	switch at := at.(type) {
	case nil:
		return ""
	case Event:
		return "e" + strconv.Itoa(int(at))
	case Instant:
		return fmt.Sprintf("%d.%06ds", at/1e6, at%1e6)
	}
	return fmt.Sprint(at)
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
