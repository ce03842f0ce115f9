package rules

import (
	"slices"

	"tabletop/engine/calls/internal/callfile"
)

// link is a leader in its term with one follower.
type link struct {
	reignKey
	follower int
}

func linkOf(c *call) link { return link{reignKey{c.Term, c.From}, c.To} }

// checkRefusals looks for a follower that refuses what follows an entry which it has acknowledged to the same leader. Some correct ones
// do so where they may have compacted the entry, while they take a snapshot in, or if the call is outdated, so those cases are left out.
func (k *checker) checkRefusals() {
	if slices.ContainsFunc(k.Types, (*callfile.Type).MayCarry) || slices.ContainsFunc(Unchecked(k.File), func(g Gap) bool { return g.Rule == LogMatching }) {
		return
	}
	acks, recorded, arrived := k.contradicted(), k.recorded(), k.arrived
	committed, furthest := make([]int64, len(k.Nodes)), map[link]int64{}
	for _, c := range k.appends(callfile.Refused) {
		for ; len(arrived) > 0 && arrived[0].At <= c.Returned; arrived = arrived[1:] {
			sent := arrived[0].Call
			end := sent.End().Index
			if sent.Kind == callfile.Snapshot || sent.Unplaced {
				end = callfile.Never
			}
			furthest[linkOf(sent)] = max(furthest[linkOf(sent)], end)
			if sent.Outcome != callfile.Refused {
				committed[sent.To] = max(committed[sent.To], k.announced(sent))
			}
		}
		ack, e := acks[c], c.Last
		if ack == nil || e.Index <= committed[c.To] || furthest[linkOf(c)] > c.End().Index || !recorded(e.Term) || !k.completeAt(c.Returned) ||
			slices.ContainsFunc(k.ordered, func(r *reign) bool { return r.node == c.To && e.Term <= r.term && r.term <= c.Term }) {
			continue
		}
		k.forgetful[linkOf(c)] = true
		v := Violation{Rule: LogMatching, Mismatch: Forgotten, Entry: e, Restarted: k.Interrupted(c.To, ack.Handled, c.Handled),
			Earlier: Step{Call: ack, Claim: Acknowledges, Entry: ack.End()}, Later: Step{Call: c, Claim: Refuses, Entry: e}}
		if k.report(v); v.Restarted {
			v.Rule = EntriesOutlastCrashes
			k.report(v)
		}
	}
}

// contradicted returns, for a refusal within the leader's term, a call that had returned before and acknowledged the previous entry.
func (k *checker) contradicted() map[*call]*call {
	acks, best := map[*call]*call{}, map[link]*call{}
	for _, m := range k.moments {
		c := m.Call
		if c.Kind != callfile.Append || c.Returned == callfile.Never || c.Flagged || c.Unplaced || c.Term == 0 {
			continue
		}
		switch had := best[linkOf(c)]; {
		case m.Phase == callfile.Returned && k.binds(c) && len(c.Entries) > 0 && (had == nil || had.End().Index < c.End().Index):
			best[linkOf(c)] = c
		case m.Phase == callfile.Sent && c.Outcome == callfile.Refused && c.ReplyTerm == c.Term && had != nil && had.Returned < c.Sent:
			if e := c.Last; e.Known() && e.Index <= had.End().Index && k.reigns[linkOf(c).reignKey].log[e.Index].Entry == e &&
				c.Type.Has(callfile.LeaderCommit) && !k.Interrupted(c.To, c.Sent, c.Returned) {
				acks[c] = had
			}
		}
	}
	return acks
}

// announced returns the highest index that the receiver of a leader's call may take for committed.
func (k *checker) announced(c *call) int64 {
	switch {
	case c.Kind == callfile.Snapshot && c.Unplaced:
		return callfile.Never
	case c.Kind == callfile.Snapshot:
		return c.Last.Index
	case k.Shifted: // the commit index may not have been moved with the others
		return c.Commit + 1
	}
	return c.Commit
}

// shorter returns a call that ends before the entry of a vote for an older log, and may have come between its acknowledgement and
// the vote. A follower that cuts its log there votes rightly by what is left. It is nil if there is none.
func (k *checker) shorter(v *Violation) *call {
	ack, vote := v.Earlier.Call, v.Later.Call
	if v.Earlier.Claim != Acknowledges {
		return nil
	}
	voter, until := v.Later.Node(), v.Later.At()
	for _, m := range slices.Backward(k.arrived) {
		c := m.Call
		late := c.Handled != callfile.Never && c.Handled >= ack.Sent || c.Returned != callfile.Never && c.Returned >= ack.Sent ||
			c.Handled == callfile.Never && !k.AtReceivers
		if late && c.To == voter && c.Kind == callfile.Append && c.Outcome != callfile.Refused && c.End().Index < v.Entry.Index &&
			ack.Term <= c.Term && c.Term <= vote.Term && m.At <= until {
			return c
		}
	}
	return nil
}
