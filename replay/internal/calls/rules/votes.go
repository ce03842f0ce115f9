package rules

import (
	"cmp"
	"slices"

	"tabletop/replay/internal/calls/callfile"
)

// voter holds what the calls read so far prove about a node's log.
type voter struct {
	// log is a call which proves that the node had a certain entry. Only a leader whose term is at least safeBelow can
	// have removed that entry since.
	log       Step
	safeBelow int64
	leaders   []contact // leaders lists the leaders that sent the node any call, sorted by term.
}

// contact is the earliest time at which a call of a term's leader may have taken effect.
type contact struct{ term, at int64 }

func (v *voter) findLeader(term int64) (int, bool) {
	return slices.BinarySearchFunc(v.leaders, term, func(c contact, term int64) int { return cmp.Compare(c.term, term) })
}

// checkVotes looks for a node that votes twice in one term, or votes for a candidate whose log is less up to date than
// its own.
func (k *checker) checkVotes() {
	votes, voters := map[termNode]Step{}, make([]voter, len(k.Nodes))
	for _, m := range k.arrived {
		to := &voters[m.Call.To]
		if i, found := to.findLeader(m.Call.Term); !found {
			to.leaders = slices.Insert(to.leaders, i, contact{m.Call.Term, m.At})
		}
	}
	for _, m := range k.moments {
		c := m.Call
		from, to := &voters[c.From], &voters[c.To]
		switch {
		case c.Term == 0:
		case c.Kind == callfile.Vote && m.Phase == callfile.Sent:
			// A request that nobody handled may come from a crashed instance, which the lab keeps running for a while.
			mayBeOldInstance := c.Handled == callfile.Never && k.Interrupted(c.From, k.Calls[0].Sent, c.Sent)
			if !c.HasUnknownFlag && !mayBeOldInstance {
				step := Step{Call: c, Claim: Campaigns, Entry: c.Last}
				k.vote(votes, step)
				k.checkLogAfterRestart(from, c)
				k.updateLogProof(from, step, c.Term)
			}
		case c.Kind == callfile.Vote && m.Phase == callfile.Handled && k.binds(c):
			k.vote(votes, Step{Call: c, Claim: Grants})
			k.checkRestriction(to, c)
		case c.Kind.FromLeader() && m.Phase == callfile.Sent:
			if c.Kind != callfile.Append || c.IndexesUnknown {
				continue
			}
			ledSince := k.leaderships[termNode{c.Term, c.From}].first.Sent
			if c.Handled != callfile.Never || !k.Interrupted(c.From, ledSince, c.Sent) {
				k.updateLogProof(from, Step{Call: c, Claim: Holds, Entry: c.End()}, c.Term+1)
			}
		case c.Kind == callfile.Append && m.Phase == callfile.Handled && k.binds(c) && !c.IndexesUnknown:
			// Some implementations accept a heartbeat without checking their log. So an accepted heartbeat counts as
			// proof that the receiver has the previous entry only if no call in the file carries that entry.
			if len(c.Entries) > 0 || !k.carried[c.Last] {
				k.updateLogProof(to, Step{Call: c, Claim: Acknowledges, Entry: c.End()}, c.Term+1)
			}
		}
	}
}

// vote records a vote, and reports a violation if the node has voted for someone else in that term. A campaign counts
// as the candidate's vote for itself.
func (k *checker) vote(votes map[termNode]Step, step Step) {
	key := termNode{step.Call.Term, step.Node()}
	had, voted := votes[key]
	if !voted {
		votes[key] = step
		return
	}
	if had.Call.From == step.Call.From {
		return
	}
	restarted := k.Interrupted(key.node, had.At(), step.At())
	// A candidate may ask for votes before its own vote is on disk, provided that it does not count that vote. So a
	// restart may erase the vote, unless the candidate became leader.
	if restarted && had.Claim == Campaigns && k.leaderships[key] == nil {
		votes[key] = step
		return
	}
	k.report(Violation{Rule: OneVote, Earlier: had, Later: step, Restarted: restarted})
}

// updateLogProof considers step as new evidence of what a node's log holds, and stores it in v if it is stronger than
// the evidence there. Only a leader whose term is at least safeBelow can remove the step's entry.
func (k *checker) updateLogProof(v *voter, step Step, safeBelow int64) {
	switch {
	case !step.Entry.Known() || safeBelow < v.safeBelow:
	case v.log.Call == nil || v.log.Entry.Behind(step.Entry):
		v.log, v.safeBelow = step, safeBelow
	case safeBelow > v.safeBelow && (v.log.Claim != Acknowledges || !k.survives(v, safeBelow, step.latest())):
		v.log, v.safeBelow = step, safeBelow
	case safeBelow > v.safeBelow && k.survives(v, safeBelow-1, step.latest()):
		v.safeBelow = safeBelow
	}
}

// survives reports whether a node must still have the entry that v.log proves it once had. It considers the leaders up
// to the given term, and their calls up to the time until. Any call from a leader that lacks the entry may have removed
// it. That includes unanswered calls, and even refused ones, because some implementations drop a conflicting entry at
// once.
func (k *checker) survives(v *voter, term, until int64) bool {
	i, _ := v.findLeader(v.safeBelow)
	for ; i < len(v.leaders) && v.leaders[i].term <= term; i++ {
		lacksEntry := func(r *leadership) bool { return !r.has(v.log.Entry) }
		if v.leaders[i].at <= until && slices.ContainsFunc(k.byTerm[v.leaders[i].term], lacksEntry) {
			return false
		}
	}
	return true
}

func (k *checker) checkRestriction(v *voter, c *call) {
	if v.log.Call == nil || c.From == c.To || v.safeBelow > c.Term || !c.Last.Behind(v.log.Entry) {
		return
	}
	if !k.survives(v, c.Term, c.Returned) && (!k.survives(v, c.Term-1, c.Returned) || !k.decisive(c)) {
		return
	}
	// The node is known to have lost the entry, so its vote may be correct for the log that is left.
	if v.log.Claim == Acknowledges && k.lostEntry[linkOf(v.log.Call)] {
		return
	}
	// A leader may send an entry before it has written it to disk, so only acknowledged entries must survive a crash.
	restarted := k.Interrupted(c.To, v.log.At(), c.Handled)
	if restarted && v.log.Claim != Acknowledges {
		return
	}
	k.report(Violation{Rule: ElectionRestriction, Earlier: v.log, Later: Step{Call: c, Claim: Grants},
		Entry: v.log.Entry, Restarted: restarted,
		Support: []Step{{Call: c, Claim: Campaigns, Entry: c.Last}}})
}

// decisive reports whether a candidate began to lead at the instant a vote returned, and had no majority without that
// vote. Its calls as leader must then have come after the vote, although their timestamps are equal.
func (k *checker) decisive(vote *call) bool {
	leaderships := k.byTerm[vote.Term]
	if len(leaderships) != 1 || leaderships[0].node != vote.From || leaderships[0].first.Sent != vote.Returned {
		return false
	}
	asked, granted := map[int]bool{vote.From: true}, map[int]bool{vote.From: true}
	for _, c := range k.Calls {
		if c.Kind == callfile.Vote && c.From == vote.From && c.Term == vote.Term {
			asked[c.To] = true
			if c != vote && c.Outcome != callfile.Refused && c.Returned <= vote.Returned {
				granted[c.To] = true
			}
		}
	}
	return len(asked) == len(k.Nodes) && len(granted) < k.Majority() && k.completeAt(vote.Returned)
}
