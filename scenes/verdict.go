package scenes

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
)

// Verdict is a faster Result for callers that only count bad runs: the run ends as soon as it is known whether it is
// bad. Only Bad, Roles and Outcome are set, and Outcome covers only the part that was run.
func (s *Scene) Verdict(o Options) (Result, error) {
	r, _, err := s.runner(o, true)
	if err != nil {
		return Result{}, err
	}
	r.endsAtVerdict = true
	if err := r.play(); err != nil {
		return Result{}, err
	}
	outcome := check.OutcomeOfOperations(trace.Operations(r.cluster.Record().Snapshot(r.cluster.Now())))
	return Result{Outcome: outcome, Bad: r.wentWrong(outcome), Roles: r.roles}, nil
}

// linesOf returns the lines of the script that a variant runs.
func (s *Scene) linesOf(variant string) (lines []*line) {
	for i := range s.script {
		l := &s.script[i]
		if !l.in(variant) {
			continue
		}
		if l.end {
			break
		}
		lines = append(lines, l)
	}
	return lines
}

// verdictIsKnown reports whether a run can end early, given the remaining lines of its script. It can once it is
// settled whether the run is bad, and no line "let" is left to name a node.
func (r *runner) verdictIsKnown(rest []*line) bool {
	switch {
	case slices.ContainsFunc(rest, func(l *line) bool { return l.let != nil }):
		return false
	case r.scene.BadText(r.variant.ID) == "":
		return r.judge.HasWrongAnswer()
	}
	return r.bad || !slices.ContainsFunc(rest, func(l *line) bool { return l.bad })
}
