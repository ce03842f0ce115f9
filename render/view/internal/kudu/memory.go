package kudu

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// rowMost is the width of the widest shelf row.
const rowMost = 190

// Rebuilding returns how far a leader's soft state has come, false once it is whole or where nothing says so.
func Rebuilding(t *trace.Trace, n *trace.NodeState) (vocab.Rebuilt, bool) {
	cell, _ := query.Find(t, n, trace.Memory, vocab.KeyRebuilt)
	r, ok := vocab.ParseRebuilt(cell.Text)
	return r, ok && r.Known < r.Of
}

// Tables lists the tables in a master's memory, the newest in bold; nil for none.
func Tables(t *trace.Trace, n *trace.NodeState) []paint.Word {
	var all []query.Cell
	for c := range query.Cells(t, n, trace.Memory, vocab.Table) {
		if !vocab.ParseTableRow(c.Text).State.Gone() {
			all = append(all, c)
		}
	}
	if len(all) == 0 {
		return nil
	}
	slices.SortStableFunc(all, func(a, b query.Cell) int { return strings.Compare(a.Name, b.Name) })
	names, newest := make([]string, len(all)), 0
	for i, c := range all {
		if names[i] = c.Name; c.Source >= all[newest].Source { // of tables written at once the last name counts as the newest
			newest = i
		}
	}
	const most = 20 // have room for certain
	_, more := query.Find(t, n, trace.Memory, vocab.KeyMoreTables)
	for from := max(0, len(names)-most); ; from++ {
		list := tableWords(names[from:], newest-from)
		if from > 0 || more {
			list = append([]paint.Word{paint.Mono(draw.Muted, "…")}, list...)
		}
		if paint.LineWidth(list) <= rowMost-2*paint.RowPadding || from == len(names)-1 {
			return list
		}
	}
}

// RebuiltWords has a square for every tablet, filled when it is known; of very many each stands for several.
func RebuiltWords(known, of int) []paint.Word {
	const most = 7
	squares := min(of, most)
	var words []paint.Word
	for i := range squares {
		w := paint.Word{Glyph: paint.HollowGlyph, Gap: paint.SquareGap}
		if known*squares > i*of {
			w.Glyph = paint.KnownGlyph
		}
		words = append(words, w)
	}
	words[squares-1].Gap = paint.RowGap
	count := paint.Mono(draw.Text, strconv.Itoa(known))
	count.Font = draw.MonoBold
	return append(words, count, paint.Mono(draw.Text, "of "+strconv.Itoa(of)))
}

func tableWords(names []string, newest int) []paint.Word {
	var list []paint.Word
	for i, name := range names {
		w := paint.Mono(draw.Text, tableName(name))
		if i == newest && len(names) > 1 {
			w.Font = draw.MonoBold
		}
		list = append(list, w)
	}
	return list
}

// tableName is as much of a name as a row has room for: of impala::default.orders what stands behind the database.
func tableName(name string) string {
	if database, ok := strings.CutPrefix(name, "impala::"); ok {
		_, table, _ := strings.Cut(database, ".")
		name = cmp.Or(table, name)
	}
	return paint.Clip(name, 16)
}
