// Package progress finds why a cluster that breaks no rule gets nowhere.
//
// A test fails at the end of its calls. So the package takes the last time in which a majority was connected, finds since
// when some of those servers have been waiting, and follows an entry along Raft's steps. The first step that did not
// happen is the stall. Each step needs calls that were answered in time, so that the network cannot be the reason.
//
// Beside that it looks through the whole file for repetitions which no working Raft has, and which may or may not end in
// a failed test.
package progress

import (
	"slices"

	"tabletop/engine/calls/internal/callfile"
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

// The kinds. The comments say what Node, Peer and Count are.
const (
	NoAnswer      Kind = iota // Node answers none of Count requests
	LeaderSilent              // Node sends nothing to those that it can reach, as Count leaders did
	NoCandidate               // nobody asks for votes
	NeverAsks                 // Node has the latest log, and only refuses Count candidates
	NeverLeads                // Node got a majority, as Count candidates did, and sends nothing
	AsksLate                  // Count candidates did not ask the connected servers at once
	VotesRefused              // to Count candidates, each the only one of its term
	SplitVotes                // in Count terms
	TimerNotReset             // Node campaigns although it hears from Peer, as followers did Count times
	CommandUnsent             // in none of Count calls of Node
	EntryUnsent               // in none of Count calls of Node to Peer
	LogResent                 // by Node to Peer, Count times
	SnapshotLoop              // likewise
	RefusalLoop               // Peer refuses the same call of Node Count times
	NeverAccepts              // Peer refuses all of Count calls
	BacksUp                   // Node looks for the matching entry of Peer one index at a time
	SendsSingly               // Node sends one entry at a time to Peer, which is far behind
	NeverCommits              // in Count calls of Node
	CommitUntold              // in Count calls of Node to Peer
)

// Step returns the step that a kind keeps from happening.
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
	Length     int64 // microseconds
	Entry      callfile.EntryID
	// First and Last are the calls with which it begins and ends. Only NoCandidate may have neither.
	First, Last *call
	// Ground is a call that shows what should have followed, or one that Node waits for. It may be nil.
	Ground *call
	// Needed says that no candidate can win without the vote of Node.
	Needed bool
	// Lasts says that Node did not answer again.
	Lasts bool
}

// Agreement says that an entry took every step.
type Agreement struct {
	Entry   callfile.EntryID
	Command bool // it has the command that was asked for
	Servers []int
}

// Result is what became of the last entries of a file.
type Result struct {
	Stalls []Stall // by their beginnings
	// Agreed is the entry with the command, else the last one that all connected servers know to be committed. It is nil
	// if there is none, or if some of them have been waiting for long.
	Agreed *Agreement
	// Heartbeat is the usual time between two heartbeats of an idle leader to one follower, 0 if that is not known.
	Heartbeat int64
	// Followed says that the calls have the fields which tell what is accepted and committed.
	Followed bool
}

// Times, in microseconds.
const (
	second = 1_000_000
	// patience is for how long nothing may happen. The lab's tester waits twice as long for an agreement.
	patience = second
	// promptly is the time within which a reply is of use to any Raft. Some do not wait longer for one.
	promptly = second / 10
)

// Follow follows the last entries of a file, whose moments are given. Command is the one that the tester missed, if any.
func Follow(f *callfile.File, moments []callfile.Moment, command string) Result {
	h := readHistory(f, moments)
	r := Result{Heartbeat: h.heartbeat, Followed: h.knowsCommits}
	add := func(s Stall, found bool) {
		if found {
			r.Stalls = append(r.Stalls, s)
		}
	}
	add(h.timerNotReset())
	if f.Test.Is(callfile.Passed) { // whatever else held it up came to an end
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
		// The elections and refusals that go along with a snapshot loop are its effects.
		add(stall, stalls && !(loops && loop.Last.Sent >= w.waitingSince))
		if !stalls {
			r.Agreed = agreed
		}
	}
	slices.SortStableFunc(r.Stalls, func(a, b Stall) int { return int(max(-1, min(1, a.Began()-b.Began()))) })
	return r
}

// Began returns the time of the first call.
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

// add counts a call, which is the latest so far.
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

// repeats reports whether the same has happened so often, and for so long, that no further wait would have helped.
func (s *Stall) repeats(within int64) bool {
	const often = 10
	return s.Count >= often && s.Length >= within
}

// answeredInTime reports whether the sender of a call got its reply promptly, and was not told of a later term.
func answeredInTime(c *call) bool {
	return c.Returned != callfile.Never && c.Returned-c.Sent <= promptly && c.ReplyTerm <= c.Term && c.From != c.To
}
