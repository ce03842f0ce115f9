package progress

import (
	"bytes"
	"slices"

	"tabletop/replay/internal/calls/callfile"
)

// This file checks the steps from the leader's sending an entry to the followers' learning that it is committed.

// omissionThreshold is how long a leader's calls must omit something to count as a stall. The lab's tester waits two
// seconds.
const omissionThreshold = 3 * second / 2

// commandUnsent reports a stall if no call carries the tester's command, although followers accept a leader's calls.
func (w *window) commandUnsent(command string) (Stall, bool) {
	// "tabletop lab" records only a hash of a command that is longer than this, so its text cannot be searched for.
	const longestRecorded = 64
	unread := func(t *callfile.Type) bool { return t.HasEntries && !t.Has(callfile.EntryCommand) }
	if command == "" || len(command) > longestRecorded || w.followers() == nil || slices.ContainsFunc(w.Types, unread) {
		return Stall{}, false
	}
	mayBeIt := func(e callfile.Entry) bool { return e.Command == nil || bytes.Contains(e.Command, []byte(command)) }
	mayCarryIt := func(c *call) bool { return c.IndexesUnknown || slices.ContainsFunc(c.Entries, mayBeIt) }
	if slices.ContainsFunc(w.Calls, mayCarryIt) {
		return Stall{}, false
	}
	s := Stall{Kind: CommandUnsent, Node: w.leader.node}
	for _, c := range w.callsFrom(max(w.from, w.to-2*second)) {
		if accepted(c) && leadershipOf(c) == w.leader.leadership {
			s.add(c)
		}
	}
	return s, s.repeats(omissionThreshold)
}

// entryUnsent finds a follower to which the leader does not send the next entry, or sends nothing at all.
func (w *window) entryUnsent() (Stall, bool) {
	for _, follower := range w.followers() {
		l, next := w.leader, w.leader.match[follower].last()+1
		due := l.own.reaching(next)
		s := Stall{Kind: EntryUnsent, Node: l.node, Peer: follower, Entry: callfile.EntryID{Index: next}, Trigger: due.call}
		toOthers := s
		sent := false
		for _, c := range w.calls {
			switch {
			case !c.Kind.FromLeader() || leadershipOf(c) != l.leadership || c.Sent < due.at:
			case c.To != follower:
				toOthers.add(c)
			case c.End().Index >= next || c.Outcome == callfile.Refused || c.IndexesUnknown:
				sent = true
			default:
				s.add(c)
			}
		}
		if !sent && s.repeats(omissionThreshold) {
			return s, true
		}
		if !sent && s.Count == 0 && toOthers.repeats(omissionThreshold) {
			toOthers.Count = 0
			return toOthers, true
		}
	}
	return Stall{}, false
}

// notAccepted finds a follower whose log does not catch up. It keeps refusing the leaders' calls, or advances by only
// one entry for each call.
func (w *window) notAccepted() (Stall, bool) {
	if w.leader == nil {
		return Stall{}, false
	}
	for _, follower := range w.group {
		if s := w.refusalLoop(follower); s.repeats(stallThreshold) {
			return s, true
		}
		for _, s := range w.singleSteps(follower) {
			if s.repeats(stallThreshold) {
				return s, true
			}
		}
		if s := w.neverAccepts(follower); s.Count >= fewestRefusals && s.Length >= electionLimit {
			return s, true
		}
	}
	return Stall{}, false
}

const fewestRefusals = 5

// neverAccepts counts a follower's refusals since it last accepted a call from any leader.
func (w *window) neverAccepts(follower int) (s Stall) {
	for _, c := range w.calls {
		switch {
		case c.To != follower || c.Kind != callfile.Append && c.Kind != callfile.Snapshot:
		case accepted(c):
			s = Stall{}
		case answeredInTime(c):
			s.Kind, s.Node, s.Peer = NeverAccepts, c.From, follower
			s.add(c)
		}
	}
	return s
}

// refusalLoop looks for a follower that refuses the same AppendEntries again and again. It groups the refusals since
// the follower last accepted entries by their prevLogIndex, and returns the largest group as a Stall.
func (w *window) refusalLoop(follower int) (most Stall) {
	refused := map[int64]Stall{}
	for _, c := range w.calls {
		if c.Kind != callfile.Append || c.To != follower || !answeredInTime(c) || c.IndexesUnknown {
			continue
		}
		if c.Outcome != callfile.Refused {
			if len(c.Entries) > 0 {
				clear(refused)
				most = Stall{}
			}
			continue
		}
		s := refused[c.Last.Index]
		// Skip a call that was sent before the previous refusal had come back.
		if s.Count > 0 && c.Sent < s.Last.Returned {
			continue
		}
		s.Kind, s.Node, s.Peer, s.Entry = RefusalLoop, c.From, follower, c.Last
		s.add(c)
		refused[c.Last.Index] = s
		most.keepLonger(s)
	}
	return most
}

