package incidents

import (
	"slices"

	"tabletop/engine/trace/query"
	"tabletop/replay/internal/account/states"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// Why an incident happened.

// shown is how many causes an incident tells.
const shown = 3

// chain is the faults of an incident, by time.
type chain struct {
	faults claim.Claims
	// decider is the place of the one that did the harm, and result says how. That has no kind where it is not known,
	// or where a single fault needs no more words.
	decider int
	result  claim.Claim
}

// chainOf finds which of an incident's faults took the majority of the voters, or of tablets.
func (c *cluster) chainOf(n *Incident) chain {
	k := chain{faults: c.causes(n)}
	if n.quorum == nil && len(k.faults) > 1 && n.hasStatedErrorBesideExits() {
		k.faults = append(claim.Claims{n.Cause.Claim}, otherExits(n)...)
		return k
	}
	k.decider = max(0, slices.IndexFunc(k.faults, func(f claim.Claim) bool { return n.Cause.Shares(f.Nodes) && f.From() >= n.Cause.From() }))
	if slices.ContainsFunc(n.Faults, inWholeStop) {
		return k
	}
	if at, lost, result := c.votersLeft(n); result.Kind != claim.None {
		c.decide(&k, at, lost, result)
	} else if at, lost, result := tabletsLost(n); result.Kind != claim.None {
		c.decide(&k, at, lost, result)
	}
	return k
}

// decide makes the last fault that had hit one of some nodes at a moment the one that did the harm.
func (c *cluster) decide(k *chain, at corrected.Time, lost claim.Nodes, result claim.Claim) {
	for i, f := range k.faults {
		isLost := func(n roster.NodeIndex) bool { return slices.Contains(lost, n) }
		if !slices.ContainsFunc(f.Nodes, isLost) || f.From() > at {
			continue
		}
		tookPart := func(n roster.NodeIndex) bool { return !c.state().Nodes[n].At(f.From() - lead/4).Absent() }
		if k.result.Kind != claim.None && !slices.ContainsFunc(f.Nodes, tookPart) { // it hit those that were out already
			continue
		}
		if slices.ContainsFunc(f.Nodes, func(n roster.NodeIndex) bool { return !isLost(n) }) { // the count is not yet of all its nodes
			k.result = claim.Claim{}
			return
		}
		k.decider, k.result = i, result
		if len(f.Nodes) == 1 && c.state().Nodes[f.Nodes[0]].At(at).State == report.StateNoVote {
			k.faults[i] = claim.New(claim.CannotVote).Of(f.Nodes...).Over(f.Span()).By(f.Lines...)
		}
	}
}

// votersLeft counts those that took part early in the incident's longest time without a leader, if they were too few.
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
			return o.What == report.OutageMember && o.Nodes[0] == v && o.From() < gap.From()-lead && o.To() >= at
		}
		if now.State != report.StateRemoved {
			voters++
		}
		if now.Absent() || slices.ContainsFunc(n.Outages, servesNobody) {
			lost = append(lost, v)
		}
	}
	if left := voters - len(lost); left > 0 && 2*left <= voters {
		result = claim.New(claim.VotersLeft).With("count", claim.Counted(left)).With("total", claim.Counted(voters))
	}
	return at, lost, result
}

// tabletsLost counts the tablets that one server's fault cost their majority, when another server was out already.
func tabletsLost(n *Incident) (at corrected.Time, lost claim.Nodes, result claim.Claim) {
	tablets := map[*query.TabletHistory]bool{}
	for _, s := range n.spells {
		if s.Health != query.Unavailable || len(s.Lost) < 2 || len(s.Last().Replicas) == 1 {
			continue
		}
		if lost == nil {
			at, lost = s.From+lead, claim.Nodes{s.Latest}
		}
		if s.Latest == lost[0] {
			tablets[s.Tablet] = true
		}
	}
	if len(tablets) > 0 && len(n.Faults) > 1 {
		result = claim.New(claim.MajoritiesLost).With("count", claim.Count{N: len(tablets), Bound: n.Harm.Bound()})
	}
	return at, lost, result
}

