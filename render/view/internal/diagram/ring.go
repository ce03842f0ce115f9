package diagram

import (
	"math"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/piece"
)

const (
	mostRingNodes = 12 // that have room on a circle
	outlineGap    = 5  // between a node and a quorum's outline, and between two outlines
)

func (d *Diagram) ring() query.Ring {
	var viewer trace.NodeID
	if len(d.Nodes) > 0 {
		viewer = d.Nodes[0]
	}
	return d.Ring(viewer, d.Tablet, d.Now)
}

// drawRing draws a node's ring with the two quorums, every replica's Paxos state beside it, and below what the quorums come to.
func (d *Diagram) drawRing(area draw.Rect) (bottom float32) {
	if !d.HasRing() {
		return d.pen.Paragraph(d.title(area, "Ring"), paint.Strong(draw.Muted), noRing)
	}
	r := d.ring()
	title, remarks := d.ringTitle(r)
	body := d.title(area, title, remarks...)
	side := paint.Round(min(body.Dy()-3*paint.LineHeight-gap, body.Dx()*0.47, 300))
	d.drawCircle(r, draw.Box(body.Min.X, body.Min.Y, side, side))
	d.drawAcceptors(r, draw.Rect{Min: body.Min.Add(side+gap, 0), Max: draw.Point{X: body.Max.X, Y: body.Min.Y + side}})
	return d.drawQuorumLines(r, draw.Rect{Min: body.Min.Add(0, side+gap), Max: body.Max})
}

// circle is where a ring's nodes and its key are drawn. Angles are turns clockwise from the top.
type circle struct {
	centre       draw.Point
	radius, disc float32
	angles       []float32 // of the nodes
	key          float32
}

func (c circle) at(angle, beyond float32) draw.Point {
	sin, cos := math.Sincos(2 * math.Pi * float64(angle))
	return c.centre.Add(float32(sin)*(c.radius+beyond), -float32(cos)*(c.radius+beyond))
}

// newCircle puts the lowest token at the bottom, so that four even nodes stand as on the stage. Where tokens are not known, or so
// close that nodes would overlap, only their order is kept.
func newCircle(r query.Ring, box draw.Rect) circle {
	n := float32(len(r.Nodes))
	c := circle{centre: paint.Centre(box), disc: paint.Round(max(10, min(21, box.Dx()/10, box.Dx()/(n+1.5))))}
	c.radius = box.Dx()/2 - c.disc - 2*outlineGap - 2
	angle := func(token int64) float32 { return 1 + float32(float64(token)/(1<<64)) }
	apart := r.Tokens
	for i, node := range r.Nodes {
		c.angles = append(c.angles, angle(node.Token))
		next := angle(r.Nodes[(i+1)%len(r.Nodes)].Token)
		apart = apart && (n == 1 || paint.Distance(c.at(c.angles[i], 0), c.at(next, 0)) > 2*c.disc+2)
	}
	if c.key = angle(r.Token); apart {
		return c
	}
	c.key = 0.5 + 0.5/n
	for i, node := range r.Nodes {
		if c.angles[i] = 0.5 + float32(i+1)/n; node.Token < r.Token {
			c.key = c.angles[i] + 0.5/n
		}
	}
	return c
}

func (d *Diagram) drawCircle(r query.Ring, box draw.Rect) {
	if box.Dx() < 90 {
		return
	}
	r.Nodes = r.Nodes[:min(len(r.Nodes), mostRingNodes)]
	c, list := newCircle(r, box), d.pen.List
	place := func(n trace.NodeID) int {
		return slices.IndexFunc(r.Nodes, func(o query.RingNode) bool { return o.Node == n })
	}
	for i, q := range r.Quorums {
		var points []draw.Point
		for k, n := range r.Nodes {
			if slices.Contains(q.Nodes, n.Node) {
				points = append(points, c.at(c.angles[k], 0))
			}
		}
		if points != nil {
			piece.Quorum(d.pen, q, points, c.disc+outlineGap*float32(len(r.Quorums)-i))
		}
	}
	list.Circle(c.centre, c.radius, draw.Style{Stroke: draw.Solid(draw.Hair), Width: 1})
	if len(r.Natural) > 0 && place(r.Natural[len(r.Natural)-1]) >= 0 {
		end := c.angles[place(r.Natural[len(r.Natural)-1])]
		if end < c.key {
			end++
		}
		list.Arc(c.centre, c.radius, c.key, end, draw.Style{Stroke: draw.Solid(draw.Text), Width: paint.StrokeArc})
	}
	for i, n := range r.Nodes {
		d.drawRingNode(r, n, c.at(c.angles[i], 0), c.disc)
		if word := movement(n); word != "" {
			span := paint.Measure(paint.Small(draw.Text), word)
			at := c.at(c.angles[i], 0)
			inward := paint.Direction(at, c.centre)
			at = at.Add(inward.X*(c.disc+4+span/2), inward.Y*(c.disc+4+smallLine/2))
			d.pen.Write(draw.Box(at.X-span/2-2, at.Y-smallLine/2, span+4, smallLine), paint.Centred(paint.Small(draw.Text)), word)
		}
	}
	if r.Natural != nil {
		d.drawRingKey(r, c)
	}
}

