package rules

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"sort"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/calls/callfile"
)

type termNode struct {
	term int64
	node int
}

// leadership holds what the calls of one leader in one term show. A leader's log only grows, so the order in which the
// calls were sent does not matter.
type leadership struct {
	termNode
	first *call
	// candidacy is the leader's vote request with the most up-to-date log, or nil if the file has none.
	candidacy *call
	log       map[int64]Step // log maps an index to the first call that shows the leader's entry there.
	// ends maps a term to the highest index at which the leader's log is known to have that term.
	ends    map[int64]int64
	commits []*call // commits are the calls that raise the leader's commit index.
}

// has reports whether the leader is known to have an entry. Having a later entry of the same term implies that.
func (r *leadership) has(e entryID) bool { return r.ends[e.Term] >= e.Index }

// sighting records the first calls that show an entry's command and its predecessor.
type sighting struct {
	command, predecessor Step
	digest               uint64
}

// readLeaderships collects what each leader's calls show of its log, and reports contradictions between those calls.
func (k *checker) readLeaderships() {
	candidacies, seen := map[termNode]*call{}, map[entryID]*sighting{}
	for _, c := range k.Calls {
		key := termNode{c.Term, c.From}
		if c.Kind == callfile.Vote && k.leaderships[key] == nil && !c.HasUnknownFlag {
			if had := candidacies[key]; had == nil || had.Last.Behind(c.Last) {
				candidacies[key] = c
			}
		}
		if !c.Kind.FromLeader() || c.Term == 0 {
			continue
		}
		r := k.leaderships[key]
		if r == nil {
			r = k.addLeadership(c, candidacies[key])
		}
		if n := len(r.commits); c.Commit > 0 && (n == 0 || c.Commit > r.commits[n-1].Commit) {
			r.commits = append(r.commits, c)
		}
		if c.IndexesUnknown {
			continue
		}
		k.recordEntry(r, c, c.Last)
		before := c.Last
		for _, e := range c.Entries {
			k.recordEntry(r, c, e.EntryID)
			if e.Known() {
				k.compare(seen, c, e, before)
			}
			before = e.EntryID
		}
	}
}

func (k *checker) addLeadership(c, candidacy *call) *leadership {
	r := &leadership{termNode: termNode{c.Term, c.From}, first: c, candidacy: candidacy,
		log: map[int64]Step{}, ends: map[int64]int64{}}
	if others := k.byTerm[c.Term]; len(others) > 0 {
		k.report(Violation{Rule: ElectionSafety, Earlier: Step{Call: others[0].first, Claim: Leads},
			Later: Step{Call: c, Claim: Leads}})
	}
	k.leaderships[r.termNode], k.byTerm[c.Term], k.ordered = r, append(k.byTerm[c.Term], r), append(k.ordered, r)
	if candidacy != nil && candidacy.Last.Known() {
		r.ends[candidacy.Last.Term] = candidacy.Last.Index
	}
	return r
}

// recordEntry records that a leader has an entry. It reports a violation if the leader had another entry at that index.
func (k *checker) recordEntry(r *leadership, c *call, e entryID) {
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

// compare checks that an entry has the same command and predecessor as when its index and term were first seen.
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
		k.report(Violation{Rule: LogMatching, Mismatch: OtherPredecessor,
			Earlier: s.predecessor, Later: step, Entry: e.EntryID})
	}
}

// formerPlace checks whether the command in s was sent earlier at another log index, and returns the entry that held it
// then. Such a move suggests a wrong snapshot offset. The result is zero unless exactly one earlier entry held the
// command.
func (k *checker) formerPlace(s Step) (former entryID) {
	for _, c := range k.Calls {
		if c == s.Call {
			break
		}
		for _, e := range c.Entries {
			if !bytes.Equal(e.Command, s.Command) || e.EntryID == former {
				continue
			}
			// A command that occurs in several entries, or at the same index, does not show a shift.
			if former.Known() || e.Index == s.Entry.Index {
				return entryID{}
			}
			former = e.EntryID
		}
	}
	return former
}

