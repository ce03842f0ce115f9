package vocab

import "tabletop/engine/trace"

// Lease annotates a leader that may answer reads alone until a time of its own clock. Length is 0 while it has none.
type Lease struct {
	Term         uint64
	Ends, Length trace.Time
}
