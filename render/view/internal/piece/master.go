package piece

import (
	"fmt"

	"tabletop/engine/trace/query"
	"tabletop/render/draw"
)

// LogExtent says which entries a log still has.
func LogExtent(log query.Log) Chip {
	switch first := log.Compacted + 1; {
	case first == log.Last:
		return Filled(fmt.Sprintf("entry %d only", first))
	case first < log.Last:
		return Filled(fmt.Sprintf("entries %d to %d", first, log.Last))
	}
	return Chip{Text: "empty", Ink: draw.Muted}
}
