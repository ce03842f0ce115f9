// Package rules finds where calls prove that a rule of Raft was broken.
//
// It reports only violations that hold however the calls were delayed. A request may be sent long after its arguments
// were read. A handler runs at an unknown time between the sending and the return. A request without a reply may still
// have taken effect. So two actions of one node are ordered by their terms, which never decrease, and not by their
// times alone.
package rules

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/calls/callfile"
)

type (
	call    = callfile.Call
	entryID = callfile.EntryID
)

// Rule is a rule of Raft.
type Rule uint8

// The rules. If two are broken at the same moment, the one listed first is reported first, as the cause of the other.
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

// Claim is the fact about a server that one call of a proof establishes.
type Claim uint8

// The claims. Those listed before Grants are about the call's sender, and the rest are about its receiver. Entry in the
// comments is the field of Step.
const (
	Leads        Claim = iota
	Campaigns          // The sender asks for votes, with a log that ends in Entry.
	Holds              // The leader's log has Entry.
	Precedes           // In the leader's log, Entry comes just before the violation's entry.
	Commits            // The leader commits Entry, whose term may be unknown.
	Grants             // The receiver grants its vote.
	Acknowledges       // The receiver says that its log matches the leader's up to Entry.
	Refuses            // The receiver refuses a call whose previous entry is Entry.
	Follows            // The receiver accepts the sender as the leader of the call's term.
)

// Step is one call of a proof, with the fact that the call establishes.
type Step struct {
	Call    *call
	Claim   Claim
	Entry   entryID
	Command []byte // Command is Entry's command. It is set only if the proof compares commands.
}

// Phase returns the point in the call's life at which the step's fact holds. That is Sent for a fact about the sender,
// and Handled for a fact about the receiver.
func (s Step) Phase() callfile.Phase {
	if s.Claim >= Grants {
		return callfile.Handled
	}
	return callfile.Sent
}

// At returns the time at which the call reached the step's phase.
func (s Step) At() int64 { return s.Call.At(s.Phase()) }

// latest returns the time by which the claim had certainly been made.
func (s Step) latest() int64 {
	if s.Claim >= Grants {
		return s.Call.Returned
	}
	return s.Call.Sent
}

// Node returns the node that the claim is about.
func (s Step) Node() int {
	if s.Claim >= Grants {
		return s.Call.To
	}
	return s.Call.From
}

// Mismatch is a way in which logs do not match.
type Mismatch uint8

// The ways in which logs can fail to match.
const (
	OtherCommand     Mismatch = iota + 1 // The same index and term were sent with two different commands.
	OtherPredecessor                     // The same index and term were sent after entries of two different terms.
	Overwritten                          // One leader had entries of two terms at the same index.
	NeverReceived                        // A follower accepted a call whose previous entry it cannot have.
	Forgotten                            // A follower refused a call whose previous entry it had acknowledged.
)

// Violation is a broken rule with its proof.
type Violation struct {
	Rule     Rule
	Mismatch Mismatch
	// Earlier and Later contradict each other. If the violation is that a call is missing, Earlier.Call is nil.
	Earlier, Later Step
	Support        []Step
	Entry          entryID // Entry is the log entry that the violation is about.
	Copies         int     // Copies is how many servers had acknowledged Entry, including the leader.
	Restarted      bool    // Restarted is true if Later's node crashed between Earlier and Later.
	// Shifted is the entry at another index in which the command of the step Later had been sent before. It is zero if
	// there is no such entry.
	Shifted entryID
	// Shorter is a call that may have made the server drop Entry, which would also explain the violation. It may be
	// nil.
	Shorter *call
}

// Proof returns all steps of the violation, sorted by time.
func (v *Violation) Proof() []Step {
	all := slices.DeleteFunc(append(slices.Clone(v.Support), v.Earlier, v.Later), func(s Step) bool { return s.Call == nil })
	sorting.SortStableFunc(all, func(a, b Step) int { return cmp.Compare(a.At(), b.At()) })
	return all
}

// At returns the time of the later of the two contradicting steps.
func (v *Violation) At() int64 {
	if v.Earlier.Call == nil {
		return v.Later.At()
	}
	return max(v.Earlier.At(), v.Later.At())
}

// checker holds the state that the checks of all rules share.
type checker struct {
	*callfile.File
	moments []callfile.Moment
	// arrived holds the leaders' calls that may have taken effect, as the method arrivals returns them.
	arrived     []callfile.Moment
	leaderships map[termNode]*leadership
	ordered     []*leadership           // ordered holds the leaderships in the order of their first calls.
	byTerm      map[int64][]*leadership // byTerm has more than one leadership for a term only if election safety is broken.
	carried     map[entryID]bool        // carried holds the entries that some call carries.
	lostEntry   map[link]bool           // lostEntry holds the followers that are known to have lost an entry.
	first       [ruleCount]*Violation
	everywhere  *call
}

// Result is what Check has found.
type Result struct {
	Violations []Violation // Violations holds the first violation of each rule, sorted by time.
	// Everywhere is the first call that commits an entry of an earlier term because every server has it. That departs
	// from figure 2, but is safe. It is nil if there is none.
	Everywhere *call
}

