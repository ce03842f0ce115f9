package main

import (
	"image"
	"syscall/js"

	"tabletop/assets"
)

// browserLetters has the browser measure and draw the letters that the embedded fonts lack.
type browserLetters struct {
	host     js.Value
	advances map[letter]float32 // a cache of letter widths, because text is measured in every frame
}

type letter struct {
	face int
	r    rune
}

func newBrowserLetters(host js.Value) *browserLetters {
	return &browserLetters{host: host, advances: map[letter]float32{}}
}

func (b *browserLetters) Advance(face int, r rune) (float32, bool) {
	ems, known := b.advances[letter{face, r}]
	if !known {
		ems = float32(b.host.Call("letterWidth", string(r), assets.Weight(face)).Float())
		b.advances[letter{face, r}] = ems
	}
	return ems, true
}

func (b *browserLetters) Bitmap(face int, r rune, size, shift float32) (*image.Alpha, bool) {
	drawn := b.host.Call("drawLetter", string(r), assets.Weight(face), size, shift)
	side := func(name string) int { return drawn.Get(name).Int() }
	coverage := image.NewAlpha(image.Rect(side("left"), side("top"), side("right"), side("bottom")))
	js.CopyBytesToGo(coverage.Pix, drawn.Get("coverage"))
	return coverage, true
}

// Compose joins letters with the accents that follow them.
func (*browserLetters) Compose(text string) string {
	return js.Global().Get("String").New(text).Call("normalize").String()
}
