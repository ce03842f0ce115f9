package group

import (
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/coordination"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/part"
	"tabletop/render/view/internal/pictures/shared/annotation"
	"tabletop/render/view/internal/text/eventtext"
)

// pointAtCoordinator draws an arrow from the client of a ring's request to the node that it asked.
func (g *painter) pointAtCoordinator() {
	request := g.Frame.Coordinated
	if !request.IsShown() || !g.Frame.OnStage(request.Client) || !g.Frame.OnStage(request.Coordinator) {
		return
	}
	hasOwnArrow := func(m viewmodel.Message) bool { return m.OfClient && !m.Faint }
	if !slices.ContainsFunc(g.Frame.Messages, hasOwnArrow) {
		g.traffic.PlanArrow(g.Routes.Router.Way(request.Client, request.Coordinator, false), part.Quiet)
	}
}

// workloadWords returns the text beside a client that runs a workload.
func (g *painter) workloadWords(c *viewmodel.Client) string {
	request := g.Frame.Coordinated
	if request == nil || request.Client != c.ID || len(request.Avoided) == 0 {
		return eventtext.KeepsWorking
	}
	var names []string
	for _, id := range sorting.Sorted(slices.Values(request.Avoided)) {
		names = append(names, eventtext.Name(g.Frame.Trace(), id))
	}
	return "avoids " + strings.Join(names, ", ")
}

// hintAnnotations says how many writes a node keeps for others.
func (g *painter) hintAnnotations(n *viewmodel.Node, all []coordination.Hints) []annotation.Annotation {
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