// checkCompleteness looks for a leader that lacks an entry which the leader of an earlier term announced as committed.
func (k *checker) checkCompleteness() {
	committed := map[int64]Step{}
	var highest Step
	byTerm := slices.Clone(k.ordered)
	sorting.SortStableFunc(byTerm, func(a, b *leadership) int { return cmp.Compare(a.term, b.term) })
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
			e := commit.Entry
			shorter := c.Last.Index < e.Index
			// Compare terms only if the candidate's last entry is Known. Some candidates send a last index with the
			// term 0, because they do not look the term up.
			conflicts := c.Last.Known() && (c.Last.Term < e.Term || c.Last.Index == e.Index && c.Last != e)
			if commit.Call != nil && commit.Call.Term < r.term && (shorter || conflicts) {
				k.report(Violation{Rule: LeaderCompleteness, Earlier: commit,
					Later: Step{Call: r.first, Claim: Leads}, Entry: e,
					Support: []Step{{Call: c, Claim: Campaigns, Entry: c.Last}}})
			}
		}
		for _, index := range sorting.Sorted(maps.Keys(r.log)) {
			has := r.log[index]
			commit, isCommitted := committed[index]
			if isCommitted {
				if commit.Entry != has.Entry {
					lost(commit, has)
				}
				continue
			}
			i := sort.Search(len(r.commits), func(i int) bool { return r.commits[i].Commit >= index })
			if i < len(r.commits) {
				committed[index] = Step{Call: r.commits[i], Claim: Commits, Entry: has.Entry}
				if index > highest.Entry.Index {
					highest = committed[index]
				}
			}
		}
	}
}

// checkAcceptances looks for a follower that accepts an AppendEntries although nobody has sent it the previous entry.
func (k *checker) checkAcceptances() {
	if slices.ContainsFunc(k.Types, (*callfile.Type).MayCarryEntries) {
		return
	}
	type offer struct {
		node int
		entryID
	}
	offered := map[offer]bool{}
	// covered gives, for each node, the highest index that a snapshot or a call with unknown indexes may have brought it.
	covered := make([]int64, len(k.Nodes))
	recorded, arrived := k.recorded(), k.arrived
	for _, c := range k.appends(callfile.Accepted) {
		for ; len(arrived) > 0 && arrived[0].At <= c.Returned; arrived = arrived[1:] {
			switch sent := arrived[0].Call; {
			case sent.IndexesUnknown:
				covered[sent.To] = callfile.Never
			case sent.Kind == callfile.Snapshot:
				covered[sent.To] = max(covered[sent.To], sent.Last.Index)
			case sent.Outcome != callfile.Refused:
				for _, e := range sent.Entries {
					offered[offer{sent.To, e.EntryID}] = true
				}
			}
		}
		// Some implementations accept a heartbeat without checking their log. That is harmless unless it commits the entry.
		e, matters := c.Last, len(c.Entries) > 0 || c.Commit >= c.Last.Index
		if !matters || !e.Known() || !k.binds(c) {
			continue
		}
		neverSent := !offered[offer{c.To, e}] && covered[c.To] < e.Index
		noCallMissing := recorded(e.Term) && k.completeAt(c.Returned)
		if neverSent && noCallMissing && k.neverLed(c.To, e.Term) {
			k.report(Violation{Rule: LogMatching, Mismatch: NeverReceived, Entry: e,
				Later:   Step{Call: c, Claim: Acknowledges, Entry: c.End()},
				Support: []Step{{Call: c, Claim: Holds, Entry: e}}})
		}
	}
}

// neverLed reports whether a term is known to have had a leader, and the given node was not that leader.
func (k *checker) neverLed(node int, term int64) bool {
	return len(k.byTerm[term]) > 0 && k.leaderships[termNode{term, node}] == nil
}

// recorded returns a function that reports whether the file has all calls about the entries of a term. That is so if
// the file begins with empty logs, or before that term's election. Only then does a missing call prove anything.
func (k *checker) recorded() func(term int64) bool {
	whole := len(k.Calls) > 0 && k.Calls[0].Last.Index == 0 && k.Calls[0].Commit == 0 &&
		k.Calls[0].Kind != callfile.Heartbeat
	// An empty log in the file's first call does not prove that the cluster is new, because that node may have missed
	// everything. So the first leader's log must begin empty too.
	if i := slices.IndexFunc(k.Calls, func(c *call) bool { return c.Kind.FromLeader() }); i >= 0 {
		c := k.Calls[i]
		beginsEmpty := c.Last.Index == 0 && c.Commit == 0
		provesEmptyLog := len(c.Entries) > 0 || k.elected(c.Term) || c.Term == 1
		whole = whole && beginsEmpty && provesEmptyLog
	}
	return func(term int64) bool { return whole || k.elected(term) }
}

// elected reports whether the file has the election of a term's leader.
func (k *checker) elected(term int64) bool {
	return len(k.byTerm[term]) > 0 && k.byTerm[term][0].candidacy != nil
}
