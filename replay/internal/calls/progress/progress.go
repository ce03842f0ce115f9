// Package progress finds out why a cluster that breaks no rule makes no progress.
//
// A test fails at the end of its calls. So the package takes the last interval in which a majority was connected, finds
// out since when some of those servers have been waiting, and follows an entry through Raft's steps. The first step
// that did not happen is the stall. A step counts as missing only on the evidence of calls that were answered in time,
// so that the network cannot be the reason.
//
// The package also searches the whole file for repetitions that a working Raft never makes, whether or not they made
// the test fail.
package progress

import (
	"tabletop/assets/sorting"
	"tabletop/replay/internal/calls/callfile"
)

type call = callfile.Call

// Step is one of the steps by which Raft agrees on a command.
type Step uint8

// The steps, in their order.
const (
	ServersRun Step = iota
	LeaderExists
	EntryIsSent
	FollowersAccept
	CommitAdvances
	FollowersHear
)

// Kind is a way in which a step does not happen.
type Kind uint8

// The kinds of stall. Node, Peer and Count in the comments are fields of Stall.
const (
	NoAnswer      Kind = iota // Node answers none of Count requests.
	LeaderSilent              // The leader Node sends nothing to the servers that it can reach. Count leaders did so.
	NoCandidate               // No server asks for votes.
	NeverAsks                 // Node has the most up-to-date log, refuses Count candidates, and never campaigns.
	NeverLeads                // Node wins a majority, but sends nothing as leader. Count candidates did so.
	AsksLate                  // Count candidates did not ask the connected servers at once.
	VotesRefused              // Count candidates got no vote, although each was the only one in its term.
	SplitVotes                // Count terms ended without a leader.
	TimerNotReset             // Node campaigns although it hears from the leader Peer. This happened Count times.
	CommandUnsent             // None of Node's Count calls carries the tester's command.
	EntryUnsent               // None of Node's Count calls to Peer carries the next entry.
	LogResent                 // Node sends Peer entries that Peer has acknowledged, Count times.
	SnapshotLoop              // Node sends Peer the same snapshot Count times.
	RefusalLoop               // Peer refuses the same call from Node Count times.
	NeverAccepts              // Peer refuses Count calls, and accepts none.
	BacksUp                   // Node searches for the matching entry in Peer's log one index at a time.
	SendsSingly               // Node sends one entry at a time to Peer, which lacks many.
	NeverCommits              // A majority has an entry, but none of Node's Count later calls commits it.
	CommitUntold              // None of Node's Count calls tells Peer that an entry is committed.
)

// Step returns the step of Raft that does not happen in this kind of stall.
func (k Kind) Step() Step {
	switch k {
	case NoAnswer:
		return ServersRun
	case LeaderSilent, NoCandidate, NeverAsks, NeverLeads, AsksLate, VotesRefused, SplitVotes, TimerNotReset:
		return LeaderExists
	case CommandUnsent, EntryUnsent, LogResent:
		return EntryIsSent
	case NeverCommits:
		return CommitAdvances
	case CommitUntold:
		return FollowersHear
	}
	return FollowersAccept
}

// Stall is a step that did not happen although the network allowed it.
type Stall struct {
	Kind       Kind
	Node, Peer int
	Count      int
	Length     int64 // Length is in microseconds.
	Entry      callfile.EntryID
	// First and Last are the calls with which the stall begins and ends. They are nil only for NoCandidate.
	First, Last *call
	// Trigger is the call after which progress was expected, or a call for whose reply Node is waiting. It may be nil.
	Trigger *call
	// VoteNeeded is true if no candidate can win without Node's vote.
	VoteNeeded bool
	// UntilEnd is true if Node never answered again.
	UntilEnd bool
}

// Agreement records that replication succeeded for an entry: all of the Servers have it, and know that it is committed.
type Agreement struct {
	Entry   callfile.EntryID
	Command bool // Command is true if the entry holds the command that the tester waited for.
	Servers []int
}

