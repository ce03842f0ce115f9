package leadership

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// Start returns the line with which a campaign began.
func (g *Group) Start(k *election.Campaign) *timeline.Fact { return &g.r.Facts[k.Start] }

// Decision returns the line that decided a campaign, nil if none did.
func (g *Group) Decision(k *election.Campaign) *timeline.Fact {
	if k.Decided < 0 {
		return nil
	}
	return &g.r.Facts[k.Decided]
}

// Election returns the line with which a node last began a real election for a term, nil if it did not.
func (g *Group) Election(n roster.NodeIndex, term uint64) *timeline.Fact {
	return g.real[election.CampaignKey{Node: n, Term: term}]
}

// Attempt reports whether a campaign is an attempt of its own. A pre-election that was won goes on as an election, and both are one.
func (g *Group) Attempt(k *election.Campaign) bool {
	real := g.Election(k.Node, k.Term)
	return !k.Pre || !k.Won || real == nil || real.At < g.Start(k).At
}

// CampaignsWithin returns those that began from one moment until another.
func (g *Group) CampaignsWithin(from, to corrected.Time) []*election.Campaign {
	all := g.Campaigns[sort.Search(len(g.Campaigns), func(i int) bool { return g.Start(g.Campaigns[i]).At >= from }):]
	return all[:sort.Search(len(all), func(i int) bool { return g.Start(all[i]).At > to })]
}

// WinAbove returns the first win after a moment of a term above one. Terms go back only where disks were lost, so it looks at a few.
func (g *Group) WinAbove(after corrected.Time, term uint64) (timeline.Win, bool) {
	later := g.Wins[sort.Search(len(g.Wins), func(i int) bool { return g.Wins[i].At > after && g.highest[i] > term }):]
	if i := slices.IndexFunc(later[:min(len(later), threshold.MaxRefs)], func(w timeline.Win) bool { return w.Term > term }); i >= 0 {
		return later[i], true
	}
	return timeline.Win{}, false
}

// Won returns the win of a term.
func (g *Group) Won(term uint64) (timeline.Win, bool) {
	w, ok := g.won[term]
	return w, ok
}

// Leading returns a node that led and was awake at a moment, None if there is none but some: of several the one that began first.
func (g *Group) Leading(at corrected.Time, but ...roster.NodeIndex) roster.NodeIndex {
	best, place := roster.None, 0
	for _, l := range g.led {
		i, ok := l.Open(at, at)
		if ok && (best == roster.None || l.places[i] < place) && !slices.Contains(but, l.node) && g.pauses.At(l.node, at) == nil && !g.r.Down(l.node, at) && l.signs[i] >= at {
			best, place = l.node, l.places[i]
		}
	}
	return best
}

// Latest returns the last leadership that had begun at a moment, nil if none had.
func (g *Group) Latest(at corrected.Time) *election.Leadership {
	if i := sort.Search(len(g.Leaders), func(i int) bool { return g.Leaders[i].From > at }); i > 0 {
		return &g.Leaders[i-1]
	}
	return nil
}

// Voters returns those of the last configuration at a moment that names a node, or else of the first one after it. Nobody if none does.
func (g *Group) Voters(n roster.NodeIndex, at corrected.Time) claim.Nodes {
	f := cmp.Or(g.naming[n].Until(at).Last(), g.naming[n].First())
	if _, known := g.voters[f]; !known && f != nil {
		var all claim.Nodes
		for _, id := range election.BoundedVoters(f.Statement.Yes) {
			if v, ok := g.r.Roster.Index[id]; ok {
				all = append(all, v)
			}
		}
		g.voters[f] = distinct(all)
	}
	return g.voters[f]
}

// VotersOf returns who may vote in a campaign: without a configuration, those who were asked.
func (g *Group) VotersOf(k *election.Campaign) claim.Nodes {
	all := g.Voters(k.Node, g.Start(k).At)
	if all != nil || k.Asks < 0 {
		return all
	}
	for _, v := range k.Voters {
		all = append(all, v.To)
	}
	return distinct(append(all, k.Node))
}

