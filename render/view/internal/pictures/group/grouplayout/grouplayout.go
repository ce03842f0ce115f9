// Package grouplayout lays out a raft group or a Paxos ring. It computes each node's position, the area for the node's state,
// and the paths of the messages.
package grouplayout

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/frame/route"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/parts/part"
	"tabletop/render/view/internal/pictures"
)

// Kind selects how the nodes are arranged.
type Kind uint8

// These are the possible arrangements.
const (
	Bare Kind = iota // Bare is a raft group with no state beside its nodes.
	Rows             // Rows is a raft group in which each member has a row for its state.
	Ring
	Coordinator // Coordinator shows one Paxos request. The first member is its coordinator.
	Replicas    // Replicas shows the replicas of one Cassandra row side by side.
)

// These are the stage sizes that the arrangements are designed for. A stage narrower than WideFrom gets the narrow form
// of each arrangement.
const (
	Width, Height = 824, 332
	// TallHeight is the height needed for many nodes or tablets.
	TallHeight = 384
	// A stage smaller than LeastWidth by LeastHeight shows only part of the picture.
	LeastWidth, LeastHeight = 300, pictures.LeastHeight
	NarrowWidth             = 520
	WideFrom                = 720
)

// Values says where the members' values are drawn in the Rows arrangement.
type Values uint8

// These are the possible places for values.
const (
	NoValues     Values = iota
	ValuesBeside        // ValuesBeside draws the values next to the member's log.
	ValuesAlone         // ValuesAlone draws the values large, in place of the log.
)

// MostClients is the largest number of clients that are drawn individually.
const MostClients = 3

// Request says what is to be laid out.
type Request struct {
	Kind             Kind
	Area             draw.Rect
	Members, Clients []trace.NodeID // The members of a ring must be in the order of their tokens.
	// TallState gives a member's state more height in the Rows arrangement. Each row is taller, and the member's status
	// is limited to one line.
	TallState bool
	// WideState moves the nodes in Rows closer together, to leave more width for their state.
	WideState bool
	// LargeNodes gives three members of the Bare arrangement the whole stage, if there are no clients.
	LargeNodes bool
	// Small puts members without state, of a Bare arrangement or a Ring, around an ellipse that fits a low area. The chart
	// below a picture of logs leaves no more than that.
	Small  bool
	Values Values
	// Rings reserves space for two pictures of the token ring above the cards of the Replicas arrangement. Each shows
	// the ring as one node sees it.
	Rings bool
	// Threads enlarges the coordinator's box in the Coordinator arrangement, so that it can list the steps of the
	// request thread and the gossip thread.
	Threads bool
	// Crowd is the total number of clients if a single client is drawn in place of them all. Otherwise it is 0.
	Crowd int
	// ClientRoom keeps a client's room in the Small arrangement, so that no member moves when a client appears.
	ClientRoom bool

	Footnote bool // Footnote reserves a line below the picture.
	// Rank decides which members to keep if not all fit. Members with lower ranks are kept first.
	Rank func(trace.NodeID) int
}

// Spot is the layout of one node: its position, and the areas for its labels and its state.
type Spot struct {
	Node   trace.NodeID
	At     draw.Point
	Radius float32 // Radius is 0 for a node that is drawn in Box, such as a client.
	Box    draw.Rect
	Band   draw.Rect // Band is the card with a member's state.
	// Status is the area for a member's role and process state, or all that a client's card may grow to.
	Status draw.Rect
	// More is the overflow area for labels that do not fit in Status. It may be empty, or occupied by the node's state.
	More   draw.Rect
	Align  draw.Align // Align is the alignment of the labels in Status.
	Panel  draw.Rect  // Panel is the area for the node's state, such as its log.
	Values draw.Rect  // Values is the area for the node's values.
	// Tie is set if the node's Panel is far from the node. A line is then drawn from the node to this point.
	Tie draw.Point

	side, also route.Side // These are the sides of Box at which messages meet it. See route.End.
}

// Plan is the finished layout of a stage.
type Plan struct {
	Request
	Size    draw.Point // Size is the size that the arrangement fills, including its own margins.
	Spots   []Spot     // Spots has the members first, and then the clients.
	Legend  draw.Rect  // Legend is the area for the legend. It is empty if there is no space for one.
	Foot    draw.Rect  // Foot is the area for the footnote.
	LeftOut int        // LeftOut is the number of members that did not fit.
	Compact bool       // Compact is true if the members are in two arcs, with at most one line of state each.
	// Middle is the centre of a ring's ellipse, and Radii are its semi-axes.
	Middle, Radii draw.Point
	Gliding       bool // Gliding is true while the nodes are being animated towards their positions.
	// Walls is the area in which the lines that show network partitions may be drawn, clear of clients and labels. The
	// Replicas arrangement draws no such lines, and uses this field for the area of the links below the replicas.
	Walls draw.Rect

	router *route.Router
	turn   float32 // turn moves all members along the ring, by this part of the distance between two of them.
}

