package scenes

import (
	"sort"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

// leaseEnd finds when a node's lease first expires by the node's own clock, searching from the cursor on. No event
// marks the expiry, so leaseEnd returns the first event after it and its exact time. It returns NoEvent if the lease
// outlasts the run. Only a run with Options.Details records leases.
func leaseEnd(c *trace.Cursor, node trace.NodeID, group trace.GroupID, from trace.Time) (trace.EventID, trace.Time) {
	var index query.Index
	t := c.Trace()
	for next := c.Event() + 1; int(next) < len(t.Events) && node != 0; next++ {
		c.Seek(next - 1)
		state, to := index.At(c), t.TimeOf(next)
		isOver := func(at trace.Time) bool {
			lease, held := state.Lease(node, group, at)
			return held && lease.Left <= 0
		}
		if isOver(to) {
			lasts := sort.Search(int(to-from), func(d int) bool { return isOver(from + trace.Time(d)) })
			return next, from + trace.Time(lasts)
		}
		from = to
	}
	return trace.NoEvent, 0
}
