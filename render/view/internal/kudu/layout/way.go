package layout

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/kudu/content"
	"tabletop/render/view/internal/kudu/matrix"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/route"
	"tabletop/render/view/internal/viewmodel"
)

// Ways implements route.Map for Kudu. Its paths lead through the free space, and cross no node.
type Ways struct {
	*Layout
	Frame  *viewmodel.Frame
	Matrix *matrix.Matrix // nil without tablet servers
	Walls  []Wall
}

// Shortcut routes a message between two replicas of a tablet straight along the tablet's column.
func (w Ways) Shortcut(m *viewmodel.Message) (route.Way, bool) {
	if !content.WithinTablet(w.Frame, m) {
		return nil, false
	}
	var ends route.Way
	for _, server := range []trace.NodeID{m.Event.Node, m.Event.Peer} {
		for tablet, box := range w.Matrix.Replicas(server) {
			if tablet.Group == m.Event.Group {
				ends = append(ends, paint.Centre(box))
			}
		}
	}
	if len(ends) != 2 || ends[0] == ends[1] {
		return nil, !w.Frame.AllMessages
	}
	return ends, true
}

// Walled reports whether a faulty link is part of a partition that is drawn as a wall.
func (w Ways) Walled(fault viewmodel.Fault) bool {
	return slices.ContainsFunc(w.Walls, func(wall Wall) bool { return slices.Contains(wall.Links, fault) })
}

// CutAt returns where a faulty link is marked, as a fraction of the path from fault.A to fault.B. A link to a tablet
// server is marked close to the server, because several paths merge further away.
func (w Ways) CutAt(fault viewmodel.Fault) (part float32, marked bool) {
	const beside, nearMaster = 24, 0.25
	for _, wall := range w.Walls {
		if slices.Contains(wall.Links, fault) {
			return wall.crossing(w.Way(fault.A, fault.B, false)), false
		}
	}
	a, b := w.serverIndex(fault.A), w.serverIndex(fault.B)
	if a >= 0 && b >= 0 {
		return 0.5, true
	}
	near := min(0.5, beside/max(1, w.Way(fault.A, fault.B, false).Length()))
	switch {
	case w.Writing && a >= 0 && w.Master(fault.B) != nil:
		// A workload's arrows end beside the servers, so mark the link near the master.
		return 1 - nearMaster, true
	case w.Writing && b >= 0 && w.Master(fault.A) != nil:
		return nearMaster, true
	case a >= 0:
		return near, true
	case b >= 0:
		return 1 - near, true
	case w.Client(fault.B) != nil && len(w.Servers) > 0: // Keep the mark away from the client's labels.
		return near, true
	case w.Client(fault.A) != nil && len(w.Servers) > 0:
		return 1 - near, true
	case fault.AroundNode: // Mark the link near the node that is cut off, away from working links.
		return 0.3, true
	}
	return 0.5, true
}

func (l *Layout) serverIndex(n trace.NodeID) int {
	return slices.IndexFunc(l.Servers, func(s Server) bool { return s.Node == n })
}

func (l *Layout) masterIndex(n trace.NodeID) int {
	return slices.IndexFunc(l.Masters, func(m Master) bool { return m.Node == n })
}

// order numbers the nodes: first the masters, then the tablet servers, then the clients.
func (l *Layout) order(n trace.NodeID) int {
	if i := l.masterIndex(n); i >= 0 {
		return i
	}
	if i := l.serverIndex(n); i >= 0 {
		return len(l.Masters) + i
	}
	return len(l.Masters) + len(l.Servers) + slices.IndexFunc(l.Clients, func(c Client) bool { return c.Node == n })
}

// Way returns the path from one node to another. The two directions get separate paths, so that they do not overlap.
func (l *Layout) Way(from, to trace.NodeID, _ bool) route.Way {
	if l.order(from) > l.order(to) {
		return l.way(to, from, 1).Reversed()
	}
	return l.way(from, to, 0)
}

