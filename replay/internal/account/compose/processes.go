package compose

import (
	"cmp"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

func (m *Composer) pauses() []report.Pause {
	all := []report.Pause{}
	for _, p := range m.Pauses.All {
		if !m.Checker.Passes(p.Claim()) {
			continue
		}
		entry := report.Pause{
			Node:      m.Node(p.Node).ID,
			From:      Stamp(p.From),
			To:        new(Stamp(p.To)),
			FromKnown: true,
			Evidence:  p.Evidence,
			Whole:     p.Whole,
			Witnesses: p.Witnesses,
			Doubtful:  p.Doubtful(),
			AtLeast:   p.Least,
			Killed:    p.Killed,
			GC:        p.Garbage,
		}
		if !p.Unbound {
			entry.FromBoundUS, entry.ToBoundUS = &p.FromBound, &p.ToBound
		}
		all = append(all, entry)
	}
	return all
}

// restarts lists each restart of a node, and the downtime before it.
func (m *Composer) restarts() (restarts []report.Restart, downtimes []report.Downtime) {
	restarts, downtimes = []report.Restart{}, []report.Downtime{}
	for _, s := range m.Causes.Stops {
		if s.Span.Open {
			continue
		}
		id := m.Node(s.Node).ID
		restart := report.Restart{
			Node:    id,
			At:      Stamp(s.Next),
			Earlier: s.StartMissing,
			Unheard: s.Process.ReportedOnly,
			Abrupt:  s.Abrupt,
		}
		if s.Process.Died != nil {
			restart.LastWords = s.Process.Died.Words
		}
		down, length := report.Downtime{Node: id, From: Stamp(s.Span.From.At), To: restart.At}, s.Span.Length()
		if !s.Process.ReportedOnly && (!s.Unseen || length.Bound == claim.Exact) {
			down.AtMostUS = trace.Time(s.Next.Sub(s.Last))
		}
		if length.Bound == claim.Exact || length.Bound == claim.Lower {
			down.AtLeastUS = trace.Time(length.US)
		}
		restarts = append(restarts, restart)
		if m.Checker.Passes(claim.New(claim.WasDown).Of(s.Node).Over(s.Span)) {
			downtimes = append(downtimes, down)
		}
	}
	sorting.SortStableFunc(restarts, func(a, b report.Restart) int { return cmp.Compare(a.At, b.At) })
	sorting.SortStableFunc(downtimes, func(a, b report.Downtime) int { return cmp.Compare(a.From, b.From) })
	return restarts, downtimes
}

// ends lists the nodes that stopped for good while their cluster kept running.
// It leaves out nodes that stop together when the logs end, since that is how a test ends.
func (m *Composer) ends() []report.End {
	all, last := []report.End{}, map[roster.NodeIndex]cause.Stop{}
	for _, s := range m.Causes.Stops {
		last[s.Node] = s
	}
	for n, p := range roster.ByNode(m.Roster.Nodes) {
		if p.End == nil || m.End(n).Sub(p.End.At) < threshold.ClusterRestart {
			continue
		}
		e := report.End{
			Node:     p.ID,
			At:       Stamp(p.End.At),
			Abrupt:   !p.End.Stopped,
			Drained:  p.End.Drained,
			Unlogged: !p.HasLines || last[n].Unlogged,
		}
		silent := claim.New(claim.WasDown).Of(n).During(p.End.At, m.End(n))
		if e.Abrupt && !m.Checker.Passes(silent) {
			continue
		}
		if p.End.Died != nil {
			e.LastWords = p.End.Died.Words
		}
		all = append(all, e)
	}
	sorting.SortStableFunc(all, func(a, b report.End) int { return cmp.Compare(a.At, b.At) })
	return all
}

// leaders lists who led which group and when. It leaves out the claims that fail their check against the logs.
func (m *Composer) leaders() []report.Leader {
	all := []report.Leader{}
	for _, c := range m.Leadership.Leaders {
		if !m.Checker.Passes(c) {
			continue
		}
		span, node := c.Span(), m.Node(c.Nodes[0])
		term, _ := c.Value("term").(claim.Number)
		l := report.Leader{
			Cluster:   node.Cluster,
			Group:     timeline.GroupOf(c.Group),
			Node:      node.ID,
			Term:      uint64(term),
			From:      Stamp(span.From.At),
			FromKnown: span.From.Bound == claim.Exact,
		}
		if !span.Open {
			l.To, l.ToKnown = new(Stamp(span.To.At)), span.To.Bound == claim.Exact
		}
		if heard, ok := c.Value("heard").(claim.Moment); ok {
			l.HeardUntil = new(Stamp(heard.At))
		}
		all = append(all, l)
	}
	return all
}
