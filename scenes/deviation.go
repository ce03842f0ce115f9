package scenes

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
)

// Deviation is the first way in which a run differs from what its scene documents.
type Deviation struct {
	Kind DeviationKind `json:"kind"`
	Line int           `json:"line"`           // the line of the scene file that expects something else
	Stop int           `json:"stop,omitempty"` // the number of the stop that was missed
}

// DeviationKind says which expectation of a scene a run has failed.
type DeviationKind string

// The kinds of Deviation.
const (
	MissedStop           DeviationKind = "stop"
	BrokenExpectation    DeviationKind = "expectation"
	OtherOutcome         DeviationKind = "outcome"
	OtherLinearizability DeviationKind = "linearizability"
	ViolatedSafety       DeviationKind = "safety"
)

// missed returns the deviation of a run that has missed a stop. Such a stop has a number even if it is meant to be skipped.
func (r *runner) missed(s *stop) Deviation {
	before := 0
	for _, listed := range r.scene.listStops(r.variant.ID) {
		if listed.Line < s.at {
			before = max(before, listed.Number)
		}
	}
	return Deviation{Kind: MissedStop, Line: s.at, Stop: before + 1}
}

// deviation returns the first way in which a finished run differs from its scene, or the zero value if it does not
// differ.
func (r *runner) deviation(outcome check.Outcome, linearizable *bool) Deviation {
	switch {
	case r.firstUnmet != Deviation{}:
		return r.firstUnmet
	case outcome != r.variant.Outcome:
		return Deviation{Kind: OtherOutcome, Line: r.variant.at}
	case !r.variant.accepts(linearizable):
		return Deviation{Kind: OtherLinearizability, Line: r.variant.at}
	}
	return Deviation{}
}

// unexpectedViolations returns the findings that violate Raft's safety. A variant that declares an anomaly, or that runs
// with a planted fault, is expected to have some.
func (r *runner) unexpectedViolations(findings []check.Finding) []check.Finding {
	system := r.scene.system()
	isOn := func(fault trace.Setting) bool { return system.Value(r.config.Settings, fault.Key) == fault.Value }
	if r.variant.Outcome == check.Anomaly || slices.ContainsFunc(system.PlantedFaults, isOn) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(findings), func(f check.Finding) bool { return !f.ViolatesSafety() })
}

// Deviations explains how a run differs from what its scene documents, and is empty if it does not differ. Each
// sentence names a line of the scene file, says what happened instead, and suggests a fix. The sentences quote the
// scene, so escape them like any other text of the scene.
func (r *Run) Deviations() []string {
	if r.AsDocumented {
		return nil
	}
	if r.Scene.IsDrill() { // A drill's script is generated from the seed, so there is no line to name.
		return []string{fmt.Sprintf("The incident of seed %d does not go as the drill plans it; take another seed.", r.Seed)}
	}
	all := r.unmetLines()
	if len(r.violations) > 0 {
		first := r.violations[0]
		all = append(all, fmt.Sprintf("Line %d declares no anomaly, but Raft's safety is violated at %s: %s (%s).",
			r.Variant.at, trace.Duration(first.To), first.Text, first.Kind))
	}
	if r.Outcome != r.Variant.Outcome {
		all = append(all, r.otherOutcome())
	}
	if !r.Variant.accepts(r.Linearizable) {
		all = append(all, r.otherLinearizability())
	}
	return all
}

// unmetLines returns a sentence for each stop that was missed and each expectation that did not hold.
func (r *Run) unmetLines() (all []string) {
	// A run has one Expectation for each stop and each line "expect", in the order of the script.
	lines := slices.DeleteFunc(r.Scene.linesOf(r.Variant.ID), func(l *line) bool { return l.stop == nil && l.expect == nil })
	for i, e := range r.Expectations[:min(len(lines), len(r.Expectations))] {
		if e.OK {
			continue
		}
		if e.OfStop() {
			position := r.PositionOfLine(lines[i].at)
			all = append(all, fmt.Sprintf("Line %d expects stop %d, which did not occur (%s); %s.",
				lines[i].at, r.Number(position), strings.TrimSuffix(r.Stops[position-1].Instead, "."), r.adviceFor(lines[i])))
			continue
		}
		all = append(all, fmt.Sprintf("Line %d expects “%s”, which does not hold at %s; %s.",
			lines[i].at, strings.TrimSuffix(e.Text, "."), trace.Duration(e.At), r.adviceFor(lines[i])))
	}
	return all
}

func (r *Run) adviceFor(l *line) string {
	advice := "change its condition or the lines above it"
	if l.stop != nil && r.Scene.Kind == Recorded {
		advice = fmt.Sprintf("change its condition, or give it more than %s with `within`", trace.Duration(l.stop.within))
	}
	if r.Variant.ID != r.Scene.DefaultVariant && len(l.variants) == 0 {
		advice += fmt.Sprintf(", or begin the line with [%s] if it is not meant for %s", r.Scene.DefaultVariant, r.Variant.ID)
	}
	return advice
}

func (r *Run) otherOutcome() string {
	var why, otherwise string
	switch {
	case r.Outcome == check.Anomaly:
		why = "an answer contradicts what was acknowledged before"
	case r.Outcome == check.Timeout:
		why = r.unanswered() + " got no definite answer"
		otherwise = ", or wait for the answer, or mark the command with `may-time-out`"
	case r.Variant.Outcome == check.Anomaly:
		why = "no answer contradicts an earlier one, and a refused request counts as clean"
		if r.Scene.BadText(r.Variant.ID) == "" {
			otherwise = ", and say what goes wrong in a line `bad CONDITION : TEXT`"
		}
	default:
		why = "every request got a definite answer, or is allowed to time out"
	}
	if r.Scene.Kind == Recorded { // A recorded scene accepts neither "may-time-out" nor "bad".
		otherwise = ""
	}
	return fmt.Sprintf("Line %d expects the outcome %s, but %s; write `%s` there%s.",
		r.Variant.at, r.Variant.Outcome, why, r.Outcome, otherwise)
}

// unanswered returns the first operation that counts as a timeout, in quotation marks.
func (r *Run) unanswered() string {
	for _, o := range trace.Operations(r.Trace) {
		if check.OutcomeOfOperations([]trace.Operation{o}) == check.Timeout {
			return "“" + o.Op + "”"
		}
	}
	return "a request"
}

func (r *Run) otherLinearizability() string {
	expected := "not-linearizable"
	if r.Variant.Linearizable {
		expected = "linearizable"
	}
	var why string
	switch {
	case r.Linearizable == nil:
		why = "the checker cannot decide it; write `" + undecided + "` there"
	case *r.Linearizable:
		why = "one order of the requests explains all answers; write `linearizable` there"
	default:
		why = "no order of the requests explains all answers; write `not-linearizable` there"
	}
	return fmt.Sprintf("Line %d expects %s, but %s.", r.Variant.at, expected, why)
}
