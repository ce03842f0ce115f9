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

// The points at which other nodes log something of a node that has a fault.

var (
	failedCalls          = evidence.Where(func(f *timeline.Fact) bool { return f.Says(text.Unreachable) && !timeline.PeerAnswered(f) })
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

// addNoticing adds the first failed call to a node of the deciding fault, unless a campaign came first. It adds the
// first failure detector that gives the node up, and the same detector's taking it back.
func (s *search) addNoticing() {
	f := s.incident.Cause
	if f.Cause == report.CauseError && !f.Holds || f.Cause == report.CauseSlowDisk {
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
	if up != nil && s.cluster.group == 0 { // with raft, its following the leader says more
		s.addReport(up, claim.NowMarkedUp, trace.PhaseRebuilt, useful)
	}
}

// firstReport returns the first line of a kind, between two places, that is about a node of the deciding fault.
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
		if f != nil && (first == nil || f.At < first.At) {
			first = f
		}
	}
	return first
}

func (s *search) addReport(f *timeline.Fact, kind claim.Kind, phase trace.Phase, need need) {
	says := claim.New(kind).Of(f.Node, f.Peer).During(f.At, f.At).By(f.Ref).With("term", claim.Number(f.Statement.Term))
	place := last(s.began, s.placeOfLine(f.Ref, f.At))
	if back, ok := s.returned[f.Peer]; ok && !isOfNetwork(s.incident.Cause) {
		says = says.With("runsAgain", claim.Flag(back.compare(place) < 0 && s.drawnAfter(place.After, f.Peer).is(trace.Running)))
	}
	s.add(Point{Place: place, Phase: phase, Says: says, need: need})
}

// addRefusal adds the first line in which another node refuses a leader that has a successor.
func (s *search) addRefusal(leader roster.NodeIndex, from, to Place) {
	f := s.Evidence.Reported(roster.None, leader, refusals).Within(from.At, to.At).First()
	if f != nil && f.Statement.Term > 0 && s.placeOfLine(f.Ref, f.At).compare(to) < 0 {
		s.addReport(f, claim.NowRefused, trace.PhaseReturn, optional)
	}
}
