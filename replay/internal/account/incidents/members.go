package incidents

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/report"
)

// This file makes one incident of the steps by which an operator changes a cluster's members.

// betweenMemberChanges is the longest wait between two steps of one change, in microseconds.
const betweenMemberChanges = 600_000_000

// longestReason is how much of a refusal's error the list of steps has room for, in bytes. The observations quote it whole.
const longestReason = 60

// joinMemberChanges adds an incident for each series of additions, promotions and removals. A single step is only listed
// as planned work, as is a series that did harm, which then is the incident.
func (c *cluster) joinMemberChanges() {
	var series []claim.Claims
	for _, step := range c.state().MemberChanges {
		last := len(series) - 1
		switch {
		case step.Kind == claim.GivenVote: // hashicorp/raft logs that for old members too.
		case c.Nodes[step.Nodes[0]].Profile.LogsChangesOnce && MayBeAutomatic(step, c.incidents):
		case last >= 0 && step.From().Sub(series[last][len(series[last])-1].To()) <= betweenMemberChanges:
			series[last] = append(series[last], step)
		default:
			series = append(series, claim.Claims{step})
		}
	}
	for _, steps := range series {
		if !c.Causes.Calm(c.number, steps[len(steps)-1].From()) {
			c.addMemberChange(steps)
		}
	}
}

func (c *cluster) addMemberChange(steps claim.Claims) {
	during := corrected.Span{From: steps[0].From(), To: steps[len(steps)-1].To()}
	var refusals []*Incident
	for _, n := range c.incidents {
		isMeanwhile := n.From <= during.To+tail && n.To >= during.From-tail
		switch {
		case n.Cause.Kind == claim.ChangeRefused && n.To <= during.To && n.To >= during.From-betweenMemberChanges:
			// The change has succeeded since, so the refusal needs no advice.
			n.Cause.Advice, refusals = 0, append(refusals, n)
			refusal := n.Cause.Claim
			if why, _ := refusal.Value("error").(claim.Quote); len(why) > longestReason {
				refusal = refusal.With("error", nil)
			}
			steps = append(steps, refusal)
		case isMeanwhile && n.Damage.Kind != claim.None:
			return
		}
	}
	if len(steps) < 2 {
		return
	}
	c.incidents = slices.DeleteFunc(c.incidents, func(n *Incident) bool { return slices.Contains(refusals, n) })
	n := c.addIncident(&cause.Fault{Cause: report.CauseMaintenance, Role: cause.Passive, Cluster: c.number}, during)
	for _, i := range c.operations {
		says := c.Findings[i].Claim
		if says.Span().Overlaps(during.From, during.To+tail) {
			n.Findings = append(n.Findings, i)
			if says.Kind == claim.SentSnapshot {
				steps = append(steps, says)
			}
		}
	}
	sorting.SortStableFunc(steps, func(a, b claim.Claim) int { return cmp.Compare(a.From(), b.From()) })
	n.Work, n.From = steps, steps[0].From()
	says := claim.New(claim.MembersChanged).During(n.From, n.To).With("steps", steps)
	for _, step := range steps {
		if says = says.By(step.Lines[0]); step.Kind != claim.SentSnapshot && step.Kind != claim.ChangeRefused {
			says = says.Of(slices.Compact(append(says.Nodes, step.Nodes[0]))...)
		}
	}
	n.Cause.Claim = says
	c.describe(n)
}

// MayBeAutomatic reports whether a claim removes or promotes a member that had failed. Consul's autopilot does both by itself.
func MayBeAutomatic(step claim.Claim, all []*Incident) bool {
	failedBefore := func(n *Incident) bool { return n.From <= step.From() && n.Cause.Shares(step.Nodes) }
	return (step.Kind == claim.TakenOut || step.Kind == claim.Promoted) && slices.ContainsFunc(all, failedBefore)
}
