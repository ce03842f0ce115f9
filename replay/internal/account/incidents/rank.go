package incidents

import (
	"cmp"
	"slices"

	"tabletop/engine/trace/query"
	"tabletop/replay/internal/account/states"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// electionTime is how long an election takes at most. Clients wait longer than that.
const electionTime = 5_000_000

// usualMembers is by what an outage of one member is divided, as clients can turn to the others.
const usualMembers = 3

// ByHarm orders incidents by what clients lost, the worst first. Where that is equal, it goes by what needs an operator.
func ByHarm(a, b *Incident) int {
	return cmp.Or(
		cmp.Compare(b.Wrong, a.Wrong),
		cmp.Compare(min(1, b.lastingOutages()), min(1, a.lastingOutages())),
		cmp.Compare(b.forcings, a.forcings),
		cmp.Compare(len(b.Failed), len(a.Failed)),
		cmp.Compare(b.withoutService(), a.withoutService()),
		cmp.Compare(b.Harm.Count(query.Unavailable), a.Harm.Count(query.Unavailable)),
		cmp.Compare(numeric.Bit(b.cannotStart()), numeric.Bit(a.cannotStart())),
		cmp.Compare(numeric.Bit(b.failedRequests()), numeric.Bit(a.failedRequests())),
		cmp.Compare(min(1, len(b.Obstacles)), min(1, len(a.Obstacles))),
		cmp.Compare(numeric.Bit(slices.ContainsFunc(b.Faults, isExit)), numeric.Bit(slices.ContainsFunc(a.Faults, isExit))),
		cmp.Compare(b.leaderless(), a.leaderless()),
		cmp.Compare(b.weight(), a.weight()),
		cmp.Compare(b.To.Sub(b.From), a.To.Sub(a.From)),
	)
}

// withoutService returns for how long clients could not be served. Time in which that held only for some tablets, or at
// one member, counts by their share.
func (n *Incident) withoutService() int64 {
	longest := n.leaderless()
	for _, o := range n.Outages {
		length := o.To().Sub(o.From())
		if o.What == report.OutageMember {
			length /= usualMembers
		}
		longest = max(longest, length)
	}
	if longest < electionTime {
		longest = 0
	}
	return max(longest, n.Harm.Unavailability())
}

// failedRequests reports whether servers logged that requests timed out, other than for planned work.
func (n *Incident) failedRequests() bool {
	atMember := func(o states.Outage) bool { return o.What == report.OutageMember }
	return n.timedOut || n.Cause.Cause != report.CauseMaintenance && slices.ContainsFunc(n.Outages, atMember)
}

// cannotStart reports whether an error keeps a node from running when the logs end.
func (n *Incident) cannotStart() bool {
	return slices.ContainsFunc(n.Faults, func(f *cause.Fault) bool { return isExit(f) && f.Span().Open })
}

// isHarmless reports whether an incident is only planned work, from which nobody is known to have suffered.
func (n *Incident) isHarmless() bool {
	unplanned := func(f *cause.Fault) bool { return f.Cause != report.CauseMaintenance || f.Span().Open }
	return n.Damage.Kind == claim.None && len(n.Obstacles) == 0 && !n.alarming && !slices.ContainsFunc(n.Faults, unplanned)
}

// leaderless returns for how long there was no leader. A time without an end may have gone on for long.
func (n *Incident) leaderless() (sum int64) {
	for _, g := range n.Gaps {
		sum += g.To().Sub(g.From())
		if g.Span().Open {
			sum += threshold.StartupTime
		}
	}
	return sum
}

// lostLeaders counts the changes of leader that were no handover.
func (n *Incident) lostLeaders() (count int) {
	for _, change := range n.Changes {
		if !change.HandedOver {
			count++
		}
	}
	return count
}

// weight ranks a stated error, a lost leader, any other known fault, an unknown one, and what somebody meant.
func (n *Incident) weight() int {
	switch kind := n.Cause.Cause; {
	case n.Cause.Role == cause.Passive:
		return 1
	case kind == report.CauseError, n.Situation().Advice == claim.Advice(claim.Sealed): // somebody must act
		return 4
	case n.lostLeaders() > 0:
		return 3
	case kind == report.CauseUnknown:
		return 1
	case kind == report.CauseShutdown, kind == report.CauseMaintenance:
		return 0
	}
	return 2
}
