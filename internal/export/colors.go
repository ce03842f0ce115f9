package export

import (
	"cmp"
	"encoding/binary"
	"maps"
	"math/bits"
	"slices"

	"tabletop/assets"
	"tabletop/assets/sorting"
	"tabletop/render/raster"
	"tabletop/render/slide"
)

// rgb is an opaque colour, with red in its lowest byte.
type rgb uint32

// rgbOf returns the colour of the pixel with which a row of an image.RGBA begins.
func rgbOf(row []uint8) rgb { return rgb(binary.LittleEndian.Uint32(row) & 0xffffff) }

func (c rgb) parts() (r, g, b int) { return int(c & 255), int(c >> 8 & 255), int(c >> 16) }

// colors are the 256 that an animation can have. The first is see-through.
type colors []rgb

// choose picks the colours of an animation from the pictures of its stops.
func choose(s *slide.Story, p assets.Palette) colors {
	camera, screen := slide.NewCamera(s), raster.NewScreen(p, slide.Width, slide.Height, 1)
	seen := map[rgb]int{}
	count := func() {
		screen.Paint(camera.Frame())
		for rest := screen.Picture().Pix; len(rest) > 0; {
			own, end := rgbOf(rest), 4
			for end < len(rest) && rgbOf(rest[end:]) == own {
				end += 4
			}
			seen[own] += end / 4
			rest = rest[end:]
		}
	}
	count()
	for i := range s.Stops {
		camera.Player.SeekStop(i + 1)
		count()
	}
	camera.Player.SeekTime(s.Trace.End())
	count()
	return fill(p, seen)
}

// fill takes the colours that the frames are drawn with, and then chooses among those that edges are mixed of, by how many
// pixels have them. What is too like one that was chosen waits until the others have had their turn: text has hundreds of
// shades, and a term's mark a few pixels.
func fill(p assets.Palette, seen map[rgb]int) colors {
	all := sorting.SortedFunc(maps.Keys(seen), func(a, b rgb) int {
		return cmp.Or(seen[b]-seen[a], cmp.Compare(bits.ReverseBytes32(uint32(a)), bits.ReverseBytes32(uint32(b))))
	})
	c := colors{0}
	for _, drawn := range p {
		if own := rgbOf([]uint8{drawn.R, drawn.G, drawn.B, drawn.A}); drawn.A != 0 && !slices.Contains(c[1:], own) {
			c = append(c, own)
		}
	}
	for _, apart := range []int{3000, 1000, 300, 100, 1} {
		for _, candidate := range all {
			if len(c) == 256 {
				return c
			}
			if _, off := c.closest(candidate); off >= apart {
				c = append(c, candidate)
			}
		}
	}
	return c
}

// closest returns the colour most like another one, and how far they are apart: the sum of the squares.
func (c colors) closest(to rgb) (index uint8, off int) {
	off = 1 << 30
	red, green, blue := to.parts()
	for i, have := range c[1:] {
		r, g, b := have.parts()
		if d := (r-red)*(r-red) + (g-green)*(g-green) + (b-blue)*(b-blue); d < off {
			index, off = uint8(i+1), d
		}
	}
	return index, off
}

const reducerBits = 17

// reducer remembers the closest colours. Fading shapes make ever new shades, so it has a fixed number of places, in
// which a new shade replaces an older one.
type reducer struct {
	colors colors
	known  [1 << reducerBits]uint32 // Each place has a shade, and the index of its closest colour in the lowest byte.
}

// index returns the position of the colour that is most like a shade.
func (r *reducer) index(shade rgb) uint8 {
	const scatter = 2654435761 // This is Knuth's multiplicative hash.
	place := &r.known[uint32(shade)*scatter>>(32-reducerBits)]
	if rgb(*place>>8) != shade || uint8(*place) == 0 {
		index, _ := r.colors.closest(shade)
		*place = uint32(shade)<<8 | uint32(index)
	}
	return uint8(*place)
}
