package rules

import (
	"slices"

	"tabletop/replay/internal/calls/callfile"
)

// checkTerms looks for a server that acts in a lower term than one that it must have stored. Only leading, granting a
// vote and accepting a leader's call prove that a term is stored. A candidate may ask for votes before its term is on
// disk, and a reply may carry the term from before the call.
func (k *checker) checkTerms() {
	bound := make([]Step, len(k.Nodes))
	campaigned := map[termNode]bool{}
	bind := func(s Step) {
		if had := &bound[s.Node()]; had.Call == nil || s.Call.Term > had.Call.Term {
			*had = s
		}
	}
	for _, m := range k.moments {
		c := m.Call
		switch {
		case c.Term == 0 || c.From == c.To || c.HasUnknownFlag || c.Kind == callfile.PreVote:
		case m.Phase == callfile.Sent && c.Kind == callfile.Vote:
			k.checkCampaignAfterRestart(bound[c.From], c, campaigned[termNode{c.Term, c.From}])
			campaigned[termNode{c.Term, c.From}] = true
		case m.Phase == callfile.Sent && c.Handled != callfile.Never:
			bind(Step{Call: c, Claim: Leads})
		case m.Phase == callfile.Handled && k.binds(c):
			step := Step{Call: c, Claim: Follows}
			if c.Kind == callfile.Vote {
				step.Claim = Grants
			}
			had := bound[c.To]
			if had.Call != nil && c.Term < had.Call.Term &&
				(had.latest() < c.Sent || k.restartedBetween(c.To, had.At(), c.Sent)) {
				k.report(Violation{Rule: TermNeverFalls, Earlier: had, Later: step,
					Restarted: k.Interrupted(c.To, had.At(), c.Handled)})
			}
			bind(step)
		}
	}
}

// checkCampaignAfterRestart looks for a candidate that has lost its term in a restart. Without a restart an old term
// proves nothing, because a running server may repeat old requests. A request that nobody handled is ignored, because
// it may come from the instance that crashed.
func (k *checker) checkCampaignAfterRestart(had Step, c *call, campaignedBefore bool) {
	if had.Call == nil || c.Handled == callfile.Never || !k.restartedBetween(c.From, had.At(), c.Sent) {
		return
	}
	if c.Term < had.Call.Term || c.Term == had.Call.Term && !campaignedBefore {
		k.report(Violation{Rule: TermNeverFalls, Earlier: had,
			Later: Step{Call: c, Claim: Campaigns, Entry: c.Last}, Restarted: true})
	}
}

// restartedBetween reports whether a node started strictly between two times.
func (k *checker) restartedBetween(node int, from, to int64) bool {
	_, found := k.FirstEvent(node, from+1, to-1, callfile.Start)
	return found
}

// checkLogAfterRestart reports a violation if a candidate's log lacks an entry that it had acknowledged before it
// crashed.
func (k *checker) checkLogAfterRestart(v *voter, c *call) {
	ack := v.log
	if ack.Call == nil || ack.Claim != Acknowledges || len(ack.Call.Entries) == 0 || c.Handled == callfile.Never {
		return
	}
	shorter := c.Last.Index < ack.Entry.Index && c.Last.Term <= ack.Entry.Term
	if !shorter || v.safeBelow > c.Term || !k.restartedBetween(c.From, ack.At(), c.Sent) || !k.survives(v, c.Term, c.Sent) {
		return
	}
	if k.lostEntry[linkOf(ack.Call)] || slices.ContainsFunc(k.Types, (*callfile.Type).MayCarryEntries) {
		return
	}
	k.report(Violation{Rule: EntriesOutlastCrashes, Earlier: ack, Later: Step{Call: c, Claim: Campaigns, Entry: c.Last},
		Entry: ack.Entry, Restarted: true})
}
