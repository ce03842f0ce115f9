package ringreplicas

import (
	"math"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/eventtext"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/widget"
)

// These are the dimensions of a node's name tag on a ring.
const nameWide, nameHigh = 50, 22

// drawRings draws the ring as each of two nodes sees it. These are the first two nodes of the focus, or else the first
// and the last member.
func (r *Picture) drawRings() {
	area, viewers := r.Plan.Legend, r.Frame.Focus.Nodes
	if area.Empty() {
		return
	}
	if len(viewers) < 2 {
		viewers = []trace.NodeID{r.Plan.Members[0], r.Plan.Members[len(r.Plan.Members)-1]}
	}
	gap := max(12, area.Dx()/30)
	width := min((area.Dx()-gap)/2, 400)
	middle := paint.Centre(area).X
	r.drawRing(viewers[0], draw.Box(middle-gap/2-width, area.Min.Y, width, area.Dy()-2))
	r.drawRing(viewers[1], draw.Box(middle+gap/2, area.Min.Y, width, area.Dy()-2))
}

// drawRing draws one node's view of the ring inside a box that represents its memory. A wide box also lists the
// replicas as text.
func (r *Picture) drawRing(viewer trace.NodeID, box draw.Rect) {
	const forWords = 170
	f := r.Frame
	ring := f.State.Ring(viewer, r.ring.Key, f.Now())
	style := draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(draw.Hair), Width: paint.StrokeChip}
	widget.Memory(r.pen, box, style, ring.Natural == nil)
	r.pen.Take(box)
	memory := query.Subject{Kind: query.ShelfSubject, Node: viewer, Shelf: trace.Memory}
	r.Board.DrewShape(memory, r.Board.Rounded(box, widget.MemoryRadius))

	inside := paint.Inset(box, 6)
	title := eventtext.Name(f.Trace(), viewer) + "'s ring"
	if inside.Dx() >= 2*forWords {
		words := draw.Box(inside.Min.X+8, inside.Min.Y+4, forWords-8, inside.Dy()-4)
		r.describeRing(ring, title, words)
		inside.Min.X += forWords
	} else {
		r.pen.Write(draw.Box(inside.Min.X, inside.Min.Y-2, inside.Dx(), paint.LineHeight), paint.Centred(large(draw.Text)), title)
		inside.Min.Y += paint.LineHeight
	}
	if ring.Natural != nil {
		r.drawCircle(ring, inside)
	}
}

func (r *Picture) describeRing(ring query.Ring, title string, area draw.Rect) {
	r.pen.Write(draw.Box(area.Min.X, area.Min.Y, area.Dx(), paint.LineHeight), large(draw.Text), title)
	if ring.Natural == nil {
		return
	}
	area.Min.Y += paint.LineHeight + 2
	var agreeing []trace.NodeID
	for _, id := range r.Plan.Members {
		if id != ring.Viewer && slices.Equal(r.Frame.State.Ring(id, ring.Key, r.Frame.Now()).Natural, ring.Natural) {
			agreeing = append(agreeing, id)
		}
	}
	agreement := "No other node has this ring."
	if len(agreeing) > 0 {
		agreement = "Same ring at " + r.names(agreeing) + "."
	}
	area.Min.Y = r.pen.Paragraph(area, paint.Strong(draw.Text), agreement) + paint.LineHeight
	area.Min.Y = r.pen.Paragraph(area, paint.Small(draw.Muted), "The row's replicas:")
	r.pen.Paragraph(area, paint.Strong(draw.Text), r.names(ring.Natural))
}

func (r *Picture) names(nodes []trace.NodeID) string {
	var names []string
	for _, id := range nodes {
		names = append(names, eventtext.Name(r.Frame.Trace(), id))
	}
	return strings.Join(names, ", ")
}

// drawCircle draws a ring with the row's token at the top, and a bold arc from there to the row's last replica. The
// nodes are evenly spaced in token order. A node that the viewer does not know leaves a gap, so that two rings can be
// compared.
func (r *Picture) drawCircle(ring query.Ring, area draw.Rect) {
	const forRowName = 20
	radius := paint.Round(min((area.Dy()-forRowName)/2-2, (area.Dx()-nameWide)/2/0.75))
	centre := paint.Centre(area).Add(0, forRowName/2)
	first := max(0, slices.IndexFunc(ring.Nodes, func(n query.RingNode) bool { return n.Token >= ring.Token }))
	nodes := slices.Concat(ring.Nodes[first:], ring.Nodes[:first])
	turnOf := func(i int) float32 { return (float32(i) + 0.5) / float32(len(nodes)) }
	at := func(turn float32) draw.Point {
		sin, cos := math.Sincos(2 * math.Pi * float64(turn))
		return centre.Add(radius*float32(sin), -radius*float32(cos))
	}

	last := slices.IndexFunc(nodes, func(n query.RingNode) bool { return n.Node == ring.Natural[len(ring.Natural)-1] })
	r.pen.List.Circle(centre, radius, draw.Style{Stroke: draw.Solid(draw.Hair), Width: paint.StrokeChip})
	r.pen.List.Arc(centre, radius, 0, turnOf(last), draw.Style{Stroke: draw.Solid(draw.Text), Width: paint.StrokeArc})
	for i := range last {
		between := (turnOf(i) + turnOf(i+1)) / 2
		r.pen.ArrowHead(at(between+0.015), paint.Direction(at(between-0.015), at(between+0.015)), 11, draw.Text)
	}
	r.pen.List.Circle(at(0), 5, draw.Style{Fill: draw.Solid(draw.Text)})
	name := paint.Around(at(0).Add(0, -15), area.Dx(), paint.LineHeight)
	r.pen.Write(name, paint.Centred(paint.Small(draw.Text)), r.rowName()+"'s row", "the row")
	for i, n := range nodes {
		if n.Seen != "" && n.Seen != vocab.StatusLeft {
			r.drawOnCircle(n.Node, at(turnOf(i)), slices.Contains(ring.Natural, n.Node))
		}
	}
}

func (r *Picture) drawOnCircle(id trace.NodeID, at draw.Point, isReplica bool) {
	style := draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(draw.Hair), Width: paint.StrokeChip}
	ink := draw.Text
	if isReplica {
		style, ink = draw.Style{Fill: draw.Solid(draw.Text)}, draw.Background
	}
	box := paint.Around(at, nameWide, nameHigh)
	r.pen.List.Rect(box, nameHigh/2, style)
	r.pen.Write(box, paint.Centred(paint.Strong(ink)), eventtext.Name(r.Frame.Trace(), id))
}
