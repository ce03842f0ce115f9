package protocol

import (
	"tabletop/engine/trace"
)

// EventNumber converts an event's id to its number on the page, where 1 is the first event and 0 is the start of the
// run.
func EventNumber(e trace.EventID) int { return int(e) + 1 }

// EventID returns the event that has a number on the page.
func EventID(number int) trace.EventID { return trace.EventID(number - 1) }
