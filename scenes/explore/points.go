package explore

import (
	"slices"
	"strings"

	"tabletop/assets/prose"
	"tabletop/engine/trace"
	"tabletop/scenes/internal/search"
)

// mostPoints is the maximum number of lines "point" below one stop.
const mostPoints = 6

// client returns the client that sends the search's requests, or 0 if the cluster has no client.
func (o *observer) client() trace.NodeID {
	return trace.NodeID(1 + slices.IndexFunc(o.record().Nodes(), func(n trace.Node) bool { return n.Kind == trace.Client }))
}

// unreachable returns the servers that the client cannot reach now. A search's faults name only servers, but "isolate"
// also cuts the server's link to the client.
func (o *observer) unreachable() (servers []trace.NodeID) {
	client := o.client()
	for i, n := range o.record().Nodes() {
		if id := trace.NodeID(i + 1); client != 0 && n.Kind != trace.Client && !o.p.Cluster().Connected(client, id) {
			servers = append(servers, id)
		}
	}
	return servers
}

// scriptNameOf is like scriptName, but takes a NodeID.
func (o *observer) scriptNameOf(id trace.NodeID) string { return o.scriptName(o.record().Info(id).ID) }

// aboutClientLinks starts the note of m with a sentence made of before, the names of the servers, and suffix. It
// returns the arguments for lines "point" that highlight the client's links to those servers.
func (o *observer) aboutClientLinks(m *moment, servers []trace.NodeID, before, suffix string) (points []string) {
	var names []string
	for _, id := range servers {
		names = append(names, o.captionName(o.scriptNameOf(id)))
		points = append(points, "link "+o.record().Info(o.client()).ID+" "+o.scriptNameOf(id))
	}
	if names != nil {
		m.note = strings.TrimSpace(before + prose.And(names) + suffix + " " + m.note)
	}
	return points
}

// markStep makes a moment point at the nodes and links that a step has changed. unreachable lists the servers that the
// client could not reach before the step.
func (o *observer) markStep(m *moment, step search.Step, unreachable []trace.NodeID) {
	if step.Kind == search.Request {
		return
	}
	m.points = step.Named()
	if len(m.points) == 2 {
		// This cannot fail: the cluster has just accepted a command with both nodes.
		from, _ := o.p.Cluster().Resolve(o.p.ID(m.points[0]))
		to, _ := o.p.Cluster().Resolve(o.p.ID(m.points[1]))
		if !o.p.Cluster().Connected(from, to) {
			m.points = []string{"link " + m.points[0] + " " + m.points[1]}
		}
	}
	without := func(all, others []trace.NodeID) []trace.NodeID {
		return slices.DeleteFunc(slices.Clone(all), func(id trace.NodeID) bool { return slices.Contains(others, id) })
	}
	now := o.unreachable()
	m.points = append(m.points, o.aboutClientLinks(m, without(now, unreachable), "The client cannot reach ", " either.")...)
	back := without(unreachable, now)
	o.aboutClientLinks(m, back, "The client can reach ", " again.")
	for _, id := range back {
		if word := o.scriptNameOf(id); !slices.Contains(m.points, word) {
			m.points = append(m.points, word)
		}
	}
}

// markAnswer makes a moment point at an answer and at the server that gave it, and adds the engine's explanation to the
// note.
func (o *observer) markAnswer(m *moment, e trace.Event) {
	m.points, m.note = []string{"answer " + o.record().Info(e.Node).ID}, strings.TrimSpace(m.note+" {why?}")
	if e.Peer != 0 {
		m.points = append(m.points, o.scriptNameOf(e.Peer))
	}
	if e.Node == o.client() && !m.fails {
		others := slices.DeleteFunc(o.unreachable(), func(id trace.NodeID) bool { return id == e.Peer })
		m.points = append(m.points, o.aboutClientLinks(m, others, "The client cannot reach ", ".")...)
	}
}