// Result says how far the last entries of a file got.
type Result struct {
	Stalls []Stall // Stalls are sorted by the time at which they began.
	// Agreed describes the last successful replication. Its entry is the one with the command that the tester waited
	// for or, if there was no such command, the last that all connected servers know to be committed. It is nil if
	// there is no such entry, or if one of those servers has long been waiting for a leader or a commit.
	Agreed *Agreement
	// Heartbeat is the usual time between two heartbeats of an idle leader to one follower, 0 if that is not known.
	Heartbeat int64
	// Followed is true if the calls have the fields that show which entries are accepted and committed.
	Followed bool
}

// The times below are in microseconds.
const (
	second = 1_000_000
	// stallThreshold is how long a lack of progress must last to count as a stall. The lab's tester waits twice as long
	// for an agreement.
	stallThreshold = second
	// promptDelay is how soon a reply must come to count as in time. Some implementations give up on an RPC after this
	// long, so they cannot be blamed for ignoring a later reply.
	promptDelay = second / 10
)

// Follow finds the stalls in a file of calls. The moments must be those of f.Moments. The command is the one on which
// the tester saw no agreement, or "".
func Follow(f *callfile.File, moments []callfile.Moment, command string) Result {
	h := readHistory(f, moments)
	r := Result{Heartbeat: h.heartbeat, Followed: h.knowsCommits}
	add := func(s Stall, found bool) {
		if found {
			r.Stalls = append(r.Stalls, s)
		}
	}
	add(h.timerNotReset())
	// If the test passed, the cluster made progress in the end, so the other kinds of stall are not looked for.
	if f.Test.Is(callfile.Passed) {
		return r
	}
	add(h.logResent())
	loop, loops := h.snapshotLoop()
	add(loop, loops)

	if w, connected := h.lastWindow(); connected {
		agreed := w.agreement(command)
		if agreed == nil && command != "" {
			w.waitFromLastCommit()
		}
		stall, stalls := w.firstMissingStep(command)
		// Failed elections and refusals during a snapshot loop are effects of the loop, so they are not reported.
		add(stall, stalls && !(loops && loop.Last.Sent >= w.waitingSince))
		if !stalls {
			r.Agreed = agreed
		}
	}
	sorting.SortStableFunc(r.Stalls, func(a, b Stall) int { return int(max(-1, min(1, a.Began()-b.Began()))) })
	return r
}

// Began returns when the stall's first call was sent, or 0 if it has no calls.
func (s Stall) Began() int64 {
	if s.First == nil {
		return 0
	}
	return s.First.Sent
}

func (w *window) firstMissingStep(command string) (Stall, bool) {
	steps := []func() (Stall, bool){
		w.silentLeader,
		w.noAnswer,
		w.noLeader,
		func() (Stall, bool) { return w.commandUnsent(command) },
		w.entryUnsent,
		w.notAccepted,
		w.neverCommits,
		w.commitUntold,
	}
	for _, step := range steps {
		if s, stalls := step(); stalls {
			return s, true
		}
	}
	return Stall{}, false
}

// add counts a call as part of the stall. Calls must be added in the order of sending.
func (s *Stall) add(c *call) {
	if s.First == nil {
		s.First = c
	}
	s.Last, s.Length = c, c.Sent-s.First.Sent
	s.Count++
}

func (s *Stall) keepLonger(other Stall) {
	if other.Count > s.Count {
		*s = other
	}
}

// repeats reports whether the stall has at least ten calls, and lasts at least as long as within. So many repetitions
// are taken to mean that the servers are stuck, and not merely slow.
func (s *Stall) repeats(within int64) bool {
	const often = 10
	return s.Count >= often && s.Length >= within
}

// answeredInTime reports whether the sender of a call got its reply promptly, and was not told of a later term.
func answeredInTime(c *call) bool {
	return c.Returned != callfile.Never && c.Returned-c.Sent <= promptDelay && c.ReplyTerm <= c.Term && c.From != c.To
}
