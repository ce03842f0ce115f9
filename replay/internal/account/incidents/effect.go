package incidents

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/account/states"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/analyze"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/infer/tables"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
)

// effect is an observation that a fault may explain, such as a change of leader or a failed client operation.
type effect struct {
	corrected.Span
	nodes claim.Nodes
	// tail is how long after a fault has ended it can still explain this effect, in microseconds.
	tail int64
	// alarming is true if the effect should become an incident of its own when no fault explains it.
	alarming bool
	// didHarm is true for a change of leader around which requests failed. It becomes an incident if no other explains it.
	didHarm bool
	// open is true if the logs do not show the end of the effect.
	open bool
	// ofLeader is true for a change of leader, a leaderless interval or a replica copy. For these effects, the method
	// mayCostLeader further restricts which faults can be blamed.
	ofLeader bool
	// unexplained is true if no known fault can be blamed, although one may have been active at the time.
	unexplained bool
	// series is set for periodic reports of failed requests. It runs from the first to the last report that the node made
	// without a long break, and only an incident that accounts for all of it can be blamed.
	series corrected.Span
	addTo  func(*Incident)
}

// effects returns the cluster's effects that still need an incident, in order of time. Findings and outages whose fault
// is already known are added directly to that fault's incident instead.
func (c *cluster) effects() (all []effect) {
	incidentOf := map[*cause.Fault]*Incident{}
	for _, n := range c.incidents {
		for _, f := range n.Faults {
			incidentOf[f] = n
		}
	}
	for _, i := range c.findings {
		if n := incidentOf[c.Findings[i].Fault]; n != nil {
			c.addFinding(n, i)
		} else if n := c.repairedBy(&c.Findings[i]); n != nil {
			c.addFinding(n, i)
		} else {
			all = append(all, c.findingEffect(i))
		}
	}
	for _, g := range c.groups {
		for _, change := range g.Changes {
			if !c.Causes.Calm(c.number, change.To()) {
				all = append(all, c.changeEffect(change))
			}
		}
	}
	viewsEnd := map[*leadership.Gap]corrected.Time{}
	for _, o := range c.state().Outages {
		if o.ViewOf != nil {
			viewsEnd[o.ViewOf] = max(viewsEnd[o.ViewOf], o.To())
		}
	}
	for gap := range c.gaps {
		all = append(all, gapEffect(gap, viewsEnd[gap]))
	}
	for _, o := range c.state().Outages {
		if n := incidentOf[o.Fault]; n != nil {
			n.Outages = append(n.Outages, o)
		} else if o.What == chronicle.AnswersNoReads && o.Fault == nil {
			all = append(all, outageEffect(o))
		}
	}
	for _, copied := range c.copies {
		all = append(all, copyEffect(copied))
	}
	for _, call := range c.calls {
		if call.GaveUp {
			all = append(all, callEffect(call))
		}
	}
	sorting.SortStableFunc(all, func(a, b effect) int { return cmp.Compare(a.From, b.From) })
	return all
}

func (c *cluster) addFinding(n *Incident, i int) {
	f := &c.Findings[i]
	n.Findings = append(n.Findings, i)
	if check.Contradicts(f.Kind) {
		n.Wrong++
	}
	n.timedOut = n.timedOut || isOfTimeouts(f.Claim.Kind)
	n.slowed = n.slowed || isSeriousSlowness(f)
	n.alarming = n.alarming || Alarming(f)
	if f.Claim.Kind == claim.ConfigForced {
		n.forcedConfigs++
	}
	if f.Claim.Kind == claim.ReportedDrops {
		n.Drops = append(n.Drops, f.Claim)
	}
}

