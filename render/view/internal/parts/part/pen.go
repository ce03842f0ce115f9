package part

import (
	"slices"

	"tabletop/assets/colors"
	"tabletop/render/draw"
	"tabletop/render/view/internal/parts/legend"
	"tabletop/render/view/internal/parts/paint"
)

// These are the widths of all lines.
const (
	hairline  = 0.8
	wire      = 1.2 // wire is for dashes, icons and outlines that carry meaning.
	PathWidth = 2   // PathWidth is for the paths of messages, and nothing else has it.
	bold      = 2.4
	thick     = 4
)

// These are the radii of corners. Tags and messages are round.
const (
	cardCorner  = 12
	shelfCorner = 9
	valueCorner = 6
)

// Pen draws parts into a display list. Its Space records where they are, so that later labels can avoid them.
type Pen struct {
	paint.Space
	Marks legend.Set // Marks are the symbols drawn so far, for the legend.
	// Hall draws pale lines darker and wider, because they wash out on a projector.
	Hall bool

	list    *draw.List
	zoom    float32
	grounds []ground
}

// ground is a surface that later parts may stand on.
type ground struct {
	box   draw.Rect
	color draw.Token
}

// NewPen returns a pen for a list. Labels are kept inside area.
func NewPen(l *draw.List, area draw.Rect) *Pen {
	p := &Pen{}
	p.Reset(l, area)
	return p
}

// Reset prepares the pen for a new frame. It forgets what was drawn, but reuses its buffers.
func (p *Pen) Reset(l *draw.List, area draw.Rect) {
	p.list, p.zoom, p.grounds, p.Marks = l, 1, p.grounds[:0], 0
	p.Space.Reset(area)
}

// MatchText scales lines, corners and signs to suit words of a size. It is for a diagram that is not magnified as a whole.
func (p *Pen) MatchText(size float32) { p.zoom = size / LabelSize }

// Magnified lets a function draw a picture of a size at the origin, and then magnifies that picture and moves it to a point.
func (p *Pen) Magnified(at draw.Point, factor float32, size draw.Point, paintParts func(*Pen)) {
	first, inner := len(p.list.Ops), NewPen(p.list, draw.Rect{Max: size})
	inner.Hall = p.Hall
	paintParts(inner)
	p.list.Scale(first, factor)
	p.list.Shift(first, at)
}

// Layer is a position in the order of painting.
type Layer int

// Layer returns the position above everything that has been drawn so far.
func (p *Pen) Layer() Layer { return Layer(len(p.list.Ops)) }

// Into puts what a function draws at an earlier position in the order of painting.
func (p *Pen) Into(layer Layer, paintParts func()) {
	end := len(p.list.Ops)
	paintParts()
	added := slices.Clone(p.list.Ops[end:])
	p.list.Ops = slices.Insert(p.list.Ops[:end], int(layer), added...)
}

func filled(color draw.Token) draw.Style { return draw.Style{Fill: draw.Solid(color)} }

func (p *Pen) stroke(color draw.Token, width float32) draw.Style {
	if p.Hall {
		width = max(width, wire)
		if color == lineColor {
			color = wireColor
		} else if first := draw.Term(0); color >= first && color < first+colors.DataColors {
			color = colors.DataInk + color - first
		}
	}
	return draw.Style{Stroke: draw.Solid(color), Width: width * p.zoom}
}

func (p *Pen) rounded(color draw.Token, width float32) draw.Style {
	style := p.stroke(color, width)
	style.Round = true
	return style
}

func (p *Pen) dashed(color draw.Token) draw.Style {
	if color == lineColor { // Dashes carry meaning, so they must not be pale.
		color = wireColor
	}
	style := p.stroke(color, wire)
	style.Dash = draw.Dash{On: 4.5 * p.zoom, Off: 3.5 * p.zoom}
	return style
}

func (p *Pen) dotted(color draw.Token, width float32) draw.Style {
	style := p.rounded(color, width)
	style.Dash = draw.Dash{On: 0.6 * p.zoom, Off: 2.6 * style.Width}
	return style
}

// groundAt returns the colour of the card, the shelf or the stage at a point.
func (p *Pen) groundAt(at draw.Point) draw.Token {
	for _, g := range slices.Backward(p.grounds) {
		if g.box.Contains(at) {
			return g.color
		}
	}
	return stageColor
}

// Clear hides the lines in a box, so that words can be read there.
func (p *Pen) Clear(box draw.Rect) {
	p.list.Rect(box, min(valueCorner, box.Dy()/4), filled(p.groundAt(paint.Centre(box))))
}

// ClearAround hides the lines around a point.
func (p *Pen) ClearAround(at draw.Point, radius float32) {
	p.list.Circle(at, radius, filled(p.groundAt(at)))
}

// Hides reports whether a box would lie over words, a node, a badge or another label.
func (p *Pen) Hides(box draw.Rect) bool {
	return slices.ContainsFunc(p.list.Ops, func(op draw.Op) bool {
		switch op.Kind {
		case draw.TextOp:
			size, width := op.Text.Size, Text{font: op.Text.Font, size: op.Text.Size}.Width(op.String)
			return paint.Overlap(box, draw.Box(op.At.X-width*float32(op.Text.Align)/2, op.At.Y-size, width, 1.3*size))
		case draw.CircleOp:
			return paint.Overlap(box, draw.Ring(op.At, op.Radius))
		case draw.RectOp:
			isLabel := op.Radius == MessageCorner || op.Radius == TagHeight/2.0
			return isLabel && paint.Overlap(box, op.Rect)
		}
		return false
	})
}

// Veil dims a box, such as the part of a chart that lies in the future.
func (p *Pen) Veil(box draw.Rect) {
	p.list.Rect(box, 0, draw.Style{Fill: draw.Fade(p.groundAt(paint.Centre(box)), 0.55)})
}

// Cover hides everything in a box.
func (p *Pen) Cover(box draw.Rect) { p.list.Rect(box, 0, filled(p.groundAt(paint.Centre(box)))) }

// shadow draws three translucent shapes below a box. They cover only its lower edge, since the rest would be hidden.
func (p *Pen) shadow(box draw.Rect, corner float32) {
	box.Min.Y = max(box.Min.Y, box.Max.Y-2*corner)
	for _, down := range [...]float32{4.5, 2.6, 1.2} {
		p.list.Rect(draw.Rect{Min: box.Min.Add(0, down), Max: box.Max.Add(0, down)}, corner,
			draw.Style{Fill: draw.Fade(colors.Shadow, 0.028)})
	}
}
