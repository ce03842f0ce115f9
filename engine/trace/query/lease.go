package query

import "tabletop/engine/trace"

// Lease is the last lease that a node held as a leader.
type Lease struct {
	Term   uint64
	Length trace.Time
	Left   trace.Time // Left is the remaining time by the node's own clock. It is negative once the lease has run out.
}

// Lease returns a node's last lease. It returns false if the node has none.
func (s State) Lease(n trace.NodeID, g trace.GroupID, now trace.Time) (Lease, bool) {
	m := s.index.members[memberKey{n, g}]
	if m == nil {
		return Lease{}, false
	}
	lease, _ := lastVersion(versionsUpTo(m.leases, s.Event()))
	local := now + s.Clock(n, now).Ahead
	return Lease{Term: lease.Term, Length: lease.Length, Left: lease.Ends - local}, lease.Length > 0
}
