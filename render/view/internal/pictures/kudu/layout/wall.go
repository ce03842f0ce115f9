package layout

import (
	"math"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/frame/route"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/paint"
)

// Wall is the drawing of a network partition. One wall represents all the links that one command has cut.
type Wall struct {
	Links []viewmodel.Fault // never empty
	// Lines are the drawn lines of the wall. There is one, unless the nodes on one side of the partition form several
	// separate groups in the picture.
	Lines []route.Way
	// Joins are lines that connect those groups of nodes which are on the same side of the partition, but are not next
	// to each other in the picture.
	Joins []route.Way
}

// wallDistance is how far the line of a partition stands out from a node's box, towards the middle of the picture.
const wallDistance = 8

// Walls returns the partitions of a frame. A partly healed partition gets no wall, and its links are marked one by one.
func (l *Layout) Walls(f *viewmodel.Frame) (walls []Wall) {
	var commands [][]viewmodel.Fault
	for _, link := range f.Faults {
		inPartition := link.AroundNode && link.Severed
		isVisible := f.OnStage(link.A) && f.OnStage(link.B) && !f.Finding()
		if !inPartition || !isVisible {
			continue
		}
		if len(commands) == 0 || commands[len(commands)-1][0].Since != link.Since {
			commands = append(commands, nil)
		}
		commands[len(commands)-1] = append(commands[len(commands)-1], link)
	}
	for _, links := range commands {
		named, others := sidesOf(f, links)
		reachesOther := func(a trace.NodeID) bool {
			return slices.ContainsFunc(others, func(b trace.NodeID) bool { return !f.Severed(a, b) })
		}
		if slices.ContainsFunc(named, reachesOther) {
			continue
		}
		wall := l.wallBetween(named, others, links[0].Wall)
		wall.Links = links
		walls = append(walls, wall)
	}
	return walls
}

// sidesOf returns the two sides of a partition, given its cut links. The first is the nodes listed in the partition
// command, and the second is all other masters and servers.
func sidesOf(f *viewmodel.Frame, links []viewmodel.Fault) (named, others []trace.NodeID) {
	for _, link := range links {
		if !slices.Contains(named, link.A) {
			named = append(named, link.A)
		}
	}
	for _, n := range f.Nodes {
		if !slices.Contains(named, n.ID) {
			others = append(others, n.ID)
		}
	}
	return named, others
}

// span is a range of neighbouring masters or servers, by index. It includes first and excludes end.
type span struct{ first, end int }

// spansOf groups nodes into spans of neighbours. It skips the nodes for which indexOf is negative.
func spansOf(nodes []trace.NodeID, indexOf func(trace.NodeID) int) (spans []span) {
	var places []int
	for _, n := range nodes {
		places = append(places, indexOf(n))
	}
	sorting.Sort(places)
	for _, i := range places {
		switch last := len(spans) - 1; {
		case i < 0:
		case last >= 0 && spans[last].end == i:
			spans[last].end++
		default:
			spans = append(spans, span{first: i, end: i + 1})
		}
	}
	return spans
}

// wallBetween returns the drawing of a partition between the nodes in named, which its command listed, and the others.
// If the partition cuts off clients too, the wall encloses the named nodes. Otherwise it is a single line across the
// stage if possible, or else encloses whichever side needs fewer lines.
func (l *Layout) wallBetween(named, others []trace.NodeID, sparesClients bool) Wall {
	if !sparesClients {
		return l.enclose(named)
	}
	for _, side := range [][]trace.NodeID{named, others} {
		if line := l.lineBelow(side); line != nil {
			return Wall{Lines: []route.Way{line}}
		}
	}
	one, other := l.enclose(named), l.enclose(others)
	if len(other.Lines) > 0 && len(other.Lines) < len(one.Lines) {
		return other
	}
	return one
}

// lineBelow returns a line across the stage that has exactly the given nodes above it, or nil if there is no such line.
func (l *Layout) lineBelow(side []trace.NodeID) route.Way {
	masters, servers := spansOf(side, l.masterIndex), spansOf(side, l.serverIndex)
	isTop := func(spans []span, count int) bool {
		return len(spans) == 1 && spans[0].first == 0 && spans[0].end < count
	}
	if !isTop(masters, len(l.Masters)) {
		return nil
	}
	left := l.Between(masters[0].end)
	if len(l.Servers) == 0 {
		return route.Way{left.From, left.To}
	}
	if l.Upright || !isTop(servers, len(l.Servers)) {
		return nil
	}
	y := (l.Servers[servers[0].end-1].Box.Max.Y + l.Servers[servers[0].end].Box.Min.Y) / 2
	across := route.Way{{X: l.Space.Min.X + wallDistance, Y: left.From.Y}, {X: l.Space.Max.X - wallDistance, Y: y}}
	if l.Writing {
		across = l.pastClients(across[0], across[1])
	}
	return route.Rounded(slices.Concat(route.Way{left.From}, across, route.Way{{X: l.Matrix.Max.X - padding, Y: y}})...)
}

