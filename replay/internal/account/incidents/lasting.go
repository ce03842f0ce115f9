package incidents

import (
	"slices"

	"tabletop/engine/trace/chronicle"
	"tabletop/engine/trace/query"
	"tabletop/replay/internal/account/states"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/infer/tables"
	"tabletop/replay/internal/read/roster"
)

// This file links the problems that remain when the logs end to the incidents that caused them.

// lastFaults returns each given node's latest fault that could have a lasting effect. The result is in order of time.
func (c *cluster) lastFaults(nodes claim.Nodes) (all []*cause.Fault) {
	left := slices.Clone(nodes)
	for _, f := range slices.Backward(c.faults) {
		had := func(n roster.NodeIndex) bool { return slices.Contains(f.Had(), n) }
		mayLast := f.Holds || f.Span().Open || f.Wipe != nil
		if mayLast && slices.ContainsFunc(left, had) {
			all = append(all, f)
			left = slices.DeleteFunc(left, had)
		}
	}
	slices.Reverse(all)
	return all
}

// joinMissingMasters merges the faults that together leave Kudu's masters without a majority when the logs end.
func (c *cluster) joinMissingMasters(of grouping) {
	for _, o := range c.state().End.Obstacles {
		if o.Kind != claim.LacksMasters {
			continue
		}
		faults := c.lastFaults(o.Nodes)
		for _, f := range faults {
			of.join(of[faults[len(faults)-1]], f)
		}
	}
}

// assignObstacles adds each problem that remains when the logs end to the incidents that caused it.
func (c *cluster) assignObstacles() {
	for _, o := range c.state().End.Obstacles {
		faults := c.lastFaults(o.Nodes)
		for _, n := range c.incidents {
			if c.ledTo(n, o, faults) {
				n.Obstacles = append(n.Obstacles, o)
			}
		}
	}
}

func (c *cluster) ledTo(n *Incident, o states.Obstacle, faults []*cause.Fault) bool {
	switch o.Kind {
	case claim.EndTablets:
		return slices.ContainsFunc(n.unhealthyIntervals, func(s *tables.Spell) bool {
			return s.Open && slices.Contains(o.Nodes, s.Latest) && o.Outage == (s.Health == query.Unavailable)
		})
	case claim.LacksServers:
		says := c.withoutServers(n)
		return says.Span().Open
	case claim.EndSecondCatalog:
		return slices.ContainsFunc(n.Faults, func(f *cause.Fault) bool { return f.Kind == claim.SecondCatalog })
	case claim.LacksVote:
		return slices.ContainsFunc(n.Faults, func(f *cause.Fault) bool { return f.Wipe != nil && f.Shares(o.Nodes) })
	}
	return slices.ContainsFunc(faults, func(f *cause.Fault) bool { return slices.Contains(n.Faults, f) })
}

// lastingOutages counts the incident's outages that still continue when the logs end.
func (n *Incident) lastingOutages() (count int) {
	for _, o := range n.Obstacles {
		if o.Outage {
			count++
		}
	}
	for _, gap := range n.Gaps {
		if gap.Kind == claim.NoLeader && gap.Span().Open {
			count++
		}
	}
	for _, o := range n.Outages {
		if o.What == chronicle.WritesRefused && o.Span().Open {
			count++
		}
	}
	return count
}

// missingMasters returns a claim that Kudu's masters lack a majority when the logs end. It returns the zero claim if
// they do not, or if the incident already says that the cluster ends without a working leader.
func missingMasters(n *Incident) claim.Claim {
	i := slices.IndexFunc(n.Obstacles, func(o states.Obstacle) bool { return o.Kind == claim.LacksMasters })
	if i < 0 || slices.ContainsFunc(n.Gaps, func(g *leadership.Gap) bool { return g.Span().Open }) {
		return claim.Claim{}
	}
	return claim.New(claim.AtEnd).With("state", claim.Claims{n.Obstacles[i].Claim})
}
