package pause

import (
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// untilKilled finds the processes of a node that hung until they were killed. Peers first got no answers from such a
// process, and then saw its connections close:
//
//	lost TCP streaming connection with remote peer … i/o timeout
//	lost TCP streaming connection with remote peer … EOF
//
// It also records in found.Killed when each killed process ended, whether or not it hung first.
func (found *Result) untilKilled(r *evidence.Record, n roster.NodeIndex) (all []Pause) {
	for _, stop := range r.Stops(n) {
		l := stop.Process
		diedAtLastLine := l.Died != nil && l.End() == l.To
		// Only a process that was killed is of interest. The node's last process is skipped as well, because it may have
		// written more after its log was collected.
		if l.Stopped || l.ReportedOnly || diedAtLastLine || stop.Next == timeline.Forever {
			continue
		}
		s, last := newSilence(r, found, n, text.Gap{From: l.To, To: l.To}), timeline.Stamp{Node: n, Raw: l.To}
		s.lo, s.hi = s.last, stop.Next
		killed, silentBy, ok := s.killedAt()
		if l.Died != nil {
			found.Killed[last] = stop.Last
		} else if ok {
			// Peers notice a kill a little late. Date the kill slightly before their line, so that a dead process never
			// seems to be leading.
			found.Killed[last] = max(s.lo, killed-threshold.WakeWindow)
		} else if gone := max(s.missedAt(), r.RanUntil(n, &stop)); gone > s.lo {
			found.Killed[last] = gone
		}
		if !ok || killed.Sub(s.lo) < threshold.ShortestPause || silentBy == stop.Next || !r.Coverage(n).HasEnd(s.last) {
			continue
		}
		s.hi, found.Killed[last] = killed, killed
		s = *s.observed()
		hung := sign{proof: bySilence, start: window{lo: s.last, hi: silentBy, guess: earliest}}
		p := s.pause(hung.and(s.missedByPeers()))
		p.To, p.Killed = killed, true
		all = append(all, p)
	}
	return all
}

// killedAt dates the kill of the silent node's process by the first connection that a peer saw close. It also returns
// the time by which the process had stopped answering, which is earlier if the process hung before it was killed. It
// returns false if no closed connection dates the kill.
func (s *silence) killedAt() (killed, silentBy corrected.Time, ok bool) {
	silentBy = s.hi
	wasCutOff := map[roster.NodeIndex]bool{}
	for _, f := range s.About(s.node).After(s.lo).Before(s.hi) {
		var waited int64
		switch {
		case f.Kind == text.Unreachable && f.Statement.Reason == text.ReasonDialRefused, evidence.Refused(f):
			// The process was gone by now, so a connection that closes later does not date the kill. That happens to a
			// peer that was cut off. Nor does this line date it, because a machine that lost power and rebooted refuses
			// connections too.
			return 0, 0, false
		case f.Kind == text.HangsUp, evidence.HangsUp(f):
			// A peer that was cut off sees the connection close only when its network is back.
			return f.At, silentBy, !wasCutOff[f.Node]
		case s.MayBeCutOff(f):
			wasCutOff[f.Node] = true
			continue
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

// missedAt estimates when the silent node's process ended, from the first line in which a peer noticed its absence. A
// peer takes about one heartbeat interval or election timeout to notice. The result is evidence.Dawn if there is no
// estimate, for example because no refused connection confirms that the process was gone.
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
			// Another node was already leading when this leader wrote its last line. Had the process kept running, it
			// would have logged a step-down, so it must have ended at that line.
			return evidence.Dawn
		} else if next != nil {
			gone = next.From - 1
		}
	}
	return gone
}