// way returns the path from a to b, where a comes before b in [Layout.order]. Back is 0 for messages from a to b. It is
// 1 for messages from b to a, which shifts the path aside.
func (l *Layout) way(a, b trace.NodeID, back float32) route.Way {
	master, apart := l.Master(a), float32(l.order(b)-l.order(a))
	switch {
	case l.Master(b) != nil:
		return l.betweenMasters(master, l.Master(b), apart, back)
	case master != nil && l.Server(b) != nil:
		return l.toServer(master, l.serverIndex(b), back)
	case master != nil:
		return l.toClient(master, l.Client(b), back)
	case l.Server(b) != nil:
		return l.arcAtLeft(l.Server(a).port(0.6), l.Server(b).port(0.4), 92+34*apart+16*back)
	case l.Server(a) != nil && l.Writing:
		return l.WriterWay(l.Client(b), l.Server(a), 0.85-0.7*back, 0).Reversed()
	case l.Server(a) != nil && l.Upright:
		return l.downToClient(l.Server(a).port(0.6-0.25*back), l.Client(b), 0.62, 0.8)
	case l.Server(a) != nil:
		box := l.Client(b).Box
		reach := 96 + 26*float32(l.serverIndex(a))
		return l.arcAtLeft(l.Server(a).port(0.6-0.25*back), draw.Point{X: box.Min.X - 1, Y: box.Max.Y - 9}, reach)
	}
	return l.arcAtLeft(leftEdge(l.Client(a).Box, 0.5), leftEdge(l.Client(b).Box, 0.5), 60)
}

func leftEdge(box draw.Rect, part float32) draw.Point {
	return draw.Point{X: box.Min.X - 1, Y: box.Min.Y + part*box.Dy()}
}

func (s *Server) port(part float32) draw.Point { return leftEdge(s.Box, part) }

// port returns the point at which a message's path meets a master's box, on the edge that faces the free space. The
// argument part, from 0 to 1, is the position along that edge.
func (l *Layout) port(m *Master, part float32) draw.Point {
	if l.Upright {
		return draw.Point{X: m.Box.Min.X + part*m.Box.Dx(), Y: m.Box.Max.Y + 1}
	}
	return draw.Point{X: m.Box.Max.X + 1, Y: m.Box.Min.Y + part*m.Box.Dy()}
}

func (l *Layout) arcAtLeft(from, to draw.Point, reach float32) route.Way {
	reach = min(reach, l.Space.Dx())
	if l.Writing {
		reach = min(reach, l.Space.Max.X-l.Clients[0].Box.Max.X)
	}
	return route.Curve(from, from.Add(-reach, 0), to.Add(-reach, 0), to)
}

func (l *Layout) betweenMasters(a, b *Master, apart, back float32) route.Way {
	from, to := l.port(a, 0.86-0.2*back), l.port(b, 0.6+0.2*back)
	out := draw.Point{X: min(44+52*apart+36*back, l.Space.Dx()*(0.85+0.2*back))}
	if l.Upright && l.Matrix.Empty() {
		out = draw.Point{Y: min(24+18*apart+14*back, l.Space.Dy())}
	} else if l.Upright {
		out = draw.Point{Y: min(18+6*apart+6*back, ballotStrip)}
	}
	return route.Curve(from, from.Add(out.X, out.Y), to.Add(out.X, out.Y), to)
}

func (l *Layout) toServer(m *Master, server int, back float32) route.Way {
	// Each server's path gets its own offset, so that the arrows stay apart.
	spread := (float32(server) + 0.5) / float32(len(l.Servers))
	end := l.Servers[server].port(0.6 - 0.2*back)
	if l.Upright {
		start := l.port(m, 0.75-0.5*spread)
		if m.Memory.Min.X > m.Disk.Max.X { // A report goes to the memory, so its arrow must not point at the disk.
			start.X = m.Memory.Min.X + (0.8-0.6*spread)*m.Memory.Dx()
		}
		y, x := start.Y+ballotStrip-8-12*spread, l.Space.Min.X+14-12*spread
		if l.Writing {
			x = l.Clients[0].Status.Max.X + 20 - 20*spread
		}
		return route.Rounded(start, draw.Point{X: start.X, Y: y}, draw.Point{X: x, Y: y}, draw.Point{X: x, Y: end.Y}, end)
	}
	start := l.port(m, 0.52+0.46*spread)
	if l.Writing {
		const labelHeight = 27
		return l.aroundClients(start, end, spread, labelHeight*float32(len(l.Servers)))
	}
	across := end.X - start.X
	return route.Curve(start, start.Add(across*0.42, 0), end.Add(-across*0.85, 0), end)
}

