package analyze

import (
	"cmp"
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/election"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/roster"
)

// link is from a leader to a follower.
type link struct{ leader, follower roster.NodeIndex }

// leaderAlone finds times in which a leader could not reach a majority of the voters. In Kudu it leads on, and nothing that it writes is
// ever confirmed.
func (j *pass) leaderAlone(c *raftGroup) {
	broken := j.broken(c)
	for _, l := range c.led {
		for _, r := range l.leaderships {
			i, _ := slices.BinarySearchFunc(c.failed, r.From, func(i int, at corrected.Time) int { return cmp.Compare(j.facts[i].At, at) })
			if i == len(c.failed) || j.facts[c.failed[i]].At > r.To {
				continue
			}
			voters := j.voters(c, &election.Campaign{Node: l.node, Start: c.failed[i], Asks: -1})
			var gaps []corrected.Span
			for _, v := range voters {
				gaps = append(gaps, clipped(broken[link{l.node, v}], r)...)
			}
			for _, g := range overlapping(gaps, (len(voters)+1)/2) {
				j.reportLeaderAlone(c, l.node, voters, g)
			}
		}
	}
}

// broken returns when leaders could not reach followers, from the first line that says so to the last. Between two of them there is
// one that a leader owes; a follower that started meanwhile may have been reached.
func (j *pass) broken(c *raftGroup) map[link][]corrected.Span {
	all := map[link][]corrected.Span{}
	for _, i := range c.failed {
		f := &j.facts[i]
		k := link{f.Node, f.Peer}
		if n := len(all[k]); n > 0 && f.At.Sub(all[k][n-1].To) < 2*j.roster.Timeouts(f.Node).FailureRepeat && !j.restartedWithin(f.Peer, all[k][n-1].To, f.At) {
			all[k][n-1].To = f.At
		} else {
			all[k] = append(all[k], corrected.Span{From: f.At, To: f.At})
		}
	}
	return all
}

// clipped returns what lies within a time of gaps that are in order and do not overlap.
func clipped(gaps []corrected.Span, to corrected.Span) (all []corrected.Span) {
	first, _ := slices.BinarySearchFunc(gaps, to.From+1, func(g corrected.Span, at corrected.Time) int { return cmp.Compare(g.To, at) })
	for _, g := range gaps[first:] {
		if g.From >= to.To {
			break
		}
		if g.From < g.To {
			all = append(all, corrected.Span{From: max(g.From, to.From), To: min(g.To, to.To)})
		}
	}
	return all
}

// overlapping returns the times in which at least so many of some gaps are open.
func overlapping(gaps []corrected.Span, many int) (all []corrected.Span) {
	type change struct {
		at corrected.Time
		by int
	}
	var changes []change
	for _, g := range gaps {
		changes = append(changes, change{g.From, 1}, change{g.To, -1})
	}
	slices.SortFunc(changes, func(a, b change) int { return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(b.by, a.by)) })
	open := 0
	for _, e := range changes {
		if open += e.by; e.by > 0 && open == many {
			all = append(all, corrected.Span{From: e.at, To: e.at})
		} else if e.by < 0 && open == many-1 {
			all[len(all)-1].To = e.at
		}
	}
	return all
}

func (j *pass) reportLeaderAlone(c *raftGroup, leader roster.NodeIndex, voters []roster.NodeIndex, g corrected.Span) {
	v := draft{kind: check.LostQuorum, group: c.group, from: g.From, to: g.To, nodes: []roster.NodeIndex{leader}, routine: j.planned(voters, g.From),
		text: j.name(leader) + " was leader" + check.OfGroup(c.group) + " without a majority for at least " + format.Duration(g.To.Sub(g.From)) + ": it could not reach "}
	var away []roster.NodeIndex
	for _, i := range j.from(c.failed, g.From) {
		f := &j.facts[i]
		if f.At > g.To {
			break
		}
		if f.Node == leader {
			v.refs, away = append(v.refs, f.Ref), append(away, f.Peer)
		}
	}
	slices.Sort(away)
	v.text += j.names(away)
	j.add(v)
}
