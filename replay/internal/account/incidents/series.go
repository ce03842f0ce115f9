package incidents

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
)

// This file keeps a fault from being blamed for failures that began before it, or that outlasted it by far.

// backlogTime is how long a node may go on reporting failed requests after a brief fault, in microseconds. Reports that
// are closer together than this belong to one series.
const backlogTime = 30_000_000

// reporter identifies the periodic reports of one kind that one node makes.
type reporter struct {
	node roster.NodeIndex
	kind claim.Kind
}

// seriesOf returns the time of the unbroken series of reports to which a finding belongs. A pause splits such a series
// into several findings.
func (c *cluster) seriesOf(finding int) corrected.Span {
	says := &c.Findings[finding].Claim
	key := reporter{says.Nodes[0], says.Kind}
	if c.series == nil {
		c.series = map[reporter][]corrected.Span{}
	}
	if c.series[key] == nil {
		var all []corrected.Span
		for _, i := range c.findings {
			if other := &c.Findings[i].Claim; other.Kind == key.kind && other.Nodes[0] == key.node {
				all = append(all, corrected.Span{From: other.From(), To: other.To()})
			}
		}
		c.series[key] = joined(all, backlogTime)
	}
	all := c.series[key]
	i, _ := slices.BinarySearchFunc(all, says.From(), func(s corrected.Span, at corrected.Time) int { return cmp.Compare(s.To, at) })
	return all[i]
}

// accountsFor reports whether an incident's faults can explain a whole series of reports. One must have begun by the
// first report, and the series may outlast each fault only by that fault's own length, or by backlogTime.
func (n *Incident) accountsFor(series corrected.Span) bool {
	if n.Cause.Kind == claim.Unrecognised {
		return true
	}
	var reach []corrected.Span
	for _, f := range n.Faults {
		for _, s := range f.Spans {
			from := s.From.At.Add(-f.Notice - s.From.Off - startSlack)
			if s.From.Bound != claim.Exact && s.From.Bound != claim.About { // A fault may be noticed long after it began.
				from -= threshold.LateReport
			}
			to := s.To.At.Add(max(backlogTime, s.To.At.Sub(s.From.At)))
			if s.Open {
				to = timeline.Forever
			}
			reach = append(reach, corrected.Span{From: from, To: to})
		}
	}
	return slices.ContainsFunc(joined(reach, 0), func(s corrected.Span) bool { return s.From <= series.From && series.To <= s.To })
}

// joined sorts spans by time, and merges those that are at most the given number of microseconds apart.
func joined(spans []corrected.Span, apart corrected.Time) (all []corrected.Span) {
	sorting.SortFunc(spans, func(a, b corrected.Span) int { return cmp.Compare(a.From, b.From) })
	for _, s := range spans {
		if last := len(all) - 1; last >= 0 && s.From-apart <= all[last].To {
			all[last].To = max(all[last].To, s.To)
		} else {
			all = append(all, s)
		}
	}
	return all
}
