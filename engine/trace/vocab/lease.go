package vocab

import "tabletop/engine/trace"

// Lease annotates a leader that may answer reads without asking its followers until Ends, by its own clock. Length is 0
// while the leader has no lease.
type Lease struct {
	Term         uint64
	Ends, Length trace.Time
}
