package rules

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"sort"

	"tabletop/engine/calls/internal/callfile"
)

type reignKey struct {
	term int64
	node int
}

// reign is what the calls of one leader in one term tell. Its log only grows, so the order in which they left does not matter.
type reign struct {
	reignKey
	first     *call
	candidacy *call           // its request for votes with the longest log, nil if the file has none
	log       map[int64]Step  // by index, the first call that shows the entry
	ends      map[int64]int64 // by term, the highest index known to have it
	commits   []*call         // those that raise its commit index
}

// has reports whether the leader is known to have an entry. With a later one of the same term it has.
func (r *reign) has(e entryID) bool { return r.ends[e.Term] >= e.Index }

// sighting is an entry as it was first sent.
type sighting struct {
	command, predecessor Step
	digest               uint64
}

// readReigns gathers what leaders say of their logs, and checks that against each other.
func (k *checker) readReigns() {
	candidacies, seen := map[reignKey]*call{}, map[entryID]*sighting{}
	for _, c := range k.Calls {
		key := reignKey{c.Term, c.From}
		if c.Kind == callfile.Vote && k.reigns[key] == nil && !c.Flagged {
			if had := candidacies[key]; had == nil || had.Last.Behind(c.Last) {
				candidacies[key] = c
			}
		}
		if !c.Kind.FromLeader() || c.Term == 0 {
			continue
		}
		r := k.reigns[key]
		if r == nil {
			r = k.begin(c, candidacies[key])
		}
		if n := len(r.commits); c.Commit > 0 && (n == 0 || c.Commit > r.commits[n-1].Commit) {
			r.commits = append(r.commits, c)
		}
		if c.Unplaced {
			continue
		}
		k.note(r, c, c.Last)
		before := c.Last
		for _, e := range c.Entries {
			if k.note(r, c, e.EntryID); e.Known() {
				k.compare(seen, c, e, before)
			}
			before = e.EntryID
		}
	}
}

func (k *checker) begin(c, candidacy *call) *reign {
	r := &reign{reignKey: reignKey{c.Term, c.From}, first: c, candidacy: candidacy, log: map[int64]Step{}, ends: map[int64]int64{}}
	if others := k.byTerm[c.Term]; len(others) > 0 {
		k.report(Violation{Rule: ElectionSafety, Earlier: Step{Call: others[0].first, Claim: Leads}, Later: Step{Call: c, Claim: Leads}})
	}
	k.reigns[r.reignKey], k.byTerm[c.Term], k.ordered = r, append(k.byTerm[c.Term], r), append(k.ordered, r)
	if candidacy != nil && candidacy.Last.Known() {
		r.ends[candidacy.Last.Term] = candidacy.Last.Index
	}
	return r
}

// note takes down that a leader has an entry.
func (k *checker) note(r *reign, c *call, e entryID) {
	if !e.Known() {
		return
	}
	step := Step{Call: c, Claim: Holds, Entry: e}
	if had, ok := r.log[e.Index]; !ok {
		r.log[e.Index], r.ends[e.Term] = step, max(r.ends[e.Term], e.Index)
	} else if had.Entry != e {
		k.report(Violation{Rule: LogMatching, Mismatch: Overwritten, Earlier: had, Later: step, Entry: e})
	}
}

// compare checks an entry against the first one of its index and term.
func (k *checker) compare(seen map[entryID]*sighting, c *call, e callfile.Entry, before entryID) {
	s := seen[e.EntryID]
	if s == nil {
		s = &sighting{}
		seen[e.EntryID], k.carried[e.EntryID] = s, true
	}
	if step := (Step{c, Holds, e.EntryID, e.Command}); s.digest == 0 {
		s.command, s.digest = step, e.Digest
	} else if e.Digest != 0 && e.Digest != s.digest {
		k.report(Violation{Rule: LogMatching, Mismatch: OtherCommand, Earlier: s.command, Later: step, Entry: e.EntryID})
	}
	if step := (Step{Call: c, Claim: Precedes, Entry: before}); !s.predecessor.Entry.Known() {
		s.predecessor = step
	} else if before.Known() && before != s.predecessor.Entry {
		k.report(Violation{Rule: LogMatching, Mismatch: OtherPredecessor, Earlier: s.predecessor, Later: step, Entry: e.EntryID})
	}
}

// formerPlace returns the one entry of another index that had the command of a step, as after a wrong offset.
func (k *checker) formerPlace(s Step) (former entryID) {
	for _, c := range k.Calls {
		if c == s.Call {
			break
		}
		for _, e := range c.Entries {
			if !bytes.Equal(e.Command, s.Command) || e.EntryID == former {
				continue
			}
			if former.Known() || e.Index == s.Entry.Index { // a command that is given often says nothing
				return entryID{}
			}
			former = e.EntryID
		}
	}
	return former
}

