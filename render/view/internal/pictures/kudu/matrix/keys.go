package matrix

import (
	"iter"
	"slices"
	"strconv"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/parts/part"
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

// drawKeys draws each table row that a replica stores as a small card with the row's key. The card is dashed while the
// row is only in the replica's log. It draws nothing and reports false if the cards do not fit.
func drawKeys(p *part.Pen, replica draw.Rect, applied, unapplied []int64) bool {
	const widest, highest, lowest = 30, 24, 12
	margin, gap := float32(4), float32(2)
	if replica.Dy() < lowest+2*margin || replica.Dx() < 64 {
		margin, gap = 1.5, 1
	}
	keys, style := slices.Concat(applied, unapplied), part.Label(part.Plain)
	places := float32(max(3, len(keys)))
	pitch := min(widest, (replica.Dx()-2*margin)/places)
	height := min(highest, replica.Dy()-2*margin)
	for _, key := range keys {
		if style.Width(strconv.FormatInt(key, 10)) > pitch-2*gap || height < lowest {
			return false
		}
	}
	left := paint.Centre(replica).X - pitch*places/2
	for i, key := range keys {
		card := paint.Around(draw.Point{X: left + (float32(i)+0.5)*pitch, Y: paint.Centre(replica).Y}, pitch-gap, height)
		row := part.Value{Words: strconv.FormatInt(key, 10), State: part.Held, Tight: true}
		if i >= len(applied) {
			row.State = part.Pending
		}
		p.Value(card, row)
	}
	return true
}

// unappliedKeys returns the keys of the new rows that a replica has in its log, but has not applied yet.
func unappliedKeys(state query.State, server trace.NodeID, group trace.GroupID) (keys []int64) {
	log, applied := state.Log(server, group), state.StoredRows(server, group)
	for _, e := range log.Entries(log.Applied + 1) {
		if vocab.RowsOfEntry(e.Name) > 0 {
			keys = append(keys, keysOfEntry(state, group, e)...)
		}
	}
	sorting.Sort(keys)
	return slices.DeleteFunc(slices.Compact(keys), func(key int64) bool { return slices.Contains(applied, key) })
}

// keysOfEntry returns the keys that a log entry writes. The trace has them only in the client's request, which made the
// leader append the entry.
func keysOfEntry(state query.State, group trace.GroupID, e query.Entry) []int64 {
	t := state.Trace()
	for _, host := range state.Hosts(group) {
		entries := state.LogAt(e.Source, host, group).Entries(e.Index)
		if len(entries) == 0 || entries[0].EntryID != e.EntryID {
			continue
		}
		if keys := vocab.ContentOf(t, query.MessageOf(t, entries[0].Source)).Keys; len(keys) > 0 {
			return keys
		}
	}
	return nil
}
