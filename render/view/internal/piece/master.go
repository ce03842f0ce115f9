package piece

import (
	"fmt"
	"slices"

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

// FullReports says from how many servers a master remembers a full report, and of which term. It reports false for none.
func FullReports(m query.ReplicaMap) (Chip, bool) {
	servers, term := m.FullReports()
	if servers == 0 {
		return Dashed("none", draw.Hair, draw.Muted), false
	}
	from := fmt.Sprintf("%d of %d", servers, len(m.Servers))
	if servers == len(m.Servers) {
		from = fmt.Sprintf("all %d", servers)
	}
	when := "in"
	if slices.ContainsFunc(m.Servers, func(s query.Server) bool { return s.FullReport != 0 && s.FullReport != term }) {
		when = "last in"
	}
	chip := Filled(fmt.Sprintf("%s, %s term %d", from, when, term))
	chip.Short = from
	return chip, true
}
