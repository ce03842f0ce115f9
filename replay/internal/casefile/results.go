package casefile

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/replay/report"
)

// results maps each key to the values that a report has for it. The values come from the report's typed fields,
// so rewording a sentence changes none of them.
var results = map[string]func(*report.Report) []string{
	"cause":         Causes,
	"main cause":    mainCause,
	"ongoing":       ongoing,
	"pause":         pauses,
	"leader":        leaders,
	"leader at end": leadersAtEnd,
	"down at end":   downAtEnd,
	"unidentified":  unidentified,
	"kind assumed":  kindAssumed,
	"candidates":    candidates,
	"linearizable":  linearizable,
	"nodes":         func(r *report.Report) []string { return count(len(r.Nodes)) },
	"clusters":      func(r *report.Report) []string { return count(r.Clusters) },
	"incidents":     func(r *report.Report) []string { return count(len(r.Incidents)) },
	"restarts":      func(r *report.Report) []string { return count(len(r.Restarts)) },
	"copies":        func(r *report.Report) []string { return count(len(r.Copies)) },
	"findings": func(r *report.Report) []string {
		return set(each(r.Findings, func(f report.Finding) string { return f.Kind }))
	},
	"dialects": func(r *report.Report) []string {
		return set(each(r.Files, func(f report.File) string { return f.Dialect }))
	},
	"tables": func(r *report.Report) []string {
		return list(each(r.Tables, func(t report.Table) string { return t.Name }))
	},
}

// Causes describes the cause of each incident by its kind, its evidence and its nodes, as in "crash inferred m1 m3".
func Causes(r *report.Report) []string {
	return each(r.Incidents, func(n report.Incident) string {
		words := []string{string(n.Cause.Kind), string(n.Cause.Evidence)}
		return strings.Join(append(words, list(namesOf(r, n.Cause.Nodes))...), " ")
	})
}

func mainCause(r *report.Report) []string {
	if len(r.Incidents) == 0 {
		return nil
	}
	return []string{Causes(r)[r.Ranked()[0]]}
}

// ongoing says for each incident whether its cause still lasts when the logs end.
func ongoing(r *report.Report) []string {
	return each(r.Incidents, func(n report.Incident) string { return yesOrNo(n.Cause.Spans[len(n.Cause.Spans)-1].Open) })
}

func pauses(r *report.Report) []string {
	return each(r.Pauses, func(p report.Pause) string {
		text := fmt.Sprintf("%s %s", nameOf(r, p.Node), interval(p.From, p.To))
		if p.FromBoundUS != nil {
			text += fmt.Sprintf(", start within %d ms", *p.FromBoundUS/1000)
		}
		if p.Doubtful {
			text += ", doubtful"
		}
		return text
	})
}

func leaders(r *report.Report) []string {
	return each(r.Leaders, func(l report.Leader) string {
		return fmt.Sprintf("%s in term %d %s", nameOf(r, l.Node), l.Term, interval(l.From, l.Until()))
	})
}

func leadersAtEnd(r *report.Report) []string {
	return each(r.AtEnd, func(end report.EndState) string {
		switch {
		case end.Leader == nil && end.Leaderless == nil:
			return "unknown"
		case end.Leader == nil && *end.Leaderless:
			return "nobody"
		case end.Leader == nil:
			return "somebody"
		case end.Leaderless == nil || *end.Leaderless:
			return nameOf(r, *end.Leader) + ", although the cluster may be leaderless"
		}
		return nameOf(r, *end.Leader)
	})
}

func downAtEnd(r *report.Report) []string {
	var names []string
	for _, end := range r.AtEnd {
		names = append(names, namesOf(r, end.Down)...)
	}
	return list(names)
}

func unidentified(r *report.Report) []string {
	var names []string
	for _, node := range r.Nodes {
		if node.Unidentified {
			names = append(names, node.Name)
		}
	}
	return list(names)
}

func kindAssumed(r *report.Report) []string {
	var names []string
	for _, node := range r.Nodes {
		if node.KindAssumed {
			names = append(names, node.Name)
		}
	}
	return list(names)
}

// candidates lists the kinds of cause that would fit any fault whose cause is unknown.
func candidates(r *report.Report) []string {
	var kinds []string
	for _, n := range r.Incidents {
		for _, cause := range append([]report.Cause{n.Cause}, n.Cause.Parts...) {
			kinds = append(kinds, each(cause.Candidates, func(k report.CauseKind) string { return string(k) })...)
		}
	}
	return set(kinds)
}

func linearizable(r *report.Report) []string {
	if r.Linearizable == nil {
		return []string{"unknown"}
	}
	return []string{yesOrNo(*r.Linearizable)}
}

// nameOf returns the name of a node. The nodes that Jepsen's nemesis names are not in the report, and keep their IDs.
func nameOf(r *report.Report, id string) string {
	for _, node := range r.Nodes {
		if node.ID == id {
			return node.Name
		}
	}
	return id
}

func namesOf(r *report.Report, ids []string) []string {
	return each(ids, func(id string) string { return nameOf(r, id) })
}

func interval(from string, to *string) string {
	if to == nil {
		return "from " + milliseconds(from)
	}
	return "from " + milliseconds(from) + " to " + milliseconds(*to)
}

// milliseconds returns the time of day of a report's timestamp, as in "10:05:00.011".
func milliseconds(stamp string) string {
	return stamp[len("2006-01-02T"):len("2006-01-02T15:04:05.000")]
}

func count(n int) []string { return []string{strconv.Itoa(n)} }

// list sorts words and joins them into a single value. It returns no value if there are no words.
func list(words []string) []string {
	if len(words) == 0 {
		return nil
	}
	return []string{strings.TrimSpace(strings.Join(sorting.Sorted(slices.Values(words)), " "))}
}

// set is like list, but drops repeated words.
func set(words []string) []string { return list(slices.Compact(sorting.Sorted(slices.Values(words)))) }

func yesOrNo(is bool) string {
	if is {
		return "yes"
	}
	return "no"
}
