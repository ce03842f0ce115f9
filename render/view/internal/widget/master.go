package widget

import (
	"fmt"

	"tabletop/engine/trace/query"
	"tabletop/render/draw"
)

// LogExtent says which entries a log still has.
func LogExtent(log query.Log) Chip { return logExtent(log, "entries ") }

// ShortLogExtent is LogExtent for where room is short.
func ShortLogExtent(log query.Log) Chip { return logExtent(log, "") }

func logExtent(log query.Log, beforeRange string) Chip {
	switch first := log.Compacted + 1; {
	case first == log.Last:
		return Filled(fmt.Sprintf("entry %d only", first))
	case first < log.Last:
		return Filled(fmt.Sprintf("%s%d to %d", beforeRange, first, log.Last))
	}
	return Chip{Text: "empty", Ink: draw.Muted}
}
