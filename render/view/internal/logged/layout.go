package logged

import (
	"math"
	"slices"

	"tabletop/engine/trace/query"
	"tabletop/internal/chronicle"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/part"
)

// Width and Height are the size at which everything has its full room.
const Width, Height = 880, 330

const (
	headHeight  = 24
	gap         = 10
	tallestCard = 64
	lowestRow   = 21
	narrowWidth = 560
	mostMembers = 9
)

// Layout is where everything stands. It is the same at all times of a chronicle, so that nothing moves but the messages.
type Layout struct {
	Spots []Spot
	// LeftOut counts the nodes that have no spot.
	LeftOut int
	Chart   draw.Rect
	// Track is the part of the chart across which its time runs.
	Track draw.Rect

	narrow      bool
	inColumns   bool      // inColumns is true for masters with tablet servers or memories. Other members stand in a circle.
	head        draw.Rect // head is the line above the members, which names the harm.
	group       draw.Rect // group surrounds the members.
	serversHead draw.Rect
	client      draw.Rect
	memoryWidth float32
	columns     []column
	lanes       []lane
}

// Spot is the place of a node's card, without the memory that a master may have at its right.
type Spot struct {
	Node chronicle.NodeRef
	Box  draw.Rect
}

// NewLayout places a chronicle's nodes and its chart in an area.
func NewLayout(c *chronicle.Chronicle, area draw.Rect, state query.State) *Layout {
	l := &Layout{narrow: area.Dx() < narrowWidth, LeftOut: c.MoreNodes}
	area = l.placeChart(c, area)
	members := l.fitting(c, c.Where(func(n chronicle.NodeRef) bool { return !c.Node(n).TabletServer }), mostMembers)
	hasClient := slices.ContainsFunc(c.Events, func(e chronicle.Event) bool { return e.Kind.IsOfClient() })
	l.head = draw.Box(area.Min.X, area.Min.Y, area.Dx(), headHeight-4)
	area.Min.Y += headHeight + 4
	if l.inColumns = len(c.TabletServers()) > 0 || len(c.Memories) > 0; l.inColumns {
		l.placeKudu(c, area, members, hasClient, state)
	} else {
		l.placeCircle(c, area, sideBySide(c, members), hasClient)
	}
	return l
}

// fitting returns up to most nodes, in their order. It keeps those to which something happens.
func (l *Layout) fitting(c *chronicle.Chronicle, nodes []chronicle.NodeRef, most int) []chronicle.NodeRef {
	rank := func(n chronicle.NodeRef) int {
		switch {
		case slices.ContainsFunc(c.Stops, func(s chronicle.Stop) bool { return slices.Contains(s.Nodes, n) }):
			return 0
		case hasFault(c.Node(n)):
			return 1
		case slices.ContainsFunc(c.Events, func(e chronicle.Event) bool { return e.From == n || e.To == n }):
			return 2
		}
		return 3
	}
	if len(nodes) <= most {
		return nodes
	}
	slices.SortStableFunc(nodes, func(a, b chronicle.NodeRef) int { return rank(a) - rank(b) })
	l.LeftOut += len(nodes) - most
	return slices.Sorted(slices.Values(nodes[:most]))
}

// sideBySide makes neighbours of the members that are first cut off together, so that one wall can surround them.
func sideBySide(c *chronicle.Chronicle, members []chronicle.NodeRef) []chronicle.NodeRef {
	sideOf := func(n chronicle.NodeRef) int {
		periods := c.Node(n).Periods
		return periods[max(0, slices.IndexFunc(periods, func(p chronicle.Period) bool { return p.Side != 0 }))].Side
	}
	place := func(n chronicle.NodeRef) int {
		return slices.IndexFunc(members, func(other chronicle.NodeRef) bool {
			return other == n || sideOf(n) != 0 && sideOf(other) == sideOf(n)
		})
	}
	return slices.SortedStableFunc(slices.Values(members), func(a, b chronicle.NodeRef) int { return place(a) - place(b) })
}

func hasFault(n *chronicle.Node) bool {
	return slices.ContainsFunc(n.Periods, func(p chronicle.Period) bool {
		return p.Condition != chronicle.Runs && p.Condition != chronicle.Unknown
	})
}

func longestName(c *chronicle.Chronicle, nodes []chronicle.NodeRef) (width float32) {
	const longest = 130
	for _, n := range nodes {
		width = max(width, part.Name(part.Plain).Width(c.Node(n).Name))
	}
	return min(width+1, longest)
}

// stack places cards one below another, in the middle of an area's height.
func (l *Layout) stack(nodes []chronicle.NodeRef, area draw.Rect, tallest float32) (all draw.Rect) {
	count := float32(len(nodes))
	between := min(gap, area.Dy()/count/8)
	height := min(tallest, (area.Dy()+between)/count-between)
	between = min(2*gap, max(between, (area.Dy()-count*height)/max(1, count-1)))
	top := area.Min.Y + max(0, area.Dy()-count*(height+between)+between)/2
	for i, n := range nodes {
		box := draw.Box(area.Min.X, top+float32(i)*(height+between), area.Dx(), height)
		l.Spots, all = append(l.Spots, Spot{Node: n, Box: box}), paint.Union(all, box)
	}
	return all
}

