package story

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// This file has the lines in which a leader meets a higher term, and the stops at which that deposes it.

var (
	voteRequests = stating(text.WasAsked, isOfMainGroup)
	refusals     = stating(text.RefusesOld, isOfMainGroup)
)

// citeCalls cites the calls between members that an incident's story would have no room for.
func (w *writer) citeCalls() {
	first := len(w.cited)
	for _, f := range w.Evidence.InCluster(w.members[0], voteRequests) {
		w.cite(chronicle.VoteRequest, f)
	}
	for _, f := range w.Evidence.InCluster(w.members[0], refusals) {
		w.cite(chronicle.Refusal, f)
	}
	// The end of a pause is dated just before the line that shows it. A stop at that time must have the line too.
	const atOnce = 1000
	for i := first; i < len(w.cited); i++ {
		if e := &w.cited[i].Event; e.To != 0 {
			if since := w.Moment(e.At).State(e.To).From; e.At-since <= atOnce {
				e.At = since
			}
		}
	}
}

// addDeposals adds a stop for each leader that a higher term deposes, because that explains the outage which follows.
func (s *search) addDeposals() {
	const most = 3
	for k, i := range s.find(s.from, s.to, most, ofKind(chronicle.HigherTerm)) {
		e := s.Events[i]
		// A leader that was already replaced, or that led too briefly to end an outage, begins none by stepping down.
		if s.Moment(e.At-threshold.PromptRead).Leader() != e.To || s.Moment(e.At+threshold.PromptRead).Leader() != 0 {
			continue
		}
		deposal := candidate{
			at: e.At, phase: trace.PhaseFault, weight: essential, events: []int{i},
			nodes: sorting.Sorted(slices.Values([]chronicle.NodeRef{e.From, e.To})),
		}
		deposal.says = s.claimAt(claim.NowStepsDown, e.At, deposal.events, e.To, e.From).With("higherTerm", termValue(e.Term))
		// The leader logs its new role in a later line, and the picture must have that too.
		if next := s.nextChange(e.At); s.Moment(e.At).State(e.To).Leads && next-e.At < threshold.TooLate {
			deposal.at = next
		}
		if k > 0 {
			deposal.weight = minor
		}
		s.add(deposal)
	}
}
