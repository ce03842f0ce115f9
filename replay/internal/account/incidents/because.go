package incidents

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace/chronicle"
	"tabletop/engine/trace/query"
	"tabletop/replay/internal/account/states"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// This file explains why an incident happened.

// maxCauses is how many causes are named for one incident. Any further causes are only counted.
const maxCauses = 3

// chain holds the faults of an incident in order of time, and marks the fault that did the harm.
type chain struct {
	faults claim.Claims
	// decider is the index of the decisive fault, such as the second of two crashes in a cluster of three.
	decider int
	// The field result says what the decisive fault led to, such as too few voters being left. It is the zero claim if
	// that is unknown or needs no explanation.
	result claim.Claim
	// leavesMajority is true if the cluster lost its majority, but the known faults hit too few voters to explain that.
	leavesMajority bool
	rawError       claim.Quote // rawError is the first logged error that the faults give in fewer words.
	errorLines     []logfile.Ref
}

// chainOf lists an incident's faults, and finds the fault that cost the cluster or some tablets their majority.
func (c *cluster) chainOf(n *Incident) chain {
	at, lost, result := c.lostMajority(n)
	n.Blamed = n.Faults
	if result.Kind != claim.None {
		n.Blamed = c.presentAt(n, at, lost)
	}
	k := chain{faults: c.causes(n)}
	k.leavesMajority = len(n.Blamed) == len(n.Faults) && k.faults[len(k.faults)-1].Kind != claim.Unrecognised && c.leavesMajority(n)
	if !n.diagnosed {
		k.simplifyErrors()
		return k
	}
	if n.quorum == nil && len(k.faults) > 1 && n.hasStatedErrorBesideExits() {
		k.faults = append(claim.Claims{n.Cause.Claim}, otherExits(n)...)
		k.simplifyErrors()
		return k
	}
	k.simplifyErrors()
	k.decider = max(0, slices.IndexFunc(k.faults, func(f claim.Claim) bool {
		return n.Cause.Shares(f.Nodes) && f.From() >= n.Cause.From()
	}))
	if result.Kind != claim.None {
		c.chooseDecider(&k, at, lost, result)
	}
	return k
}

// lostMajority says how the faults of a diagnosed incident cost the cluster or some tablets their majority. It also
// returns the nodes that were missing, and a time by which they all had been. The claim is zero if no majority was lost.
func (c *cluster) lostMajority(n *Incident) (at corrected.Time, lost claim.Nodes, result claim.Claim) {
	if !n.diagnosed || slices.ContainsFunc(n.Faults, inWholeStop) {
		return at, nil, result
	}
	if at, lost, result = c.votersLeft(n); result.Kind == claim.None {
		return tabletsLost(n)
	}
	return at, lost, result
}

// presentAt returns the faults that a lost majority needed, and those of the incident that came while it lasted. A node
// may have been missing since an earlier incident, whose fault is then needed too.
func (c *cluster) presentAt(n *Incident, at corrected.Time, lost claim.Nodes) []*cause.Fault {
	var harm corrected.Span
	if gap := n.longestGap(); gap != nil && n.Harm.Count(query.Unavailable) == 0 {
		harm = corrected.Span{From: gap.From(), To: gap.To()}
	} else {
		harm = n.Span
	}
	all := slices.DeleteFunc(slices.Clone(n.Faults), func(f *cause.Fault) bool {
		wasOver := !f.Span().Open && f.Wipe == nil && f.To() < harm.From-tail
		return f != n.Cause && (wasOver || f.From() > max(at, harm.To))
	})
	for _, node := range lost {
		hit := func(f *cause.Fault) bool { return slices.Contains(f.Had(), node) }
		missingSince := at
		if own := slices.IndexFunc(all, hit); own >= 0 {
			missingSince = min(at, all[own].From())
		}
		for _, s := range c.around(missingSince, missingSince, threshold.TooLate) {
			if s.of != n && s.From < missingSince && hit(s.fault) && !slices.Contains(all, s.fault) {
				all = append(all, s.fault)
			}
		}
	}
	sorting.SortStableFunc(all, func(a, b *cause.Fault) int { return cmp.Compare(a.From(), b.From()) })
	return all
}

