package view

import (
	"cmp"
	"math"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/master"
	"tabletop/render/view/internal/matrix"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/plan"
)

// HasTabletServers reports whether the model's Learn picture is the one of masters and tablet servers.
func (m *Model) HasTabletServers() bool {
	nodes := m.Cursor.Trace().Nodes()
	isServer := func(n trace.Node) bool { return n.Kind == trace.TabletServer }
	inOtherCluster := func(n trace.Node) bool { return n.Cluster != nodes[0].Cluster }
	return slices.ContainsFunc(nodes, isServer) && !slices.ContainsFunc(nodes, inOtherCluster) &&
		!m.lens() && !m.serversAreIdle()
}

// LearnScale is the function LearnScale for this model: the picture with tablet servers can be magnified more.
func (m *Model) LearnScale(stage draw.Point) float32 {
	const roomyServers, roomyMasters, roomyTablets = 7, 4, 8
	state := m.State()
	if !m.HasTabletServers() {
		return LearnScale(stage)
	}
	width, height := float32(plan.KuduWidth), float32(plan.KuduHeight)
	crowded := len(state.NodesOf(trace.TabletServer)) > roomyServers || len(state.NodesOf(trace.Master)) > roomyMasters
	switch {
	case stage.X < stage.Y*1.1:
		width, height = 390, 470
	case m.Brief != nil && !crowded:
		const column = 46
		width = min(width, plan.KuduHalfWidth+column*float32(max(0, len(state.AllTablets().All)-2)))
	case crowded || len(state.AllTablets().All) > roomyTablets:
		width, height = plan.Width, plan.Height
	}
	return max(1, float32(math.Floor(float64(min(stage.X/width, stage.Y/height))*16))/16)
}

// kuduLayout lays out a cluster with tablet servers. It reports false for any other, and if the stage is too small.
func (m *Model) kuduLayout(size draw.Point) (Layout, bool) {
	if !m.HasTabletServers() {
		return Layout{}, false
	}
	state, choice := m.State(), m.chooseShelves()
	r := plan.Request{
		Kind:         plan.Kudu,
		Size:         size,
		Members:      state.NodesOf(trace.Master),
		ServerCount:  len(state.NodesOf(trace.TabletServer)),
		Tablets:      len(state.AllTablets().All),
		Open:         choice.Open,
		LargeShelves: choice.Large,
		NoShelves:    m.showsFinding(),
	}
	r.Clients, r.Crowd = m.clientsOnStage(plan.MostKuduClients)
	if m.showsFinding() { // neither who asks nor how many tablets there are may give the incident away
		r.Clients, r.Tablets = state.NodesOf(trace.Client), 1
	} else if m.showsTabletLog() {
		r.Tablets = max(r.Tablets, 4)
	}
	p, ok := plan.New(r)
	if !ok {
		return Layout{}, false
	}
	arranged := m.matrix(m.matrixInstant(Layout{plan: p}), p.Matrix)
	for _, row := range arranged.Rows {
		if row.Server != 0 {
			p.PlaceServer(row.Server, row.Box, paint.Centre(row.Head))
		}
	}
	l := m.layoutOf(p)
	l.shelves = choice
	if !m.showsFinding() {
		l.Diagram = arranged.Columns()
	}
	return l, true
}

// chooseShelves decides what the masters show. Runs that are compared show the same.
func (m *Model) chooseShelves() *master.Choice {
	if m.showsFinding() {
		return &master.Choice{}
	}
	focus := m.Focus
	if m.Brief != nil {
		focus.Subjects = slices.Concat(focus.Subjects, m.Brief.subjects)
		return master.ChooseBriefly(m.State(), m.group(), focus)
	}
	return master.Choose(m.State(), m.group(), focus, m.Selected)
}

// clientsOnStage returns the clients that have a place. Of too many, the one that acted last stands for the crowd.
func (m *Model) clientsOnStage(most int) (clients []trace.NodeID, crowd int) {
	state := m.State()
	clients = state.NodesOf(trace.Client)
	if m.ActiveClientsOnly {
		clients = slices.DeleteFunc(clients, func(n trace.NodeID) bool { return !state.EverCalls(n) })
	}
	if len(clients) > most {
		return []trace.NodeID{cmp.Or(m.lastClient(), clients[0])}, len(clients)
	}
	return clients, 0
}

func (l *Layout) isKudu() bool { return l.plan != nil && l.plan.Kind == plan.Kudu }

func (m *Model) showsTabletLog() bool {
	return m.Focus.Diagram == query.LogDiagram && m.Focus.Tablet != ""
}

// showsTablets reports whether a layout has the matrix of tablet servers by tablets.
func (m *Model) showsTablets(layout Layout) bool {
	return layout.finding == nil && (layout.isKudu() || m.focus().Diagram == query.TabletsDiagram)
}

func (m *Model) matrixInstant(layout Layout) matrix.Instant {
	t, event := m.Cursor.Trace(), m.Cursor.Event()
	return matrix.Instant{
		State:    m.State(),
		Now:      max(m.At, t.TimeOf(event)),
		Since:    m.since(),
		Wall:     m.Wall,
		Begins:   m.Begins,
		Strip:    !layout.isKudu(),
		Versions: layout.shelves != nil && layout.shelves.Versions,
		Faults:   query.LinkFaults(t, event),
	}
}

func (m *Model) matrix(in matrix.Instant, area draw.Rect) *matrix.Matrix {
	kept := m.memory()
	kept.matrix = matrix.Arrange(in, area, kept.matrix)
	return kept.matrix
}

// matrixOf returns the matrix of a layout that has one.
func (m *Model) matrixOf(layout Layout) *matrix.Matrix {
	if layout.isKudu() {
		return m.matrix(m.matrixInstant(layout), layout.plan.Matrix)
	}
	return m.matrix(m.matrixInstant(layout), paint.Inset(layout.Diagram, paint.Edge))
}
