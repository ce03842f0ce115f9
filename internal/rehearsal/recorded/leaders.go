package recorded

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/report"
)

// leadersOfReport reads the leaderships from the report, so that the recorded figures in a ticket agree with the
// report's summary.
func (c *reportReader) leadersOfReport() {
	highest := uint64(0)
	recreations := slices.DeleteFunc(slices.Clone(c.findings), func(f check.Finding) bool {
		return f.Kind != check.ClusterRecreated
	})
	for _, l := range c.reportedLeaders() {
		node := c.trace.Lookup(l.Node)
		if !slices.Contains(c.members, node) {
			continue
		}
		from := since(c.origin, l.From)
		// A cluster that was recreated counts its terms from the beginning again.
		for len(recreations) > 0 && recreations[0].From <= from {
			highest, recreations = 0, recreations[1:]
		}
		last := len(c.leaderships) - 1
		if last >= 0 && l.Term <= highest {
			continue
		}
		if last >= 0 {
			c.leaderships[last].until = min(c.leaderships[last].until, from)
		}
		highest = l.Term
		c.leaderships = append(c.leaderships, leadership{from: from, until: c.steppedDown(l), node: node, elected: l.FromKnown})
	}
}

// reportedLeaders returns the leaders of the cluster's members, ordered by time. The report's table omits a leader
// whose end is in doubt, so the nodes' states supply the terms that it lacks.
func (c *reportReader) reportedLeaders() []report.Leader {
	all := slices.DeleteFunc(slices.Clone(c.report.Leaders), func(l report.Leader) bool {
		return l.Cluster != c.cluster || l.Group != c.trace.Group(c.group)
	})
	states := c.report.StatesOf(c.cluster)
	if states == nil {
		return all
	}
	for _, n := range states.Nodes {
		for i, interval := range n.Intervals {
			leads := interval.State == report.StateLeading && interval.Term > 0 && !interval.Inferred
			isListed := func(l report.Leader) bool { return l.Term == interval.Term }
			if leads && !slices.ContainsFunc(all, isListed) {
				all = append(all, report.Leader{Node: n.Node, Term: interval.Term, From: interval.From, FromKnown: i > 0})
			}
		}
	}
	sorting.SortStableFunc(all, func(a, b report.Leader) int { return cmp.Compare(a.From, b.From) })
	return all
}

// steppedDown returns when a leader stepped down, or Never if no log line shows that. A leader's crash is not covered
// here, because it is a fault.
func (c *reportReader) steppedDown(l report.Leader) trace.Time {
	if l.To == nil || !l.ToKnown {
		return Never
	}
	return since(c.origin, *l.To)
}

// adoptOutages takes the recording's time without a leader from the outages that the report's chart and story show. If
// they show none, as when the only master was paused, the time that follows from the faults is kept.
func (c *reportReader) adoptOutages() {
	states := c.report.StatesOf(c.cluster)
	if states == nil {
		return
	}
	var sum trace.Time
	for _, o := range states.Outages {
		if o.Kind == chronicle.NoLeader || o.Kind == chronicle.NoMajority {
			sum += max(0, min(c.at(o.To), c.recorded.to)-max(c.at(o.From), c.recorded.from))
		}
	}
	c.Recording.Leaderless = cmp.Or(sum, c.Recording.Leaderless)
	loss, isSingle := Recording{Losses: c.report.Incidents[c.Number-1].Losses}.LossOfLeader()
	if isSingle && !loss.Open && loss.LeastUS == sum {
		c.Recording.Lasted = loss.Lasted
	}
}
