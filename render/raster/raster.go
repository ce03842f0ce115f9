// Package raster paints a display list into an image in plain Go: the golden pictures, the exports, and the judge of the
// mesh that the graphics card draws. It also writes the list as SVG.
//
// It never opens a window and starts no goroutine. For an animation, a Screen repaints only what has changed.
//
//	picture := raster.Render(&list, assets.Dark(), 1280, 720, 2)
//	err := png.Encode(w, picture)
package raster

import (
	"encoding/binary"
	"image"
	"image/color"
	"math"

	"golang.org/x/image/vector"

	"tabletop/assets"
	"tabletop/render/draw"
	"tabletop/render/internal/glyph"
)

// Render paints a list of width × height CSS pixels on the palette's background; scale is device pixels per CSS pixel.
func Render(l *draw.List, p assets.Palette, width, height int, scale float32) *image.RGBA {
	return New(p).Render(l, width, height, scale)
}

// Painter paints many lists with one palette and keeps the glyphs between them.
type Painter struct {
	palette assets.Palette
	set     *glyph.Set
	glyphs  map[glyph.Key]*image.Alpha

	// Of the picture being painted.
	dst   *image.RGBA
	clip  image.Rectangle
	scale float32
	// recorder takes the shapes and glyphs in place of dst, unless it is nil.
	recorder recorder

	// Memory for one shape.
	area    image.Rectangle // The shape lies within these pixels.
	path    []draw.Point    // These are the corners of its loops, relative to area.
	loops   []int           // Each loop ends at one of these positions in path.
	cover   vector.Rasterizer
	mask    image.Alpha
	outline []draw.Point
	dashes  []draw.Point
	ends    []int
	ribs    []draw.Rib
	dots    []draw.Point
	ribbed  []draw.Point
}

// recorder is told what a painter would paint. It is an interface so that a program without a Screen, such as the page,
// does not carry its code.
type recorder interface {
	shape(c draw.Color, hatched bool)
	glyph(s stamp)
}

// stamp is a colour that is laid over an area of the picture, wherever a mask covers it.
type stamp struct {
	mask  *image.Alpha
	at    image.Point // The mask's origin goes here.
	area  image.Rectangle
	color draw.Color
}

// New returns a painter for a palette.
func New(p assets.Palette) *Painter {
	return &Painter{palette: p, set: glyph.NewSet(), glyphs: map[glyph.Key]*image.Alpha{}}
}

// Render paints a list of width × height CSS pixels on the palette's background; scale is device pixels per CSS pixel.
func (p *Painter) Render(l *draw.List, width, height int, scale float32) *image.RGBA {
	picture := newPicture(width, height, scale)
	p.dst, p.scale = picture, scale
	p.flood(picture.Rect, draw.Background)
	p.paintAll(l)
	p.dst = nil
	return picture
}

func newPicture(width, height int, scale float32) *image.RGBA {
	w := int(math.Round(float64(float32(width) * scale)))
	h := int(math.Round(float64(float32(height) * scale)))
	return image.NewRGBA(image.Rect(0, 0, max(w, 0), max(h, 0)))
}

func (p *Painter) paintAll(l *draw.List) {
	p.clip = p.dst.Rect
	for i := range l.Ops {
		p.paint(l, &l.Ops[i])
	}
}

// paint paints one operation.
func (p *Painter) paint(l *draw.List, op *draw.Op) {
	switch op.Kind {
	case draw.ClipOp:
		p.clip = pixels(op.Rect.Scale(p.scale)).Intersect(p.dst.Rect)
	case draw.UnclipOp:
		p.clip = p.dst.Rect
	case draw.TextOp:
		p.text(op)
	default:
		p.shape(l, op)
	}
}

// pixels rounds a rectangle to whole pixels.
func pixels(r draw.Rect) image.Rectangle {
	round := func(v float32) int { return int(math.Floor(float64(min(max(v, -1e6), 1e6)) + 0.5)) }
	return image.Rect(round(r.Min.X), round(r.Min.Y), round(r.Max.X), round(r.Max.Y))
}

// visible reports whether a colour paints anything.
func visible(p *assets.Palette, c draw.Color) bool {
	return c.Opacity != 0 && p.Of(uint8(c.Token)).A != 0
}

// text paints one line of text.
func (p *Painter) text(op *draw.Op) {
	if !visible(&p.palette, op.Text.Color) {
		return
	}
	line := glyph.Start(op.At, op.Text, op.String, p.scale)
	for _, r := range assets.Composed(op.String) {
		key, x, y := line.Next(r)
		bitmap, ok := p.glyphs[key]
		if !ok {
			bitmap = copied(p.set.Bitmap(key))
			p.glyphs[key] = bitmap
		}
		if bitmap == nil {
			continue
		}
		at := image.Pt(x, y)
		if s := (stamp{bitmap, at, bitmap.Rect.Add(at).Intersect(p.clip), op.Text.Color}); p.recorder != nil {
			p.recorder.glyph(s)
		} else {
			p.blend(&s)
		}
	}
}

// copied returns a bitmap that stays valid.
func copied(bitmap *image.Alpha) *image.Alpha {
	if bitmap == nil {
		return nil
	}
	own := image.NewAlpha(bitmap.Rect)
	for y := range bitmap.Rect.Dy() {
		copy(own.Pix[y*own.Stride:][:own.Stride], bitmap.Pix[y*bitmap.Stride:])
	}
	return own
}

// flood paints an area in an opaque colour.
func (p *Painter) flood(area image.Rectangle, token draw.Token) {
	if area.Empty() {
		return
	}
	ink := p.palette.Of(uint8(token))
	first := p.dst.Pix[p.dst.PixOffset(area.Min.X, area.Min.Y):][:4*area.Dx()]
	for i := 0; i < len(first); i += 4 {
		first[i], first[i+1], first[i+2], first[i+3] = ink.R, ink.G, ink.B, 255
	}
	for y := area.Min.Y + 1; y < area.Max.Y; y++ {
		copy(p.dst.Pix[p.dst.PixOffset(area.Min.X, y):], first)
	}
}

// blend lays a stamp over the picture.
func (p *Painter) blend(s *stamp) {
	ink, area := p.palette.Of(uint8(s.color.Token)), s.area
	// Most pixels have the same colour and coverage as the one before, so they get the same result.
	var lastCover uint8
	var lastUnder, mixed uint32
	for y := area.Min.Y; y < area.Max.Y; y++ {
		covers := s.mask.Pix[s.mask.PixOffset(area.Min.X-s.at.X, y-s.at.Y):][:area.Dx()]
		row := p.dst.Pix[p.dst.PixOffset(area.Min.X, y):]
		for x, cover := range covers {
			if cover == 0 {
				continue
			}
			pixel := row[4*x : 4*x+4 : 4*x+4]
			if under := binary.LittleEndian.Uint32(pixel); under != lastUnder || cover != lastCover {
				lastUnder, lastCover, mixed = under, cover, over(under, ink, uint32(cover)*uint32(s.color.Opacity))
			}
			binary.LittleEndian.PutUint32(pixel, mixed)
		}
	}
}

// over lays a colour over an opaque pixel, whose lowest byte is red; alpha counts to 255².
func over(pixel uint32, ink color.RGBA, alpha uint32) uint32 {
	const one = 255 * 255
	mix := func(under uint32, on uint8) uint32 { return (under&255*(one-alpha) + uint32(on)*alpha + one/2) / one }
	return mix(pixel, ink.R) | mix(pixel>>8, ink.G)<<8 | mix(pixel>>16, ink.B)<<16 | 255<<24
}
