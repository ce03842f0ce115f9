package display

import (
	"strings"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/wasm/internal/protocol"
)

// Hit returns what is under a point of the stage.
func (d *Display) Hit(x, y float32) (target protocol.Target) {
	if d.playsCure() || d.ShowsRace() {
		return target
	}
	m, layout, scale := d.OnStage()
	t, own := d.run.Trace, d.xInPane(x) == x
	if !own {
		m, layout, scale = d.beside.OnStage()
		if d.beside.recorded { // The recording's nodes are not the run's nodes.
			return target
		}
	}
	at := draw.Point{X: d.xInPane(x) / scale, Y: y / scale}
	if m.OrderIsAsked {
		if racer := m.RacerAt(layout, at); racer > 0 {
			return protocol.Target{Racer: racer}
		}
	}
	hit := m.Hit(layout, at)
	if layout.Diagram.Contains(at) && hit.Node == 0 && hit.Message == trace.NoEvent {
		if text := m.DiagramAt(layout, at); text != "" {
			return protocol.Target{Text: text}
		}
	}
	switch {
	case hit.Node != 0:
		return protocol.Target{Node: t.Node(hit.Node).ID, Shelf: layout.OnShelf(hit.Node, at)}
	case !own || d.run.FromLogs: // The compared run has other messages, and logs have no inspector.
		return target
	case hit.Message == trace.NoEvent:
		hit.Message = m.QueuedAt(layout, at)
	}
	if a, b := m.LinkAt(layout, at); a != 0 && hit.Message == trace.NoEvent {
		return protocol.Target{Node: t.Node(a).ID, Peer: t.Node(b).ID}
	}
	return protocol.Target{Message: protocol.EventNumber(hit.Message)}
}

// LaneMessage returns the number of the message under a point of the lanes, 0 for none.
func (d *Display) LaneMessage(x, y float32) int {
	if d.ownLanes().Empty() || d.run.FromLogs || d.xInPane(x) != x {
		return 0
	}
	return protocol.EventNumber(d.model.MessageAt(d.lanes, d.ownLanes(), d.Choice.zoom, draw.Point{X: x, Y: y}))
}

// Lane returns what is under a point of the lanes: a node's id if the point is on the node's name, or else an instant.
func (d *Display) Lane(x, y float32) (node string, at trace.Time) {
	if d.ownLanes().Empty() {
		return "", 0
	}
	n, at := d.model.Under(d.lanes, d.ownLanes(), d.Choice.zoom, draw.Point{X: d.xInPane(x), Y: y})
	if n != 0 {
		return d.run.Trace.Node(n).ID, 0
	}
	return "", at
}

// Split returns the command for a line drawn across the stage, or "" if all servers are on one side of it. Kudu's
// masters are drawn in a row, so no line could separate the middle one from both others. A line through a master
// therefore cuts that master off.
func (d *Display) Split(from, to draw.Point) string {
	if d.playsCure() {
		return ""
	}
	var left, right []string
	var masterAtLeft, masterAtRight bool
	_, layout, scale := d.OnStage()
	for _, p := range layout.Places {
		switch {
		case p.Kind == trace.Client:
		case (to.X-from.X)*(p.At.Y*scale-from.Y) < (to.Y-from.Y)*(p.At.X*scale-d.xInPane(from.X)):
			left, masterAtLeft = append(left, d.run.Trace.Node(p.Node).ID), masterAtLeft || p.Kind == trace.Master
		default:
			right, masterAtRight = append(right, d.run.Trace.Node(p.Node).ID), masterAtRight || p.Kind == trace.Master
		}
	}
	if master := d.masterAt((from.X+to.X)/2, (from.Y+to.Y)/2); master != "" && !(masterAtLeft && masterAtRight) {
		return "split " + master
	}
	if len(right) < len(left) {
		left = right
	}
	if len(left) == 0 {
		return ""
	}
	return "split " + strings.Join(left, " ")
}

// playsCure reports whether the stage shows the stops of a cure, which take no commands. Every other trial has a diagram.
func (p *Pane) playsCure() bool { return p.stage.Trial && p.stage.Race == nil }

// masterAt returns the id of the master under a point of the stage, "" for none.
func (d *Display) masterAt(x, y float32) string {
	hit, t := d.Hit(x, y), d.run.Trace
	if hit.Node == "" || hit.Peer != "" || t.Node(t.Lookup(hit.Node)).Kind != trace.Master {
		return ""
	}
	return hit.Node
}