func (c *cluster) findingEffect(i int) effect {
	f := &c.Findings[i]
	e := effect{
		Span:     corrected.Span{From: cmp.Or(f.Began, f.Claim.From()), To: f.Claim.To()},
		nodes:    f.Claim.Nodes,
		tail:     tail,
		alarming: Alarming(f),
		open:     f.Claim.Span().Open,
		addTo:    func(n *Incident) { c.addFinding(n, i) },
	}
	if f.Kind == check.PeerView {
		e.tail = threshold.LateReport
	}
	if f.Claim.Kind == claim.ReportedDrops || f.Claim.Kind == claim.ReportedTimeouts {
		e.series = c.seriesOf(i)
	}
	// A client that gives up on a slow request makes it fail, so such failures need an explanation as slowness does.
	wasSlow := f.Claim.Kind == claim.SlowRequests || f.Claim.Value("otherError") == claim.Flag(true)
	if wasSlow && e.alarming && f.Serious.To != 0 {
		node := f.Claim.Nodes
		if !c.explainsSlowness(node, f.Serious.From) || !c.explainsSlowness(node, f.Serious.To) {
			e.unexplained = true
			return e
		}
		e.From = f.Serious.From
	}
	// First look for a fault that was active when the finding began. Such a fault is a better explanation than a fault
	// that began halfway through the finding.
	beginning := e
	beginning.To = max(e.From, f.Claim.From())
	if !e.alarming || c.owner(beginning) != nil {
		return beginning
	}
	return e
}

// changeEffect returns the effect for a change of leader. An unplanned change is alarming if the old leader has no log
// of that time, because the missing log may hide a fault.
func (c *cluster) changeEffect(change leadership.Change) effect {
	during, old := corrected.Span{From: change.From(), To: change.To()}, change.Nodes[:1]
	lacking, _ := c.Evidence.Uncovered(old, during)
	failed := c.Evidence.InCluster(old[0], evidence.FailedRequests).Within(during.From-threshold.TooLate, during.To+tail)
	return effect{
		Span:     during,
		nodes:    old,
		tail:     tail,
		alarming: !change.HandedOver && len(lacking) > 0,
		didHarm:  !change.HandedOver && len(failed) > 0,
		ofLeader: true,
		addTo: func(n *Incident) {
			n.Changes = append(n.Changes, change)
			n.To = max(n.To, change.To())
			if n.Cause.Kind == claim.Unrecognised && len(failed) > 0 { // No fault says for how long the incident lasts.
				n.To = max(n.To, failed.Last().At)
			}
		},
	}
}

func gapEffect(gap *leadership.Gap, viewsEnd corrected.Time) effect {
	e := effect{
		Span:     corrected.Span{From: gap.From(), To: gap.To()},
		nodes:    gap.Nodes,
		tail:     tail,
		alarming: true,
		open:     gap.Span().Open,
		ofLeader: true,
		addTo: func(n *Incident) {
			n.Gaps = append(n.Gaps, gap)
			n.To = max(n.To, gap.To())
			n.ViewsEnd = max(n.ViewsEnd, viewsEnd)
		},
	}
	if gap.Leader != roster.None {
		e.nodes = claim.Nodes{gap.Leader}
	} else if gap.Span().From.Bound == claim.Noticed {
		// The logs show no leader before this leaderless interval, so the interval may have begun long before it was
		// noticed. Accept a fault that ended longer ago as its cause.
		e.tail = threshold.LateReport
	}
	return e
}

// outageEffect converts a member's outage into an effect that can be matched with a fault. The effect covers only the
// first seconds of the outage, because a fault that began later cannot be the cause.
func outageEffect(o states.Outage) effect {
	return effect{
		Span:     corrected.Span{From: o.From(), To: min(o.To(), o.From()+tail)},
		nodes:    o.Nodes,
		tail:     tail,
		alarming: true,
		open:     o.Span().Open,
		addTo: func(n *Incident) {
			n.Outages = append(n.Outages, o)
			n.To = max(n.To, o.To())
		},
	}
}

