package kudu

import (
	"math"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/canvas"
	"tabletop/render/view/internal/kudu/content"
	"tabletop/render/view/internal/kudu/layout"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/widget"
)

// drawShelves draws a master's disk and its memory.
func (k *Picture) drawShelves(m content.Master, place *layout.Master) {
	isOnlyNamed := place.Size != layout.Usual && !m.Started && !k.Frame.Logged
	if place.Disk.Empty() || isOnlyNamed {
		return
	}
	style := draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(draw.Muted), Width: 1.25}
	if !m.Started && !k.Frame.Finding() {
		style.Stroke = paint.Link().Stroke
	}
	cylinder := func(style draw.Style) {
		if m.Disk.Wiped {
			style.Stroke, style.Width = draw.Solid(draw.Alarm), max(style.Width, paint.StrokeLink)
		}
		drawCylinder(k.pen, place.Disk, style)
	}
	cylinder(style)
	disk := &shelf{Picture: k, node: m.ID, kind: trace.Disk}
	inside := draw.Rect{Min: place.Disk.Min.Add(4, 2*rimOf(place.Disk)+2), Max: place.Disk.Max.Add(-4, -4)}
	k.Board.DrewShape(disk.subject(), canvas.Shape{Box: place.Disk, Outline: cylinder})
	if k.Layout.View == query.CatalogView {
		k.drawCatalog(m, paint.Inset(inside, 2))
		return
	}
	rest, hasSections := disk.fillCloseUp(inside, func() { disk.addDiskSections(m) })
	if !hasSections {
		disk.fill(inside, func() { disk.addDisk(m) })
	}
	k.annotateInDisk(m.ID, rest)
	if place.Memory.Empty() {
		return
	}

	lost := m.Process == trace.Crashed && !k.Frame.Finding() || !m.Started && !k.Frame.Logged
	widget.Memory(k.pen, place.Memory, style, lost)
	if lost {
		style.Dash = paint.Dashed
	}
	memory := &shelf{Picture: k, node: m.ID, kind: trace.Memory, closed: m.Closed}
	_, hasSections = memory.fillCloseUp(insideMemory(place.Memory), func() { memory.addMemorySections(m) })
	if hasSections {
		k.tasksDrawn = append(k.tasksDrawn, m.ID)
	} else {
		memory.fill(insideMemory(place.Memory), func() { memory.addMemory(m) })
	}
	k.Board.DrewShape(memory.subject(), k.Board.Outlined(place.Memory, widget.MemoryRadius, style))
}

// fillCloseUp calls fillSections for a master in close-up, and reports false for any other. Replayed logs get no
// sections, because an empty slot would claim that the master lacks something that the logs only do not show.
func (s *shelf) fillCloseUp(area draw.Rect, collect func()) (rest draw.Rect, filled bool) {
	const roomy, margin = 150, 3
	if s.Layout.Master(s.node).Size != layout.CloseUp || s.Frame.Logged {
		return draw.Rect{}, false
	}
	if area.Dx() >= roomy {
		area.Min.X, area.Max.X = area.Min.X+margin, area.Max.X-margin
	}
	return s.fillSections(area, collect)
}

// insideMemory returns the area for a memory's contents. A narrow memory gets thinner margins, so that three servers
// fit on one line.
func insideMemory(box draw.Rect) draw.Rect {
	const narrow = 110
	inside := paint.Inset(box, 4)
	if box.Dx() < narrow {
		inside.Min.X, inside.Max.X = box.Min.X+2, box.Max.X-2
	}
	return inside
}

func (s *shelf) subject() query.Subject {
	return query.Subject{Kind: query.ShelfSubject, Node: s.node, Shelf: s.kind}
}

func rimOf(disk draw.Rect) float32 { return min(4, disk.Dy()/12) }

func drawCylinder(p *paint.Pen, box draw.Rect, style draw.Style) {
	const steps = 12
	rim := rimOf(box)
	half := func(y, direction float32) (points []draw.Point) {
		for i := range steps + 1 {
			sin, cos := math.Sincos(math.Pi * float64(i) / steps)
			x := paint.Centre(box).X + direction*float32(cos)*box.Dx()/2
			points = append(points, draw.Point{X: x, Y: y + direction*float32(sin)*rim})
		}
		return points
	}
	p.List.Polygon(style, append(half(box.Min.Y+rim, -1), half(box.Max.Y-rim, 1)...)...)
	p.List.Polyline(draw.Style{Stroke: style.Stroke, Width: min(style.Width, paint.StrokeChip)}, half(box.Min.Y+rim, 1)...)
}
