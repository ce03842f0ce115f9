package states

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/coverage"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/support"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/manual"
	"tabletop/replay/text"
)

// End is the state of a cluster when its logs end.
type End struct {
	Leader     roster.NodeIndex // Leader is roster.None if no node is known to lead.
	Leaderless *bool            // Leaderless is nil if the logs do not show whether there is a leader.
	Members    claim.Nodes      // Members leaves out the nodes that have been removed from the cluster.
	Down       claim.Nodes
	Obstacles  []Obstacle // Obstacles lists the remaining problems, with the worst first.
	Says       claim.Claim
	// Incomplete lists the members whose logs are absent, begin after their start, or have gaps.
	Incomplete claim.Nodes

	cluster *cluster    // This is nil if none of the cluster's nodes has a log.
	split   claim.Claim // split is set if etcd's members no longer share one history.
	version manual.Version
	doubted bool
	unknown bool // This is true if the logs show neither who leads nor who is down.
	// situation caches the result of Situation, which searches the whole logs and is needed for each incident.
	situation *claim.Situation
}

// Unknown reports whether the logs show nothing about the end.
func (e *End) Unknown() bool {
	remarks, _ := e.Says.Value("obstacles").(claim.Claims)
	return e.unknown && len(remarks) == 0
}

// Doubt marks the end state as unknown. It is called when a log has a fatal line that no fault explains, since that
// node may have died.
func (e *End) Doubt() {
	e.Leader, e.Leaderless = roster.None, nil
	e.doubted, e.situation = true, nil
	e.Says = e.Says.With("first", nil).With("obstacles", nil).
		With("state", claim.Claims{claim.New(claim.EndAfterFatalLine)})
}

// OfRing reports whether the cluster is a Cassandra ring.
func (e *End) OfRing() bool { return e.cluster != nil && e.cluster.isRing() }

// IsWell reports whether nothing is known to be wrong when the logs end.
func (e *End) IsWell() bool { return len(e.Down)+len(e.Obstacles) == 0 && !e.isLeaderless() }

func (e *End) isLeaderless() bool { return e.Leaderless != nil && *e.Leaderless }

// readEnd fills in c.End from the nodes' states at the last instant of the logs.
func (c *cluster) readEnd() {
	end := &c.End
	end.cluster, end.Members = c, slices.DeleteFunc(slices.Clone(c.Members), c.wasRemoved)
	if c.Evidence.OutOfOrder(c.number, corrected.Span{From: c.end, To: c.end}) {
		end.Says, end.unknown = end.Says.With("state", claim.Claims{claim.New(claim.EndUnknown)}), true
		return
	}
	isUnread := func(n roster.NodeIndex) bool { return c.Evidence.Coverage(n).EndUnread }
	if slices.ContainsFunc(c.Members, isUnread) {
		end.Says, end.doubted = end.Says.With("state", claim.Claims{claim.New(claim.EndUnread)}), true
		return
	}
	end.split = c.findSplit()
	end.Down = c.endingAs(chronicle.Down)
	end.Incomplete = slices.DeleteFunc(c.Evidence.NotWhole(c.Members, c.Extent), c.wasOnlyIdle)
	state, absent := c.describeLeader(), c.describeAbsent()
	var remarks claim.Claims
	quoted := c.quoteOtherStates()
	// That no node is down takes all logs to show.
	absent[0] = support.Judge{Record: c.Evidence}.Limit(absent[0])
	switch rest := c.describeRest(); {
	case absent[0].Kind == claim.None && len(rest) > 0:
		state = rest
	case absent[0].Kind == claim.None && (len(state) == 0 || state[0].Kind == claim.EndLeaderUnknown):
		if len(quoted) == 0 {
			quoted = c.quoteWork()
		}
		state, end.unknown = claim.Claims{claim.New(claim.EndUnknown)}, len(quoted) == 0
		if len(quoted) > 0 {
			state, quoted = quoted[:1], quoted[1:]
		}
	case absent[0].Kind == claim.None:
	case absent[0].Kind == claim.EndNoneDown && len(quoted) > 0 && len(state) > 0: // It would read as an all-clear.
	case absent[0].Kind == claim.EndNoneDown && len(state) > 0:
		remarks = absent
	default:
		state = append(state, absent...)
	}
	last := len(state) - 1
	end.Says = end.Says.With("when", claim.At(c.Evidence.LastLine(c.Members[0]))).With("first", state[:last]).With("state", state[last:])
	if removed := c.endingAs(chronicle.Removed); len(removed) > 0 {
		remarks = append(remarks, claim.New(claim.EndRemoved).Of(removed...))
	}
	if end.split.Kind != claim.None {
		remarks = append(remarks, end.split)
	}
	if c.Causes.Calm(c.number, c.end) {
		end.Says = end.Says.With("obstacles", remarks)
		return
	}

	end.Obstacles = c.obstacles()
	for _, o := range end.Obstacles {
		switch {
		case !o.lacksMajority():
			remarks = append(remarks, o.Claim)
		case end.Leader == roster.None: // Otherwise it is said of the leader. After a removal, it would read as its effect.
			remarks = slices.Insert(remarks, 0, o.Claim)
		}
	}
	end.Says = end.Says.With("obstacles", append(remarks, quoted...))
}

