package view

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

// Brief is the picture of runs that are compared. Of a raft group or a ring it draws only what one of their stops is
// about, on all sides alike, so that what differs stands in the same place. A Kudu cluster is drawn as it always is.
type Brief struct {
	subjects []query.Subject
	nodes    []trace.NodeID // that the stops name
}

// NewBrief returns the brief picture of some stops.
func NewBrief(stops ...query.Focus) *Brief {
	b := &Brief{}
	for _, f := range stops {
		b.subjects = append(b.subjects, f.Subjects...)
		b.nodes = append(b.nodes, f.Nodes[:min(1, len(f.Nodes))]...)
		for _, s := range f.Subjects {
			b.nodes = append(b.nodes, s.Node, s.Peer)
		}
	}
	return b
}

func (b *Brief) aboutLink() bool {
	return slices.ContainsFunc(b.subjects, func(s query.Subject) bool { return s.Kind == query.LinkSubject })
}