// checkCompleteness looks for a leader without an entry that the leader of an earlier term called committed.
func (k *checker) checkCompleteness() {
	committed := map[int64]Step{}
	var highest Step
	byTerm := slices.Clone(k.ordered)
	slices.SortStableFunc(byTerm, func(a, b *reign) int { return cmp.Compare(a.term, b.term) })
	for _, r := range byTerm {
		lost := func(commit, has Step) {
			if commit.Call != nil && commit.Call.Term < r.term {
				k.report(Violation{Rule: LeaderCompleteness, Earlier: commit, Later: has, Entry: commit.Entry})
			}
		}
		if c := r.candidacy; c != nil && c.Type.Has(callfile.LastLogIndex) && c.Type.Has(callfile.LastLogTerm) {
			commit := highest
			if same := committed[c.Last.Index]; same.Call != nil && c.Last.Known() && same.Entry != c.Last {
				commit = same
			}
			// A term of 0 beside an index is one that the candidate did not look up.
			if e := commit.Entry; commit.Call != nil && commit.Call.Term < r.term &&
				(c.Last.Index < e.Index || c.Last.Known() && (c.Last.Term < e.Term || c.Last.Index == e.Index && c.Last != e)) {
				k.report(Violation{Rule: LeaderCompleteness, Earlier: commit, Later: Step{Call: r.first, Claim: Leads}, Entry: e,
					Support: []Step{{Call: c, Claim: Campaigns, Entry: c.Last}}})
			}
		}
		for _, index := range slices.Sorted(maps.Keys(r.log)) {
			has := r.log[index]
			if commit, ok := committed[index]; ok && commit.Entry != has.Entry {
				lost(commit, has)
			} else if i := sort.Search(len(r.commits), func(i int) bool { return r.commits[i].Commit >= index }); !ok && i < len(r.commits) {
				if committed[index] = (Step{Call: r.commits[i], Claim: Commits, Entry: has.Entry}); index > highest.Entry.Index {
					highest = committed[index]
				}
			}
		}
	}
}

// checkAcceptances looks for a follower that accepts what follows an entry which nobody has sent to it.
func (k *checker) checkAcceptances() {
	if slices.ContainsFunc(k.Types, (*callfile.Type).MayCarry) {
		return
	}
	type offer struct {
		node int
		entryID
	}
	offered, covered := map[offer]bool{}, make([]int64, len(k.Nodes)) // covered by a snapshot, or by what cannot be placed
	recorded, arrived := k.recorded(), k.arrived
	for _, c := range k.appends(callfile.Accepted) {
		for ; len(arrived) > 0 && arrived[0].At <= c.Returned; arrived = arrived[1:] {
			switch sent := arrived[0].Call; {
			case sent.Unplaced:
				covered[sent.To] = callfile.Never
			case sent.Kind == callfile.Snapshot:
				covered[sent.To] = max(covered[sent.To], sent.Last.Index)
			case sent.Outcome != callfile.Refused:
				for _, e := range sent.Entries {
					offered[offer{sent.To, e.EntryID}] = true
				}
			}
		}
		// Some answer a heartbeat without a look at their logs, which does no harm unless it commits the entry.
		e, matters := c.Last, len(c.Entries) > 0 || c.Commit >= c.Last.Index
		if matters && e.Known() && k.binds(c) && recorded(e.Term) && !offered[offer{c.To, e}] && covered[c.To] < e.Index &&
			k.completeAt(c.Returned) && k.neverLed(c.To, e.Term) {
			k.report(Violation{Rule: LogMatching, Mismatch: NeverReceived, Entry: e, Later: Step{Call: c, Claim: Acknowledges, Entry: c.End()},
				Support: []Step{{Call: c, Claim: Holds, Entry: e}}})
		}
	}
}

// neverLed reports whether another node is known to have led a term, and this one is not.
func (k *checker) neverLed(node int, term int64) bool {
	return len(k.byTerm[term]) > 0 && k.reigns[reignKey{term, node}] == nil
}

// recorded returns a function that reports whether the file has all calls about the entries of a term. It has if it begins with empty
// logs, or before the election of that term. Only then does the lack of a call prove anything.
func (k *checker) recorded() func(term int64) bool {
	whole := len(k.Calls) > 0 && k.Calls[0].Last.Index == 0 && k.Calls[0].Commit == 0 && k.Calls[0].Kind != callfile.Heartbeat
	// A node that has missed everything has an empty log too, so the first leader must begin with one as well.
	if i := slices.IndexFunc(k.Calls, func(c *call) bool { return c.Kind.FromLeader() }); i >= 0 {
		c := k.Calls[i]
		whole = whole && c.Last.Index == 0 && c.Commit == 0 && (len(c.Entries) > 0 || k.elected(c.Term) || c.Term == 1)
	}
	return func(term int64) bool { return whole || k.elected(term) }
}

// elected reports whether the file has the election of a term's leader.
func (k *checker) elected(term int64) bool {
	return len(k.byTerm[term]) > 0 && k.byTerm[term][0].candidacy != nil
}
