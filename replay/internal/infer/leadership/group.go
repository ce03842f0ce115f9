package leadership

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/assets/sorting"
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

// Decision returns the line that gives a campaign's result, or nil if no result was logged.
func (g *Group) Decision(k *election.Campaign) *timeline.Fact {
	if k.Decided < 0 {
		return nil
	}
	return &g.r.Facts[k.Decided]
}

// Election returns the line in which a node last started an election for a term, or nil if it never did. Pre-elections
// do not count.
func (g *Group) Election(n roster.NodeIndex, term uint64) *timeline.Fact {
	return g.electionStarts[election.CampaignKey{Node: n, Term: term}]
}

// Attempt reports whether a campaign counts as a separate attempt to become leader. A successful pre-election and the
// real election after it are one attempt, so only the real election is counted.
func (g *Group) Attempt(k *election.Campaign) bool {
	real := g.Election(k.Node, k.Term)
	return !k.Pre || !k.Won || real == nil || real.At < g.Start(k).At
}

// CampaignsWithin returns the group's campaigns that began in [from, to].
func (g *Group) CampaignsWithin(from, to corrected.Time) []*election.Campaign {
	all := g.Campaigns[sort.Search(len(g.Campaigns), func(i int) bool { return g.Start(g.Campaigns[i]).At >= from }):]
	return all[:sort.Search(len(all), func(i int) bool { return g.Start(all[i]).At > to })]
}

// WinAbove returns the first election that was won after the given time, in a term higher than the given term. The
// search gives up after a fixed number of wins. That is enough because terms rise from win to win, unless disks were
// lost.
func (g *Group) WinAbove(after corrected.Time, term uint64) (timeline.Win, bool) {
	later := g.Wins[sort.Search(len(g.Wins), func(i int) bool { return g.Wins[i].At > after && g.highest[i] > term }):]
	later = later[:min(len(later), threshold.MaxRefs)]
	if i := slices.IndexFunc(later, func(w timeline.Win) bool { return w.Term > term }); i >= 0 {
		return later[i], true
	}
	return timeline.Win{}, false
}

// Won returns who won the election of a term, or false if no winner is known.
func (g *Group) Won(term uint64) (timeline.Win, bool) {
	w, ok := g.won[term]
	return w, ok
}

// Leading returns a node that was leader at the given time and was neither paused nor down, or None. It ignores the
// nodes in except. If several nodes qualify, it returns the one whose leadership began first.
func (g *Group) Leading(at corrected.Time, except ...roster.NodeIndex) roster.NodeIndex {
	best, bestIndex := roster.None, 0
	for _, l := range g.byLeader {
		i, ok := l.Open(at, at)
		if !ok || l.lastEvidence[i] < at || slices.Contains(except, l.node) {
			continue
		}
		beganFirst := best == roster.None || l.indexes[i] < bestIndex
		if beganFirst && g.pauses.At(l.node, at) == nil && !g.r.Down(l.node, at) {
			best, bestIndex = l.node, l.indexes[i]
		}
	}
	return best
}

// Latest returns the last leadership that began at or before the given time, or nil if there is none.
func (g *Group) Latest(at corrected.Time) *election.Leadership {
	if i := sort.Search(len(g.Leaders), func(i int) bool { return g.Leaders[i].From > at }); i > 0 {
		return &g.Leaders[i-1]
	}
	return nil
}

// Voters returns the group's voters at the given time, from the latest Raft configuration that lists the node as a voter.
// If no such configuration was logged by then, it uses the first later one. It returns nil if there is none at all.
func (g *Group) Voters(n roster.NodeIndex, at corrected.Time) claim.Nodes {
	f := cmp.Or(g.configsOf[n].Until(at).Last(), g.configsOf[n].First())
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

// VotersOf returns the nodes that may vote in a campaign. If no configuration was logged, these are the candidate and
// the nodes that it asked.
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
	return slices.Compact(sorting.Sorted(slices.Values(nodes)))
}

