// Package rules finds where calls prove that a rule of Raft was broken.
//
// It claims only what holds however the calls were delayed. A request may leave long after its arguments were read, a handler runs at
// some time between the sending and the return, and a request without a reply may have taken effect. So two things at one node are
// ordered by their terms, which never fall, and not by their times alone.
package rules

import (
	"cmp"
	"slices"

	"tabletop/engine/calls/internal/callfile"
)

type (
	call    = callfile.Call
	entryID = callfile.EntryID
)

// Rule is a rule of Raft.
type Rule uint8

// The rules. Of two that are broken at one moment, the earlier one here is the cause.
const (
	TermNeverFalls Rule = iota
	EntriesOutlastCrashes
	OneVote
	ElectionRestriction
	ElectionSafety
	CommitByMajority
	CommitOwnTerm
	LeaderCompleteness
	LogMatching
	ruleCount
)

// Claim is what a call shows.
type Claim uint8

// The claims. The sender makes those before Grants, and the receiver the others.
const (
	Leads        Claim = iota
	Campaigns          // with a log that ends in the Entry
	Holds              // the leader's log has the Entry
	Precedes           // in the leader's log the Entry comes before the violation's
	Commits            // the Entry, whose term may be unknown
	Grants             // its vote
	Acknowledges       // that its log matches the leader's up to the Entry
	Refuses            // what follows the Entry
	Follows            // the sender, as the leader of its term
)

// Step is a call of a proof.
type Step struct {
	Call    *call
	Claim   Claim
	Entry   entryID
	Command []byte // of the Entry, where that matters
}

// Phase returns the moment at which the call shows it.
func (s Step) Phase() callfile.Phase {
	if s.Claim >= Grants {
		return callfile.Handled
	}
	return callfile.Sent
}

// At returns the time of that moment.
func (s Step) At() int64 { return s.Call.At(s.Phase()) }

// latest returns the time by which it was so.
func (s Step) latest() int64 {
	if s.Claim >= Grants {
		return s.Call.Returned
	}
	return s.Call.Sent
}

// Node returns whom it is about.
func (s Step) Node() int {
	if s.Claim >= Grants {
		return s.Call.To
	}
	return s.Call.From
}

// Mismatch is a way in which logs do not match.
type Mismatch uint8

// The mismatches.
const (
	OtherCommand     Mismatch = iota + 1 // one index and term, two commands
	OtherPredecessor                     // one index and term, after entries of two terms
	Overwritten                          // a leader has two terms at one index
	NeverReceived                        // a follower accepts what follows an entry that it cannot have
	Forgotten                            // a follower refuses what follows an entry that it has acknowledged
)

// Violation is a broken rule with its proof.
type Violation struct {
	Rule     Rule
	Mismatch Mismatch
	// Earlier and Later contradict each other. Where a rule is broken by what is missing, Earlier has no call.
	Earlier, Later Step
	Support        []Step
	Entry          entryID // that it is about
	Copies         int     // how many servers had acknowledged the Entry, the leader included
	Restarted      bool    // the node of Later crashed between the two
	// Shifted is the entry that had the command of Later before, if that is another one than Entry.
	Shifted entryID
	Shorter *call // may have made a voter drop the Entry, which explains its vote as well
}

// Proof returns all steps by time.
func (v *Violation) Proof() []Step {
	all := slices.DeleteFunc(append(slices.Clone(v.Support), v.Earlier, v.Later), func(s Step) bool { return s.Call == nil })
	slices.SortStableFunc(all, func(a, b Step) int { return cmp.Compare(a.At(), b.At()) })
	return all
}

// At returns when the proof is complete.
func (v *Violation) At() int64 {
	if v.Earlier.Call == nil {
		return v.Later.At()
	}
	return max(v.Earlier.At(), v.Later.At())
}

// checker holds what the rules share.
type checker struct {
	*callfile.File
	moments    []callfile.Moment
	arrived    []callfile.Moment // the arrivals
	reigns     map[reignKey]*reign
	ordered    []*reign           // by their first calls
	byTerm     map[int64][]*reign // more than one only where election safety is broken
	carried    map[entryID]bool   // the entries that some call carries
	forgetful  map[link]bool      // the followers that are known to have lost an entry
	first      [ruleCount]*Violation
	everywhere *call
}

// Result is what the rules come to.
type Result struct {
	Violations []Violation // the first of each rule, by time
	// Everywhere is the first call that commits an entry of an earlier term because every server has it. That departs
	// from figure 2, but is safe. It is nil if there is none.
	Everywhere *call
}

// Check judges a file, whose moments are given.
func Check(f *callfile.File, moments []callfile.Moment) Result {
	k := &checker{File: f, moments: moments, reigns: map[reignKey]*reign{}, byTerm: map[int64][]*reign{}, carried: map[entryID]bool{}}
	k.arrived, k.forgetful = k.arrivals(), map[link]bool{}
	k.readReigns()
	k.checkTerms()
	k.checkRefusals()
	k.checkVotes()
	k.checkCommits()
	k.checkCompleteness()
	k.checkAcceptances()
	for _, off := range Unchecked(f) {
		k.first[off.Rule] = nil
		if off.Rule == ElectionRestriction { // both go by the logs of candidates
			k.first[EntriesOutlastCrashes] = nil
		}
	}
	for _, v := range []*Violation{k.first[ElectionRestriction], k.first[EntriesOutlastCrashes]} {
		if v != nil && v.Mismatch != Forgotten {
			v.Shorter = k.shorter(v)
		}
	}
	if v := k.first[LogMatching]; v != nil && v.Mismatch == OtherCommand {
		v.Shifted = k.formerPlace(v.Later)
	}
	var all []Violation
	for _, v := range k.first {
		if v != nil {
			all = append(all, *v)
		}
	}
	slices.SortStableFunc(all, func(a, b Violation) int { return cmp.Compare(a.At(), b.At()) })
	return Result{all, k.everywhere}
}

