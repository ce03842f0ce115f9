package timeline

import (
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// markMisleading sets Misleading on failed etcd calls that say nothing about the peer's health. The facts must be
// sorted by time.
//
// There are two cases. First, etcd's prober repeats its last error for some seconds after the connection is back:
//
//	"msg":"prober detected unhealthy status", … "error":"dial tcp 192.0.2.3:2380: i/o timeout"
//
// Second, healthy peers close their streams to a member that was removed from the cluster. That member logs:
//
//	"msg":"server error","error":"the member has been permanently removed from the cluster"
//
// The peers report those closed streams as failures too, just after they have recorded the removal.
func markMisleading(facts []Fact, c *roster.Roster) {
	const probeInterval = 5_000_000
	connected := map[Observation]int64{} // For each link that is currently up, this holds the time when it came up.
	removed := map[roster.NodeIndex]int64{}
	dropped := map[Observation]int64{}
	for i := range facts {
		if f := &facts[i]; f.Statement.Reason == text.ReasonExpelled {
			removed[f.Node] = f.Raw
		}
	}
	for i := range facts {
		f := &facts[i]
		if f.Peer == roster.None || !c.Nodes[f.Node].Profile.PeerStreams {
			continue
		}
		link := Observation{By: f.Node, Of: f.Peer}
		if f.Kind == text.PeerUp {
			connected[link] = f.Raw
		}
		if f.Statement.Reason == text.ReasonMemberRemoved {
			dropped[link] = f.Raw
		}
		if f.Kind != text.Unreachable {
			continue
		}
		if f.Statement.Stream {
			delete(connected, link)
		}
		since, up := connected[link]
		repeatsOld := up && f.Statement.Probe && f.Raw-since < probeInterval
		at, wasRemoved := removed[f.Node]
		if !wasRemoved {
			at, wasRemoved = dropped[link]
		}
		closedByRemoval := wasRemoved && max(at-f.Raw, f.Raw-at) < threshold.LinesAfterStop
		f.Misleading = repeatsOld || closedByRemoval
	}
}