// Lengths are in pixels.
const (
	margin          = 12
	pillHigh        = part.ClientHead
	line            = 20
	clientRowHeight = pillHigh + 22
	mostInRows      = 7
)

// New lays out a stage. If the members do not fit in the requested arrangement, it uses the compact one. Members that
// still do not fit are left out.
func New(r Request) *Plan {
	p := empty(r)
	if len(r.Members) > p.capacity() {
		r.Footnote = true
		p = empty(r)
		p.Members, p.LeftOut = Keep(p.Members, p.capacity(), p.Rank)
	}
	p.Rank = nil // Drop the function, which would keep the caller's model from being garbage collected.
	if roomy := *p; roomy.arrange() {
		p = &roomy
	} else {
		p.compact()
	}
	p.move(r.Area.Min.Add(p.shortenRows()/2-ownMargin.X, -ownMargin.Y))
	return p
}

// ownMargin is the empty border that every arrangement leaves around its drawing. Since nothing is drawn there, the
// layout may extend this far beyond the requested area.
var ownMargin = draw.Point{X: 4, Y: 2}

func empty(r Request) *Plan {
	p := &Plan{Request: r}
	p.Size.X, p.Size.Y = max(r.Area.Dx()+2*ownMargin.X, LeastWidth), max(r.Area.Dy()+2*ownMargin.Y, LeastHeight)
	if r.Footnote {
		p.Size.Y -= line
		p.Foot = draw.Box(margin, p.Size.Y, p.Size.X-2*margin, line-2)
	}
	p.Walls.Max = p.Size
	return p
}

// arrange lays out the requested arrangement with full space for each member's state. It reports false if the stage is
// too small for that.
func (p *Plan) arrange() bool {
	switch {
	case p.Small && p.small():
		return true
	case len(p.Members) == 0 || len(p.Members) > mostInRows:
		return false
	case p.Kind == Coordinator:
		p.coordinator()
		return true
	case p.Kind == Replicas:
		p.replicas()
		return true
	case p.Kind == Ring:
		return p.ring()
	case p.LargeNodes && p.triangle():
		return true
	}
	return p.rows()
}

// capacity returns how many members fit in the compact arrangement.
func (p *Plan) capacity() int { return 2 * int(p.compactArea().Dy()/compactPitch) }

// Keep returns the count members with the lowest ranks, in their original order, and the number of members left out. It
// modifies members.
func Keep(members []trace.NodeID, count int, rank func(trace.NodeID) int) (kept []trace.NodeID, leftOut int) {
	ranked := slices.Clone(members)
	sorting.SortStableFunc(ranked, func(a, b trace.NodeID) int { return rank(a) - rank(b) })
	leftOut = max(0, len(ranked)-count)
	ranked = ranked[:len(ranked)-leftOut]
	return slices.DeleteFunc(members, func(n trace.NodeID) bool { return !slices.Contains(ranked, n) }), leftOut
}

// Spot returns the layout of node n, or nil if the node is not on the stage.
func (p *Plan) Spot(n trace.NodeID) *Spot {
	for i := range p.Spots {
		if p.Spots[i].Node == n {
			return &p.Spots[i]
		}
	}
	return nil
}

func (p *Plan) wide() bool    { return p.Size.X >= WideFrom }
func (p *Plan) upright() bool { return !p.wide() && p.Size.Y > 0.8*p.Size.X }

func between(left, top, right, bottom float32) draw.Rect {
	return draw.Rect{Min: draw.Point{X: left, Y: top}, Max: draw.Point{X: right, Y: bottom}}
}

// clientColumn stacks the clients in an area. Each card grows downwards with the client's answers.
func (p *Plan) clientColumn(area draw.Rect) {
	const forAnswers = 124
	pitch := area.Dy() / float32(max(1, len(p.Clients)))
	for i, n := range p.Clients {
		top := area.Min.Y + float32(i)*pitch
		box := draw.Box(area.Min.X, paint.Round(top+max(0, pitch-forAnswers)/2), area.Dx(), pillHigh)
		p.addClient(n, box, top+pitch-6, route.Right, 0)
	}
}

// addClient adds a client whose card may grow down to a y coordinate.
func (p *Plan) addClient(n trace.NodeID, box draw.Rect, bottom float32, side, also route.Side) {
	const mostForAnswers = 150
	room := between(box.Min.X, box.Min.Y, box.Max.X, max(box.Max.Y, min(bottom, box.Max.Y+mostForAnswers)))
	p.Spots = append(p.Spots, Spot{Node: n, At: paint.Centre(box), Box: box, Status: room, side: side, also: also})
}

// clientRow puts the clients side by side along the top of the stage, each with its answers beside its name.
func (p *Plan) clientRow() { p.clientRowAt(3) }

func (p *Plan) clientRowAt(top float32) {
	const gap, widest = 8, 380
	pitch := min(widest, (p.Size.X-gap)/float32(max(1, len(p.Clients))))
	for i, n := range p.Clients {
		p.addClient(n, draw.Box(gap+float32(i)*pitch, top, pitch-gap, pillHigh+8), 0, route.Bottom, 0)
	}
}
