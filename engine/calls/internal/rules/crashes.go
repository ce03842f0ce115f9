package rules

import (
	"slices"

	"tabletop/engine/calls/internal/callfile"
)

// checkTerms looks for a server that acts in an earlier term than one to which it had bound itself. Only leading, a
// granted vote and an accepted AppendEntries bind: a candidate may ask before its term is on disk, and the term in a
// reply may be the one from before the call.
func (k *checker) checkTerms() {
	bound := make([]Step, len(k.Nodes))
	stood := map[reignKey]bool{}
	bind := func(s Step) {
		if had := &bound[s.Node()]; had.Call == nil || s.Call.Term > had.Call.Term {
			*had = s
		}
	}
	for _, m := range k.moments {
		c := m.Call
		switch {
		case c.Term == 0 || c.From == c.To || c.Flagged || c.Kind == callfile.PreVote:
		case m.Phase == callfile.Sent && c.Kind == callfile.Vote:
			k.checkCampaignAfterRestart(bound[c.From], c, stood[reignKey{c.Term, c.From}])
			stood[reignKey{c.Term, c.From}] = true
		case m.Phase == callfile.Sent && c.Handled != callfile.Never:
			bind(Step{Call: c, Claim: Leads})
		case m.Phase == callfile.Handled && k.binds(c):
			step := Step{Call: c, Claim: Follows}
			if c.Kind == callfile.Vote {
				step.Claim = Grants
			}
			had := bound[c.To]
			if had.Call != nil && c.Term < had.Call.Term && (had.latest() < c.Sent || k.restartedBetween(c.To, had.At(), c.Sent)) {
				k.report(Violation{Rule: TermNeverFalls, Earlier: had, Later: step, Restarted: k.Interrupted(c.To, had.At(), c.Handled)})
			}
			bind(step)
		}
	}
}

// checkCampaignAfterRestart needs the restart, since a server that runs on may repeat the requests of an old term. One
// that nobody handled may be of the instance that crashed.
func (k *checker) checkCampaignAfterRestart(had Step, c *call, stoodBefore bool) {
	if had.Call == nil || c.Handled == callfile.Never || !k.restartedBetween(c.From, had.At(), c.Sent) {
		return
	}
	if c.Term < had.Call.Term || c.Term == had.Call.Term && !stoodBefore {
		k.report(Violation{Rule: TermNeverFalls, Earlier: had, Later: Step{Call: c, Claim: Campaigns, Entry: c.Last}, Restarted: true})
	}
}

// restartedBetween reports whether a node started anew after one time and before another.
func (k *checker) restartedBetween(node int, from, to int64) bool {
	_, found := k.FirstEvent(node, from+1, to-1, callfile.Start)
	return found
}

// checkLogAfterRestart looks at a candidate's log for an entry that it had acknowledged before it crashed.
func (k *checker) checkLogAfterRestart(v *voter, c *call) {
	ack := v.log
	if ack.Call == nil || ack.Claim != Acknowledges || len(ack.Call.Entries) == 0 || c.Handled == callfile.Never {
		return
	}
	shorter := c.Last.Index < ack.Entry.Index && c.Last.Term <= ack.Entry.Term
	if !shorter || v.safeBelow > c.Term || !k.restartedBetween(c.From, ack.At(), c.Sent) || !k.survives(v, c.Term, c.Sent) {
		return
	}
	if k.forgetful[linkOf(ack.Call)] || slices.ContainsFunc(k.Types, (*callfile.Type).MayCarry) {
		return
	}
	k.report(Violation{Rule: EntriesOutlastCrashes, Earlier: ack, Later: Step{Call: c, Claim: Campaigns, Entry: c.Last},
		Entry: ack.Entry, Restarted: true})
}
