package view

import (
	"slices"
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/kudu"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
)

// shelves draws the memory and the disk row. A log tells at most of the tables in memory: that it names none does not mean
// that there is none.
func (n *node) shelves(p *paint.Pen) {
	memoryTop, diskTop, ok := n.scene.layout.shelfRows(n.place)
	if !ok {
		return
	}
	if n.scene.model.Wall {
		if kudu.Tables(n.scene.trace, n.state) != nil {
			n.row(p, memoryTop, n.memoryWords(), true)
		}
		return
	}
	if !n.scene.traits.Raft && !n.scene.traits.Ballots {
		n.plainShelves(p, memoryTop, diskTop)
		return
	}
	told := func(c trace.Cell) bool { return c.Group == n.group.Group }
	if n.group == nil || !slices.ContainsFunc(n.state.Cells, told) {
		return
	}
	disk := []paint.Word{{Glyph: paint.LockGlyph, Gap: paint.RowGap}}
	term, log := n.diskWords()
	if term == "" && log == "" {
		disk = append(disk, paint.Mono(draw.Muted, "empty"))
	} else {
		disk = append(disk, paint.Mono(draw.Text, "term "+term))
	}
	if log != "" {
		disk = append(disk, paint.Mono(draw.Muted, "log"), paint.Mono(draw.Text, log))
	}
	n.row(p, memoryTop, n.memoryWords(), true)
	n.row(p, diskTop, disk, false)
}

// shelfRows returns the upper edges of a master's two rows, false if it has none.
func (l *Layout) shelfRows(p Place) (memory, disk float32, ok bool) {
	switch p.Words {
	case Below:
		return p.At.Y + belowMemory, p.At.Y + belowDisk, !l.Phone
	case Above:
		return p.At.Y + aboveMemory, p.At.Y + aboveDisk, !l.Phone
	}
	return p.At.Y + aboveMemory - rowLift, p.At.Y + aboveDisk - rowLift, p.Words == InRow
}

// plainShelves draws the cell that changed last on each shelf, of a system whose cells have no known meaning.
func (n *node) plainShelves(p *paint.Pen, memoryTop, diskTop float32) {
	latest := map[trace.Shelf]trace.Cell{}
	for _, c := range n.state.Cells {
		if had, ok := latest[c.Shelf]; !ok || c.Source >= had.Source {
			latest[c.Shelf] = c
		}
	}
	words := func(sign paint.Glyph, c trace.Cell) []paint.Word {
		t := n.scene.trace
		key, _ := vocab.Value.Name(t.Text(c.Key))
		return []paint.Word{{Glyph: sign, Gap: paint.RowGap}, paint.Mono(draw.Muted, paint.Clip(key, 12)), paint.Mono(draw.Text, paint.Clip(t.Text(c.Text), 16))}
	}
	if c, ok := latest[trace.Memory]; ok {
		n.row(p, memoryTop, words(paint.TrayGlyph, c), true)
	} else {
		diskTop = memoryTop // next to the node
	}
	if c, ok := latest[trace.Disk]; ok {
		n.row(p, diskTop, words(paint.LockGlyph, c), false)
	}
}

func (n *node) row(p *paint.Pen, top float32, words []paint.Word, memory bool) {
	span := paint.Ceil(paint.LineWidth(words) + 2*paint.RowPadding)
	left := p.Within(n.place.At.X-span/2, span)
	area := draw.Box(left, top, span, paint.RowHeight)
	s := draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(draw.Hair), Width: paint.StrokeShelf}
	mark := legend.Disk
	if memory {
		mark = legend.Memory
		s.Width, s.Dash = paint.StrokeChip, draw.Dash{On: 4, Off: 3}
	}
	p.List.Rect(paint.Inset(area, s.Width/2), paint.RowRadius, s)
	p.Line(left+paint.RowPadding, top+2, words)
	p.Take(area)
	p.Marks.Add(mark)
}

// memoryWords lists the tables or values in memory, or the believed leader, or says that there is nothing.
func (n *node) memoryWords() []paint.Word {
	words := []paint.Word{{Glyph: paint.TrayGlyph, Gap: paint.RowGap}}
	if n.process == trace.Crashed {
		return append(words, paint.Mono(draw.Muted, "empty"))
	}
	if r, ok := kudu.Rebuilding(n.scene.trace, n.state); ok && n.leads() {
		return append(words, kudu.RebuiltWords(r.Known, r.Of)...)
	}
	if tables := kudu.Tables(n.scene.trace, n.state); tables != nil {
		return append(words, tables...)
	}
	if values := n.scene.model.State().Values(n.place.Node, n.scene.group); len(values) > 0 {
		latest := slices.MaxFunc(values, func(a, b query.Value) int { return int(a.Source - b.Source) })
		if words = append(words, paint.Mono(draw.Text, paint.Clip(latest.String(), 18))); len(values) > 1 {
			words = append(words, paint.Mono(draw.Muted, "+"+strconv.Itoa(len(values)-1)))
		}
		return words
	}
	switch leader, ok := n.believed(); {
	case n.leads() && !n.scene.traits.Catalog:
		return append(words, paint.Mono(draw.Muted, "no values"))
	case n.leads():
		return append(words, paint.Mono(draw.Muted, "no tables"))
	case ok:
		return append(words, paint.Mono(draw.Text, "leader "+n.scene.name(leader)))
	}
	return append(words, paint.Mono(draw.Muted, "no leader"))
}

// diskWords returns what the disk shelf says in short: term and last log index.
func (n *node) diskWords() (term, log string) {
	cell, ok := query.Find(n.scene.trace, n.state, trace.Disk, vocab.KeyTerm)
	if term = cell.Text; !ok && n.known {
		term = strconv.FormatUint(uint64(n.term), 10)
	}
	cell, _ = query.Find(n.scene.trace, n.state, trace.Disk, vocab.KeyLastEntry)
	if last, ok := vocab.ParseEntryID(cell.Text); ok {
		if d := n.machine.Disk; d.Pending(last.Index) {
			last.Index = d.Write.First - 1
		}
		return term, strconv.FormatUint(last.Index, 10)
	}
	return term, cell.Text
}
