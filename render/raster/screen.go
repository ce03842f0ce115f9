package raster

import (
	"bytes"
	"encoding/binary"
	"image"
	"iter"
	"maps"
	"math"
	"slices"

	"tabletop/assets"
	"tabletop/render/draw"
)

// tileSize is the side of a tile, in device pixels.
const tileSize = 32

// Screen paints the frames of an animation into one picture, which always has the same pixels as Render would give.
//
// It divides the picture into tiles, lists the stamps that a frame lays on each, and repaints a tile only if that list
// has changed. A shape's coverage is kept for as long as consecutive frames have the shape, in whichever colour.
type Screen struct {
	painter *Painter
	columns int
	tiles   []tile
	shapes  map[string]*coverage
	frame   int
	// solid is the one mask for all tiles that a shape covers completely. Masks are compared by address, so such a tile is
	// not painted again when the shape grows.
	solid *image.Alpha

	key     []byte
	changed []image.Rectangle
}

type tile struct {
	area        image.Rectangle
	shown, next []stamp
}

// coverage is what a shape covers, as a piece for each tile that it touches.
type coverage struct {
	pieces []piece
	frame  int // This is the last frame that had the shape.
}

type piece struct {
	tile  *tile
	stamp stamp
}

// NewScreen returns a screen of width × height CSS pixels; scale is device pixels per CSS pixel.
func NewScreen(p assets.Palette, width, height int, scale float32) *Screen {
	s := &Screen{painter: New(p), shapes: map[string]*coverage{}}
	s.painter.dst, s.painter.scale, s.painter.recorder = newPicture(width, height, scale), scale, s
	square := image.Rect(0, 0, tileSize, tileSize)
	s.solid = &image.Alpha{Pix: bytes.Repeat([]byte{255}, tileSize*tileSize), Stride: tileSize, Rect: square}
	whole := s.Picture().Rect
	s.columns = (whole.Dx() + tileSize - 1) / tileSize
	for y := 0; y < whole.Dy(); y += tileSize {
		for x := 0; x < whole.Dx(); x += tileSize {
			s.tiles = append(s.tiles, tile{area: square.Add(image.Pt(x, y)).Intersect(whole)})
		}
	}
	return s
}

// Picture returns the picture into which Paint paints. The caller must not change it.
func (s *Screen) Picture() *image.RGBA { return s.painter.dst }

// Paint brings the picture to a frame. It returns the areas that it has repainted, which are valid until the next call.
func (s *Screen) Paint(l *draw.List) []image.Rectangle {
	s.frame++
	for i := range s.tiles {
		t := &s.tiles[i]
		s.add(t, stamp{s.solid, t.area.Min, t.area, draw.Solid(draw.Background)})
	}
	s.painter.paintAll(l)
	maps.DeleteFunc(s.shapes, func(_ string, c *coverage) bool { return c.frame != s.frame })
	s.changed = s.changed[:0]
	for i := range s.tiles {
		t := &s.tiles[i]
		if slices.Equal(t.shown, t.next) {
			continue
		}
		for k := range t.next {
			if next := &t.next[k]; s.isOpaque(next) {
				s.painter.flood(next.area, next.color.Token)
			} else {
				s.painter.blend(next)
			}
		}
		t.shown, t.next = t.next, t.shown
		s.changed = append(s.changed, t.area)
	}
	return s.changed
}

func (s *Screen) isOpaque(st *stamp) bool { return st.mask == s.solid && st.color.Opacity == 255 }

// add lays a stamp on a tile. One that hides the whole tile replaces those below it.
func (s *Screen) add(t *tile, st stamp) {
	if s.isOpaque(&st) && st.area == t.area {
		t.next = t.next[:0]
	}
	t.next = append(t.next, st)
}

// tilesOf yields the tiles that an area of the picture touches, each with its part of that area.
func (s *Screen) tilesOf(area image.Rectangle) iter.Seq2[*tile, image.Rectangle] {
	return func(yield func(*tile, image.Rectangle) bool) {
		for row := area.Min.Y / tileSize; row*tileSize < area.Max.Y; row++ {
			for column := area.Min.X / tileSize; column*tileSize < area.Max.X; column++ {
				if t := &s.tiles[row*s.columns+column]; !yield(t, area.Intersect(t.area)) {
					return
				}
			}
		}
	}
}

func (s *Screen) glyph(st stamp) {
	for t, part := range s.tilesOf(st.area) {
		s.add(t, stamp{st.mask, st.at, part, st.color})
	}
}

func (s *Screen) shape(c draw.Color, hatched bool) {
	key := s.keyOfShape(hatched)
	covered := s.shapes[string(key)]
	if covered == nil {
		covered = &coverage{pieces: s.cut(hatched)}
		s.shapes[string(key)] = covered
	}
	covered.frame = s.frame
	for _, piece := range covered.pieces {
		piece.stamp.color = c
		s.add(piece.tile, piece.stamp)
	}
}

// keyOfShape returns all that the coverage of the painter's shape depends on.
func (s *Screen) keyOfShape(hatched bool) []byte {
	p, key := s.painter, append(s.key[:0], 0)
	if hatched {
		key[0] = 1
	}
	for _, numbers := range [][]int{{p.area.Min.X, p.area.Min.Y, p.area.Max.X, p.area.Max.Y, len(p.loops)}, p.loops} {
		for _, n := range numbers {
			key = binary.LittleEndian.AppendUint32(key, uint32(n))
		}
	}
	for _, at := range p.path {
		key = binary.LittleEndian.AppendUint64(key, uint64(math.Float32bits(at.X))<<32|uint64(math.Float32bits(at.Y)))
	}
	s.key = key
	return key
}

// cut divides the painter's shape into pieces. The shape is rasterized whole, because its edges would be rounded
// differently in a smaller area.
func (s *Screen) cut(hatched bool) (pieces []piece) {
	p := s.painter
	p.cut(hatched)
	var blank [tileSize]uint8
	for t, part := range s.tilesOf(p.area) {
		within := part.Sub(p.area.Min)
		mask := image.Alpha{Pix: p.mask.Pix[p.mask.PixOffset(within.Min.X, within.Min.Y):], Stride: p.mask.Stride, Rect: within}
		switch {
		case allRowsAre(&mask, blank[:]):
		case allRowsAre(&mask, s.solid.Pix):
			pieces = append(pieces, piece{t, stamp{mask: s.solid, at: t.area.Min, area: part}})
		default:
			pieces = append(pieces, piece{t, stamp{mask: copied(&mask), at: p.area.Min, area: part}})
		}
	}
	return pieces
}

// allRowsAre reports whether each row of a mask equals the beginning of row.
func allRowsAre(mask *image.Alpha, row []uint8) bool {
	row = row[:mask.Rect.Dx()]
	for y := range mask.Rect.Dy() {
		if !bytes.HasPrefix(mask.Pix[y*mask.Stride:], row) {
			return false
		}
	}
	return true
}
