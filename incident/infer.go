package incident

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
)

// sharpenPauses moves inferred pauses to where the clients' calls put them.
func (r *reader) sharpenPauses(all []fault) {
	for i := range all {
		if f := &all[i]; f.source == Inferred && f.verb == "pause" {
			began := r.pauseBegan(*f)
			f.at, f.moved = began, f.at-began
		}
	}
	avoidOverlaps(all)
}

// pauseBegan moves the estimate of a pause back to when its node evidently did not work, but not before its last sign of life. For a
// leader that is the first call that waited on into the pause, or that an old leader answered. For a follower it is the start of a time
// in which no majority answered.
func (r *reader) pauseBegan(f fault) trace.Time {
	const furthest, waited, moment = 2e6, 1e6, 1000
	node, alive := f.nodes[0], trace.Time(0)
	for _, e := range slices.Backward(r.trace.Events[:r.trace.At(f.at-1)+1]) {
		if e.Node == node && (e.Prov != trace.Inferred || e.Kind == trace.Resume || e.Kind == trace.Start) || e.Kind == trace.Return && e.Peer == node {
			alive = e.At + moment
			break
		}
	}
	if r.leaderAt(f.at) == node {
		for _, o := range r.ops {
			if o.Call > max(alive, f.at-furthest)+moment && o.Call < f.at && (r.misled(o) || o.Open() || o.Return > max(f.at, o.Call+waited)) {
				return o.Call - moment
			}
		}
		return f.at
	}
	for _, lost := range r.findings {
		if lost.Kind == check.LostQuorum && r.ofMembers(lost) && slices.Contains(r.members, node) && lost.From < f.at && f.at < lost.To {
			return min(f.at, max(alive, lost.From))
		}
	}
	return f.at
}

// crashHappened moves a crash from the node's last line to when the others missed it: an idle node writes nothing.
func (r *reader) crashHappened(f fault, later []fault) trace.Time {
	back := never
	if i := slices.IndexFunc(later, func(o fault) bool { return o.touches(f.nodes[0]) }); i >= 0 {
		back = later[i].at
	}
	missed := back
	for _, finding := range r.findings {
		if finding.Kind == check.PeerView && len(finding.Nodes) > 1 && finding.Nodes[1] == f.nodes[0] && finding.From >= f.at {
			missed = min(missed, finding.From)
		}
	}
	for _, e := range r.trace.Events[r.trace.At(f.at)+1:] {
		if e.At >= missed || r.leaderAt(f.at) != f.nodes[0] {
			break
		}
		if e.Group == r.group && (e.Kind == trace.PreCampaign || e.Kind == trace.Campaign) {
			missed = e.At - r.electionTimeout()
		}
	}
	if missed == back {
		return f.at
	}
	return max(f.at, missed)
}

// cuts infers partitions, which leave no line of their own: a node was cut off, a leader lost a majority that was running, or a
// follower missed a leader that was running and deposed it.
func (r *reader) cuts(recorded []fault) (all []fault) {
	for _, finding := range r.findings {
		if r.Simulated || finding.Routine || !r.ofMembers(finding) || len(finding.Nodes) == 0 {
			continue
		}
		node, from := finding.Nodes[0], finding.From-r.electionTimeout()
		down := slices.DeleteFunc(slices.Clone(recorded), func(f fault) bool {
			return undoes(f.verb) || !f.touches(r.members...) || f.from > finding.To || f.until < from
		})
		alone := finding.Kind == check.LostQuorum && r.leaderAt(from) == node && 2*len(down) < len(r.members)-1
		missed := finding.Kind == check.LeaderDeposed && len(finding.Nodes) > 1 && len(down) == 0
		if missed { // long enough for any timeout of its own
			node, from = finding.Nodes[1], from-r.electionTimeout()
		}
		if finding.Kind != check.CutOff && !alone && !missed {
			continue
		}
		if n := len(all); n > 0 && from <= all[n-1].at && all[n-2].nodes[0] == node { // the same cut, found twice
			all[n-1].at = max(all[n-1].at, finding.To)
			continue
		}
		all = append(all, fault{at: from, verb: "split", nodes: []trace.NodeID{node}, source: Inferred}, fault{at: finding.To, verb: "heal", source: Inferred})
	}
	return all
}

// avoidOverlaps has one node wake before the next is paused, where the logs allow that. A resume is only known from the first line after
// it, and to have two nodes down at once would be a graver incident than the logs prove.
func avoidOverlaps(all []fault) {
	const uncertain, moment = 100_000, 1000 // of a resume
	for i := range all {
		for k := max(0, i-4); k < min(len(all), i+5); k++ {
			pause, resume := &all[i], &all[k]
			if pause.verb != "pause" || resume.verb != "resume" || resume.source != Inferred || pause.source != Inferred ||
				pause.touches(resume.nodes...) || pause.at >= resume.at || pause.at+pause.moved < resume.at-uncertain {
				continue
			}
			pause.at = max(pause.at, resume.at-uncertain)
			resume.at = pause.at - moment
		}
	}
}