// wasRemoved reports whether a node is no member when the logs end. A starting member of etcd logs all past changes
// again, so its log also names nodes that left long before it begins.
func (c *cluster) wasRemoved(n roster.NodeIndex) bool {
	change := c.Evidence.Reported(roster.None, n, evidence.MemberChanges).Last()
	return c.last(n).Condition == chronicle.Removed || change != nil && change.Kind != text.Admits
}

// wasOnlyIdle reports whether all that a node's log lacks is lines near the end. A follower may log nothing for hours,
// so it is no use asking for more of its log.
func (c *cluster) wasOnlyIdle(n roster.NodeIndex) bool {
	logs := c.Evidence.Coverage(n)
	whileWriting := corrected.Span{From: c.Extent.From, To: logs.Lines.To}
	return !logs.EndsEarly && len(c.Evidence.NotWhole(claim.Nodes{n}, whileWriting)) == 0
}

// endingAs returns the members that are in any of the given states when the logs end.
func (c *cluster) endingAs(states ...chronicle.Condition) claim.Nodes {
	other := func(n roster.NodeIndex) bool { return !slices.Contains(states, c.last(n).Condition) }
	return slices.DeleteFunc(slices.Clone(c.Members), other)
}

func (c *cluster) isMissing(n roster.NodeIndex) bool { return c.last(n).Absent() }

// describeLeader records in c.End who leads when the logs end, and returns a claim that says so. It returns nil for
// Cassandra, which has no leader, and for Kudu if no line mentions a master.
func (c *cluster) describeLeader() claim.Claims {
	if c.group == nil && c.Evidence.Node(c.Evidence.Logged(c.Members[0])[0]).Profile.AddressIsIdentity {
		return nil
	}
	mayLead := func(n roster.NodeIndex) bool { return c.Evidence.Node(n).Kind != trace.TabletServer }
	if !slices.ContainsFunc(c.Members, mayLead) {
		return nil
	}
	end := &c.End
	for _, n := range c.Members {
		if last := c.last(n); last.IsLeader() && (end.Leader == roster.None || last.Term > c.last(end.Leader).Term) {
			end.Leader = n
		}
	}
	says := claim.New(claim.EndLeaderUnknown).With("masters", claim.Flag(c.ofKudu()))
	switch {
	case end.Leader != roster.None && end.split.Kind == claim.EndTwoClusters:
		// The members form two clusters, and this node may lead the cluster that lacks the data.
		end.Leader = roster.None
	case end.Leader != roster.None:
		end.Leaderless = new(false)
		says = says.As(claim.EndLeads).Of(end.Leader).With("alone", claim.Flag(c.finalVoters().lacksMajority()))
	case c.noneLeads():
		end.Leaderless, says.Kind = new(true), claim.EndNoLeader
	}
	return claim.Claims{says}
}