// chooseDecider records in the chain which fault cost the majority. Given the nodes that were missing at some time, it
// chooses the latest fault that had taken out one of those nodes by then.
func (c *cluster) chooseDecider(k *chain, at corrected.Time, lost claim.Nodes, result claim.Claim) {
	for i, f := range k.faults {
		isLost := func(n roster.NodeIndex) bool { return slices.Contains(lost, n) }
		if !slices.ContainsFunc(f.Nodes, isLost) || f.From() > at {
			continue
		}
		tookPart := func(n roster.NodeIndex) bool { return !c.state().Nodes[n].At(f.From() - startSlack/4).Absent() }
		// Keep the earlier choice if this fault hit only nodes that were already absent, since it made nothing worse.
		if k.result.Kind != claim.None && !slices.ContainsFunc(f.Nodes, tookPart) {
			continue
		}
		// This fault also hit nodes that the caller did not count as lost. A statement such as "2 of 5 voters were left"
		// would understate the fault, so make no such statement.
		if slices.ContainsFunc(f.Nodes, func(n roster.NodeIndex) bool { return !isLost(n) }) {
			k.result = claim.Claim{}
			return
		}
		k.decider, k.result = i, result
		if len(f.Nodes) == 1 && c.state().Nodes[f.Nodes[0]].At(at).Condition == chronicle.NoVote {
			k.faults[i] = claim.New(claim.CannotVote).Of(f.Nodes...).Over(f.Span()).By(f.Lines...)
		}
	}
}

// votersLeft checks whether missing voters explain the incident's longest leaderless interval. It returns a time early
// in that interval, the voters that were absent then, and a claim such as "1 of 3 voters was left". The claim is zero if
// a majority was left, or if all voters were absent.
func (c *cluster) votersLeft(n *Incident) (at corrected.Time, lost claim.Nodes, result claim.Claim) {
	gap := n.longestGap()
	if gap == nil || len(gap.Voters) < 2 {
		return at, nil, result
	}
	at = gap.From().Add(min(gap.To().Sub(gap.From())/2, threshold.CauseEstimate))
	voters := 0
	for _, v := range gap.Voters {
		now := c.state().Nodes[v].At(at)
		servesNobody := func(o states.Outage) bool {
			return o.What == chronicle.AnswersNoReads && o.Nodes[0] == v && o.From() < gap.From()-startSlack && o.To() >= at
		}
		if now.Condition.IsOfMember() {
			voters++
		}
		// Missing lines can leave a node's state unknown, although the lines of the gap show that it did not answer.
		wentAway := now.Condition == chronicle.Unknown && slices.Contains(silentIn(gap), v) &&
			slices.ContainsFunc(n.Faults, func(f *cause.Fault) bool { return f.Shares(claim.Nodes{v}) })
		if now.Absent() || wentAway || slices.ContainsFunc(n.Outages, servesNobody) {
			lost = append(lost, v)
		}
	}
	if left := voters - len(lost); left > 0 && 2*left <= voters {
		result = claim.New(claim.VotersLeft).With("count", claim.Counted(left)).With("total", claim.Counted(voters))
	}
	return at, lost, result
}

// tabletsLost counts the tablets that lost their majority when a second server failed while the first was still absent.
// It returns a time just after the last such failure, the servers that they lost, and a claim with the number of tablets.
func tabletsLost(n *Incident) (at corrected.Time, lost claim.Nodes, result claim.Claim) {
	tablets, unreplicated := map[*query.TabletHistory]bool{}, map[*query.TabletHistory]bool{}
	at = evidence.Dawn
	for _, s := range n.unhealthyIntervals {
		switch {
		case s.Health != query.Unavailable:
			continue
		case len(s.Last().Replicas) == 1:
			unreplicated[s.Tablet] = true
		case len(s.Lost) > 1:
			tablets[s.Tablet] = true
		default:
			continue
		}
		for _, server := range s.Lost {
			if !slices.Contains(lost, server) {
				at, lost = max(at, s.From+startSlack), append(lost, server)
			}
		}
	}
	if len(tablets) > 0 && len(n.Faults) > 1 {
		result = claim.New(claim.MajoritiesLost).With("count", claim.Count{N: len(tablets), Bound: n.Harm.Bound()}).
			With("unreplicated", claim.Counted(len(unreplicated)))
	}
	return at, lost, result
}

