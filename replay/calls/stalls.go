package calls

import (
	"fmt"
	"strings"

	"tabletop/replay/internal/calls/callfile"
	"tabletop/replay/internal/calls/progress"
)

// StallKind is a way in which a cluster fails to make progress without breaking a rule.
type StallKind string

// The kinds of stalls.
const (
	SilentServer    StallKind = "silent-server"
	FailedElections StallKind = "failed-elections"
	TimerNotReset   StallKind = "timer-not-reset"
	EntryNotSent    StallKind = "entry-not-sent"
	LogResent       StallKind = "log-resent"
	SnapshotLoop    StallKind = "snapshot-loop"
	RefusalLoop     StallKind = "refusal-loop"
	SlowCatchUp     StallKind = "slow-catch-up"
	NeverCommits    StallKind = "never-commits"
	CommitNotTold   StallKind = "commit-not-told"
)

// stepRules say for each of Raft's steps what should have happened.
var stepRules = map[progress.Step]string{
	progress.ServersRun: "A server that runs and is connected answers every request.",
	progress.LeaderExists: "Where a majority is connected, " +
		"one server becomes the leader and stays it by its heartbeats (§5.2).",
	progress.EntryIsSent: "A leader sends each follower the entries from its nextIndex on (§5.3).",
	progress.FollowersAccept: "After each reply the leader moves nextIndex, " +
		"until the follower accepts all that it lacks (§5.3).",
	progress.CommitAdvances: "A leader commits an entry of its own term once a majority has it (§5.3).",
	progress.FollowersHear:  "Followers learn what is committed from LeaderCommit in the next AppendEntries (§5.3).",
}

const lockHeld = "Is a lock held during an RPC, or during a send on a channel?"

// stallKinds gives the public name and the usual reasons for each kind of stall.
var stallKinds = map[progress.Kind]struct {
	name   StallKind
	advice string
}{
	progress.NoAnswer: {SilentServer, lockHeld + " Or does some path return without unlocking?"},
	progress.LeaderSilent: {SilentServer,
		lockHeld + " Each peer needs its own goroutine, and heartbeats must be shorter than the election timeout."},
	progress.NoCandidate: {FailedElections,
		"The election timer is not started, is reset all the time, or waits for a lock."},
	progress.NeverAsks: {FailedElections,
		"A refused vote must not reset the election timer. Only a granted vote and a call of the leader do."},
	progress.NeverLeads: {FailedElections,
		"A candidate counts its own vote too, and leads at once, without waiting for the other replies."},
	progress.AsksLate: {FailedElections,
		"Send each RequestVote from a goroutine of its own: a call to a server that is cut off takes seconds."},
	progress.VotesRefused: {FailedElections,
		"A new term clears votedFor, and a log that equals the voter's is up to date enough."},
	progress.NeverAccepts: {RefusalLoop,
		"nextIndex must go back a term at a time, and a late reply must not raise it again. " +
			"Where the entries are gone from the leader's log, it must send InstallSnapshot."},
	progress.SplitVotes: {FailedElections,
		"Election timeouts must be chosen at random, anew each time. A new term clears votedFor, " +
			"and equal logs get the vote."},
	progress.TimerNotReset: {TimerNotReset, "Every AppendEntries of the current leader must reset the election timer."},
	progress.CommandUnsent: {EntryNotSent, "Start must append the command, and say that it leads only if it does. " +
		"Heartbeats must carry the entries from nextIndex on."},
	progress.EntryUnsent: {EntryNotSent,
		"Heartbeats must carry the entries from nextIndex on, so that what was lost is sent again."},
	progress.LogResent: {LogResent,
		"nextIndex does not advance. After a success it is the request's PrevLogIndex plus its entries, plus 1."},
	progress.SnapshotLoop: {SnapshotLoop, "After InstallSnapshot nextIndex must pass LastIncludedIndex, " +
		"and the follower must accept an AppendEntries that follows its snapshot."},
	progress.RefusalLoop: {RefusalLoop,
		"nextIndex must go back after a refusal. PrevLogTerm must be the term of the entry at " +
			"PrevLogIndex, and the follower must compare just that entry."},
	progress.BacksUp: {SlowCatchUp,
		"A refusal may name the conflicting term and its first index, so that the leader skips a term at a time."},
	progress.SendsSingly: {SlowCatchUp, "One AppendEntries may carry all entries from nextIndex on."},
	progress.NeverCommits: {NeverCommits, "The leader counts too: with it, half of the others are a majority. " +
		"matchIndex must advance with each success, and LeaderCommit be the commitIndex."},
	progress.CommitUntold: {CommitNotTold,
		"LeaderCommit must be the leader's commitIndex in every AppendEntries, heartbeats included."},
}

