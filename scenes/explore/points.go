package explore

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/scenes/internal/search"
)

// mostPoints is how many a stop may have.
const mostPoints = 6

// client returns the one that a search's requests come from, 0 for none.
func (o *observer) client() trace.NodeID {
	return trace.NodeID(1 + slices.IndexFunc(o.record().Nodes(), func(n trace.Node) bool { return n.Kind == trace.Client }))
}

// unreachable returns the servers whose link to the client is faulty now. A search's faults name servers only, but isolate cuts this
// link too, and that decides whom the client can ask.
func (o *observer) unreachable() (servers []trace.NodeID) {
	client := o.client()
	for i, n := range o.record().Nodes() {
		if id := trace.NodeID(i + 1); client != 0 && n.Kind != trace.Client && !o.p.Cluster().Connected(client, id) {
			servers = append(servers, id)
		}
	}
	return servers
}

// wordOf returns what the script calls a node.
func (o *observer) wordOf(id trace.NodeID) string { return o.word(o.record().Info(id).ID) }

// aboutClientLinks adds a sentence about the client's links to some servers to a moment, and returns the points at those links.
func (o *observer) aboutClientLinks(m *moment, servers []trace.NodeID, before, behind string) (points []string) {
	var names []string
	for _, id := range servers {
		names, points = append(names, o.shown(o.wordOf(id))), append(points, "link "+o.record().Info(o.client()).ID+" "+o.wordOf(id))
	}
	if names != nil {
		m.note = strings.TrimSpace(before + listed(names) + behind + " " + m.note)
	}
	return points
}

// markStep marks the nodes and the links that a step has changed. The client could not reach some servers before it.
func (o *observer) markStep(m *moment, step search.Step, unreachable []trace.NodeID) {
	if step.Kind == search.Request {
		return
	}
	m.points = step.Named()
	if len(m.points) == 2 {
		from, _ := o.p.Cluster().Resolve(o.p.ID(m.points[0])) // the command has just taken both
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
		if word := o.wordOf(id); !slices.Contains(m.points, word) {
			m.points = append(m.points, word)
		}
	}
}

// markAnswer marks an answer and who gave it, and gives the rule behind it.
func (o *observer) markAnswer(m *moment, e trace.Event) {
	m.points, m.note = []string{"answer " + o.record().Info(e.Node).ID}, strings.TrimSpace(m.note+" {why?}")
	if e.Peer != 0 {
		m.points = append(m.points, o.wordOf(e.Peer))
	}
	if e.Node == o.client() && !m.fails {
		others := slices.DeleteFunc(o.unreachable(), func(id trace.NodeID) bool { return id == e.Peer })
		m.points = append(m.points, o.aboutClientLinks(m, others, "The client cannot reach ", ".")...)
	}
}
