package story

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/internal/chronicle"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/threshold"
)

// This file writes a story's first and last stops, which describe the whole cluster.

func (s *search) opening() chronicle.Stop {
	at := s.from
	for _, c := range s.changes() {
		at = max(0, min(at, c.from-1))
	}
	// A harm may be dated just before its fault, whose time is an estimate.
	for _, o := range s.Outages {
		if 0 < o.From && o.From <= at && at-o.From < threshold.CauseEstimate {
			at = o.From - 1
		}
	}
	// The last evidence of the leader may be a moment earlier.
	if earlier := max(0, at-threshold.ReorderWindow); s.Moment(at).Leader() == 0 && s.Moment(earlier).Leader() != 0 {
		at = earlier
	}
	now := s.Moment(at)
	stop := chronicle.Stop{At: at, Phase: trace.PhaseBefore}
	lead := "before the incident, "
	// Logs may begin when the incident is already under way.
	if s.points[0].Phase != trace.PhaseBefore || s.harmOf(now) != "" {
		lead = "at first, "
	}
	clauses := now.Clauses()
	stop.Caption = s.Sentence(slices.Concat([]string{lead + clauses[0]}, clauses[1:])...)
	if leader := now.Leader(); leader != 0 && now.State(leader).Inferred && now.State(leader).Condition == chronicle.Runs {
		stop.Note = "That " + s.Node(leader).Name + " still leads is inferred, because an idle leader writes no line."
	}
	return stop
}

func (s *search) ending(at trace.Time) chronicle.Stop {
	now, n := s.Moment(at), s.incident
	stop := chronicle.Stop{At: at, Phase: trace.PhaseEnd}
	stop.Watch = s.watch(stop)
	last := s.points[len(s.points)-1]
	isOpen := slices.ContainsFunc(n.Faults, func(f *cause.Fault) bool { return f.Span().Open })
	isAfter := last.Says.Kind == claim.NowAfter || last.Says.Kind == claim.NowLogsEnd
	hasEnded := isAfter && !isOpen && n.Cause.Kind != claim.Unrecognised
	// A cluster whose leader is unknown is not known to have recovered.
	serves := now.Leader() != 0 || s.System == chronicle.Ring || s.IsOfTablets()
	lead, doubt := "afterwards, ", ""
	switch {
	case now.IsHealthy() && hasEnded && serves && !s.anyStaysUnknown(now):
		lead = "the incident is over: "
	case last.Says.Kind == claim.NowAfterLastSign:
		lead = "after the last sign of the fault, "
	case s.corrected(at) >= s.cluster.Extent.To-threshold.ReorderWindow:
		lead = "when the logs end, "
	}
	if now.IsHealthy() && (isOpen || s.anyStaysUnknown(now)) {
		doubt = "The logs do not show that the fault has ended."
	}
	clauses := now.Clauses()
	stop.Caption = joined(s.Sentence(slices.Concat([]string{lead + clauses[0]}, clauses[1:])...), doubt)
	if n.Damage.Kind != claim.None {
		stop.Note = "In all: " + s.Teller.Words.Clause(n.Damage, false) + "."
	}
	return stop
}

// anyStaysUnknown reports whether the state of a node that had a fault is unknown.
func (s *search) anyStaysUnknown(now chronicle.Moment) bool {
	isUnknown := func(n chronicle.NodeRef) bool { return now.State(n).Condition == chronicle.Unknown }
	return slices.ContainsFunc(s.refsOf(s.incident.Suffered()), isUnknown)
}
