package diagram

import (
	"cmp"
	"strings"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
)

const valuesTitle = "What each node holds"

const valueHigh = paint.ChipHeight

// drawValues gives each member an equal share of the area for its values.
func (d *Diagram) drawValues(area draw.Rect) (bottom float32) {
	body, nodes, names := d.title(area, valuesTitle), d.NodesOf(trace.Master, trace.Member), float32(0)
	for _, n := range nodes {
		names = max(names, min(96, paint.Measure(paint.Strong(0), d.name(n))+3*gap))
	}
	for i, n := range nodes {
		if body.Dy() < valueHigh+2*gap {
			break
		}
		d.pen.List.Rect(draw.Box(body.Min.X, body.Min.Y, body.Dx(), 1), 0, draw.Style{Fill: draw.Solid(draw.Rule)})
		row := draw.Box(body.Min.X+names, body.Min.Y+gap, body.Dx()-names, body.Dy()/float32(len(nodes)-i)-2*gap)
		d.pen.Write(draw.Box(body.Min.X, row.Min.Y, names-gap, valueHigh), paint.Strong(draw.Text), d.name(n))
		if row.Max.Y = d.drawHeld(n, row); d.probed(row) {
			d.found = d.heldText(n)
		}
		body.Min.Y = row.Max.Y + gap
	}
	return body.Min.Y
}

// drawHeld flows a node's values into an area, on one line at least, and returns where they end.
func (d *Diagram) drawHeld(n trace.NodeID, area draw.Rect) (bottom float32) {
	const counter = 30 // the room for how many are left out
	at, values := area.Min, d.Values(n, d.Main)
	if len(values) == 0 {
		d.pen.Write(draw.Box(at.X, at.Y, area.Dx(), valueHigh), paint.Small(draw.Muted), cmp.Or(d.condition(n), "no value"))
	}
	for i, v := range values {
		wide := min(paint.Measure(paint.Strong(0), v.String())+16, area.Dx()-counter-gap)
		if at.X+wide > area.Max.X-counter {
			if at.Y+2*valueHigh+gap > area.Max.Y {
				d.pen.Write(draw.Box(at.X, at.Y, counter, valueHigh), paint.Small(draw.Muted), "+"+number(len(values)-i))
				break
			}
			at = draw.Point{X: area.Min.X, Y: at.Y + valueHigh + gap}
		}
		box := draw.Box(at.X, at.Y, wide, valueHigh)
		if d.pen.Mark(legend.Value, box, draw.Rule); v.Outdated {
			d.pen.Mark(legend.OutdatedValue, box, 0)
		}
		if d.pen.Write(paint.Inset(box, 3), paint.Centred(paint.Strong(draw.Text)), v.String()); d.changed(v.Source) {
			d.markChanged(box)
		}
		at.X += wide + gap
	}
	return at.Y + valueHigh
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
