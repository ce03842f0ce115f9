package replay

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// untilKilled finds the processes of a node that stood still until they were killed: others who called them were not answered, and then all
// connections to them ended. It notes when those of any killed process did.
func (p *pausing) untilKilled(n int) (all []pause) {
	lives := p.cast.players[n].lives
	for i, l := range lives[:max(0, len(lives)-1)] { // the last one may have written more than is here
		if l.stopped || l.unheard || l.died != nil {
			continue
		}
		lo, next := p.corrected(n, l.to), p.corrected(n, lives[i+1].from)
		start := window{lo, next, lo}
		killed, ok := p.killedAt(n, lo, next, &start)
		if ok { // its peers notice it some milliseconds later, and it led no longer than it lived
			p.deaths[instant{n, l.to}] = max(lo, killed-wakes)
		} else if gone := p.missedAt(n, lo, next); gone > lo {
			p.deaths[instant{n, l.to}] = gone
		}
		if !ok || killed-lo < shortestPause || start.hi == next {
			continue
		}
		found := pause{node: n, first: l.to, last: l.to, to: killed, toBound: wakes, evidence: report.BySilence, killed: true}
		p.witnesses(n, lo, killed, &found, &start)
		found.begins(start)
		p.deaths[instant{n, l.to}] = killed
		all = append(all, found)
	}
	return all
}

// killedAt returns when connections to a silent node ended, false if they did not, and narrows the window in which it fell silent by the calls that
// it had not answered.
func (p *pausing) killedAt(n int, lo, next int64, start *window) (int64, bool) {
	for _, i := range p.since(p.about[n], lo) {
		f := &p.facts[i]
		switch {
		case f.at >= next:
			return 0, false
		case f.what == text.Unreachable && strings.HasSuffix(f.st.Text, "connection refused"): // so does a machine that has lost power and booted
			return 0, false
		case f.what == text.HangsUp, f.hangsUp():
			return f.at, true
		case f.what == text.Stands:
			start.hi = min(start.hi, f.at)
		case f.timedOut():
			start.hi = min(start.hi, max(lo, f.at-streamTimeout+streamBeats))
		case f.what != text.Unreachable:
		case f.unanswered():
			start.hi = min(start.hi, max(lo, f.at-negotiates))
		case f.st.Text == text.Unreplied:
			start.hi = min(start.hi, max(lo, f.at-max(f.st.Length, 0)))
		}
	}
	return 0, false
}

// missedAt returns when a silent node was gone whose machine refused a connection later, 0 if it did not. It cannot have been gone for longer than
// others let pass between two calls, or wait for a leader.
func (p *pausing) missedAt(n int, lo, next int64) (gone int64) {
	refused := false
	for _, i := range p.since(p.about[n], lo) {
		f := &p.facts[i]
		if f.at >= next {
			break
		}
		refused = refused || f.what == text.Unreachable && f.st.Text == text.Refused
		switch {
		case cameFrom(f):
			gone = 0
		case gone > 0 || !missedBy(f):
		case f.what == text.Stands:
			gone = f.at - detects
		default:
			gone = f.at - twoBeats/2
		}
	}
	if !refused {
		return 0
	}
	lost := p.lost[n]
	i, _ := slices.BinarySearchFunc(lost, lo+1, func(r reign, at int64) int { return cmp.Compare(r.to, at) })
	for _, r := range lost[i:] {
		if r.to >= next {
			break
		}
		if o, ok := p.successor(r, r.from, gone+wakes); ok && o.from <= lo {
			return 0 // a leader with a successor hears of that at once, and writes it down
		} else if ok {
			gone = o.from - 1
		}
	}
	return gone
}

// dieAt puts the crashes of processes, which were taken to have come with their last lines, where they were killed.
func dieAt(facts []fact, killed map[instant]int64) {
	for i := range facts {
		f := &facts[i]
		if at, ok := killed[instant{f.node, f.raw}]; ok && f.infer == trace.Crash {
			f.at = max(f.at, at)
		}
	}
}

// hangsUp reports whether a member of etcd or a node of Cassandra says that a peer, or its machine, has ended a connection or refuses one.
func (f *fact) hangsUp() bool {
	return f.what == text.Unreachable && (strings.HasSuffix(strings.TrimSuffix(f.st.Text, ")"), "EOF") ||
		strings.HasSuffix(f.st.Text, "connection reset by peer") || strings.HasSuffix(f.st.Text, "connection refused") || f.st.Text == "channel closed")
}
