package scenes

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/scenes/internal/condition"
	"tabletop/scenes/internal/proofread"
)

// Warning is a line of a scene that probably does not do what its author meant. A warning never makes a run count as
// deviating, because stored scenes must keep passing. Its text quotes the scene, so escape it like any other text of
// the scene.
type Warning struct {
	Line int    `json:"line"`
	Text string `json:"text"`
}

func (w Warning) String() string { return fmt.Sprintf("line %d: %s", w.Line, w.Text) }

// waitFor carries out a line "wait for". The script goes on even if the condition never holds.
func (r *runner) waitFor(s *stop) error {
	began := r.cluster.Now()
	verdict, err := r.await(s)
	isWarnedOf := slices.ContainsFunc(r.warnings, func(w Warning) bool { return w.Line == s.at })
	if err != nil || verdict == condition.Met || r.hunted || isWarnedOf {
		return err
	}
	text := fmt.Sprintf("the condition of this `wait for` never held, and the script went on after %s (%s)",
		trace.Duration(r.cluster.Now()-began), r.judge.Instead(s.conditions))
	r.warnings = append(r.warnings, Warning{Line: s.at, Text: text})
	return nil
}

// allWarnings returns the warnings of a run that has ended.
func (r *runner) allWarnings(t *trace.Trace) []Warning {
	all := r.warnings
	if r.seedIsOwn() { // With another seed, a run may rightly lack a named stop.
		all = append(all, r.missedStops...)
	}
	for _, c := range r.scene.conditions {
		w := Warning{Line: c.line, Text: cmp.Or(r.missingTablet(c.Condition), r.scene.impossibleName(c.Condition, t))}
		if w.Text != "" && !slices.Contains(all, w) {
			all = append(all, w)
		}
	}
	if lines := r.scene.racerLines(r.variant.ID); len(lines) == 1 {
		all = append(all, Warning{Line: lines[0], Text: "a race needs a second `racer`, so no diagram is drawn"})
	}
	slices.SortStableFunc(all, func(a, b Warning) int { return cmp.Compare(a.Line, b.Line) })
	return all
}

func (r *runner) seedIsOwn() bool { return r.config.Header.Seed == r.scene.Seed }

// noteTablet records whether a tablet that a condition names has existed. A tablet that never exists gets a warning,
// because any condition with "not" holds for it.
func (r *runner) noteTablet(tablet vocab.TabletName) {
	servers := r.config.Of("servers")
	if r.hunted || r.tabletExisted[tablet] || len(servers) == 0 {
		return
	}
	if r.tabletExisted == nil {
		r.tabletExisted = map[vocab.TabletName]bool{}
	}
	_, _, err := r.cluster.FindReplica(vocab.ReplicaName{Node: servers[0], Tablet: tablet})
	r.tabletExisted[tablet] = err == nil
}

func (r *runner) missingTablet(c condition.Condition) string {
	replica, _ := vocab.ParseReplicaName(c.Node)
	existed, wasAskedFor := r.tabletExisted[replica.Tablet]
	if existed || !wasAskedFor {
		return ""
	}
	return fmt.Sprintf("there was no tablet %s when the script asked for it", replica.Tablet)
}

// impossibleName describes the cell, message or result of a condition if no node can have it, and is empty otherwise. The run alone
// cannot tell, since a scene may rightly expect that something never happens. But what has occurred in it is possible.
func (s *Scene) impossibleName(c condition.Condition, t *trace.Trace) string {
	system := s.system()
	switch {
	case c.Subject == query.CellSubject && len(system.Cells) > 0:
		if fitsAny(c.Key, system.Cells) || fitsAny(c.Key, cellKeys(t)) {
			return ""
		}
		return fmt.Sprintf("no node of %s can have a cell %q%s", system.Title, c.Key, suggestion(c.Key, system.Cells))

	case c.Subject == query.MessageSubject && len(system.Messages) > 0:
		if strings.Contains(c.Text, "*") {
			return fmt.Sprintf("a * in the message %q is no wildcard: write how the name of the message begins", c.Text)
		}
		beginning := c.Text + "*"
		if fitsAny(beginning, system.Messages) || fitsAny(beginning, messageNames(t)) || s.hasArgument(c.Text) {
			return ""
		}
		return fmt.Sprintf("no node of %s can send a message %q%s", system.Title, c.Text, suggestion(c.Text, beginnings(system.Messages)))

	case c.Subject == query.AnswerSubject && c.Want != "":
		// A result can be any value that was stored, so only one that is close to a known answer counts as mistyped.
		isAcknowledgement := func(name string) bool { return name == "ok" } // Only servers say it. A client is told "OK".
		known := slices.DeleteFunc(beginnings(system.Messages), isAcknowledgement)
		if fitsAny(c.Want, known) || s.hasArgument(c.Want) {
			return ""
		}
		hint := suggestion(c.Want, known)
		hasResult := func(o trace.Operation) bool { return condition.Matches(c.Want, o.Result) }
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

func fitsAny(pattern string, names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return condition.CouldMatch(pattern, name) })
}

// hasArgument reports whether a command of the script has a word. The answer to a read is named after the value.
func (s *Scene) hasArgument(word string) bool {
	return slices.ContainsFunc(s.script, func(l line) bool { return l.command != nil && slices.Contains(l.command.Args, word) })
}

func messageNames(t *trace.Trace) []string {
	names := map[string]bool{}
	for i := range t.Events {
		if e := &t.Events[i]; e.Kind.IsSend() {
			names[t.Text(e.Text)] = true
		}
	}
	return slices.Sorted(maps.Keys(names))
}

func suggestion(wrong string, valid []string) string {
	nearest := proofread.Nearest(wrong, valid)
	if nearest == "" {
		return ""
	}
	return ": did you mean " + nearest + "?"
}
