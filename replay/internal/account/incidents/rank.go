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

// electionTime is the longest that a normal election takes, in microseconds. Clients wait longer than this, so a
// shorter leaderless interval is not ranked as an outage.
const electionTime = 5_000_000

// usualMembers is the size of a typical cluster. The duration of one member's outage is divided by it, because clients
// can use the other members.
const usualMembers = 3

// ByHarm orders incidents by their harm to clients, with the worst first. Among equally harmful incidents, those that
// need an operator come first.
func ByHarm(a, b *Incident) int {
	hasExit := func(n *Incident) bool { return slices.ContainsFunc(n.Faults, isExit) }
	return cmp.Or(
		cmp.Compare(b.Wrong, a.Wrong),
		cmp.Compare(min(1, b.lastingOutages()), min(1, a.lastingOutages())),
		cmp.Compare(b.forcedConfigs, a.forcedConfigs),
		cmp.Compare(len(b.Failed), len(a.Failed)),
		cmp.Compare(b.withoutService(), a.withoutService()),
		cmp.Compare(b.Harm.Count(query.Unavailable), a.Harm.Count(query.Unavailable)),
		cmp.Compare(numeric.Bit(b.cannotStart()), numeric.Bit(a.cannotStart())),
		cmp.Compare(numeric.Bit(b.failedRequests()), numeric.Bit(a.failedRequests())),
		cmp.Compare(min(1, len(b.Obstacles)), min(1, len(a.Obstacles))),
		cmp.Compare(numeric.Bit(hasExit(b)), numeric.Bit(hasExit(a))),
		cmp.Compare(b.leaderless(), a.leaderless()),
		cmp.Compare(max(b.weight(), knownFault), max(a.weight(), knownFault)),
		cmp.Compare(numeric.Bit(b.slowed), numeric.Bit(a.slowed)),
		cmp.Compare(b.weight(), a.weight()),
		cmp.Compare(b.To.Sub(b.From), a.To.Sub(a.From)),
	)
}

// withoutService returns how long clients could not be served, in microseconds. An outage of only some tablets, or of
// one member, is scaled down to their share of the cluster.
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

// failedRequests reports whether servers logged request timeouts, or a member stopped serving outside planned work.
func (n *Incident) failedRequests() bool {
	if n.timedOut {
		return true
	}
	atMember := func(o states.Outage) bool { return o.What == report.OutageMember }
	return n.Cause.Cause != report.CauseMaintenance && slices.ContainsFunc(n.Outages, atMember)
}

// cannotStart reports whether an error keeps a node from running when the logs end.
func (n *Incident) cannotStart() bool {
	return slices.ContainsFunc(n.Faults, func(f *cause.Fault) bool { return isExit(f) && f.Span().Open })
}

// isHarmless reports whether an incident consists only of finished, planned work that did no known harm.
func (n *Incident) isHarmless() bool {
	unplanned := func(f *cause.Fault) bool { return f.Cause != report.CauseMaintenance || f.Span().Open }
	didHarm := n.Damage.Kind != claim.None || len(n.Obstacles) > 0 || n.alarming
	return !didHarm && !slices.ContainsFunc(n.Faults, unplanned)
}

// leaderless returns the total time without a working leader, in microseconds. An interval that is unfinished when the
// logs end counts extra, because it may have continued much longer.
func (n *Incident) leaderless() (sum int64) {
	for _, g := range n.Gaps {
		sum += g.To().Sub(g.From())
		if g.Span().Open {
			sum += threshold.StartupTime
		}
	}
	return sum
}

// lostLeaders counts the changes of leader that were not planned handovers.
func (n *Incident) lostLeaders() (count int) {
	for _, change := range n.Changes {
		if !change.HandedOver {
			count++
		}
	}
	return count
}

// knownFault is the weight of a fault that did not cost a leader. Slow requests count for more than such a fault.
const knownFault = 2

// weight scores an incident's cause, to break ties in ByHarm. From highest to lowest, the order is a logged error, a
// lost leader, any other known fault, an unknown fault, and deliberate work.
func (n *Incident) weight() int {
	switch kind := n.Cause.Cause; {
	case n.Cause.Role == cause.Passive:
		return 1
	case kind == report.CauseError, n.Situation().Advice == claim.Advice(claim.Sealed):
		// These problems do not go away until an operator acts.
		return 4
	case n.lostLeaders() > 0:
		return 3
	case kind == report.CauseUnknown:
		return 1
	case kind == report.CauseShutdown, kind == report.CauseMaintenance:
		return 0
	}
	return knownFault
}
