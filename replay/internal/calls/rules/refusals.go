package rules

import (
	"slices"

	"tabletop/replay/internal/calls/callfile"
)

// link identifies a leader, its term and one of its followers.
type link struct {
	termNode
	follower int
}

func linkOf(c *call) link { return link{termNode{c.Term, c.From}, c.To} }

// checkRefusals looks for a follower that refuses an AppendEntries although it has acknowledged the previous entry to
// the same leader. Some correct followers do that if they may have compacted the entry, while they install a snapshot,
// or if the call is outdated. Those cases are not reported.
func (k *checker) checkRefusals() {
	isLogMatching := func(g Gap) bool { return g.Rule == LogMatching }
	if slices.ContainsFunc(k.Types, (*callfile.Type).MayCarryEntries) ||
		slices.ContainsFunc(Unchecked(k.File), isLogMatching) {
		return
	}
	acks, recorded, arrived := k.contradicted(), k.recorded(), k.arrived
	committed, furthest := make([]int64, len(k.Nodes)), map[link]int64{}
	for _, c := range k.appends(callfile.Refused) {
		for ; len(arrived) > 0 && arrived[0].At <= c.Returned; arrived = arrived[1:] {
			sent := arrived[0].Call
			end := sent.End().Index
			if sent.Kind == callfile.Snapshot || sent.IndexesUnknown {
				end = callfile.Never
			}
			furthest[linkOf(sent)] = max(furthest[linkOf(sent)], end)
			if sent.Outcome != callfile.Refused {
				committed[sent.To] = max(committed[sent.To], k.announced(sent))
			}
		}
		ack, e := acks[c], c.Last
		mayBeCompacted := e.Index <= committed[c.To]
		outdated := furthest[linkOf(c)] > c.End().Index
		if ack == nil || mayBeCompacted || outdated {
			continue
		}
		followerLed := func(r *leadership) bool { return r.node == c.To && e.Term <= r.term && r.term <= c.Term }
		if !recorded(e.Term) || !k.completeAt(c.Returned) || slices.ContainsFunc(k.ordered, followerLed) {
			continue
		}
		k.lostEntry[linkOf(c)] = true
		v := Violation{
			Rule:      LogMatching,
			Mismatch:  Forgotten,
			Entry:     e,
			Restarted: k.Interrupted(c.To, ack.Handled, c.Handled),
			Earlier:   Step{Call: ack, Claim: Acknowledges, Entry: ack.End()},
			Later:     Step{Call: c, Claim: Refuses, Entry: e},
		}
		k.report(v)
		if v.Restarted {
			v.Rule = EntriesOutlastCrashes
			k.report(v)
		}
	}
}

// contradicted finds the AppendEntries that a follower refused, in the leader's own term, although it had already
// acknowledged the entry at their prevLogIndex. It maps each to the call with that acknowledgement, which had returned
// before the refused call was sent.
func (k *checker) contradicted() map[*call]*call {
	acks, best := map[*call]*call{}, map[link]*call{}
	for _, m := range k.moments {
		c := m.Call
		usable := !c.HasUnknownFlag && !c.IndexesUnknown && c.Term != 0
		if c.Kind != callfile.Append || c.Returned == callfile.Never || !usable {
			continue
		}
		had := best[linkOf(c)]
		refusedInTerm := c.Outcome == callfile.Refused && c.ReplyTerm == c.Term
		switch {
		case m.Phase == callfile.Returned && k.binds(c) && len(c.Entries) > 0:
			if had == nil || had.End().Index < c.End().Index {
				best[linkOf(c)] = c
			}
		case m.Phase == callfile.Sent && refusedInTerm && had != nil && had.Returned < c.Sent:
			e := c.Last
			acknowledged := e.Known() && e.Index <= had.End().Index &&
				k.leaderships[linkOf(c).termNode].log[e.Index].Entry == e
			if acknowledged && c.Type.Has(callfile.LeaderCommit) && !k.Interrupted(c.To, c.Sent, c.Returned) {
				acks[c] = had
			}
		}
	}
	return acks
}

// announced returns the highest index that the receiver of a leader's call may regard as committed.
func (k *checker) announced(c *call) int64 {
	switch {
	case c.Kind == callfile.Snapshot && c.IndexesUnknown:
		return callfile.Never
	case c.Kind == callfile.Snapshot:
		return c.Last.Index
	case k.Shifted:
		// The file counts entries from 0. The reader added 1 to their indexes, but perhaps not to the commit index.
		return c.Commit + 1
	}
	return c.Commit
}

// shorter looks for another explanation of a violation in which a server acted as if it lacked an entry that it had
// acknowledged. It returns an AppendEntries that ends before that entry and may have arrived in between, or nil. If the
// server wrongly truncated its log at such a call, then the bug is that truncation, and its later vote was right for
// the log that was left.
func (k *checker) shorter(v *Violation) *call {
	ack, vote := v.Earlier.Call, v.Later.Call
	if v.Earlier.Claim != Acknowledges {
		return nil
	}
	voter, until := v.Later.Node(), v.Later.At()
	for _, m := range slices.Backward(k.arrived) {
		c := m.Call
		handledLater := c.Handled != callfile.Never && c.Handled >= ack.Sent
		returnedLater := c.Returned != callfile.Never && c.Returned >= ack.Sent
		arrivalUnknown := c.Handled == callfile.Never && !k.AtReceivers
		mayBeBetween := (handledLater || returnedLater || arrivalUnknown) && m.At <= until
		mayTruncate := c.Kind == callfile.Append && c.Outcome != callfile.Refused && c.End().Index < v.Entry.Index
		termFits := ack.Term <= c.Term && c.Term <= vote.Term
		if c.To == voter && mayBeBetween && mayTruncate && termFits {
			return c
		}
	}
	return nil
}
