package view

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/plan"
)

// wayInTiers returns the way of a master's message where the masters stand above the tablet servers, false for any other message.
// Masters talk to each other above their row, and to the others from the edge of their state.
func (s *scene) wayInTiers(from, to Place) (way, bool) {
	layout := s.layout.plan
	if layout == nil || layout.Kind != plan.Tiers || from.Radius == 0 && to.Radius == 0 {
		return nil, false
	}
	if from.Radius != 0 && to.Radius != 0 {
		d := paint.Direction(from.At, to.At).X
		a, b := s.rim(from, draw.Point{X: 0.5 * d, Y: -0.86}), s.rim(to, draw.Point{X: -0.5 * d, Y: -0.86})
		return way{a, {X: a.X + 14*d, Y: layout.Lane}, {X: b.X - 14*d, Y: layout.Lane}, b}, true
	}
	master, other, aside := to, from, float32(0)
	if from.Radius != 0 {
		master, other, aside = from, to, 26 // so that a task and a report do not meet
	}
	state := layout.Spot(master.Node).Box
	if state.Empty() || other.At.Y < state.Min.Y {
		return nil, false
	}
	inside := float32(16)
	if len(layout.Open) > 1 || layout.Columns { // at its corner it would seem to be the neighbour's
		inside = state.Dx() / 4
	}
	edge := draw.Point{X: max(state.Min.X+inside, min(other.At.X, state.Max.X-16-aside)), Y: state.Max.Y}
	w := way{s.rim(other, paint.Direction(other.At, edge)), edge}
	if other.tabletServer() {
		w = way{{X: other.At.X + aside, Y: s.layout.area(other).Min.Y}, edge.Add(aside, 0)}
		// It runs along below the other masters, and enters its own at the side.
		if paint.Abs(edge.X-other.At.X) > 1 && len(layout.Open) > 1 {
			y := state.Max.Y + 16 - aside/4
			x := edge.X + aside
			w = way{w[0], {X: w[0].X, Y: y}, {X: x, Y: y}, {X: x, Y: state.Max.Y}}
		}
	} else if paint.Abs(edge.X-other.At.X) < 40 { // the pill is too near for a message to stand between the two
		w = way{s.rim(other, draw.Point{X: 1}), {X: s.layout.area(other).Max.X + 44 + aside, Y: edge.Y}}
	}
	if from.Radius != 0 {
		slices.Reverse(w)
	}
	return w, true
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
	if layout == nil || layout.Brief || layout.Kind != plan.Ring || client.Kind != trace.Client || node.Radius == 0 {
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

// aboveServer returns where a message between a tablet server and one of several open masters rests: above the server,
// since the ways to a master meet. It reports false for any other message.
func (s *scene) aboveServer(v *moving) (draw.Point, bool) {
	layout := s.layout.plan
	server, master := v.event.Node, v.event.Peer
	if layout.IsOpen(server) {
		server, master = master, server
	}
	if len(layout.Open) < 2 || !layout.IsOpen(master) || !slices.Contains(layout.Servers, server) {
		return draw.Point{}, false
	}
	card := layout.Spot(server)
	return draw.Point{X: card.At.X, Y: card.Box.Min.Y - 20}, true
}
