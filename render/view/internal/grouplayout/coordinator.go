package grouplayout

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/route"
	"tabletop/render/view/internal/viewmodel"
)

// The view of a Paxos coordinator needs a stage of at least CoordinatorWidth by CoordinatorHeight. It has space for
// MostBesideCoordinator other members.
const (
	CoordinatorWidth, CoordinatorHeight = 530, 290
	MostBesideCoordinator               = 4
)

const (
	coordinatorHigh = 168
	replicaHigh     = 46
)

// coordinator lays out the coordinator view. The first member is in the middle, with the clients on one side and the
// other members on the opposite side.
func (p *Plan) coordinator() bool {
	p.Threads = p.Threads && p.threads()
	if p.Threads {
		return true
	}
	if p.upright() {
		p.uprightCoordinator()
		return true
	}
	const widest = 900
	side := max(0, p.Size.X-widest)/2 + 6
	width := p.Size.X - 2*side
	clients, own, replicas := width*0.18, width*0.31, max(112, width*0.19)
	left := side + clients + width*0.045
	p.addCoordinator(draw.Box(left, paint.Round(p.Size.Y-coordinatorHigh)/2, own, coordinatorHigh))

	p.replicaColumn(between(side+width-replicas, 2, side+width, p.Size.Y))
	pitch := p.Size.Y / float32(max(1, len(p.Clients)))
	for i, id := range p.Clients {
		at := draw.Point{X: side + clients/2, Y: (float32(i) + 0.5) * pitch}
		status := between(side, at.Y+pillHigh/2+6, side+clients, at.Y+pitch/2)
		box := paint.Around(at, min(pillWidth, clients-8), pillHigh)
		p.Spots = append(p.Spots, Spot{Node: id, At: at, Box: box, Status: status, Align: draw.Center})
	}
	return true
}

func (p *Plan) uprightCoordinator() {
	// forTheRest is the height needed outside the coordinator's box, for the clients, the replicas and the messages.
	const forTheRest = 270
	high := max(coordinatorHigh-40, min(coordinatorHigh-16, p.Size.Y-forTheRest))
	top := pillHigh + 8 + p.Size.Y*0.06
	p.addCoordinator(draw.Box(p.Size.X*0.1, paint.Round(top), p.Size.X*0.8, high))
	p.replicaRow()
	p.clientRow()
	// Shift the clients to the right, so that they are above the coordinator.
	for i := range p.Clients {
		s := &p.Spots[len(p.Members)+i]
		by := p.Size.X * 0.1
		s.At, s.Box = s.At.Add(by, 0), draw.Rect{Min: s.Box.Min.Add(by, 0), Max: s.Box.Max.Add(by, 0)}
		s.Status = between(s.Box.Max.X+8, s.Box.Min.Y+4, s.Status.Max.X, s.Box.Max.Y+8)
	}
}

// replicaColumn stacks the other members in an area, below their heading.
func (p *Plan) replicaColumn(area draw.Rect) {
	others := p.Members[1:]
	p.Legend = draw.Box(area.Min.X-24, area.Min.Y, area.Dx()+24, line)
	pitch := (area.Dy() - line - 2) / float32(len(others))
	for i, id := range others {
		top := p.Legend.Max.Y + 2 + float32(i)*pitch + max(0, pitch-replicaHigh-line)/2
		p.addReplica(id, draw.Box(area.Min.X, paint.Round(top), area.Dx(), replicaHigh))
	}
}

// replicaRow puts the other members along the bottom.
func (p *Plan) replicaRow() {
	others := p.Members[1:]
	pitch := (p.Size.X - 4) / float32(len(others))
	for i, id := range others {
		p.addReplica(id, draw.Box(5+float32(i)*pitch, p.Size.Y-replicaHigh-line-6, pitch-6, replicaHigh))
	}
}

func (p *Plan) addCoordinator(box draw.Rect) {
	memory := between(box.Min.X+12, box.Min.Y+line+12, box.Max.X-12, box.Max.Y-line-12)
	status := between(box.Min.X+4, memory.Max.Y+6, box.Max.X-4, box.Max.Y-6)
	spot := Spot{Node: p.Members[0], At: paint.Centre(box), Box: box, Panel: memory, Status: status, Align: draw.Center}
	p.Spots = append(p.Spots, spot)
}

func (p *Plan) addReplica(id trace.NodeID, box draw.Rect) {
	status := draw.Box(box.Min.X, box.Max.Y+2, box.Dx(), line)
	p.Spots = append(p.Spots, Spot{Node: id, At: paint.Centre(box), Box: box, Status: status, Align: draw.Center})
}

// coordinatorWays routes messages in the coordinator view. It draws only the messages that the coordinator sends or
// receives.
type coordinatorWays struct{ *Plan }

func (w coordinatorWays) Shortcut(m *viewmodel.Message) (route.Way, bool) {
	return nil, m.Event.Node != w.Members[0] && m.Event.Peer != w.Members[0]
}

func (w coordinatorWays) CutAt(fault viewmodel.Fault) (part float32, marked bool) {
	if fault.A == w.Members[0] {
		return 0.8, true
	}
	return 0.2, fault.B == w.Members[0]
}

func (w coordinatorWays) Way(sender, receiver trace.NodeID, reply bool) route.Way {
	aside := float32(-laneOffset)
	if reply {
		aside = laneOffset
	}
	if sender == w.Members[0] {
		return w.fromCoordinator(w.Spot(receiver), aside)
	}
	return w.fromCoordinator(w.Spot(sender), aside).Reversed()
}

func (w coordinatorWays) fromCoordinator(to *Spot, aside float32) route.Way {
	own := w.Spots[0].Box
	i := slices.Index(w.Members, to.Node)
	// Each member's link attaches to a different part of the coordinator's edge.
	port := (float32(i) - 0.5) / float32(len(w.Members)-1)
	var from, end draw.Point
	switch {
	case i < 0 && to.Box.Max.Y < own.Min.Y:
		return route.Way{{X: min(to.At.X+aside, own.Max.X-line), Y: own.Min.Y}, {X: to.At.X + aside, Y: to.Box.Max.Y}}
	case i < 0:
		y := max(own.Min.Y+line, min(to.At.Y, own.Max.Y-line))
		return route.Way{{X: own.Min.X, Y: y + aside}, {X: to.Box.Max.X, Y: to.At.Y + aside}}
	case w.upright():
		from = draw.Point{X: own.Min.X + own.Dx()*port + aside, Y: own.Max.Y}
		end = draw.Point{X: to.At.X + aside, Y: to.Box.Min.Y}
		half := (end.Y - from.Y) / 2
		return route.Curve(from, from.Add(0, half), end.Add(0, -half), end)
	}
	from, end = draw.Point{X: own.Max.X, Y: own.Min.Y + own.Dy()*port + aside}, draw.Point{X: to.Box.Min.X, Y: to.At.Y + aside}
	half := (end.X - from.X) / 2
	return route.Curve(from, from.Add(half, 0), end.Add(-half, 0), end)
}

// Walled implements route.Map. The coordinator view draws no partition as a wall.
func (coordinatorWays) Walled(viewmodel.Fault) bool { return false }
