package pause

import (
	"cmp"
	"slices"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/election"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// untilKilled finds the processes of a node that stood still until they were killed: others who called them were not answered, and then all
// connections to them ended. It notes when those of any killed process did.
func (p *detector) untilKilled(n roster.NodeIndex) (all []Pause) {
	incarnations := p.roster.Nodes[n].Incarnations
	for i, l := range incarnations[:max(0, len(incarnations)-1)] { // the last one may have written more than is here
		if l.Stopped || l.ReportedOnly || l.Died != nil && l.End() == l.To {
			continue
		}
		lo, next := p.Corrected(n, l.To), p.Corrected(n, incarnations[i+1].From)
		start := window{lo, next, lo}
		killed, ok := p.killedAt(n, lo, next, &start)
		if l.Died != nil {
			p.deaths[timeline.Stamp{Node: n, Raw: l.To}] = p.Corrected(n, l.End())
		} else if ok { // its peers notice it some milliseconds later, and it led no longer than it lived
			p.deaths[timeline.Stamp{Node: n, Raw: l.To}] = max(lo, killed-threshold.WakeWindow)
		} else if gone := p.missedAt(n, lo, next); gone > lo {
			p.deaths[timeline.Stamp{Node: n, Raw: l.To}] = gone
		}
		if !ok || killed.Sub(lo) < threshold.ShortestPause || start.hi == next {
			continue
		}
		found := Pause{Node: n, first: l.To, last: l.To, To: killed, ToBound: threshold.WakeWindow, Evidence: report.BySilence, Killed: true}
		p.witnesses(n, lo, killed, &found, &start)
		found.begins(start)
		p.deaths[timeline.Stamp{Node: n, Raw: l.To}] = killed
		all = append(all, found)
	}
	return all
}

// killedAt returns when connections to a silent node ended, false if they did not, and narrows the window in which it fell silent by the calls that
// it had not answered.
func (p *detector) killedAt(n roster.NodeIndex, lo, next corrected.Time, start *window) (corrected.Time, bool) {
	timers := p.roster.Timeouts(n)
	for _, i := range p.about[n].since(lo) {
		f := &p.facts[i]
		switch {
		case f.At >= next:
			return 0, false
		case f.Kind == text.Unreachable && f.Statement.Reason == text.ReasonDialRefused: // so does a machine that has lost power and booted
			return 0, false
		case f.Kind == text.HangsUp, HangsUp(f):
			return f.At, true
		case f.Kind == text.Stands:
			start.hi = min(start.hi, f.At)
		case streamTimedOut(f):
			start.hi = min(start.hi, max(lo, f.At.Add(timers.StreamHeartbeat-timers.Stream)))
		case f.Kind != text.Unreachable:
		case p.callUnanswered(f):
			start.hi = min(start.hi, max(lo, f.At.Add(-timers.Negotiation)))
		case f.Statement.Reason == text.ReasonReplyTimeout:
			start.hi = min(start.hi, max(lo, f.At.Add(-max(f.Statement.Length, 0))))
		}
	}
	return 0, false
}

// missedAt returns when a silent node was gone whose machine refused a connection later, 0 if it did not. It cannot have been gone for longer than
// others let pass between two calls, or wait for a leader.
func (p *detector) missedAt(n roster.NodeIndex, lo, next corrected.Time) (gone corrected.Time) {
	refused := false
	for _, i := range p.about[n].since(lo) {
		f := &p.facts[i]
		if f.At >= next {
			break
		}
		refused = refused || f.Kind == text.Unreachable && f.Statement.Reason == text.ReasonCallRefused
		switch {
		case timeline.ShowsPeerRan(f):
			gone = 0
		case gone > 0 || !timeline.MissesPeer(f):
		case f.Kind == text.Stands:
			gone = f.At.Add(-p.roster.Timeouts(n).LeaderFailure)
		default:
			gone = f.At.Add(-p.roster.Timeouts(n).Heartbeat)
		}
	}
	if !refused {
		return 0
	}
	lost := p.lost[n]
	i, _ := slices.BinarySearchFunc(lost, lo+1, func(r election.Leadership, at corrected.Time) int { return cmp.Compare(r.To, at) })
	for _, r := range lost[i:] {
		if r.To >= next {
			break
		}
		if o, ok := p.successor(r, r.From, gone+threshold.WakeWindow); ok && o.From <= lo {
			return 0 // a leader with a successor hears of that at once, and writes it down
		} else if ok {
			gone = o.From - 1
		}
	}
	return gone
}

// HangsUp reports whether a member of etcd or a node of Cassandra says that a peer, or its machine, has ended a connection or refuses one.
func HangsUp(f *timeline.Fact) bool {
	return f.Kind == text.Unreachable && (f.Statement.Reason == text.ReasonConnectionEnded || f.Statement.Reason == text.ReasonDialRefused)
}
