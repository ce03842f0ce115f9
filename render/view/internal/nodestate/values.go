package nodestate

import (
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/canvas"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/plan"
	"tabletop/render/view/internal/widget"
)

// held is a value at a node, or one that the node has in its log and has not applied.
type held struct {
	query.Value
	waiting bool
	stored  bool   // it is only on the disk of a node that has crashed
	index   uint64 // of the entry that waits
}

// tileSize is how large values are drawn.
type tileSize struct{ high, text, padding, gap float32 }

var tileSizes = [...]tileSize{{52, 26, 16, 10}, {36, 18, 10, 6}, {24, paint.SizeBubble, 7, 4}}

func (z tileSize) width(v held) float32 {
	return widget.Tile{Value: v.Value, Size: z.text}.Width(z.padding)
}

// valuesOf returns what a node holds. Where no log is drawn, what waits in it stands behind that.
func (p *Panels) valuesOf(n trace.NodeID) (all []held) {
	for _, v := range p.Values(n, p.Main) {
		all = append(all, held{Value: v})
	}
	if p.Plan.Values != plan.ValuesAlone {
		return all
	}
	log := p.Log(n, p.Main)
	if process, _ := p.Process(n); process == trace.Crashed {
		return append(all, stored(log)...)
	}
	for _, e := range log.Entries(log.Applied + 1) {
		if v, ok := query.WrittenValue(e); ok {
			all = append(all, held{Value: v, waiting: true, index: e.Index})
		}
	}
	return all
}

// stored returns the values that a log gives when it is applied again. It returns none unless all its entries are plain writes.
func stored(log query.Log) (all []held) {
	const longest = 200 // entries that a frame may read
	if log.Last > longest || log.Compacted > 0 {
		return nil
	}
	for _, e := range log.Entries(1) {
		switch v, writes := query.WrittenValue(e); {
		case !e.Committed || e.Name == vocab.NoOp:
		case !writes || strings.Contains(v.Text, " "):
			return nil
		default:
			all = append(slices.DeleteFunc(all, func(h held) bool { return h.Key == v.Key }), held{Value: v, stored: true})
		}
	}
	return all
}

// drawValues draws each member's values, all in the largest size in which every member's have room.
func (p *Panels) drawValues() {
	spots := p.members()
	values, size := make([][]held, len(spots)), 0
	for i, s := range spots {
		values[i] = p.valuesOf(s.Node)
		for size < len(tileSizes)-1 && (p.Plan.Values != plan.ValuesAlone || len(tiles(s.Values, values[i], tileSizes[size])) < len(values[i])) {
			size++
		}
	}
	all := slices.Concat(values...)
	if len(all) == 0 && p.Plan.Values != plan.ValuesAlone {
		return
	}
	for i, s := range spots {
		excuse(values[i], all)
		area := s.Values
		if area.Empty() {
			continue
		}
		if p.Plan.Values != plan.ValuesAlone && area.Min.X > s.Panel.Max.X {
			area = p.headColumn(s.Node, area, values[i])
		} else if p.Plan.Values != plan.ValuesAlone && len(values[i]) > 0 {
			area.Min.X += p.write(area, paint.Small(draw.Muted), "holds") + 6
		}
		p.drawHeld(s.Node, area, values[i], tileSizes[size])
	}
}

// excuse takes the mark off outdated values whose replacement has arrived: every follower has such for a moment.
func excuse(own, all []held) {
	current := func(w held) bool {
		return slices.ContainsFunc(all, func(o held) bool { return !o.waiting && !o.Outdated && o.Key == w.Key && o.Text == w.Text })
	}
	for i, v := range own {
		own[i].Outdated = v.Outdated && !slices.ContainsFunc(own, func(w held) bool { return w.waiting && w.Key == v.Key && current(w) })
	}
}