func (w explainer) stall(s progress.Stall) Finding {
	about := stallKinds[s.Kind]
	f := Finding{Stall: about.name, Rule: stepRules[s.Kind.Step()], Advice: about.advice, Scene: "raft-replication"}
	f.Text = w.stallText(s)
	nodes := []int{s.Node, s.Peer}
	switch s.Kind {
	case progress.NoCandidate:
		nodes = nil
	case progress.SplitVotes, progress.VotesRefused, progress.AsksLate:
		nodes = []int{s.First.From, s.Last.From}
	case progress.NoAnswer, progress.LeaderSilent, progress.NeverAsks, progress.NeverLeads,
		progress.CommandUnsent, progress.NeverCommits:
		nodes = nodes[:1]
	}
	switch s.Kind.Step() {
	case progress.ServersRun:
		f.Scene = ""
	case progress.LeaderExists:
		f.Scene = "raft-leader-election"
	}
	if s.Trigger != nil && s.Trigger != s.First {
		f.Proof = append(f.Proof, w.triggerStep(s))
	}
	if s.First != nil {
		f.Proof = append(f.Proof, w.stallStep(s, s.First))
	}
	if s.Last != s.First {
		f.Proof = append(f.Proof, w.stallStep(s, s.Last))
	}
	return w.finding(f, nodes...)
}

// stallText describes a stall, and says only what the calls prove.
func (w explainer) stallText(s progress.Stall) string {
	node, peer, took := w.Nodes[s.Node], w.Nodes[s.Peer], duration(s.Length)
	switch s.Kind {
	case progress.NoAnswer:
		return w.noAnswerText(s)
	case progress.LeaderSilent:
		return w.silenceText(s)
	case progress.NoCandidate:
		return fmt.Sprintf("a majority was connected for %s without a leader, and none of them asked for votes", took)
	case progress.NeverAsks:
		text := fmt.Sprintf("%s refused %d candidates in %s, whose logs were behind its own, "+
			"and never asked for votes itself",
			node, s.Count, took)
		if s.VoteNeeded {
			text += ": only " + node + " can win"
		}
		return text
	case progress.NeverLeads:
		return fmt.Sprintf("%d times in %s a candidate got the votes of a majority, and sent nothing as the leader",
			s.Count, took)
	case progress.AsksLate:
		return fmt.Sprintf("%d times in %s a candidate asked a server that it could not reach, and the others late or never",
			s.Count, took)
	case progress.NeverAccepts:
		return fmt.Sprintf("%s refused %d calls in %s and accepted none, although it was connected", peer, s.Count, took)
	case progress.SplitVotes, progress.VotesRefused:
		return fmt.Sprintf("%d elections in a row, from term %d to term %d, gave no leader although a majority answered",
			s.Count, s.First.Term, s.Last.Term)
	case progress.TimerNotReset:
		text := fmt.Sprintf("%s asked for votes %s after it had accepted a heartbeat of the leader %s",
			node, duration(s.First.Sent-s.Trigger.Handled), peer)
		if s.Count > 1 {
			text += fmt.Sprintf("; in all, followers did so %d times", s.Count)
		}
		return text
	case progress.CommandUnsent:
		return fmt.Sprintf("no call carries the command, "+
			"although followers accepted %d calls of the leader %s in the last %s",
			s.Count, node, took)
	case progress.EntryUnsent:
		if s.Count == 0 {
			return fmt.Sprintf("the leader %s sent %s nothing for %s, although that had not acknowledged %s",
				node, peer, took, entry(s.Entry))
		}
		return fmt.Sprintf("the leader %s made %d calls to %s in %s, and none carried %s",
			node, s.Count, peer, took, entry(s.Entry))
	case progress.LogResent:
		return fmt.Sprintf("%s sent %s its log from %s on %d more times in %s, after %[2]s had acknowledged that entry",
			node, peer, entry(callfile.EntryID{Index: s.Entry.Index}), s.Count, took)
	case progress.SnapshotLoop:
		return fmt.Sprintf("%s answered the same snapshot, up to entry %d, %d times in %s, and accepted no entry meanwhile",
			peer, s.Entry.Index, s.Count, took)
	case progress.RefusalLoop:
		return fmt.Sprintf("%s refused what follows entry %d, and was sent the same again: %d times in %s",
			peer, s.Entry.Index, s.Count, took)
	case progress.BacksUp:
		return fmt.Sprintf("%s went back through the log of %s one entry at a time, with %d refusals in %s",
			node, peer, s.Count, took)
	case progress.SendsSingly:
		return fmt.Sprintf("%s caught %s up one entry at a time, with %d calls in %s", node, peer, s.Count, took)
	case progress.NeverCommits:
		return fmt.Sprintf("a majority had %s, but %d more calls of its leader %s in %s did not commit it",
			entry(s.Entry), s.Count, node, took)
	}
	return fmt.Sprintf("%s had committed %s, but %d calls to %s in %s did not say so",
		node, entry(s.Entry), s.Count, peer, took)
}

