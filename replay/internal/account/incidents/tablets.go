package incidents

import (
	"cmp"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/analyze"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/tables"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// This file describes how an incident affected Kudu's tablets.

// faultsByServer returns the faults of each tablet server, in order of time.
func (c *cluster) faultsByServer() map[roster.NodeIndex][]*cause.Fault {
	all := map[roster.NodeIndex][]*cause.Fault{}
	for _, f := range c.faults {
		for _, n := range f.Had() {
			if c.Nodes[n].Kind == trace.TabletServer {
				all[n] = append(all[n], f)
			}
		}
	}
	return all
}

// faultToBlame returns the fault that best explains why a server's replica was missing at the given time, or nil. The
// fault may already have ended, because replicas take time to start and a failed replica stays failed.
func (c *cluster) faultToBlame(server roster.NodeIndex, at corrected.Time) *cause.Fault {
	var latest *cause.Fault
	for _, f := range c.ofServer[server] {
		noActiveFault := latest == nil || latest.To() < at-startSlack
		if f.From() > at+startSlack {
			noticedLate := f.Span().From.Bound == claim.Upper && f.From() < at+threshold.LateReport
			if noticedLate && noActiveFault {
				return f
			}
			break
		}
		canExplain := f.Role == cause.Explains && f.From() <= at
		if noActiveFault || canExplain {
			latest = f
		}
	}
	return latest
}

// joinLostTablets puts faults into one incident if they hit the same tablet, so that the tablet became unavailable or
// was missing at least two replicas at once.
func (c *cluster) joinLostTablets(of grouping) {
	for _, s := range c.unhealthyIntervals {
		minorLoss := s.Health != query.Unavailable && len(s.Lost) < 2
		if minorLoss || c.Causes.Calm(c.number, s.From) {
			continue
		}
		var first *cause.Fault
		for _, server := range s.Lost {
			if f := c.faultToBlame(server, s.From); f != nil {
				first = cmp.Or(first, f)
				of.join(of[first], f)
			}
		}
	}
}

// assignUnhealthyIntervals adds each interval in which a tablet was unhealthy to the incident that caused it. If no
// fault explains an interval, it goes to an incident of unknown cause.
func (c *cluster) assignUnhealthyIntervals() {
	incidentOf := map[*cause.Fault]*Incident{}
	for _, n := range c.incidents {
		for _, f := range n.Faults {
			incidentOf[f] = n
		}
	}
	var unknown *Incident
	for _, s := range c.unhealthyIntervals {
		if c.Causes.Calm(c.number, s.From) {
			continue
		}
		n := incidentOf[c.faultToBlame(s.Latest, s.From)]
		if n == nil {
			// One change of replicas is logged over several lines, and the tablet can look unhealthy between them.
			if s.To.Sub(s.From) < threshold.TooLate && !s.Open {
				continue
			}
			if unknown == nil || s.From.Sub(unknown.To) >= incidentSeparation {
				unknown = c.addUnknown(s.Span)
			}
			n = unknown
			c.extendUnknown(n, effect{Span: s.Span, nodes: s.Lost, open: s.Open, addTo: func(*Incident) {}})
		}
		n.unhealthyIntervals = append(n.unhealthyIntervals, s)
		n.To = max(n.To, s.To)
		if s.From < n.From-startSlack && n.beginningIsEstimated() {
			n.From = s.From
		}
	}
	for _, n := range c.incidents {
		n.Harm = c.Tables.HarmOf(n.unhealthyIntervals)
	}
}

// tabletHarm says how many tablets were unhealthy, and for how long. The logs may show the failure late, for example
// only when a crashed server restarts. In that case the claim also gives the longest possible duration, counted from the
// last time that the tablets could be seen to work.
func (c *cluster) tabletHarm(n *Incident) claim.Claim {
	says := n.Harm.Suffered(c.began(n))
	if n.endsWithLateSign(says.Span()) {
		span := says.Span()
		span.From.Bound = claim.Noticed
		says = says.Over(span)
	}
	latestEnd := says.To()
	says = says.Over(c.provenPart(n, says.Span()))
	lastServed := says.From()
	// If the whole cluster stopped, the outage may have begun right after the last line logged before the stop.
	if i := slices.IndexFunc(n.Faults, inWholeStop); i >= 0 {
		lastServed = n.Faults[i].Whole.From
	} else if n.Faults[0].Span().From.Bound == claim.Lower {
		lastServed = n.Faults[0].From()
	}
	if says.Span().Open || says.From().Sub(lastServed) <= threshold.TooLate {
		return says
	}
	return says.With("atMost", claim.AtMost(latestEnd.Sub(lastServed)))
}

// provenPart shortens a time of harm that is told as a lower bound, if it ends only when a lost server was heard from
// again. That server may have been back well before, so the lower bound counts only until the last failed call to it.
func (c *cluster) provenPart(n *Incident, harm claim.Span) claim.Span {
	if harm.Open || harm.Length().Bound != claim.Lower {
		return harm
	}
	end := harm.To.At
	for _, a := range c.Causes.Absences {
		endTogether := harm.From.At <= a.To && a.To <= end && end.Sub(a.To) < threshold.TooLate
		wasLost := func(s *tables.Spell) bool { return slices.Contains(s.Lost, a.Node) }
		if a.Reconnected && endTogether && slices.ContainsFunc(n.unhealthyIntervals, wasLost) {
			harm.To = claim.Moment{At: max(harm.From.At, min(harm.To.At, a.LastFailed)), Bound: claim.Lower}
		}
	}
	return harm
}

// endsWithLateSign reports whether an estimated time of harm ends only when a peer first heard from a restarted server.
// That server may have been back well before.
func (n *Incident) endsWithLateSign(harm claim.Span) bool {
	return harm.Length().Bound == claim.About && slices.ContainsFunc(n.Faults, func(f *cause.Fault) bool {
		endsWithReconnection := f.Value("lasted") != nil && f.Span().To.Bound == claim.Upper && !f.IsOfNetwork()
		endTogether := harm.Overlaps(f.To(), f.To()) && harm.To.At.Sub(f.To()) < threshold.TooLate
		return endsWithReconnection && endTogether
	})
}

// began says how well we know when an incident's tablets became unhealthy. It returns claim.About if the logs give the
// approximate time, and claim.Noticed if they show only when the problem was noticed.
func (c *cluster) began(n *Incident) claim.Bound {
	logged := func(node roster.NodeIndex) bool {
		return c.Nodes[node].Kind == trace.TabletServer && c.Nodes[node].HasLines
	}
	switch lost := n.unhealthyIntervals[0].Lost; {
	case len(lost) == 0:
	case !slices.ContainsFunc(c.Evidence.Members(lost[0]), logged), c.beginsWithLogs(n, lost[0]):
		return claim.Noticed
	case n.Faults[0].Span().From.Bound == claim.Upper, n.Faults[0].Span().From.Bound == claim.Lower:
		return claim.Noticed
	}
	return claim.About
}

// elections counts the tablets that replaced a lost leader. The count is a lower bound if a winner's log may be
// missing, or if some tablets had no majority and could elect only later.
func (c *cluster) elections(n *Incident) claim.Claim {
	lost := n.unhealthyIntervals[0].Lost
	unlogged := func(server roster.NodeIndex) bool {
		return c.unlogged(server) && !slices.Contains(lost, server)
	}
	lostMajority := n.Harm.Count(query.Unavailable) > 0
	if lostMajority || len(lost) == 0 || slices.ContainsFunc(c.Evidence.Peers(lost[0]), unlogged) {
		return n.Harm.Elections(claim.Lower)
	}
	return n.Harm.Elections(claim.Exact)
}

// beginsWithLogs reports whether an incident may be older than its cluster's logs. A node repeats its warning about an
// unreachable peer periodically, so a warning near the start of the logs may not have been the first.
func (c *cluster) beginsWithLogs(n *Incident, lost roster.NodeIndex) bool {
	sinceFirstLine := n.From.Sub(c.Evidence.Extent(lost).From)
	return n.beginningIsEstimated() && sinceFirstLine <= c.Evidence.Timers(lost).FailureRepeat
}

var noSpareServer = evidence.Where(func(f *timeline.Fact) bool { return f.Statement.Reason == text.ReasonNoSpareServer })

// recovery says how an incident's tablets became healthy again, or that they did not. It returns the zero claim if no
// tablet was affected.
func (c *cluster) recovery(n *Incident) claim.Claim {
	if n.Harm == nil {
		return claim.Claim{}
	}
	parts := nonZero(c.elections(n), n.Harm.Dropped(), c.logCollected(n), c.copied(n))
	outcome := n.Harm.Outcome()
	repeatsEndState := outcome.Kind == claim.TabletsNotRecovered && len(n.Obstacles) > 0
	if !repeatsEndState {
		parts = append(parts, nonZero(c.noSpare(n), outcome)...)
	}
	if len(parts) == 0 {
		return claim.Claim{}
	}
	says := claim.New(claim.Recovery).With("parts", parts)
	for _, part := range parts {
		if len(part.Lines) > 0 {
			says = says.During(part.From(), part.From()).By(part.Lines[0])
		}
	}
	return says
}

func (c *cluster) unlogged(server roster.NodeIndex) bool {
	return !c.Evidence.FullLog(server) || c.Evidence.Coverage(server).EndsEarly
}

// countCopies counts the replicas that were copied between servers in an incident. Both servers log a copy, so one
// missing log hides nothing. If two or more servers lack full logs, the count is only a lower bound.
func (c *cluster) countCopies(n *Incident) claim.Claim {
	says := n.Harm.Copied(c.began(n), n.copies)
	count, found := says.Value("count").(claim.Count)
	if !found {
		return says
	}
	unlogged := slices.DeleteFunc(c.Evidence.Peers(says.Nodes[0]), func(server roster.NodeIndex) bool {
		end := c.Nodes[server].End
		alreadyDown := end != nil && end.At < says.From()
		return !c.unlogged(server) || alreadyDown
	})
	if len(unlogged) > 1 {
		count.Bound = claim.Lower
	}
	return says.With("count", count)
}

// copied describes an incident's tablet copies. If there were none, it says that of the surviving servers.
func (c *cluster) copied(n *Incident) claim.Claim {
	if says := c.countCopies(n); says.Kind != claim.None || len(n.unhealthyIntervals[0].Lost) == 0 {
		return says
	}
	if says := n.Harm.Replaced(); says.Kind != claim.None || len(n.copies) > 0 {
		return says
	}
	others := slices.DeleteFunc(c.Evidence.Peers(n.unhealthyIntervals[0].Lost[0]), func(server roster.NodeIndex) bool {
		return slices.ContainsFunc(n.Faults, func(f *cause.Fault) bool { return f.Shares(claim.Nodes{server}) })
	})
	if len(others) == 0 {
		return claim.Claim{}
	}
	var exempt claim.Nodes
	for _, f := range n.Faults {
		for _, server := range f.Had() {
			held := func(m evidence.Maintenance) bool {
				return !m.Quiescing && m.From <= f.From()+startSlack && f.To() <= m.To
			}
			if slices.ContainsFunc(c.Evidence.Maintenance(server), held) {
				exempt = append(exempt, server)
			}
		}
	}
	return claim.New(claim.NothingCopied).Of(others...).During(n.From, n.To).
		With("exempt", claim.If(len(n.Obstacles) == 0, exempt))
}

var logsCollected = ofReason(text.ReasonLogCollected)

// logCollected says that Kudu replaced a lost replica early because the leader no longer had the Raft log entries that
// it needed:
//
//	The logs necessary to catch up peer 74d3… have been garbage collected.
func (c *cluster) logCollected(n *Incident) claim.Claim {
	for _, server := range n.unhealthyIntervals[0].Lost {
		if f := c.Evidence.Reported(roster.None, server, logsCollected).Within(n.From, n.To).First(); f != nil {
			return claim.New(claim.LogCollected).Of(server).During(f.At, f.At).By(f.Ref)
		}
	}
	return claim.Claim{}
}

// forced says that an operator forced a new Raft configuration on tablets. It returns the zero claim if nobody did.
func (c *cluster) forced(n *Incident) claim.Claim {
	for _, i := range n.Findings {
		if says := c.Findings[i].Claim; says.Kind == claim.ConfigForced {
			return says
		}
	}
	return claim.Claim{}
}

// noSpare says that a master found no tablet server on which to place a new replica:
//
//	no extra replica candidate found for tablet 16d8…
func (c *cluster) noSpare(n *Incident) claim.Claim {
	if len(n.unhealthyIntervals[0].Lost) == 0 {
		return claim.Claim{}
	}
	f := c.Evidence.InCluster(n.unhealthyIntervals[0].Lost[0], noSpareServer).Within(n.From, n.To).First()
	if f == nil {
		return claim.Claim{}
	}
	return claim.New(claim.NoSpareServer).Of(f.Node).During(f.At, f.At).By(f.Ref)
}

// tabletEvents lists the harm to an incident's tablets, and the steps that Kudu took to repair it.
func (c *cluster) tabletEvents(n *Incident) claim.Claims {
	if n.Harm == nil {
		return nil
	}
	copied := c.countCopies(n)
	return nonZero(c.tabletHarm(n), c.elections(n), n.Harm.Dropped(), c.logCollected(n), copied, c.noSpare(n))
}

// OfOneTablet reports whether a finding is about the elections of a single tablet. One fault can cause hundreds of such
// findings, so an incident sums them up in one sentence.
func OfOneTablet(f *analyze.Finding) bool {
	return check.OfGroup(f.Group) != "" && !check.Contradicts(f.Kind) && slices.Contains(ofElections, f.Kind)
}

var ofElections = []string{
	check.ElectionStorm, check.DualLeader, check.StaleLeader, check.BurntTerm, check.LostQuorum, check.LeaderDeposed,
}

// repairedBy returns the incident that an operator repaired by forcing a new Raft configuration on its tablets. It
// returns nil if the given finding is not about such a repair, or if no incident matches.
func (c *cluster) repairedBy(f *analyze.Finding) *Incident {
	if f.Claim.Kind != claim.ConfigForced {
		return nil
	}
	ended := func(s *tables.Spell) bool {
		return len(s.Lost) > 1 && f.Claim.Span().Overlaps(s.From-startSlack, s.To)
	}
	for _, n := range c.incidents {
		if slices.ContainsFunc(n.unhealthyIntervals, ended) {
			return n
		}
	}
	return nil
}
