package grouplayout

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/route"
	"tabletop/render/view/internal/viewmodel"
)

// These are the largest numbers of members and of clients that fit in the Replicas arrangement.
const (
	MostReplicas       = 5
	MostBesideReplicas = 2
)

const (
	quorumRoom   = 42  // quorumRoom is the height above the cards for the quorums' outlines and labels.
	shortCard    = 58  // A card of this height shows only the row's value.
	roomyCard    = 132 // roomyCard is the height at which a replica's card can show the ballot below an accepted value.
	tallCard     = 190
	leastForRing = 124
)

// replicas lays out the members as cards side by side, with the paths of their messages below. The clients go at the
// two ends of the row, or above it on a narrow stage. The Legend area above the cards is for the pictures of the token
// ring if Rings is set, and otherwise for the name of the Cassandra row.
func (p *Plan) replicas() {
	const leastLanes, mostLanes, mostForRing = 74, 130, 210
	const clientsHigh, leastForEnds = pillHigh + 12, 560
	above, legend, high := float32(quorumRoom), float32(line+10), float32(shortCard)
	spare := p.Size.Y - above - leastLanes - shortCard
	crowdOutRings := p.Rings && spare-clientsHigh < leastForRing
	atTheEnds := p.wide() || crowdOutRings && p.Size.X >= leastForEnds
	if !atTheEnds {
		above, spare = above+clientsHigh, spare-clientsHigh
	}
	switch {
	case p.Rings && spare >= leastForRing:
		legend = min(spare, mostForRing)
	case p.Rings:
		legend = 0
	default:
		room := spare + shortCard - legend
		high = max(shortCard+2*line, min(room, roomyCard), min(room-line, tallCard))
	}
	lanes := min(mostLanes, p.Size.Y-legend-above-high)
	top := paint.Round((p.Size.Y - legend - above - high - lanes) / 2)
	p.Legend = draw.Box(9, top+2, p.Size.X-18, max(0, legend-2))
	row := draw.Box(margin+2, top+legend+above, p.Size.X-2*margin-4, high)
	p.Walls = draw.Box(0, row.Max.Y, p.Size.X, lanes)
	if atTheEnds {
		forClient := min(140, paint.Round(p.Size.X*0.18))
		p.addCards(between(forClient, row.Min.Y, p.Size.X-forClient, row.Max.Y))
		p.clientsAtTheEnds(row, forClient-16)
		return
	}
	p.addCards(row)
	p.clientsInCorners(top + legend + 6)
}

func (p *Plan) addCards(row draw.Rect) {
	count := float32(len(p.Members))
	gap := max(14, min(28, row.Dx()/count/8))
	width := (row.Dx() - gap*(count-1)) / count
	for i, id := range p.Members {
		box := draw.Box(paint.Round(row.Min.X+float32(i)*(width+gap)), row.Min.Y, paint.Round(width), row.Dy())
		fields := between(box.Min.X+6, box.Min.Y+line+4, box.Max.X-6, box.Max.Y-5)
		p.Spots = append(p.Spots, Spot{Node: id, At: paint.Centre(box), Box: box, Panel: fields})
	}
}

func (p *Plan) clientsAtTheEnds(row draw.Rect, forWords float32) {
	width := paint.Round(forWords * 0.68)
	for i, id := range p.Clients {
		at := draw.Point{X: 4 + forWords/2, Y: paint.Round(row.Min.Y + min(row.Dy()/2, 2*line))}
		if i > 0 {
			at.X = p.Size.X - at.X
		}
		status := draw.Box(at.X-forWords/2, at.Y+pillHigh/2+6, forWords, 3*line)
		box := paint.Around(at, width, pillHigh)
		p.Spots = append(p.Spots, Spot{Node: id, At: at, Box: box, Status: status, Align: draw.Center})
	}
}

