package stopsubject

import (
	"strconv"
	"strings"

	"tabletop/engine/trace/query"
)

// raftForms lists the subjects that only the picture of a Raft group has.
const raftForms = "timeout NODE, lease NODE, clock NODE, index N, holders NODE NAME, voters NODE, group-sizes"

// parseRaft parses one of raftForms. It returns false for any other words.
func parseRaft(words []string) (Point, bool) {
	ofNode := map[string]query.SubjectKind{
		"timeout": query.TimeoutSubject,
		"lease":   query.LeaseSubject,
		"clock":   query.ClockSubject,
		"voters":  query.VotersSubject,
	}
	switch kind, args := words[0], words[1:]; {
	case kind == "group-sizes" && len(args) == 0:
		return Point{Kind: query.SizesSubject}, true
	case kind == "index" && len(args) == 1:
		index, err := strconv.ParseUint(args[0], 10, 64)
		return Point{Kind: query.IndexSubject, Index: index}, err == nil && index > 0
	case kind == "holders" && len(args) > 1:
		return Point{Kind: query.HoldersSubject, Node: args[0], Name: strings.Join(args[1:], " ")}, true
	case ofNode[kind] != query.NoSubject && len(args) == 1:
		return Point{Kind: ofNode[kind], Node: args[0]}, true
	}
	return Point{}, false
}
