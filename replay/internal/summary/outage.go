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
	state      string // of a node: "paused" or "down"
	to         string // empty if it never ended
}

// forever is the length of what never ended.
const forever = 1 << 62

func byLength(a, b outage) int { return cmp.Compare(b.length, a.length) }

// noticeable is the shortest time without a leader that is told: a handover takes milliseconds.
const noticeable = 100_000

// leaderless says when the group that matters most had no leader: the masters', or the only one. Tablets are left to the findings.
func (c *cluster) leaderless() {
	var gaps []outage
	var before *report.Leader
	for i := range c.Leaders {
		l := &c.Leaders[i]
		if check.OfGroup(l.Group) != "" {
			continue
		}
		if before != nil && l.FromKnown && l.Term > before.Term {
			if g := c.gap(before, l); g.length >= noticeable {
				gaps = append(gaps, g)
			}
		}
		before = l
	}
	if gaps = c.withLostQuorums(gaps); len(gaps) == 0 {
		return
	}
	c.gaps = gaps
	subject := "There was"
	if before != nil && before.Group != "" {
		subject = "The masters had"
	}
	longest := slices.MinFunc(gaps, byLength)
	text := subject + " no running leader for " + longest.words + c.when("from", longest.from) + "."
	if len(gaps) > 1 {
		text = fmt.Sprintf("%s no running leader %d times, the longest for %s%s.", subject, len(gaps), longest.words, c.when("from", longest.from))
	}
	c.say(longest.from, text, nil)
}

// withLostQuorums adds the times without a majority to the gaps between leaders, as there the same leader may go on afterwards.
func (c *cluster) withLostQuorums(gaps []outage) []outage {
	changes := len(gaps)
	for _, f := range c.Findings {
		if f.Kind != check.LostQuorum || f.Routine || check.OfGroup(f.Group) != "" {
			continue
		}
		lost := outage{from: f.From, to: f.To, length: between(f.From, f.To)}
		lost.words = "about " + trace.Duration(lost.length)
		i := sort.Search(changes, func(i int) bool { return gaps[i].to >= f.From })
		if i < changes && gaps[i].from <= f.To || lost.length < noticeable {
			continue
		}
		for _, l := range c.Leaders[:sort.Search(len(c.Leaders), func(i int) bool { return c.Leaders[i].From > f.From })] {
			if l.Group == f.Group {
				lost.node = l.Node
			}
		}
		gaps = append(gaps, lost)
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
	for _, e := range c.Ends {
		all = append(all, outage{node: e.Node, from: e.At, length: forever, words: "good", state: "down"})
	}
	for _, d := range c.Downtimes {
		all = append(all, outage{d.Node, d.From, cmp.Or(d.AtLeastUS, d.AtMostUS), d.Length(), "down", d.To})
	}
	c.byNode("Down: ", all)
}

// pauses says which nodes stood still.
func (c *cluster) pauses() {
	var all []outage
	for _, p := range c.Pauses {
		o := outage{p.Node, p.From, forever, "the rest of the time", "paused", ""}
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
	c.outages = append(c.outages, all...)
	times := map[string]int{}
	for _, o := range all {
		times[o.node]++
	}
	var clauses []string
	for _, o := range all {
		if n := times[o.node]; n == 1 {
			clauses = append(clauses, c.names[o.node]+" for "+o.words+c.when("from", o.from))
		} else if n > 1 {
			clauses = append(clauses, fmt.Sprintf("%s %d times, the longest for %s%s", c.names[o.node], n, o.words, c.when("from", o.from)))
		}
		delete(times, o.node)
	}
	c.say(all[0].from, heading+few(clauses, "node"), nil)
}
