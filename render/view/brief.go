package view

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

// Brief selects the simplified picture for runs that are compared side by side. For a raft group or a ring, each side
// draws only what any of the compared stops highlights, so that differences appear in the same place. A Kudu cluster is
// always drawn in full.
type Brief struct {
	subjects []query.Subject
	nodes    []trace.NodeID // nodes are the nodes that the compared stops name.
}

// NewBrief returns the Brief for a side-by-side comparison. Each argument says what one of the compared stops
// highlights.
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
