package pause

import (
	"cmp"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/coverage"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// proof is how a sign shows a pause, from the weakest.
type proof uint8

const (
	noProof proof = iota
	bySilence
	byLateness
	byStatement
)

var proofNames = [...]string{bySilence: report.BySilence, byLateness: report.ByLateness, byStatement: report.ByStatement}

// sign is what one rule found in a silence. The zero value says nothing.
type sign struct {
	proof proof
	doubt Doubt
	start window
	refs  []logfile.Ref
	// ranUntil is when the node was last seen to run within the silence.
	ranUntil corrected.Time

	whole, garbage   bool
	unread, patience int64 // see Pause
}

// window is where a pause began: from lo to hi, most likely at guess. Each is 0 where nothing tells.
type window struct{ lo, hi, guess corrected.Time }

// The guesses that a pause began as early or as late as it can have, or halfway between.
const (
	earliest = evidence.Dawn
	halfway  = earliest + 1
	latest   = corrected.Time(timeline.Forever)
)

// within returns the part of a window that lies in another one, with the other's guess if it has one.
func (w window) within(other window) window {
	if other.lo != 0 {
		w.lo = max(cmp.Or(w.lo, earliest), other.lo)
	}
	if other.hi != 0 {
		w.hi = min(cmp.Or(w.hi, latest), other.hi)
	}
	w.guess = cmp.Or(other.guess, w.guess)
	return w
}

// likeliest returns the guess of a window, within its bounds.
func (w window) likeliest() corrected.Time {
	if w.guess == halfway {
		return w.lo.Add(max(0, w.hi.Sub(w.lo)) / 2)
	}
	return max(w.lo, min(w.guess, w.hi))
}

// verdict is the signs of a silence taken together.
type verdict = sign

func (v sign) certain() bool { return v.proof != noProof && v.doubt == Certain }

// and returns two signs as one. The stronger proof counts, and a doubt stays unless one of them is beyond doubt.
func (v sign) and(next sign) sign {
	firstProof := v.proof == noProof && next.proof != noProof
	if firstProof || next.certain() {
		v.doubt, v.unread, v.patience = next.doubt, next.unread, next.patience
	}
	if v.proof == byStatement && next.proof != byStatement {
		next.start.guess = 0
	}
	v.proof = max(v.proof, next.proof)
	v.start = v.start.within(next.start)
	v.refs = append(v.refs, next.refs...)
	v.whole, v.garbage = v.whole || next.whole, v.garbage || next.garbage
	return v
}

// judge applies the rules to a silence, and returns the pause that they show.
func (s *silence) judge(rules []Rule) (_ Pause, paused bool) {
	v := verdict{start: s.anywhere()}
	for i := range rules {
		rule := &rules[i]
		if rule.find == nil || rule.lastResort && v.certain() && v.proof > bySilence || !s.covered(rule) {
			continue
		}
		found := rule.find(s)
		if rule.lastResort && v.proof != noProof && !found.certain() {
			continue
		}
		v = v.and(found)
	}
	if v.proof == noProof {
		return Pause{}, false
	}
	for i := range rules {
		if rules[i].check == nil {
			continue
		}
		found := rules[i].check(s, v)
		v.doubt = cmp.Or(v.doubt, found.doubt)
		v.start = v.start.within(found.start)
		if found.ranUntil > v.start.lo {
			if s.hi.Sub(found.ranUntil) < threshold.ShortestPause {
				return Pause{}, false
			}
			v.start.lo, v.start.hi = found.ranUntil, max(v.start.hi, found.ranUntil)
		}
	}
	return s.pause(v), true
}

// covered reports whether the node's logs have the lines that a rule needs.
func (s *silence) covered(rule *Rule) bool {
	c := s.Coverage(s.node)
	if rule.Needs == coverage.NoLines {
		return true
	}
	if s.gap.From < s.Node(s.node).First {
		return rule.atWaking && c.Level >= rule.Needs
	}
	return c.Has(rule.Needs, corrected.Span{From: s.last, To: s.hi})
}

// anywhere returns the window of a pause of which only the silence is known.
func (s *silence) anywhere() window {
	return window{lo: s.last, hi: s.hi, guess: s.last.Add(s.hi.Sub(s.last) / 2)}
}

// pause makes the pause of a verdict.
func (s *silence) pause(v verdict) Pause {
	p := Pause{
		Node: s.node, first: s.gap.From, last: s.gap.To, To: s.hi, ToBound: threshold.WakeWindow,
		Evidence: proofNames[v.proof], Doubt: v.doubt, Refs: v.refs,
		Whole: v.whole, Garbage: v.garbage, Unread: v.unread, Patience: v.patience,
	}
	if !v.whole { // those who woke with it have only read their own timers
		p.Witnesses = len(s.witnesses)
	}
	if f := s.About(s.node).After(max(s.last, s.hi-threshold.TooLate)).Before(s.hi).Find(refusesOld); f != nil {
		p.To = f.At // others saw it awake before its own next line
	}
	v.start.hi = max(v.start.lo, v.start.hi)
	p.From = v.start.likeliest()
	p.FromBound = max(p.From.Sub(v.start.lo), v.start.hi.Sub(p.From))
	p.Least = p.From == v.start.hi && p.FromBound >= threshold.TooLate
	return p
}
