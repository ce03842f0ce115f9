package evidence

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/align"
	"tabletop/replay/internal/infer/coverage"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/infer/lifecycle"
	"tabletop/replay/internal/infer/warning"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// Record is the evidence of an import.
type Record struct {
	*align.Clocks
	Roster      *roster.Roster
	Facts       []timeline.Fact // in the order of time
	Warnings    *warning.Set
	Losses      []Loss                // by At
	Leaderships []election.Leadership // by their beginnings

	nodes    []node
	coverage []coverage.Coverage
	clusters []cluster
	contacts map[Link][]Contact // by time
	groups   map[election.GroupKey][]election.Leadership
	filtered map[*Filter]map[scope]Series
}

// node is what shows that one node acted.
type node struct {
	own, about Series
	answers    []corrected.Span      // from call to return, by call
	ignored    []corrected.Span      // the calls of clients that got no answer, likewise
	grew       Series                // the lines which show that its log had grown by replication
	follows    []following           // by time
	reads      []election.VoteRead   // by when it read them
	asked      []election.VoteRead   // the same by when they were sent
	lost       []election.Leadership // those that ended, by their ends
	stops      []Stop
	seals      []Seal
	wipes      []Wipe
	views      []*PeerView
	down       timeline.Spans
}

type cluster struct {
	holed              []roster.NodeIndex // those whose logs have holes
	members, logged    []roster.NodeIndex
	timeout, heartbeat int64 // where a member states them
	end                corrected.Time
}

// Gather collects the evidence from facts that have their corrected times and their inferred leaders.
func Gather(ro *roster.Roster, clocks *align.Clocks, facts []timeline.Fact, reads [][]election.VoteRead) *Record {
	r := &Record{Roster: ro, Clocks: clocks, Warnings: warning.Gather(ro, clocks), nodes: make([]node, len(ro.Nodes)),
		clusters: make([]cluster, len(ro.Nodes)), contacts: map[Link][]Contact{}, coverage: coverage.Find(ro, clocks, facts)}
	for n, p := range roster.ByNode(ro.Nodes) {
		c := &r.clusters[p.Cluster]
		asked := slices.SortedFunc(slices.Values(reads[n]), func(a, b election.VoteRead) int { return cmp.Compare(a.Sent, b.Sent) })
		if r.nodes[n] = (node{reads: reads[n], asked: asked}); p.Kind == trace.Client {
			continue
		}
		if len(r.coverage[n].Holes) > 0 {
			c.holed = append(c.holed, n)
		}
		if c.members = append(c.members, n); p.HasLines {
			c.logged, c.end = append(c.logged, n), max(cmp.Or(c.end, Dawn), r.Last(n))
		}
	}
	r.Index(facts)
	r.gatherAnswers()
	newGatherer(r).gather()
	unattributed := lifecycle.UnattributedStops(ro)
	for n := range roster.ByNode(ro.Nodes) {
		r.findSeals(n)
		r.findEnd(n)
		r.findStops(n, unattributed)
	}
	for _, c := range r.clusters {
		r.findWholeStops(c.members)
		r.findEarlyEnds(c.logged)
	}
	for n := range roster.ByNode(ro.Nodes) {
		r.settleReach(n)
	}
	r.findWipes()
	return r
}

// Index finds facts by node and by group. It must be called again when facts were added or moved.
func (r *Record) Index(facts []timeline.Fact) {
	r.Facts, r.Leaderships = facts, election.Leaderships(facts)
	r.groups, r.filtered = map[election.GroupKey][]election.Leadership{}, map[*Filter]map[scope]Series{}
	for n := range r.nodes {
		p := &r.nodes[n]
		p.own, p.about, p.lost = p.own[:0], p.about[:0], nil
	}
	for i := range facts {
		if f := &facts[i]; f.Statement != nil {
			if r.nodes[f.Node].own = append(r.nodes[f.Node].own, f); isAboutPeer(f) {
				r.nodes[f.Peer].about = append(r.nodes[f.Peer].about, f)
			}
		}
	}
	for _, l := range r.Leaderships {
		key := election.GroupKey{Cluster: r.Node(l.Node).Cluster, Group: l.Group}
		if r.groups[key] = append(r.groups[key], l); l.Ended {
			r.nodes[l.Node].lost = append(r.nodes[l.Node].lost, l)
		}
	}
	for _, p := range r.nodes {
		slices.SortStableFunc(p.lost, func(a, b election.Leadership) int { return cmp.Compare(a.To, b.To) })
	}
}

