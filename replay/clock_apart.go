package replay

import (
	"cmp"
	"math"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/clock"
	"tabletop/replay/text"
)

// apart returns how far two moments may be from as long apart as they seem, each by the clock of a player: false if no
// messages went between the two clocks both ways. One clock says how long something took, whatever time it shows.
func (c *clockSet) apart(a int, at int64, b int, bt int64) (off int64, known bool) {
	off, known = c.clocksApart(a, at, b, bt)
	return off + c.blurs[instant{a, at}] + c.blurs[instant{b, bt}], known
}

// instant is a corrected time of a player.
type instant struct {
	node int
	at   int64
}

// blur takes down how much later what was written in whole seconds may have been written.
func (m *aligning) blur() {
	m.blurs = map[instant]int64{}
	for i := range m.facts {
		if f := &m.facts[i]; f.blur() > 0 {
			m.blurs[instant{f.node, f.at}] = f.blur()
			m.blurs[instant{f.node, m.corrected(f.node, f.raw)}] = f.blur() // where it was moved behind its cause
		}
	}
}

// clocksApart is apart as far as the clocks are to blame.
func (c *clockSet) clocksApart(a int, at int64, b int, bt int64) (off int64, known bool) {
	if a == b {
		return 0, true
	}
	if a == none || b == none {
		return 0, false
	}
	if c.cast.players[a].kind == trace.Client || c.cast.players[b].kind == trace.Client {
		return 0, false
	}
	x, y := c.fit.Lines[c.clock(a, at)], c.fit.Lines[c.clock(b, bt)]
	if x.Component < 0 || x.Component != y.Component {
		return 0, false
	}
	sum := c.off(a, at) + c.off(b, bt)
	if sum > 1e15 {
		return 0, false
	}
	return int64(math.Ceil(sum)), true
}

// factsApart is apart for two facts.
func (c *clockSet) factsApart(a, b *fact) (off int64, known bool) {
	return c.apart(a.node, a.at, b.node, b.at)
}

// between is the same, 0 where nothing is known: their clocks are then taken as they are.
func (c *clockSet) between(a, b *fact) (off int64) {
	if c.fit.Lines != nil {
		off, _ = c.clocksApart(a.node, a.at, b.node, b.at)
	}
	return off + a.blur() + b.blur()
}

// later writes how much later one node was than another, "about" where their clocks tell no more.
func (j *judging) later(early int, from int64, late int, to int64) string {
	off, known := j.apart(early, from, late, to)
	return check.Roughly(trace.Time(max(0, to-from)), trace.Time(off), known, false)
}

// off returns how far a corrected time of a player may be from that of the reference. Behind the last message it grows.
func (c *clockSet) off(player int, at int64) float64 {
	raw := c.stamp(player, at)
	r := c.clock(player, raw)
	if l := c.fit.Lines[r]; l.Evidence != clock.TwoSided {
		return math.Inf(1)
	}
	off := c.fit.Bound(r, raw)
	if c.trusted[c.fit.Lines[r].Component] {
		off += math.Abs(float64(c.fit.Correct(r, raw) - raw))
	}
	return off
}

// betweenEvents is apart for the events of a trace. That a process ran again may have been seen by another clock: by who
// refused what it sent.
// A history is by one clock, whoever its clients are.
func (j *judging) betweenEvents(t *trace.Trace, refs []ref) check.Clocks {
	return func(a, b trace.EventID) (trace.Time, bool) {
		x, y := &t.Events[a], &t.Events[b]
		if x.Node == 0 || y.Node == 0 {
			return 0, true
		}
		if l := refs[a].log; l >= 0 && l == refs[b].log && j.cast.logs[l].history != nil {
			return 0, true
		}
		from, to := j.origin+int64(x.At), j.origin+int64(y.At)
		by := int(x.Node) - 1
		if x.Kind == trace.Resume && x.Prov == trace.Inferred {
			by = j.awoken(by, from+1)
		}
		off, known := j.apart(by, from, int(y.Node)-1, to)
		return trace.Time(off), known
	}
}

// atWork returns the parts of a time in which a node is known to have run: of one without a log none, of others those in
// which it wrote, or was silent for a reason that is known. What others tell of it before its log begins does not show that.
func (j *judging) atWork(n trace.NodeID, from, to trace.Time) (parts []check.Span) {
	player := int(n) - 1
	p := &j.cast.players[player]
	if !p.spoken {
		return nil
	}
	by := func(raw int64) trace.Time { return trace.Time(j.corrected(player, raw) - j.origin) }
	awake := by(p.first)
	if p.seen != 0 {
		awake = trace.Time(p.seen-j.origin) - 1
	}
	from, to = max(from, awake), min(to, by(p.last)+1)
	first, _ := slices.BinarySearchFunc(p.unexplained, from, func(g text.Gap, at trace.Time) int { return cmp.Compare(by(g.To), at) })
	for _, g := range p.unexplained[first:] {
		if by(g.From) >= to {
			break
		}
		if from < by(g.From) {
			parts = append(parts, check.Span{From: from, To: by(g.From)})
		}
		from = max(from, by(g.To))
	}
	if from < to {
		parts = append(parts, check.Span{From: from, To: to})
	}
	return check.Joined(parts)
}

// awoken returns by whose clock a player was awake again at a time: its own, but if the first sign of it was a refusal.
func (j *judging) awoken(player int, at int64) int {
	if last, ok := j.awake[instant{player, at}]; ok && j.corrected(player, last) == at {
		return player
	}
	i, _ := slices.BinarySearchFunc(j.facts, at, func(f fact, at int64) int { return cmp.Compare(f.at, at) })
	for ; i < len(j.facts) && j.facts[i].at == at; i++ {
		if f := &j.facts[i]; f.what == text.RefusesOld && f.peer == player {
			return f.node
		}
	}
	return player
}
