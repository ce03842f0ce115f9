package condition

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/scenes/proofread"
)

// Vocabulary has the names that a scene's conditions can sensibly use.
type Vocabulary struct {
	System string // the system's title, for warnings
	// Cells and Messages are the names that the system declares. A name that ends in * covers all names with that
	// prefix. An empty list turns the check off.
	Cells, Messages []string
	// HasArgument reports whether any command of the script has the word as an argument. Such a word may be a written
	// value, so it can also occur as the result of a read, and as the name of the message with that result.
	HasArgument func(word string) bool
}

// ImpossibleName returns a warning if a condition names a cell, message or result that no node can have, and ""
// otherwise. The trace alone cannot decide that, since a scene may rightly expect that something never happens. But any
// name that does occur in the trace counts as possible.
func (v Vocabulary) ImpossibleName(c Condition, t *trace.Trace) string {
	switch {
	case c.Subject == query.CellSubject && len(v.Cells) > 0:
		if CouldMatchAny(c.Key, v.Cells) || CouldMatchAny(c.Key, CellKeys(t)) {
			return ""
		}
		return fmt.Sprintf("no node of %s can have a cell %q%s", v.System, c.Key, suggestion(c.Key, v.Cells))

	case c.Subject == query.MessageSubject && len(v.Messages) > 0:
		if strings.Contains(c.Text, "*") {
			return fmt.Sprintf("a * in the message %q is no wildcard: write how the name of the message begins", c.Text)
		}
		beginning := c.Text + "*"
		if CouldMatchAny(beginning, v.Messages) || CouldMatchAny(beginning, MessageNames(t)) || v.HasArgument(c.Text) {
			return ""
		}
		return fmt.Sprintf("no node of %s can send a message %q%s", v.System, c.Text, suggestion(c.Text, beginnings(v.Messages)))

	case c.Subject == query.AnswerSubject && c.Want != "":
		// Warn about a result only if it looks like a misspelling of a known answer. Any other word may be a stored
		// value.
		isAcknowledgement := func(name string) bool { return name == "ok" } // Clients get "OK" instead.
		known := slices.DeleteFunc(beginnings(v.Messages), isAcknowledgement)
		if CouldMatchAny(c.Want, known) || v.HasArgument(c.Want) {
			return ""
		}
		hint := suggestion(c.Want, known)
		hasResult := func(o trace.Operation) bool { return Matches(c.Want, o.Result) }
		if hint != "" && !slices.ContainsFunc(trace.Operations(t), hasResult) {
			return fmt.Sprintf("no operation has the result %q%s", c.Want, hint)
		}
	}
	return ""
}

// beginnings returns names without the wildcards at their ends.
func beginnings(names []string) (all []string) {
	for _, name := range names {
		all = append(all, strings.TrimRight(name, " *"))
	}
	return all
}

// CouldMatchAny reports whether a pattern can match any of the known names; see [CouldMatch].
func CouldMatchAny(pattern string, names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return CouldMatch(pattern, name) })
}

// MessageNames returns the names of all messages that are sent in a trace, in sorted order.
func MessageNames(t *trace.Trace) []string {
	names := map[string]bool{}
	for i := range t.Events {
		if e := &t.Events[i]; e.Kind.IsSend() {
			names[t.Text(e.Text)] = true
		}
	}
	return sorting.Sorted(maps.Keys(names))
}

func suggestion(wrong string, valid []string) string {
	nearest := proofread.Nearest(wrong, valid)
	if nearest == "" {
		return ""
	}
	return ": did you mean " + nearest + "?"
}

// CellKeys returns the keys of all cells that any node has at any time in a trace, in sorted order.
func CellKeys(t *trace.Trace) []string {
	keys := map[string]bool{}
	for id := range t.Events {
		for _, c := range t.Changes(trace.EventID(id)) {
			if c.Field == trace.FieldCell {
				keys[t.Text(c.Key)] = true
			}
		}
	}
	return sorting.Sorted(maps.Keys(keys))
}
