package group

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/internal/coordination"
	"tabletop/render/draw"
	"tabletop/render/view/internal/annotation"
	"tabletop/render/view/internal/eventtext"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/route"
	"tabletop/render/view/internal/viewmodel"
)

// pointAtCoordinator draws an arrow from the client of a ring's request to the node that it asked.
func (g *Picture) pointAtCoordinator() {
	request := g.Frame.Coordinated
	if !request.IsShown() || !g.Frame.OnStage(request.Client) || !g.Frame.OnStage(request.Coordinator) {
		return
	}
	hasOwnArrow := func(m viewmodel.Message) bool { return m.OfClient && !m.Faint }
	if !slices.ContainsFunc(g.Frame.Messages, hasOwnArrow) {
		g.traffic.DrawArrow(g.wayIntoRing(request.Client, request.Coordinator), draw.Muted)
	}
}

// wayIntoRing leads from a client on the left through the gap between the last and the first member, because a straight
// line would cross the state that is written outside the ring.
func (g *Picture) wayIntoRing(client, member trace.NodeID) route.Way {
	from, to := g.Plan.Spot(client), g.Plan.Spot(member)
	// The wall of a network cut runs through the middle of the gap, so keep to the member's side of it.
	gap := g.Plan.OnRing(-0.38)
	if to.At.Y > g.Plan.Middle.Y && len(g.Plan.Members) == 4 {
		gap = g.Plan.OnRing(-0.6)
	}
	isBesideRing := from.Box.Max.X < g.Plan.Walls.Min.X
	if g.Plan.Compact || !isBesideRing || len(g.Plan.Members) < 4 {
		return g.Plan.Ways().Way(client, member, false)
	}
	tip := paint.Between(to.At, gap, (to.Radius+3)/paint.Distance(to.At, gap))
	return route.Way{{X: from.Box.Max.X + 4, Y: from.At.Y}, {X: from.Box.Max.X + 60, Y: gap.Y}, gap, tip}
}

// workloadWords returns the text beside a client that runs a workload.
func (g *Picture) workloadWords(c *viewmodel.Client) string {
	request := g.Frame.Coordinated
	if request == nil || request.Client != c.ID || len(request.Avoided) == 0 {
		return eventtext.KeepsWorking
	}
	var names []string
	for _, id := range slices.Sorted(slices.Values(request.Avoided)) {
		names = append(names, eventtext.Name(g.Frame.Trace(), id))
	}
	return "avoids " + strings.Join(names, ", ")
}

// hintAnnotations says how many writes a node keeps for others.
func (g *Picture) hintAnnotations(n *viewmodel.Node, all []coordination.Hints) []annotation.Annotation {
	var replicas []string
	count := 0
	for _, hints := range all {
		if hints.Holder == n.ID {
			count += hints.Count
			replicas = append(replicas, eventtext.Name(g.Frame.Trace(), hints.Replica))
		}
	}
	if count == 0 {
		return nil
	}
	kept := muted(trace.Counted(count, "hint") + " for " + strings.Join(replicas, ", "))
	kept.Shorter = []string{trace.Counted(count, "hint")}
	return []annotation.Annotation{kept}
}
