package story

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/internal/chronicle"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/account/turning"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/threshold"
)

// This file finds the moments that no state shows: some of the report's turning points, and what the nodes logged.

// remark is a point of the report that may get a stop.
type remark struct {
	turning.Point
	weight weight
	// standsIn is true for a fault or a harm, which gets a stop only if the states show none.
	standsIn bool
}

var remarkWeights = map[claim.Kind]weight{
	claim.NoSpareServer:      useful,
	claim.TableDropped:       important,
	claim.LogCollected:       important,
	claim.LedWithoutServers:  important,
	claim.ConfigForced:       important,
	claim.NowUndatedAnswer:   important,
	claim.NowCampaignsInVain: useful,
	claim.NowTabletsElected:  minor,
	claim.NowLastSign:        filler,
	claim.NowLastSlowSync:    filler,
	claim.NowOver:            filler,
}

// remarksOn returns the remarks on an incident. If the brief gives no cause, they are what the nodes logged.
func (t *Teller) remarksOn(n *incidents.Incident, points []turning.Point) (all []remark) {
	if n.Rolling != nil {
		return nil
	}
	for _, p := range points {
		isOfCause := p.Phase == trace.PhaseFault || p.Phase == trace.PhaseReturn
		shownByStates := []claim.Kind{claim.NowLeaderless, claim.NowAsks, claim.NowAcknowledged, claim.NowGivesUp}
		switch w, isListed := remarkWeights[p.Says.Kind]; {
		case p.Says.Kind == claim.Unconfirmed, isOfCause && !n.Names(n.Cause), slices.Contains(shownByStates, p.Says.Kind):
		case p.Says.Kind == claim.NowTabletsElected && p.Says.Value("first") != nil: // The picture has long had most of them.
		case isListed:
			all = append(all, remark{Point: p, weight: w})
		case n.Logged == nil && (p.Phase == trace.PhaseFault || p.Phase == trace.PhaseHarm):
			all = append(all, remark{Point: p, weight: important, standsIn: true})
		}
	}
	for _, f := range t.Findings {
		changesMembers := slices.Contains([]claim.Kind{claim.Added, claim.AddedAsLearner, claim.Promoted, claim.TakenOut}, f.Claim.Kind)
		if at := f.Claim.To(); changesMembers && f.Cluster == n.Cluster && n.From < at && at < n.To {
			p := turning.Point{Place: turning.Place{At: at}, Phase: trace.PhaseNoticed, Says: f.Claim.Shortened(), Quotable: true}
			all = append(all, remark{Point: p, weight: useful})
		}
	}
	for i, o := range n.ByWeight {
		const mostUseful = 3
		w := filler
		if o == n.Logged {
			w = essential
		} else if !n.Diagnosed() && i < mostUseful {
			w = useful
		}
		for _, p := range t.Showing(n, o) {
			isOfReturn := slices.Contains([]claim.Kind{claim.WroteStart, claim.WroteRegistration, claim.WroteNewIdentity}, o.Kind)
			isNews := p.Phase == trace.PhaseNoticed && !n.Diagnosed() && !isOfReturn
			if w == essential || p.Phase == trace.PhaseHarm || isNews {
				all = append(all, remark{Point: p, weight: w})
			}
		}
	}
	return all
}

func (w *writer) citeRemarks(all []remark) {
	for _, p := range all {
		if !p.Quotable {
			continue
		}
		if f := w.factOf(p.Says.Lines[:min(1, len(p.Says.Lines))], p.At); f != nil && w.refs[f.Node] != 0 {
			remark := chronicle.Event{At: w.time(f.At), Kind: chronicle.Remark, From: w.refs[f.Node]}
			if len(p.Says.Nodes) > 0 && p.Says.Nodes[0] == f.Node {
				remark.Words = w.Teller.Words.Label(p.Says)
			}
			w.cited = append(w.cited, cited{Event: remark, ref: f.Ref})
		}
	}
}

// addRemarks adds the remarks that repeat no other candidate.
func (s *search) addRemarks() {
	for _, p := range s.remarks {
		isOfPhase := func(c candidate) bool { return c.phase == p.Phase && c.weight < filler }
		if p.standsIn && slices.ContainsFunc(s.candidates, isOfPhase) {
			continue
		}
		c := candidate{at: s.time(p.At), phase: p.Phase, weight: p.weight, nodes: s.refsOf(p.Says.Nodes), says: p.Says}
		if p.standsIn && p.Phase == trace.PhaseHarm { // Its words may sum up some time, which must be over.
			c.at = min(s.to, max(c.at, s.time(p.Says.To())))
		}
		for i, line := range s.cited {
			if len(p.Says.Lines) > 0 && line.ref == p.Says.Lines[0] && line.At <= c.at+threshold.TooLate {
				c.at, c.events = max(c.at, line.At), []int{i}
			}
		}
		hasSameLine := func(other candidate) bool { return len(c.events) > 0 && slices.Contains(other.events, c.events[0]) }
		if p.weight == essential {
			s.candidates = slices.DeleteFunc(s.candidates, func(other candidate) bool {
				return hasSameLine(other) && other.phase == trace.PhaseHarm && !other.tellsHarm
			})
		}
		if p.weight <= important || !slices.ContainsFunc(s.candidates, hasSameLine) {
			c.at = max(c.at, s.from)
			s.add(c)
		}
	}
}

// addFillers adds the first line in which each node fails to reach each other one.
func (s *search) addFillers() {
	told := map[[2]chronicle.NodeRef]bool{}
	for i, e := range s.Events {
		ends := [2]chronicle.NodeRef{e.From, e.To}
		if e.Kind != chronicle.FailedCall || e.To == 0 || told[ends] || e.At <= s.from {
			continue
		}
		isShown := func(c candidate) bool { return slices.Contains(c.events, i) }
		if told[ends] = !slices.ContainsFunc(s.candidates, isShown); told[ends] {
			says := s.claimAt(claim.NowUnreached, e.At, []int{i}, e.From, e.To)
			s.add(candidate{at: e.At, phase: trace.PhaseNoticed, weight: filler, says: says, nodes: ends[1:], events: []int{i}})
		}
	}
}
