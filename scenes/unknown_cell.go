package scenes

import (
	"fmt"
	"slices"

	"tabletop/scenes/internal/condition"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/scenes/internal/stopsubject"
	"tabletop/scenes/proofread"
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
func unknownCells(t *trace.Trace, points [][]stopsubject.Resolved) (all []UnknownCell) {
	var keys []string
	for _, p := range slices.Concat(points...) {
		if p.Kind != query.CellSubject || p.Condition != nil {
			continue
		}
		if keys == nil {
			keys = condition.CellKeys(t)
		}
		if !slices.ContainsFunc(keys, func(key string) bool { return condition.Matches(p.Name, key) }) {
			all = append(all, UnknownCell{Line: p.Line, Key: p.Name, Nearest: proofread.Nearest(p.Name, keys)})
		}
	}
	return all
}
