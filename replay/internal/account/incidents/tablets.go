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

// What an incident did to Kudu's tablets.

// faultsByServer returns the faults of each tablet server, by their beginnings.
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

// faultBehind returns the last fault of a server that had begun at a moment, nil if there is none. It need not hold
// any more: replicas take time to start, and a failed one stays so.
func (c *cluster) faultBehind(server roster.NodeIndex, at corrected.Time) *cause.Fault {
	var latest *cause.Fault
	for _, f := range c.ofServer[server] {
		if f.From() > at+lead {
			noticedLate := f.Span().From.Bound == claim.Upper && f.From() < at+threshold.LateReport
			if noticedLate && (latest == nil || latest.To() < at-lead) {
				return f
			}
			break
		}
		if latest == nil || f.Role == cause.Explains && f.From() <= at || latest.To() < at-lead {
			latest = f
		}
	}
	return latest
}

// joinLostTablets joins the faults that together cost a tablet its majority, or two replicas.
func (c *cluster) joinLostTablets(of grouping) {
	for _, s := range c.spells {
		if s.Health != query.Unavailable && len(s.Lost) < 2 || c.Causes.Calm(c.number, s.From) {
			continue
		}
		var first *cause.Fault
		for _, server := range s.Lost {
			if f := c.faultBehind(server, s.From); f != nil {
				first = cmp.Or(first, f)
				of.join(of[first], f)
			}
		}
	}
}

// assignSpells gives each spell to the incident of the fault that began it.
func (c *cluster) assignSpells() {
	incidentOf := map[*cause.Fault]*Incident{}
	for _, n := range c.incidents {
		for _, f := range n.Faults {
			incidentOf[f] = n
		}
	}
	var unknown *Incident
	for _, s := range c.spells {
		if c.Causes.Calm(c.number, s.From) {
			continue
		}
		n := incidentOf[c.faultBehind(s.Latest, s.From)]
		if n == nil {
			if s.To.Sub(s.From) < threshold.TooLate && !s.Open { // the lines of one change come one after the other
				continue
			}
			if unknown == nil || s.From.Sub(unknown.To) >= apart {
				unknown = c.addUnknown(s.Span)
			}
			n = unknown
			c.extendUnknown(n, effect{Span: s.Span, nodes: s.Lost, open: s.Open, addTo: func(*Incident) {}})
		}
		n.spells = append(n.spells, s)
		n.To = max(n.To, s.To)
		if s.From < n.From-lead && n.beginningIsEstimated() {
			n.From = s.From
		}
	}
	for _, n := range c.incidents {
		n.Harm = c.Tables.HarmOf(n.spells)
	}
}

// suffered says what an incident did to tablets. A server's peers miss it within a heartbeat, but the masters only
// much later, and a process that nobody missed is known to be down only as the next one starts.
func (c *cluster) suffered(n *Incident) claim.Claim {
	says := n.Harm.Suffered(c.began(n))
	lastServed := says.From()
	if i := slices.IndexFunc(n.Faults, inWholeStop); i >= 0 { // they served until the last line of any log
		lastServed = n.Faults[i].Whole.From
	} else if n.Faults[0].Span().From.Bound == claim.Lower {
		lastServed = n.Faults[0].From()
	}
	if says.Span().Open || says.From().Sub(lastServed) <= threshold.TooLate {
		return says
	}
	return says.With("atMost", claim.AtMost(says.To().Sub(lastServed)))
}

func (c *cluster) began(n *Incident) claim.Bound {
	logged := func(node roster.NodeIndex) bool {
		return c.Nodes[node].Kind == trace.TabletServer && c.Nodes[node].HasLines
	}
	switch lost := n.spells[0].Lost; {
	case len(lost) == 0:
	case !slices.ContainsFunc(c.Evidence.Members(lost[0]), logged), c.beginsWithLogs(n, lost[0]):
		return claim.Noticed
	case n.Faults[0].Span().From.Bound == claim.Upper, n.Faults[0].Span().From.Bound == claim.Lower:
		return claim.Noticed
	}
	return claim.About
}

// elections counts the tablets that replaced a lost leader. That is a bound where a winner's log may be missing, and
// where tablets had no majority, as those elect once it is back.
func (c *cluster) elections(n *Incident) claim.Claim {
	lost := n.spells[0].Lost
	unlogged := func(server roster.NodeIndex) bool {
		return c.unlogged(server) && !slices.Contains(lost, server)
	}
	if n.Harm.Count(query.Unavailable) > 0 || len(lost) == 0 || slices.ContainsFunc(c.Evidence.Peers(lost[0]), unlogged) {
		return n.Harm.Elections(claim.Lower)
	}
	return n.Harm.Elections(claim.Exact)
}

// beginsWithLogs reports whether an incident may have begun before its cluster's logs do. Failed calls are logged again
// and again, so the first such line need not be of the first one.
func (c *cluster) beginsWithLogs(n *Incident, lost roster.NodeIndex) bool {
	sinceFirstLine := n.From.Sub(c.Evidence.Extent(lost).From)
	return n.beginningIsEstimated() && sinceFirstLine <= c.Evidence.Timers(lost).FailureRepeat
}

var noSpareServer = evidence.Where(func(f *timeline.Fact) bool { return f.Statement.Reason == text.ReasonNoSpareServer })

