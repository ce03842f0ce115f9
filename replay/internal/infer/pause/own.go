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

// How long after a silence a line may still tell of it. A failure detector is asked by one thread, which may wake seconds after others.
const toldWithin, statedWithin = 2_000_000, 5_000_000

// delay is a line in which the node says on waking that something took as long as most of the silence.
type delay struct {
	*timeline.Fact
	began corrected.Time // whatever time its clock was set to meanwhile
	// overstated says that it states a pause that began before the silence.
	overstated bool
}

// findDelays returns those of the silence.
func (s *silence) findDelays() (all []delay) {
	for _, f := range s.Stated(s.node, delayed).Within(s.hi, s.hi+statedWithin) {
		length, told := f.Statement.Length, s.Corrected(s.node, f.Raw)
		inTime := f.Raw <= s.gap.To+toldWithin || f.Statement.Reason == text.ReasonFailureDetector
		if f.Raw < s.gap.To || !inTime || length < threshold.ShortestDelay {
			continue
		}
		d := delay{Fact: f, began: told.Add(-length)}
		overlap := min(s.hi, told).Sub(max(s.last, d.began))
		// A stated pause is overstated by up to a round of gossip. One without the silence never was: Cassandra's
		// failure detector counts from the start of its process, and calls that a pause when it is first asked.
		d.overstated = f.Kind == text.Paused && overlap < length-s.timers.Overstatement()
		ranMeanwhile := (f.Kind == text.Late || f.Kind == text.SlowDisk) &&
			s.Wrote(s.node, corrected.Span{From: d.began + threshold.PromptRead, To: s.last})
		switch {
		case ranMeanwhile:
		case f.Kind == text.Paused && GossipHeldUp(s.Record, s.node, d.began, told) != nil:
		case f.Kind == text.SlowDisk && f.Raw-s.gap.To >= threshold.ShortestDelay: // one that a pause held up ends at once
		case d.overstated && !mayBePause(f, overlap):
		case overlap < length*8/10 && overlap < s.hi.Sub(s.last)*8/10:
		default:
			all = append(all, d)
		}
	}
	return all
}

// ofDelays takes together what the delays of some kinds show.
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

func (s *silence) statedPauses() sign { return s.ofDelays(s.statedPause, text.Paused) }

func (s *silence) statedPause(d delay) sign {
	found := sign{proof: byStatement, garbage: d.Statement.Reason == text.ReasonGarbage}
	lo := max(s.last, d.began)
	switch {
	case d.overstated: // it may have begun at any time of the silence
		found.doubt, found.start.guess = Idle, earliest
	case d.Statement.Reason != text.ReasonFailureDetector: // a collection's length is exact, and it is told somewhat later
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

func (s *silence) lateTimers() sign { return s.ofDelays(s.lateTimer, text.Late) }

func (s *silence) lateTimer(d delay) sign {
	found := sign{start: whenDue(d.Fact, d.began)}
	alone := len(s.Logged(s.node)) == 1
	switch {
	case s.Node(s.node).Profile.TimersNeedNoDisk || s.noticed():
		found.proof = byLateness
	case !wouldBeMissed(d.Fact) || !alone && !s.frozen(d.began):
	case s.allPatient(d.Fact):
		found.proof, found.whole = byLateness, true
	case alone || s.Roster.PeerHasWarningsOnly(s.node):
		found.proof, found.doubt = byLateness, SlowDisk
	default:
		found.proof, found.doubt = byLateness, Unnoticed
	}
	return found
}

// whenDue returns where a pause began by what was due at a moment at which the node slept already, and had been done
// once before.
func whenDue(f *timeline.Fact, due corrected.Time) window {
	w := window{hi: due, guess: latest}
	if f.Statement.Index > 0 {
		w.lo = due.Add(-int64(min(f.Statement.Index, threshold.MaxHeartbeatInterval)))
	}
	return w
}

func (s *silence) heldUpCalls() sign { return s.ofDelays(s.heldUpCall, text.Stuck, text.SlowDisk) }

func (s *silence) heldUpCall(d delay) sign {
	found := sign{start: window{lo: d.began, guess: earliest}}
	if d.Kind == text.Stuck || s.noticed() {
		found.proof = byLateness
	}
	if d.Statement.Reason == text.ReasonQueued { // the node was awake as it took the call in
		found.start.hi = d.began + threshold.WakeWindow
	}
	return found
}

func (s *silence) shortDelay() sign {
	var longest *timeline.Fact
	for _, f := range s.waking() {
		length := f.Statement.Length
		short := f.Kind == text.Late && text.MinGap <= length && length < threshold.ShortestDelay
		if short && (longest == nil || length > longest.Statement.Length) {
			longest = f
		}
	}
	if longest == nil || len(s.delays) > 0 {
		return sign{}
	}
	return sign{start: whenDue(longest, s.Corrected(s.node, longest.Raw).Add(-longest.Statement.Length))}
}

var holdingGossip = evidence.Where(func(f *timeline.Fact) bool {
	return f.OfGossip(text.ReasonGossipStarted) || f.Kind == text.Note && f.Statement.Reason == text.ReasonForcedRemoval
})

// GossipHeldUp returns the line which shows that only the gossip of a Cassandra node stood still in a time, nil if there is none. Its
// failure detector cannot tell that from a pause.
func GossipHeldUp(r *evidence.Record, n roster.NodeIndex, from, to corrected.Time) *timeline.Fact {
	return r.Stated(n, holdingGossip).Within(from.Add(-r.Timers(n).Gossip), to).First()
}

// mayBePause reports whether a node that counts a pause from before its silence may have stood still in it all the same: one
// that is alone in its ring has nothing to write, and nobody to ask its failure detector about until the next one joins. In a
// recording of DSE a node says so after 49 minutes of silence.
func mayBePause(f *timeline.Fact, silent int64) bool {
	return f.Statement.Reason == text.ReasonFailureDetector && silent >= threshold.StartupTime && silent >= f.Statement.Length*9/10
}

// heardNothing reports whether the node says that it had not heard a peer for most of the silence.
func (s *silence) heardNothing() bool {
	return nil != s.waking().Find(func(f *timeline.Fact) bool {
		return f.Kind == text.PeerSilent && f.Statement.Length >= threshold.ShortestPause && f.At.Add(-f.Statement.Length) < s.hi-threshold.ShortestPause
	})
}

// overdue reports whether the node misses a leader only when it breaks its silence whom others had missed long before: its timers have not
// run either.
func (s *silence) overdue() bool {
	other := roster.None
	for _, f := range s.waking() {
		if f.Kind != text.Stands || f.Peer == roster.None || f.Peer == other { // a server may have thousands of groups with one leader
			continue
		}
		if other != roster.None || s.missedByOther(f.Peer, s.lo, s.hi-threshold.ShortestPause) { // two leaders are not lost in one moment
			return true
		}
		other = f.Peer
	}
	return false
}

// owed reports whether a leader that could not connect to a follower wrote no more of it when it was due, in a silence twice as long:
// it did not run. Where that follower is gone only one is left to call the leader, and cannot show by itself that it was not cut off.
func (s *silence) owed() bool {
	last := s.Stated(s.node, failingAtOnce).After(s.lo.Add(-s.timers.FailureRepeat)).Until(s.lo).Last()
	return last != nil && s.hi.Sub(last.At) >= 2*s.timers.FailureRepeat
}

var failingAtOnce = evidence.Where(func(f *timeline.Fact) bool {
	return evidence.CallFailed(f) && (f.Statement.Reason == text.ReasonCallRefused || f.Statement.Reason == text.ReasonNotConnected)
})
