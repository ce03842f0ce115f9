package matrix

import (
	"iter"
	"strconv"

	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// TabletColumns yields the number of each tablet of the first table, with the area of its head and its replicas.
func (m *Matrix) TabletColumns() iter.Seq2[int, draw.Rect] {
	return func(yield func(int, draw.Rect) bool) {
		if !m.numbered || len(m.tables) == 0 {
			return
		}
		for _, c := range m.tables[0].columns {
			last := 0
			for row := range c.cells {
				if c.cells[row] != (cell{}) {
					last = row
				}
			}
			area := m.box(c, last)
			area.Min.Y = m.Grid.Min.Y - statusHeight + 1
			if !yield(c.first.Number, area) {
				return
			}
		}
	}
}

// drawKeys draws each table row that a replica stores as a small card with the row's key. It draws nothing and reports
// false if the cards do not fit.
func drawKeys(p *paint.Pen, replica draw.Rect, keys []int64) bool {
	const margin, widest, highest = 4, 30, 24
	style := paint.Centred(paint.Strong(draw.Text))
	pitch := min(widest, (replica.Dx()-2*margin)/float32(max(3, len(keys))))
	height := min(highest, replica.Dy()-2*margin)
	for _, key := range keys {
		if paint.Measure(style, strconv.FormatInt(key, 10)) > pitch-4 || height < 14 {
			return false
		}
	}
	left := paint.Centre(replica).X - pitch*float32(max(3, len(keys)))/2
	for i, key := range keys {
		card := paint.Around(draw.Point{X: left + (float32(i)+0.5)*pitch, Y: paint.Centre(replica).Y}, pitch-2, height)
		p.List.Rect(card, 3, draw.Style{Fill: draw.Solid(draw.Background)})
		p.Write(card, style, strconv.FormatInt(key, 10))
	}
	return true
}
