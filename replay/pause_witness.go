package replay

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// noticed reports whether others missed a node while it was silent, or had taken its place when it woke: in a process that
// runs a disk may be slow, and a leader that waits for it is late with its heartbeats as well.
func (p *pausing) noticed(n int, g text.Gap) bool {
	var found pause
	lo, hi := p.corrected(n, g.From), p.corrected(n, g.To)
	lo += p.blurs[instant{n, lo}]
	p.witnesses(n, lo, hi, &found, &window{})
	return found.witnesses > 0 || slices.ContainsFunc(p.lostBehind(n, hi, wakes), func(r reign) bool { return r.from < lo && !r.resigned })
}

// lostBehind returns the reigns that a node lost within a time behind a moment.
func (p *pausing) lostBehind(n int, at, within int64) []reign {
	byEnd := func(r reign, at int64) int { return cmp.Compare(r.to, at) }
	from, _ := slices.BinarySearchFunc(p.lost[n], at, byEnd)
	to, _ := slices.BinarySearchFunc(p.lost[n], at+within+1, byEnd)
	return p.lost[n][from:max(from, to)]
}

// witnesses looks at what others wrote of the node while it was silent.
func (p *pausing) witnesses(n int, lo, hi int64, found *pause, start *window) (missed int64) {
	who, missed := map[int]bool{}, never
	for _, i := range p.since(p.about[n], lo) {
		f := &p.facts[i]
		if f.at > hi+wakes {
			break
		}
		switch f.what {
		case text.Stands, text.Unreachable, text.PeerSilent, text.PeerDown:
		default:
			continue
		}
		if !who[f.node] {
			who[f.node] = true
			found.refs = append(found.refs, f.ref)
		}
		if f.what == text.Stands && missed == never && !p.gaveUp(n, f) {
			missed = f.at + f.blur()
			start.hi = min(start.hi, missed)
			if found.evidence != report.ByStatement {
				if start.guess = f.at - detects; p.cast.players[n].kind != trace.Member { // it may have called once more until then
					start.guess += updates
				}
			}
		}
	}
	found.witnesses = len(who)
	return missed
}

// gaveUp reports whether a leader is missed because it had stepped down: that it did not call its followers is no wonder then.
func (p *pausing) gaveUp(n int, missed *fact) bool {
	return some(p.left[seat{n, missed.st.Group}], missed.at-2*detects-1, missed.at)
}

// seat is a node's place in a group.
type seat struct {
	node  int
	group string
}

// deposed reports whether a node that led when it fell silent found another leader when it woke. Only its own lines show that it still
// believed to lead then.
func (p *pausing) deposed(n int, lo, hi int64) bool {
	return slices.ContainsFunc(p.lostBehind(n, hi, 2_000_000), func(r reign) bool {
		_, ok := p.successor(r, lo, hi)
		return r.from < hi && r.own && !r.resigned && ok
	})
}

// successor returns who began to lead in the place of one that was silent from lo to hi, before that one broke its silence: an idle
// leader of etcd writes nothing until somebody else stands.
func (p *pausing) successor(r reign, lo, hi int64) (reign, bool) {
	all := p.thrones[p.throne(r.node, r.group)]
	from, _ := slices.BinarySearchFunc(all, lo+1, func(o reign, at int64) int { return cmp.Compare(o.from, at) })
	for _, o := range all[from:] {
		if o.from > hi-wakes {
			break
		}
		if o.node != r.node && (o.term > r.term || o.term == 0) {
			return o, true
		}
	}
	return reign{}, false
}

// followed returns when another one last learnt within a silence that the silent member of etcd leads: it ran until then. Lo if nobody did.
func (p *pausing) followed(n int, lo, hi int64) (at int64) {
	if at = lo; !p.cast.players[n].profile.FollowersLogLeader {
		return lo
	}
	for _, i := range p.since(p.about[n], lo) {
		f := &p.facts[i]
		if f.at > hi-wakes {
			break
		}
		if f.what == text.LeaderIs && p.ran(f) {
			at = f.at
		}
	}
	return at
}