func (c *cluster) describeAbsent() (all claim.Claims) {
	describe := func(kind claim.Kind, nodes claim.Nodes) {
		if len(nodes) > 0 {
			all = append(all, claim.New(kind).Of(nodes...))
		}
	}
	isOnlyMissed := func(n roster.NodeIndex) bool { return c.isOnlyMissed(n, c.last(n)) }
	down := slices.DeleteFunc(slices.Clone(c.End.Down), isOnlyMissed)
	if c.wereAllShutDown(down) {
		describe(claim.EndStopped, down)
	} else {
		describe(claim.NowDown, down)
	}
	away := c.endingAs(chronicle.Silent, chronicle.Paused, chronicle.CutOff, chronicle.Down, chronicle.NotStarted)
	describe(claim.EndUnreached, slices.DeleteFunc(away, func(n roster.NodeIndex) bool { return slices.Contains(down, n) }))
	describe(claim.NowSealed, c.endingAs(chronicle.Sealed))
	all = append(all, c.missedByOneSide()...)
	// A failed call to an address that no log gives a name tells nothing of a process, which may run at another address.
	notInDoubt := func(n roster.NodeIndex) bool { return !c.last(n).mayBeBack || c.Evidence.IsOnlyAddress(n) }
	describe(claim.EndPerhapsBack, slices.DeleteFunc(slices.Clone(c.Members), notInDoubt))
	describe(claim.EndStarting, slices.DeleteFunc(c.endingAs(chronicle.Unknown), c.mayHaveFinishedStarting))
	if len(all) == 0 {
		return claim.Claims{claim.New(claim.EndNoneDown).Of(c.Members...).During(c.end, c.end)}
	}
	return all
}

// mayHaveFinishedStarting is false if a node's last process lacks the line with which an earlier one finished its start.
func (c *cluster) mayHaveFinishedStarting(n roster.NodeIndex) bool {
	start, isLogged := c.Evidence.Start(n, c.end)
	return !isLogged || c.last(n).mayBeBack || !c.Evidence.NeverServesFrom(n, start)
}

// isOnlyMissed reports whether only its peers show that a node was down in an interval. They cannot tell why it does not
// answer, unless it announced its shutdown to them.
func (c *cluster) isOnlyMissed(n roster.NodeIndex, down Interval) bool {
	return down.Inferred && !c.Evidence.Covers(n, down.From.At)
}

// missedByOneSide says which nodes some witnesses cannot reach when the logs end, where the logs do not show which side
// is at fault.
func (c *cluster) missedByOneSide() (all claim.Claims) {
	for _, u := range c.Causes.Unreached {
		if c.Evidence.Node(u.Node).Cluster != c.number || !u.OneSided || !c.stillUnreached(u) || c.isMissing(u.Node) {
			continue
		}
		witnesses := slices.DeleteFunc(sorting.Sorted(slices.Values(u.Witnesses)), c.isDown)
		sameWitnesses := func(says claim.Claim) bool { return slices.Equal(says.Value("witnesses").(claim.Nodes), witnesses) }
		if i := slices.IndexFunc(all, sameWitnesses); i >= 0 {
			all[i].Nodes = append(all[i].Nodes, u.Node)
		} else if len(witnesses) > 0 {
			all = append(all, claim.New(claim.EndMissed).Of(u.Node).With("witnesses", claim.Nodes(witnesses)))
		}
	}
	return all
}

// wereAllShutDown reports whether the given nodes logged an orderly stop in the cluster's final shutdown. That is no
// incident, so only the end state can say why they are down.
func (c *cluster) wereAllShutDown(nodes claim.Nodes) bool {
	teardown, isTornDown := c.Causes.Teardown[c.number]
	return isTornDown && every(nodes, func(n roster.NodeIndex) bool {
		end := c.Evidence.Node(n).End
		return end != nil && end.Stopped && end.At >= teardown
	})
}

// noneLeads reports whether the cluster is known to have no leader when the logs end. That is clear if the logs end
// during a proven leaderless interval. Otherwise each voter must be ruled out as the leader, either because it is down
// or by its own complete log.
func (c *cluster) noneLeads() bool {
	gap, last, voters := c.openGap(), c.lastLeader(), c.finalVoters()
	if !voters.lacksMajority() && slices.ContainsFunc(voters.all, c.mayLeadUnseen) {
		return false
	}
	if slices.ContainsFunc(voters.all, c.foundPortTaken) {
		return false
	}
	if gap != nil && gap.Kind == claim.NoLeader {
		return true
	}
	since := corrected.Span{From: evidence.Dawn, To: c.end}
	if last != nil {
		since.From = last.From
	}
	running := slices.ContainsFunc(voters.all, func(n roster.NodeIndex) bool { return !slices.Contains(c.End.Down, n) })
	if running && c.Evidence.AnyOmits(voters.all[0], since) { // The missing lines may contain an election.
		return false
	}
	if running && last != nil && c.hasNamedSuccessor(last) {
		return false
	}
	// One side of a split cluster may have lost its leader while the other side still has one.
	if running && c.wasSplit() {
		return false
	}
	for _, n := range voters.all {
		state := c.last(n).Condition
		if state == chronicle.Down {
			continue
		}
		hasFullLog := c.Evidence.Covers(n, c.end) && c.Evidence.Coverage(n).Level == coverage.AllLines
		leadershipKnown := last != nil || gap != nil
		neverDeposed := last != nil && last.Node == n && !last.Ended
		mayStillLead := neverDeposed && state != chronicle.Silent && state != chronicle.Paused
		if !hasFullLog || !leadershipKnown || mayStillLead {
			return false
		}
	}
	return voters.listed || len(voters.all) > 1
}