// because says why an incident happened.
func (c *cluster) because(n *Incident, k chain) claim.Claim {
	besideTwoLeaders := func(i int) bool { return c.Findings[i].Beside }
	leaderPaused := len(k.faults) == 1 && n.Cause.Cause == report.CausePause && n.Cause.Shares(k.faults[0].Led)
	switch {
	case leaderPaused && slices.ContainsFunc(n.Findings, besideTwoLeaders):
		return claim.New(claim.WokeAsLeader).With("pause", k.faults[0])
	case k.result.Kind != claim.None && slices.ContainsFunc(k.faults, quotesError): // an error must come last
		return claim.New(claim.ChainOfErrors).With("result", k.result).With("what", firstFew(k.faults))
	case k.result.Kind != claim.None:
		return claim.New(claim.Chain).
			With("before", firstFew(shortened(k.faults[:k.decider]))).
			With("fault", k.faults[k.decider].Shortened()).
			With("result", k.result).
			With("later", firstFew(slices.CompactFunc(shortened(k.faults[k.decider+1:]), sameFault)))
	}
	return claim.New(claim.Dated).With("what", firstFew(withoutOutages(k.faults)))
}

// beforeHarm leaves out the faults that came after the one that did the harm.
func (k chain) beforeHarm() claim.Claims {
	if k.result.Kind == claim.None {
		return k.faults
	}
	return k.faults[:k.decider+1]
}

// deciderAmong tells the fault that did the harm in short, and counts the others of so many.
func (k chain) deciderAmong(count int) claim.Claims {
	all := claim.Claims{k.faults[k.decider].Shortened()}
	if count > 1 {
		all = slices.Insert(all, 0, claim.New(claim.OtherFaults).With("count", claim.Counted(count-1)))
	}
	return all
}

// withoutOutages shortens the faults whose full words would repeat the harm.
func withoutOutages(faults claim.Claims) claim.Claims {
	faults = slices.Clone(faults)
	for i, f := range faults {
		if isOutage(f) {
			faults[i] = f.Shortened()
		}
	}
	return faults
}

// isOutage reports whether the full words for a fault say who could not be served, which the harm does.
func isOutage(fault claim.Claim) bool {
	operation, _ := fault.Value("operation").(claim.Claim)
	alarms := []claim.Kind{claim.NoSpace, claim.NoSpaceEndUnlogged, claim.Corrupt, claim.CorruptEndUnlogged}
	return slices.Contains(alarms, fault.Kind) || operation.Kind == claim.Defragmented && !operation.Span().Open
}

func quotesError(fault claim.Claim) bool { return fault.Value("error") != nil }

func sameFault(a, b claim.Claim) bool { return a.Kind == b.Kind && slices.Equal(a.Nodes, b.Nodes) }

func shortened(all claim.Claims) claim.Claims {
	all = slices.Clone(all)
	for i := range all {
		all[i] = all[i].Shortened()
	}
	return all
}

// firstFew counts the causes that are too many to tell.
func firstFew(causes claim.Claims) claim.Claims {
	if len(causes) <= shown {
		return causes
	}
	more := claim.New(claim.MoreFaults).With("count", claim.Counted(len(causes)-shown+1))
	return slices.Concat(causes[:shown-1], claim.Claims{more})
}

// hasStatedErrorBesideExits reports whether an incident is of stated errors, and not only of processes that they ended.
func (n *Incident) hasStatedErrorBesideExits() bool {
	return errorRank(n.Cause) >= 0 && slices.ContainsFunc(n.Faults, func(f *cause.Fault) bool { return !isExit(f) })
}

// otherExits counts the processes that ended in an incident whose cause is told alone.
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

// nearestCause returns the reason that a leader stated for stepping down, nil if none did.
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

// causes says what went wrong, and which of the nodes led.
func (c *cluster) causes(n *Incident) claim.Claims {
	all := c.causeClaims(n)
	if n.Cause.Kind == claim.Unrecognised {
		all[0] = all[0].With("logsMissing", claim.Flag(n.Missing.Kind != claim.None)).With("nearest", nearestCause(n))
		all[0].Lines = nil // they are those of its effects
	}
	if errorRank(n.Cause) >= 0 {
		return all
	}
	for i := range all {
		if all[i].Kind == claim.SealedAfterStart || all[i].Kind == claim.AllStopped { // a new process does not lead
			continue
		}
		if i == 0 && len(n.Changes) > 0 && n.Changes[0].From() < all[i].From()+lead {
			all[i].Led = n.Changes[0].Nodes[:1]
		} else {
			all[i].Led = c.leaderBefore(all[i].From())
		}
	}
	return all
}

// leaderBefore returns who led until a fault began, nobody if that is not known.
func (c *cluster) leaderBefore(at corrected.Time) (leader claim.Nodes) {
	for _, g := range c.groups {
		l := g.Latest(at - 1)
		if l == nil {
			continue
		}
		ledUntilThen := !l.Ended || l.To >= at-lead
		notMissedYet := !l.SteppedDown && g.GapAt(at-lead) == nil
		if ledUntilThen || notMissedYet {
			leader = claim.Nodes{l.Node}
		}
	}
	return leader
}