// headColumn sets a column of values off from the log beside it, and returns the room that is left for them.
func (p *Panels) headColumn(n trace.NodeID, area draw.Rect, values []held) draw.Rect {
	z := tileSizes[len(tileSizes)-1]
	p.Pen.List.Rect(draw.Box(area.Min.X-8, area.Min.Y+4, 1, area.Dy()-8), 0, draw.Style{Fill: draw.Solid(draw.Rule)})
	rows := min(len(values), int((area.Dy()-paint.LineHeight+z.gap)/(z.high+z.gap)))
	if rows == 0 {
		return area
	}
	high := paint.LineHeight + float32(rows)*(z.high+z.gap) - z.gap
	top := middle(area, high).Min.Y
	head := draw.Box(area.Min.X, top-2, area.Dx(), paint.LineHeight)
	if slices.ContainsFunc(values, func(v held) bool { return v.Outdated }) {
		p.write(head, paint.Small(draw.Muted), p.name(n)+" still holds", "still holds")
	} else {
		p.write(head, paint.Small(draw.Muted), p.name(n)+" holds", "holds")
	}
	return draw.Box(area.Min.X, top+paint.LineHeight, area.Dx(), high-paint.LineHeight)
}

// tiles flows values into an area, centred in its height. It returns the boxes of as many as have room.
func tiles(area draw.Rect, values []held, z tileSize) (boxes []draw.Rect) {
	at := area.Min
	for _, v := range values {
		wide := min(z.width(v), area.Dx())
		if at.X+wide > area.Max.X {
			at = draw.Point{X: area.Min.X, Y: at.Y + z.high + z.gap}
		}
		if at.Y+z.high > area.Max.Y+2 || wide < z.width(v) && z != tileSizes[len(tileSizes)-1] {
			break
		}
		boxes = append(boxes, draw.Box(at.X, at.Y, wide, z.high))
		at.X += wide + z.gap
	}
	for i, box := range boxes {
		boxes[i] = draw.Box(box.Min.X, box.Min.Y+paint.Round(max(0, area.Max.Y-boxes[len(boxes)-1].Max.Y)/2), box.Dx(), box.Dy())
	}
	return boxes
}

func (p *Panels) drawHeld(n trace.NodeID, area draw.Rect, values []held, z tileSize) {
	const counter = 26 // the room for how many are left out
	line := draw.Box(area.Min.X, middle(area, paint.LineHeight).Min.Y, area.Dx(), paint.LineHeight)
	boxes := tiles(area, values, z)
	if len(boxes) < len(values) { // those that changed last stay
		values = slices.Clone(values)
		slices.SortStableFunc(values, func(a, b held) int { return int(b.Source - a.Source) })
		area.Max.X -= counter
		boxes = tiles(area, values, z)
		p.writeRight(line, paint.Small(draw.Muted), "+"+strconv.Itoa(len(values)-len(boxes)))
	}
	next := draw.Point{X: area.Min.X + 2*z.text, Y: paint.Centre(area).Y}
	for i, box := range boxes {
		widget.Tile{Value: values[i].Value, Holding: p.holding(n, values[i]), Size: z.text}.Draw(p.Pen, box)
		p.Drew(shelf(n, trace.Memory), box)
		if !values[i].waiting {
			p.Drew(cell(n, trace.Memory, vocab.Value.Key(values[i].Key)), box)
		}
		next = draw.Point{X: min(box.Max.X+z.gap+2*z.text, area.Max.X), Y: paint.Centre(box).Y}
	}
	p.AddSlot(canvas.Slot{Node: n, Kind: canvas.ValueSlot}, next)
	if last := len(boxes) - 1; last >= 0 && last == len(values)-1 && p.Plan.Values == plan.ValuesAlone {
		box := boxes[last]
		if beside := (draw.Rect{Min: draw.Point{X: box.Max.X + 12, Y: box.Min.Y}, Max: draw.Point{X: area.Max.X, Y: box.Max.Y}}); values[last].Outdated {
			p.write(beside, paint.Strong(draw.AlarmGlyph), "outdated", "")
		} else if values[last].stored {
			p.write(beside, paint.Small(draw.Muted), "on its disk, out of reach", "on its disk", "")
		}
	}
	if process, _ := p.Process(n); len(values) == 0 && process != trace.Crashed {
		p.write(line, paint.Small(draw.Muted), "no value yet", "no value")
	}
}

func (p *Panels) holding(n trace.NodeID, v held) widget.Holding {
	switch {
	case p.Disk(n).Pending(v.index):
		return widget.Unsynced
	case v.waiting:
		return widget.Waiting
	case v.stored:
		return widget.OnDisk
	case p.Plan.Values == plan.ValuesAlone:
		return widget.InEffect
	}
	return widget.BesideLog
}
