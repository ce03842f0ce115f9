package view

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/kudu"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/panel"
	"tabletop/render/view/internal/payload"
	"tabletop/render/view/internal/plan"
)

func (m *Model) about() trace.EventID {
	if m.About == nil {
		return trace.NoEvent
	}
	return *m.About
}

// prominence ranks a message; in Details all are shown.
func (s *scene) prominence(send trace.EventID) query.Prominence {
	if m := s.model; !s.layout.quiet || m.Inspected != nil && *m.Inspected == send {
		return query.Shown
	}
	return s.model.Prominence(send)
}

// Prominence returns how much of a learner's attention a message deserves under the model's focus. The tablets' own raft groups
// recede unless a tablet is the subject, and so does what servers tell other masters than the one whose map is shown. At a
// stop about a map the masters' own replication recedes too: no log is drawn that it could go into.
func (m *Model) Prominence(send trace.EventID) query.Prominence {
	t := m.Cursor.Trace()
	p, e := query.ProminenceOf(t, send, m.about()), &t.Events[send]
	if e.Node == 0 || e.Peer == 0 {
		return p
	}
	if e.Node == e.Peer || m.leavesOut(e.Node) || m.leavesOut(e.Peer) { // it has no way to travel, so time must not wait for it
		return query.Hidden
	}
	if m.Focus.Diagram == query.ValuesDiagram && t.Node(e.Node).Kind != trace.Client && t.Node(e.Peer).Kind != trace.Client && !m.aboutValues(send) {
		return query.Hidden
	}
	if m.Focus.Diagram == query.MapDiagram && m.About != nil && e.Group == m.group() && send != query.MessageOf(t, *m.About) &&
		vocab.KindOf(t, &t.Events[vocab.RequestOf(t, send)]) == vocab.Append {
		return max(p, query.Faint)
	}
	other := e.Node
	if t.Node(other).Kind == trace.TabletServer {
		other = e.Peer
	} else if t.Node(e.Peer).Kind != trace.TabletServer {
		return p
	}
	kind := t.Node(other).Kind
	if kind == trace.TabletServer && m.Focus.Tablet == "" || kind == trace.Master && m.Focus.Diagram == query.MapDiagram && other != m.openMaster() {
		return max(p, query.Faint)
	}
	return p
}

// aboutValues reports whether a message between members makes sense to somebody who knows nothing of raft. Its heartbeats, its votes and the appends
// that bring no value do not.
func (m *Model) aboutValues(send trace.EventID) bool {
	t := m.Cursor.Trace()
	id := vocab.RequestOf(t, send)
	switch request := &t.Events[id]; vocab.KindOf(t, request) {
	case vocab.Vote, vocab.PreVote:
		return false
	case vocab.Append:
		entries := m.State().LogAt(id, request.Node, request.Group).Entries(request.Index)
		return t.Events[send].Kind != trace.Refusal && len(entries) > 0 && entries[0].Name != vocab.NoOp
	default:
		label := t.Text(request.Text)
		return request.Group == 0 && request.Kind != trace.Heartbeat || vocab.ChecksRead(label) || strings.HasPrefix(label, vocab.ForwardLabel)
	}
}

// resting lets messages that have arrived stay on their way, where a still picture would otherwise not say what brought a state
// about: the message that the stop is about, the servers' last reports, and the promises that name an accepted value.
func (s *scene) resting() {
	m := s.model
	if send := query.MessageOf(s.trace, m.about()); send != trace.NoEvent && m.Cursor.Event() == m.about() && m.At == s.trace.TimeOf(m.about()) {
		s.rest(send, s.prominence(send))
	}
	switch layout := s.layout.plan; layout.Kind {
	case plan.Opened:
		s.lastReports(s.member(layout.Open))
	case plan.Servers:
		for i := range s.nodes[:s.masters] {
			if !layout.TallServers {
				s.lastReports(&s.nodes[i])
			}
		}
	case plan.Ring:
		s.promises()
	}
}

// rest adds a message that has arrived, unless another that can be seen is on its way.
func (s *scene) rest(send trace.EventID, p query.Prominence) {
	e := &s.trace.Events[send]
	if s.travels(e.Node, e.Peer) {
		return
	}
	if n := len(s.moving); s.fly(send, 0.5) {
		s.moving[n].left, s.moving[n].faint, s.moving[n].done = 1, p != query.Shown, 0.5
	}
}

// travels reports whether a message that can be seen is on its way from one node to another.
func (s *scene) travels(from, to trace.NodeID) bool {
	return slices.ContainsFunc(s.moving, func(v moving) bool { return v.event.Node == from && v.event.Peer == to && !v.faint })
}

func (s *scene) lastReports(master *node) {
	const stays = 1_200_000 // a server reports once a second
	subject := query.MessageOf(s.trace, s.model.about())
	heartbeats := subject != trace.NoEvent && vocab.KindOf(s.trace, &s.trace.Events[subject]).IsReport()
	_, missing := kudu.Rebuilding(s.trace, master.state)
	if missing = missing && master.leads(); missing { // that they bring nothing is the point
		heartbeats = heartbeats || s.layout.plan.Kind == plan.Opened
	}
	for c := range query.Cells(s.trace, master.state, trace.Memory, vocab.Server) {
		if c.Source < 0 {
			continue
		}
		read := &s.trace.Events[c.Source]
		if read.Kind != trace.Receive || read.Cause < 0 || s.model.At-read.At > stays {
			continue
		}
		p := query.ProminenceOf(s.trace, read.Cause, trace.NoEvent)
		if heartbeats {
			p = query.Shown
		}
		if s.layout.plan.Kind == plan.Opened && (!missing && c.Source <= s.model.since() || s.travels(master.place.Node, read.Peer)) {
			p = query.Faint // an earlier stop has shown it, or it would hide what the master sends
		}
		if !heartbeats && s.server(read.Peer).Carried(&s.trace.Events[read.Cause]) == 0 {
			p = query.Faint // it brought nothing
		}
		if s.layout.plan.Kind == plan.Servers && (!heartbeats || s.trace.Events[subject].Peer != master.place.Node) {
			p = query.Faint // the arrows say enough
		}
		s.rest(read.Cause, p)
	}
}

