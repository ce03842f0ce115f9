package pause

import (
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// untilKilled finds the processes of a node that stood still until they were killed: others who called them were not answered, and then all
// connections to them ended. It notes when those of any killed process did.
func (found *Result) untilKilled(r *evidence.Record, n roster.NodeIndex) (all []Pause) {
	for _, stop := range r.Stops(n) {
		l := stop.Process
		if l.Stopped || l.ReportedOnly || l.Died != nil && l.End() == l.To || stop.Next == timeline.Forever { // the last one may have written more than is here
			continue
		}
		s, last := newSilence(r, found, n, text.Gap{From: l.To, To: l.To}), timeline.Stamp{Node: n, Raw: l.To}
		s.lo, s.hi = s.last, stop.Next
		killed, silentBy, ok := s.killedAt()
		if l.Died != nil {
			found.Killed[last] = stop.Last
		} else if ok { // its peers notice it some milliseconds later, and it led no longer than it lived
			found.Killed[last] = max(s.lo, killed-threshold.WakeWindow)
		} else if gone := max(s.missedAt(), r.RanUntil(n, &stop)); gone > s.lo {
			found.Killed[last] = gone
		}
		if !ok || killed.Sub(s.lo) < threshold.ShortestPause || silentBy == stop.Next || !r.Coverage(n).HasEnd(s.last) {
			continue
		}
		s.hi, found.Killed[last] = killed, killed
		s = s.observed()
		hung := sign{proof: bySilence, start: window{lo: s.last, hi: silentBy, guess: earliest}}
		p := s.pause(hung.and(s.missedByPeers()))
		p.To, p.Killed = killed, true
		all = append(all, p)
	}
	return all
}

// killedAt returns when connections to the silent node ended, false if they did not, and since when it had not answered
// a call.
func (s *silence) killedAt() (killed, silentBy corrected.Time, ok bool) {
	silentBy = s.hi
	for _, f := range s.About(s.node).After(s.lo).Before(s.hi) {
		var waited int64
		switch {
		case f.Kind == text.Unreachable && f.Statement.Reason == text.ReasonDialRefused: // so does a machine that has lost power and booted
			return 0, 0, false
		case f.Kind == text.HangsUp, evidence.HangsUp(f):
			return f.At, silentBy, true
		case f.Kind == text.Stands:
		case streamTimedOut(f):
			waited = s.timers.Stream - s.timers.StreamHeartbeat
		case s.callUnanswered(f):
			waited = s.timers.Negotiation
		case f.Kind == text.Unreachable && f.Statement.Reason == text.ReasonReplyTimeout:
			waited = max(f.Statement.Length, 0)
		default:
			continue
		}
		silentBy = min(silentBy, max(s.lo, f.At.Add(-waited)))
	}
	return 0, 0, false
}

// missedAt returns when the silent node was gone, if its machine refused a connection later. It cannot have been gone for longer than others
// let pass between two calls, or wait for a leader.
func (s *silence) missedAt() corrected.Time {
	gone, refused := evidence.Dawn, false
	for _, f := range s.About(s.node).After(s.lo).Before(s.hi) {
		refused = refused || evidence.Refused(f)
		switch {
		case timeline.ShowsPeerRan(f):
			gone = evidence.Dawn
		case gone != evidence.Dawn || !timeline.MissesPeer(f):
		case f.Kind == text.Stands:
			gone = f.At.Add(-s.timers.LeaderFailure)
		default:
			gone = f.At.Add(-s.timers.Heartbeat)
		}
	}
	if !refused {
		return evidence.Dawn
	}
	for _, l := range s.Lost(s.node, s.lo+1, s.hi-1) {
		if next := successor(s.Record, l, l.From, gone+threshold.WakeWindow); next != nil && next.From <= s.lo {
			return evidence.Dawn // a leader with a successor hears of that at once, and writes it down
		} else if next != nil {
			gone = next.From - 1
		}
	}
	return gone
}
