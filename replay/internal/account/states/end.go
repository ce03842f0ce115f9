package states

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/coverage"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// End is a cluster when its logs end.
type End struct {
	Leader     roster.NodeIndex // None if none is known to lead
	Leaderless *bool            // nil where the logs cannot tell
	Down       claim.Nodes
	Obstacles  []Obstacle  // the gravest first
	Early      claim.Nodes // of Kudu, whose logs end before the others
	Says       claim.Claim

	cluster *cluster    // nil for one without logs
	split   claim.Claim // see findSplit
	doubted bool
}

// Doubt withdraws what is said of the end, because of a fatal line that nothing accounts for.
func (e *End) Doubt() {
	e.Leader, e.Leaderless = roster.None, nil
	e.doubted = true
	e.Says = e.Says.With("first", nil).With("obstacles", nil).With("state", claim.Claims{claim.New(claim.EndAfterFatalLine)})
}

func (e *End) isLeaderless() bool { return e.Leaderless != nil && *e.Leaderless }

// readEnd says what holds at the last instant.
func (c *cluster) readEnd() {
	end := &c.End
	end.cluster = c
	end.split = c.findSplit()
	end.Down = c.endingAs(report.StateDown)
	state := slices.Concat(c.tellLeader(), c.tellAbsent())
	last := len(state) - 1
	end.Says = end.Says.With("when", claim.At(c.end)).With("first", state[:last]).With("state", state[last:])
	var told claim.Claims
	if removed := c.endingAs(report.StateRemoved); len(removed) > 0 {
		told = append(told, claim.New(claim.EndRemoved).Of(removed...))
	}
	if end.split.Kind != claim.None {
		told = append(told, end.split)
	}
	if c.Causes.Calm(c.number, c.end) {
		end.Says = end.Says.With("obstacles", told)
		return
	}

	end.Obstacles = c.obstacles()
	told = slices.Concat(told, c.lastingOutages(), c.failingLinks())
	for _, o := range end.Obstacles {
		saidOfLeader := o.lacksMajority() && end.Leader != roster.None
		if !saidOfLeader {
			told = append(told, o.Claim)
		}
	}
	if c.ofKudu() {
		end.Early = slices.DeleteFunc(slices.Clone(c.Members), func(n roster.NodeIndex) bool { return !c.endsEarly(n) })
	}
	if len(end.Early) > 0 {
		told = append(told, claim.New(claim.EndLogsEarly).Of(end.Early...))
	}
	end.Says = end.Says.With("obstacles", append(told, c.unknownTablets()...))
}

// endingAs returns the members that are in one of some states when the logs end.
func (c *cluster) endingAs(states ...report.NodeState) claim.Nodes {
	other := func(n roster.NodeIndex) bool { return !slices.Contains(states, c.last(n).State) }
	return slices.DeleteFunc(slices.Clone(c.Members), other)
}

func (c *cluster) isMissing(n roster.NodeIndex) bool { return c.last(n).Absent() }

// tellLeader says nothing of a system without leaders.
func (c *cluster) tellLeader() claim.Claims {
	if c.group == nil && c.Evidence.Node(c.Evidence.Logged(c.Members[0])[0]).Profile.AddressIsIdentity {
		return nil
	}
	end := &c.End
	for _, n := range c.endingAs(report.StateLeading) {
		if end.Leader == roster.None || c.last(n).Term > c.last(end.Leader).Term {
			end.Leader = n
		}
	}
	says := claim.New(claim.EndLeaderUnknown).With("masters", claim.Flag(c.ofKudu()))
	switch {
	case end.Leader != roster.None && end.split.Kind == claim.EndTwoClusters: // it may lead the one without the data
		end.Leader = roster.None
	case end.Leader != roster.None:
		end.Leaderless = new(false)
		says = says.As(claim.EndLeads).Of(end.Leader).With("alone", claim.Flag(c.electorate().lacksMajority()))
	case c.noneLeads():
		end.Leaderless, says.Kind = new(true), claim.EndNoLeader
	}
	return claim.Claims{says}
}

func (c *cluster) tellAbsent() (all claim.Claims) {
	tell := func(kind claim.Kind, nodes claim.Nodes) {
		if len(nodes) > 0 {
			all = append(all, claim.New(kind).Of(nodes...))
		}
	}
	tell(claim.NowDown, c.End.Down)
	tell(claim.EndUnreached, c.endingAs(report.StateSilent, report.StateHung))
	tell(claim.EndCutOff, c.endingAs(report.StateCutOff))
	tell(claim.NowSealed, c.endingAs(report.StateSealed))
	tell(claim.EndPerhapsBack, slices.DeleteFunc(slices.Clone(c.Members), func(n roster.NodeIndex) bool { return !c.last(n).missed }))
	tell(claim.EndServesNobody, c.servingNobody())
	if len(all) == 0 {
		return claim.Claims{claim.New(claim.EndNoneDown)}
	}
	return all
}

