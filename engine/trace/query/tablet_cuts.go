package query

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/quorum"
)

// AcrossCuts returns the statuses of a simulated tablet, with a health that also takes cut links into account. A voter
// then counts as running only if it can reach the best-connected voter, and is not out of reach of the masters and a
// client. This matches the health that logs show, because in logs a server that is cut off looks like one that is down.
func (h *TabletHistory) AcrossCuts(t *trace.Trace) []TabletStatus {
	changes := slices.Clone(t.Commands())
	if len(changes) == 0 {
		return h.Statuses
	}
	for _, status := range h.Statuses {
		changes = append(changes, status.Since)
	}
	sorting.Sort(changes)
	var all []TabletStatus
	for _, event := range slices.Compact(changes) {
		status, exists := h.At(event)
		if exists {
			faults := LinkFaults(t, event)
			status.Health = max(status.Health, status.HealthAcross(faults, outOfReach(t, faults)))
		}
		status.Since = event
		all = append(all, status)
	}
	return all
}

// outOfReach returns the nodes that a partition or an isolation separates from most of the masters, and that a client
// cannot reach either. A tablet goes on serving the clients that reach it, even without a master.
func outOfReach(t *trace.Trace, faults []LinkFault) (all []trace.NodeID) {
	var masters []trace.NodeID
	for i, n := range t.Nodes() {
		if n.Kind == trace.Master {
			masters = append(masters, trace.NodeID(i+1))
		}
	}
	for i := range t.Nodes() {
		node, lost := trace.NodeID(i+1), 0
		for _, master := range masters {
			// The server must be the one that the command cut off. Tablets keep working if only masters are.
			separates := func(f LinkFault) bool { return (f.Wall || f.AroundNode) && f.A == node && f.B == master }
			if slices.ContainsFunc(faults, separates) {
				lost++
			}
		}
		cutsClient := func(f LinkFault) bool {
			isOfClient := t.Node(f.A).Kind == trace.Client || t.Node(f.B).Kind == trace.Client
			return f.Severed && isOfClient && (f.A == node || f.B == node)
		}
		if 2*lost > len(masters) && slices.ContainsFunc(faults, cutsClient) {
			all = append(all, node)
		}
	}
	return all
}

// HealthAcross returns the tablet's health if only those voters count that the best-connected voter can reach. Voters
// on the servers in cutOff never count. Only links that are cut both ways matter, since scenes rely on that.
func (s TabletStatus) HealthAcross(faults []LinkFault, cutOff []trace.NodeID) Health {
	running := 0
	group := quorum.Group{Blocked: func(a, b trace.NodeID) bool {
		return slices.ContainsFunc(faults, func(f LinkFault) bool { return f.Severed && f.Links(a, b) })
	}}
	_, group.Voters = s.Voters()
	for _, r := range s.Replicas {
		if !r.Voter || r.Status != ReplicaRuns {
			continue
		}
		running++
		if !slices.Contains(cutOff, r.Server) {
			group.Running = append(group.Running, r.Server)
		}
	}
	switch status := group.Status(); {
	case len(status.Working) == running:
		return Healthy
	case status.Verdict == quorum.NoMajority:
		return Unavailable
	}
	return UnderReplicated
}
