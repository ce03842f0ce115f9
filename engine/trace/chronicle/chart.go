package chronicle

import (
	"cmp"
	"fmt"
	"slices"
	"sort"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
)

// This file has the lanes of a chronicle's chart. The brief and the picture choose among them, and lay them out.

// Lane is a row of a chart. Its bars may overlap, and are in the order in which to draw them.
type Lane struct {
	Name string
	Node NodeRef // Node is 0 unless the lane is that of a node.
	// Blamed is true for a node that had one of the faults which the brief gives as the cause.
	Blamed bool
	Shared bool // Shared is true for a lane of several nodes, whose bars have the names of those nodes in their labels.
	Bars   []Bar
}

// Bar is a state that lasted for some time.
type Bar struct {
	Span
	Look Look
	// Short stands in for Label where that does not fit. It may be empty.
	Label, Short string
	Inferred     bool
	Leads        bool // Leads is true if the lane's node led during the bar, with or without a fault.
}

// Tone returns the tone of the bar's look.
func (b Bar) Tone() Tone { return b.Look.Style().Tone }

func barOf(look Look, during Span) Bar {
	return Bar{Span: during, Look: look, Label: look.Style().Meaning}
}

// lane cuts bars to the chronicle's time, and puts the more severe ones last.
func (c *Chronicle) lane(name string, bars []Bar) Lane {
	bars = slices.DeleteFunc(bars, func(b Bar) bool { return !b.Overlaps(0, c.End) })
	for i, b := range bars {
		bars[i].Span = Span{From: max(0, b.From), To: min(c.End+1, b.To)}
	}
	sorting.SortStableFunc(bars, func(a, b Bar) int { return cmp.Or(a.Look.Severity()-b.Look.Severity(), cmp.Compare(a.From, b.From)) })
	return Lane{Name: name, Bars: bars}
}

// ClientLane shows when requests waited, failed or got wrong answers.
func (c *Chronicle) ClientLane() Lane {
	var bars []Bar
	for _, o := range c.Outages {
		bar := barOf(Look(o.Kind), o.Span)
		if o.Kind == AnswersNoReads && o.To != Unended && o.ToBound == OrLater {
			bar.Label, bar.Short = bar.Label+", at least this long", bar.Label
		}
		if o.Kind == AnswersNoReads || o.Kind == FailedRequests || o.Kind == WrongAnswers {
			bars = append(bars, bar)
		}
	}
	return c.lane("clients", bars)
}

// ClusterLane shows the outages that hit every client.
func (c *Chronicle) ClusterLane() Lane {
	var bars []Bar
	for _, o := range c.Outages {
		if o.Kind.IsOfCluster() {
			bars = append(bars, barOf(Look(o.Kind), o.Span))
		}
	}
	if len(c.TabletServers()) > 0 {
		return c.lane("masters", bars)
	}
	return c.lane("cluster", bars)
}

// TabletLane shows the worst health of any tablet.
func (c *Chronicle) TabletLane() Lane {
	var bars []Bar
	for i, counts := range c.Tablets {
		bar := barOf(Look(UnderReplicated), Span{From: counts.From, To: Unended})
		if i+1 < len(c.Tablets) {
			bar.To = c.Tablets[i+1].From
		}
		if counts.Unavailable > 0 {
			bar = barOf(Look(Unavailable), bar.Span)
		}
		if counts.Suffer() {
			bars = Joined(bars, bar)
		}
	}
	return c.lane("tablets", bars)
}

// Joined appends a bar, or extends the last one if that says the same and touches it.
func Joined(bars []Bar, b Bar) []Bar {
	if last := len(bars) - 1; last >= 0 && bars[last].Label == b.Label && bars[last].From <= b.From && b.From <= bars[last].To {
		bars[last].To = max(bars[last].To, b.To)
		return bars
	}
	return append(bars, b)
}

// TableLanes returns up to most lanes, for the worst affected tables. If there are more tables, they share the last lane.
func (c *Chronicle) TableLanes(most int) (lanes []Lane) {
	byTable, unavailable := map[string][]Outage{}, map[string]int{}
	var names []string
	for _, o := range c.Outages {
		if !o.Kind.IsOfTablets() {
			continue
		}
		if byTable[o.Table] == nil {
			names = append(names, o.Table)
		}
		byTable[o.Table] = append(byTable[o.Table], o)
		if o.Kind == Unavailable {
			unavailable[o.Table] = max(unavailable[o.Table], o.Count)
		}
	}
	sorting.SortFunc(names, func(a, b string) int { return cmp.Or(unavailable[b]-unavailable[a], cmp.Compare(a, b)) })
	var rest []Bar
	for i, name := range names {
		var own []Bar
		for _, o := range byTable[name] {
			switch bar := barOf(Look(o.Kind), o.Span); {
			case i >= most-1 && len(names) > most:
				rest = append(rest, bar)
			case o.Total >= o.Count:
				bar.Label = fmt.Sprintf("%d of %d %s", o.Count, o.Total, bar.Label)
				own = append(own, bar)
			default:
				bar.Label = fmt.Sprintf("at least %d %s", o.Count, bar.Label)
				own = append(own, bar)
			}
		}
		if len(own) > 0 {
			lanes = append(lanes, c.lane(cmp.Or(name, "tablets"), own))
		}
	}
	return append(lanes, c.lane(fmt.Sprintf("%d more tables", len(names)-len(lanes)), rest))
}

// CopyLane shows when replicas were copied.
func (c *Chronicle) CopyLane() Lane {
	var bars []Bar
	for _, copied := range c.Copies {
		bars = append(bars, barOf(Copied, copied))
	}
	return c.lane("copies", bars)
}