// copyEffect returns the effect for an unplanned tablet copy. It is alarming because Kudu makes such a copy only after
// it has lost a replica.
func copyEffect(copied tables.Copy) effect {
	return effect{
		Span:     copied.Span,
		nodes:    claim.Nodes{copied.Target},
		tail:     tail,
		alarming: true,
		ofLeader: true,
		addTo:    func(n *Incident) { n.copies = append(n.copies, copied) },
	}
}

func callEffect(call Call) effect {
	e := effect{
		Span:     call.Span,
		tail:     tail,
		alarming: true,
		addTo: func(n *Incident) {
			n.Failed = append(n.Failed, call)
			n.To = max(n.To, call.To)
		},
	}
	if call.Server != roster.None {
		e.nodes = claim.Nodes{call.Server}
	}
	return e
}

// Planned reports whether a finding is an operation that an operator ordered. A node joining a Cassandra ring does not
// count: that can take days, and would seem to explain everything that happens meanwhile.
func Planned(f *analyze.Finding) bool {
	switch f.Claim.Kind {
	case claim.Added, claim.AddedAsLearner, claim.Promoted, claim.GivenVote, claim.TakenOut:
		return true
	}
	return f.Kind == check.Handover || f.Kind == check.Maintenance
}

// Alarming reports whether a finding shows real harm. A term without a winner or a few slow requests are not alarming,
// because healthy clusters have them too.
func Alarming(f *analyze.Finding) bool {
	const many = 10
	switch f.Kind {
	case check.LostQuorum, check.ElectionStorm, check.DualLeader, check.LeaderDeposed, check.LeaderLost,
		check.LeaderChurn, check.DoubleVote, check.TermRegression, check.ElectionSafety, check.NotJoined,
		check.RepeatedError:
		return Matters(f)
	case check.SlowDisk:
		return len(f.Claim.Lines) >= many || f.To-f.From >= threshold.TooLate
	}
	return f.Grave || check.Contradicts(f.Kind)
}

// Matters reports whether a finding is worth mentioning in a summary. These findings are not:
//   - routine work, and notes that only explain a log line
//   - findings that clock error could explain
//   - the brief overlap of two leaders that occurs in any handover
//   - a single tablet's election that had no winner
func Matters(f *analyze.Finding) bool {
	twoLeaders := f.Kind == check.DualLeader || f.Kind == check.StaleLeader
	usual := trace.Time(threshold.ReorderWindow)
	if OfOneTablet(f) { // A busy server has many tablets, and a few of them always learn of a new leader late.
		usual = threshold.TooLate
	}
	asInAnyHandover := twoLeaders && f.To-f.From < usual
	if f.Kind == check.BurntTerm && OfOneTablet(f) { // When many tablets hold elections, some split votes are normal.
		return false
	}
	return !f.Routine && !f.Doubtful && !asInAnyHandover && check.Rank(f.Kind, false) <= check.RankBeside
}

// Repeats reports whether a finding adds nothing to what the incident already says.
func (n *Incident) Repeats(f *analyze.Finding) bool {
	switch {
	case slices.Contains(n.Faults, f.Fault):
		return true
	case f.Claim.Kind == claim.ConfigForced, f.Claim.Kind == claim.SteppedDownForTerm:
		return true
	case f.Kind == check.IdentityChanged:
		return slices.ContainsFunc(n.Faults, func(k *cause.Fault) bool {
			return k.Wipe != nil && k.Shares(f.Claim.Nodes)
		})
	case f.Kind == check.PeerView:
		return n.Cause.Kind != claim.Unrecognised
	case f.Kind == check.DoubtfulPause:
		return slices.ContainsFunc(n.Faults, func(k *cause.Fault) bool { return len(k.Candidates) > 0 })
	}
	return false
}

// Slight reports whether a finding is only a few slow disk syncs, which any busy machine has.
func Slight(f *analyze.Finding) bool { return f.Kind == check.SlowDisk && !Alarming(f) }
