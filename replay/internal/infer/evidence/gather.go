package evidence

import (
	"cmp"
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// replicated is how many entries a log must be ahead to have grown while a candidate heard nothing. Fewer may have been under way.
const replicated = 8

// gatherer reads the facts once, in order.
type gatherer struct {
	*Record
	led      map[election.Replica][]election.Leadership // by their beginnings
	replicas map[election.Replica]*replica
	leaving  map[roster.NodeIndex]bool // they announced their shutdown, and still take connections for a while
	voting   map[roster.NodeIndex]bool // their logs have lines of raft, so they would have one for a call that they read
	viewers  []viewer
	calls    []call
	ahead    []*timeline.Fact // votes of those whose log is far ahead of the candidate's
}

// replica is a node's part in a raft group, as far as the facts have been read.
type replica struct {
	leader roster.NodeIndex // the last that it followed
	urged  corrected.Time   // when that told it to campaign
	missed corrected.Time   // when it last gave it up
	call   int              // 1 + its last one
}

// call is a request for votes.
type call struct {
	stands *timeline.Fact
	voters []roster.NodeIndex
	named  bool // its own lines name the voters; else they are those of the call before
}

func newGatherer(r *Record) *gatherer {
	g := &gatherer{Record: r, led: map[election.Replica][]election.Leadership{}, replicas: map[election.Replica]*replica{},
		leaving: map[roster.NodeIndex]bool{}, voting: map[roster.NodeIndex]bool{}}
	g.viewers = make([]viewer, len(r.nodes))
	for _, l := range r.Leaderships {
		who := election.Replica{Node: l.Node, Group: l.Group}
		g.led[who] = append(g.led[who], l)
	}
	return g
}

func (g *gatherer) take(f *timeline.Fact) {
	view := g.view(f)
	if timeline.IsRaft(f.Kind) || f.Kind == text.Urged {
		g.raft(f)
	}
	if c := &g.clusters[g.Node(f.Node).Cluster]; f.Statement.Length > 0 && (f.Kind == text.Start || f.Statement.Reason == text.ReasonConfigured) {
		c.timeout, c.heartbeat = max(c.timeout, f.Statement.Length), max(c.heartbeat, int64(min(f.Statement.Index, threshold.MaxHeartbeatInterval)))
	}
	if f.Kind == text.Start {
		g.follow(f, roster.None)
		delete(g.leaving, f.Node)
	}
	if !isAboutPeer(f) {
		return
	}
	link := Link{f.Peer, f.Node}
	if f.Kind == text.HearsVote {
		g.contact(link.Reverse(), f)
	}
	if f.Kind == text.Note && timeline.RegistersServer(f.Statement) {
		g.contact(link, f)
	}
	if f.Kind == text.PeerUp {
		delete(g.leaving, f.Peer)
	}
	if f.Statement.Reason == text.ReasonReplicates {
		g.follow(&timeline.Fact{Node: f.Peer, At: f.At}, f.Node)
	}
	// A Kudu node also names the leader that it has on its disk, long after it last heard of it.
	if timeline.ShowsPeerRan(f) && !g.leaving[f.Peer] && (f.Kind != text.LeaderIs || g.Node(f.Node).Profile.FollowersLogLeader) {
		g.contact(link, f)
	}
	g.failure(link, f, view)
}

func (g *gatherer) contact(l Link, f *timeline.Fact) {
	if all := g.contacts[l]; len(all) == 0 || f.Kind == text.PeerUp || f.At.Sub(all[len(all)-1].At) > threshold.ReorderWindow {
		g.contacts[l] = append(all, Contact{f.At, f.Ref})
	}
	wouldBeLogged := f.Kind == text.HearsVote || f.Kind == text.PeerUp
	if wouldBeLogged && g.Node(l.From).HasLines && f.At.Sub(g.Last(l.From)) > threshold.LinesAfterStop {
		g.Coverage(l.From).EndEarly()
	}
}

// failure takes in a line in which a node says that it does not hear a peer. The node then holds that view of it.
func (g *gatherer) failure(l Link, f *timeline.Fact, view *PeerView) {
	if g.mayBeStart(l, f) {
		return
	}
	profile, reason := &g.Node(f.Node).Profile, f.Statement.Reason
	loss := Loss{Link: l, At: f.At, Begun: f.At, Since: f.At - threshold.LateReport, Ref: f.Ref,
		Closed: reason == text.ReasonConnectionEnded || reason == text.ReasonDialRefused || reason == text.ReasonCallRefused}
	unanswered := reason != text.NoReason && !timeline.PeerAnswered(f) // else the peer answered, with an error
	switch down, _ := timeline.MarksPeer(f); {
	case reason == text.ReasonShutdown && (f.Kind == text.PeerDown || f.Kind == text.Phase):
		loss.Sign, loss.Announced, g.leaving[f.Peer] = MarkedDown, true, true
	case down && f.Kind == text.PeerDown:
		loss.Sign = MarkedDown
	case down:
		loss.Sign, loss.Since = BrokenStream, f.At.Add(-profile.Timeouts.Stream)
		if reason == text.ReasonReadTimeout {
			loss.Begun = loss.Since.Add(profile.Timeouts.StreamHeartbeat)
		}
	case f.Kind == text.Unreachable && (profile.PeerStreams || profile.RepeatsFailures && unanswered):
		loss.Sign, loss.Begun = FailedCall, f.At.Add(-min(max(0, f.Statement.Length), threshold.LateReport))
		if dial := profile.Timeouts.Dial; dial > 0 && f.Statement.Length <= 0 && !loss.Closed { // a call may have waited behind one that hung
			if loss.Since = f.At.Add(-dial - threshold.TooLate); reason == text.ReasonConnectTimeout || reason == text.ReasonReplyTimeout {
				loss.Begun = f.At.Add(-dial)
			}
		} else if dial > 0 {
			loss.Since = loss.Begun - 2*threshold.TooLate
		}
		if profile.PeerStreams && !loss.Closed { // it does not say how long it waited
			loss.Begun -= threshold.TooLate
		}
	default:
		return
	}
	if loss.Sign != FailedCall {
		loss.View = view
	}
	g.Losses = append(g.Losses, loss)
}

// raft takes in whom a member follows, and whom it asks for votes.
func (g *gatherer) raft(f *timeline.Fact) {
	who, st := election.Replica{Node: f.Node, Group: f.Statement.Group}, f.Statement
	if g.replicas[who] == nil {
		g.replicas[who] = &replica{leader: roster.None}
	}
	r := g.replicas[who]
	g.voting[f.Node] = true
	switch f.Kind {
	case text.Urged:
		r.urged = f.At
	case text.LeaderIs:
		if g.follow(f, f.Peer); f.Peer != roster.None {
			r.leader = f.Peer
		}
	case text.Votes:
		if st.Ahead >= replicated {
			g.ahead = append(g.ahead, f)
		}
		if len(st.No) > 0 && len(g.nodes[f.Node].follows) == 0 { // the leader that it names, and has had as long as its log shows
			g.follow(&timeline.Fact{Node: f.Node, At: g.First(f.Node)}, g.Roster.Index[st.No[0]])
		}
		if st.Won && f.Peer != f.Node && f.Peer != r.leader {
			g.gaveUp(f, r, r.leader)
		}
	case text.Stands:
		g.stands(f, r)
	case text.AsksVotes:
		if r.call > 0 {
			g.asks(&g.calls[r.call-1], f)
		}
	case text.Decided:
		for _, id := range election.BoundedVoters(st.Yes) {
			if v, ok := g.Roster.Index[id]; ok && v != f.Node {
				g.contact(Link{f.Node, v}, f)
				g.contact(Link{v, f.Node}, f)
			}
		}
	case text.StepsDown:
		if election.Resigns(f) && r.call > 0 && len(g.calls[r.call-1].voters) == 2 {
			voters, begun := g.calls[r.call-1].voters, f.At.Add(-g.Timeout(f.Node))
			for _, v := range voters {
				g.Losses = append(g.Losses, Loss{Link: Link{v, f.Node}, Sign: MissedQuorum, At: f.At, Begun: begun, Since: f.At.Add(-g.Patience(f.Node)), Ref: f.Ref, Voters: voters})
			}
		}
	}
}

func (g *gatherer) follow(f *timeline.Fact, leader roster.NodeIndex) {
	if leader == f.Node {
		leader = roster.None
	}
	if p := &g.nodes[f.Node]; g.Node(f.Node).Profile.FollowersLogLeader && (len(p.follows) == 0 || p.follows[len(p.follows)-1].leader != leader) {
		p.follows = append(p.follows, following{f.At, leader})
	}
}

func (g *gatherer) stands(f *timeline.Fact, r *replica) {
	c := call{stands: f}
	if r.call > 0 {
		before := &g.calls[r.call-1]
		if c.voters = before.voters; !before.named && f.At.Sub(before.stands.At) < 2*threshold.ReorderWindow { // Kudu writes two lines
			return
		}
	}
	g.calls = append(g.calls, c)
	r.call = len(g.calls)
	switch {
	case f.At.Sub(r.urged) < threshold.TooLate:
	case g.Node(f.Node).Profile.NamesLostLeader, g.Node(f.Node).Profile.MissesPeersInTime:
		g.gaveUp(f, r, f.Peer)
	default:
		g.gaveUp(f, r, r.leader)
	}
}

func (g *gatherer) asks(c *call, f *timeline.Fact) {
	if !c.named {
		c.voters, c.named = nil, true
	}
	for _, id := range election.BoundedVoters(f.Statement.Yes) {
		if v, ok := g.Roster.Index[id]; ok && v != f.Node && len(c.voters) < threshold.MaxVoters && !slices.Contains(c.voters, v) {
			c.voters = append(c.voters, v)
		}
	}
}

// gaveUp takes in that a member campaigns or votes for another. That is a loss if its leader still led, and did not hear of it at once.
// Tablets are left out: a replica that was removed from one campaigns until it is told.
func (g *gatherer) gaveUp(f *timeline.Fact, r *replica, leader roster.NodeIndex) {
	if g.follow(f, roster.None); f.At.Sub(r.missed) < threshold.PromptRead { // a pre-election and its election are one
		return
	}
	r.missed = f.At
	all := g.led[election.Replica{Node: leader, Group: f.Statement.Group}]
	i, _ := slices.BinarySearchFunc(all, f.At, func(l election.Leadership, at corrected.Time) int { return cmp.Compare(l.From, at) })
	if i == 0 || leader == f.Node || check.OfGroup(timeline.GroupOf(f.Statement.Group)) != "" {
		return
	}
	led, latest, timeout := all[i-1], f.At.Add(f.Blur()), g.Timeout(f.Node)
	ledOn := latest+threshold.TooLate < led.To || led.Resigned && latest.Sub(led.To) < timeout*8/10
	if ledOn && latest.Sub(led.From) >= timeout {
		g.Losses = append(g.Losses, Loss{Link: Link{leader, f.Node}, Sign: MissedLeader, At: f.At, Begun: f.At.Add(-timeout), Since: f.At.Add(-g.Patience(f.Node)), Ref: f.Ref})
	}
}

// gather takes in all facts, and then adds what only the later ones decide.
func (g *gatherer) gather() {
	for i := range g.Facts {
		if f := &g.Facts[i]; f.Says(f.Kind) {
			g.take(f)
		}
	}
	for _, c := range g.calls {
		f := c.stands
		for _, v := range c.voters {
			if l := (Link{f.Node, v}); g.voting[v] && g.Covers(v, f.At) && g.unread(l, f) {
				g.Losses = append(g.Losses, Loss{Link: l, Sign: UnreadCall, At: f.At, Begun: f.At, Since: f.At, Ref: f.Ref, Voters: c.voters})
			}
		}
	}
	slices.SortStableFunc(g.Losses, func(a, b Loss) int { return cmp.Compare(a.At, b.At) })
	// A leader that wakes may append many waiting requests before it reads a call, so it takes two such logs to show replication.
	for i, f := range g.ahead {
		near := g.ahead[max(0, i-threshold.MaxVoters):min(len(g.ahead), i+threshold.MaxVoters)]
		if p := &g.nodes[f.Node]; len(p.grew.After(f.At-threshold.WakeWindow)) == 0 && slices.ContainsFunc(near, func(o *timeline.Fact) bool {
			return o.Node != f.Node && max(o.At.Sub(f.At), f.At.Sub(o.At)) < threshold.ClusterRestart
		}) {
			p.grew = append(p.grew, f)
		}
	}
}

// unread reports whether a voter shows no sign of a call, however far the clocks and the rounding of stamps may be off.
func (g *gatherer) unread(l Link, stands *timeline.Fact) bool {
	const coarse = 1_000_000
	window := corrected.Span{From: stands.At - threshold.ReorderWindow, To: stands.At.Add(stands.Blur() + 2*threshold.PromptRead)}
	if g.heardWithin(l, window) {
		return false
	}
	off, known := g.Apart(l.From, stands.At, l.To, stands.At)
	if !known {
		off = threshold.PromptRead
	}
	if stands.Blur() > 0 {
		window.From -= coarse
	}
	return !g.heardWithin(l, corrected.Span{From: window.From.Add(-off), To: window.To.Add(off)})
}
