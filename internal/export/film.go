package export

import (
	"image"
	"io"
	"iter"
	"sync"

	"tabletop/assets"
	"tabletop/render/draw"
	"tabletop/render/raster"
	"tabletop/render/slide"
)

// shotsPerJob is a compromise. A job first has to paint the frame before its own, but all its shots wait in memory.
const shotsPerJob = 48

// shot is a frame that is yet to be painted.
type shot struct {
	list  *draw.List
	delay int
	part  int // So many of the film's parts lie before it.
}

// film turns shots into a GIF, each of whose frames has only the pixels that differ from the frame before.
type film struct {
	palette       assets.Palette
	colors        colors
	height, scale int // The height is in CSS pixels.
	loops         bool
	parts         int       // Progress is counted in these.
	easels        sync.Pool // An easel that is used again still has its glyphs, and most of its shapes.
}

// write paints the shots, and writes their frames as they become ready.
func (f *film) write(w io.Writer, crew Crew, shots iter.Seq[shot]) error {
	file := newGIFFile(w, image.Pt(f.scale*slide.Width, f.scale*f.height), f.colors, f.loops)
	jobOf := func(before *draw.List, batch []shot) job {
		return func() func() error {
			frames := f.paint(before, batch)
			return func() error {
				for i, frame := range frames {
					file.add(frame, batch[i].delay)
				}
				crew.report(batch[len(batch)-1].part, f.parts)
				return file.flush()
			}
		}
	}
	err := crew.run(func(yield func(job) bool) {
		var before *draw.List
		var batch []shot
		for s := range shots {
			if len(batch) == shotsPerJob {
				if !yield(jobOf(before, batch)) {
					return
				}
				before, batch = batch[len(batch)-1].list, nil
			}
			batch = append(batch, s)
		}
		yield(jobOf(before, batch))
	})
	if err != nil {
		return err
	}
	if f.loops {
		file.add(nil, lastHold)
	}
	return file.end()
}

// paint returns the encoded frame of each shot, or nil where nothing changes. Before is nil at the film's beginning.
func (f *film) paint(before *draw.List, batch []shot) (frames [][]byte) {
	e, _ := f.easels.Get().(*easel)
	if e == nil || before == nil { // All pixels of the first frame must count as changed.
		e = f.newEasel()
	}
	defer f.easels.Put(e)
	if before != nil {
		e.show(before)
	}
	for _, s := range batch {
		frames = append(frames, e.encoder.encode(e.show(s.list)))
	}
	return frames
}

// easel is what one core paints frames with.
type easel struct {
	screen  *raster.Screen
	reducer reducer
	encoder frameEncoder
	shown   []uint8         // This is the index of each pixel's colour.
	changes *image.Paletted // It has the pixels that the last frame changed, and is see-through elsewhere.
	changed image.Rectangle // The changes lie within it.
}

func (f *film) newEasel() *easel {
	e := &easel{screen: raster.NewScreen(f.palette, slide.Width, f.height, float32(f.scale))}
	e.reducer.colors, e.encoder.bits = f.colors, f.colors.bits()
	e.changes = image.NewPaletted(e.screen.Picture().Rect, nil)
	e.shown = make([]uint8, len(e.changes.Pix))
	return e
}

// show paints a frame, and returns the part that differs from the frame before, which is valid until the next call.
func (e *easel) show(frame *draw.List) *image.Paletted {
	for y := e.changed.Min.Y; y < e.changed.Max.Y; y++ {
		clear(e.changes.Pix[e.changes.PixOffset(e.changed.Min.X, y):][:e.changed.Dx()])
	}
	e.changed = image.Rectangle{}
	for _, area := range e.screen.Paint(frame) {
		e.changed = e.changed.Union(e.reduce(area))
	}
	return e.changes.SubImage(e.changed).(*image.Paletted)
}

// reduce gives each pixel of an area the colour most like its own, and returns the bounds of those that have changed.
func (e *easel) reduce(area image.Rectangle) image.Rectangle {
	changed := image.Rectangle{Min: area.Max, Max: area.Min}
	last, index := rgb(1<<24), uint8(0) // No pixel has that colour.
	picture := e.screen.Picture()
	for y := area.Min.Y; y < area.Max.Y; y++ {
		at := e.changes.PixOffset(area.Min.X, y)
		shown, changes, row := e.shown[at:][:area.Dx()], e.changes.Pix[at:][:area.Dx()], picture.Pix[4*at:]
		first, end := len(shown), 0
		for x, before := range shown {
			if own := rgbOf(row[4*x : 4*x+4]); own != last { // Most pixels are like the one before.
				last, index = own, e.reducer.index(own)
			}
			if index != before {
				shown[x], changes[x], first, end = index, index, min(first, x), x+1
			}
		}
		if end > 0 {
			changed.Min = image.Pt(min(changed.Min.X, area.Min.X+first), min(changed.Min.Y, y))
			changed.Max = image.Pt(max(changed.Max.X, area.Min.X+end), y+1)
		}
	}
	return changed
}
