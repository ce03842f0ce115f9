package view

import (
	"math"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/panel"
	"tabletop/render/view/internal/plan"
)

// LearnScale returns by how much the Learn picture is to be magnified on a stage. It grows in steps, since every size of a glyph is
// rasterized once.
func LearnScale(stage draw.Point) float32 {
	width := float32(plan.Width)
	if stage.X < plan.Width && stage.X < 1.6*stage.Y {
		width = plan.NarrowWidth
	}
	return max(1, float32(math.Floor(float64(min(stage.X/width, stage.Y/plan.Height))*16))/16)
}

// LearnLayout lays out the Learn picture for the model's focus: each node once, with its state at it.
// A cluster that is too large for that, and a belief lens, get the layout with a diagram. The layout holds until the focus,
// the leader or a process changes, or which of many clients acted last.
func (m *Model) LearnLayout(size draw.Point) Layout {
	t := m.Cursor.Trace()
	if m.showsFinding() {
		return m.findingLayout(size)
	}
	if l, ok := m.kuduLayout(size); ok {
		return l
	}
	request, ok := m.request(size)
	var p *plan.Plan
	if ok {
		p, ok = plan.New(request)
	}
	if !ok {
		l := NewLayout(size, t, 0)
		if m.HasDiagram() {
			l = NewDiagramLayout(size, t, 0)
		}
		l.quiet = true
		return l
	}
	return m.layoutOf(p)
}

func (m *Model) layoutOf(p *plan.Plan) Layout {
	t, size := m.Cursor.Trace(), p.Size
	p.Without(m.leavesOut)
	l := Layout{Size: size, plan: p, quiet: true, short: true, floor: size.Y, high: pillHeight}
	var places []Place
	for _, s := range p.Spots {
		places = append(places, Place{Node: s.Node, Kind: t.Node(s.Node).Kind, At: s.At, Radius: s.Radius})
	}
	l.list(t, places, nil, nil)
	return l
}

// Settle brings a model to the event that the Learn picture is to show, where a player stands elsewhere: a lesson opens on nodes that
// run, and a stop that was moved shows what its sentence was judged by. The cursor that the model had stays where it is.
func (m *Model) Settle() {
	t, to := m.Cursor.Trace(), m.Cursor.Event()
	switch {
	case to == trace.NoEvent:
		to = query.Started(t)
	case to == m.about() && m.At == t.TimeOf(to):
		to = afterReport(t, to-m.Focus.Moved)
		if to == m.about() {
			return
		}
		if m.Focus.Moved != 0 {
			m.Flights = nil
		}
		m.About, m.At = &to, t.TimeOf(to)
	default:
		return
	}
	m.Cursor = t.Cursor()
	m.Cursor.Seek(to)
}

// afterReport returns the event at which a master has taken in the report that it reads at another, if it does so at
// once. Any other event is returned as it is.
func afterReport(t *trace.Trace, read trace.EventID) trace.EventID {
	if read < 0 || int(read)+1 >= len(t.Events) {
		return read
	}
	e, next := &t.Events[read], &t.Events[read+1]
	readsReport := e.Kind == trace.Receive && e.Cause >= 0 && vocab.KindOf(t, &t.Events[e.Cause]).IsReport()
	if readsReport && next.Kind == trace.Note && next.Cause == read && next.At == e.At {
		return read + 1
	}
	return read
}

// Pictured reports whether the layout is one of the Learn picture.
func (l Layout) Pictured() bool { return l.plan != nil || l.finding != nil }

// request chooses the arrangement. It reports false for what the Learn picture does not draw.
func (m *Model) request(size draw.Point) (plan.Request, bool) {
	state, f := m.State(), m.Focus
	r := plan.Request{Size: size, Members: state.NodesOf(trace.Master, trace.Member)}
	r.Clients, r.Crowd = m.clientsOnStage(plan.MostClients)
	first := append(slices.Clip(f.Nodes), 0)[0]
	switch {
	case m.lens() || slices.ContainsFunc(state.Trace().Nodes(), func(n trace.Node) bool { return n.Cluster != state.Trace().Node(1).Cluster }):
		return r, false
	case state.HasRing():
		r.Kind, r.Members = plan.Ring, nil
		for _, n := range state.Ring(0, f.Tablet, m.At).Nodes {
			r.Members = append(r.Members, n.Node)
		}
		return r, f.Diagram == query.RingDiagram || f.Diagram == query.BeliefsDiagram || f.Diagram == query.NoDiagram
	case m.HasTabletServers() || f.Diagram == query.MapDiagram || f.Diagram == query.TabletsDiagram || f.Tablet != "":
		return r, false
	case f.Diagram == query.ValuesDiagram || f.Diagram == query.NoDiagram && state.HasValues():
		r.Values = plan.ValuesAlone
	case f.Diagram == query.NoDiagram:
		return r, true
	case f.Diagram == query.LogDiagram && state.HasValues():
		r.Values = plan.ValuesBeside
	}
	r.Kind, r.TallState = plan.Rows, f.Inbox
	return r, f.Diagram != query.RingDiagram && (f.Diagram != query.BeliefsDiagram || first == 0 || slices.Contains(r.Members, first))
}

