package timeline

import (
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// markMisleading finds the failed calls of etcd's members that say nothing of how their peer is. Facts are in the
// order of time.
//
// A prober repeats its last error for some seconds after the stream to that peer is back. And when a member is
// removed, its peers close its streams, and run on.
func markMisleading(facts []Fact, c *roster.Roster) {
	const probeInterval = 5_000_000
	connected := map[Observation]int64{} // since when, if no stream has failed since
	removed := map[roster.NodeIndex]int64{}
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
		if f.Kind != text.Unreachable {
			continue
		}
		if f.Statement.Stream {
			delete(connected, link)
		}
		since, up := connected[link]
		repeatsOld := up && f.Statement.Probe && f.Raw-since < probeInterval
		at, wasRemoved := removed[f.Node]
		f.Misleading = repeatsOld || wasRemoved && max(at-f.Raw, f.Raw-at) < threshold.LinesAfterStop
	}
}
