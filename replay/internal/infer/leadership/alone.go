package leadership

import (
	"cmp"
	"slices"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
)

// findAlone finds times in which a leader could not reach a majority of the voters. In Kudu it leads on, and nothing that it writes is
// ever confirmed.
func (g *Group) findAlone() {
	for _, l := range g.Leaders {
		var failed evidence.Series
		for _, f := range g.failed.Within(l.From, l.To) {
			if f.Node == l.Node {
				failed = append(failed, f)
			}
		}
		otherVoters := func(before, next *timeline.Fact) bool {
			return !slices.Equal(g.Voters(l.Node, before.At), g.Voters(l.Node, next.At))
		}
		parts := failed.Split(otherVoters)
		for i, part := range parts {
			until := min(l.To, g.end)
			if i+1 < len(parts) {
				until = part.Last().At
			}
			g.addAlone(l, part, until)
		}
	}
}

// addAlone takes the failed calls of a leader in a time in which its voters stayed the same.
func (g *Group) addAlone(l election.Leadership, failed evidence.Series, until corrected.Time) {
	broken := map[roster.NodeIndex]evidence.Series{}
	for _, f := range failed {
		broken[f.Peer] = append(broken[f.Peer], f)
	}
	// A leader owes a line for each few failures; a follower that started meanwhile may have been reached.
	apart := func(before, next *timeline.Fact) bool {
		return next.At.Sub(before.At) >= 2*g.r.Timers(l.Node).FailureRepeat || g.r.Started(next.Peer, before.At, next.At)
	}
	voters := g.Voters(l.Node, failed[0].At)
	var spans []corrected.Span
	for _, v := range voters {
		for _, run := range broken[v].Split(apart) {
			span := corrected.Span{From: run[0].At, To: run.Last().At}
			end := g.r.Node(v).End
			if end != nil && end.At <= span.To || g.r.LostVote(v, span.To) && g.r.LostVote(v, g.end) { // it does not come back
				spans = append(spans, corrected.Span{From: span.From, To: until})
				break
			}
			// Nor does it before its next start. One failure is only the gap in a restart.
			stop := g.r.StopBefore(v, span.From)
			if len(run) > 1 && stop != nil && span.To < stop.Next && stop.Next < until {
				span.To = stop.Next
			}
			spans = append(spans, span)
		}
	}
	for _, s := range overlapping(spans, (len(voters)+1)/2) {
		var away claim.Nodes
		says := claim.New(claim.NoMajority).Of(l.Node).In(g.Group).
			Over(claim.Span{From: claim.Moment{At: s.From, Bound: claim.Noticed}, To: claim.At(s.To)})
		if s.To == g.end && !l.Ended {
			says = says.Over(claim.Unended(says.Span().From, s.To))
		}
		for _, f := range failed.Within(s.From, s.To) {
			says.Lines, away = append(says.Lines, f.Ref), append(away, f.Peer)
		}
		why := claim.Claims{claim.New(claim.CouldNotReach).Of(away...)}
		g.Alone = append(g.Alone, Gap{Claim: says, Leader: l.Node, Why: why, Voters: voters, Routine: g.Planned(voters, s.From)})
	}
}

// overlapping returns the times in which at least so many of some spans hold.
func overlapping(spans []corrected.Span, many int) (all []corrected.Span) {
	type edge struct {
		at corrected.Time
		by int
	}
	var edges []edge
	for _, s := range spans {
		if s.From < s.To {
			edges = append(edges, edge{s.From, 1}, edge{s.To, -1})
		}
	}
	slices.SortFunc(edges, func(a, b edge) int { return cmp.Or(cmp.Compare(a.at, b.at), b.by-a.by) })
	open := 0
	for _, e := range edges {
		if open += e.by; e.by > 0 && open == many {
			all = append(all, corrected.Span{From: e.at, To: e.at})
		} else if e.by < 0 && open == many-1 {
			all[len(all)-1].To = e.at
		}
	}
	return all
}
