package pause

import (
	"cmp"
	"slices"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/election"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// noticed reports whether others missed a node while it was silent, or had taken its place when it woke: in a process that
// runs a disk may be slow, and a leader that waits for it is late with its heartbeats as well.
func (p *detector) noticed(n roster.NodeIndex, g text.Gap) bool {
	var found Pause
	lo, hi := p.Corrected(n, g.From), p.Corrected(n, g.To)
	lo = lo.Add(p.Resolutions[timeline.Instant{Node: n, At: lo}])
	p.witnesses(n, lo, hi, &found, &window{})
	return found.Witnesses > 0 || slices.ContainsFunc(p.lostBehind(n, hi, threshold.WakeWindow), func(r election.Leadership) bool { return r.From < lo && !r.Resigned })
}

// lostBehind returns the leaderships that a node lost within a time behind a moment.
func (p *detector) lostBehind(n roster.NodeIndex, at corrected.Time, within int64) []election.Leadership {
	byEnd := func(r election.Leadership, at corrected.Time) int { return cmp.Compare(r.To, at) }
	from, _ := slices.BinarySearchFunc(p.lost[n], at, byEnd)
	to, _ := slices.BinarySearchFunc(p.lost[n], at.Add(within)+1, byEnd)
	return p.lost[n][from:max(from, to)]
}

// witnesses looks at what others wrote of the node while it was silent.
func (p *detector) witnesses(n roster.NodeIndex, lo, hi corrected.Time, found *Pause, start *window) (missed corrected.Time) {
	who, missed := map[roster.NodeIndex]bool{}, election.Never
	for _, i := range p.about[n].since(lo) {
		f := &p.facts[i]
		if f.At > hi+threshold.WakeWindow {
			break
		}
		switch f.Kind {
		case text.Stands, text.Unreachable, text.PeerSilent, text.PeerDown:
		default:
			continue
		}
		if !who[f.Node] {
			who[f.Node] = true
			found.Refs = append(found.Refs, f.Ref)
		}
		if f.Kind == text.Stands && missed == election.Never && !p.gaveUp(n, f) {
			missed = f.At.Add(f.Blur())
			start.hi = min(start.hi, missed)
			if found.Evidence != report.ByStatement {
				if start.guess = f.At.Add(-p.roster.Timeouts(n).LeaderFailure); p.roster.Nodes[n].Profile.NamesLostLeader { // it may have called once more until then
					start.guess = start.guess.Add(p.roster.Timeouts(n).Heartbeat)
				}
			}
		}
	}
	found.Witnesses = len(who)
	return missed
}

// gaveUp reports whether a leader is missed because it had stepped down: that it did not call its followers is no wonder then.
func (p *detector) gaveUp(n roster.NodeIndex, missed *timeline.Fact) bool {
	return numeric.AnyBetween(p.left[replicaKey{n, missed.Statement.Group}], missed.At.Add(-2*p.roster.Timeouts(n).LeaderFailure)-1, missed.At)
}

// replicaKey is a node's place in a group.
type replicaKey struct {
	node  roster.NodeIndex
	group string
}

// wasReplaced reports whether a node that led when it fell silent found another leader when it woke. Only its own lines show that it still
// believed to lead then.
func (p *detector) wasReplaced(n roster.NodeIndex, lo, hi corrected.Time) bool {
	return slices.ContainsFunc(p.lostBehind(n, hi, 2_000_000), func(r election.Leadership) bool {
		_, ok := p.successor(r, lo, hi)
		return r.From < hi && r.Own && !r.Resigned && ok
	})
}

// successor returns who began to lead in the place of one that was silent from lo to hi, before that one broke its silence: an idle
// leader of etcd writes nothing until somebody else stands.
func (p *detector) successor(r election.Leadership, lo, hi corrected.Time) (election.Leadership, bool) {
	all := p.leaderships[p.groupKey(r.Node, r.Group)]
	from, _ := slices.BinarySearchFunc(all, lo+1, func(o election.Leadership, at corrected.Time) int { return cmp.Compare(o.From, at) })
	for _, o := range all[from:] {
		if o.From > hi-threshold.WakeWindow {
			break
		}
		if o.Node != r.Node && (o.Term > r.Term || o.Term == 0) {
			return o, true
		}
	}
	return election.Leadership{}, false
}

// followed returns when another one last learnt within a silence that the silent member of etcd leads: it ran until then. Lo if nobody did.
func (p *detector) followed(n roster.NodeIndex, lo, hi corrected.Time) (at corrected.Time) {
	if at = lo; !p.roster.Nodes[n].Profile.FollowersLogLeader {
		return lo
	}
	for _, i := range p.about[n].since(lo) {
		f := &p.facts[i]
		if f.At > hi-threshold.WakeWindow {
			break
		}
		if f.Kind == text.LeaderIs && p.ran(f) {
			at = f.At
		}
	}
	return at
}