// pastClients returns the corners of a line across the free space that passes above or below the writing clients.
func (l *Layout) pastClients(start, end draw.Point) route.Way {
	clients := paint.Union(l.Clients[0].Box, l.Clients[len(l.Clients)-1].Room).Grow(2 * wallDistance)
	y := max(l.Space.Min.Y, clients.Min.Y)
	if (start.Y+end.Y)/2 > paint.Centre(clients).Y {
		y = min(l.Space.Max.Y, clients.Max.Y)
	}
	return route.Way{start, {X: max(start.X, clients.Min.X), Y: y}, {X: min(end.X, clients.Max.X), Y: y}, end}
}

// enclose draws a line around each group of neighbours among the given nodes. Around masters and servers, the line is
// open towards the edge of the stage.
func (l *Layout) enclose(side []trace.NodeID) (wall Wall) {
	var previous trace.NodeID
	add := func(first trace.NodeID, corners []draw.Point) {
		wall.Lines = append(wall.Lines, route.RoundedBy(2*wallDistance, corners...))
		if previous != 0 {
			wall.Joins = append(wall.Joins, l.Way(first, previous))
		}
		previous = first
	}
	for _, s := range spansOf(side, l.masterIndex) {
		box := paint.Union(l.Masters[s.first].Box, l.Masters[s.end-1].Box)
		corners := threeSides(l.outside().X, box.Max.X+wallDistance, box.Min.Y-gap/2.0, box.Max.Y+gap/2.0)
		if l.Upright {
			// The masters fill the stage's width, so a line beyond the outer ones would reach into the margin.
			left := max(box.Min.X-gap/2.0, l.Masters[0].Box.Min.X)
			right := min(box.Max.X+gap/2.0, l.Masters[len(l.Masters)-1].Box.Max.X)
			corners = threeSides(l.outside().Y, box.Max.Y+wallDistance, left, right)
			for i, corner := range corners {
				corners[i] = draw.Point{X: corner.Y, Y: corner.X}
			}
		}
		add(l.Masters[s.first].Node, s.withoutOuterSides(corners, len(l.Masters)))
	}
	for _, s := range spansOf(side, l.serverIndex) {
		const halfGap = 2.5
		box := paint.Union(l.Servers[s.first].Box, l.Servers[s.end-1].Box)
		corners := threeSides(box.Max.X-padding, box.Min.X-wallDistance, box.Min.Y-halfGap, box.Max.Y+halfGap)
		add(l.Servers[s.first].Node, s.withoutOuterSides(corners, len(l.Servers)))
	}
	for _, c := range l.Clients {
		if slices.Contains(side, c.Node) {
			box := c.Room.Grow(gap / 2.0)
			corners := threeSides(box.Min.X, box.Max.X, box.Min.Y, box.Max.Y)
			start := paint.Midpoint(corners[0], corners[3])
			add(c.Node, slices.Concat([]draw.Point{start}, corners, []draw.Point{start}))
		}
	}
	return wall
}

// threeSides returns the four corners of a U-shaped line: a rectangle whose vertical side at x = back is left open.
func threeSides(back, front, top, bottom float32) []draw.Point {
	return []draw.Point{{X: back, Y: top}, {X: front, Y: top}, {X: front, Y: bottom}, {X: back, Y: bottom}}
}

// withoutOuterSides shortens the U-shaped line around the span's nodes. If the span includes the first or the last of
// all count nodes, the arm at that end separates nothing and is removed.
func (s span) withoutOuterSides(corners []draw.Point, count int) []draw.Point {
	if s.end == count {
		corners = corners[:len(corners)-1]
	}
	if s.first == 0 {
		corners = corners[1:]
	}
	return corners
}

// Distance returns how far a point is from the wall.
func (w Wall) Distance(at draw.Point) float32 {
	least := float32(math.MaxFloat32)
	for _, line := range w.Lines {
		least = min(least, line.Distance(at))
	}
	return least
}

// Gate returns the point at which a path crosses the wall. It reports false if the path does not cross it.
func (w Wall) Gate(way route.Way) (draw.Point, bool) {
	const near = 1
	for along, length := float32(0), way.Length(); along < length; {
		at, _ := way.At(along)
		distance := w.Distance(at)
		if distance < near {
			return at, true
		}
		along += distance
	}
	return draw.Point{}, false
}

// crossing returns where a path comes nearest to the wall, as a fraction of the path's length.
func (w Wall) crossing(way route.Way) (part float32) {
	const steps = 24
	length, least := way.Length(), float32(math.MaxFloat32)
	for i := range steps {
		tried := (float32(i) + 0.5) / steps
		at, _ := way.At(tried * length)
		if distance := w.Distance(at); distance < least {
			part, least = tried, distance
		}
	}
	return part
}
