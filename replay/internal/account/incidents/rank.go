package incidents

import (
	"slices"

	"tabletop/engine/trace/chronicle"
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
func ByHarm(a, b *Incident) int { return slices.Compare(b.severity(), a.severity()) }

// severity returns the figures by which incidents are ranked, with the most important first. Higher is worse.
func (n *Incident) severity() []int64 {
	count := func(things int) int64 { return int64(things) }
	whether := func(holds bool) int64 { return int64(numeric.Bit(holds)) }
	return []int64{
		// Data was lost, or clients were misled or could not be served.
		whether(n.Harm.Gone().Kind != claim.None),
		count(n.Wrong),
		whether(!n.outOfOrder),
		whether(n.lastingOutages() > 0),
		count(n.forcedConfigs),
		count(len(n.Failed)),
		n.withoutService(),
		count(n.Harm.Count(query.Unavailable)),
		whether(n.failedRequests()),

		// An operator has to act.
		whether(n.cannotStart()),
		whether(len(n.Obstacles) > 0),
		whether(n.leavesTabletsUnhealthy()),
		whether(slices.ContainsFunc(n.Faults, isExit)),

		// The cluster coped.
		n.leaderless(),
		whether(!n.IsOnlyGuess()),
		whether(n.weight() == needsOperator),
		whether(n.weight() >= costLeader),
		count(n.Harm.Count(query.UnderReplicated)),
		count(n.droppedWrites()),
		whether(n.slowed || len(n.Outages) > 0),
		whether(slices.ContainsFunc(n.Faults, staysAway)),
		count(int(n.weight())),
		whether(n.Cause.Stated() || n.Cause.Span().From.Bound != claim.Lower), // Otherwise only a gap in a log shows it.
		n.To.Sub(n.From),
	}
}

// staysAway reports whether a node that no operator has stopped is still missed when the logs end, and has been for longer
// than a restart takes.
func staysAway(f *cause.Fault) bool {
	isAway := f.Holds || f.IsOfNetwork() || f.Kind == claim.StoppedAnswering
	return isAway && f.Span().Open && isUnplanned(f) && f.To().Sub(f.From()) > threshold.ClusterRestart
}

func (n *Incident) droppedWrites() (sum int) {
	for _, says := range n.Drops {
		writes, _ := says.Value("writes").(claim.Count)
		sum += writes.N
	}
	return sum
}

func (n *Incident) leavesTabletsUnhealthy() bool {
	return slices.ContainsFunc(n.Obstacles, func(o states.Obstacle) bool { return o.Kind == claim.EndTablets })
}

// withoutService returns how long clients could not be served, in microseconds. An outage of only some tablets, or of
// one member, is scaled down to their share of the cluster.
func (n *Incident) withoutService() int64 {
	away := n.mostAway()
	longest := max(n.leaderless(), away.To().Sub(away.From()))
	for _, o := range n.Outages {
		length := o.To().Sub(o.From())
		if o.What == chronicle.AnswersNoReads {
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
	atMember := func(o states.Outage) bool { return o.What == chronicle.AnswersNoReads }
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

// causeWeight says how serious the cause of an incident is. It decides between incidents that did the same harm.
type causeWeight int

const (
	deliberate causeWeight = iota
	unknownFault
	knownFault
	costLeader
	needsOperator // The problem does not go away until an operator acts.
)

func isUnplanned(f *cause.Fault) bool {
	return f.Cause != report.CauseShutdown && f.Cause != report.CauseMaintenance
}

func (n *Incident) weight() causeWeight {
	kind := n.Cause.Cause
	isSealed := n.Situation().Advice == claim.Advice(claim.Sealed)
	switch {
	case n.Cause.Role == cause.Passive:
		return unknownFault
	case kind == report.CauseError, isSealed:
		return needsOperator
	case n.lostLeaders() > 0:
		return costLeader
	case kind == report.CauseUnknown:
		return unknownFault
	case !slices.ContainsFunc(n.Faults, isUnplanned):
		return deliberate
	}
	return knownFault
}
