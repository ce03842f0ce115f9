package vocab

import "tabletop/engine/trace"

// Lease is an annotation that describes a leader's lease. Until the leader's own clock reaches Ends, the leader may
// answer reads without asking its followers. Length is 0 while the leader has no lease.
type Lease struct {
	Term         uint64
	Ends, Length trace.Time
}