// servingNobody returns the members that do so when the logs end, and of which nothing worse is known.
func (c *cluster) servingNobody() (all claim.Nodes) {
	for _, o := range c.Outages {
		if o.What == report.OutageMember && o.Span().Open && !c.isMissing(o.Nodes[0]) {
			all = append(all, o.Nodes[0])
		}
	}
	return all
}

// lastingOutages tells of those that no node's state shows.
func (c *cluster) lastingOutages() claim.Claims {
	for _, o := range c.Outages {
		if o.What == report.OutageWritesRefused && o.Span().Open {
			return claim.Claims{o.As(claim.EndWritesRefused)}
		}
	}
	return nil
}

// failingLinks tells of the last fault of links that still holds between nodes which take part.
func (c *cluster) failingLinks() claim.Claims {
	for _, f := range slices.Backward(c.faults) {
		holds := f.Span().Open && c.end.Sub(f.To()) < threshold.CauseEstimate
		if f.Kind == claim.LinkFailed && holds && !slices.ContainsFunc(f.Nodes, c.isMissing) {
			return claim.Claims{f.As(claim.EndLinkFails).With("oneLink", claim.Flag(len(f.Links) == 1))}
		}
	}
	return nil
}

// noneLeads reports whether each voter is down, or has a log that would show it leading.
func (c *cluster) noneLeads() bool {
	gap, last := c.openGap(), c.lastLeader()
	if gap != nil && gap.Kind == claim.NoLeader {
		return true
	}
	voters := c.electorate()
	since := corrected.Span{From: evidence.Dawn, To: c.end}
	if last != nil {
		since.From = last.From
	}
	running := slices.ContainsFunc(voters.all, func(n roster.NodeIndex) bool { return !slices.Contains(c.End.Down, n) })
	if running && c.Evidence.AnyOmits(voters.all[0], since) { // an election may be among the missing lines
		return false
	}
	if running && c.wasSplit() { // the end of one side's leader says nothing of the other side
		return false
	}
	for _, n := range voters.all {
		state := c.last(n).State
		wouldShow := c.Evidence.Covers(n, c.end) && c.Evidence.Coverage(n).Level == coverage.AllLines && (last != nil || gap != nil)
		mayLeadUnheard := last != nil && last.Node == n && !last.Ended && state != report.StateSilent && state != report.StateHung
		if state != report.StateDown && (!wouldShow || mayLeadUnheard) {
			return false
		}
	}
	return voters.listed || len(voters.all) > 1
}

// electorate is the voters of the group that matters most, when the logs end.
type electorate struct {
	all, missing claim.Nodes
	listed       bool // a configuration lists them
}

func (c *cluster) electorate() (e electorate) {
	removed := func(n roster.NodeIndex) bool { return c.last(n).State == report.StateRemoved }
	for _, n := range c.Members {
		if c.Evidence.Node(n).Kind != trace.TabletServer && !removed(n) {
			e.all = append(e.all, n)
		}
	}
	if c.group != nil && len(e.all) > 0 {
		member := e.all[0]
		if last := c.lastLeader(); last != nil && !removed(last.Node) {
			member = last.Node
		}
		if listed := slices.DeleteFunc(slices.Clone(c.group.Voters(member, c.end)), removed); len(listed) > 0 {
			e.all, e.listed = listed, true
		}
	}
	e.missing = slices.DeleteFunc(slices.Clone(e.all), func(n roster.NodeIndex) bool { return !c.isMissing(n) })
	return e
}

// lacksMajority reports whether the voters that take part are known to be no majority.
func (e electorate) lacksMajority() bool {
	const usual = 3 // without a configuration, an idle voter may be in no line
	return (e.listed || len(e.all) >= usual) && 2*len(e.missing) >= len(e.all)
}

// lacksSpare reports whether voters are missing, and the others are just a majority.
func (e electorate) lacksSpare() bool {
	return e.listed && len(e.missing) > 0 && len(e.all)-len(e.missing) == len(e.all)/2+1
}

// endsEarly reports whether a node may still run, and its log does not tell what it does.
func (c *cluster) endsEarly(n roster.NodeIndex) bool {
	state := c.last(n).State
	return c.Evidence.Coverage(n).EndsEarly && state != report.StateDown && state != report.StateRemoved
}
