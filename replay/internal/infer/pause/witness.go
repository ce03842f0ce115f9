package pause

import (
	"cmp"
	"slices"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/warning"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// replacedWithin is how soon after waking a leader has learnt of its successor.
const replacedWithin = 2_000_000

var missing = evidence.Where(timeline.MissesPeer)

// noticed reports whether others missed the node while it was silent, or had taken its place when it woke: in a process that runs a disk
// may be slow, and a leader that waits for it is late with its heartbeats as well.
func (s *silence) noticed() bool {
	return len(s.Reported(roster.None, s.node, missing).After(s.lo).Until(s.hi+threshold.WakeWindow)) > 0 ||
		slices.ContainsFunc(s.Lost(s.node, s.hi, s.hi+threshold.WakeWindow), func(l election.Leadership) bool { return l.From < s.lo && !l.Resigned })
}

// whoMissed returns the first line of each peer that missed the node while it was silent, and the first campaign for
// its place.
func (s *silence) whoMissed() (witnesses evidence.Series, campaign *timeline.Fact) {
	var seen map[roster.NodeIndex]bool
	for _, f := range s.Reported(roster.None, s.node, missing).After(s.lo).Until(s.hi + threshold.WakeWindow) {
		if seen == nil {
			seen = map[roster.NodeIndex]bool{}
		}
		if !seen[f.Node] {
			seen[f.Node], witnesses = true, append(witnesses, f)
		}
		if campaign == nil && f.Kind == text.Stands && !s.steppedDown(f) {
			campaign = f
		}
	}
	return witnesses, campaign
}

// missed returns when the first peer campaigned for the node's place, Never if none did.
func (s *silence) missed() corrected.Time {
	if s.campaign == nil {
		return election.Never
	}
	return s.campaign.At.Add(s.campaign.Blur())
}

func (s *silence) missedByPeers() sign {
	found := sign{refs: s.witnesses.Lines()}
	if s.campaign == nil {
		return found
	}
	found.start = window{hi: s.missed(), guess: s.campaign.At.Add(-s.timers.LeaderFailure)}
	if s.Node(s.node).Profile.NamesLostLeader { // it may have called once more until then
		found.start.guess = found.start.guess.Add(s.timers.Heartbeat)
	}
	return found
}

func (s *silence) replacedWithoutComplaint() sign {
	if s.missed() > s.hi.Add(-s.timers.Call) || !s.wasReplaced() {
		return sign{}
	}
	return s.stoodStill(0)
}

func (s *silence) replacedUnasked() sign {
	asked := s.Asked(s.node, s.lo, s.hi)
	unreached := slices.ContainsFunc(asked, func(r election.VoteRead) bool { return r.Unsent })
	// What became of a request that was sent tells more than a lost place.
	called := slices.ContainsFunc(asked, func(r election.VoteRead) bool { return !r.Unsent })
	if len(s.witnesses) == 0 || called && !s.ignoresWinner() || !s.wasReplaced() || unreached && !s.calledAtOnce() {
		return sign{}
	}
	wroteWhileMissed := s.missedByOther(s.node, s.lo-threshold.StormWindow, s.lo) // it heard others and was not heard
	if unreached || wroteWhileMissed {
		return sign{proof: bySilence, doubt: CutOff}
	}
	return s.unlessHeldBack(0)
}

// steppedDown reports whether the node is missed as leader because it had stepped down.
func (s *silence) steppedDown(missed *timeline.Fact) bool {
	return slices.ContainsFunc(s.Lost(s.node, missed.At.Add(-2*s.timers.LeaderFailure), missed.At), func(l election.Leadership) bool {
		return l.Group == missed.Statement.Group && l.Own && l.Crash == 0
	})
}

// missedByOther reports whether another one than the silent node campaigned for somebody's place within a time.
func (s *silence) missedByOther(peer roster.NodeIndex, after, until corrected.Time) bool {
	return nil != s.Reported(roster.None, peer, evidence.Campaigning).After(after).Until(until).Find(func(f *timeline.Fact) bool { return f.Node != s.node })
}

// wasReplaced reports whether the node led when it fell silent and found another leader when it woke. Only its own lines show that it still
// believed to lead then.
func (s *silence) wasReplaced() bool {
	return slices.ContainsFunc(s.Lost(s.node, s.hi, s.hi+replacedWithin), func(l election.Leadership) bool {
		return l.From < s.hi && l.Own && !l.Resigned && successor(s.Record, l, s.lo, s.hi) != nil
	})
}

// lingered reports whether the node had lost its place and went on as leader after its silence: who wakes calls its followers at once, and
// is told within 45 ms where that was recorded; who was cut off tries again by and by.
func (s *silence) lingered() bool {
	return slices.ContainsFunc(s.Lost(s.node, s.hi+threshold.PromptRead, s.hi+threshold.RetryTime), func(l election.Leadership) bool {
		return l.From < s.lo && successor(s.Record, l, s.lo, s.hi) != nil
	})
}

// successor returns who began to lead in the place of one that was silent from lo to hi, before that one broke its silence: an idle
// leader of etcd writes nothing until somebody else campaigns.
func successor(r *evidence.Record, l election.Leadership, lo, hi corrected.Time) *election.Leadership {
	for _, o := range r.Led(l.Node, l.Group, lo+1, hi-threshold.WakeWindow) {
		if o.Node != l.Node && (o.Term > l.Term || o.Term == 0) {
			return &o
		}
	}
	return nil
}

// leader returns the last that began to lead a group of the node's cluster before a moment, nil if none did.
func (s *silence) leader(group string, at corrected.Time) *election.Leadership {
	if all := s.Led(s.node, group, evidence.Dawn, at-1); len(all) > 0 {
		return &all[len(all)-1]
	}
	return nil
}

// missedButInactive finds that a silent member of etcd was missed, and did none of what one that runs does then. Where a stream from it
// timed out its own do as well, and if that was to its leader, it campaigns before. It also does where none of the others can reach it.
func (s *silence) missedButInactive() sign {
	who, others := map[roster.NodeIndex]bool{}, len(s.Logged(s.node))-1
	if !s.Node(s.node).Profile.PeerStreams || others >= threshold.MaxVoters {
		return sign{}
	}
	for _, f := range s.meanwhile() {
		if f.Kind != text.Unreachable || evidence.HangsUp(f) {
			continue
		}
		if who[f.Node] = true; len(who) == others && others > 1 && s.hi.Sub(f.At) >= s.Patience(s.node) {
			return sign{proof: bySilence, start: window{hi: f.At, guess: latest}}
		}
		last, beat := f.At.Add(f.Blur()-s.timers.Stream), s.timers.StreamHeartbeat // it ran then
		patience := s.timers.Stream + beat
		if l := s.leader(f.Statement.Group, last); l != nil && l.Node == f.Node {
			patience = s.Patience(s.node)
		}
		if streamTimedOut(f) && s.hi.Sub(last) >= patience && last >= s.lo.Add(-beat) {
			lo, hi := last.Add(-f.Blur())-threshold.WakeWindow, last.Add(beat)+threshold.WakeWindow
			return sign{proof: bySilence, start: window{lo: lo, hi: hi, guess: last.Add(beat / 2)}}
		}
	}
	return sign{}
}

// missedDeadline finds that others missed the silent node, and it did not miss them within the time in which one that runs does.
func (s *silence) missedDeadline() sign {
	first, deadline := s.meanwhile().Find(timeline.MissesPeer), s.Patience(s.node)
	if first == nil || !s.Node(s.node).Profile.MissesPeersInTime || s.meanwhile().Find(evidence.Refused) != nil {
		return sign{}
	}
	since := first.Began()
	if first.Kind == text.Stands {
		since = first.At.Add(-s.timers.Election)
	}
	l := s.leader(first.Statement.Group, first.At)
	if l != nil && l.Node == s.node && l.To >= s.hi || s.meanwhile().Find(func(f *timeline.Fact) bool { return f.Kind == text.PeerDown }) != nil { // gossip probes each second
		deadline = s.timers.Election
	}
	if s.hi.Sub(max(s.lo, since)) < deadline || since < s.lo.Add(-s.timers.Election) { // or it wrote while it was missed
		return sign{}
	}
	return sign{proof: bySilence, start: window{lo: first.At.Add(-s.Patience(s.node)), hi: since, guess: since}}
}

func streamTimedOut(f *timeline.Fact) bool {
	return f.Kind == text.Unreachable && f.Statement.Reason == text.ReasonReadTimeout
}

// callUnanswered reports whether a server of Kudu waited in vain for a word on a connection that it had made. One that waited for much longer
// than that takes has slept itself, and may have read what was there too late.
func (s *silence) callUnanswered(f *timeline.Fact) bool {
	return f.Kind == text.Unreachable && f.Statement.Reason == text.ReasonSilentProcess && f.Statement.Length < s.timers.Negotiation+threshold.ShortestPause
}

// hung finds that others could connect to the node's machine, and its process did not answer.
func (s *silence) hung() sign {
	f := s.About(s.node).After(s.lo).Within(s.lo.Add(s.timers.Negotiation)-threshold.WakeWindow, s.hi).Find(s.callUnanswered)
	if f == nil {
		return sign{}
	}
	return sign{proof: bySilence, start: window{hi: max(s.lo, f.At.Add(-s.timers.Negotiation))}}
}

// calledAtOnce reports whether all followers that refuse a leader of an old term are called by it at the same moment: one that wakes calls
// them at once, within 24 ms where that was recorded. One that was cut off reaches them as its connections try again, up to 0.26 s apart, but
// sometimes together.
func (s *silence) calledAtOnce() bool {
	const apart = 50_000
	var first corrected.Time
	refusers := map[roster.NodeIndex]bool{}
	for _, f := range s.About(s.node).After(s.hi - threshold.WakeWindow).Until(s.hi.Add(s.timers.Negotiation)) {
		if refusesOld(f) && !refusers[f.Node] {
			if refusers[f.Node], first = true, cmp.Or(first, f.At); f.At > first+apart {
				return false
			}
		}
	}
	return len(refusers) > 1
}

// troubled reports whether nodes of Kudu missed others than the silent one meanwhile. A network that loses packets holds back a call for seconds.
func (s *silence) troubled() bool {
	return nil != s.missingLeaders().After(max(s.lo, s.hi-threshold.StartupTime)).Until(s.hi-threshold.WakeWindow).Find(func(f *timeline.Fact) bool {
		return f.Node != s.node && f.Peer != s.node
	})
}

var missingLeader = evidence.Where(func(f *timeline.Fact) bool { return f.Kind == text.Stands && f.Peer != roster.None && f.Statement.Pre })

// missingLeaders returns the lines of the node's cluster in which a candidate names the leader that it missed.
func (s *silence) missingLeaders() evidence.Series {
	if !s.Node(s.node).Profile.NamesLostLeader {
		return nil
	}
	return s.InCluster(s.node, missingLeader)
}

// acceptedLate finds that the node broke its silence by finding connections whose callers had given up. Its machine
// had accepted those, so it was not cut off. A call to it must have timed out, or its own retries have stopped meanwhile.
func (s *silence) acceptedLate() sign {
	call := s.meanwhile().Find(func(f *timeline.Fact) bool {
		timedOut := f.Kind == text.Unreachable && f.Statement.Reason == text.ReasonReplyTimeout
		return timedOut && f.Statement.Length >= s.timers.Negotiation && f.Began() >= s.lo
	})
	atWaking := func(b warning.Burst) bool { return s.hi <= b.From && b.From <= s.hi+threshold.WakeWindow }
	found := func(g *warning.Group) bool { return g.Node == s.node && slices.ContainsFunc(g.Bursts, atWaking) }
	due := s.lo.Add(s.timers.FailureRepeat)
	if call != nil {
		due = call.Began()
	} else if s.owed() {
		call = s.Stated(s.node, failingAtOnce).Within(s.hi, s.hi.Add(s.timers.FailureRepeat)).First()
	}
	if call == nil || !slices.ContainsFunc(s.Warnings.Stating(text.ReasonCallerGone), found) {
		return sign{}
	}
	return sign{proof: bySilence, refs: []logfile.Ref{call.Ref}, start: window{hi: due, guess: latest}}
}
