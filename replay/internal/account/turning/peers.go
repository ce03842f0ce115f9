package turning

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// This file finds the turning points at which peers log something about a faulty node.

var (
	failedCalls = evidence.Where(func(f *timeline.Fact) bool {
		return f.Says(text.Unreachable) && !timeline.PeerAnswered(f)
	})
	failedCallsOfTablets = evidence.Where(func(f *timeline.Fact) bool {
		return f.Says(text.Unreachable) && check.OfGroup(timeline.GroupOf(f.Statement.Group)) != ""
	})
	markedDown = evidence.Where(func(f *timeline.Fact) bool {
		down, _ := timeline.MarksPeer(f)
		return down && f.Says(text.PeerDown)
	})
	markedUp = evidence.Where(func(f *timeline.Fact) bool { return f.Says(text.PeerUp) })
	refusals = evidence.Where(func(f *timeline.Fact) bool { return f.Says(text.RefusesOld) })
)

// addNoticing adds the turning points at which peers notice the incident's main fault:
//   - the first failed call to a faulty node, unless an election had already started
//   - the first time that a failure detector marks the node as down
//   - in a system without Raft, the time when that detector marks the node as up again
func (s *search) addNoticing() {
	f := s.incident.Cause
	transientError := f.Cause == report.CauseError && !f.Holds
	if transientError || f.Cause == report.CauseSlowDisk {
		return
	}
	until := f.To() - 1
	if f.Span().Open {
		until = s.horizon
	}
	firstCampaign := s.placeAt(until)
	if i := slices.IndexFunc(s.points, func(p Point) bool { return p.Says.Kind == claim.NowCampaigns }); i >= 0 {
		firstCampaign.At = min(until, s.points[i].At)
	}
	if call := s.firstReport(failedCalls, s.began, firstCampaign); call != nil {
		s.addReport(call, claim.NowUnreached, trace.PhaseNoticed, useful)
	}
	down := s.firstReport(markedDown, s.began, s.placeAt(min(s.horizon, until+threshold.LateReport)))
	if down == nil {
		return
	}
	s.addReport(down, claim.NowMarkedDown, trace.PhaseNoticed, useful)
	up := s.Evidence.Reported(down.Node, down.Peer, markedUp).After(down.At).Until(s.horizon).First()
	// Show that the node is marked up again only in systems without Raft. With Raft, we show the node's return when it
	// follows the leader again.
	if up != nil && s.cluster.group == 0 {
		s.addReport(up, claim.NowMarkedUp, trace.PhaseRebuilt, useful)
	}
}

// firstReport returns the first matching line between two positions in which a peer reports on a node hit by the main
// fault. It returns nil if there is none.
func (s *search) firstReport(kind *evidence.Filter, from, to Place) (first *timeline.Fact) {
	fault := s.incident.Cause
	across := func(f *timeline.Fact) bool {
		if fault.Cause == report.CauseLink {
			return slices.Contains(fault.Nodes, f.Node)
		}
		return !slices.Contains(fault.Had(), f.Node)
	}
	for _, n := range fault.Had() {
		if !s.inTrace(n) {
			continue
		}
		f := s.Evidence.Reported(roster.None, n, kind).Within(from.At, to.At).Find(across)
		if f == nil {
			continue
		}
		if first == nil || f.At < first.At {
			first = f
		}
	}
	return first
}

func (s *search) addReport(f *timeline.Fact, kind claim.Kind, phase trace.Phase, priority priority) {
	says := claim.New(kind).Of(f.Node, f.Peer).During(f.At, f.At).By(f.Ref).With("term", claim.Number(f.Statement.Term))
	place := last(s.began, s.placeOfLine(f.Ref, f.At))
	if back, ok := s.returned[f.Peer]; ok && !s.incident.Cause.IsOfNetwork() {
		runsAgain := back.compare(place) < 0 && s.stateAfter(place.After, f.Peer).is(trace.Running)
		says = says.With("runsAgain", claim.Flag(runsAgain))
	}
	s.add(Point{Place: place, Phase: phase, Says: says, priority: priority})
}

// addRefusal adds a point for the first time that a peer rejects a stale leader's message because of its old term.
func (s *search) addRefusal(leader roster.NodeIndex, from, to Place) {
	f := s.Evidence.Reported(roster.None, leader, refusals).Within(from.At, to.At).First()
	if f != nil && f.Statement.Term > 0 && s.placeOfLine(f.Ref, f.At).compare(to) < 0 {
		s.addReport(f, claim.NowRefused, trace.PhaseReturn, optional)
	}
}
