package turning

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/internal/chronicle"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
)

// This file finds the turning points at which tablets become unhealthy and recover.

// tablets counts all tablets of a cluster by their health.
type tablets struct {
	query.TableCounts
	partial bool // partial is true if there may be more tablets that no log mentions.
}

func (s *search) tabletsAt(p Place) (all tablets) {
	for _, table := range s.Tables.Tables() {
		if counts := table.At(p.After); table.Cluster == s.incident.Cluster && counts.Tablets > 0 {
			all.Tablets += table.SizeAt(p.After)
			all.Unavailable += counts.Unavailable
			all.UnderReplicated += counts.UnderReplicated
			all.Unknown += counts.Unknown
			all.partial = all.partial || table.AtLeast
		}
	}
	return all
}

func (t tablets) claim() claim.Claim {
	counts := chronicle.TabletCounts{Total: t.Tablets, Unavailable: t.Unavailable, UnderReplicated: t.UnderReplicated, AtLeast: t.partial}
	return Health(counts).With("unknown", claim.Flag(t.Unknown > 0))
}

// Health returns the caption for the health of a cluster's tablets.
func Health(t chronicle.TabletCounts) claim.Claim {
	bound := claim.Exact
	if t.AtLeast {
		bound = claim.Lower
	}
	return claim.New(claim.NowTablets).
		With("total", claim.Counted(t.Total)).
		With("several", claim.Flag(t.Total > 1)).
		With("partial", claim.Flag(t.AtLeast)).
		With("unavailable", claim.Count{N: t.Unavailable, Bound: bound}).
		With("anyUnavailable", claim.Flag(t.Unavailable > 0)).
		With("underReplicated", claim.Count{N: t.UnderReplicated, Bound: bound})
}

// addTablets adds points for the harm to tablets and for their repair. addEnd describes their final state.
func (s *search) addTablets() {
	for _, says := range s.incident.TabletEvents {
		switch says.Kind {
		case claim.TabletsSuffered:
			s.addFirstOutage(says)
			s.addWorstMoment(says)
		case claim.TabletsElected:
			first := claim.If(says.ShownAt.Sub(says.From()) >= threshold.TooLate, says.Span().From)
			says = says.As(claim.NowTabletsElected).With("first", first)
			s.addStep(says, trace.PhaseElection, query.TabletsDiagram, important)
		case claim.ReplicasCopied:
			count, _ := says.Value("count").(claim.Count)
			says = says.As(claim.NowCopies).With("several", claim.Flag(count.N > 1))
			s.addStep(says, trace.PhaseRebuilt, query.TabletsDiagram, important)
		case claim.NoSpareServer, claim.TableDropped, claim.LogCollected:
			s.addStep(says, trace.PhaseRebuilt, query.TabletsDiagram, important)
		}
	}
}

// addFirstOutage adds a point for tablets that became unavailable long before the incident's worst moment. Without it,
// a reader would blame a later fault for their outage.
func (s *search) addFirstOutage(suffered claim.Claim) {
	began, found := s.incident.Harm.OutageBegan()
	// When all nodes stop, the trace learns of most tablets' outages only at the restart, so its count would be too low.
	allStopped := s.incident.Faults[0].Whole != nil
	if !found || allStopped || suffered.ShownAt.Sub(began) < 2*threshold.CauseEstimate {
		return
	}
	place := last(s.began, s.placeAt(began+threshold.PromptRead))
	if now := s.tabletsAt(place); now.Unavailable > 0 {
		says := now.claim().By(s.Refs[s.Tables.LastChange(place.After)]).By(s.incident.Cause.Lines...)
		s.add(Point{Place: place, Phase: trace.PhaseHarm, Says: says, priority: important})
	}
}

