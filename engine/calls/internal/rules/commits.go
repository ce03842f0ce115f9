package rules

import (
	"cmp"
	"slices"

	"tabletop/engine/calls/internal/callfile"
)

// checkCommits looks for a commit index that no leader had the right to. Every doubt counts for the leader: an acknowledgement counts
// once it is given, and an index once any leader has announced it, or this one could have committed it in any of its terms. Where a
// commit may spread in ways that are not read, it is enough that any leader could have.
func (k *checker) checkCommits() {
	acknowledged, recorded := map[*reign][]Step{}, k.recorded()
	var acks []Step
	for _, m := range k.moments {
		if c := m.Call; m.Phase == callfile.Handled && c.Term > 0 && c.Outcome != callfile.Refused && c.From != c.To && (c.Kind == callfile.Append || c.Kind == callfile.Snapshot) {
			step := Step{Call: c, Claim: Acknowledges, Entry: c.End()}
			if c.Unplaced && c.Kind == callfile.Append {
				step.Entry = entryID{Index: callfile.Never}
			}
			acks = append(acks, step)
		}
	}
	var allowed, told int64
	own, spreads := make([]int64, len(k.Nodes)), slices.ContainsFunc(k.Types, (*callfile.Type).MayTellCommits)
	everywhere := make([]int64, len(k.Nodes)) // what a node has known to be on every server
	for i, c := range k.Calls {
		for ; len(acks) > 0 && acks[0].At() <= c.Sent; acks = acks[1:] {
			ack := acks[0]
			r := k.reigns[reignKey{ack.Call.Term, ack.Call.From}]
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
		known := max(told, own[c.From])
		if told = max(told, c.Commit); c.Kind == callfile.Snapshot {
			told = max(told, min(allowed, k.announced(c)))
		}
		if c.Term == 0 || c.Commit <= known || c.Commit <= allowed && (spreads || k.toldAtOnce(i)) || c.Sent >= k.CompleteUntil || len(k.Nodes) == 1 {
			continue
		}
		if c.Commit <= everywhere[c.From] {
			k.everywhere = cmp.Or(k.everywhere, c)
			continue
		}
		r := k.reigns[reignKey{c.Term, c.From}]
		// Where the entry is not known, it is of the leader's own term if it lies behind the log that it was elected with.
		e := entryID{Index: c.Commit, Term: r.log[c.Commit].Entry.Term}
		if recorded(e.Term) || r.candidacy != nil && r.candidacy.Type.Has(callfile.LastLogIndex) && r.candidacy.Last.Index < e.Index {
			k.report(k.unjustCommit(r, c, e, acknowledged[r]))
		}
	}
}

// toldAtOnce reports whether another leader announces the commit index of a call at the same time, which a coarse clock leaves unordered.
func (k *checker) toldAtOnce(i int) bool {
	c := k.Calls[i]
	for ; i < len(k.Calls) && k.Calls[i].Sent == c.Sent; i++ {
		if other := k.Calls[i]; other.From != c.From && other.Kind.FromLeader() && k.announced(other) >= c.Commit {
			return true
		}
	}
	return false
}

// raise keeps the highest acknowledgement of each follower, the highest of all first.
func raise(best []Step, ack Step) []Step {
	switch i := slices.IndexFunc(best, func(s Step) bool { return s.Call.To == ack.Call.To }); {
	case i < 0:
		best = append(best, ack)
	case ack.Entry.Index > best[i].Entry.Index:
		best[i] = ack
	default:
		return best
	}
	slices.SortStableFunc(best, func(a, b Step) int { return cmp.Compare(b.Entry.Index, a.Entry.Index) })
	return best
}

// onMajority returns the last entry that a leader and enough of its followers have.
func (k *checker) onMajority(best []Step) entryID {
	if others := k.Majority() - 1; others > 0 && len(best) >= others {
		return best[others-1].Entry
	}
	return entryID{}
}

func (k *checker) unjustCommit(r *reign, c *call, e entryID, best []Step) Violation {
	v := Violation{Rule: CommitByMajority, Later: Step{Call: c, Claim: Commits, Entry: e}, Entry: e, Copies: 1}
	for _, ack := range best {
		if ack.Entry.Index >= e.Index {
			v.Copies++
			v.Support = append(v.Support, ack)
		}
	}
	if v.Copies >= k.Majority() {
		v.Rule = CommitOwnTerm
	} else { // the others' last acknowledgements show how far the leader could count
		v.Support = slices.Clone(best)
	}
	if sent, ok := r.log[e.Index]; ok && sent.Call != c && sent.At() <= c.Sent {
		v.Support = slices.Insert(v.Support, 0, sent)
	}
	return v
}
