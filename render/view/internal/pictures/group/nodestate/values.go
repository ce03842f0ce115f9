package nodestate

import (
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/parts/canvas"
	"tabletop/render/view/internal/parts/legend"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/parts/part"
	"tabletop/render/view/internal/pictures/group/grouplayout"
	"tabletop/render/view/internal/pictures/shared/depict"
)

// heldValue is a key's value at one node. If waiting is true, the value is in the node's log but has not been applied.
type heldValue struct {
	query.Value
	waiting bool
	stored  bool   // stored is true if the node has crashed, so that the value exists only on its disk.
	index   uint64 // index is the log index of a waiting value's entry.
}

// tileSize has the dimensions of the tiles in which values are drawn.
type tileSize struct{ high, text, gap float32 }

var tileSizes = [...]tileSize{{42, 20, 8}, {34, 17, 6}, {24, 14, 4}}

func (z tileSize) width(v heldValue) float32 {
	tile := depict.Stored(v.Value)
	tile.Size = z.text
	return tile.Width()
}

// valuesOf returns a node's applied values. If no log is drawn, it appends the values that are still waiting in the
// log.
func (p *Painter) valuesOf(n trace.NodeID) (all []heldValue) {
	for _, v := range p.Values(n, p.Main) {
		all = append(all, heldValue{Value: v})
	}
	if p.Plan.Values != grouplayout.ValuesAlone {
		return all
	}
	log := p.Log(n, p.Main)
	if process, _ := p.Process(n); process == trace.Crashed {
		return append(all, storedValues(log)...)
	}
	var committed, open []heldValue
	for _, e := range log.Entries(log.Applied + 1) {
		if v, ok := query.WrittenValue(e); ok && e.Committed {
			// A member that restarts has its whole log to apply, and only the last value of each key will remain.
			committed = withLatest(committed, heldValue{Value: v, waiting: true, index: e.Index})
		} else if ok {
			open = append(open, heldValue{Value: v, waiting: true, index: e.Index})
		}
	}
	return slices.Concat(all, committed, open)
}

// withLatest replaces or adds the value of a key. It keeps the keys sorted, as they are once they have been applied.
func withLatest(all []heldValue, v heldValue) []heldValue {
	i, found := slices.BinarySearchFunc(all, v.Key, func(h heldValue, key string) int { return strings.Compare(h.Key, key) })
	if found {
		all[i] = v
		return all
	}
	return slices.Insert(all, i, v)
}

// storedValues returns the values that replaying a log's committed entries would produce. It returns nil unless the log
// is short, is not compacted, and has only plain writes.
func storedValues(log query.Log) (all []heldValue) {
	const longest = 200 // longest limits how many entries one frame reads.
	if log.Last > longest || log.Compacted > 0 {
		return nil
	}
	for _, e := range log.Entries(1) {
		switch v, writes := query.WrittenValue(e); {
		case !e.Committed || e.Name == vocab.NoOp:
		case !writes || strings.Contains(v.Text, " "):
			return nil
		default:
			all = withLatest(all, heldValue{Value: v, stored: true})
		}
	}
	return all
}

// drawValues draws each member's values. All members use the same tile size, which is the largest that fits them all.
func (p *Painter) drawValues() {
	spots := p.members()
	values, size := make([][]heldValue, len(spots)), 0
	for i, s := range spots {
		values[i] = p.valuesOf(s.Node)
		allFit := func(z tileSize) bool { return len(tiles(s.Values, values[i], z)) == len(values[i]) }
		for size < len(tileSizes)-1 && (p.Plan.Values != grouplayout.ValuesAlone || !allFit(tileSizes[size])) {
			size++
		}
	}
	all := slices.Concat(values...)
	if len(all) == 0 && p.Plan.Values != grouplayout.ValuesAlone {
		return
	}
	for i, s := range spots {
		unmarkIfReplaced(values[i], all)
		area := s.Values
		if area.Empty() {
			continue
		}
		if p.Plan.Values != grouplayout.ValuesAlone && area.Min.X > s.Panel.Max.X {
			area = p.headColumn(s.Node, area, values[i])
		} else if p.Plan.Values != grouplayout.ValuesAlone && len(values[i]) > 0 {
			area.Min.X += p.write(area, part.Label(part.Quiet), "holds") + 6
		}
		p.drawHeld(s.Node, area, values[i], tileSizes[size])
	}
}

// unmarkIfReplaced clears Outdated on each of a node's values for which the current value is already in the node's log,
// waiting to be applied. Every follower is briefly in that state, so it is not a problem. The argument own has this
// node's values, and all has those of every node.
func unmarkIfReplaced(own, all []heldValue) {
	current := func(w heldValue) bool {
		return slices.ContainsFunc(all, func(o heldValue) bool {
			return !o.waiting && !o.Outdated && o.Key == w.Key && o.Text == w.Text
		})
	}
	for i, v := range own {
		replaces := func(w heldValue) bool { return w.waiting && w.Key == v.Key && current(w) }
		own[i].Outdated = v.Outdated && !slices.ContainsFunc(own, replaces)
	}
}

