package protocol

import (
	"tabletop/engine/trace"
)

// EventNumber counts events as the page does: the first one is 1, and 0 is the start.
func EventNumber(e trace.EventID) int { return int(e) + 1 }

// EventID returns the event that has a number on the page.
func EventID(number int) trace.EventID { return trace.EventID(number - 1) }
