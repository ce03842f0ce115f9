package session

import (
	"strings"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/wasm/internal/protocol"
)

// Hit returns what lies under a point of the stage.
func (d *Display) Hit(x, y float32) (target protocol.Target) {
	if d.isEmpty() {
		return target
	}
	t, at, p := d.run.Trace, d.unscaled(draw.Point{X: d.folded(x), Y: y}), &d.pane
	if d.folded(x) != x {
		if p = &d.beside.pane; d.beside.recorded { // its nodes are not those of the run
			return target
		}
	}
	if p.layout.Diagram.Contains(at) {
		return protocol.Target{Text: p.model.DiagramAt(p.layout, at)}
	}
	hit := p.model.Hit(p.layout, at)
	switch {
	case hit.Node != 0:
		return protocol.Target{Node: t.Node(hit.Node).ID}
	case p != &d.pane || d.run.fromLogs: // the run beside this one has other messages, and logs have no inspector
		return target
	case hit.Message == trace.NoEvent:
		hit.Message = d.model.QueuedAt(d.layout, at)
	}
	if a, b := d.model.LinkAt(d.layout, at); a != 0 && hit.Message == trace.NoEvent {
		return protocol.Target{Node: t.Node(a).ID, Peer: t.Node(b).ID}
	}
	return protocol.Target{Message: ordinal(hit.Message)}
}

// LaneMessage returns the number of the message under a point of the lanes, 0 for none.
func (d *Display) LaneMessage(x, y float32) int {
	if d.isEmpty() || d.area.Empty() || d.run.fromLogs || d.folded(x) != x {
		return 0
	}
	return ordinal(d.model.MessageAt(d.lanes, d.half(), d.zoom, draw.Point{X: x, Y: y}))
}

// Lane returns what lies under a point of the lanes: a node's id over its name, else an instant.
func (d *Display) Lane(x, y float32) (node string, at trace.Time) {
	if d.isEmpty() || d.area.Empty() {
		return "", 0
	}
	n, at := d.model.Under(d.lanes, d.half(), d.zoom, draw.Point{X: d.folded(x), Y: y})
	if n != 0 {
		return d.run.Trace.Node(n).ID, 0
	}
	return "", at
}

// Split returns the command for a line drawn across the stage, "" if all servers are on one side of it.
func (d *Display) Split(from, to draw.Point) string {
	var left, right []string
	shift := (from.X - d.folded(from.X)) / d.magnified
	from, to = d.unscaled(from), d.unscaled(to)
	for _, p := range d.layout.Places {
		switch {
		case p.Kind == trace.Client:
		case (to.X-from.X)*(p.At.Y-from.Y) < (to.Y-from.Y)*(p.At.X+shift-from.X):
			left = append(left, d.run.Trace.Node(p.Node).ID)
		default:
			right = append(right, d.run.Trace.Node(p.Node).ID)
		}
	}
	if len(right) < len(left) {
		left = right
	}
	if len(left) == 0 {
		return ""
	}
	return "split " + strings.Join(left, " ")
}
