//go:build js && wasm

package main

import (
	"slices"
	"syscall/js"
	"time"

	"tabletop/assets"
	"tabletop/assets/sorting"
	"tabletop/render/draw"
	"tabletop/render/raster"
	"tabletop/wasm/internal/protocol"
)

// statFrames is over how many pictures the figures go.
const statFrames = 64

// canvas paints the stage with the processor, into a two-dimensional canvas of the page.
type canvas struct {
	page          *page
	painter       *raster.Painter
	list          draw.List
	width, height float64
	ratio         float64
	pixels        js.Value
	took          []float64 // milliseconds of the last pictures
	frames        int
}

func newCanvas(p *page) *canvas {
	return &canvas{page: p, painter: raster.New(p.palette), ratio: 1}
}

func (c *canvas) wake() {} // it paints every frame that is asked for

func (c *canvas) resize(width, height, ratio float64) {
	c.width, c.height, c.ratio = width, height, ratio
	c.pixels = js.Value{}
}

func (c *canvas) paintWith(p assets.Palette) { c.painter = raster.New(p) }

func (c *canvas) run() error {
	c.page.host.Get("frames").Set("drawFrame", js.FuncOf(func(js.Value, []js.Value) any {
		defer c.page.recover()
		if c.width > 0 {
			c.paint()
		}
		return nil
	}))
	select {}
}

func (c *canvas) paint() {
	began := time.Now()
	c.list.Reset()
	c.page.navigator.Draw(&c.list)
	picture := c.painter.Render(&c.list, int(c.width), int(c.height), float32(c.ratio))
	if c.pixels.IsUndefined() || c.pixels.Get("length").Int() != len(picture.Pix) {
		c.pixels = js.Global().Get("Uint8ClampedArray").New(len(picture.Pix))
	}
	js.CopyBytesToJS(c.pixels, picture.Pix)
	c.page.host.Call("paint", c.pixels, picture.Rect.Dx(), picture.Rect.Dy())
	c.frames++
	c.took = append(c.took, float64(time.Since(began).Microseconds())/1000)
	if len(c.took) > statFrames {
		c.took = c.took[1:]
	}
}

func (c *canvas) stats() protocol.Frame {
	out := protocol.Frame{Frames: c.frames, Backend: "raster"}
	if n := len(c.took); n > 0 {
		sorted := sorting.Sorted(slices.Values(c.took))
		out.DrawP50, out.DrawP95 = sorted[n/2], sorted[n*95/100]
	}
	return out
}
