package widget

import (
	"fmt"

	"tabletop/engine/trace/query"
	"tabletop/render/draw"
)

// LogExtent returns a chip with the range of entries that a log still has, such as "entries 3 to 7".
func LogExtent(log query.Log) Chip { return logExtent(log, "entries ") }

// ShortLogExtent is like LogExtent, but omits the word "entries" to save space.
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
