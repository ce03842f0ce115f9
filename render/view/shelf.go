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
func (n *node) shelves(p *paint.Pen, memoryTop, diskTop float32) {
	if n.scene.model.Wall {
		if kudu.Tables(n.scene.trace, n.state) != nil {
			n.row(p, memoryTop, n.memoryWords(), true)
		}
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

// memoryWords lists the tables in memory, or the believed leader, or says that there is nothing.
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
	switch leader, ok := n.believed(); {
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
		return term, strconv.FormatUint(last.Index, 10)
	}
	return term, cell.Text
}