// drawRingKey points at the key's token from inside, where no node can hide it.
func (d *Diagram) drawRingKey(r query.Ring, c circle) {
	d.pen.Marks.Add(legend.RingKey)
	tip, label := c.at(c.key, 0), "key "+r.Key
	if slices.ContainsFunc(c.angles, func(a float32) bool { return paint.Distance(c.at(a, 0), tip) < c.disc+4 }) {
		tip = c.at(c.key, -c.disc-2)
	}
	inward := paint.Direction(tip, c.centre)
	d.pen.List.Polygon(draw.Style{Fill: draw.Solid(draw.Text)}, paint.Turned(tip, inward, []draw.Point{{X: 1}, {X: 11, Y: -5}, {X: 11, Y: 5}})...)
	span := paint.Measure(paint.Small(draw.Text), label)
	at := tip.Add(inward.X*(14+span/2), inward.Y*(14+smallLine/2))
	box := draw.Box(at.X-span/2-2, at.Y-smallLine/2, span+4, smallLine)
	if d.pen.Write(box, paint.Centred(paint.Small(draw.Text)), label); d.probed(box) {
		d.found = d.keyText(r)
	}
}

func (d *Diagram) drawRingNode(r query.Ring, n query.RingNode, at draw.Point, radius float32) {
	style, ink := draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(draw.Hair), Width: paint.StrokeChip}, draw.Muted
	switch {
	case slices.Contains(r.Natural, n.Node):
		d.pen.Marks.Add(legend.NaturalReplica)
		style, ink = draw.Style{Fill: draw.Solid(draw.Text)}, draw.Background
	case slices.Contains(r.Pending, n.Node):
		d.pen.Marks.Add(legend.PendingReplica)
		style.Stroke, style.Width, style.Dash, ink = draw.Solid(draw.Text), 2.5, paint.Dashed, draw.Text
	case outsideRing(r, n):
		d.pen.Marks.Add(legend.OutsideRing)
		style.Dash = draw.Dash{On: 2, Off: 4}
	case r.Natural == nil: // from logs, or the viewer does not run
		style.Fill, ink = draw.Solid(draw.Raise), draw.Text
	}
	d.pen.List.Circle(at, radius, style)
	name, box := d.name(n.Node), draw.Box(at.X-radius, at.Y-radius, 2*radius, 2*radius)
	text := paint.Centred(paint.Strong(ink))
	text.Size = paint.SizeSmall
	d.pen.Write(paint.Inset(box, 1), text, name, shortName(name))
	if n.Opinion == query.PresumedDown && n.Seen != vocab.StatusLeft {
		d.pen.Mark(legend.CountsAsDown, draw.Box(at.X+radius*0.75-8, at.Y-radius*0.75-8, 16, 16), draw.None)
	}
	if d.probed(box) {
		d.found = d.ringNodeText(r, n)
	}
}

// movement says that a node joins or leaves in the viewer's ring, "" for neither.
func movement(n query.RingNode) string {
	return map[vocab.RingStatus]string{vocab.StatusBoot: "joining", vocab.StatusLeaving: "leaving"}[n.Seen]
}

func outsideRing(r query.Ring, n query.RingNode) bool {
	return n.Opinion == query.Unaware || r.Natural != nil && (n.Seen == "" || n.Seen == vocab.StatusLeft)
}

// shortName returns the number that a name ends in, else its first letters.
func shortName(name string) string {
	if stem := strings.TrimRight(name, "0123456789"); stem != name {
		return name[len(stem):]
	}
	return string([]rune(name)[:min(2, len([]rune(name)))])
}
