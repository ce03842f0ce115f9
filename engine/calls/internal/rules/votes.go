package rules

import (
	"cmp"
	"slices"

	"tabletop/engine/calls/internal/callfile"
)

// voter is what is known of a node's log as the calls go by.
type voter struct {
	// log shows an entry that it had. Only a leader of the term safeBelow or later can have taken that away.
	log       Step
	safeBelow int64
	leaders   []contact // those that send it anything, by term
}

// contact is the earliest time at which a call of a term's leader may have taken effect.
type contact struct{ term, at int64 }

func (v *voter) findLeader(term int64) (int, bool) {
	return slices.BinarySearchFunc(v.leaders, term, func(c contact, term int64) int { return cmp.Compare(c.term, term) })
}

// checkVotes looks for two votes of a node in one term, and for a vote for a log that is behind the voter's.
func (k *checker) checkVotes() {
	votes, voters := map[reignKey]Step{}, make([]voter, len(k.Nodes))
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
			// A request that nobody handled may be that of a crashed instance, which runs on for a while in the lab.
			if step := (Step{Call: c, Claim: Campaigns, Entry: c.Last}); !c.Flagged && (c.Handled != callfile.Never || !k.Interrupted(c.From, k.Calls[0].Sent, c.Sent)) {
				k.vote(votes, step)
				k.checkLogAfterRestart(from, c)
				k.learn(from, step, c.Term)
			}
		case c.Kind == callfile.Vote && m.Phase == callfile.Handled && k.binds(c):
			k.vote(votes, Step{Call: c, Claim: Grants})
			k.checkRestriction(to, c)
		case c.Kind.FromLeader() && m.Phase == callfile.Sent:
			if c.Kind == callfile.Append && !c.Unplaced && (c.Handled != callfile.Never || !k.Interrupted(c.From, k.reigns[reignKey{c.Term, c.From}].first.Sent, c.Sent)) {
				k.learn(from, Step{Call: c, Claim: Holds, Entry: c.End()}, c.Term+1)
			}
		case c.Kind == callfile.Append && m.Phase == callfile.Handled && k.binds(c) && !c.Unplaced:
			// Some answer a heartbeat without a look at their logs, so the call that brought the entry is the better proof.
			if len(c.Entries) > 0 || !k.carried[c.Last] {
				k.learn(to, Step{Call: c, Claim: Acknowledges, Entry: c.End()}, c.Term+1)
			}
		}
	}
}

// vote takes down a vote. A candidate's is for itself.
func (k *checker) vote(votes map[reignKey]Step, step Step) {
	key := reignKey{step.Call.Term, step.Node()}
	had, voted := votes[key]
	if !voted {
		votes[key] = step
		return
	}
	if had.Call.From == step.Call.From {
		return
	}
	restarted := k.Interrupted(key.node, had.At(), step.At())
	if restarted && had.Claim == Campaigns && k.reigns[key] == nil { // it may ask before its own vote is on disk, if it does not count that
		votes[key] = step
		return
	}
	k.report(Violation{Rule: OneVote, Earlier: had, Later: step, Restarted: restarted})
}

// learn keeps the better of two proofs of what a node's log holds.
func (k *checker) learn(v *voter, step Step, safeBelow int64) {
	switch {
	case !step.Entry.Known() || safeBelow < v.safeBelow:
	case v.log.Call == nil || v.log.Entry.Behind(step.Entry) || safeBelow > v.safeBelow && (v.log.Claim != Acknowledges || !k.survives(v, safeBelow, step.latest())):
		v.log, v.safeBelow = step, safeBelow
	case safeBelow > v.safeBelow && k.survives(v, safeBelow-1, step.latest()):
		v.safeBelow = safeBelow
	}
}

// survives reports whether a node still has the entry that it had, after all leaders up to a term and a time. Any call of a leader
// without that entry may have removed it: one that was never answered, and even one that was refused, as some drop a conflicting entry at once.
func (k *checker) survives(v *voter, term, until int64) bool {
	i, _ := v.findLeader(v.safeBelow)
	for ; i < len(v.leaders) && v.leaders[i].term <= term; i++ {
		if v.leaders[i].at <= until && slices.ContainsFunc(k.byTerm[v.leaders[i].term], func(r *reign) bool { return !r.has(v.log.Entry) }) {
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
	if v.log.Claim == Acknowledges && k.forgetful[linkOf(v.log.Call)] { // the vote may be right by the log that is left
		return
	}
	// A leader may send an entry before it has written it, so only what a node has acknowledged must outlast a crash.
	restarted := k.Interrupted(c.To, v.log.At(), c.Handled)
	if restarted && v.log.Claim != Acknowledges {
		return
	}
	k.report(Violation{Rule: ElectionRestriction, Earlier: v.log, Later: Step{Call: c, Claim: Grants}, Entry: v.log.Entry, Restarted: restarted,
		Support: []Step{{Call: c, Claim: Campaigns, Entry: c.Last}}})
}

// decisive reports whether a candidate began to lead as a vote returned, and had no majority without it. Its calls as the leader then
// come after the vote, although the clock does not tell them apart.
func (k *checker) decisive(vote *call) bool {
	reigns := k.byTerm[vote.Term]
	if len(reigns) != 1 || reigns[0].node != vote.From || reigns[0].first.Sent != vote.Returned {
		return false
	}
	asked, granted := map[int]bool{vote.From: true}, map[int]bool{vote.From: true}
	for _, c := range k.Calls {
		if c.Kind == callfile.Vote && c.From == vote.From && c.Term == vote.Term {
			if asked[c.To] = true; c != vote && c.Outcome != callfile.Refused && c.Returned <= vote.Returned {
				granted[c.To] = true
			}
		}
	}
	return len(asked) == len(k.Nodes) && len(granted) < k.Majority() && k.completeAt(vote.Returned)
}
