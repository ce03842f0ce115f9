package main

import (
	"image"
	"image/draw"
	"slices"
	"sync"

	"github.com/golang/freetype/truetype"
	"golang.org/x/image/font/gofont/gomedium"
	"golang.org/x/image/math/fixed"
	"golang.org/x/text/unicode/norm"
)

var spareFont = sync.OnceValue(func() *truetype.Font {
	parsed, err := truetype.Parse(gomedium.TTF)
	if err != nil {
		panic("letters: an embedded font: " + err.Error())
	}
	return parsed
})

// fallbackFont is an assets.Fallback for exported pictures. It takes the letters that the embedded fonts lack from the Go
// fonts, which cover the Latin, Greek and Cyrillic scripts, and remembers what it could not draw. It is safe for
// concurrent use.
type fallbackFont struct {
	mu      sync.Mutex
	lacking []rune
}

// Compose joins letters with the accents that follow them.
func (*fallbackFont) Compose(text string) string { return norm.NFC.String(text) }

// Advance returns how far a letter moves the pen, in ems.
func (*fallbackFont) Advance(_ int, r rune) (float32, bool) {
	const em = 2048
	index := spareFont().Index(r)
	if index == 0 { // An SVG viewer may have this letter in a font of its own, so reserve a full em.
		return 1, true
	}
	return float32(spareFont().HMetric(em, index).AdvanceWidth) / em, true
}

// Bitmap returns a letter as an alpha mask. If the font lacks the letter, Bitmap records that and returns false.
func (f *fallbackFont) Bitmap(_ int, r rune, size, shift float32) (*image.Alpha, bool) {
	if spareFont().Index(r) == 0 {
		f.mu.Lock()
		defer f.mu.Unlock()
		if !slices.Contains(f.lacking, r) {
			f.lacking = append(f.lacking, r)
		}
		return nil, false
	}
	face := truetype.NewFace(spareFont(), &truetype.Options{Size: float64(size), GlyphCacheEntries: 1})
	box, mask, at, _, ok := face.Glyph(fixed.Point26_6{X: fixed.Int26_6(shift * 64)}, r)
	if !ok {
		return nil, false
	}
	coverage := image.NewAlpha(box)
	draw.Draw(coverage, box, mask, at, draw.Src)
	return coverage, true
}

// TakeLacking returns the letters that could not be drawn since the last call.
func (f *fallbackFont) TakeLacking() []rune {
	f.mu.Lock()
	defer f.mu.Unlock()
	lacking := f.lacking
	f.lacking = nil
	return lacking
}