// placeKudu puts the masters at the left and the tablet servers at the right. A client stands between them.
func (l *Layout) placeKudu(c *chronicle.Chronicle, area draw.Rect, masters []chronicle.NodeRef, hasClient bool, state query.State) {
	const leastBetween, clientWidth = 130, 190
	servers := c.TabletServers()
	// A server that is only an address in the others' lines adds nothing, unless something happens to it.
	servers = slices.DeleteFunc(servers, func(n chronicle.NodeRef) bool {
		isInvolved := slices.ContainsFunc(c.Events, func(e chronicle.Event) bool { return e.From == n || e.To == n })
		return !c.Node(n).HasLog && !hasFault(c.Node(n)) && !isInvolved && !c.IsOfTablets()
	})
	servers = l.fitting(c, servers, max(1, int(area.Dy()/(lowestRow+3))))
	masterWidth, serverWidth := min(170, 0.36*area.Dx()), float32(0)
	if len(servers) > 0 {
		serverWidth = min(longestName(c, servers)+roomForTags(c, servers), 0.32*area.Dx())
	}
	between := min(leastBetween, 0.2*area.Dx())
	if hasClient && !l.narrow {
		between = clientWidth + 2*gap
	} else if hasClient && len(servers) == 0 {
		between = 0.32 * area.Dx()
	}
	spare := area.Dx() - masterWidth - serverWidth - between
	if len(c.Memories) > 0 {
		l.memoryWidth = max(0, min(spare, wantedMemoryWidth(c)))
		if c.IsOfTablets() {
			l.memoryWidth = min(l.memoryWidth, 0.5*spare)
		}
	}
	l.columns = columnsOf(c, state, spare-l.memoryWidth)
	if len(masters) > 0 {
		l.group = l.stack(masters, draw.Box(area.Min.X+6, area.Min.Y, masterWidth, area.Dy()-4), tallestCard)
	}
	if len(servers) > 0 {
		width := serverWidth + widthOf(l.columns)
		all := l.stack(servers, draw.Box(area.Max.X-width, area.Min.Y, width, area.Dy()-4), tallestCard)
		l.serversHead = draw.Box(all.Min.X, all.Min.Y-headHeight, width, headHeight-4)
		l.head.Max.X = all.Min.X - gap
	}
	l.head = draw.Box(l.head.Min.X+6, max(l.head.Min.Y, l.group.Min.Y-headHeight-4), l.head.Dx()-6, l.head.Dy())
	if hasClient {
		right, top := area.Max.X, paint.Centre(area).Y-part.ClientHead-gap
		if len(servers) > 0 {
			right, top = l.serversHead.Min.X-gap, area.Min.Y
		}
		width := max(60, min(clientWidth, right-l.group.Max.X-l.memoryWidth-gap))
		l.client = draw.Box(right-width, top, width, part.ClientHead)
	}
}

// roomForTags returns the width that the tablet servers' cards need besides their names.
func roomForTags(c *chronicle.Chronicle, servers []chronicle.NodeRef) float32 {
	const forFault, forUnknown, forNothing = 136, 92, 32
	room := float32(forNothing)
	for _, n := range servers {
		isTagged := func(e chronicle.Event) bool { return e.From == n && hasTag(e) }
		if hasFault(c.Node(n)) || slices.ContainsFunc(c.Events, isTagged) {
			return forFault
		}
		if periods := c.Node(n).Periods; len(periods) > 1 || periods[0].Condition != chronicle.Runs {
			room = forUnknown
		}
	}
	return room
}

// placeCircle puts the members around an ellipse, and a client at their right.
func (l *Layout) placeCircle(c *chronicle.Chronicle, area draw.Rect, members []chronicle.NodeRef, hasClient bool) {
	const widest, clientWidth = 680, 190
	if hasClient {
		width := min(clientWidth, 0.27*area.Dx())
		l.client = draw.Box(area.Max.X-width, paint.Centre(area).Y-part.ClientHead-gap, width, part.ClientHead)
		area.Max.X -= width + min(70, 0.04*area.Dx())
	}
	area = paint.Around(paint.Centre(area).Add(0, -2), min(widest, area.Dx()-12), area.Dy()-4)
	rows := float32(len(members)/2 + 1)
	size := draw.Point{X: min(max(178, longestName(c, members)+70), 0.4*area.Dx()), Y: min(tallestCard-8, area.Dy()/rows-8)}
	// The unit circle is stretched until the outermost cards touch the edges of the area.
	var points []draw.Point
	var lowest, widestX float32 = -1, 0.01
	for i := range members {
		sin, cos := math.Sincos(2 * math.Pi * float64(i) / float64(len(members)))
		points = append(points, draw.Point{X: float32(sin), Y: float32(-cos)})
		lowest, widestX = max(lowest, float32(-cos)), max(widestX, float32(sin))
	}
	for i, n := range members {
		at := paint.Centre(area)
		switch {
		case len(members) == 2:
			at.X += points[i].Y * (area.Dx() - size.X) / 2
		case len(members) > 2:
			at.X += points[i].X / widestX * (area.Dx() - size.X) / 2
			at.Y = area.Min.Y + size.Y/2 + (points[i].Y+1)/(lowest+1)*(area.Dy()-size.Y)
		}
		box := paint.Around(at, size.X, size.Y)
		l.Spots, l.group = append(l.Spots, Spot{Node: n, Box: box}), paint.Union(l.group, box)
	}
	l.head.Min.X = min(l.group.Min.X, area.Min.X)
}

// Box returns a node's spot, which is empty if the node is left out.
func (l *Layout) Box(n chronicle.NodeRef) draw.Rect {
	if i := slices.IndexFunc(l.Spots, func(s Spot) bool { return s.Node == n }); i >= 0 {
		return l.Spots[i].Box
	}
	return draw.Rect{}
}
