package diagram

import (
	"cmp"
	"strings"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/piece"
)

const valuesTitle = "What each node holds"

// drawValues gives each member an equal share of the area for its values.
func (d *Diagram) drawValues(area draw.Rect) (bottom float32) {
	body, nodes, names := d.title(area, valuesTitle), d.NodesOf(trace.Master, trace.Member), float32(0)
	for _, n := range nodes {
		names = max(names, min(96, paint.Measure(paint.Strong(0), d.name(n))+3*gap))
	}
	for i, n := range nodes {
		if body.Dy() < piece.ChipHigh+2*gap {
			break
		}
		d.pen.List.Rect(draw.Box(body.Min.X, body.Min.Y, body.Dx(), 1), 0, draw.Style{Fill: draw.Solid(draw.Rule)})
		row := draw.Box(body.Min.X+names, body.Min.Y+gap, body.Dx()-names, body.Dy()/float32(len(nodes)-i)-2*gap)
		d.pen.Write(draw.Box(body.Min.X, row.Min.Y, names-gap, piece.ChipHigh), paint.Strong(draw.Text), d.name(n))
		if row.Max.Y = d.drawHeld(n, row); d.probed(row) {
			d.found = d.heldText(n)
		}
		body.Min.Y = row.Max.Y + gap
	}
	return body.Min.Y
}

// drawHeld flows a node's values into an area, on one line at least, and returns where they end.
func (d *Diagram) drawHeld(n trace.NodeID, area draw.Rect) (bottom float32) {
	area.Max.Y = max(area.Max.Y, area.Min.Y+piece.ChipHigh)
	values := d.Values(n, d.Main)
	if len(values) == 0 {
		d.pen.Write(draw.Box(area.Min.X, area.Min.Y, area.Dx(), piece.ChipHigh), paint.Small(draw.Muted), cmp.Or(d.condition(n), "no value"))
	}
	const outline = 2 // the room at each side for that of an outdated value
	tile := func(i int) piece.Tile { return piece.Tile{Value: values[i], Size: paint.SizeBubble} }
	boxes, bottom := piece.Wrap(d.pen, area, "", len(values), func(i int) float32 { return tile(i).Width(7 + outline) })
	for i, box := range boxes {
		if tile(i).Draw(d.pen, paint.Inset(box, outline)); d.changed(values[i].Source) {
			d.markChanged(box)
		}
	}
	return bottom - 4
}

func (d *Diagram) heldText(n trace.NodeID) string {
	var held []string
	for _, v := range d.Values(n, d.Main) {
		held = append(held, v.String()+map[bool]string{true: " (outdated)"}[v.Outdated])
	}
	return d.name(n) + ": " + strings.Trim(d.condition(n)+"; "+cmp.Or(list(held), "no value"), "; ") + "."
}

func (d *Diagram) valuesText() []string {
	lines := []string{valuesTitle + "."}
	for _, n := range d.NodesOf(trace.Master, trace.Member) {
		lines = append(lines, d.heldText(n))
	}
	return lines
}
