package story

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/account/observe"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// This file writes a story's first and last stops, which describe the whole cluster.

func (s *search) opening() stop {
	at := max(s.from, s.firstSign()-threshold.TooLate)
	if s.incident.From <= s.cluster.Extent.From {
		at = s.from
	}
	for _, c := range s.changes() {
		at = max(0, min(at, c.from-1))
	}
	for _, cut := range s.Cuts {
		if cut.From > 0 {
			at = min(at, cut.From-1)
		}
	}
	// A harm may be dated just before its fault, whose time is an estimate.
	for _, o := range s.Outages {
		if 0 < o.From && o.From <= at && at-o.From < threshold.CauseEstimate {
			at = o.From - 1
		}
	}
	// The last evidence of the leader may be a moment earlier.
	if earlier := max(0, at-threshold.ReorderWindow); s.Moment(at).Leader() == 0 && s.Moment(earlier).Leader() != 0 {
		at = earlier
	}
	now := s.Moment(at)
	stop := stop{Stop: chronicle.Stop{At: at, Phase: trace.PhaseBefore}}
	first := s.incident.Faults[0]
	says := claim.New(claim.NowBefore).
		With("noticedLate", claim.Flag(first.Span().From.Bound == claim.Upper || first.Kind == claim.StoppedAnswering)).
		With("subject", s.subject())
	// Logs may begin when the incident is already under way.
	if s.corrected(at) >= s.incident.From || s.harmAt(at).Kind != claim.None {
		says = says.As(claim.NowAtFirst)
	}
	stop.caption = s.sentence(says.With("state", claim.Quote(now.Summary())), false)
	if leader := now.Leader(); leader != 0 && now.State(leader).Inferred && now.State(leader).Condition == chronicle.Runs {
		stop.note = "That " + s.Node(leader).Name + " still leads is inferred, because an idle leader writes no line."
	}
	return stop
}

// subject says what the story is about.
func (s *search) subject() claim.Quote {
	switch {
	case s.incident.Rolling != nil:
		return "rolling restart"
	case s.incident.Work != nil:
		return "change of members"
	}
	return "incident"
}

// firstSign returns when anything first happens in the story. That may be long after its start, which is at the last line
// of a node that was idle before it failed.
func (s *search) firstSign() trace.Time {
	first := s.to
	for _, c := range s.candidates {
		first = min(first, c.at)
	}
	for _, o := range s.Outages {
		first = min(first, o.From)
	}
	if i := slices.IndexFunc(s.Tablets, chronicle.TabletCounts.Suffer); i >= 0 {
		first = min(first, s.Tablets[i].From)
	}
	if leader := s.Moment(s.from).Leader(); leader != 0 {
		periods := s.Node(leader).Periods
		if i := slices.IndexFunc(periods, func(p chronicle.Period) bool { return p.From > s.from }); i >= 0 {
			first = min(first, periods[i].From)
		}
	}
	return first
}

func (s *search) ending(at trace.Time) stop {
	now, n := s.Moment(at), s.incident
	stop := stop{Stop: chronicle.Stop{At: at, Phase: trace.PhaseEnd}}
	stop.watch = s.watch(stop.Stop)
	isOpen := isUnended(n) || s.anyStaysUnknown(now)
	// No line says that a disk is fast again, and none need say that a link works.
	endIsUnlogged := n.Cause.Cause == report.CauseSlowDisk || n.Cause.Cause == report.CauseLink && n.Cause.Span().To.Bound == claim.Lower
	// A cluster whose leader is unknown is not known to have recovered.
	serves := now.Leader() != 0 || s.System == chronicle.Ring || s.IsOfTablets()
	hasEnded := !endIsUnlogged && !isOpen && len(n.Obstacles) == 0 && n.Cause.Kind != claim.Unrecognised &&
		n.Cause.Value("replaced") == nil
	harmGoesOn := slices.ContainsFunc(n.Observed, func(o *observe.Observation) bool {
		return phases[o.Kind] == trace.PhaseHarm && o.Kind != claim.WroteDrops && s.time(o.To) > at+threshold.TooLate
	})
	isOver := hasEnded && serves && now.IsHealthy() && !harmGoesOn
	logsGoOn := s.corrected(at) < s.cluster.Extent.To-threshold.ReorderWindow
	// The brief and the post-mortem open with this claim.
	atEnd := s.cluster.End.Says.With("when", nil)

	says := claim.New(claim.NowAfter).With("state", claim.Quote(now.Summary())).With("subject", s.subject())
	var doubt, outlook claim.Claim
	switch {
	case isOver:
		says = says.As(claim.NowIsOver)
	case endIsUnlogged && logsGoOn && now.IsHealthy():
		says, isOpen = says.As(claim.NowAfterLastSign), false
	case !logsGoOn && s.cluster.End.Unknown():
		says = atEnd
	case !logsGoOn:
		says = says.As(claim.NowLogsEnd)
	case isOpen || harmGoesOn || !now.IsHealthy():
		says = says.As(claim.NowAtLast)
	}
	if now.IsHealthy() && isOpen && n.Names(n.Cause) {
		doubt = claim.New(claim.NowFaultUnended).Of(stillAffected(n)...)
	}
	if obstacles := s.cluster.End.Obstacles; !logsGoOn && len(obstacles) > 0 {
		outlook = obstacles[0].Claim
	} else if logsGoOn && (!now.IsHealthy() || !s.cluster.End.IsWell()) {
		outlook = claim.New(claim.Gist).With("brief", claim.Brief{Claim: atEnd})
	}
	stop.caption = joined(s.sentence(says, false), s.sentence(doubt, false))
	stop.note = joined(s.laterReturns(now), s.sentence(outlook, false), s.inAll())
	return stop
}