// addWorstMoment adds a point for the time when the most tablets were unhealthy. If possible, it shows an election that
// an unavailable tablet lost.
func (s *search) addWorstMoment(suffered claim.Claim) {
	place := last(s.began, s.placeAt(suffered.ShownAt))
	worst := s.tabletsAt(place)
	if worst.Health() == query.Healthy {
		return
	}
	if e, ok := s.lostElection(place, worst); ok {
		says := s.ofEvent(claim.NowTabletCampaignFails, e).Of(nodeIndex(s.Trace.Events[e].Node)).
			With("tablets", worst.claim().With("underReplicated", nil)).
			With("onlyTablet", claim.Flag(worst.Unavailable == 1))
		s.add(Point{Place: s.placeOf(e), Phase: trace.PhaseHarm, Says: says, priority: essential})
		return
	}
	fault := s.incident.Cause
	says := worst.claim().By(s.Refs[s.Tables.LastChange(place.After)])
	if call := s.firstReport(failedCallsOfTablets, place, s.placeAt(s.incident.To)); call != nil {
		if missed := s.placeOfLine(call.Ref, call.At); s.tabletsAt(missed) == worst {
			place, says = missed, worst.claim().By(call.Ref)
		}
	}
	s.add(Point{Place: place, Phase: trace.PhaseHarm, Says: says.By(fault.Lines...),
		Subjects: s.subjects(fault.Had()...), priority: essential})
}

// lostElection finds a failed election that illustrates the incident's worst moment. It returns the first election that
// an unavailable tablet lost at or after the given position. The search ends once the number of unavailable tablets
// differs from worst.Unavailable, because the worst moment is then over.
func (s *search) lostElection(from Place, worst tablets) (trace.EventID, bool) {
	for e := range s.within(s.cluster.lost, from.At, s.incident.To) {
		if worst.Unavailable == 0 || s.tabletsAt(s.placeOf(e)).Unavailable != worst.Unavailable {
			break
		}
		group := s.Trace.Events[e].Group
		i := slices.IndexFunc(s.Tables.All, func(t *query.TabletHistory) bool { return t.Group == group })
		if i < 0 {
			continue
		}
		if status, _ := s.Tables.All[i].At(e); status.Health == query.Unavailable {
			return e, true
		}
	}
	return trace.NoEvent, false
}

// recovery returns the position from which every tablet is healthy again, and whether the logs show such a recovery.
func (s *search) recovery() (Place, bool) {
	if s.incident.Harm == nil {
		return Place{}, false
	}
	outcome := s.incident.Harm.Outcome()
	return s.placeAt(outcome.To()), outcome.Kind == claim.TabletsRecovered
}

// awaitedLeaders finds the tablets that have no leader at the given position but elect one soon afterwards. It returns
// the events of those elections.
func (s *search) awaitedLeaders(p Place) (elections []trace.EventID) {
	for _, tablet := range s.Tables.All {
		if now, exists := tablet.At(p.After); !exists || tablet.Cluster != s.incident.Cluster || now.Leader() != 0 {
			continue
		}
		i := slices.IndexFunc(tablet.Statuses, func(later query.TabletStatus) bool {
			return later.Since > p.After && later.Leader() != 0
		})
		if i >= 0 && s.timeOf(tablet.Statuses[i].Since) <= min(s.nextFault, p.At+threshold.RejoinTime) {
			elections = append(elections, tablet.Statuses[i].Since)
		}
	}
	return elections
}

// addLeaderlessTablets adds a point for the time when all replicas run again, if some tablets still have no leader
// then.
func (s *search) addLeaderlessTablets() {
	place, recovered := s.recovery()
	if !recovered {
		return
	}
	if awaited := s.awaitedLeaders(place); len(awaited) > 0 {
		says := claim.New(claim.NowTabletsUnled).With("count", claim.Counted(len(awaited))).
			By(s.Refs[s.Tables.LastChange(place.After)])
		s.add(Point{Place: place, Phase: trace.PhaseRebuilt, Says: says, priority: important})
	}
}

// replacedAsLeader counts the tablets that a server led before its pause, and that have another leader when it resumes.
func (s *search) replacedAsLeader(server roster.NodeIndex, pause, resume trace.EventID) (count int) {
	for _, tablet := range s.Tables.All {
		before, _ := tablet.At(pause - 1)
		now, _ := tablet.At(resume - 1)
		if before.Leader() == nodeID(server) && now.Leader() != 0 && now.Leader() != nodeID(server) {
			count++
		}
	}
	return count
}
