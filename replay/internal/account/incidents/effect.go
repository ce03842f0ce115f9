package incidents

import (
	"cmp"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/account/states"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/analyze"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/infer/tables"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// effect is something that a fault may explain.
type effect struct {
	corrected.Span
	nodes    claim.Nodes
	tail     int64 // for how long after its end a fault still explains it
	alarming bool  // if nothing explains it, it is an incident of its own
	open     bool  // the logs show no end
	ofLeader bool  // it is a change of leader or of replicas, or a time without a leader
	addTo    func(*Incident)
}

// effects returns the findings, changes of leader, times without one and failed operations, by time. A finding that
// tells a fault goes to its incident at once.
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
	for gap := range c.gaps {
		all = append(all, gapEffect(gap))
	}
	for _, o := range c.state().Outages {
		if n := incidentOf[o.Fault]; n != nil {
			n.Outages = append(n.Outages, o)
		} else if o.What == report.OutageMember && o.Fault == nil {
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
	slices.SortStableFunc(all, func(a, b effect) int { return cmp.Compare(a.From, b.From) })
	return all
}

func (c *cluster) addFinding(n *Incident, i int) {
	f := &c.Findings[i]
	n.Findings = append(n.Findings, i)
	if check.Contradicts(f.Kind) {
		n.Wrong++
	}
	n.timedOut = n.timedOut || isOfTimeouts(f.Claim.Kind)
	n.alarming = n.alarming || Alarming(f)
	if f.Claim.Kind == claim.ConfigForced {
		n.forcings++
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
	beginning := e // what lasts long is explained by its beginning
	beginning.To = f.Claim.From()
	if !e.alarming || c.owner(beginning) != nil {
		return beginning
	}
	return e
}

// changeEffect is alarming if the old leader has no log of that time: then it may well have had a fault.
func (c *cluster) changeEffect(change leadership.Change) effect {
	during, old := corrected.Span{From: change.From(), To: change.To()}, change.Nodes[:1]
	lacking, _ := c.Evidence.Uncovered(old, during)
	return effect{
		Span:     during,
		nodes:    old,
		tail:     tail,
		alarming: !change.HandedOver && len(lacking) > 0,
		ofLeader: true,
		addTo: func(n *Incident) {
			n.Changes = append(n.Changes, change)
			n.To = max(n.To, change.To())
		},
	}
}

func gapEffect(gap *leadership.Gap) effect {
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
		},
	}
	if gap.Leader != roster.None {
		e.nodes = claim.Nodes{gap.Leader}
	} else if gap.Span().From.Bound == claim.Noticed { // nothing shows a leader before it, so it may have begun long ago
		e.tail = threshold.LateReport
	}
	return e
}

// outageEffect is explained by what held as the first request waited in vain.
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

// copyEffect is alarming, as Kudu copies a replica without a plan only when it has lost one.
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

// Planned reports whether a finding is an operation that somebody ordered. A node's joining a ring is none here: it may
// take days, and would seem to explain all that happens in them.
func Planned(f *analyze.Finding) bool {
	switch f.Claim.Kind {
	case claim.Added, claim.AddedAsLearner, claim.Promoted, claim.TakenOut:
		return true
	}
	return f.Kind == check.Handover || f.Kind == check.Maintenance
}

// Alarming reports whether a finding is harm done. A term without a leader or a few slow requests happen in a healthy
// cluster.
func Alarming(f *analyze.Finding) bool {
	const many = 10
	switch f.Kind {
	case check.LostQuorum, check.ElectionStorm, check.DualLeader, check.LeaderDeposed, check.LeaderChurn,
		check.DoubleVote, check.TermRegression, check.ElectionSafety, check.NotJoined, check.RepeatedError:
		return Matters(f)
	case check.SlowDisk:
		return len(f.Claim.Lines) >= many || f.To-f.From >= threshold.TooLate
	}
	return f.Grave || check.Contradicts(f.Kind)
}

// Matters reports whether a finding is worth telling: it is no routine, the clocks are known well enough for it, and it
// does more than explain a line.
func Matters(f *analyze.Finding) bool {
	twoLeaders := f.Kind == check.DualLeader || f.Kind == check.StaleLeader
	usual := trace.Time(threshold.ReorderWindow)
	if OfOneTablet(f) { // of the many on a busy server, one or another is late
		usual = threshold.TooLate
	}
	asInAnyHandover := twoLeaders && f.To-f.From < usual
	if f.Kind == check.BurntTerm && OfOneTablet(f) { // among many elections some votes are split
		return false
	}
	return !f.Routine && !f.Doubtful && !asInAnyHandover && check.Rank(f.Kind, false) <= check.RankBeside
}

// Slight reports whether a finding is a slow sync or two, as any busy machine has.
func Slight(f *analyze.Finding) bool { return f.Kind == check.SlowDisk && !Alarming(f) }

// Repeats reports whether a finding says no more than the cause of its incident.
func (n *Incident) Repeats(f *analyze.Finding) bool {
	switch {
	case slices.Contains(n.Faults, f.Fault):
		return true
	case f.Claim.Kind == claim.ConfigForced, f.Claim.Kind == claim.SteppedDownForTerm:
		return true
	case f.Kind == check.IdentityChanged:
		return slices.ContainsFunc(n.Faults, func(k *cause.Fault) bool { return k.Wipe != nil && k.Shares(f.Claim.Nodes) })
	case f.Kind == check.PeerView:
		return n.Cause.Kind != claim.Unrecognised
	case f.Kind == check.DoubtfulPause:
		return slices.ContainsFunc(n.Faults, func(k *cause.Fault) bool { return len(k.Candidates) > 0 })
	}
	return false
}
