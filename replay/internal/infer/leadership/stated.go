package leadership

import (
	"cmp"
	"slices"

	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

var saysNoLeader = evidence.Where(func(f *timeline.Fact) bool {
	return f.Says(text.Note) && f.Statement.Reason == text.ReasonNoLeader
})

// statedLack finds the times in which a node logged again and again that it has no leader, and nobody is known to have
// led. If no election ends such a time, it may have found its old leader again, which it would not log.
func (g *Group) statedLack() (found []stretch) {
	if !g.Main() || len(g.Raft) == 0 {
		return nil
	}
	for _, n := range g.r.Logged(g.Raft[0].Node) {
		apart := func(before, next *timeline.Fact) bool {
			w, won := g.WinAbove(before.At, 0)
			return next.At.Sub(before.At) > threshold.StartupTime || won && w.At < next.At
		}
		for _, lines := range g.r.Stated(n, saysNoLeader).Split(apart) {
			if len(lines) < 2 || g.Leading(lines[0].At) != roster.None {
				continue
			}
			s := noticedAt(lines[0], &lack{stated: claim.Nodes{n}, voters: g.Voters(n, lines[0].At)})
			if w, ok := g.WinAbove(lines.Last().At, 0); !ok || w.At.Sub(lines.Last().At) > threshold.StartupTime {
				s.lack.content = lines.Last().At
			}
			found = append(found, s)
		}
	}
	return found
}

// addChangesWithoutTerms adds the changes of leader that followers state, and for which no leadership stands: their
// lines give no term, and the logs of the leaders are missing.
func (g *Group) addChangesWithoutTerms() {
	var previous *timeline.Fact
	for _, f := range g.termless {
		old := roster.None
		l := g.Latest(f.At)
		switch {
		case previous != nil && (l == nil || l.From < previous.At):
			old = previous.Peer
		case l != nil:
			old = l.Node
		}
		if old != roster.None && old != f.Peer {
			by := claim.Moment{At: f.At, Bound: claim.Upper}
			says := claim.New(claim.ReplacedInUnknownTerm).Of(old, f.Peer).In(g.Group).Over(claim.Span{From: by, To: by})
			g.Changes = append(g.Changes, Change{Claim: says.By(f.Ref)})
		}
		previous = f
	}
	slices.SortStableFunc(g.Changes, func(a, b Change) int { return cmp.Compare(a.To(), b.To()) })
}
