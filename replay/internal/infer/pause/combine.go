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

// proof is the kind of evidence for a pause. The values are ordered from the weakest to the strongest.
type proof uint8

const (
	noProof     proof = iota
	bySilence         // The node was silent when a running node would have logged something.
	byLateness        // The node logged that a timer or an operation was late.
	byStatement       // The node logged that it was paused.
)

var proofNames = [...]string{bySilence: report.BySilence, byLateness: report.ByLateness, byStatement: report.ByStatement}

// sign is the evidence for or against a pause that one rule found in a silence. The zero value means no evidence.
type sign struct {
	proof proof
	doubt Doubt
	start window
	refs  []logfile.Ref
	// ranUntil is the last time during the silence at which the node is known to have been running.
	ranUntil corrected.Time

	whole, garbage   bool
	unread, patience int64 // These become Pause.Unread and Pause.Patience.
}

// window is the range of times [lo, hi] in which a pause may have begun, along with a best guess. A field is 0 if it is
// unknown.
type window struct{ lo, hi, guess corrected.Time }

// A rule can use these values as window.guess, to say that a pause most likely began at the start, in the middle or at
// the end of the range of possible times.
const (
	earliest = evidence.Dawn
	halfway  = earliest + 1
	latest   = corrected.Time(timeline.Forever)
)

// intersect combines two estimates of when a pause began, keeping only the times that both allow. If both have a best
// guess, the argument's guess is used.
func (w window) intersect(other window) window {
	if other.lo != 0 {
		w.lo = max(cmp.Or(w.lo, earliest), other.lo)
	}
	if other.hi != 0 {
		w.hi = min(cmp.Or(w.hi, latest), other.hi)
	}
	w.guess = cmp.Or(other.guess, w.guess)
	return w
}

// likeliest returns the most likely start of the pause. That is the time in [w.lo, w.hi] that is closest to w.guess, or
// the middle of that range if w.guess is the special value halfway.
func (w window) likeliest() corrected.Time {
	if w.guess == halfway {
		return w.lo.Add(max(0, w.hi.Sub(w.lo)) / 2)
	}
	return max(w.lo, min(w.guess, w.hi))
}

// verdict is the combined evidence from all rules that have been applied to a silence.
type verdict = sign

func (v sign) certain() bool { return v.proof != noProof && v.doubt == Certain }

// The method "and" combines what two rules found out about one silence. The result keeps the stronger kind of proof, and
// the pause is certain if either rule was certain of it.
func (v sign) and(next sign) sign {
	firstProof := v.proof == noProof && next.proof != noProof
	if firstProof || next.certain() {
		v.doubt, v.unread, v.patience = next.doubt, next.unread, next.patience
	}
	if v.proof == byStatement && next.proof != byStatement {
		next.start.guess = 0
	}
	v.proof = max(v.proof, next.proof)
	v.start = v.start.intersect(next.start)
	v.refs = append(v.refs, next.refs...)
	v.whole, v.garbage = v.whole || next.whole, v.garbage || next.garbage
	return v
}

// judge applies the rules to a silence and returns the pause that they show, if any. It first collects the evidence for
// a pause, and then runs the checks that may refute or shorten it.
func (s *silence) judge(rules []Rule) (_ Pause, paused bool) {
	v := verdict{start: s.anywhere()}
	for i := range rules {
		rule := &rules[i]
		provenByOwnLines := v.certain() && v.proof > bySilence
		unnecessary := rule.lastResort && provenByOwnLines
		if rule.find == nil || unnecessary || !s.covered(rule) {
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
		v.start = v.start.intersect(found.start)
		if found.ranUntil > v.start.lo {
			if s.hi.Sub(found.ranUntil) < threshold.ShortestPause {
				return Pause{}, false
			}
			v.start.lo, v.start.hi = found.ranUntil, max(v.start.hi, found.ranUntil)
		}
	}
	return s.pause(v), true
}

// covered reports whether the node's logs are complete enough during the silence for a rule to be applied.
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

// anywhere returns the widest estimate of when a pause began, which is at any time during the silence.
func (s *silence) anywhere() window {
	return window{lo: s.last, hi: s.hi, guess: s.last.Add(s.hi.Sub(s.last) / 2)}
}

// pause builds the Pause from the combined evidence about the silence.
func (s *silence) pause(v verdict) Pause {
	p := Pause{
		Node: s.node, first: s.gap.From, last: s.gap.To, To: s.hi, ToBound: threshold.WakeWindow,
		Evidence: proofNames[v.proof], Doubt: v.doubt, Refs: v.refs,
		Whole: v.whole, Garbage: v.garbage, Unread: v.unread, Patience: v.patience,
	}
	// If the whole cluster was paused, the peers' complaints about this node do not confirm its pause. They complained
	// only because their own timers had expired when they resumed.
	if !v.whole {
		p.Witnesses = len(s.witnesses)
	}
	if f := s.About(s.node).After(max(s.last, s.hi-threshold.TooLate)).Before(s.hi).Find(refusesOld); f != nil {
		p.To = f.At // A peer received a message from the node before the node wrote its next line.
	}
	v.start.hi = max(v.start.lo, v.start.hi)
	p.From = v.start.likeliest()
	p.FromBound = max(p.From.Sub(v.start.lo), v.start.hi.Sub(p.From))
	p.Least = p.From == v.start.hi && p.FromBound >= threshold.TooLate
	return p
}
