// Package leadership is the one timeline of who led each raft group, when the leader changed, and when and why there was none.
// Findings, incidents and the summary all take those times from here.
package leadership

import (
	"cmp"
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/pause"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// Timeline is the raft groups of all clusters.
type Timeline struct {
	Groups  []*Group      // in the order in which they show
	Leaders []claim.Claim // of all groups, by their beginnings: the table of leaders

	byKey map[election.GroupKey]*Group
	ends  map[int]corrected.Time
}

// Group is a raft group of a cluster.
type Group struct {
	election.GroupKey
	Raft      evidence.Series      // all that is stated of it
	Follows   evidence.Series      // the lines in which a node finds a leader
	Campaigns []*election.Campaign // by their start
	Wins      []timeline.Win       // by time
	Leaders   []election.Leadership
	Changes   []Change
	Gaps      []Gap // by time
	Alone     []Gap // the times in which a leader could not reach a majority

	r        *evidence.Record
	pauses   *pause.Result
	end      corrected.Time
	won      map[uint64]timeline.Win
	highest  []uint64                                // the highest term of the Wins up to each
	real     map[election.CampaignKey]*timeline.Fact // the last start of each real election, by node and term
	naming   map[roster.NodeIndex]evidence.Series    // the configurations that name a node
	voters   map[*timeline.Fact]claim.Nodes          // of those, once they have been asked for
	led      []*led                                  // in the order in which they first led
	seen     []leaderSeen
	back     evidence.Series // of Follows, the first after each restart
	termless evidence.Series // of Follows, those that name no term and a leader without a log: no win stands for them
	failed   evidence.Series // a leader could not reach a follower
}

// led is when one node led a group.
type led struct {
	node   roster.NodeIndex
	places []int            // among Group.Leaders
	signs  []corrected.Time // until when lines tell of each: its own, or those of others
	timeline.Spans
}

// Build makes the timeline, once the evidence has the final order of the facts.
func Build(r *evidence.Record, pauses *pause.Result, campaigns []election.Campaign, heard map[timeline.LeaderClaim]*timeline.LeaderEvidence) *Timeline {
	t := &Timeline{Leaders: leaderClaims(r), byKey: map[election.GroupKey]*Group{}, ends: map[int]corrected.Time{}}
	in := func(n roster.NodeIndex, name string) *Group {
		key := election.GroupKey{Cluster: r.Node(n).Cluster, Group: name}
		if t.byKey[key] == nil {
			t.byKey[key] = &Group{GroupKey: key, r: r, pauses: pauses, won: map[uint64]timeline.Win{}, real: map[election.CampaignKey]*timeline.Fact{},
				naming: map[roster.NodeIndex]evidence.Series{}, voters: map[*timeline.Fact]claim.Nodes{}}
			t.Groups = append(t.Groups, t.byKey[key])
		}
		return t.byKey[key]
	}
	for i := range r.Facts {
		f := &r.Facts[i]
		if t.ends[r.Node(f.Node).Cluster] = f.At; evidence.CallFailed(f) || f.Statement != nil && timeline.IsRaft(f.Kind) {
			in(f.Node, f.Statement.Group).take(f)
		}
	}
	for _, w := range r.Warnings.Groups { // a cluster without a leader may write nothing else
		if w.Node != roster.None {
			cluster := r.Node(w.Node).Cluster
			t.ends[cluster] = max(cmp.Or(t.ends[cluster], evidence.Dawn), w.Span().To)
		}
	}
	for i := range campaigns {
		k := &campaigns[i]
		g := in(k.Node, k.Group)
		if g.Campaigns = append(g.Campaigns, k); !k.Pre {
			g.real[election.CampaignKey{Node: k.Node, Term: k.Term}] = g.Start(k)
		}
	}
	for _, l := range r.Leaderships {
		in(l.Node, l.Group).addLeader(l, heard[timeline.LeaderClaim{Node: l.Node, Group: l.Group, Term: l.Term}])
	}
	for _, g := range t.Groups {
		g.end = t.ends[g.Cluster]
		g.index()
		g.findGaps()
		g.findAlone()
	}
	return t
}

// Group returns a group by its key, nil if nothing is stated of it.
func (t *Timeline) Group(cluster int, name string) *Group {
	return t.byKey[election.GroupKey{Cluster: cluster, Group: name}]
}

// End returns the last moment of a cluster of which a statement or a warning tells.
func (t *Timeline) End(cluster int) corrected.Time { return t.ends[cluster] }

// Main reports whether the group matters most: it is the masters', or the only one. The others are those of tablets.
func (g *Group) Main() bool { return check.OfGroup(timeline.GroupOf(g.Group)) == "" }

func (g *Group) take(f *timeline.Fact) {
	if f.Kind == text.Unreachable {
		g.failed = append(g.failed, f)
		return
	}
	g.Raft = append(g.Raft, f)
	if f.Kind == text.Members {
		for _, id := range election.BoundedVoters(f.Statement.Yes) {
			if n, ok := g.r.Roster.Index[id]; ok && g.naming[n].Last() != f {
				g.naming[n] = append(g.naming[n], f)
			}
		}
	}
	if f.Kind == text.LeaderIs && f.Peer != roster.None && f.Peer != f.Node {
		g.Follows = append(g.Follows, f)
	}
	if w, ok := timeline.WinOf(f); ok && g.won[w.Term].Term == 0 {
		g.won[w.Term], g.Wins = w, append(g.Wins, w)
	}
}

// addLeader takes in a leadership with what others tell of it, those of MaxVoters nodes at most.
func (g *Group) addLeader(l election.Leadership, heard *timeline.LeaderEvidence) {
	if n := len(g.Leaders); n > 0 && !l.Own && 0 < l.Term && l.Term < g.Leaders[n-1].Term { // a node that woke tells of the past
		return
	}
	sign := evidence.Dawn
	if heard != nil {
		sign = heard.Until(g.pauses.Still)
		wouldStateEnd := !l.Ended && g.r.FullLog(l.Node) && g.r.Node(l.Node).Profile.FollowersLogLeader
		if !l.Own && !wouldStateEnd {
			l.To = min(l.To, sign)
		}
	}
	if g.r.Node(l.Node).HasLines {
		sign = max(sign, g.r.Last(l.Node))
	}
	i := slices.IndexFunc(g.led, func(o *led) bool { return o.node == l.Node })
	if i < 0 && len(g.led) == threshold.MaxVoters {
		return
	} else if i < 0 {
		i, g.led = len(g.led), append(g.led, &led{node: l.Node})
	}
	l.Elected = l.Elected || l.Own && g.Election(l.Node, l.Term) != nil
	g.led[i].places, g.led[i].signs, g.Leaders = append(g.led[i].places, len(g.Leaders)), append(g.led[i].signs, sign), append(g.Leaders, l)
}

func (g *Group) index() {
	highest := uint64(0)
	for _, w := range g.Wins {
		highest = max(highest, w.Term)
		g.highest = append(g.highest, highest)
	}
	for _, l := range g.led {
		var spans []corrected.Span
		for _, i := range l.places {
			spans = append(spans, corrected.Span{From: g.Leaders[i].From, To: g.Leaders[i].To})
		}
		l.Spans = timeline.NewSpans(spans)
	}
	last := map[roster.NodeIndex]corrected.Time{}
	for _, f := range g.Follows {
		if g.r.Restarted(f.Node, cmp.Or(last[f.Node], evidence.Dawn), f.At) {
			g.back = append(g.back, f)
		}
		if last[f.Node] = f.At; f.Statement.Term == 0 && g.r.Node(f.Node).Profile.FollowersLogLeader && !g.r.Covers(f.Peer, f.At) {
			g.termless = append(g.termless, f)
		}
	}
	g.findLeadersSeen()
}