// headColumn draws the dividing line and the heading of the column of values beside a log. It returns the area left for
// the values.
func (p *Painter) headColumn(n trace.NodeID, area draw.Rect, values []heldValue) draw.Rect {
	z := tileSizes[len(tileSizes)-1]
	p.Pen.Line(part.Rule, part.Quiet, area.Min.Add(-8, 4), area.Min.Add(-8, area.Dy()-4))
	rows := min(len(values), int((area.Dy()-part.LineHeight+z.gap)/(z.high+z.gap)))
	if rows == 0 {
		return area
	}
	high := part.LineHeight + float32(rows)*(z.high+z.gap) - z.gap
	top := middle(area, high).Min.Y
	head := draw.Box(area.Min.X, top-2, area.Dx(), part.LineHeight)
	if slices.ContainsFunc(values, func(v heldValue) bool { return v.Outdated }) {
		p.write(head, part.Label(part.Quiet), p.name(n)+" still holds", "still holds")
	} else {
		p.write(head, part.Label(part.Quiet), p.name(n)+" holds", "holds")
	}
	return draw.Box(area.Min.X, top+part.LineHeight, area.Dx(), high-part.LineHeight)
}

// tiles wraps the values' tiles into lines, centred vertically in area. It returns the boxes of as many tiles as fit.
func tiles(area draw.Rect, values []heldValue, z tileSize) (boxes []draw.Rect) {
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

func (p *Painter) drawHeld(n trace.NodeID, area draw.Rect, values []heldValue, z tileSize) {
	const counter = 26 // counter is the width reserved for the count of omitted values, such as "+3".
	line := draw.Box(area.Min.X, middle(area, part.LineHeight).Min.Y, area.Dx(), part.LineHeight)
	boxes := tiles(area, values, z)
	// Not all values fit, so keep the most recently changed ones.
	if len(boxes) < len(values) {
		values = slices.Clone(values)
		sorting.SortStableFunc(values, func(a, b heldValue) int { return int(b.Source - a.Source) })
		area.Max.X -= counter
		boxes = tiles(area, values, z)
		p.writeRight(line, part.Label(part.Quiet), "+"+strconv.Itoa(len(values)-len(boxes)))
	}
	next := draw.Point{X: area.Min.X + 2*z.text, Y: paint.Centre(area).Y}
	for i, box := range boxes {
		subject := cell(n, trace.Memory, vocab.Value.Key(values[i].Key))
		if values[i].waiting {
			subject = query.Subject{Kind: query.EntrySubject, Node: n, Index: values[i].index}
		}
		p.drawValue(box, p.tile(n, values[i], z), subject)
		p.DrewIn(shelf(n, trace.Memory), box)
		next = draw.Point{X: min(box.Max.X+z.gap+2*z.text, area.Max.X), Y: paint.Centre(box).Y}
	}
	p.AddSlot(canvas.Slot{Node: n, Kind: canvas.ValueSlot}, next)
	if last := len(boxes) - 1; last >= 0 && last == len(values)-1 && p.Plan.Values == grouplayout.ValuesAlone {
		box := boxes[last]
		beside := draw.Rect{Min: draw.Point{X: box.Max.X + 12, Y: box.Min.Y}, Max: draw.Point{X: area.Max.X, Y: box.Max.Y}}
		if values[last].Outdated {
			p.write(beside, part.Strong(part.Alarm), "outdated", "")
		} else if values[last].stored {
			p.write(beside, part.Label(part.Quiet), "on its disk, out of reach", "on its disk", "")
		}
	}
	if process, _ := p.Process(n); len(values) == 0 && process != trace.Crashed {
		p.write(line, part.Label(part.Quiet), "no value yet", "no value")
	}
}

// tile returns how a value is drawn. In a picture without terms, each value has a colour of its own.
func (p *Painter) tile(n trace.NodeID, v heldValue, z tileSize) part.Value {
	tile := depict.Stored(v.Value)
	tile.Size = z.text
	switch isOutdated := v.Outdated && p.Plan.Values == grouplayout.ValuesAlone; {
	case p.Diagram == query.ValuesDiagram:
		tile.Tone, tile.Wrong = part.OfValue(v.Text), isOutdated
	case isOutdated:
		p.Pen.Marks.Add(legend.OutdatedValue)
	default: // Beside a log, the alarm's colour would be taken for a conflict.
		tile.Tone = part.Plain
	}
	switch {
	case p.Disk(n).Pending(v.index):
		p.Pen.Marks.Add(legend.Unsynced)
		tile.Icon, tile.State, tile.Tight = part.Disk, part.Absent, true
	case v.waiting:
		p.Pen.Marks.Add(legend.WaitingValue)
		tile.State = part.Pending
	case v.stored:
		tile.Tone = part.Quiet
	default:
		p.Pen.Marks.Add(legend.Value)
	}
	return tile
}
