package matrix

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

func (in Instant) cutOff(server trace.NodeID) bool { return in.Faults.CutOff(in.State, server) }

// onlyCutOff reports whether a server is cut off, but its process is running.
func (in Instant) onlyCutOff(server trace.NodeID) bool {
	process, known := in.Process(server)
	return known && process == trace.Running && in.cutOff(server)
}

// applyCuts recomputes the health of a table and its tablets to account for the links that are cut in a simulation. The
// statuses read from the trace do not consider cut links.
func (t *table) applyCuts(in Instant) {
	t.counts.Unavailable, t.counts.UnderReplicated = 0, 0
	for i := range t.tablets {
		t.tablets[i].applyCuts(in)
		switch t.tablets[i].Health {
		case query.Unavailable:
			t.counts.Unavailable++
		case query.UnderReplicated:
			t.counts.UnderReplicated++
		}
	}
}

// applyCuts marks the replicas that are out of touch with the tablet's leader as unreached, and lowers the tablet's
// health. The leader's view counts, because the leader decides on evictions. If no leader reaches a majority, the view
// of the best connected voter is used.
func (t *tablet) applyCuts(in Instant) {
	var best trace.NodeID
	var most, voters int
	for _, r := range t.Replicas {
		if !r.Voter {
			continue
		}
		voters++
		reached := t.votersInTouch(in, r.Server)
		if r.Status == query.ReplicaRuns && (reached > most || reached == most && !in.cutOff(r.Server)) {
			best, most = r.Server, reached
		}
	}
	if leader := t.Leader(); leader != 0 && t.votersInTouch(in, leader) > voters/2 {
		best = leader
	}
	t.Replicas = slices.Clone(t.Replicas)
	for i, r := range t.Replicas {
		if !r.Voter || r.Status != query.ReplicaRuns || in.Faults.InTouch(best, r.Server) {
			continue
		}
		t.Replicas[i].Status, t.Health = query.ServerUnreached, query.UnderReplicated
		if most <= voters/2 {
			t.Health = query.Unavailable
		}
	}
}

// votersInTouch counts the running voters that a server is in touch with, including itself.
func (t tablet) votersInTouch(in Instant, server trace.NodeID) (count int) {
	for _, r := range t.Replicas {
		if r.Voter && r.Status == query.ReplicaRuns && in.Faults.InTouch(server, r.Server) {
			count++
		}
	}
	return count
}

// outOfTouch reports whether a server's replica of the tablet is running but counts as lost, because a cut link
// separates it from the other replicas. It is always false for imported logs.
func (t tablet) outOfTouch(in Instant, server trace.NodeID) bool {
	isUnreached := func(r query.TabletReplica) bool { return r.Server == server && r.Status == query.ServerUnreached }
	return !in.Logged() && slices.ContainsFunc(t.Replicas, isUnreached)
}