// serversAreIdle reports whether a stop of an incident would draw tablet servers of which there is nothing to tell. They
// would only take the masters' room.
func (m *Model) serversAreIdle() bool {
	t, f := m.Cursor.Trace(), m.Focus
	lesson := t.Header.Lesson
	if lesson == nil || len(lesson.Stops) == 0 || lesson.Stops[0].Turn == nil {
		return false
	}
	isServer := func(n trace.NodeID) bool { return n != 0 && t.Node(n).Kind == trace.TabletServer }
	aboutServer := func(s query.Subject) bool { return isServer(s.Node) || isServer(s.Peer) }
	return m.State().Logged() && !m.State().ServersLog() && f.Diagram == query.NoDiagram && f.Tablet == "" &&
		!slices.ContainsFunc(f.Nodes, isServer) && !slices.ContainsFunc(f.Subjects, aboutServer)
}

// leavesOut reports whether the focus is to be drawn without a node, because it names only others of that kind.
func (m *Model) leavesOut(n trace.NodeID) bool {
	t, named := m.Cursor.Trace(), m.Focus.Nodes
	return m.Focus.Only && !slices.Contains(named, n) && slices.ContainsFunc(named, func(o trace.NodeID) bool { return t.Node(o).Kind == t.Node(n).Kind })
}

func (m *Model) group() trace.GroupID {
	if m.Group == 0 && len(m.Cursor.Trace().Groups()) > 0 {
		return 1
	}
	return m.Group
}

// Glide returns a Learn layout with its nodes a part of the way from where another layout has them, so that nobody loses track of
// them when the subject changes. Their state is drawn once they have arrived.
func (l Layout) Glide(from Layout, part float32) Layout {
	if l.plan == nil || from.plan == nil || l.isKudu() || part >= 1 {
		return l
	}
	if !slices.ContainsFunc(l.plan.Spots, func(s plan.Spot) bool { was := from.plan.Spot(s.Node); return was != nil && was.At != s.At }) {
		return l
	}
	p := *l.plan
	p.Spots, l.Places, l.plan, l.gliding = slices.Clone(p.Spots), slices.Clone(l.Places), &p, true
	part = part * part * (3 - 2*part)
	for i := range p.Spots {
		s := &p.Spots[i]
		was := from.plan.Spot(s.Node)
		if was == nil {
			continue
		}
		if s.At, s.Radius = paint.Between(was.At, s.At, part), was.Radius+(s.Radius-was.Radius)*part; s.Radius == 0 {
			s.Box = draw.Rect{Min: paint.Between(was.Box.Min, s.Box.Min, part), Max: paint.Between(was.Box.Max, s.Box.Max, part)}
		}
		l.Places[i].At, l.Places[i].Radius = s.At, paint.Round(s.Radius)
	}
	return l
}

// learn draws the Learn picture.
func (s *scene) learn(p *paint.Pen) {
	m, layout, first := s.model, s.layout.plan, len(p.List.Ops)
	panels := &panel.Panels{State: m.State(), Focus: m.Focus, Plan: layout, Pen: p, Main: s.group, Now: s.now(), Since: m.since()}
	s.grounds(p, panels)
	s.walls(p)
	s.lineToCut(p)
	s.tracks(p)
	for i := range s.nodes {
		s.nodes[i].body(p)
	}
	for i := range s.clients {
		s.clients[i].pill(p)
		p.Take(s.layout.area(s.clients[i].place))
	}
	if s.markLinks(p, panels); !s.layout.gliding {
		panels.Draw()
		s.statuses(p, panels)
		panels.DrawGap()
		panels.DrawLegend()
	}
	s.pointers(p)
	s.payloads(p, panels)
	s.markSubjects(p, panels, first)
	s.inspected(p)
}

// grounds draws what lies behind the nodes.
func (s *scene) grounds(p *paint.Pen, panels *panel.Panels) {
	layout := s.layout.plan
	for i := range s.nodes[:s.masters] {
		n, spot := &s.nodes[i], layout.Spots[i]
		if !spot.Band.Empty() && !s.layout.gliding {
			style := draw.Style{Fill: draw.Fade(draw.Panel, 0.6)}
			if n.focused() {
				style = draw.Style{Fill: draw.Solid(draw.Panel), Stroke: draw.Solid(draw.Hair), Width: 1}
			}
			p.List.Rect(spot.Band, 12, style)
		}
	}
	if layout.Kind == plan.Ring {
		panels.DrawRing()
	} else {
		s.links(p)
	}
}

func (n *node) focused() bool { return slices.Contains(n.scene.model.Focus.Nodes, n.place.Node) }

// body draws a node without its state.
func (n *node) body(p *paint.Pen) {
	if n.ballot { // on a ring a colour means a value
		n.known = false
	}
	r := n.place.Radius + 1
	n.silhouette(p)
	p.Take(draw.Box(n.place.At.X-r, n.place.At.Y-r, 2*r, 2*r))
}

// pointers rings the nodes that the learner is to act on, and the one whose name they point at.
func (s *scene) pointers(p *paint.Pen) {
	for _, place := range s.layout.Places {
		style := draw.Style{Stroke: draw.Solid(draw.Text), Width: paint.StrokeArc}
		if slices.Contains(s.model.Targets, place.Node) {
			style.Dash, style.Round = draw.Dash{On: 2, Off: 7}, true
		} else if place.Node != s.model.Pointed {
			continue
		}
		if place.tabletServer() {
			p.List.Rect(paint.Inset(s.layout.area(place), -2), 9, style)
		} else if place.Radius == 0 {
			p.List.Rect(paint.Inset(s.layout.area(place), -3), 18, style)
		} else {
			p.List.Circle(place.At, place.Radius+8, style)
		}
	}
}
