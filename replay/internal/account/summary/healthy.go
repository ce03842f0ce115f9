package summary

import (
	"cmp"
	"slices"

	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/coverage"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/warning"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

var (
	leaderLost = evidence.Where(func(f *timeline.Fact) bool {
		noLeader := f.Kind == text.LeaderIs && f.Peer == roster.None
		return f.Statement.Group == "" && (f.Kind == text.RefusesOld || noLeader)
	})
	newTerms = evidence.Where(func(f *timeline.Fact) bool { return f.Statement.Group == "" && f.Kind == text.HearsTerm })
)

// extent returns the time of a cluster's logs that was asked for, up to its teardown.
func (c *cluster) extent() corrected.Span {
	all := c.Evidence.Extent(c.members[0])
	end := cmp.Or(c.Causes.Teardown[c.number], timeline.Forever)
	from := max(all.From, c.Window.From)
	return corrected.Span{From: from, To: max(from, min(all.To, end, c.Window.To))}
}

// lastLeader returns who led at the end of that time, nil if the logs show nobody.
func (c *cluster) lastLeader() (leader *election.Leadership) {
	for _, g := range c.groups {
		leader = cmp.Or(g.Latest(c.extent().To), leader)
	}
	return leader
}

// quiet reports whether the logs of a cluster without incidents and findings show nothing else that is amiss.
func (c *cluster) quiet() bool {
	if len(c.members) == 0 || c.Evidence.End(c.members[0]) < c.Window.From {
		return false
	}
	leader := c.lastLeader()
	switch {
	case leader == nil && (c.Lines.Understood == 0 || len(c.warnings) > 0):
	case c.lostLeader(leader):
	case c.Linearizable != nil && !*c.Linearizable:
	case slices.ContainsFunc(c.calls, func(o incidents.Call) bool { return !o.Answered }):
	case slices.ContainsFunc(c.warnings, func(w *warning.Group) bool { return w.Error }):
	default:
		return true
	}
	return false
}

// lostLeader reports whether a member lost or disowned a leader, other than while the cluster began or was torn down.
func (c *cluster) lostLeader(leader *election.Leadership) bool {
	stated := func(only *evidence.Filter) evidence.Series { return c.Evidence.InCluster(c.members[0], only) }
	from, to := c.Window.From, min(c.Window.To, cmp.Or(c.Causes.Teardown[c.number], timeline.Forever)-1)
	if start := stated(starts).First(); start != nil && (leader == nil || start.At <= leader.From) {
		from = max(from, start.At+threshold.ClusterRestart)
	}
	if leader == nil {
		return len(stated(leaderLost).Within(from, to)) > 0 || len(stated(newTerms).Within(from, to)) > 0
	}
	return len(stated(leaderLost).Within(max(from, leader.From), to)) > 0
}

// missingLogs says which logs it would take to rule out an incident, nothing if all are there.
func (c *cluster) missingLogs() []Line {
	if len(c.members) == 0 {
		return nil
	}
	lacking, from := c.Evidence.Uncovered(c.members, c.extent())
	if len(lacking) == 0 {
		return nil
	}
	return []Line{{Says: incidents.WouldSettle(lacking, from)}}
}

// allWell says that nothing went wrong in a quiet cluster. It says "No incident" only if every member's log would show
// one, and "healthy" only if its clients had none either.
func (c *cluster) allWell() []Line {
	clients := claim.New(claim.ClientsUnknown)
	if len(c.calls) > 0 {
		clients = claim.New(claim.ClientsAnswered).With("count", claim.Counted(len(c.calls))).With("verdict", c.verdict())
	}
	says := claim.New(claim.NoIncident).Of(c.members[0]).During(c.extent().From, c.extent().To).
		With("clients", clients).
		With("stopped", c.stoppedAtEnd()).
		With("changesAtEnd", c.changesAtEnd())

	leader, missing := c.lastLeader(), c.missingLogs()
	logged := c.Evidence.Logged(c.members[0])
	onlyExcerpts := !slices.ContainsFunc(logged, func(n roster.NodeIndex) bool {
		level := c.Evidence.Coverage(n).Level
		return level != coverage.SomeLines && level != coverage.Excerpt
	})
	switch {
	case len(missing) > 0 && onlyExcerpts && leader != nil:
		says = claim.New(claim.ExcerptOnly).Of(leader.Node)
	case len(missing) > 0 && leader != nil:
		says = says.As(claim.NoFaultSeen).With("leader", claim.Nodes{leader.Node})
	case len(missing) > 0:
		says.Kind = claim.NoFaultSeen
	case leader == nil && len(c.members) == 1:
		says = says.As(claim.NoFaultSeen).With("peersUnknown", claim.Flag(true))
	case leader == nil:
	case len(c.calls) > 0:
		says = ledThroughout(says.As(claim.Healthy), leader)
	default:
		says = ledThroughout(says.As(claim.LedThroughout), leader)
	}
	return append([]Line{{Says: says}}, missing...)
}

// ledThroughout makes a claim one about a leader. A new cluster has none until its first election.
func ledThroughout(says claim.Claim, l *election.Leadership) claim.Claim {
	return says.Of(l.Node).In(l.Group).During(max(says.From(), l.From), says.To())
}

// stoppedAtEnd returns the members that were stopped as the cluster was torn down.
func (c *cluster) stoppedAtEnd() (stopped claim.Nodes) {
	if _, torn := c.Causes.Teardown[c.number]; !torn {
		return nil
	}
	for _, n := range c.members {
		if c.Evidence.Node(n).End != nil {
			stopped = append(stopped, n)
		}
	}
	return stopped
}

// changesAtEnd counts the changes of leader while the cluster was torn down. A leader that stops hands over its place.
func (c *cluster) changesAtEnd() claim.Count {
	end, torn := c.Causes.Teardown[c.number]
	count := 0
	for _, g := range c.groups {
		for _, change := range g.Changes {
			if torn && change.To() >= end && c.shows(change.From(), change.To()) {
				count++
			}
		}
	}
	return claim.Counted(count)
}

// noFinding is the line for a cluster of which nothing at all can be said.
func (c *cluster) noFinding() Line {
	says := claim.New(claim.NoFinding)
	if c.Clusters == 1 && (c.Lines.Understood > 0 || len(c.groups) == 0) { // the counts are of all files, and a trace has none
		says = says.With("read", claim.New(claim.LinesRead).
			With("records", claim.Counted(c.Lines.Matched)).
			With("lines", claim.Counted(c.Lines.Total)).
			With("understood", claim.Counted(c.Lines.Understood)))
	}
	return Line{Says: says}
}
