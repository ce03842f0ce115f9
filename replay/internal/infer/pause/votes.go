package pause

import (
	"slices"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// queuedVotes finds that requests for the node's vote lay until it read them all when it woke.
// Who was cut off gets them one by one, as each sender tries again; and a sender that was cut off reaches nobody, then some
// before others. So those who first missed the node must be among the senders.
func (s *silence) queuedVotes() sign {
	const others = 500_000 // after the first to miss a leader
	if s.lingered() {
		return sign{}
	}
	missed, still := s.missed(), int64(0)
	first, since, deaf, overdue, profile := s.hi, s.hi, s.heardNothing(), s.overdue(), &s.Node(s.node).Profile
	off, bound := s.HalfWidth(s.node, s.gap.To)
	ran := s.followed()
	for _, r := range s.Reads(s.node, s.hi-threshold.ReorderWindow, s.hi+threshold.RetryTime) {
		heard := r.Heard || deaf || r.Refused && s.owed() || bound && r.Late() >= s.timers.LeaderFailure+off && (overdue || s.othersSlept(r)) // its sender was not cut off
		switch {
		case r.Sent < s.lo, r.Sent > s.hi-threshold.WakeWindow, !heard, outside(s.Record, s.node, r.Group, s.hi):
		case r.Sent < ran-threshold.PromptRead: // it lay while the node ran, so the network held it back
			return sign{}
		case r.Read > s.hi+threshold.PromptRead, r.Read > s.hi+threshold.WakeWindow && !profile.TabletServers:
			return sign{}
		case r.Read > s.hi+threshold.WakeWindow: // a server with many tablets has many calls to read
		case r.Led && !profile.VotersIgnoreCalls && !s.vacant(r.Group, r.Sent): // only its sender missed the leader, and was cut off
		default:
			first, since, still = min(first, r.Sent), min(since, max(s.lo, r.Since)), max(still, r.Late())
		}
	}
	if missed < s.hi && since > missed+others {
		return sign{}
	}
	found := s.ofStillTime(still)
	found.start.hi = first
	if still > 0 {
		found.start.guess = first
	}
	return found
}

// ofStillTime returns what it shows that the node demonstrably did nothing for some time. A short time counts only if
// others missed it too.
func (s *silence) ofStillTime(still int64) sign {
	if still < threshold.ShortestDelay && (still <= 0 || s.missed() >= s.hi) {
		return sign{}
	}
	return s.stoodStill(still)
}

// stoodStill returns the sign of a pause, with the doubts that the network leaves.
func (s *silence) stoodStill(still int64) sign {
	if still < 2*s.timers.LeaderFailure && s.troubled() {
		return sign{proof: bySilence, doubt: Lossy}
	}
	return s.unlessHeldBack(still)
}

var granting = evidence.Where(func(f *timeline.Fact) bool { return f.Kind == text.Votes && f.Statement.Won })

// vacant reports whether a group had lost its leader by more than one candidate's word: somebody got a vote since a moment, or led.
func (s *silence) vacant(group string, since corrected.Time) bool {
	return len(s.Led(s.node, group, since, s.hi-1)) > 0 ||
		nil != s.InCluster(s.node, granting).After(since).Until(s.hi).Find(func(f *timeline.Fact) bool { return f.Statement.Group == group })
}

// readsLate reports whether the node reads a call after the silence that had been sent an election timeout before.
func (s *silence) readsLate() bool {
	return slices.ContainsFunc(s.Reads(s.node, s.hi-threshold.ReorderWindow, s.hi+threshold.RetryTime), func(r election.VoteRead) bool {
		return r.Late() >= s.timers.LeaderFailure
	})
}

// othersSlept reports whether all others who were called with the node slept as well: that none of them got the call at once does not
// mean that its sender was cut off.
func (s *silence) othersSlept(r election.VoteRead) bool {
	return len(r.Called) > 1 && !slices.ContainsFunc(r.Called, func(m roster.NodeIndex) bool {
		return m != s.node && !slices.ContainsFunc(s.found.of[m], func(q Pause) bool { return q.From.Add(-q.FromBound) <= r.Sent && r.Sent < q.To })
	})
}

// cutOff reports whether the node read a call of the silence, which others had read at once, only long after it wrote again: the call was
// tried again and again, and the node ran.
func (s *silence) cutOff() bool {
	return slices.ContainsFunc(s.Reads(s.node, s.hi+threshold.WakeWindow+1, s.hi+threshold.RetryTime), func(r election.VoteRead) bool {
		return r.Heard && s.lo <= r.Sent && r.Sent <= s.hi-threshold.WakeWindow
	})
}

// ignoresWinner reports whether the node wakes and ignores the call for its vote of one who has long won without it: a leader of etcd
// that was stopped still thinks that it leads when it reads it, and does not write for which term it was asked.
func (s *silence) ignoresWinner() bool {
	return nil != s.waking().Find(func(f *timeline.Fact) bool {
		return f.Kind == text.Votes && f.Statement.Term == 0 &&
			slices.ContainsFunc(s.Led(s.node, f.Statement.Group, s.lo+1, s.hi-threshold.ShortestDelay), func(l election.Leadership) bool { return l.Node == f.Peer })
	})
}

var (
	campaigns    = evidence.Where(func(f *timeline.Fact) bool { return f.Kind == text.Stands && !f.Statement.Pre })
	preCampaigns = evidence.Where(func(f *timeline.Fact) bool { return f.Kind == text.Stands && f.Statement.Pre })
)

// ignored returns the first call that a member of etcd ignored when it broke the silence, how many it then did of that sender and kind,
// and the campaigns of that kind of the sender until then.
func (s *silence) ignored() (first *timeline.Fact, read int, sent evidence.Series) {
	if first = s.waking().Find(election.IgnoresVoteRequest); first == nil || first.Peer == roster.None {
		return nil, 0, nil
	}
	for _, f := range s.waking() {
		read += numeric.Bit(election.IgnoresVoteRequest(f) && f.Peer == first.Peer && f.Statement.Pre == first.Statement.Pre)
	}
	kind := campaigns
	if first.Statement.Pre {
		kind = preCampaigns
	}
	return first, read, s.Stated(first.Peer, kind).Until(s.hi + threshold.WakeWindow)
}

// outlivedLeader finds that a member of etcd had no leader and did not campaign: one that ran would have within
// two election timeouts. When it wakes it still thinks that it has that leader, and ignores what that one has sent since as a candidate. Calls
// of one sender are read in their order, so the last of several tells how long ago it gave up, whatever the clocks say.
func (s *silence) outlivedLeader() sign {
	first, read, all := s.ignored()
	if read < 2 { // by the second call twice the time has passed after which a member campaigns, whatever that is set to
		return sign{}
	}
	for _, l := range s.Lost(first.Peer, s.lo, s.hi) {
		sent := all.After(l.To)
		if l.Group == first.Statement.Group && l.Term == first.Statement.Index && len(sent) >= read && min(sent[read-1].At.Sub(l.To), s.hi.Sub(s.lo)) >= s.Patience(s.node) {
			found := s.ofStillTime(sent[read-1].At.Sub(l.To))
			found.start = window{hi: sent[len(sent)-read].At, guess: latest}
			return found
		}
	}
	return sign{}
}

// oldLease finds that a member of etcd had had no leader for longer than it believed when it woke and ignored a call because it had just
// heard of one: that had stepped down for want of a majority, or been killed, and what it had sent before was read late.
func (s *silence) oldLease() sign {
	first, read, sent := s.ignored()
	if first == nil {
		return sign{}
	}
	timeout := s.Timeout(s.node)
	heard := timeout                                                            // how long ago at most it had heard of its leader
	if _, beat := s.Configured(s.node); beat > 0 && first.Statement.Ticks > 0 { // "lease is not expired (remaining ticks: 9)"
		heard = max(0, min(timeout-int64(first.Statement.Ticks-1)*beat, timeout))
	} else if len(sent) < read || s.hi.Sub(sent[len(sent)-read].At) < threshold.WakeWindow {
		return sign{}
	}
	leader := s.leader(first.Statement.Group, s.hi)
	if leader == nil || leader.Node == s.node || leader.Term != first.Statement.Index {
		return sign{}
	}
	ended := leader.To
	if !leader.Resigned {
		ended = s.killed(leader.Node)
	}
	still := s.hi.Sub(ended) - heard
	if ended < s.lo || still < threshold.ShortestDelay {
		return sign{}
	}
	start := window{hi: s.hi.Add(-still)}
	if leader.Resigned { // for want of answers
		start.guess = ended.Add(-timeout)
		if s.peers() <= 3 { // neither of the others had answered since
			start.hi = min(start.hi, start.guess)
		}
	}
	if off, bound := s.HalfWidth(s.node, first.Raw); !bound || still-off < threshold.ShortestDelay {
		return sign{start: start}
	}
	return s.ofStillTime(still).and(sign{start: start})
}

// killed returns when others than the silent node saw the connections of a member of etcd end with its process; never if that is not known.
// A connection alone may break as well: the member's log shows that it started again, or, where it has none, two others lose it at once and
// nobody hears of it until the silence ends.
func (s *silence) killed(n roster.NodeIndex) corrected.Time {
	var lost *timeline.Fact
	for _, f := range s.About(n).After(s.lo).Until(s.hi) {
		switch {
		case f.Node == s.node:
		case timeline.ShowsPeerRan(f):
			lost = nil
		case !evidence.HangsUp(f):
		case s.Node(n).HasLines:
			if stop := s.StopBefore(n, f.At+threshold.WakeWindow); stop != nil && f.At-threshold.WakeWindow <= stop.Next && stop.Next != timeline.Forever {
				return f.At
			}
		case lost != nil && lost.Node != f.Node && f.At.Sub(lost.At) <= threshold.WakeWindow &&
			s.About(n).After(f.At+threshold.WakeWindow).Until(s.hi).Find(timeline.ShowsPeerRan) == nil:
			return lost.At
		default:
			lost = f
		}
	}
	return election.Never
}

// unlessHeldBack doubts a pause of a member of etcd that a network which holds data back, as TCP does behind a lost packet, explains as well: the
// member finds the same calls at once when that ends. Only time tells the two apart. Whoever misses a leader has not heard it for an
// election timeout, less a tick of a tenth; a member that runs then campaigns, or steps down if it led, at the latest two timeouts after
// it last heard of the others. Where another still heard the leader only one link may be to blame: then it runs on, and who cannot
// reach it calls again within two timeouts.
func (s *silence) unlessHeldBack(still int64) sign {
	found, timeout := sign{proof: bySilence}, s.Timeout(s.node)*11/10
	if !s.Node(s.node).Profile.LeadersResign {
		return found
	}
	found.unread, found.patience = max(still, s.hi.Sub(s.missed())), timeout
	led := s.lo // the last call that another one ignored at once; one who wakes as well ignores the very last as if it had just come
	for _, r := range s.Reads(s.node, s.hi-threshold.ReorderWindow, s.hi+threshold.WakeWindow) {
		if r.Led && led < r.Sent && r.Sent < s.hi-threshold.PromptRead {
			led, found.unread, found.patience = r.Sent, s.hi.Sub(r.Sent), s.Patience(s.node)
		}
	}
	if found.unread < found.patience && !slices.ContainsFunc(s.Lost(s.node, s.hi, s.hi+replacedWithin), func(l election.Leadership) bool {
		next := successor(s.Record, l, s.lo, s.hi)
		return next != nil && s.hi.Sub(next.From) >= timeout
	}) {
		found.doubt = HeldBack
	}
	return found
}