// singleSteps looks for a leader that moves through a follower's log by only one index for each call. It returns two
// stalls: the longest series of refused calls that step backwards, and the longest series of accepted calls that step
// forwards. It returns nil if the follower has caught up since.
func (w *window) singleSteps(follower int) []Stall {
	backs, forwards := Stall{}, Stall{}
	if w.to-w.waitOf(follower) < stallThreshold {
		return nil
	}
	var run Stall
	for _, c := range w.calls {
		isAppendToFollower := c.Kind == callfile.Append && c.To == follower && !c.IndexesUnknown
		hasOutcome := c.Outcome != callfile.Unknown && c.Returned != callfile.Never
		if !isAppendToFollower || !hasOutcome {
			continue
		}
		kind, step, longest := BacksUp, int64(-1), &backs
		if c.Outcome == callfile.Accepted {
			kind, step, longest = SendsSingly, 1, &forwards
		}
		goesOn := run.Count > 0 && run.Kind == kind && leadershipOf(run.Last) == leadershipOf(c)
		// A repeated call neither extends nor ends the series.
		if goesOn && run.Last.Last.Index == c.Last.Index {
			continue
		}
		if !goesOn || run.Last.Last.Index+step != c.Last.Index {
			run = Stall{Kind: kind, Node: c.From, Peer: follower}
		}
		if kind == SendsSingly && (len(c.Entries) != 1 || !w.hadMore(c)) {
			run = Stall{}
			continue
		}
		run.add(c)
		longest.keepLonger(run)
	}
	return []Stall{backs, forwards}
}

// hadMore reports whether the leader was known to have at least two entries beyond those in a call when it sent the
// call.
func (h *history) hadMore(c *call) bool {
	l, later := h.leaders[leadershipOf(c)], c.End().Index+2
	shown := func(match rises) bool { return match.reaching(later).at <= c.Sent }
	return l.own.reaching(later).at <= c.Sent || l.commit.reaching(later).at <= c.Sent || slices.ContainsFunc(l.match, shown)
}

// neverCommits finds an entry of the leader's term that a majority has accepted, and that its later calls do not commit.
func (w *window) neverCommits() (Stall, bool) {
	followers := w.followers()
	if followers == nil || slices.ContainsFunc(w.Types, (*callfile.Type).MayHideCommitIndex) {
		return Stall{}, false
	}
	l := w.leader
	own := l.own.reaching(l.commit.last() + 1)
	if own.call == nil {
		return Stall{}, false
	}
	s := Stall{Kind: NeverCommits, Node: l.node, Entry: callfile.EntryID{Index: own.to, Term: l.term}}
	holds := map[int]bool{l.node: true}
	for _, c := range w.calls {
		if !accepted(c) || !answeredInTime(c) || leadershipOf(c) != l.leadership {
			continue
		}
		if s.Trigger != nil && holds[c.To] && c.Sent > s.Trigger.Returned {
			s.add(c)
		}
		if c.Kind == callfile.Append && c.Outcome == callfile.Accepted && c.End().Index >= own.to {
			holds[c.To] = true
		}
		if s.Trigger == nil && len(holds) >= w.Majority() {
			s.Trigger = c
		}
	}
	return s, s.repeats(omissionThreshold)
}

// commitUntold finds a follower that has a committed entry, but is not told that the entry is committed.
func (w *window) commitUntold() (Stall, bool) {
	for _, follower := range w.followers() {
		l, next := w.leader, w.servers[follower].knownCommit.last()+1
		committed, holds := l.commit.reaching(next), l.match[follower].reaching(next)
		s := Stall{Kind: CommitUntold, Node: l.node, Peer: follower,
			Entry: callfile.EntryID{Index: next}, Trigger: committed.call}
		for _, c := range w.toFollower(follower) {
			if c.Sent > max(committed.at, holds.at) && accepted(c) && c.Type.Has(callfile.LeaderCommit) {
				s.add(c)
			}
		}
		if s.repeats(omissionThreshold) {
			return s, true
		}
	}
	return Stall{}, false
}

// snapshotLoop finds the snapshot that a follower answered most often without accepting any entries in between.
func (h *history) snapshotLoop() (Stall, bool) {
	var longest Stall
	runs := make([]Stall, len(h.Nodes))
	for _, c := range h.Calls {
		run := &runs[c.To]
		switch {
		case c.Kind == callfile.Append && c.Outcome == callfile.Accepted && len(c.Entries) > 0:
			*run = Stall{}
		case c.Kind != callfile.Snapshot || !answeredInTime(c) || c.IndexesUnknown || c.Outcome == callfile.Refused:
		case run.Count > 0 && c.Sent < run.Last.Returned:
			// Skip a call that was sent before the previous reply had come back.
		default:
			if run.Count == 0 || run.Entry != c.Last || h.Interrupted(c.To, run.Last.Sent, c.Sent) {
				*run = Stall{Kind: SnapshotLoop, Peer: c.To, Entry: c.Last}
			}
			run.Node = c.From
			run.add(c)
			if run.repeats(stallThreshold) {
				longest.keepLonger(*run)
			}
		}
	}
	return longest, longest.Count > 0
}

// logResent finds the longest series of calls that send a follower entries which it had already acknowledged in time.
func (h *history) logResent() (Stall, bool) {
	var longest Stall
	runs := map[link]Stall{}
	for _, c := range h.Calls {
		if c.Kind != callfile.Append || !answeredInTime(c) {
			continue
		}
		run := runs[linkOf(c)]
		switch {
		case c.Outcome != callfile.Accepted || len(c.Entries) == 0:
			run = Stall{}
		case run.Trigger == nil || run.Trigger.Last != c.Last:
			run = Stall{Kind: LogResent, Node: c.From, Peer: c.To, Entry: c.Entries[0].EntryID, Trigger: c}
		case c.Sent > run.Trigger.Returned+promptDelay/2: // The leader has had time to process the acknowledgement.
			run.add(c)
		}
		runs[linkOf(c)] = run
		if run.repeats(stallThreshold / 2) {
			longest.keepLonger(run)
		}
	}
	return longest, longest.Count > 0
}