// because returns the claim that explains why an incident happened.
func (c *cluster) because(n *Incident, k chain) claim.Claim {
	besideTwoLeaders := func(i int) bool { return c.Findings[i].Beside }
	leaderPaused := len(k.faults) == 1 && n.Cause.Cause == report.CausePause && n.Cause.Shares(k.faults[0].Led)
	switch {
	case leaderPaused && n.diagnosed && slices.ContainsFunc(n.Findings, besideTwoLeaders):
		return claim.New(claim.WokeAsLeader).With("pause", k.faults[0])
	case k.result.Kind != claim.None:
		return claim.New(claim.Chain).
			With("before", firstFew(shortenAndMerge(k.faults[:k.decider]))).
			With("fault", k.faults[k.decider].Shortened()).
			With("result", k.result).
			With("later", firstFew(shortenAndMerge(slices.CompactFunc(slices.Clone(k.faults[k.decider+1:]), sameFault))))
	case k.leavesMajority:
		return claim.New(claim.NotEnough).With("what", firstFew(k.faults)).With("added", c.silentNewcomers(n.longestGap()))
	case len(k.faults) == 2 && cause.IsUnseenRestart(k.faults[0]) && k.faults[1].Kind == claim.Unrecognised:
		return claim.New(claim.Dated).With("what", k.faults) // The times of the node's lines are all that is known.
	case !n.diagnosed && len(k.faults) > 1:
		return claim.New(claim.Dated).With("what", firstFew(shortenAndMerge(k.faults)))
	}
	return claim.New(claim.Dated).With("what", firstFew(withoutOutages(k.faults)))
}

// beforeHarm returns the faults up to and including the fault that did the harm, or all faults if that is unknown.
func (k chain) beforeHarm() claim.Claims {
	if k.result.Kind == claim.None {
		return k.faults
	}
	return k.faults[:k.decider+1]
}

// withoutOutages switches to the short wording of any fault whose full wording also says who could not be served. The
// report describes that outage separately, and should not say it twice.
func withoutOutages(faults claim.Claims) claim.Claims {
	faults = slices.Clone(faults)
	for i, f := range faults {
		if describesOutage(f) {
			faults[i] = f.Shortened()
		}
	}
	return faults
}

// describesOutage reports whether the full wording of a fault also says who could not be served.
func describesOutage(fault claim.Claim) bool {
	operation, _ := fault.Value("operation").(claim.Claim)
	alarms := []claim.Kind{claim.NoSpace, claim.NoSpaceEndUnlogged, claim.Corrupt, claim.CorruptEndUnlogged}
	finishedDefragmenting := operation.Kind == claim.Defragmented && !operation.Span().Open
	return slices.Contains(alarms, fault.Kind) || finishedDefragmenting
}

func sameFault(a, b claim.Claim) bool { return a.Kind == b.Kind && slices.Equal(a.Nodes, b.Nodes) }

func shortened(all claim.Claims) claim.Claims {
	all = slices.Clone(all)
	for i := range all {
		all[i] = all[i].Shortened()
	}
	return all
}

// firstFew limits a list to maxCauses entries. If there are more causes, the last entry counts the omitted ones.
func firstFew(causes claim.Claims) claim.Claims {
	if len(causes) <= maxCauses {
		return causes
	}
	more := claim.New(claim.MoreFaults).With("count", claim.Counted(len(causes)-maxCauses+1))
	return slices.Concat(causes[:maxCauses-1], claim.Claims{more})
}

// hasStatedErrorBesideExits reports whether the incident was caused by a logged error, such as a full disk, and consists
// of more than just process exits.
func (n *Incident) hasStatedErrorBesideExits() bool {
	return errorRank(n.Cause) >= 0 && slices.ContainsFunc(n.Faults, func(f *cause.Fault) bool { return !isExit(f) })
}

// otherExits summarizes the process exits and failed starts in an incident, apart from its main cause.
func otherExits(n *Incident) claim.Claims {
	if len(n.Faults) == 2 && n.Faults[1] != n.Cause && n.Faults[1].Kind == claim.Exited {
		return claim.Claims{n.Faults[1].As(claim.ExitFollowed)}
	}
	var tally Tally
	for _, f := range n.Faults {
		if f != n.Cause {
			tally.addFault(f)
		}
	}
	if counts := tally.Claims(); len(counts) > 0 {
		return claim.Claims{claim.New(claim.Followed).With("counts", counts)}
	}
	return nil
}

