package turning

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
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
	bound := claim.Exact
	if t.partial {
		bound = claim.Lower
	}
	return claim.New(claim.NowTablets).
		With("total", claim.Counted(t.Tablets)).
		With("unknown", claim.Flag(t.Unknown > 0)).
		With("several", claim.Flag(t.Tablets > 1)).
		With("partial", claim.Flag(t.partial)).
		With("unavailable", claim.Count{N: t.Unavailable, Bound: bound}).
		With("anyUnavailable", claim.Flag(t.Unavailable > 0)).
		With("underReplicated", claim.Count{N: t.UnderReplicated, Bound: bound})
}

// addWorstMoment adds a point for the time when the most tablets were unhealthy. No line states that, so none is shown.
func (s *search) addWorstMoment() {
	if s.incident.Harm == nil {
		return
	}
	place := last(s.began, s.placeAt(s.incident.Harm.Suffered(claim.About).ShownAt))
	if worst := s.tabletsAt(place); worst.Health() != query.Healthy {
		s.add(Point{Place: place, Phase: trace.PhaseHarm, Says: worst.claim(), priority: essential})
	}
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
