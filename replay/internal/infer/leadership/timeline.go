// Package leadership determines who led each Raft group, when the leader changed, and when and why there was no leader.
// Findings, incidents and the summary all take these times from here, so that they agree.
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

// Timeline holds the history of leaders for every Raft group in every cluster.
type Timeline struct {
	Groups  []*Group      // Groups are in the order in which they first appear in the logs.
	Leaders []claim.Claim // Leaders has a claim for each leadership in any group, sorted by start time.

	byKey map[election.GroupKey]*Group
	ends  map[int]corrected.Time
}

// Group is the history of one Raft group: its campaigns, its leaders and its intervals without a leader.
type Group struct {
	election.GroupKey
	Raft      evidence.Series      // Raft holds all facts about the group's elections, roles and configurations.
	Follows   evidence.Series      // Follows holds the lines in which a node names another as its leader.
	Campaigns []*election.Campaign // Campaigns are sorted by start time.
	Wins      []timeline.Win       // Wins holds the first evidence of each term's winner, in order of time.
	Leaders   []election.Leadership
	Changes   []Change
	Gaps      []Gap // Gaps holds the intervals without a leader, in order of time.
	Alone     []Gap // Alone holds the intervals in which a leader could not reach a majority.

	r      *evidence.Record
	pauses *pause.Result
	end    corrected.Time
	won    map[uint64]timeline.Win
	// highest[i] is the highest term in Wins[:i+1], which allows a binary search by term.
	highest []uint64
	// electionStarts holds the last start of a real election, as opposed to a pre-election, by node and term.
	electionStarts map[election.CampaignKey]*timeline.Fact
	// configsOf holds, for each node, the Raft configurations that list it as a voter.
	configsOf map[roster.NodeIndex]evidence.Series
	// voters caches the voters of each configuration.
	voters map[*timeline.Fact]claim.Nodes
	// byLeader groups the leaderships by node, in the order in which the nodes first led.
	byLeader []*nodeLeaderships
	seen     []leaderSeen
	// followsAfterRestart holds the first line in which a node names its leader after each restart.
	followsAfterRestart evidence.Series
	// termless holds the lines in which a follower names its leader without a term. It has only those from times that
	// the named leader's own log does not cover.
	termless evidence.Series
	// failed holds the lines in which a Kudu leader could not reach a follower.
	failed evidence.Series
}

// nodeLeaderships holds all the intervals in which one node led a Raft group.
type nodeLeaderships struct {
	node    roster.NodeIndex
	indexes []int // indexes holds the position of each interval in Group.Leaders.
	// lastEvidence holds, for each leadership, the last time at which any log shows that the leader was running.
	lastEvidence []corrected.Time
	timeline.Spans
}

// Build computes the history of every Raft group. It keeps pointers into r.Facts, so the facts must be in their final
// order.
func Build(
	r *evidence.Record,
	pauses *pause.Result,
	campaigns []election.Campaign,
	heard map[timeline.LeaderClaim]*timeline.LeaderEvidence,
) *Timeline {
	t := &Timeline{Leaders: leaderClaims(r), byKey: map[election.GroupKey]*Group{}, ends: map[int]corrected.Time{}}
	groupOf := func(n roster.NodeIndex, name string) *Group {
		key := election.GroupKey{Cluster: r.Node(n).Cluster, Group: name}
		if t.byKey[key] == nil {
			t.byKey[key] = &Group{
				GroupKey:       key,
				r:              r,
				pauses:         pauses,
				won:            map[uint64]timeline.Win{},
				electionStarts: map[election.CampaignKey]*timeline.Fact{},
				configsOf:      map[roster.NodeIndex]evidence.Series{},
				voters:         map[*timeline.Fact]claim.Nodes{},
			}
			t.Groups = append(t.Groups, t.byKey[key])
		}
		return t.byKey[key]
	}
	for i := range r.Facts {
		f := &r.Facts[i]
		t.ends[r.Node(f.Node).Cluster] = f.At
		isRaft := f.Statement != nil && timeline.IsRaft(f.Kind)
		if isRaft || evidence.CallFailed(f) {
			groupOf(f.Node, f.Statement.Group).addFact(f)
		}
	}
	// Count warnings too when finding where a cluster's logs end, because a cluster without a leader may log nothing
	// else.
	for _, w := range r.Warnings.Groups {
		if w.Node != roster.None {
			cluster := r.Node(w.Node).Cluster
			t.ends[cluster] = max(cmp.Or(t.ends[cluster], evidence.Dawn), w.Span().To)
		}
	}
	for i := range campaigns {
		k := &campaigns[i]
		g := groupOf(k.Node, k.Group)
		g.Campaigns = append(g.Campaigns, k)
		if !k.Pre {
			g.electionStarts[election.CampaignKey{Node: k.Node, Term: k.Term}] = g.Start(k)
		}
	}
	for _, l := range r.Leaderships {
		groupOf(l.Node, l.Group).addLeader(l, heard[timeline.LeaderClaim{Node: l.Node, Group: l.Group, Term: l.Term}])
	}
	for _, g := range t.Groups {
		g.end = t.ends[g.Cluster]
		g.index()
		g.findGaps()
		g.findAlone()
	}
	return t
}

