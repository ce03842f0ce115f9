package scenes

import (
	"fmt"
	"maps"
	"slices"

	"tabletop/scenes/internal/condition"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/scenes/internal/proofread"
)

// UnknownCell is a line "point" that names a cell which no node has at any time in a run. It is not a parse error,
// because only a run shows which cells exist.
type UnknownCell struct {
	Line    int    `json:"line"`
	Key     string `json:"key"`
	Nearest string `json:"nearest,omitempty"` // the key that was probably meant
}

func (c UnknownCell) String() string {
	text := fmt.Sprintf("line %d: no node has a cell %q in this run", c.Line, c.Key)
	if c.Nearest != "" {
		text += ": did you mean " + c.Nearest + "?"
	}
	return text
}

// unknownCells checks the cells that the author of a scene points at.
func unknownCells(t *trace.Trace, aims [][]aim) (all []UnknownCell) {
	var keys []string
	for _, a := range slices.Concat(aims...) {
		if a.kind != query.CellSubject || a.of != nil {
			continue
		}
		if keys == nil {
			keys = cellKeys(t)
		}
		if !slices.ContainsFunc(keys, func(key string) bool { return condition.Matches(a.name, key) }) {
			all = append(all, UnknownCell{Line: a.line, Key: a.name, Nearest: proofread.Nearest(a.name, keys)})
		}
	}
	return all
}

func cellKeys(t *trace.Trace) []string {
	keys := map[string]bool{}
	for id := range t.Events {
		for _, c := range t.Changes(trace.EventID(id)) {
			if c.Field == trace.FieldCell {
				keys[t.Text(c.Key)] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(keys))
}