// Node returns what the roster knows of a node.
func (r *Record) Node(n roster.NodeIndex) *roster.Node { return &r.Roster.Nodes[n] }

// Members returns the servers of a node's cluster.
func (r *Record) Members(n roster.NodeIndex) []roster.NodeIndex {
	return r.clusters[r.Node(n).Cluster].members
}

// Logged returns those of them that have logs.
func (r *Record) Logged(n roster.NodeIndex) []roster.NodeIndex {
	return r.clusters[r.Node(n).Cluster].logged
}

// Timers returns the defaults of a node's system.
func (r *Record) Timers(n roster.NodeIndex) *text.Timeouts { return r.Roster.Timeouts(n) }

// Configured returns the longest election timeout and heartbeat interval that members of a node's cluster state, 0 if none does.
func (r *Record) Configured(n roster.NodeIndex) (timeout, heartbeat int64) {
	c := &r.clusters[r.Node(n).Cluster]
	return c.timeout, c.heartbeat
}

// Timeout returns for how long at least a member waits for its leader before it campaigns.
func (r *Record) Timeout(n roster.NodeIndex) int64 {
	stated, _ := r.Configured(n)
	if r.Node(n).Profile.NamesLostLeader {
		return cmp.Or(stated, r.Timers(n).LeaderFailure)
	}
	return cmp.Or(stated, r.Timers(n).Election)
}

// Patience returns within which time a member that runs campaigns after it last heard its leader: two timeouts and a tick.
func (r *Record) Patience(n roster.NodeIndex) int64 {
	return max(r.Timeout(n)*21/10, r.Timers(n).Campaign)
}

// Led returns the leaderships of a group of a node's cluster that began from one moment until another.
func (r *Record) Led(n roster.NodeIndex, group string, from, to corrected.Time) []election.Leadership {
	all := r.groups[election.GroupKey{Cluster: r.Node(n).Cluster, Group: group}]
	return within(all, from, to, func(l *election.Leadership) corrected.Time { return l.From })
}

// Lost returns the leaderships of a node that ended from one moment until another.
func (r *Record) Lost(n roster.NodeIndex, from, to corrected.Time) []election.Leadership {
	return within(r.nodes[n].lost, from, to, func(l *election.Leadership) corrected.Time { return l.To })
}

// Reads returns the vote requests that a node read from one moment until another.
func (r *Record) Reads(n roster.NodeIndex, from, to corrected.Time) []election.VoteRead {
	return within(r.nodes[n].reads, from, to, func(v *election.VoteRead) corrected.Time { return v.Read })
}

// Asked returns the requests for a node's vote that were sent from one moment until another, whether it read them or not.
func (r *Record) Asked(n roster.NodeIndex, from, to corrected.Time) []election.VoteRead {
	return within(r.nodes[n].asked, from, to, func(v *election.VoteRead) corrected.Time { return v.Sent })
}

func (r *Record) gatherAnswers() {
	for _, o := range roster.Invocations(r.Roster.Logs, r.Roster) {
		if o.ServerNode == roster.None {
			continue
		}
		if p := &r.nodes[o.ServerNode]; o.Return >= o.Call {
			p.answers = append(p.answers, corrected.Span{From: corrected.Time(o.Call), To: corrected.Time(o.Return)})
		} else if o.Until-o.Call >= threshold.ShortestPause {
			p.ignored = append(p.ignored, corrected.Span{From: corrected.Time(o.Call), To: corrected.Time(o.Until)})
		}
	}
	for _, p := range r.nodes {
		slices.SortFunc(p.answers, func(a, b corrected.Span) int { return cmp.Compare(a.From, b.From) })
		slices.SortFunc(p.ignored, func(a, b corrected.Span) int { return cmp.Compare(a.From, b.From) })
	}
}
