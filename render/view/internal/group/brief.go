package group

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/view/internal/annotation"
	"tabletop/render/view/internal/depict"
	"tabletop/render/view/internal/eventtext"
	"tabletop/render/view/internal/grouplayout"
	"tabletop/render/view/internal/viewmodel"
)

// writeBriefly writes the labels beside the nodes in the simplified picture for comparing runs side by side. Of a
// node's state, it shows only what any of the compared stops highlights.
func (g *Picture) writeBriefly() {
	for i := range g.Frame.Nodes {
		n, spot := &g.Frame.Nodes[i], g.Plan.Spot(g.Frame.Nodes[i].ID)
		about := summarize(g.states, g.Compared, n.ID, spot.Status.Dx())
		annotation.Set(g.pen, spot.Status, spot.Align, slices.Concat(briefFault(n), about, g.briefAnnotations(n, len(about) > 0)))
	}
	aboutOutcome := func(s query.Subject) bool {
		return s.Kind != query.MessageSubject && s.Kind != query.NodeSubject && s.Kind != query.LinkSubject
	}
	if g.Plan.Kind == grouplayout.Ring && slices.ContainsFunc(g.Compared, aboutOutcome) {
		g.states.DrawVerdict()
	}
}

func briefFault(n *viewmodel.Node) []annotation.Annotation {
	if !n.Started {
		return []annotation.Annotation{muted(eventtext.Unstarted(n))}
	}
	if trouble, isAway := depict.Trouble(n); isAway {
		return []annotation.Annotation{annotation.Of(trouble)}
	}
	return nil
}

// briefAnnotations returns labels for a node in the simplified picture for comparing runs. They name the faults of the
// node's clock and disk. For a highlighted node, they add the lesson author's words, and either the node's lease or its
// role. The role is left out if the author gave words or hasSummary is true.
func (g *Picture) briefAnnotations(n *viewmodel.Node, hasSummary bool) []annotation.Annotation {
	f := g.Frame
	if !n.Started || n.Process == trace.Crashed {
		return nil
	}
	all := append(clockAnnotation(n), diskAnnotation(n)...)
	isSubject := func(s query.Subject) bool { return s.Kind == query.NodeSubject && s.Node == n.ID }
	if i := slices.IndexFunc(f.Subjects(), isSubject); i >= 0 && f.Subjects()[i].Words != "" {
		all, hasSummary = append(all, strong(f.Subjects()[i].Words)), true
	}
	if !g.focuses(n) && !slices.ContainsFunc(g.Compared, isSubject) {
		return all
	}
	if lease, ok := f.State.Lease(n.ID, f.Group, f.Now()); ok && (n.Leads() || lease.Left <= 0) {
		return append(all, leaseFigure(g.pen, lease, g.Plan.Spot(n.ID).Status.Dx()))
	}
	if !hasSummary && n.Raft != nil {
		all = append(all, roleAnnotations(n)...)
	}
	return all
}
