package endstate

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/claim"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/coverage"
	"tabletop/replay/internal/election"
	"tabletop/replay/internal/evidence"
	"tabletop/replay/internal/leadership"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/text"
)

// findLeader finds who leads, and says that. It says nothing of a system without leaders.
func (c *cluster) findLeader() claim.Claims {
	if c.group == nil && c.Evidence.Node(c.Evidence.Logged(c.members[0])[0]).Profile.AddressIsIdentity {
		return nil
	}
	says := claim.New(claim.EndLeaderUnknown).With("masters", claim.Flag(c.ofKudu()))
	_, noMajority := c.missingVoters()
	last := c.lastLeader()
	if last == nil {
		c.Leader = c.actingMaster()
	} else if c.leadsOn(last) {
		c.Leader = last.Node
	}
	switch {
	case c.Leader != roster.None:
		c.Leaderless = new(false)
		says = says.As(claim.EndLeads).Of(c.Leader).With("alone", claim.Flag(noMajority))
	case c.noneLeads(last):
		c.Leaderless, says.Kind = new(true), claim.EndNoLeader
	}
	return claim.Claims{says}
}

var leadersWork = evidence.Where(func(f *timeline.Fact) bool {
	callsFollower := evidence.CallFailed(f) && f.Statement.Group == trace.SysCatalog
	sendsHeartbeats := f.Kind == text.Late && f.Statement.Reason == text.ReasonHeartbeat
	return callsFollower || sendsHeartbeats || f.Kind == text.Catalog || f.Kind == text.Note && timeline.HasConfig(f)
})

// actingMaster returns the master that last did what only the leader does, if nothing has changed since. Its election
// may be older than the logs.
func (c *cluster) actingMaster() roster.NodeIndex {
	f := c.Evidence.InCluster(c.members[0], leadersWork).Last()
	if f == nil || c.isMissing(f.Node) || !c.holdsToEnd(f.Node, f.At) || c.Evidence.Started(f.Node, f.At, c.end) {
		return roster.None
	}
	stoppedLeading := func(later *timeline.Fact) bool {
		follows := later.Kind == text.RoleIs && later.Statement.Role != trace.Leader
		return later.Node == f.Node && (later.Kind == text.StepsDown || later.Kind == text.HearsTerm || follows)
	}
	if c.group != nil && c.group.Raft.After(f.At).Find(stoppedLeading) != nil {
		return roster.None
	}
	return f.Node
}

// holdsToEnd reports whether what a node's line stated at a moment is known to hold when the logs end: its log would
// show a change, or they end just then.
func (c *cluster) holdsToEnd(n roster.NodeIndex, stated corrected.Time) bool {
	since := corrected.Span{From: max(stated, c.Evidence.Coverage(n).Lines.From), To: c.end}
	logs := c.Evidence.Coverage(n)
	wouldShow := c.Evidence.FullLog(n) && c.end <= logs.Reach.To && !logs.Omits(since)
	return wouldShow || c.end.Sub(stated) < threshold.CauseEstimate
}

func (c *cluster) lastLeader() *election.Leadership {
	if c.group == nil {
		return nil
	}
	return c.group.Latest(timeline.Forever)
}

// openGap returns the time without a leader that the logs end in, nil if there is none.
func (c *cluster) openGap() *leadership.Gap {
	if c.group == nil || len(c.group.Gaps) == 0 {
		return nil
	}
	if last := &c.group.Gaps[len(c.group.Gaps)-1]; last.Span().Open {
		return last
	}
	return nil
}

// leadsOn reports whether nothing shows the end of a leadership, although some log would.
func (c *cluster) leadsOn(l *election.Leadership) bool {
	if c.isMissing(l.Node) || slices.Contains(c.perhapsBack, l.Node) || c.openGap() != nil || l.SteppedDown {
		return false
	}
	// A term that is worked out from the lines before it may be wrong after a hole.
	if !c.Evidence.Node(l.Node).Profile.LogsTerms && c.Evidence.AnyOmits(l.Node, corrected.Span{From: l.From, To: c.end}) {
		return false
	}
	laterTerm := func(f *timeline.Fact) bool { return l.Term > 0 && timeline.OwnTerm(f) > l.Term }
	if !c.Evidence.Covers(l.Node, c.end) && c.group.Raft.From(l.From).Find(laterTerm) != nil {
		return false
	}
	if c.holdsToEnd(l.Node, l.From) {
		return !c.Evidence.Started(l.Node, l.From, c.end) && (!l.Ended || !l.Own || l.To >= c.Evidence.Last(l.Node))
	}
	// Without its log, a follower must have run ever since it found that leader, and not have campaigned.
	for _, found := range slices.Backward(c.group.Follows.From(l.From - threshold.TooLate)) {
		covered := c.Evidence.Covers(found.Node, c.end) && c.holdsToEnd(found.Node, found.At)
		ranOn := covered && !c.isMissing(found.Node) && !c.Evidence.Started(found.Node, found.At, c.end)
		if found.Peer == l.Node && ranOn {
			return len(c.Evidence.Stated(found.Node, evidence.Campaigning).After(found.At)) == 0
		}
	}
	return false
}

// noneLeads reports whether each voter is down, or has a log that would show it leading.
func (c *cluster) noneLeads(last *election.Leadership) bool {
	gap := c.openGap()
	if gap != nil && gap.Kind == claim.NoLeader {
		return true
	}
	voters, known := c.voters()
	since := corrected.Span{From: evidence.Dawn, To: c.end}
	if last != nil {
		since.From = last.From
	}
	running := slices.ContainsFunc(voters, func(n roster.NodeIndex) bool { return !slices.Contains(c.Down, n) })
	if running && c.Evidence.AnyOmits(voters[0], since) { // an election may be among the missing lines
		return false
	}
	for _, n := range voters {
		wouldShow := c.Evidence.Covers(n, c.end) && c.Evidence.Coverage(n).Level == coverage.AllLines && (last != nil || gap != nil)
		mayLeadUnheard := last != nil && last.Node == n && !last.Ended && !slices.Contains(c.unreached, n)
		if !slices.Contains(c.Down, n) && (!wouldShow || mayLeadUnheard) {
			return false
		}
	}
	return known || len(voters) > 1
}

// voters returns those of the group that matters most, and whether a configuration lists them.
func (c *cluster) voters() (all claim.Nodes, known bool) {
	for _, n := range c.members {
		if c.Evidence.Node(n).Kind != trace.TabletServer && c.Evidence.Removal(n, c.end) == nil {
			all = append(all, n)
		}
	}
	if c.group == nil || len(all) == 0 {
		return all, false
	}
	member := all[0]
	if last := c.lastLeader(); last != nil {
		member = last.Node
	}
	if listed := c.group.Voters(member, c.end); len(listed) > 0 {
		return listed, true
	}
	return all, false
}

// missingVoters returns those that take no part, and whether the others are known to be no majority.
func (c *cluster) missingVoters() (missing claim.Nodes, noMajority bool) {
	voters, known := c.voters()
	for _, n := range voters {
		if c.isMissing(n) {
			missing = append(missing, n)
		}
	}
	const usual = 3 // without a configuration, an idle voter may be in no line
	return missing, (known || len(voters) >= usual) && 2*len(missing) >= len(voters)
}
