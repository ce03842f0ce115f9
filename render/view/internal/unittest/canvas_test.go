package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/parts/canvas"
)

func TestWhereAndUnder(t *testing.T) {
	cell := func(name string, index uint64) query.Subject {
		return query.Subject{Kind: query.CellSubject, Node: 1, Shelf: trace.Disk, Name: name, Index: index}
	}
	disk, entry := draw.Box(0, 0, 100, 100), draw.Box(200, 0, 10, 10)
	first, second := draw.Box(10, 10, 10, 10), draw.Box(30, 10, 10, 10)
	var b canvas.Board
	b.DrewIn(query.Subject{Kind: query.ShelfSubject, Node: 1, Shelf: trace.Disk}, disk)
	b.DrewIn(query.Subject{Kind: query.EntrySubject, Node: 1, Index: 3}, entry)
	b.DrewIn(cell("table/a", 0), first)
	b.DrewIn(cell("table/b", 0), second)

	for name, c := range map[string]struct {
		subject query.Subject
		want    draw.Rect
	}{
		"a drawn cell":               {cell("table/a", 0), first},
		"several cells are joined":   {cell("table/*", 0), draw.Box(10, 10, 30, 10)},
		"else the entry that set it": {cell("table/c", 3), entry},
		"else its disk":              {cell("table/c", 0), disk},
		"a node that was not drawn":  {query.Subject{Kind: query.NodeSubject, Node: 2}, draw.Rect{}},
	} {
		shape, found := b.Where(c.subject)
		assert.Equal(t, c.want, shape.Box, name)
		assert.Equal(t, !c.want.Empty(), found, name)
	}

	clicked, _ := b.Under(draw.Point{X: 35, Y: 15})
	assert.Equal(t, cell("table/b", 0), clicked)
	_, found := b.Under(draw.Point{X: 90, Y: 90})
	assert.False(t, found, "a disk only contains what can be clicked")
}
