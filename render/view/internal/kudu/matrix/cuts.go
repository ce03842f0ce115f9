package matrix

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

func (in Instant) severed(a, b trace.NodeID) bool {
	return slices.ContainsFunc(in.Faults, func(f query.LinkFault) bool { return f.Severed && f.Links(a, b) })
}

// cutOff reports whether a server reaches no master, or no other tablet server.
func (in Instant) cutOff(server trace.NodeID) bool {
	if len(in.Faults) == 0 {
		return false
	}
	_, fromMasters := query.CutOff(in.Trace(), in.Faults, server)
	servers := in.NodesOf(trace.TabletServer)
	reaches := func(other trace.NodeID) bool { return other != server && !in.severed(server, other) }
	return fromMasters || len(servers) > 1 && !slices.ContainsFunc(servers, reaches)
}

// onlyCutOff reports whether a server runs, and is cut off.
func (in Instant) onlyCutOff(server trace.NodeID) bool {
	process, known := in.Process(server)
	return known && process == trace.Running && in.cutOff(server)
}

// applyCuts corrects a table's health for the cut links of a simulation, of which a tablet's status knows nothing.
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

// applyCuts counts only the replicas that the best connected voter reaches.
func (t *tablet) applyCuts(in Instant) {
	var best trace.NodeID
	var most, voters int
	for _, r := range t.Replicas {
		if !r.Voter {
			continue
		}
		voters++
		reached := 0
		for _, other := range t.Replicas {
			if other.Voter && other.Status == query.ReplicaRuns && !in.severed(r.Server, other.Server) {
				reached++
			}
		}
		if r.Status == query.ReplicaRuns && (reached > most || reached == most && !in.cutOff(r.Server)) {
			best, most = r.Server, reached
		}
	}
	t.Replicas = slices.Clone(t.Replicas)
	for i, r := range t.Replicas {
		if !r.Voter || r.Status != query.ReplicaRuns || !in.severed(best, r.Server) {
			continue
		}
		t.Replicas[i].Status, t.Health = query.ServerUnreached, query.UnderReplicated
		if most <= voters/2 {
			t.Health = query.Unavailable
		}
	}
}
