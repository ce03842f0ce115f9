package align

import (
	"cmp"
	"math"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/clock"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// Apart returns how far two moments may be from as long apart as they seem, each by the clock of a node: false if no
// messages went between the two clocks both ways. One clock says how long something took, whatever time it shows.
func (c *Clocks) Apart(a roster.NodeIndex, at corrected.Time, b roster.NodeIndex, bt corrected.Time) (off int64, known bool) {
	off, known = c.clocksApart(a, at, b, bt)
	return off + c.Resolutions[timeline.Instant{Node: a, At: at}] + c.Resolutions[timeline.Instant{Node: b, At: bt}], known
}

// noteResolutions takes down how much later what was written in whole seconds may have been written.
func (m *estimator) noteResolutions() {
	m.Resolutions = map[timeline.Instant]int64{}
	for i := range m.facts {
		if f := &m.facts[i]; f.Blur() > 0 {
			m.Resolutions[timeline.Instant{Node: f.Node, At: f.At}] = f.Blur()
			m.Resolutions[timeline.Instant{Node: f.Node, At: m.Corrected(f.Node, f.Raw)}] = f.Blur() // where it was moved behind its cause
		}
	}
}

// clocksApart is apart as far as the clocks are to blame.
func (c *Clocks) clocksApart(a roster.NodeIndex, at corrected.Time, b roster.NodeIndex, bt corrected.Time) (off int64, known bool) {
	if a == b {
		return 0, true
	}
	if a == roster.None || b == roster.None {
		return 0, false
	}
	if c.roster.Nodes[a].Kind == trace.Client || c.roster.Nodes[b].Kind == trace.Client {
		return 0, false
	}
	x, y := c.Fit.Lines[c.Clock(a, int64(at))], c.Fit.Lines[c.Clock(b, int64(bt))] // not the stamps, which matters only within an offset of a step
	if x.Component < 0 || x.Component != y.Component {
		return 0, false
	}
	sum := c.off(a, at) + c.off(b, bt)
	if sum > 1e15 {
		return 0, false
	}
	return int64(math.Ceil(sum)), true
}

// FactsApart is apart for two facts.
func (c *Clocks) FactsApart(a, b *timeline.Fact) (off int64, known bool) {
	return c.Apart(a.Node, a.At, b.Node, b.At)
}

// Between is the same, 0 where nothing is known: their clocks are then taken as they are.
func (c *Clocks) Between(a, b *timeline.Fact) (off int64) {
	if c.Fit.Lines != nil {
		off, _ = c.clocksApart(a.Node, a.At, b.Node, b.At)
	}
	return off + a.Blur() + b.Blur()
}

// off returns how far a corrected time of a node may be from that of the reference. Behind the last message it grows.
func (c *Clocks) off(nodeIndex roster.NodeIndex, at corrected.Time) float64 {
	raw := c.stamp(nodeIndex, at)
	r := c.Clock(nodeIndex, raw)
	if l := c.Fit.Lines[r]; l.Evidence != clock.TwoSided {
		return math.Inf(1)
	}
	off := c.Fit.Bound(r, raw)
	if c.Trusted[c.Fit.Lines[r].Component] {
		off += math.Abs(float64(c.Fit.Correct(r, raw) - raw))
	}
	return off
}

// placeStep finds when a node's clock was set, by silences of a length at least, and by when its processes began.
func (c *Clocks) placeStep(step int, p *roster.Node, starts []int64, shortest float64) {
	s := c.Fit.Steps[step]
	var holes []text.Gap
	for _, g := range p.Silences {
		if g.From >= s.After && g.To <= s.At+AcceptDelay && float64(g.To-g.From) >= shortest {
			holes = append(holes, g)
		}
	}
	var started []int64
	for _, at := range starts {
		if at > s.After && at <= s.At+AcceptDelay && float64(at-p.LastLineBefore(at)) >= shortest {
			started = append(started, at)
		}
	}
	switch {
	case len(holes) == 1 && (s.JumpUS > 0 || holes[0].From == s.After && holes[0].To >= s.At):
		c.Fit.Narrow(step, holes[0].From, holes[0].To)
	case len(started) == 1:
		c.Fit.Place(step, started[0])
	case len(holes) > 0 && s.JumpUS < 0:
		c.Fit.Place(step, slices.MaxFunc(holes, func(a, b text.Gap) int { return cmp.Compare(a.To-a.From, b.To-b.From) }).To)
	}
}

// resolution is the unit of the coarsest stamps, in microseconds: Cassandra's are cut to milliseconds.
func (c *Clocks) resolution() int64 {
	for _, l := range c.roster.Logs {
		if l.Dialect != nil && !l.Sink.Exact && len(l.Statements) > 0 {
			return 1000
		}
	}
	return 1
}

// trustworthy returns for each component of the fit whether its clocks contradict no message as they stand: then there is
// no reason to change them.
func (c *Clocks) trustworthy(messages []clock.Edge) map[int]bool {
	ok := map[int]bool{}
	for _, l := range c.Fit.Lines {
		ok[l.Component] = true
	}
	for i, e := range messages {
		if e.Received < e.Sent && !slices.Contains(c.Fit.Suspects, i) {
			ok[c.Fit.Lines[e.From].Component] = false
		}
	}
	return ok
}

// Corrected turns a stamp of a node into the time of the reference.
func (c *Clocks) Corrected(node roster.NodeIndex, raw int64) corrected.Time {
	r := c.Clock(node, raw)
	if c.Raw || r >= len(c.Fit.Lines) || c.Trusted[c.Fit.Lines[r].Component] {
		return corrected.Time(raw)
	}
	return corrected.Time(c.Fit.Correct(r, raw))
}

// HalfWidth returns how far off the corrected time of a stamp may be: 0 where nothing was corrected, or nothing binds the
// node's clock to others. It is false for a clock that was set, and that nothing binds to what it showed before.
func (c *Clocks) HalfWidth(node roster.NodeIndex, raw int64) (off int64, known bool) {
	r := c.Clock(node, raw)
	b := c.Fit.Bound(r, raw)
	switch bound := !math.IsInf(b, 0) && !math.IsNaN(b); {
	case !bound:
		return 0, len(c.Timing.steps[node]) == 0
	case c.Trusted[c.Fit.Lines[r].Component]:
		return 0, true
	}
	return int64(math.Ceil(b)), true
}

// Clocks is what is known of the nodes' clocks: how to correct a stamp, and how sure the result is.
type Clocks struct {
	roster      *roster.Roster
	Timing      *Timing
	Fit         clock.Fit
	Trusted     map[int]bool // components of fit whose clocks need no correction
	Raw         bool         // the clocks are judged, and left as they stand
	Outliers    []Outlier    // lines that the clocks could not explain
	Resolutions map[timeline.Instant]int64
}

// lasted returns how long a time lasted of which a node's stamps tell.
func (c *Clocks) lasted(n roster.NodeIndex, g text.Gap) int64 {
	return c.Corrected(n, g.To).Sub(c.Corrected(n, g.From))
}

// stamp returns what a node's clock showed at a corrected time. Where it was set in a silence, that was at the end of it.
func (c *Clocks) stamp(n roster.NodeIndex, at corrected.Time) (raw int64) {
	raw, end := int64(at), int64(election.Never)
	if steps := c.Timing.steps[n]; len(steps) > 0 {
		raw = c.roster.Nodes[n].First
		i, _ := slices.BinarySearchFunc(steps, at+1, func(step int64, at corrected.Time) int { return cmp.Compare(c.Corrected(n, step), at) })
		if i > 0 {
			raw = steps[i-1]
		}
		if i < len(steps) {
			end = steps[i]
		}
	}
	for range 2 { // a drift moves the stamp that belongs to a time by next to nothing the second time
		raw = min(raw+at.Sub(c.Corrected(n, raw)), end-1)
	}
	return raw
}

// remeasure takes silences, which were found between stamps, by the clocks as they are known now: one that was set forward in
// a silence made it look longer, and one that was set back hid it.
func (c *Clocks) remeasure() {
	for n := range roster.ByNode(c.roster.Nodes) {
		p := &c.roster.Nodes[n]
		for _, at := range c.Timing.set[n] {
			p.Silences = append(p.Silences, text.Gap{From: at - 1, To: at})
		}
		p.Silences = slices.DeleteFunc(p.Silences, func(g text.Gap) bool { return c.lasted(n, g) < text.MinGap })
		slices.SortFunc(p.Silences, ByEnd)
	}
	for _, s := range c.Fit.Steps {
		if hides(s) {
			p := &c.roster.Nodes[c.Timing.NodeOf[s.Node]]
			p.Unexplained = append(p.Unexplained, text.Gap{From: s.After, To: s.At})
		}
	}
}

func ByEnd(a, b text.Gap) int { return cmp.Or(cmp.Compare(a.To, b.To), cmp.Compare(a.From, b.From)) }

// hides reports whether a clock was set back in a time in which its node wrote: it was silent there for as long as the clock was
// set back, at least, and nothing tells where.
func hides(s clock.Step) bool { return s.JumpUS < 0 && !s.Idle }

// MayHideSilence reports whether a node may have been silent within a time, without its stamps showing it.
func (c *Clocks) MayHideSilence(n roster.NodeIndex, from, to corrected.Time) bool {
	return slices.ContainsFunc(c.Fit.Steps, func(s clock.Step) bool {
		return hides(s) && c.Timing.NodeOf[s.Node] == n && c.Corrected(n, s.After) < to && c.Corrected(n, s.At) > from
	})
}
