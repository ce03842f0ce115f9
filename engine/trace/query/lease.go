package query

import "tabletop/engine/trace"

// Lease is the last one that a node has held as a leader.
type Lease struct {
	Term   uint64
	Length trace.Time
	Left   trace.Time // by the node's own clock; negative once it has run out
}

// Lease returns a node's last lease, false if it has had none.
func (s State) Lease(n trace.NodeID, g trace.GroupID, now trace.Time) (Lease, bool) {
	m := s.index.members[memberKey{n, g}]
	if m == nil {
		return Lease{}, false
	}
	lease, _ := m.leases.upTo(s.Event()).last()
	local := now + s.Clock(n, now).Ahead
	return Lease{Term: lease.Term, Length: lease.Length, Left: lease.Ends - local}, lease.Length > 0
}
