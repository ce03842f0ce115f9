package recorded

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/report"
)

// leadersOfReport reads the leaderships from the report's table of leaders, so that the recorded figures in a ticket
// agree with the report's summary.
func (c *reportReader) leadersOfReport() {
	highest := uint64(0)
	recreations := slices.DeleteFunc(slices.Clone(c.findings), func(f check.Finding) bool {
		return f.Kind != check.ClusterRecreated
	})
	for _, l := range c.report.Leaders {
		node := c.trace.Lookup(l.Node)
		if l.Cluster != c.cluster || l.Group != c.trace.Group(c.group) || !slices.Contains(c.members, node) {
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

// steppedDown returns when a leader stepped down, or Never if no log line shows that. A leader's crash is not covered
// here, because it is a fault.
func (c *reportReader) steppedDown(l report.Leader) trace.Time {
	if l.To == nil || !l.ToKnown {
		return Never
	}
	return since(c.origin, *l.To)
}
