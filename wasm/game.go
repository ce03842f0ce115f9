//go:build js || e2e

// The tag e2e builds this file natively for its tests. A plain go test is spared compiling Ebitengine once more.

package main

//lint:file-ignore SA1019 what is named as the successor of FPS modes keeps running 60 empty frames a second

import (
	"fmt"
	"image"
	"image/color"
	"runtime/debug"
	"time"
	"unsafe"

	"github.com/hajimehoshi/ebiten/v2"

	"tabletop/assets"
	"tabletop/render/draw"
	"tabletop/render/mesh"
)

// gameOptions says what a game shows and whom it tells. Frame is required; the others may be nil.
type gameOptions struct {
	Palette assets.Palette
	// Frame brings the list up to date for a size in CSS pixels. It reports false, and leaves the list alone, if nothing
	// changed since the last call.
	Frame func(l *draw.List, width, height float32) (changed bool)
	// Failed is told of a panic, once; afterwards the picture stands still.
	Failed func(error)
	// Scale returns the device pixels per CSS pixel where the page measures sizes and places in device pixels itself.
	// If it is nil the monitor's factor counts, which Ebitengine reads only once.
	Scale func() float32
}

// Game is an ebiten.Game that shows a display list: it uploads what changed in the atlas, and draws one batch of triangles
// per frame. It never decides what is shown, and takes no input, which the page has. A frame in which nothing changed
// is not drawn, and while nothing plays no frame runs at all.
//
// Its methods belong to the goroutine that runs it or, in a browser, to any callback.
type Game struct {
	options                 gameOptions
	list                    draw.List
	mesh                    *mesh.Mesh
	atlas                   *ebiten.Image
	triangle                ebiten.DrawTrianglesOptions
	clock                   clock
	width, height, scale    float32       // in CSS pixels, and device pixels per CSS pixel
	fresh                   time.Duration // what it took to prepare a frame that was not on the screen yet
	playing, forced, failed bool
}

// The layouts must be the same, for a frame's vertices are handed over as they are.
var _ = ebiten.Vertex(mesh.Vertex{})

// newGame returns a game that is idle.
func newGame(o gameOptions) *Game {
	return &Game{
		options: o, mesh: mesh.New(o.Palette),
		triangle: ebiten.DrawTrianglesOptions{ColorScaleMode: ebiten.ColorScaleModePremultipliedAlpha},
		scale:    1, forced: true,
	}
}

// runGame shows a game until its window closes.
func runGame(g *Game) error {
	ebiten.SetWindowTitle("Tabletop")
	ebiten.SetScreenClearedEveryFrame(false)
	ebiten.SetTPS(ebiten.SyncWithFPS)
	g.pace()
	options := ebiten.RunGameOptions{InitUnfocused: true, DisableHiDPI: g.options.Scale != nil, ScreenTransparent: true}
	if err := ebiten.RunGameWithOptions(g, &options); err != nil {
		return fmt.Errorf("run the stage: %w", err)
	}
	return nil
}

// Wake asks for a frame: something may have changed.
func (g *Game) Wake() {
	ebiten.ScheduleFrame()
}

// Playing says whether time runs. While it does not, frames come only after input and Wake.
func (g *Game) Playing(on bool) {
	if g.playing != on {
		g.playing = on
		g.pace()
	}
	g.Wake()
}

// pace sets how frames come.
func (g *Game) pace() {
	mode := ebiten.FPSModeVsyncOn
	if !g.playing {
		mode = ebiten.FPSModeVsyncOffMinimum
	}
	ebiten.SetFPSMode(mode)
}

// SetPalette changes the theme.
func (g *Game) SetPalette(p assets.Palette) {
	g.options.Palette, g.forced = p, true
	g.mesh.SetPalette(p)
	g.Wake()
}

// Stats returns how long the last drawn frames took, in milliseconds of processor time in Draw.
func (g *Game) Stats() frameStats { return g.clock.stats() }

// Layout is never called, because LayoutF is there.
func (g *Game) Layout(width, height int) (int, int) { return width, height }

// LayoutF makes one pixel of the picture one pixel of the screen.
func (g *Game) LayoutF(width, height float64) (float64, float64) {
	scale := float32(1)
	if g.options.Scale != nil {
		scale = max(g.options.Scale(), 0.1)
	} else {
		factor := ebiten.Monitor().DeviceScaleFactor()
		scale, width, height = float32(factor), width*factor, height*factor
	}
	w, h := float32(width)/scale, float32(height)/scale
	if w != g.width || h != g.height || scale != g.scale {
		g.width, g.height, g.scale, g.forced = w, h, scale, true
	}
	return width, height
}

// Update does nothing: time runs with the frames.
func (g *Game) Update() error { return nil }

// Draw prepares the frame if anything changed. It leaves the picture that Ebitengine would copy to the screen alone but for
// one pixel, which says that there is something to show: each pass over all pixels takes a machine without a graphics card
// as long as the whole stage does.
func (g *Game) Draw(picture *ebiten.Image) {
	defer g.rescue()
	start := time.Now()
	if g.failed {
		return
	}
	if changed := g.options.Frame(&g.list, g.width, g.height); !changed && !g.forced {
		return
	}
	g.forced = false
	g.mesh.Build(&g.list, g.width, g.height, g.scale)
	g.upload()
	pixel := picture.RecyclableSubImage(image.Rect(0, 0, 1, 1))
	pixel.Fill(color.White)
	pixel.Recycle()
	g.fresh = time.Since(start)
}

// DrawFinalScreen draws the frame onto the screen, which Ebitengine has cleared and which lets the page's background
// through.
func (g *Game) DrawFinalScreen(screen ebiten.FinalScreen, _ *ebiten.Image, _ ebiten.GeoM) {
	defer g.rescue()
	start := time.Now()
	if v := g.mesh.Vertices; len(v) > 0 {
		vertices := unsafe.Slice((*ebiten.Vertex)(unsafe.Pointer(&v[0])), len(v))
		screen.DrawTriangles32(vertices, g.mesh.Indices, g.atlas, &g.triangle)
	}
	if g.fresh > 0 {
		g.clock.add(g.fresh + time.Since(start))
		g.fresh = 0
	}
}

// upload brings the atlas on the graphics card up to date.
func (g *Game) upload() {
	atlas := g.mesh.Atlas()
	width, height := atlas.Size()
	if g.atlas == nil || g.atlas.Bounds().Dy() != height {
		if g.atlas != nil {
			g.atlas.Deallocate()
		}
		g.atlas = ebiten.NewImageWithOptions(image.Rect(0, 0, width, height), &ebiten.NewImageOptions{Unmanaged: true})
	}
	for _, dirty := range atlas.Dirty() {
		part := g.atlas.RecyclableSubImage(dirty)
		part.WritePixels(atlas.Pixels(dirty))
		part.Recycle()
	}
	atlas.Clean()
}

// rescue turns a panic into a report: in a browser it would end the page's program.
func (g *Game) rescue() {
	if r := recover(); r != nil && !g.failed {
		g.failed = true
		if g.options.Failed != nil {
			g.options.Failed(fmt.Errorf("stage: %v\n%s", r, debug.Stack()))
		}
	}
}