func (w explainer) noAnswerText(s progress.Stall) string {
	which := ""
	if s.UntilEnd {
		which = "the last "
	}
	text := fmt.Sprintf("%s answered none of %s%d requests, in %s", w.Nodes[s.Node], which, s.Count, duration(s.Length))
	if s.Count == 1 {
		text = fmt.Sprintf("%s left a request unanswered for %s", w.Nodes[s.Node], duration(s.Length))
	}
	if s.Trigger != nil {
		return text + fmt.Sprintf(", while its own call to %s had no answer", w.Nodes[s.Trigger.To])
	}
	if s.Count == 1 {
		return text + ", although it ran and was connected"
	}
	return text + ", although no crash or cut is recorded for them"
}

func (w explainer) silenceText(s progress.Stall) string {
	var text strings.Builder
	fmt.Fprintf(&text, "%s, the leader of term %d, ", w.Nodes[s.Node], s.First.Term)
	if s.Trigger != nil {
		fmt.Fprintf(&text, "was silent for %s after its call to %s, which had no answer",
			duration(s.Length), w.Nodes[s.Trigger.To])
	} else {
		fmt.Fprintf(&text, "sent nothing for %s to the servers that it could reach", duration(s.Length))
	}
	if s.Count > 1 {
		fmt.Fprintf(&text, "; in all, %d leaders fell silent", s.Count)
	}
	return text.String()
}

// triggerStep returns the step for a stall's Trigger, which is the call after which progress was expected.
func (w explainer) triggerStep(s progress.Stall) Step {
	c := s.Trigger
	from, to := w.Nodes[c.From], w.Nodes[c.To]
	switch s.Kind {
	case progress.NoAnswer:
		return w.step(c, callfile.Sent, fmt.Sprintf("%s sends %s to %s, and waits.", from, c.Kind, to))
	case progress.TimerNotReset:
		return w.step(c, callfile.Handled, fmt.Sprintf("%s accepts a heartbeat of %s, the leader of term %d.",
			to, from, c.Term))
	case progress.LogResent:
		return w.step(c, callfile.Handled, fmt.Sprintf("%s acknowledges %s.", to, entry(s.Entry)))
	case progress.NeverCommits:
		return w.step(c, callfile.Handled, fmt.Sprintf("%s tells %s that it has %s. That makes a majority.",
			to, from, entry(s.Entry)))
	case progress.CommitUntold:
		return w.step(c, callfile.Sent, fmt.Sprintf("%s tells %s that %s is committed.", from, to, entry(s.Entry)))
	}
	return w.step(c, callfile.Sent, fmt.Sprintf("%s shows %s that its log reaches entry %d.", from, to, c.End().Index))
}

// stallStep returns the step for the first or the last call of a stall.
func (w explainer) stallStep(s progress.Stall, c *callfile.Call) Step {
	from, to := w.Nodes[c.From], w.Nodes[c.To]
	text := fmt.Sprintf("%s sends %s what follows entry %d.", from, to, c.Last.Index)
	switch kind := s.Kind; {
	case kind == progress.NoAnswer, kind == progress.LeaderSilent && c == s.Trigger:
		text = fmt.Sprintf("%s sends %s to %s, which does not answer.", from, c.Kind, to)
	case kind == progress.NeverAsks:
		return w.step(c, callfile.Handled, fmt.Sprintf("%s has had %s, and refuses %s its vote in term %d.",
			to, entry(s.Entry), from, c.Term))
	case kind == progress.AsksLate:
		text = fmt.Sprintf("%s asks %s for a vote in term %d, and gets no answer.", from, to, c.Term)
	case kind == progress.SplitVotes, kind == progress.VotesRefused, kind == progress.NeverLeads:
		text = fmt.Sprintf("%s asks for votes in term %d, which gets no leader.", from, c.Term)
	case c.Kind == callfile.Vote:
		text = fmt.Sprintf("%s asks for votes in term %d.", from, c.Term)
	case kind == progress.LeaderSilent:
		text = fmt.Sprintf("%s sends %s to %s.", from, c.Kind, to)
	case c.Kind == callfile.Snapshot:
		text = fmt.Sprintf("%s sends %s the snapshot up to entry %d.", from, to, c.Last.Index)
	case kind == progress.NeverCommits, kind == progress.CommitUntold:
		text = fmt.Sprintf("%s tells %s that the commit index is %d.", from, to, c.Commit)
	case len(c.Entries) == 0 && c.Outcome != callfile.Refused:
		text = fmt.Sprintf("%s sends %s a heartbeat without entries.", from, to)
	}
	return w.step(c, callfile.Sent, text)
}

func duration(us int64) string {
	if us < 100_000 {
		return fmt.Sprintf("%.3g ms", float64(us)/1e3)
	}
	return fmt.Sprintf("%.3g s", float64(us)/1e6)
}