// Planned reports whether so many voters had logged an orderly shutdown by the given time that no quorum was left. An
// operator stops a cluster one member at a time, so failed campaigns of the last members are expected.
func (g *Group) Planned(voters claim.Nodes, at corrected.Time) bool {
	left := len(voters)
	for _, v := range voters {
		said := g.r.Stated(v, evidence.Stopping).Until(at).Last()
		left -= numeric.Bit(said != nil && !g.r.Started(v, said.At, at))
	}
	return len(voters) > 0 && left <= len(voters)/2
}

// leaderSeen records that a voter denied its vote because it still had a leader. The voter must have heard from that
// leader at some time in [since, at].
type leaderSeen struct {
	since, at corrected.Time
	voter     roster.NodeIndex
	by        logfile.Ref
}

// findLeadersSeen finds the times at which voters denied a vote because they still had a leader. This is evidence of a
// working leader even if that leader's log is missing.
func (g *Group) findLeadersSeen() {
	// lastLeaderless is the start of the latest campaign in which the candidate got another node's vote. We assume that
	// the group had no leader then, so a voter that has a leader must have heard from it since.
	lastLeaderless := evidence.Dawn
	for _, k := range g.Campaigns {
		if k.Decided < 0 {
			continue
		}
		at, agreed := g.Start(k).At, false
		for i := range k.Voters {
			v := &k.Voters[i]
			if g.withheld(k, v) {
				since := max(lastLeaderless, at.Add(-g.r.Timers(v.To).LeaderFailure))
				g.seen = append(g.seen, leaderSeen{since: since, at: at, voter: v.To, by: g.r.Facts[v.Received].Ref})
			}
			if !agreed && v.To != k.Node {
				agreed = election.ListsNode(g.r.Roster, g.Decision(k).Statement.Yes, v.To)
			}
		}
		if agreed {
			lastLeaderless = at
		}
	}
}

// withheld reports whether a voter denied its vote because it still had a leader. Kudu's voters do so for an election
// timeout after the leader's last update (withhold_votes_until_), but log the denial only in verbose mode:
//
//	… Denying vote to candidate … because replica is either leader or believes a valid leader to be alive
//
// So we also accept a "no" that the candidate counted and the voter did not log. A voter that is busy with another
// request also denies without logging, so we check that the voter was not busy.
func (g *Group) withheld(k *election.Campaign, v *timeline.VoteExchange) bool {
	start, decision := g.Start(k), g.Decision(k)
	readPromptly := v.Received >= 0 && g.r.Facts[v.Received].At <= start.At+threshold.PromptRead
	if !readPromptly || g.r.Node(k.Node).Profile.VotersIgnoreCalls {
		return false
	}
	if !election.ListsNode(g.r.Roster, decision.Statement.No, v.To) {
		return false
	}
	if v.Answered >= 0 {
		return g.r.Facts[v.Answered].Statement.Reason == text.ReasonHasLeader
	}
	read := &g.r.Facts[v.Received]
	before := g.Raft.Within(read.At-threshold.TooLate, read.At)
	for i, f := range slices.Backward(before) {
		isPreviousLine := f != read && f.Node == v.To && f.Ref.Line < read.Ref.Line
		wasBusy := isPreviousLine && f.Kind == text.WasAsked
		if wasBusy || len(before)-i > threshold.MaxVoters {
			return false
		}
		if isPreviousLine {
			break
		}
	}
	return g.unreachable(k, v.To, decision.At) == nil
}

// seenBetween returns the first evidence that the given voter heard from a leader in the interval (from, to]. Pass None
// to accept any voter.
func (g *Group) seenBetween(from, to corrected.Time, voter roster.NodeIndex) (leaderSeen, bool) {
	for _, s := range g.seen[sort.Search(len(g.seen), func(i int) bool { return g.seen[i].at >= from }):] {
		if s.at > to {
			break
		}
		voterMatches := voter == roster.None || s.voter == voter
		if s.since > from && voterMatches {
			return s, true
		}
	}
	return leaderSeen{}, false
}

// Followed reports whether a node is known to have had a leader at some time in [from, to].
func (g *Group) Followed(n roster.NodeIndex, from, to corrected.Time) bool {
	_, seen := g.seenBetween(from, to, n)
	return seen || g.Follows.Within(from, to).Find(func(f *timeline.Fact) bool { return f.Node == n }) != nil
}
