package align

import (
	"cmp"
	"math"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/clock"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// Apart returns by how much the measured time between an event on node a and an event on node b may be wrong. That
// includes the uncertain offset between their clocks and the resolution of the timestamps. It returns false if the
// offset is unknown, because no messages link the two clocks in both directions.
func (c *Clocks) Apart(a roster.NodeIndex, at corrected.Time, b roster.NodeIndex, bt corrected.Time) (off int64, known bool) {
	off, known = c.clocksApart(a, at, b, bt)
	return off + c.Resolutions[timeline.Instant{Node: a, At: at}] + c.Resolutions[timeline.Instant{Node: b, At: bt}], known
}

// noteResolutions records, for each fact whose timestamp has whole seconds, how much later it may really have happened.
func (m *estimator) noteResolutions() {
	m.Resolutions = map[timeline.Instant]int64{}
	for i := range m.facts {
		if f := &m.facts[i]; f.Blur() > 0 {
			m.Resolutions[timeline.Instant{Node: f.Node, At: f.At}] = f.Blur()
			// The method repair may have changed the fact's time, so also record the resolution under the earlier time.
			m.Resolutions[timeline.Instant{Node: f.Node, At: m.Corrected(f.Node, f.Raw)}] = f.Blur()
		}
	}
}

// clocksApart returns the uncertainty of the offset between two nodes' clocks. Unlike Apart, it ignores the resolution
// of the timestamps.
func (c *Clocks) clocksApart(
	a roster.NodeIndex, at corrected.Time, b roster.NodeIndex, bt corrected.Time,
) (off int64, known bool) {
	if a == b {
		return 0, true
	}
	if a == roster.None || b == roster.None {
		return 0, false
	}
	if c.roster.Nodes[a].Kind == trace.Client || c.roster.Nodes[b].Kind == trace.Client {
		return 0, false
	}
	// The method Clock expects raw timestamps, but gets corrected times here. It can pick the wrong clock only for a
	// time close to a clock step.
	x, y := c.Fit.Lines[c.Clock(a, int64(at))], c.Fit.Lines[c.Clock(b, int64(bt))]
	if x.Component < 0 || x.Component != y.Component {
		return 0, false
	}
	sum := c.errorBound(a, at) + c.errorBound(b, bt)
	if sum > 1e15 {
		return 0, false
	}
	return int64(math.Ceil(sum)), true
}

// FactsApart returns by how much the measured time between two facts may be wrong, or false if that is unknown.
func (c *Clocks) FactsApart(a, b *timeline.Fact) (off int64, known bool) {
	return c.Apart(a.Node, a.At, b.Node, b.At)
}

// Between returns by how much the measured time between two facts may be wrong. If the offset between their clocks is
// unknown, it assumes that the clocks agree.
func (c *Clocks) Between(a, b *timeline.Fact) (off int64) {
	if c.Fit.Lines != nil {
		off, _ = c.clocksApart(a.Node, a.At, b.Node, b.At)
	}
	return off + a.Blur() + b.Blur()
}

// errorBound returns how far a node's corrected time may be from the reference clock. The bound grows after the last
// matched message, because clocks drift.
func (c *Clocks) errorBound(nodeIndex roster.NodeIndex, at corrected.Time) float64 {
	raw := c.rawStamp(nodeIndex, at)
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

// placeStep narrows down when one clock step happened. It looks for a gap in the node's timestamps, or a restart after
// such a gap, and ignores gaps below the given shortest length. See placeSteps for the reasoning.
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
	silentThroughout := len(holes) == 1 && holes[0].From == s.After && holes[0].To >= s.At
	switch {
	case len(holes) == 1 && s.JumpUS > 0, silentThroughout:
		c.Fit.Narrow(step, holes[0].From, holes[0].To)
	case len(started) == 1:
		c.Fit.Place(step, started[0])
	case len(holes) > 0 && s.JumpUS < 0:
		c.Fit.Place(step, slices.MaxFunc(holes, func(a, b text.Gap) int { return cmp.Compare(a.To-a.From, b.To-b.From) }).To)
	}
}

// resolution returns the unit of the coarsest timestamps in the logs, in microseconds. Cassandra, for example, logs
// whole milliseconds.
func (c *Clocks) resolution() int64 {
	for _, l := range c.roster.Logs {
		if l.Dialect != nil && !l.Sink.Exact && len(l.Statements) > 0 {
			return 1000
		}
	}
	return 1
}

// trustworthy reports, for each group of nodes that exchanged messages, whether their clocks can be left uncorrected.
// That is so if no message appears to arrive before it was sent. Messages whose two log lines were probably paired by
// mistake are ignored.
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

// Corrected converts a timestamp on a node's own clock to the time of the reference clock.
func (c *Clocks) Corrected(node roster.NodeIndex, raw int64) corrected.Time {
	r := c.Clock(node, raw)
	if c.Raw || r >= len(c.Fit.Lines) || c.Trusted[c.Fit.Lines[r].Component] {
		return corrected.Time(raw)
	}
	return corrected.Time(c.Fit.Correct(r, raw))
}

// HalfWidth returns the error bound of a corrected timestamp. The bound is 0 if the clock was not corrected or no
// message links it to other clocks. It returns false if the clock was stepped and nothing bounds the error.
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

// Clocks converts each node's timestamps to one common time, and says how uncertain the result is.
type Clocks struct {
	roster *roster.Roster
	Timing *Timing
	Fit    clock.Fit
	// Trusted says, for each group of clocks that messages connect, whether the group needs no correction. The key is
	// the group's component number in c.Fit.
	Trusted     map[int]bool
	Raw         bool      // Raw means that offsets are estimated, but timestamps are not corrected.
	Outliers    []Outlier // Outliers holds the pairs of lines that contradict the estimated clocks.
	Resolutions map[timeline.Instant]int64
}

// duration returns the corrected length of an interval between two of a node's timestamps.
func (c *Clocks) duration(n roster.NodeIndex, g text.Gap) int64 {
	return c.Corrected(n, g.To).Sub(c.Corrected(n, g.From))
}

// rawStamp is the inverse of Corrected: it returns what a node's clock showed at a corrected time. If the clock was
// stepped during a silence, the step is assumed to be at the end of that silence.
func (c *Clocks) rawStamp(n roster.NodeIndex, at corrected.Time) (raw int64) {
	raw, end := int64(at), int64(election.Never)
	if steps := c.Timing.steps[n]; len(steps) > 0 {
		raw = c.roster.Nodes[n].First
		i, _ := slices.BinarySearchFunc(steps, at+1, func(step int64, at corrected.Time) int {
			return cmp.Compare(c.Corrected(n, step), at)
		})
		if i > 0 {
			raw = steps[i-1]
		}
		if i < len(steps) {
			end = steps[i]
		}
	}
	for range 2 { // Clock drift is so small that two iterations are enough.
		raw = min(raw+at.Sub(c.Corrected(n, raw)), end-1)
	}
	return raw
}

// remeasureSilences updates each node's silences, which were first found from raw timestamps. A forward clock step
// makes a silence look longer than it was, and a backward step can hide a silence.
func (c *Clocks) remeasureSilences() {
	for n := range roster.ByNode(c.roster.Nodes) {
		p := &c.roster.Nodes[n]
		for _, at := range c.Timing.backSteps[n] {
			p.Silences = append(p.Silences, text.Gap{From: at - 1, To: at})
		}
		p.Silences = slices.DeleteFunc(p.Silences, func(g text.Gap) bool { return c.duration(n, g) < text.MinGap })
		sorting.SortFunc(p.Silences, ByEnd)
	}
	for _, s := range c.Fit.Steps {
		if hidesSilence(s) {
			p := &c.roster.Nodes[c.Timing.NodeOf[s.Node]]
			p.Unexplained = append(p.Unexplained, text.Gap{From: s.After, To: s.At})
		}
	}
}

// ByEnd orders intervals by their end, and then by their start.
func ByEnd(a, b text.Gap) int { return cmp.Or(cmp.Compare(a.To, b.To), cmp.Compare(a.From, b.From)) }

// hidesSilence reports whether a clock step hides a silence at an unknown position in the log. For example, if a clock
// was set back by 10 s and yet the timestamps never decrease, the node must have written nothing for at least 10 s.
func hidesSilence(s clock.Step) bool { return s.JumpUS < 0 && !s.Idle }

// MayHideSilence reports whether the node's clock was set back in a way that may hide a silence in the given interval.
func (c *Clocks) MayHideSilence(n roster.NodeIndex, from, to corrected.Time) bool {
	return slices.ContainsFunc(c.Fit.Steps, func(s clock.Step) bool {
		return hidesSilence(s) && c.Timing.NodeOf[s.Node] == n && c.Corrected(n, s.After) < to && c.Corrected(n, s.At) > from
	})
}
