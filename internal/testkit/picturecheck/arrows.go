package picturecheck

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"tabletop/assets/colors"
	"tabletop/render/draw"
)

// Only messages have these sizes. A test of package view checks that they are still those of its parts.
const (
	PathWidth   = 2
	LabelCorner = 13
	HeadLength  = 9
)

// Arrow is the drawn path of a message.
type Arrow struct {
	Way   []draw.Point
	Index int // Index is that of the last operation that draws it.
}

// Arrows returns the paths of the messages. One that is on its way is drawn in two pieces, which are joined here.
func (f *Frame) Arrows() (all []Arrow) {
	for i, op := range f.Ops {
		if op.Kind != draw.PolylineOp || op.Style.Width != PathWidth {
			continue
		}
		way, last := slices.Clone(f.points(op)), len(all)-1
		if isDottedRest := op.Style.Dash.On > 0 && last >= 0 && all[last].Index == i-1; isDottedRest {
			slices.Reverse(way)
			all[last] = Arrow{Way: slices.Concat(all[last].Way, way[1:]), Index: i}
		} else {
			all = append(all, Arrow{Way: way, Index: i})
		}
	}
	return all
}

func (f *Frame) points(op draw.Op) []draw.Point { return f.Points[op.First:][:op.Count] }

// Crossings returns a complaint for each two messages that cross.
func (f *Frame) Crossings() (all []string) {
	arrows := f.Arrows()
	for i, a := range arrows {
		for _, b := range arrows[:i] {
			if cross(a.Way, b.Way) {
				all = append(all, fmt.Sprintf("the messages from %v and from %v cross", a.Way[0], b.Way[0]))
			}
		}
	}
	return all
}

// Cards returns the boxes of the cards, which stand on a shadow or have dashes.
func (f *Frame) Cards() (all []draw.Rect) {
	for i, op := range f.Ops {
		isCard := op.Style.Fill.Token == draw.Panel && i > 0 && f.Ops[i-1].Style.Fill.Token == colors.Shadow
		isGone := op.Style.Fill.Token == draw.Background && op.Style.Dash.On > 0
		if op.Kind == draw.RectOp && (isCard || isGone) {
			all = append(all, op.Rect)
		}
	}
	return all
}

// BehindNodes returns a complaint for each message that passes through a node or a card at which it neither begins nor ends.
func (f *Frame) BehindNodes() (all []string) {
	const nearEnd, body = HeadLength + 4, 0.82
	for _, a := range f.Arrows() {
		first, last, along := a.Way[0], a.Way[len(a.Way)-1], dense(a.Way)
		for _, card := range f.Cards() {
			isOwn := card.Grow(nearEnd).Contains(first) || card.Grow(nearEnd).Contains(last)
			if !isOwn && slices.ContainsFunc(along, card.Grow(-1).Contains) {
				all = append(all, fmt.Sprintf("the message from %v passes through the card at %v", first, card))
			}
		}
		for _, n := range f.Places {
			if slices.ContainsFunc(along, func(at draw.Point) bool { return distance(at, n.At) < body*n.Radius }) {
				all = append(all, fmt.Sprintf("the message from %v passes through node %d", first, n.Node))
			}
		}
	}
	return all
}

// CoveredHeads returns a complaint for each arrow whose head lies under something that is drawn later.
func (f *Frame) CoveredHeads() (all []string) {
	for _, a := range f.Arrows() {
		if a.Index+1 == len(f.Ops) || f.Ops[a.Index+1].Kind != draw.PolygonOp {
			continue
		}
		head := middle(draw.Bounds(f.points(f.Ops[a.Index+1])))
		for _, op := range f.Ops[a.Index+2:] {
			if op.Kind == draw.RectOp && op.Style.Fill.Opacity == 255 && op.Rect.Contains(head) {
				all = append(all, fmt.Sprintf("the head at %v is covered", head))
			}
		}
	}
	return all
}

// StrayLabels returns a complaint for each label of a message that no arrow or line leads to.
func (f *Frame) StrayLabels() (all []string) {
	const near = 20
	for _, op := range f.Ops {
		leadsToIt := func(line draw.Op) bool {
			if line.Kind != draw.PolylineOp || line.Style.Stroke.Token == draw.Rule {
				return false
			}
			along := dense(f.points(line))
			return len(along) > near && slices.ContainsFunc(along, op.Rect.Grow(near).Contains)
		}
		isLabel := op.Kind == draw.RectOp && op.Radius == LabelCorner && op.Style.Fill.Token != colors.Shadow
		if !isLabel || slices.ContainsFunc(f.Ops, leadsToIt) {
			continue
		}
		if words := f.wordsIn(op.Rect); !strings.Contains(words, "nowhere") { // That task is never sent.
			all = append(all, fmt.Sprintf("%q has no arrow", words))
		}
	}
	return all
}

func (f *Frame) wordsIn(box draw.Rect) string {
	var words []string
	for _, op := range f.Ops {
		if op.Kind == draw.TextOp && box.Contains(op.At) {
			words = append(words, op.String)
		}
	}
	return strings.Join(words, " ")
}

// dense returns a point for each pixel of a line's length.
func dense(line []draw.Point) (all []draw.Point) {
	var along float32
	for i := 1; i < len(line); i++ {
		a, b := line[i-1], line[i]
		length := distance(a, b)
		for ; along < length; along++ {
			all = append(all, a.Add((b.X-a.X)*along/length, (b.Y-a.Y)*along/length))
		}
		along -= length
	}
	return all
}

// cross reports whether two lines cross. Lines that only touch do not.
func cross(a, b []draw.Point) bool {
	straddles := func(from, to, p, q draw.Point) bool {
		side := func(at draw.Point) float32 { return (to.X-from.X)*(at.Y-from.Y) - (to.Y-from.Y)*(at.X-from.X) }
		return side(p)*side(q) < 0
	}
	for i := 1; i < len(a); i++ {
		for k := 1; k < len(b); k++ {
			if straddles(a[i-1], a[i], b[k-1], b[k]) && straddles(b[k-1], b[k], a[i-1], a[i]) {
				return true
			}
		}
	}
	return false
}

func middle(r draw.Rect) draw.Point { return r.Min.Add(r.Dx()/2, r.Dy()/2) }

func distance(a, b draw.Point) float32 {
	return float32(math.Hypot(float64(a.X-b.X), float64(a.Y-b.Y)))
}