// NodeLane shows when a node led, and what was wrong with it.
func (c *Chronicle) NodeLane(n NodeRef) Lane {
	node := c.Node(n)
	bars := c.leaderships(node)
	for i, p := range node.Periods {
		// The chart lacks the reason for such a start, which is usually that the logs begin.
		isEarlierStart := i == 0 && p.Condition == Starting && !node.Blamed
		if p.Condition.IsFault() && !isEarlierStart {
			bars = Joined(bars, barOfFault(p.Condition.Look(), node.spanOf(i), p.Inferred, p.Leads && p.Condition.TakesPart()))
		} else if p.BeforeRestart {
			bars = append(bars, barOfFault(NoLines, node.spanOf(i), false, false))
		}
	}
	for _, cut := range c.Cuts {
		if cut.A == n || cut.B == n {
			bars = node.whilePresent(bars, BadLink, cut.Span, cut.Inferred)
		}
	}
	for _, lost := range node.LostContact {
		bars = node.whilePresent(bars, LostContact, lost, false)
	}
	// The clients' lane does not say at which node requests wait. A fault in the node's own lane would.
	hasFault := slices.ContainsFunc(bars, func(b Bar) bool { return b.Tone() != Leading })
	for _, o := range c.Outages {
		if (o.Kind == KnowsNoLeader || o.Kind == AnswersNoReads && !hasFault) && slices.Contains(o.Nodes, n) {
			bars = append(bars, barOf(Look(o.Kind), o.Span))
		}
	}
	lane := c.lane(node.Name, bars)
	lane.Node, lane.Blamed = n, node.Blamed
	return lane
}

// whilePresent adds bars for a trouble of a node's links, during those parts of its time in which the node was not away.
func (n *Node) whilePresent(bars []Bar, look Look, trouble Span, inferred bool) []Bar {
	first := max(0, sort.Search(len(n.Periods), func(i int) bool { return n.Periods[i].From > trouble.From })-1)
	for i := first; i < len(n.Periods) && n.Periods[i].From < trouble.To; i++ {
		if during, p := n.spanOf(i), n.Periods[i]; !p.Condition.IsAway() {
			bars = Joined(bars, barOfFault(look, Span{From: max(during.From, trouble.From), To: min(during.To, trouble.To)}, inferred, p.Leads))
		}
	}
	return bars
}

// spanOf returns the time of a node's period.
func (n *Node) spanOf(i int) Span {
	if i+1 == len(n.Periods) {
		return Span{From: n.Periods[i].From, To: Unended}
	}
	return Span{From: n.Periods[i].From, To: n.Periods[i+1].From}
}

func barOfFault(look Look, during Span, inferred, leads bool) Bar {
	bar := barOf(look, during)
	bar.Short, bar.Inferred, bar.Leads = bar.Label, inferred && look != Look(UnknownFault), leads
	if bar.Leads {
		bar.Label = "leads, " + bar.Label
	}
	if bar.Inferred {
		bar.Label += " (inferred)"
	}
	return bar
}

// leaderships returns the bars for the times in which a node led. The logs of others show only that a node led, and not
// for how long. So a node without a log has a bar only if it replaced a leader that had not noticed that yet, since the
// chart would otherwise show that one as the only leader.
func (c *Chronicle) leaderships(node *Node) (bars []Bar) {
	const second = 1_000_000
	var starts []trace.Time
	for i, p := range node.Periods {
		during := node.spanOf(i)
		// A leader that was replaced during a pause steps down as it wakes. That moment would look like another term.
		wakesToStepDown := i > 0 && node.Periods[i-1].Condition == Paused && during.To-during.From < second
		if !p.Leads || !node.HasLog && !c.hasStaleLeader(p.From) || !p.Condition.TakesPart() || wakesToStepDown {
			continue
		}
		bar := barOf(Leads, during)
		bar.Label, bar.Leads = bar.Label+TermSuffix(" term ", p.Term), true
		if bars = Joined(bars, bar); i == 0 || !node.Periods[i-1].Leads {
			starts = append(starts, p.From)
		}
	}
	return c.outsideLeaderless(append(bars, c.briefLeaderships(starts)...))
}

// hasStaleLeader reports whether a node with a log still believes that it leads at some time, although it does not.
func (c *Chronicle) hasStaleLeader(at trace.Time) bool {
	now := c.Moment(at)
	return len(c.Where(func(n NodeRef) bool { return c.Node(n).HasLog && now.IsStale(n) })) > 0
}

// briefLeaderships returns bars for the times in which a node began to lead too often for a chart to show each change.
// Even the shortest bar is drawn, so nodes that took turns would otherwise all seem to lead at once.
func (c *Chronicle) briefLeaderships(starts []trace.Time) (bars []Bar) {
	const fewest = 3
	shortestVisibleTurn := c.End / 25
	for len(starts) > 0 {
		n := 1
		for n < len(starts) && starts[n]-starts[n-1] < shortestVisibleTurn {
			n++
		}
		if n >= fewest {
			bar := barOf(LeadsAtTimes, Span{From: starts[0], To: starts[n-1]})
			bar.Leads = true
			bars = append(bars, bar)
		}
		starts = starts[n:]
	}
	return bars
}

// outsideLeaderless removes the times without a leader from some bars. A node that only believes that it leads would seem
// to contradict the cluster's lane.
func (c *Chronicle) outsideLeaderless(bars []Bar) (kept []Bar) {
	for _, b := range bars {
		for _, o := range c.Outages {
			if o.Kind != NoLeader || o.FromBound == OrLater || !b.Overlaps(o.From, o.To-1) {
				continue
			}
			if before := b; b.From < o.From {
				before.To = o.From
				kept = append(kept, before)
			}
			b.From = min(b.To, o.To)
		}
		if b.From < b.To {
			kept = append(kept, b)
		}
	}
	return kept
}