func (l *Layout) toClient(m *Master, c *Client, back float32) route.Way {
	start := l.port(m, 0.42-0.24*back)
	switch {
	case l.Upright && l.Writing:
		return l.downToWriter(start, c, back)
	case l.Upright && l.Matrix.Empty():
		part := (float32(l.masterIndex(m.Node))+0.3+0.4*(1-back))/float32(len(l.Masters))*0.7 + 0.15
		end := draw.Point{X: c.Box.Min.X + part*c.Box.Dx(), Y: c.Box.Min.Y - 1}
		down := (end.Y - start.Y) / 2
		return route.Curve(start, start.Add(0, down), end.Add(0, -down), end)
	case l.Upright:
		return l.downToClient(start, c, 0.2, 0.23)
	}
	end := leftEdge(c.Box, 0.23)
	if l.Matrix.Empty() || l.Writing {
		end = leftEdge(c.Box, 0.62-0.24*back)
	}
	across := (end.X - start.X) * 0.6
	// On a sloping curve, shift the paths to and from the client sideways, so that they do not overlap.
	aside := (back - 0.5) * max(-24, min((end.Y-start.Y)/3, 24))
	return route.Curve(start, start.Add(across+aside, 0), end.Add(aside-across, 0), end)
}

// downToClient returns a path down to a client in the upright layout. Both part and port are fractions from 0 to 1:
// part says where across the free space the path descends, and port says how far down the client's left edge it ends.
func (l *Layout) downToClient(start draw.Point, c *Client, part, port float32) route.Way {
	x, end := l.Space.Min.X+part*l.Space.Dx(), leftEdge(c.Box, port)
	turn := draw.Point{X: start.X, Y: max(start.Y, l.Space.Min.Y+ballotStrip-6)}
	return route.Rounded(start, turn, draw.Point{X: x, Y: turn.Y}, draw.Point{X: x, Y: end.Y}, end)
}

// WayOut returns the line that leads from an item on a master's disk or in its memory to a callout in the free space. A
// line from the disk goes around the memory.
func (l *Layout) WayOut(m *Master, shelf trace.Shelf, item draw.Rect) route.Way {
	const out = 5
	right, bottom := m.Box.Max.X+gap/2.0, m.Box.Max.Y+gap/2.0
	bottom = min(bottom, l.Space.Max.Y)
	switch {
	case m.Memory.Empty() && l.Upright:
		x := paint.Centre(m.Box).X
		return route.Way{{X: x, Y: m.Box.Max.Y - padding}, {X: x, Y: bottom}}
	case m.Memory.Empty():
		y := m.Box.Max.Y - m.Box.Dy()/6
		if m.Size == CloseUp && !item.Empty() {
			y = paint.Centre(item).Y
		}
		return route.Way{{X: m.Box.Max.X - padding, Y: y}, {X: right + out, Y: y}}
	case l.Upright && shelf == trace.Disk && m.Disk.Max.X < m.Memory.Min.X:
		x := paint.Centre(m.Disk).X
		return route.Way{{X: x, Y: m.Disk.Max.Y}, {X: x, Y: bottom}}
	case l.Upright && shelf == trace.Disk:
		y := paint.Centre(m.Disk).Y
		return route.Way{{X: m.Disk.Max.X, Y: y}, {X: m.Box.Max.X, Y: y}, {X: m.Box.Max.X, Y: bottom + out}}
	case l.Upright && m.Size == CloseUp && !item.Empty():
		y := paint.Centre(item).Y
		return route.Way{{X: item.Max.X, Y: y}, {X: m.Box.Max.X, Y: y}, {X: m.Box.Max.X, Y: bottom + out}}
	case l.Upright:
		x := paint.Centre(m.Memory).X
		return route.Way{{X: x, Y: m.Memory.Max.Y}, {X: x, Y: bottom}}
	case shelf == trace.Disk:
		x := m.Disk.Max.X - m.Disk.Dx()/4
		return route.Way{{X: x, Y: m.Disk.Max.Y - 1}, {X: x, Y: bottom}, {X: right + out, Y: bottom}}
	}
	if item.Empty() {
		item = m.Memory
	}
	y := paint.Centre(item).Y
	return route.Way{{X: m.Memory.Max.X, Y: y}, {X: right + out, Y: y}}
}
