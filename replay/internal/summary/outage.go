package summary

import (
	"cmp"
	"fmt"
	"slices"
	"sort"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/report"
)

// outage is a time in which a group had no leader that ran, or a node was down or paused.
type outage struct {
	node, from string
	length     trace.Time
	words      string // its length, with how well that is known
	how        string // of a downtime: whether it began with a shutdown
	to         string // empty if it never ended
}

// forever is the length of what never ended.
const forever = 1 << 62

func byLength(a, b outage) int { return cmp.Compare(b.length, a.length) }

// noticeable is the shortest time without a leader that is told: a handover takes milliseconds.
const noticeable = 100_000

// change is a new leader, or the old one in a new term.
type change struct {
	old, next *report.Leader
	since     string // when the old one was lost
}

// findChanges follows the leaders of the group that matters most: the masters', or the only one. Tablets are left to the findings.
func (c *cluster) findChanges() {
	for _, d := range c.Downtimes {
		c.returns = append(c.returns, d.To)
	}
	for _, p := range c.Pauses {
		if p.To != nil {
			c.returns = append(c.returns, *p.To)
		}
	}
	slices.Sort(c.returns)
	for i := range c.Leaders {
		l := &c.Leaders[i]
		if check.OfGroup(l.Group) != "" {
			continue
		}
		if n := len(c.reigns); n > 0 && l.Term > c.reigns[n-1].Term && !c.calm(l.From) {
			k := change{c.reigns[n-1], l, l.From}
			if g := c.gap(k.old, l); l.FromKnown && g.length >= noticeable {
				c.gaps, k.since = append(c.gaps, g), g.from
			}
			c.changes = append(c.changes, k)
		}
		c.reigns = append(c.reigns, l)
	}
	c.gaps = c.withLostQuorums(c.gaps)
	slices.SortStableFunc(c.gaps, func(a, b outage) int { return cmp.Compare(a.from, b.from) })
}

// leaderless reports whether there was no leader at some moment of a time.
func (c *cluster) leaderless(from, to string) bool {
	i := sort.Search(len(c.gaps), func(i int) bool { return c.gaps[i].from > to })
	return i > 0 && c.gaps[i-1].to > from
}

// leaderAt returns the last node that had begun to lead before a moment, unless it is known to have stepped down.
func (c *cluster) leaderAt(at string) string {
	i := sort.Search(len(c.reigns), func(i int) bool { return c.reigns[i].From > at })
	if i == 0 || c.reigns[i-1].ToKnown && *c.reigns[i-1].To < at {
		return ""
	}
	return c.reigns[i-1].Node
}

// leaders says when there was no leader and when it changed, as far as the headline has not.
func (c *cluster) leaders(told *incident) {
	if len(c.gaps) > len(told.gaps) {
		subject := "There was "
		if len(c.reigns) > 0 && c.reigns[0].Group != "" {
			subject = "The masters had "
		}
		c.say(slices.MinFunc(c.gaps, byLength).from, subject+c.gapWords(c.gaps, true)+".", nil)
	}
	if len(c.changes) > len(told.changes) {
		var clauses []string
		for _, k := range c.changes[:min(len(c.changes), MaxLines)] {
			clauses = append(clauses, "from "+c.name(k.old.Node)+" to "+c.name(k.next.Node)+c.elected(k))
			if k.old.Node == k.next.Node {
				clauses[len(clauses)-1] = c.name(k.old.Node) + " was elected again" + c.elected(k)
			}
		}
		first := c.changes[0].next
		c.say(first.From, "The leader changed: "+few(append(clauses, make([]string, len(c.changes)-len(clauses))...), "change"), c.Lines[Moment{first.Node, first.From}])
	}
}

func (c *cluster) gapWords(gaps []outage, dated bool) string {
	longest := slices.MinFunc(gaps, byLength)
	words := "for " + longest.words
	if len(gaps) > 1 {
		words = fmt.Sprintf("%d times, the longest %s", len(gaps), words)
	}
	if dated {
		words += c.when("from", longest.from)
	}
	return "no running leader " + words
}

// withLostQuorums adds the times without a majority to the gaps between leaders, as there the same leader may go on afterwards.
func (c *cluster) withLostQuorums(gaps []outage) []outage {
	changes := len(gaps)
	for _, f := range c.Findings {
		if f.Kind != check.LostQuorum || f.Routine || c.calm(f.From) || check.OfGroup(f.Group) != "" {
			continue
		}
		lost := outage{from: f.From, to: f.To, length: between(f.From, f.To)}
		lost.words = "about " + trace.Duration(lost.length)
		i := sort.Search(changes, func(i int) bool { return gaps[i].to >= f.From })
		if i < changes && gaps[i].from <= f.To || lost.length < noticeable {
			continue
		}
		mayLead := false // only its own log would show that a leader whom nobody replaced has gone
		for _, l := range c.Leaders[:sort.Search(len(c.Leaders), func(i int) bool { return c.Leaders[i].From > f.From })] {
			if l.Group == f.Group {
				lost.node, mayLead = l.Node, l.To == nil && c.unlogged(l.Node)
			}
		}
		if !mayLead {
			gaps = append(gaps, lost)
		}
	}
	return gaps
}