// promises finds the promises of the latest ballot that tell its coordinator of a value, for as long as that is collecting them.
func (s *scene) promises() {
	const reach = 200
	m := s.model
	ring := m.State().Ring(0, m.Focus.Tablet, m.At)
	if len(ring.Quorums) == 0 {
		return
	}
	q := ring.Quorums[len(ring.Quorums)-1]
	for id := m.Cursor.Event(); q.Accepted == nil && id >= max(0, m.Cursor.Event()-reach); id-- {
		read := &s.trace.Events[id]
		if read.Kind != trace.Receive || read.Node != q.Coordinator || read.Cause < 0 {
			continue
		}
		if e := s.trace.Events[read.Cause]; e.Kind == trace.Answer && e.Term == q.Ballot {
			if payload.Of(&panel.Panels{State: m.State()}, read.Cause).PromisesValue() {
				s.rest(read.Cause, query.Shown)
			}
		}
	}
}

// wayToCard returns the way between the card of a master that is opened and another node, false for any other two.
func (s *scene) wayToCard(from, to Place) (way, bool) {
	layout := s.layout.plan
	if layout == nil || layout.Kind != plan.Opened || from.Node != layout.Open && to.Node != layout.Open {
		return nil, false
	}
	card, other, aside := layout.Spot(layout.Open).Box, from, float32(0)
	if from.Node == layout.Open {
		other, aside = to, 26 // so that a task and a report do not meet
	}
	edge := draw.Point{X: max(card.Min.X, min(other.At.X, card.Max.X)), Y: max(card.Min.Y, min(other.At.Y, card.Max.Y))}
	w := way{s.rim(other, paint.Direction(other.At, edge)), edge}
	if pill := s.layout.area(other); other.Kind == trace.Client && pill.Max.Y < card.Min.Y && s.passesNode(w) { // the margin is free
		w = way{{X: pill.Min.X + 2, Y: other.At.Y + 10}, {X: pill.Min.X + 2, Y: card.Min.Y + 3}}
	}
	if other.tabletServer() {
		w[0].X, w[1].X = w[0].X+aside, w[1].X+aside
	}
	if from.Node == layout.Open {
		slices.Reverse(w)
	}
	return w, true
}

// passesNode reports whether a straight way leads through a master, from which its message would seem to come.
func (s *scene) passesNode(w way) bool {
	return slices.ContainsFunc(s.layout.Places, func(p Place) bool {
		return p.Radius > 0 && paint.Segment{From: w[0], To: w[1]}.Distance(p.At) < p.Radius
	})
}

// wayOverServers returns the way between a client beside the row of servers and any but the nearest of them. It leads above the
// row: behind a card, a message would seem to come from that server.
func (s *scene) wayOverServers(from, to Place) (way, bool) {
	layout, client, server, lift := s.layout.plan, from, to, float32(28)
	if to.Kind == trace.Client {
		client, server, lift = to, from, 18 // so that a request and an answer do not meet
	}
	if layout == nil || client.Kind != trace.Client || !server.tabletServer() || server.Node == layout.Servers[0] {
		return nil, false
	}
	pill, nearest, card := s.layout.area(client), layout.Spot(layout.Servers[0]).Box, layout.Spot(server.Node).Box
	if pill.Max.X > nearest.Min.X {
		return nil, false
	}
	x, y := card.Min.X+card.Dx()/8+lift, card.Min.Y-lift
	w := way{{X: pill.Max.X + 2, Y: client.At.Y}, {X: nearest.Min.X - lift/2, Y: y}, {X: x, Y: y}, {X: x, Y: card.Min.Y}}
	if to.Kind == trace.Client {
		slices.Reverse(w)
	}
	return w, true
}

// wayPastRace returns the way between a client and a coordinator whose race is drawn between the two: over the coordinator's state.
func (s *scene) wayPastRace(from, to Place) (way, bool) {
	const clear = 13
	layout, client, node := s.layout.plan, from, to
	if to.Kind == trace.Client {
		client, node = to, from
	}
	if layout == nil || layout.Kind != plan.Ring || client.Kind != trace.Client || node.Radius == 0 {
		return nil, false
	}
	spot := layout.Spot(node.Node)
	y := spot.Status.Min.Y - clear
	if client.At.X > spot.Panel.Min.X || client.At.Y < spot.At.Y || spot.Align != draw.Right || y < clear-1 {
		return nil, false
	}
	if _, races := s.model.State().EchoRace(node.Node); !races {
		return nil, false
	}
	w := way{s.rim(client, draw.Point{Y: -1}), {X: client.At.X, Y: y}, {X: node.At.X, Y: y}, s.rim(node, draw.Point{Y: -1})}
	if to.Kind == trace.Client {
		slices.Reverse(w)
	}
	return w, true
}