// Group returns a cluster's Raft group by name, or nil if the logs do not mention it.
func (t *Timeline) Group(cluster int, name string) *Group {
	return t.byKey[election.GroupKey{Cluster: cluster, Group: name}]
}

// End returns the time of a cluster's last fact or warning.
func (t *Timeline) End(cluster int) corrected.Time { return t.ends[cluster] }

// Main reports whether this is the cluster's only Raft group or the group of Kudu's masters, as opposed to the group of
// a tablet.
func (g *Group) Main() bool { return check.OfGroup(timeline.GroupOf(g.Group)) == "" }

func (g *Group) addFact(f *timeline.Fact) {
	if f.Kind == text.Unreachable {
		g.failed = append(g.failed, f)
		return
	}
	g.Raft = append(g.Raft, f)
	if f.Kind == text.Members {
		for _, id := range election.BoundedVoters(f.Statement.Yes) {
			if n, ok := g.r.Roster.Index[id]; ok && g.configsOf[n].Last() != f {
				g.configsOf[n] = append(g.configsOf[n], f)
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

// addLeader adds a leadership to the group, along with what other nodes logged about that leader, which may be nil. To
// bound the cost of lookups, a group keeps the leaderships of at most MaxVoters different nodes.
func (g *Group) addLeader(l election.Leadership, heard *timeline.LeaderEvidence) {
	// Skip a leader of an outdated term that is known only from other nodes' lines. A node that resumes from a pause may
	// name a leader that was replaced long ago.
	if n := len(g.Leaders); n > 0 && !l.Own && 0 < l.Term && l.Term < g.Leaders[n-1].Term {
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
	i := slices.IndexFunc(g.byLeader, func(o *nodeLeaderships) bool { return o.node == l.Node })
	if i < 0 && len(g.byLeader) == threshold.MaxVoters {
		return
	} else if i < 0 {
		i, g.byLeader = len(g.byLeader), append(g.byLeader, &nodeLeaderships{node: l.Node})
	}
	if l.Own && g.Election(l.Node, l.Term) != nil {
		l.Elected = true
	}
	ofNode := g.byLeader[i]
	ofNode.indexes = append(ofNode.indexes, len(g.Leaders))
	ofNode.lastEvidence = append(ofNode.lastEvidence, sign)
	g.Leaders = append(g.Leaders, l)
}

func (g *Group) index() {
	highest := uint64(0)
	for _, w := range g.Wins {
		highest = max(highest, w.Term)
		g.highest = append(g.highest, highest)
	}
	for _, l := range g.byLeader {
		var spans []corrected.Span
		for _, i := range l.indexes {
			spans = append(spans, corrected.Span{From: g.Leaders[i].From, To: g.Leaders[i].To})
		}
		l.Spans = timeline.NewSpans(spans)
	}
	last := map[roster.NodeIndex]corrected.Time{}
	for _, f := range g.Follows {
		if g.r.Restarted(f.Node, cmp.Or(last[f.Node], evidence.Dawn), f.At) {
			g.followsAfterRestart = append(g.followsAfterRestart, f)
		}
		last[f.Node] = f.At
		if f.Statement.Term == 0 && g.r.Node(f.Node).Profile.FollowersLogLeader && !g.r.Covers(f.Peer, f.At) {
			g.termless = append(g.termless, f)
		}
	}
	g.findLeadersSeen()
}