// gap returns the time between two leaders. A leader whose end no line states was gone at the latest when others could not reach
// it, or campaigned. Where terms lie between of which nothing is known, another may have led.
func (c *cluster) gap(old, next *report.Leader) outage {
	from, known := next.From, "at least "
	earlier := func(at, words string) {
		if at > old.From && at < from {
			from, known = at, words
		}
	}
	if old.To != nil && old.ToKnown {
		earlier(*old.To, "")
	}
	for _, p := range c.Pauses[:sort.Search(len(c.Pauses), func(i int) bool { return c.Pauses[i].From >= next.From })] {
		if p.Node == old.Node && !p.Doubtful && (p.To == nil || *p.To > from || p.Killed) {
			earlier(p.From, "about ")
		}
	}
	campaigned := map[uint64]bool{next.Term: true}
	for _, e := range c.Elections[sort.Search(len(c.Elections), func(i int) bool { return c.Elections[i].At >= old.From }):] {
		if e.At > next.From {
			break
		}
		if e.Group == old.Group && e.Term > old.Term {
			if campaigned[e.Term] = true; !old.ToKnown && old.To != nil && e.At >= *old.Until() {
				earlier(e.At, "at least ")
			}
		}
	}
	for _, d := range c.Downtimes {
		if d.Node == old.Node && !old.ToKnown && d.AtLeastUS > 0 {
			earlier(d.From, "at least ")
		}
	}
	if uint64(len(campaigned)) < next.Term-old.Term {
		known = "up to "
	}
	length := between(from, next.From)
	return outage{node: old.Node, from: from, to: next.From, length: length, words: known + trace.Duration(length)}
}

// downtime says which nodes did not run, those first that never came back.
func (c *cluster) downtime() {
	var all []outage
	how, abrupt := map[bool]string{true: ", after a crash or kill", false: ", after an orderly shutdown"}, map[Moment]string{}
	for _, e := range c.Ends {
		if !c.calm(e.At) {
			all = append(all, outage{node: e.Node, from: e.At, length: forever, words: "good", how: how[e.Abrupt || e.LastWords != ""]})
		}
	}
	for _, n := range c.incidents {
		for _, id := range n.Cause.Nodes {
			if kind := n.Cause.Kind; kind == report.CauseCrash || kind == report.CauseShutdown {
				abrupt[Moment{id, n.Cause.Spans[0].To}] = how[kind == report.CauseCrash]
			}
		}
	}
	for _, d := range c.Downtimes {
		all = append(all, outage{d.Node, d.From, cmp.Or(d.AtLeastUS, d.AtMostUS), d.Length(), abrupt[Moment{d.Node, d.To}], d.To})
	}
	c.byNode("Down: ", all)
}

// pauses says which nodes stood still.
func (c *cluster) pauses() {
	var all []outage
	for _, p := range c.Pauses {
		o := outage{p.Node, p.From, forever, "the rest of the time", "", ""}
		if p.To != nil {
			o.to, o.length, o.words = *p.To, between(p.From, *p.To), p.Length()
		}
		if p.Doubtful {
			o.words += " (perhaps)"
		} else if p.Evidence != report.ByStatement {
			o.words += " (inferred)"
		}
		all = append(all, o)
	}
	c.byNode("Paused: ", all)
}

// byNode makes one line of outages: a clause for each node, with its longest one.
func (c *cluster) byNode(heading string, all []outage) {
	if len(all) == 0 {
		return
	}
	slices.SortStableFunc(all, byLength)
	times := map[string]int{}
	for _, o := range all {
		times[o.node]++
	}
	var clauses []string
	for _, o := range all {
		if n := times[o.node]; n == 1 {
			clauses = append(clauses, c.names[o.node]+" for "+o.words+c.when("from", o.from)+o.how)
		} else if n > 1 {
			clauses = append(clauses, fmt.Sprintf("%s %d times, the longest for %s%s", c.names[o.node], n, o.words, c.when("from", o.from)+o.how))
		}
		delete(times, o.node)
	}
	c.say(all[0].from, heading+few(clauses, "node"), c.Lines[Moment{all[0].node, all[0].from}])
}
