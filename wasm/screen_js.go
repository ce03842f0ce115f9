//go:build js && wasm

package main

import (
	"tabletop/assets"
	"tabletop/render/draw"
	"tabletop/wasm/internal/protocol"
)

// screen paints the stage with the graphics card.
type screen struct {
	page  *page
	game  *Game
	dirty bool
	ratio float32
}

func newScreen(p *page) *screen {
	s := &screen{page: p, dirty: true, ratio: 1}
	s.game = newGame(gameOptions{
		Palette: p.palette,
		Frame:   s.frame,
		Failed:  func(err error) { p.host.Call("fail", err.Error()) },
		Scale:   func() float32 { return s.ratio },
	})
	return s
}

func (s *screen) run() error { return runGame(s.game) }

// frame writes the stage into the list when time or the person changed it.
func (s *screen) frame(l *draw.List, _, _ float32) bool {
	if !s.dirty {
		return false
	}
	s.dirty = false
	l.Reset()
	s.page.navigator.Draw(l)
	return true
}

func (s *screen) wake() {
	s.dirty = true
	s.game.Wake()
}

// resize leaves the size to Ebitengine, which reads it from the page.
func (s *screen) resize(_, _, ratio float64) { s.ratio = float32(ratio) }

func (s *screen) paintWith(p assets.Palette) { s.game.SetPalette(p) }

func (s *screen) stats() protocol.Frame {
	stats := s.game.Stats()
	return protocol.Frame{DrawP50: stats.P50, DrawP95: stats.P95, Frames: stats.Frames, Backend: "ebitengine"}
}