// voterSet holds the voters of the cluster's main Raft group when the logs end. In Kudu these are the masters.
type voterSet struct {
	all, missing claim.Nodes
	listed       bool // listed is true if the voters come from a logged Raft configuration.
}

func (c *cluster) finalVoters() (e voterSet) {
	removed := func(n roster.NodeIndex) bool { return c.last(n).Condition == chronicle.Removed }
	for _, n := range c.Members {
		if c.Evidence.Node(n).Kind != trace.TabletServer && !removed(n) {
			e.all = append(e.all, n)
		}
	}
	if c.group != nil && len(e.all) > 0 {
		// A node without a log may have left the voters, and would then be listed only by an outdated configuration.
		hasLog := func(n roster.NodeIndex) bool { return c.Evidence.Node(n).HasLines }
		member := e.all[max(0, slices.IndexFunc(e.all, hasLog))]
		if last := c.lastLeader(); last != nil && !removed(last.Node) {
			member = last.Node
		}
		listed := slices.DeleteFunc(slices.Clone(c.group.Voters(member, c.end)), removed)
		forgotVoters := len(listed) < len(e.all) && c.awaitsLog(member)
		if len(listed) > 0 && !forgotVoters {
			e.all, e.listed = listed, true
		}
	}
	e.missing = slices.DeleteFunc(slices.Clone(e.all), func(n roster.NodeIndex) bool { return !c.isMissing(n) })
	return e
}

// lacksMajority reports whether so many voters are known to be absent that no majority is left.
func (e voterSet) lacksMajority() bool {
	// If no Raft configuration was logged, we know only the voters that some line happens to mention. With fewer than
	// three, we have probably missed some, and cannot tell what a majority is.
	const usual = 3
	allKnown := e.listed || len(e.all) >= usual
	return allKnown && e.mayLackMajority()
}

// mayLackMajority reports whether at least half of the voters that the logs mention are absent.
func (e voterSet) mayLackMajority() bool { return 2*len(e.missing) >= len(e.all) }

// lacksSpare reports whether some voters are absent, and losing one more would cost the majority.
func (e voterSet) lacksSpare() bool {
	return e.listed && len(e.missing) > 0 && len(e.all)-len(e.missing) == len(e.all)/2+1
}

// endsEarly reports whether a node's log ends before the other logs, although the node may still be running.
func (c *cluster) endsEarly(n roster.NodeIndex) bool {
	state := c.last(n).Condition
	return c.Evidence.Coverage(n).EndsEarly && state != chronicle.Down && state != chronicle.Removed
}

var showsRole = evidence.Where(func(f *timeline.Fact) bool {
	return slices.ContainsFunc([]text.Kind{text.RoleIs, text.StepsDown, text.Stands, text.Votes, text.LeaderIs}, f.Says)
})

// mayLeadUnseen reports whether a running node's log lacks the start of its last process, and has no later line that
// shows the node's role. The node may then have been elected before its first line.
func (c *cluster) mayLeadUnseen(n roster.NodeIndex) bool {
	processes := c.Evidence.Node(n).Incarnations
	if len(processes) == 0 || slices.Contains(c.End.Down, n) {
		return false
	}
	last := processes[len(processes)-1]
	lacksStart := !last.Started || last.StartMissing
	roles := c.Evidence.Stated(n, showsRole).Within(c.Evidence.Corrected(n, last.From), c.end)
	return lacksStart && len(roles) == 0
}
