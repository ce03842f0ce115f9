package analyze

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/internal/logfile"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// handovers tells when a leader of etcd was told to hand its place to another member. One that stops does so by itself.
func (j *pass) handovers(n roster.NodeIndex) {
	stops := j.indexes[n].stops
	for _, i := range j.byNode[n] {
		f := &j.facts[i]
		if f.Statement.Reason != text.ReasonTransferEnded {
			continue
		}
		if i, _ := slices.BinarySearch(stops, f.At-threshold.ShutdownTime); i < len(stops) && stops[i] <= f.At {
			continue
		}
		v := draft{kind: check.Handover, from: f.At, to: f.At, nodes: []roster.NodeIndex{n}, refs: []logfile.Ref{f.Ref}, text: j.name(n) + " failed to hand its place as leader to another member"}
		if f.Peer != roster.None {
			v.nodes, v.text = append(v.nodes, f.Peer), j.name(n)+" handed its place as leader to "+j.name(f.Peer)+", as it was told to"
		}
		j.add(v)
	}
}
