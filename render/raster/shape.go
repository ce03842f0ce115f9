package raster

import (
	"image"
	imagedraw "image/draw"
	"math"

	"tabletop/render/draw"
)

// shape paints a fill, its marks and its outline.
func (p *Painter) shape(l *draw.List, op *draw.Op) {
	style, closed := &op.Style, false
	p.outline, closed = l.AppendOutline(p.outline[:0], op, p.scale)
	if closed && len(p.outline) > 2 {
		p.fill(style)
	}
	if style.Width <= 0 || len(p.outline) < 2 || !visible(&p.palette, style.Stroke) {
		return
	}
	dash := draw.Dash{On: style.Dash.On * p.scale, Off: style.Dash.Off * p.scale}
	half := style.Width * p.scale / 2
	cut := false
	p.dashes, p.ends, cut = draw.AppendDashes(p.dashes[:0], p.ends[:0], p.outline, closed, dash)
	switch {
	case cut:
		first := 0
		for _, end := range p.ends {
			p.line(p.dashes[first:end], false, half, style)
			first = end
		}
	case op.Kind == draw.RectOp || op.Kind == draw.CircleOp:
		p.frame(op, half)
	default:
		p.line(p.outline, closed, half, style)
	}
}

// fill paints what lies within the outline.
func (p *Painter) fill(style *draw.Style) {
	fill, hatch := visible(&p.palette, style.Fill), visible(&p.palette, style.Hatch)
	if (fill || hatch) && p.begin(draw.Bounds(p.outline)) {
		p.loop(p.outline, false)
		if fill {
			p.lay(style.Fill, false)
		}
		if hatch {
			p.lay(style.Hatch, true)
		}
	}
	if !visible(&p.palette, style.Dots) {
		return
	}
	r := p.clip
	area := draw.Box(float32(r.Min.X), float32(r.Min.Y), float32(r.Dx()), float32(r.Dy()))
	p.dots = draw.AppendDots(p.dots[:0], p.outline, area, p.scale)
	radius := draw.DotRadius * p.scale
	for _, at := range p.dots {
		if box := draw.Ring(at, radius); p.begin(box) {
			p.ribbed = draw.AppendRound(p.ribbed[:0], box, radius, draw.Corner(radius))
			p.loop(p.ribbed, false)
			p.lay(style.Dots, false)
		}
	}
}

// frame strokes a rectangle or circle; square corners stay square.
func (p *Painter) frame(op *draw.Op, half float32) {
	r, radius := op.Frame(p.scale)
	if !p.begin(r.Grow(half)) {
		return
	}
	outer := radius + half
	if radius == 0 {
		outer = 0
	}
	p.ribbed = draw.AppendRound(p.ribbed[:0], r.Grow(half), outer, draw.Corner(outer))
	p.loop(p.ribbed, false)
	if inner := r.Grow(-half); !inner.Empty() {
		p.ribbed = draw.AppendRound(p.ribbed[:0], inner, radius-half, draw.Corner(outer))
		p.loop(p.ribbed, true)
	}
	p.lay(op.Style.Stroke, false)
}

// line strokes a path with round joins.
func (p *Painter) line(path []draw.Point, closed bool, half float32, style *draw.Style) {
	if len(path) < 2 || !p.begin(draw.Bounds(path).Grow(half)) {
		return
	}
	p.ribs = draw.AppendRibs(p.ribs[:0], path, closed, half, style.Round)
	p.ribbed = p.ribbed[:0]
	for _, rib := range p.ribs {
		p.ribbed = append(p.ribbed, rib.LeftEnd(half))
	}
	if closed {
		p.loop(p.ribbed, false)
		p.ribbed = p.ribbed[:0]
	}
	for i := range p.ribs {
		p.ribbed = append(p.ribbed, p.ribs[len(p.ribs)-1-i].RightEnd(half))
	}
	p.loop(p.ribbed, false)
	p.lay(style.Stroke, false)
}

// begin starts the coverage of a shape that lies in box; it reports false if none of it can be seen.
func (p *Painter) begin(box draw.Rect) bool {
	const far = 1 << 20
	clamp := func(v float32) float64 { return float64(min(max(v, -far), far)) }
	area := image.Rect(
		int(math.Floor(clamp(box.Min.X))), int(math.Floor(clamp(box.Min.Y))),
		int(math.Ceil(clamp(box.Max.X))), int(math.Ceil(clamp(box.Max.Y))),
	).Intersect(p.clip)
	if area.Empty() {
		return false
	}
	p.area, p.path, p.loops = area, p.path[:0], p.loops[:0]
	return true
}

// loop adds a closed outline to the coverage; backwards, it is taken away from one that it lies in.
func (p *Painter) loop(points []draw.Point, backwards bool) {
	dx, dy := float32(p.area.Min.X), float32(p.area.Min.Y)
	for i := range points {
		at := points[i]
		if backwards {
			at = points[len(points)-1-i]
		}
		p.path = append(p.path, at.Add(-dx, -dy))
	}
	p.loops = append(p.loops, len(p.path))
}

// lay paints the shape in a colour, either whole or only its hatching.
func (p *Painter) lay(c draw.Color, hatched bool) {
	if p.recorder != nil {
		p.recorder.shape(c, hatched)
		return
	}
	p.cut(hatched)
	p.blend(&stamp{&p.mask, p.area.Min, p.area, c})
}

// cut turns the shape into the mask, whose origin is the corner of the shape's area. The rasterizer is fastest there.
func (p *Painter) cut(hatched bool) {
	w, h := p.area.Dx(), p.area.Dy()
	p.cover.Reset(w, h)
	p.cover.DrawOp = imagedraw.Src
	first := 0
	for _, end := range p.loops {
		for i, at := range p.path[first:end] {
			if i == 0 {
				p.cover.MoveTo(at.X, at.Y)
			} else {
				p.cover.LineTo(at.X, at.Y)
			}
		}
		p.cover.ClosePath()
		first = end
	}
	if cap(p.mask.Pix) < w*h {
		p.mask.Pix = make([]uint8, w*h)
	}
	p.mask = image.Alpha{Pix: p.mask.Pix[:w*h], Stride: w, Rect: p.cover.Bounds()}
	p.cover.Draw(&p.mask, p.mask.Rect, image.Opaque, image.Point{})
	if hatched {
		p.hatch()
	}
}

// hatch leaves of the mask what lies on the hatching: lines from lower left to upper right, on one grid for the whole
// picture. A line's edge is as soft as that of a stroke.
func (p *Painter) hatch() {
	pitch, half := float64(draw.HatchPitch*p.scale), float64(draw.HatchWidth*p.scale/2)
	for y := p.area.Min.Y; y < p.area.Max.Y; y++ {
		row := p.mask.Pix[(y-p.area.Min.Y)*p.mask.Stride:][:p.mask.Stride]
		for x := range row {
			if row[x] == 0 {
				continue
			}
			across := (float64(x+p.area.Min.X+y) + 1) / math.Sqrt2
			off := math.Abs(across - math.Round(across/pitch)*pitch)
			covered := min(max(half+0.5-off, 0), 1)
			row[x] = uint8(float64(row[x])*covered + 0.5)
		}
	}
}
