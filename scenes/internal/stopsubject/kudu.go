package stopsubject

import (
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

const kuduForms = "table, tablet N, countdown NODE, outage [measured FROM to TO] since MARK"

// parseKudu parses one of kuduForms, which only the pictures of Kudu's tablets draw. It returns false for any other
// words.
func parseKudu(words []string) (Point, bool) {
	switch kind, n := words[0], len(words)-1; {
	case kind == "table" && n == 0:
		return Point{Kind: query.TabletSubject}, true
	case kind == "tablet" && n == 1:
		number, err := strconv.ParseUint(words[1], 10, 16)
		return Point{Kind: query.TabletSubject, Index: number}, err == nil && number > 0
	case kind == "countdown" && n == 1:
		return Point{Kind: query.CountdownSubject, Node: words[1]}, true
	case kind == "outage" && n == 0:
		return Point{Kind: query.OutageSubject}, true
	case kind == "outage" && n == 4 && words[1] == "measured" && words[3] == "to":
		shortest, badStart := trace.ParseDuration(words[2])
		longest, badEnd := trace.ParseDuration(words[4])
		valid := badStart == nil && badEnd == nil && 0 < shortest && shortest <= longest
		return Point{Kind: query.OutageSubject, Measured: query.Measured{Shortest: shortest, Longest: longest}}, valid
	}
	return Point{}, false
}