// Check checks a file of calls against all rules. The moments must be those of f.Moments.
func Check(f *callfile.File, moments []callfile.Moment) Result {
	k := &checker{File: f, moments: moments, leaderships: map[termNode]*leadership{},
		byTerm: map[int64][]*leadership{}, carried: map[entryID]bool{}}
	k.arrived, k.lostEntry = k.arrivals(), map[link]bool{}
	k.readLeaderships()
	k.checkTerms()
	k.checkRefusals()
	k.checkVotes()
	k.checkCommits()
	k.checkCompleteness()
	k.checkAcceptances()
	for _, off := range Unchecked(f) {
		k.first[off.Rule] = nil
		// EntriesOutlastCrashes relies on the same data as ElectionRestriction, namely the last log entries that
		// candidates send. So it cannot be checked either.
		if off.Rule == ElectionRestriction {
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
	sorting.SortStableFunc(all, func(a, b Violation) int { return cmp.Compare(a.At(), b.At()) })
	return Result{all, k.everywhere}
}

func (k *checker) report(v Violation) {
	if had := k.first[v.Rule]; had == nil || v.At() < had.At() {
		k.first[v.Rule] = &v
	}
}

// binds reports whether a call's acceptance proves that the receiver has stored the call's term and content. It proves
// nothing if the receiver's own term was higher, or if the call has an unknown flag. It also proves nothing if the
// receiver crashed meanwhile and nobody got the reply: a crashed instance may keep running, and write to a disk that is
// no longer used.
func (k *checker) binds(c *call) bool {
	accepted := c.Outcome == callfile.Accepted && c.Term > 0 && c.ReplyTerm <= c.Term
	if !accepted || c.HasUnknownFlag {
		return false
	}
	return c.Returned != callfile.Never || !k.Interrupted(c.To, c.Sent, c.Handled)
}

// earliest returns the earliest time at which a call may have taken effect, or Never if it cannot have. Normally that
// is when it was sent. For a call over a cut link it is when the link healed, or Never if receivers record calls, since
// they would have recorded it. But if the receiver crashed within the next second, the call may have raced with the
// cut, so its time of sending counts.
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

// arrivals returns the leaders' calls that may have taken effect, sorted by the earliest time at which they could have.
func (k *checker) arrivals() (all []callfile.Moment) {
	for _, c := range k.Calls {
		if at := k.earliest(c); c.Kind.FromLeader() && at != callfile.Never {
			all = append(all, callfile.Moment{At: at, Call: c})
		}
	}
	sorting.SortStableFunc(all, func(a, b callfile.Moment) int { return cmp.Compare(a.At, b.At) })
	return all
}

// appends returns the AppendEntries calls with the given outcome, sorted by their return time, which may be Never. The
// return is the latest time at which a call can have taken effect. The time of handling is no such bound, because it
// may have been recorded before the handler waited for a lock.
func (k *checker) appends(outcome callfile.Outcome) (all []*call) {
	for _, c := range k.Calls {
		if c.Kind == callfile.Append && c.Outcome == outcome && c.From != c.To {
			all = append(all, c)
		}
	}
	sorting.SortStableFunc(all, func(a, b *call) int { return cmp.Compare(a.Returned, b.Returned) })
	return all
}

// completeAt reports whether no call up to a time is missing.
func (k *checker) completeAt(at int64) bool {
	return at < k.CompleteUntil || k.CompleteUntil == callfile.Never
}

// Gap says why a rule cannot be checked: the calls of Type lack Field. If Field is empty, the calls are of an unknown
// kind and may carry entries.
type Gap struct {
	Rule  Rule
	Type  *callfile.Type
	Field callfile.Field
}

// Unchecked returns a Gap for each reason why a rule cannot be checked in a file.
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
		// allLost is true if the file records replies, but no call of this type reached its receiver.
		allLost := replied && !t.Handled
		for _, n := range []need{
			{callfile.Vote, callfile.Term, votes}, {callfile.Vote, callfile.VoteGranted, votes},
			{callfile.Vote, callfile.LastLogIndex, votes[1:]}, {callfile.Vote, callfile.LastLogTerm, votes[1:]},
			{callfile.Append, callfile.Term, append([]Rule{ElectionRestriction, ElectionSafety}, logs...)},
			{callfile.Append, callfile.PrevLogIndex, logs}, {callfile.Append, callfile.Entries, logs},
			{callfile.Append, callfile.PrevLogTerm, []Rule{LogMatching}},
			{callfile.Append, callfile.EntryTerm, []Rule{CommitOwnTerm, LeaderCompleteness, LogMatching}},
			{callfile.Append, callfile.LeaderCommit, append([]Rule{LeaderCompleteness}, commits...)},
			{callfile.Append, callfile.Success, commits},
			{callfile.Snapshot, callfile.Term, votes[1:]},
			{callfile.Other, "", append([]Rule{ElectionRestriction}, commits...)},
		} {
			ofReply := n.field == callfile.VoteGranted || n.field == callfile.Success
			// The checks do not need a field of the reply if all calls of the type were lost. Likewise they do not need
			// the entries' term if no call carried an entry.
			unneeded := ofReply && allLost || n.field == callfile.EntryTerm && !t.HasEntries
			harmless := n.field == "" && !t.MayCarryEntries()
			if t.Kind != n.kind || t.Has(n.field) || unneeded || harmless {
				continue
			}
			for _, rule := range n.rules {
				gaps = append(gaps, Gap{rule, t, n.field})
			}
		}
	}
	return gaps
}
