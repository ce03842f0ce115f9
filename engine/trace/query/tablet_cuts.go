package query

import (
	"slices"

	"tabletop/engine/trace"
)

// AcrossCuts returns the statuses of a simulated tablet, with a health that also takes cut links into account. A voter
// then counts as running only if it can reach the best-connected voter. This matches the health that logs show, because
// in logs a server that is cut off looks like one that is down.
func (h *TabletHistory) AcrossCuts(t *trace.Trace) []TabletStatus {
	changes := slices.Clone(t.Commands())
	if len(changes) == 0 {
		return h.Statuses
	}
	for _, status := range h.Statuses {
		changes = append(changes, status.Since)
	}
	slices.Sort(changes)
	var all []TabletStatus
	for _, event := range slices.Compact(changes) {
		status, exists := h.At(event)
		if exists {
			status.Health = max(status.Health, status.healthAcross(LinkFaults(t, event)))
		}
		status.Since = event
		all = append(all, status)
	}
	return all
}

// healthAcross returns the tablet's health if only those voters count that the best-connected voter can reach.
func (s TabletStatus) healthAcross(faults []LinkFault) Health {
	isAbsent := func(r TabletReplica) bool { return !r.Voter || r.Status != ReplicaRuns }
	running := slices.DeleteFunc(slices.Clone(s.Replicas), isAbsent)
	mostReached := 0
	for _, from := range running {
		reached := 0
		for _, to := range running {
			isCut := func(f LinkFault) bool { return f.Severed && f.Links(from.Server, to.Server) }
			if !slices.ContainsFunc(faults, isCut) {
				reached++
			}
		}
		mostReached = max(mostReached, reached)
	}
	_, voters := s.Voters()
	switch {
	case mostReached == len(running):
		return Healthy
	case 2*mostReached <= voters:
		return Unavailable
	}
	return UnderReplicated
}
