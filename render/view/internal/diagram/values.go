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

// drawValues gives each member a row with its values.
func (d *Diagram) drawValues(area draw.Rect) (bottom float32) {
	const names, high, counter = 96, paint.ChipHeight, 30
	body := d.title(area, valuesTitle)
	for _, n := range d.NodesOf(trace.Master, trace.Member) {
		if body.Dy() < high+2*gap {
			break
		}
		d.pen.List.Rect(draw.Box(body.Min.X, body.Min.Y, body.Dx(), 1), 0, draw.Style{Fill: draw.Solid(draw.Rule)})
		row := draw.Box(body.Min.X+names, body.Min.Y+gap, body.Dx()-names, high)
		d.pen.Write(draw.Box(body.Min.X, row.Min.Y, names-gap, high), paint.Strong(draw.Text), d.name(n))
		values := d.Values(n, d.Main)
		if len(values) == 0 {
			d.pen.Write(row, paint.Small(draw.Muted), cmp.Or(d.condition(n), "no value"))
		}
		if d.probed(row) {
			d.found = d.heldText(n)
		}
		for i, v := range values {
			box := draw.Box(row.Min.X, row.Min.Y, min(paint.Measure(paint.Strong(0), v.String())+16, body.Dx()-names-counter), high)
			if box.Max.X > row.Max.X-counter {
				d.pen.Write(row, paint.Small(draw.Muted), "+"+number(len(values)-i))
				break
			}
			if d.pen.Mark(legend.Value, box, draw.Rule); v.Outdated {
				d.pen.Mark(legend.OutdatedValue, box, 0)
			}
			if d.pen.Write(paint.Inset(box, 3), paint.Centred(paint.Strong(draw.Text)), v.String()); d.changed(v.Source) {
				d.markChanged(box)
			}
			row.Min.X = box.Max.X + gap
		}
		body.Min.Y = row.Max.Y + gap
	}
	return body.Min.Y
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