// nearestCause returns the reason that a leader logged for stepping down, or nil if no leader logged one.
func nearestCause(n *Incident) claim.Value {
	for _, gap := range n.Gaps {
		for _, why := range gap.Why {
			if why.Kind == claim.Resigned {
				return why
			}
		}
	}
	return nil
}

// causes returns the claims that describe an incident's faults. It also records who was the leader when each fault
// began, so that a sentence can call that node the leader.
func (c *cluster) causes(n *Incident) claim.Claims {
	all := c.supportedCauses(n)
	if last := &all[len(all)-1]; last.Kind == claim.Unrecognised {
		*last = last.With("logsMissing", claim.Flag(n.Missing.Kind != claim.None)).With("nearest", nearestCause(n))
		last.Lines = nil // These lines show only the effects, so they must not be cited as evidence of the cause.
	}
	if errorRank(n.Cause) >= 0 {
		return all
	}
	for i := range all {
		// The harm already says how long all nodes were down. A second duration for the same nodes would contradict it.
		if n.allDown.Kind != claim.None && len(all[i].Nodes) == len(n.allDown.Nodes) {
			all[i].Vague = true
		}
		// Do not call a node "the leader" in these faults. A Vault server that has just started cannot be leading, and
		// it does not matter who led when all nodes stopped.
		if all[i].Kind == claim.SealedAfterStart || all[i].Kind == claim.AllStopped {
			continue
		}
		if i == 0 && len(n.Changes) > 0 && mayHaveCaused(all[i], n.Changes[0]) {
			all[i].Led = n.Changes[0].Nodes[:1]
		} else {
			all[i].Led = c.leaderBefore(all[i].From())
		}
	}
	return all
}

// mayHaveCaused reports whether a change of leader seems to come just before a fault only because the fault's start is
// not known exactly.
func mayHaveCaused(fault claim.Claim, change leadership.Change) bool {
	began := fault.Span().From
	isClearlyEarlier := began.Bound == claim.About && change.From() < began.At.Add(-began.Off)-threshold.CauseEstimate
	return change.From() < began.At+startSlack && !isClearlyEarlier
}

// supportedCauses describes the faults in n.Blamed, and removes those of which nothing may be told. If the incident's
// cause is not among the named faults, the last claim says that the cause is unknown.
func (c *cluster) supportedCauses(n *Incident) claim.Claims {
	var told []*cause.Fault
	for _, f := range n.Blamed {
		if n.Names(f) && !c.isKnownOnlyToPeers(f) {
			told = append(told, f)
		} else if says := c.asLogged(f); says.Kind != claim.None {
			logged := *f
			logged.Claim, logged.Cause, logged.Parts = says, report.CauseUnknown, nil
			told = append(told, &logged)
		}
	}
	n.Blamed = told
	all := slices.CompactFunc(c.causeClaims(n, told), missSameNodes)
	saysUnknown := func(f *cause.Fault) bool { return f.Cause == report.CauseUnknown && f.Kind != claim.Restarted }
	if !n.Names(n.Cause) && !slices.ContainsFunc(told, saysUnknown) {
		all = append(all, claim.New(claim.Unrecognised).Of(n.Cause.Nodes...).Over(n.Cause.Span()))
	}
	return all
}

// missSameNodes reports whether two faults say only that the same nodes could not be reached, so that one sentence is enough.
func missSameNodes(a, b claim.Claim) bool {
	nodes := func(says claim.Claim, name string) claim.Nodes {
		all, _ := says.Value(name).(claim.Nodes)
		return all
	}
	return len(nodes(a, "unreached")) > 0 && slices.Equal(nodes(a, "unreached"), nodes(b, "unreached")) &&
		slices.Equal(nodes(a, "witnesses"), nodes(b, "witnesses"))
}

// leaderBefore returns the node that led just before the given time, or an empty list if that is unknown.
func (c *cluster) leaderBefore(at corrected.Time) (leader claim.Nodes) {
	for _, g := range c.groups {
		l := g.Latest(at - 1)
		if l == nil {
			continue
		}
		ledUntilThen := !l.Ended || l.To >= at-startSlack
		notMissedYet := !l.SteppedDown && g.GapAt(at-startSlack) == nil
		if ledUntilThen || notMissedYet {
			leader = claim.Nodes{l.Node}
		}
	}
	return leader
}