// stillAffected returns the nodes at which the logs show no end of an incident. Those are the nodes of its main cause,
// unless only faults of other kinds are left open.
func stillAffected(n *incidents.Incident) (all claim.Nodes) {
	for _, f := range n.Faults {
		if !isOpen(f) || !n.Names(f) {
			continue
		}
		if f.Cause == n.Cause.Cause {
			return n.Suffered()
		}
		all = append(all, f.Had()...)
	}
	if len(all) == 0 {
		return n.Suffered()
	}
	return slices.Compact(sorting.Sorted(slices.Values(all)))
}

// inAll sums up what the story's incidents cost.
func (s *search) inAll() string {
	const mostOthers = 2
	n := s.incident
	if n.Rolling != nil {
		return s.costOfRolling()
	}
	var besides claim.Claims
	for _, other := range s.incidentsDuring(n.Cluster, s.covered) {
		isTold := other != n && s.from < s.time(other.From) && s.time(other.From) < s.to
		if isTold && other.Damage.Kind != claim.None && len(besides) < mostOthers {
			besides = append(besides, other.WorstHarm)
		}
	}
	if n.Damage.Kind == claim.None && len(besides) == 0 {
		return s.withoutHarm()
	}
	says := claim.New(claim.NowHarmShown).With("what", claim.If(n.Damage.Kind != claim.None, n.Damage)).With("besides", besides)
	return s.sentence(says, false)
}

// withoutHarm says what the brief says of an incident that did no known harm, such as who remained leader.
func (s *search) withoutHarm() string {
	var sentences []string
	n := s.incident
	// Nobody is served while the only node is away.
	if len(s.members) > 1 && n.Diagnosed() && n.Cause.Cause != report.CauseError && n.Cause.Kind != claim.Restarted {
		noHarm := claim.New(claim.NoHarmLogged).Of(n.Cause.Nodes...).During(n.From, n.To)
		for _, says := range slices.Concat(claim.Claims{noHarm}, n.Course) {
			sentences = append(sentences, s.sentence(says, false))
		}
	}
	return joined(sentences...)
}

func (s *search) costOfRolling() string {
	var failed claim.Count
	for _, step := range s.incident.Rolling {
		failed.N += len(step.Failed)
	}
	var harms claim.Claims
	if failed.N > 0 {
		harms = append(harms, claim.New(claim.CallsFailed).With("count", failed))
	}
	longest := -1
	for i, o := range s.Outages {
		if o.Kind.IsOfCluster() && s.length(o.Span) > 0 && (longest < 0 || s.length(o.Span) > s.length(s.Outages[longest].Span)) {
			longest = i
		}
	}
	if longest >= 0 {
		harms = append(harms, s.outages[longest].Shortened())
	}
	sum := s.sentence(s.incident.Rolling.Says(s.Evidence).With("counts", nil), false)
	if len(harms) == 0 {
		return sum
	}
	return joined(sum, s.sentence(claim.New(claim.NowHarmShown).With("what", harms), false))
}

// laterReturns says when the nodes that are still away at the last stop are back, if the logs show that.
func (s *search) laterReturns(now chronicle.Moment) string {
	const most = 3
	var sentences []string
	whole := s.chronicleOf(s.number).Moment(s.cluster.Time(s.corrected(now.At)))
	for i, n := range s.cluster.Members {
		ref := chronicle.NodeRef(i + 1)
		fault, _ := whole.Fault(ref)
		if whole.State(ref).Condition.IsAway() && fault.To != chronicle.Unended && len(sentences) < most {
			back := s.cluster.Nodes[n].At(s.cluster.Extent.From.Add(int64(fault.To)))
			sentences = append(sentences, s.sentence(claim.New(claim.NowBackLater).Of(n).Over(back.Span), false))
		}
	}
	return joined(sentences...)
}

// anyStaysUnknown reports whether the state of a node that had a fault is unknown.
func (s *search) anyStaysUnknown(now chronicle.Moment) bool {
	isUnknown := func(n chronicle.NodeRef) bool { return now.State(n).Condition == chronicle.Unknown }
	return slices.ContainsFunc(s.refsOf(s.incident.Suffered()), isUnknown)
}