func distinct(nodes claim.Nodes) claim.Nodes {
	return slices.Compact(slices.Sorted(slices.Values(nodes)))
}

// Planned reports whether there was no quorum at a moment because so many voters had said that they stop: who ends a cluster ends its
// members one by one, and those that are left campaign in vain.
func (g *Group) Planned(voters claim.Nodes, at corrected.Time) bool {
	left := len(voters)
	for _, v := range voters {
		said := g.r.Stated(v, evidence.Stopping).Until(at).Last()
		left -= numeric.Bit(said != nil && !g.r.Started(v, said.At, at))
	}
	return len(voters) > 0 && left <= len(voters)/2
}

// leaderSeen is that a voter still had a leader when somebody campaigned: it heard of it at some time from since to at.
type leaderSeen struct {
	since, at corrected.Time
	voter     roster.NodeIndex
	by        logfile.Ref
}

// findLeadersSeen finds when voters had a leader. That tells of leaders without a log.
func (g *Group) findLeadersSeen() {
	missed := evidence.Dawn // when one campaigned for whom another voted: neither had a leader
	for _, k := range g.Campaigns {
		if k.Decided < 0 {
			continue
		}
		at, agreed := g.Start(k).At, false
		for i := range k.Voters {
			v := &k.Voters[i]
			if g.withheld(k, v) {
				g.seen = append(g.seen, leaderSeen{max(missed, at.Add(-g.r.Timers(v.To).LeaderFailure)), at, v.To, g.r.Facts[v.Received].Ref})
			}
			agreed = agreed || v.To != k.Node && election.ListsNode(g.r.Roster, g.Decision(k).Statement.Yes, v.To)
		}
		if agreed {
			missed = at
		}
	}
}

// withheld reports whether a voter refused a candidate because it had a leader. Kudu's voters do so for an election timeout after
// a leader's last update (withhold_votes_until_), and unless they are verbose that leaves no line, as every other refusal does but
// one: that they are at work on another call.
func (g *Group) withheld(k *election.Campaign, v *timeline.VoteExchange) bool {
	start, decision := g.Start(k), g.Decision(k)
	if v.Received < 0 || g.r.Facts[v.Received].At > start.At+threshold.PromptRead || g.r.Node(k.Node).Profile.VotersIgnoreCalls ||
		!election.ListsNode(g.r.Roster, decision.Statement.No, v.To) {
		return false
	}
	if v.Answered >= 0 {
		return g.r.Facts[v.Answered].Statement.Reason == text.ReasonHasLeader
	}
	read := &g.r.Facts[v.Received]
	before := g.Raft.Within(read.At-threshold.TooLate, read.At)
	for i, f := range slices.Backward(before) {
		if len(before)-i > threshold.MaxVoters || f != read && f.Node == v.To && f.Ref.Line < read.Ref.Line && f.Kind == text.WasAsked {
			return false
		} else if f != read && f.Node == v.To && f.Ref.Line < read.Ref.Line {
			break
		}
	}
	return g.unreachable(k, v.To, decision.At) == nil
}

// seenBetween returns the first time between two moments at which a voter, or any if it is None, is known to have heard of a leader.
func (g *Group) seenBetween(from, to corrected.Time, voter roster.NodeIndex) (leaderSeen, bool) {
	for _, s := range g.seen[sort.Search(len(g.seen), func(i int) bool { return g.seen[i].at >= from }):] {
		if s.at > to {
			break
		}
		if s.since > from && (voter == roster.None || s.voter == voter) {
			return s, true
		}
	}
	return leaderSeen{}, false
}

// Followed reports whether a node is known to have had a leader between two moments.
func (g *Group) Followed(n roster.NodeIndex, from, to corrected.Time) bool {
	_, seen := g.seenBetween(from, to, n)
	return seen || g.Follows.Within(from, to).Find(func(f *timeline.Fact) bool { return f.Node == n }) != nil
}
