package rules

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/calls/callfile"
)

// checkCommits looks for a leader that announces a commit index which Raft's commit rule does not allow.
//
// Every doubt is resolved in the leader's favour. An acknowledgement counts as soon as the follower gives it. An index
// is allowed once any leader has announced it, or if this node could have committed it in any of its terms. If the file
// may hide commit indexes in fields that this package does not read, it is enough that any leader could have committed
// the index.
func (k *checker) checkCommits() {
	acknowledged, recorded := map[*leadership][]Step{}, k.recorded()
	var acks []Step
	for _, m := range k.moments {
		c := m.Call
		replicates := c.Kind == callfile.Append || c.Kind == callfile.Snapshot
		reachedFollower := m.Phase == callfile.Handled && c.From != c.To
		if replicates && reachedFollower && c.Term > 0 && c.Outcome != callfile.Refused {
			step := Step{Call: c, Claim: Acknowledges, Entry: c.End()}
			if c.IndexesUnknown && c.Kind == callfile.Append {
				step.Entry = entryID{Index: callfile.Never}
			}
			acks = append(acks, step)
		}
	}
	var allowed, highestAnnounced int64
	own, spreads := make([]int64, len(k.Nodes)), slices.ContainsFunc(k.Types, (*callfile.Type).MayHideCommitIndex)
	// everywhere gives, for each node, the highest index that the node has known to be on every server.
	everywhere := make([]int64, len(k.Nodes))
	for i, c := range k.Calls {
		for ; len(acks) > 0 && acks[0].At() <= c.Sent; acks = acks[1:] {
			ack := acks[0]
			r := k.leaderships[termNode{ack.Call.Term, ack.Call.From}]
			acknowledged[r] = raise(acknowledged[r], ack)
			if e := k.onMajority(acknowledged[r]); e.Term == r.term || e.Term == 0 {
				allowed, own[r.node] = max(allowed, e.Index), max(own[r.node], e.Index)
			}
			if best := acknowledged[r]; len(best) == len(k.Nodes)-1 {
				everywhere[r.node] = max(everywhere[r.node], best[len(best)-1].Entry.Index)
			}
		}
		if !c.Kind.FromLeader() {
			continue
		}
		known := max(highestAnnounced, own[c.From])
		highestAnnounced = max(highestAnnounced, c.Commit)
		if c.Kind == callfile.Snapshot {
			highestAnnounced = max(highestAnnounced, min(allowed, k.announced(c)))
		}
		uncheckable := c.Term == 0 || c.Sent >= k.CompleteUntil || len(k.Nodes) == 1
		if uncheckable || c.Commit <= known {
			continue
		}
		if c.Commit <= allowed && (spreads || k.announcedAtSameTime(i)) {
			continue
		}
		if c.Commit <= everywhere[c.From] {
			k.everywhere = cmp.Or(k.everywhere, c)
			continue
		}
		r := k.leaderships[termNode{c.Term, c.From}]
		// A missing acknowledgement proves something only if the file has all calls about the entry. It also has them
		// if the entry lies beyond the log that the leader was elected with, because the entry is then of the leader's
		// own term.
		e := entryID{Index: c.Commit, Term: r.log[c.Commit].Entry.Term}
		knowsElectionLog := r.candidacy != nil && r.candidacy.Type.Has(callfile.LastLogIndex)
		if recorded(e.Term) || knowsElectionLog && r.candidacy.Last.Index < e.Index {
			k.report(k.invalidCommit(r, c, e, acknowledged[r]))
		}
	}
}

// announcedAtSameTime reports whether another leader announces the commit index of call i with the same timestamp. With
// a coarse clock, that announcement may have come first.
func (k *checker) announcedAtSameTime(i int) bool {
	c := k.Calls[i]
	for ; i < len(k.Calls) && k.Calls[i].Sent == c.Sent; i++ {
		if other := k.Calls[i]; other.From != c.From && other.Kind.FromLeader() && k.announced(other) >= c.Commit {
			return true
		}
	}
	return false
}

// raise adds an acknowledgement to a list that keeps only the highest one of each follower, sorted from high to low.
func raise(best []Step, ack Step) []Step {
	switch i := slices.IndexFunc(best, func(s Step) bool { return s.Call.To == ack.Call.To }); {
	case i < 0:
		best = append(best, ack)
	case ack.Entry.Index > best[i].Entry.Index:
		best[i] = ack
	default:
		return best
	}
	sorting.SortStableFunc(best, func(a, b Step) int { return cmp.Compare(b.Entry.Index, a.Entry.Index) })
	return best
}

// onMajority returns the last entry that a majority has, given the sorted acknowledgements of a leader's followers.
func (k *checker) onMajority(best []Step) entryID {
	if others := k.Majority() - 1; others > 0 && len(best) >= others {
		return best[others-1].Entry
	}
	return entryID{}
}

func (k *checker) invalidCommit(r *leadership, c *call, e entryID, best []Step) Violation {
	v := Violation{Rule: CommitByMajority, Later: Step{Call: c, Claim: Commits, Entry: e}, Entry: e, Copies: 1}
	for _, ack := range best {
		if ack.Entry.Index >= e.Index {
			v.Copies++
			v.Support = append(v.Support, ack)
		}
	}
	if v.Copies >= k.Majority() {
		v.Rule = CommitOwnTerm
	} else {
		// Too few servers have the entry. So the proof lists each follower's highest acknowledgement, also those below
		// the entry, to show how far the followers had got.
		v.Support = slices.Clone(best)
	}
	if sent, ok := r.log[e.Index]; ok && sent.Call != c && sent.At() <= c.Sent {
		v.Support = slices.Insert(v.Support, 0, sent)
	}
	return v
}