// recovery says how an incident's tablets became healthy again, or that they have not. It has no kind without a harm.
func (c *cluster) recovery(n *Incident) claim.Claim {
	if n.Harm == nil {
		return claim.Claim{}
	}
	parts := said(c.elections(n), n.Harm.Dropped(), c.logCollected(n), c.copied(n))
	if outcome := n.Harm.Outcome(); outcome.Kind != claim.TabletsNotRecovered || len(n.Obstacles) == 0 { // else those tell it
		parts = append(parts, said(c.noSpare(n), outcome)...)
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

// countCopies tells those of an incident. Both ends log a copy, so some may be missing where two servers lack their logs.
func (c *cluster) countCopies(n *Incident) claim.Claim {
	says := n.Harm.Copied(c.began(n))
	count, found := says.Value("count").(claim.Count)
	if !found {
		return says
	}
	unlogged := slices.DeleteFunc(c.Evidence.Peers(says.Nodes[0]), func(server roster.NodeIndex) bool {
		end := c.Nodes[server].End
		return !c.unlogged(server) || end != nil && end.At < says.From()
	})
	if len(unlogged) > 1 {
		count.Bound = claim.Lower
	}
	return says.With("count", count)
}

// copied tells an incident's copies, or that there was none if the logs of the servers that ran would show one.
func (c *cluster) copied(n *Incident) claim.Claim {
	if says := c.countCopies(n); says.Kind != claim.None || len(n.spells[0].Lost) == 0 {
		return says
	}
	if says := n.Harm.Replaced(); says.Kind != claim.None || len(n.copies) > 0 {
		return says
	}
	others := slices.DeleteFunc(c.Evidence.Peers(n.spells[0].Lost[0]), func(server roster.NodeIndex) bool {
		return slices.ContainsFunc(n.Faults, func(f *cause.Fault) bool { return f.Shares(claim.Nodes{server}) })
	})
	if lacking, _ := c.Evidence.Uncovered(others, n.Span); len(lacking) > 0 || len(others) == 0 {
		return claim.Claim{}
	}
	var exempt claim.Nodes
	for _, f := range n.Faults {
		for _, server := range f.Had() {
			held := func(m evidence.Maintenance) bool { return !m.Quiescing && m.From <= f.From()+lead && f.To() <= m.To }
			if slices.ContainsFunc(c.Evidence.Maintenance(server), held) {
				exempt = append(exempt, server)
			}
		}
	}
	return claim.New(claim.NothingCopied).Of(others...).During(n.From, n.To).With("exempt", claim.If(len(n.Obstacles) == 0, exempt))
}

var logsCollected = ofReason(text.ReasonLogCollected)

// logCollected says why Kudu gave up a lost server early.
func (c *cluster) logCollected(n *Incident) claim.Claim {
	for _, server := range n.spells[0].Lost {
		if f := c.Evidence.Reported(roster.None, server, logsCollected).Within(n.From, n.To).First(); f != nil {
			return claim.New(claim.LogCollected).Of(server).During(f.At, f.At).By(f.Ref)
		}
	}
	return claim.Claim{}
}

// forced says that an operator forced the configurations of tablets. It has no kind if none did.
func (c *cluster) forced(n *Incident) claim.Claim {
	for _, i := range n.Findings {
		if says := c.Findings[i].Claim; says.Kind == claim.ConfigForced {
			return says
		}
	}
	return claim.Claim{}
}

// noSpare says that a master found no server for a new replica.
func (c *cluster) noSpare(n *Incident) claim.Claim {
	if len(n.spells[0].Lost) == 0 {
		return claim.Claim{}
	}
	f := c.Evidence.InCluster(n.spells[0].Lost[0], noSpareServer).Within(n.From, n.To).First()
	if f == nil {
		return claim.Claim{}
	}
	return claim.New(claim.NoSpareServer).Of(f.Node).During(f.At, f.At).By(f.Ref)
}

// tabletEvents are what the tablets suffered, and what Kudu did about it.
func (c *cluster) tabletEvents(n *Incident) claim.Claims {
	if n.Harm == nil {
		return nil
	}
	copied := c.countCopies(n)
	return said(c.suffered(n), c.elections(n), n.Harm.Dropped(), c.logCollected(n), copied, c.noSpare(n))
}

// OfOneTablet reports whether a finding is about the elections of a single tablet. Hundreds may follow from one fault,
// and an incident that has harmed tablets tells them in one sentence.
func OfOneTablet(f *analyze.Finding) bool {
	return check.OfGroup(f.Group) != "" && !check.Contradicts(f.Kind) && slices.Contains(ofElections, f.Kind)
}

var ofElections = []string{
	check.ElectionStorm, check.DualLeader, check.StaleLeader, check.BurntTerm, check.LostQuorum, check.LeaderDeposed,
}

// repairedBy returns the incident whose unavailable tablets an operator forced, nil if a finding is of nothing like that.
func (c *cluster) repairedBy(f *analyze.Finding) *Incident {
	if f.Claim.Kind != claim.ConfigForced {
		return nil
	}
	ended := func(s *tables.Spell) bool {
		return len(s.Lost) > 1 && f.Claim.Span().Overlaps(s.From-lead, s.To)
	}
	for _, n := range c.incidents {
		if slices.ContainsFunc(n.spells, ended) {
			return n
		}
	}
	return nil
}