func (k *checker) report(v Violation) {
	if had := k.first[v.Rule]; had == nil || v.At() < had.At() {
		k.first[v.Rule] = &v
	}
}

// binds reports whether the receiver of a call is bound by having accepted it. It is not if its own term was higher, or if it crashed
// meanwhile and nobody got the reply: a crashed instance may run on, and write to a disk that is no longer its own.
func (k *checker) binds(c *call) bool {
	return c.Outcome == callfile.Accepted && c.Term > 0 && c.ReplyTerm <= c.Term && !c.Flagged &&
		(c.Returned != callfile.Never || !k.Interrupted(c.To, c.Sent, c.Handled))
}

// earliest returns from when a call may have taken effect, with or without a reply, or Never. One that met a cut may have slipped through
// as its receiver was being cut off and crashed. Or it may have waited for the link to heal, which only its receiver can record.
func (k *checker) earliest(c *call) int64 {
	const momentUS = 1_000_000
	switch {
	case !c.Blocked || !k.Interrupted(c.To, c.Sent, c.Sent) && k.Interrupted(c.To, c.Sent, c.Sent+momentUS):
		return c.Sent
	case k.AtReceivers:
		return callfile.Never
	}
	return c.Healed
}

// arrivals returns the calls of leaders that may have taken effect, by the earliest time for that.
func (k *checker) arrivals() (all []callfile.Moment) {
	for _, c := range k.Calls {
		if at := k.earliest(c); c.Kind.FromLeader() && at != callfile.Never {
			all = append(all, callfile.Moment{At: at, Call: c})
		}
	}
	slices.SortStableFunc(all, func(a, b callfile.Moment) int { return cmp.Compare(a.At, b.At) })
	return all
}

// appends returns the calls of AppendEntries with an outcome, by the latest time at which they took effect. That is their return, or
// Never: the time of handling may have been taken before the handler waited for a lock.
func (k *checker) appends(outcome callfile.Outcome) (all []*call) {
	for _, c := range k.Calls {
		if c.Kind == callfile.Append && c.Outcome == outcome && c.From != c.To {
			all = append(all, c)
		}
	}
	slices.SortStableFunc(all, func(a, b *call) int { return cmp.Compare(a.Returned, b.Returned) })
	return all
}

// completeAt reports whether no call up to a time is missing.
func (k *checker) completeAt(at int64) bool {
	return at < k.CompleteUntil || k.CompleteUntil == callfile.Never
}

// Gap is why a rule is not checked: the calls of a type lack a field, or, without a Field, they are unknown and may carry entries.
type Gap struct {
	Rule  Rule
	Type  *callfile.Type
	Field callfile.Field
}

// Unchecked returns the rules that a file does not allow to check, each with every reason.
func Unchecked(f *callfile.File) (gaps []Gap) {
	type need struct {
		kind  callfile.Kind
		field callfile.Field
		rules []Rule
	}
	votes, commits := []Rule{OneVote, ElectionRestriction}, []Rule{CommitByMajority, CommitOwnTerm}
	logs := append([]Rule{LeaderCompleteness, LogMatching}, commits...)
	replied := slices.ContainsFunc(f.Types, func(t *callfile.Type) bool { return t.Replied })
	for _, t := range f.Types {
		allLost := replied && !t.Handled // so that no reply is missing from the file
		for _, n := range []need{
			{callfile.Vote, callfile.Term, votes}, {callfile.Vote, callfile.VoteGranted, votes},
			{callfile.Vote, callfile.LastLogIndex, votes[1:]}, {callfile.Vote, callfile.LastLogTerm, votes[1:]},
			{callfile.Append, callfile.Term, append([]Rule{ElectionRestriction, ElectionSafety}, logs...)},
			{callfile.Append, callfile.PrevLogIndex, logs}, {callfile.Append, callfile.Entries, logs},
			{callfile.Append, callfile.PrevLogTerm, []Rule{LogMatching}},
			{callfile.Append, callfile.EntryTerm, []Rule{CommitOwnTerm, LeaderCompleteness, LogMatching}},
			{callfile.Append, callfile.LeaderCommit, append([]Rule{LeaderCompleteness}, commits...)}, {callfile.Append, callfile.Success, commits},
			{callfile.Snapshot, callfile.Term, votes[1:]},
			{callfile.Other, "", append([]Rule{ElectionRestriction}, commits...)},
		} {
			ofReply := n.field == callfile.VoteGranted || n.field == callfile.Success
			if t.Kind != n.kind || t.Has(n.field) || ofReply && allLost || n.field == callfile.EntryTerm && !t.Carried || n.field == "" && !t.MayCarry() {
				continue
			}
			for _, rule := range n.rules {
				gaps = append(gaps, Gap{rule, t, n.field})
			}
		}
	}
	return gaps
}
