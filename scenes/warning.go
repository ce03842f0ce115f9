package scenes

import (
	"cmp"
	"fmt"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/scenes/internal/condition"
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
	if err != nil || verdict == condition.Met || r.hunted || r.hasWarned(s.at) {
		return err
	}
	text := fmt.Sprintf("the condition of this `wait for` never held, and the script went on after %s (%s)",
		trace.Duration(r.cluster.Now()-began), r.judge.Instead(s.conditions))
	r.warnings = append(r.warnings, Warning{Line: s.at, Text: text})
	return nil
}

func (r *runner) hasWarned(at int) bool {
	return slices.ContainsFunc(r.warnings, func(w Warning) bool { return w.Line == at })
}

// warnIfPast warns of a line "wait … after" that the script reaches too late. If a knob sets the duration, dragging it
// changes nothing there.
func (r *runner) warnIfPast(l line, mark, duration trace.Time) {
	passed := r.cluster.Now() - mark
	if passed <= duration || r.hunted || r.hasWarned(l.at) {
		return
	}
	text := fmt.Sprintf("this `wait` has no effect: it ends %s after the mark %s, but the lines above have taken %s",
		trace.Duration(duration), l.wait.after, trace.Duration(passed))
	r.warnings = append(r.warnings, Warning{Line: l.at, Text: text})
}

// allWarnings returns the warnings of a run that has ended.
func (r *runner) allWarnings(t *trace.Trace) []Warning {
	all := r.warnings
	// Warn of missed named stops only with the scene's own seed. Another seed may rightly miss them.
	if r.seedIsOwn() {
		all = append(all, r.missedStops...)
	}
	vocabulary := r.scene.vocabulary()
	for _, c := range r.scene.conditions {
		w := Warning{Line: c.line, Text: cmp.Or(r.missingTablet(c.Condition), vocabulary.ImpossibleName(c.Condition, t))}
		if w.Text != "" && !slices.Contains(all, w) {
			all = append(all, w)
		}
	}
	if lines := r.scene.racerLines(r.variant.ID); len(lines) == 1 {
		all = append(all, Warning{Line: lines[0], Text: "a race needs a second `racer`, so no diagram is drawn"})
	}
	sorting.SortStableFunc(all, func(a, b Warning) int { return cmp.Compare(a.Line, b.Line) })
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

// vocabulary returns the names against which the scene's conditions are checked for typos.
func (s *Scene) vocabulary() condition.Vocabulary {
	system := s.system()
	return condition.Vocabulary{System: system.Title, Cells: system.Cells, Messages: system.Messages, HasArgument: s.hasArgument}
}

// hasArgument reports whether any command of the script has the word as an argument.
func (s *Scene) hasArgument(word string) bool {
	return slices.ContainsFunc(s.script, func(l line) bool { return l.command != nil && slices.Contains(l.command.Args, word) })
}