// clientsInCorners puts one client at the left edge and one at the right, with their status areas between them.
func (p *Plan) clientsInCorners(top float32) {
	const width = 62
	for i, id := range p.Clients {
		s := Spot{Node: id, Box: draw.Box(6, top, width, pillHigh)}
		s.Status = between(s.Box.Max.X+6, top+2, p.Size.X/2-2, top+pillHigh+8)
		if i > 0 {
			s.Box, s.Align = draw.Box(p.Size.X-6-width, top, width, pillHigh), draw.Right
			s.Status = between(p.Size.X/2+2, top+2, s.Box.Min.X-6, top+pillHigh+8)
		}
		s.At = paint.Centre(s.Box)
		p.Spots = append(p.Spots, s)
	}
}

// replicaWays routes messages in the Replicas arrangement. Each pair of members has a path below the cards, which runs
// lower the further apart they are.
type replicaWays struct{ *Plan }

func (replicaWays) Shortcut(*viewmodel.Message) (route.Way, bool) { return nil, false }

// Walled implements route.Map. The Replicas arrangement draws no partition as a wall.
func (replicaWays) Walled(viewmodel.Fault) bool { return false }

func (replicaWays) CutAt(viewmodel.Fault) (part float32, marked bool) { return 0.7, true }

func (w replicaWays) Way(sender, receiver trace.NodeID, reply bool) route.Way {
	from, to := slices.Index(w.Members, sender), slices.Index(w.Members, receiver)
	switch {
	case from < 0:
		return w.fromClient(w.Spot(sender), w.Spot(receiver))
	case to < 0:
		return w.fromClient(w.Spot(receiver), w.Spot(sender)).Reversed()
	case from > to:
		return w.lane(to, from, reply).Reversed()
	}
	return w.lane(from, to, reply)
}

// lane returns the path from one card to a card on its right. A longer path starts and ends further out on the cards,
// so that it passes around the shorter paths.
func (w replicaWays) lane(left, right int, reply bool) route.Way {
	a, b := w.Spots[left].Box, w.Spots[right].Box
	skipped := float32(right - left - 1)
	const first, labelHigh = 24, 27
	pitch := min(2*labelHigh, (w.Walls.Dy()-first-12)/float32(max(1, len(w.Members)-2)))
	depth := first + skipped*pitch
	outwards := a.Dx() * min(0.34, 0.04+0.2*skipped)
	if reply {
		depth += min(labelHigh, 0.6*pitch)
		outwards += min(14, a.Dx()/8)
	}
	y := min(a.Max.Y+depth, w.Walls.Max.Y-12)
	from := draw.Point{X: paint.Centre(a).X - outwards, Y: a.Max.Y}
	to := draw.Point{X: paint.Centre(b).X + outwards, Y: b.Max.Y}
	return route.Rounded(from, draw.Point{X: from.X, Y: y}, draw.Point{X: to.X, Y: y}, to)
}

// fromClient returns the path from a client to a member. The path is straight if the member is next to the client, and
// otherwise passes above the cards.
func (w replicaWays) fromClient(client, member *Spot) route.Way {
	card := member.Box
	const reach = 70
	isAbove := client.Box.Max.Y <= card.Min.Y
	switch {
	case isAbove && client.At.X > card.Min.X && client.At.X < card.Max.X:
		return route.Way{{X: client.At.X, Y: client.Box.Max.Y}, {X: client.At.X, Y: card.Min.Y}}
	case !isAbove && paint.Abs(card.Min.X-client.Box.Max.X) < reach:
		return route.Way{{X: client.Box.Max.X, Y: client.At.Y}, {X: card.Min.X, Y: client.At.Y}}
	case !isAbove && paint.Abs(client.Box.Min.X-card.Max.X) < reach:
		return route.Way{{X: client.Box.Min.X, Y: client.At.Y}, {X: card.Max.X, Y: client.At.Y}}
	}
	from, to := draw.Point{X: client.At.X, Y: client.Box.Min.Y}, draw.Point{X: member.At.X, Y: card.Min.Y}
	if isAbove {
		from.Y = client.Box.Max.Y
	}
	y := card.Min.Y - quorumRoom + 8
	return route.Rounded(from, draw.Point{X: from.X, Y: y}, draw.Point{X: to.X, Y: y}, to)
}
