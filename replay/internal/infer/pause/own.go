package pause

import (
	"slices"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// A line about a delay can explain a silence only if it is logged within these times after the silence ends. The longer
// limit is for Cassandra's failure detector, whose thread may resume seconds after the other threads.
const delayLoggedWithin, pauseLoggedWithin = 2_000_000, 5_000_000

// delay is a line, written just after a silence, in which the node says that something took about as long as the
// silence.
type delay struct {
	*timeline.Fact
	began corrected.Time // began is the line's corrected time minus the stated duration.
	// overstated means that the line states a pause that is clearly longer than the silence.
	overstated bool
}

// findDelays returns the lines in which the node, on resuming, reports a delay that matches the silence.
func (s *silence) findDelays() (all []delay) {
	for _, f := range s.Stated(s.node, delayed).Within(s.hi, s.hi+pauseLoggedWithin) {
		length, loggedAt := f.Statement.Length, s.Corrected(s.node, f.Raw)
		inTime := f.Raw <= s.gap.To+delayLoggedWithin || f.Statement.Reason == text.ReasonFailureDetector
		if f.Raw < s.gap.To || !inTime || length < threshold.ShortestDelay {
			continue
		}
		d := delay{Fact: f, began: loggedAt.Add(-length)}
		overlap := min(s.hi, loggedAt).Sub(max(s.last, d.began))
		// When Cassandra's failure detector reports a real pause, the stated length is at most slightly longer than the
		// silence in the log. A much greater length is suspect, because the detector's first run reports the whole time
		// since the process started as a pause.
		d.overstated = f.Kind == text.Paused && overlap < length-s.timers.Overstatement()
		lateOrSlow := f.Kind == text.Late || f.Kind == text.SlowDisk
		ranMeanwhile := lateOrSlow && s.Wrote(s.node, corrected.Span{From: d.began + threshold.PromptRead, To: s.last})
		switch {
		case ranMeanwhile:
		case len(s.witnesses) == 0 && CountsFromStart(s.Record, f):
		case f.Kind == text.Paused && GossipHeldUp(s.Record, s.node, d.began, loggedAt) != nil:
		case f.Kind == text.SlowDisk && f.Raw-s.gap.To >= threshold.ShortestDelay:
			// The disk sync finished well after the silence, so the disk really was slow. After a pause, the sync would
			// have finished as soon as the node resumed.
		case d.overstated && !mayBePause(f, overlap):
		case overlap < length*8/10 && overlap < s.hi.Sub(s.last)*8/10:
		default:
			all = append(all, d)
		}
	}
	return all
}

// ofDelays calls the given function for each delay of the given kinds that the node logged after the silence. It
// combines the evidence for a pause that those calls return.
func (s *silence) ofDelays(shows func(delay) sign, kinds ...text.Kind) (all sign) {
	for _, d := range s.delays {
		if slices.Contains(kinds, d.Kind) {
			found := shows(d)
			found.refs = []logfile.Ref{d.Ref}
			all = all.and(found)
		}
	}
	return all
}

// statedPauses finds the pauses that the node itself logged:
//
//	Not marking nodes down due to local pause of <length> > …
//	… GC in <length>ms. …
func (s *silence) statedPauses() sign { return s.ofDelays(s.statedPause, text.Paused) }

func (s *silence) statedPause(d delay) sign {
	found := sign{proof: byStatement, garbage: d.Statement.Reason == text.ReasonGarbage}
	lo := max(s.last, d.began)
	switch {
	case d.overstated: // The stated length is unreliable, so the pause may have begun at any time in the silence.
		found.doubt, found.start.guess = Idle, earliest
	case d.Statement.Reason != text.ReasonFailureDetector:
		// The length of a garbage collection is exact, but its line is written a little after it ends.
		found.start = window{lo: d.began.Add(-s.timers.GCReport), hi: lo, guess: d.began}
	default:
		hi := min(s.hi, d.began.Add(s.timers.Gossip))
		if hi < lo {
			hi = d.began.Add(s.timers.Overstatement())
		}
		found.start = window{lo: lo, hi: hi, guess: halfway}
	}
	return found
}

// lateTimers finds a pause from a timer that fired late:
//
//	RPC call timeout handler was delayed by <length> …
//	leader failed to send out heartbeat on time …
//
// In etcd a late heartbeat is not enough, because a slow disk causes one too. The pause is certain only if the peers
// noticed the node's absence, or were evidently paused as well.
func (s *silence) lateTimers() sign { return s.ofDelays(s.lateTimer, text.Late) }

func (s *silence) lateTimer(d delay) sign {
	found := sign{start: whenDue(d.Fact, d.began)}
	alone := len(s.Logged(s.node)) == 1
	switch {
	case s.Node(s.node).Profile.TimersNeedNoDisk || s.noticed():
		found.proof = byLateness
	case !wouldBeMissed(d.Fact): // The delay was too short for followers to notice.
	case !alone && !s.peersSilentSince(d.began): // Peers were active and did not miss the node.
	case s.allWouldHaveCampaigned(d.Fact):
		found.proof, found.whole = byLateness, true
	case alone || s.Roster.PeerHasWarningsOnly(s.node):
		found.proof, found.doubt = byLateness, SlowDisk
	default:
		found.proof, found.doubt = byLateness, Unnoticed
	}
	return found
}

// whenDue estimates when a pause began, from the time at which a late timer should have fired. The node was already
// paused by then. If the timer is periodic, the node was still running one period earlier.
func whenDue(f *timeline.Fact, due corrected.Time) window {
	w := window{hi: due, guess: latest}
	if f.Statement.Index > 0 {
		w.lo = due.Add(-int64(min(f.Statement.Index, threshold.MaxHeartbeatInterval)))
	}
	return w
}

// heldUpCalls finds a pause from an operation that was in progress throughout the silence:
//
//	Thread … stuck at … for <length>
//	slow fdatasync
//
// A slow sync proves a pause only if peers also missed the node, and its log shows that it was silent meanwhile.
func (s *silence) heldUpCalls() sign { return s.ofDelays(s.heldUpCall, text.Stuck, text.SlowDisk) }

func (s *silence) heldUpCall(d delay) sign {
	found := sign{start: window{lo: d.began, guess: earliest}}
	silenceIsLogged := s.gap.From >= s.Node(s.node).First
	if d.Kind == text.Stuck || s.noticed() && silenceIsLogged {
		found.proof = byLateness
	}
	if d.Statement.Reason == text.ReasonQueued { // The pause began just after the node queued the request.
		found.start.hi = d.began + threshold.WakeWindow
	}
	return found
}

// shortDelay uses a timer that was only slightly late to estimate when a pause began. It does not prove a pause.
func (s *silence) shortDelay() sign {
	var longest *timeline.Fact
	for _, f := range s.waking() {
		length := f.Statement.Length
		short := f.Kind == text.Late && text.MinGap <= length && length < threshold.ShortestDelay
		isLongest := longest == nil || length > longest.Statement.Length
		if short && isLongest {
			longest = f
		}
	}
	if longest == nil || len(s.delays) > 0 {
		return sign{}
	}
	return sign{start: whenDue(longest, s.Corrected(s.node, longest.Raw).Add(-longest.Statement.Length))}
}

var holdingGossip = evidence.Where(func(f *timeline.Fact) bool {
	assassinates := f.Kind == text.Note && f.Statement.Reason == text.ReasonForcedRemoval
	return f.OfGossip(text.ReasonGossipStarted) || assassinates
})

// GossipHeldUp returns a line which shows that a Cassandra node's gossip was suspended during [from, to], or nil. The
// failure detector mistakes suspended gossip for a pause of the whole process.
//
//	Starting gossip by operator request
//	Assassinating <peer> via gossip
func GossipHeldUp(r *evidence.Record, n roster.NodeIndex, from, to corrected.Time) *timeline.Fact {
	return r.Stated(n, holdingGossip).Within(from.Add(-r.Timers(n).Gossip), to).First()
}

// CountsFromStart reports whether a line of Cassandra's failure detector states the time since the logged start of its
// process. The detector's first run always does, however long the start took or the node was alone, so such a line
// is no evidence of a pause.
func CountsFromStart(r *evidence.Record, f *timeline.Fact) bool {
	start, startIsLogged := r.Start(f.Node, f.At)
	began := r.Corrected(f.Node, f.Raw).Add(-f.Statement.Length)
	if f.Statement.Reason != text.ReasonFailureDetector || !startIsLogged || began.Sub(start) >= detectorLoadTime {
		return false
	}
	mayHaveRunBefore := r.Own(f.Node).Within(start, began.Add(r.Timers(f.Node).Overstatement())).Find(takesPartInRing) != nil
	return !mayHaveRunBefore
}

// mayBePause reports whether a pause that Cassandra's failure detector logged may be real, although the node was silent
// for less than the stated length. The silence must last at least a minute and cover nine tenths of that length.
//
// Such a pause stays doubtful. A node that is alone in its ring logs nothing and does not run the detector, so it
// reports a false pause when a peer joins. One recording of DataStax Enterprise shows this after 49 minutes of silence.
func mayBePause(f *timeline.Fact, silent int64) bool {
	longEnough := silent >= threshold.StartupTime && silent >= f.Statement.Length*9/10
	return f.Statement.Reason == text.ReasonFailureDetector && longEnough
}

// heardNothing reports whether the node says, on resuming, that it has not heard from a peer for over a second:
//
//	Leader has been unable to successfully communicate with peer <peer> …
func (s *silence) heardNothing() bool {
	return slices.ContainsFunc(s.waking(), func(f *timeline.Fact) bool {
		longSilent := f.Kind == text.PeerSilent && f.Statement.Length >= threshold.ShortestPause
		return longSilent && f.At.Add(-f.Statement.Length) < s.hi-threshold.ShortestPause
	})
}

// campaignsOverdue reports whether the campaigns that the node starts right after its silence show that its election
// timers had stopped. They do if other nodes noticed the loss of the same leader much earlier, or if the node gives up
// on two different leaders at once.
func (s *silence) campaignsOverdue() bool {
	other := roster.None
	for _, f := range s.waking() {
		// Look at each leader only once, because the same server may lead thousands of the node's tablets.
		if f.Kind != text.Stands || f.Peer == roster.None || f.Peer == other {
			continue
		}
		// Two leaders rarely fail at the same instant, so campaigning against both also shows that the node's timers had
		// stopped.
		if other != roster.None || s.missedByOther(f.Peer, s.lo, s.hi-threshold.ShortestPause) {
			return true
		}
		other = f.Peer
	}
	return false
}

// missedRetryWarning reports whether a Kudu leader stopped repeating this warning for twice the usual interval:
//
//	… -> Peer <follower>: Couldn't send request to peer … Connection refused …
//
// That shows that the leader was not running. This evidence matters when one follower is dead, because the remaining
// follower cannot tell a paused leader from its own isolation.
func (s *silence) missedRetryWarning() bool {
	last := s.Stated(s.node, failingAtOnce).After(s.lo.Add(-s.timers.FailureRepeat)).Until(s.lo).Last()
	return last != nil && s.hi.Sub(last.At) >= 2*s.timers.FailureRepeat
}

var failingAtOnce = evidence.Where(func(f *timeline.Fact) bool {
	cannotConnect := f.Statement.Reason == text.ReasonCallRefused || f.Statement.Reason == text.ReasonNotConnected
	return evidence.CallFailed(f) && cannotConnect
})
