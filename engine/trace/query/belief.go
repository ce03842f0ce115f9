package query

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Topic is what a belief is about.
type Topic uint8

// These are the topics on which a node can have a belief. A master that has not loaded the catalog has a belief about
// TablesOnDisk, but none about TablesInMemory.
const (
	TheLeader Topic = iota
	TheVoters
	LiveServers
	TablesInMemory
	TablesOnDisk
	LivePeers
	DownPeers
	UnknownPeers
	TheReplicas // The replicas of the key in the latest ballot.
	TheValues
)

// Belief is what a node believes about a topic, compared with the truth.
type Belief struct {
	Topic Topic
	Held  []string // Held lists the nodes, tables or values that the node believes in.
	// Wrong lists what the node believes although it is false. Missing lists what is true although the node does not
	// believe it. For a trace from logs, both list only what the logs prove.
	Wrong, Missing   []string
	Term, ActualTerm uint64 // Term is the node's term, and ActualTerm the real leader's. They are set only for TheLeader.
}

// AboutNodes reports whether the belief's lists hold the names of nodes.
func (b Belief) AboutNodes() bool {
	return b.Topic != TablesInMemory && b.Topic != TablesOnDisk && b.Topic != TheValues
}

// Beliefs returns the cluster as a node sees it at an instant. The group g is the raft group of the masters or members.
// A crashed node has no beliefs.
func (s State) Beliefs(n trace.NodeID, g trace.GroupID, now trace.Time) (all []Belief) {
	if p, _ := s.Process(n); p == trace.Crashed {
		return nil
	}
	if leader, known := s.BelievedLeader(n, g); known {
		b := Belief{Topic: TheLeader}
		actual, term := s.Leader(g)
		_, b.Term, _ = s.Role(n, g)
		b.ActualTerm = term
		b.judge(s.names(leader), s.names(actual), actual != 0 || !s.Logged())
		all = append(all, b)
	}
	if c, _ := s.Config(n, g); len(c.Voters) > 0 {
		b := Belief{Topic: TheVoters}
		b.judge(s.MemberNames(c.Voters), s.MemberNames(s.LatestConfig(g).Voters), true)
		all = append(all, b)
	}
	switch kind := s.Trace().Node(n).Kind; {
	case kind == trace.Master:
		all = slices.Concat(all, s.serverBeliefs(n, now), s.tableBeliefs(n, g))
	case kind != trace.Member:
	case s.HasRing():
		all = slices.Concat(all, s.replicaBelief(n, now), s.peerBeliefs(n, now))
	default:
		all = slices.Concat(all, s.peerBeliefs(n, now), s.valueBeliefs(n, g))
	}
	return all
}

func (b *Belief) judge(held, actual []string, actualKnown bool) {
	b.Held = held
	if actualKnown {
		b.Wrong, b.Missing = without(held, actual), without(actual, held)
	}
}

func without(all, some []string) []string {
	return slices.DeleteFunc(slices.Clone(all), func(name string) bool { return slices.Contains(some, name) })
}

func (s State) names(n trace.NodeID) []string {
	if n == 0 {
		return nil
	}
	return []string{s.Trace().Node(n).Name}
}

// MemberNames returns the display names of members, which use their nodes' names instead of ids.
func (s State) MemberNames(members []vocab.Member) (names []string) {
	for _, m := range members {
		if id := s.named(m.Node); id != 0 {
			m.Node = s.Trace().Node(id).Name
		}
		names = append(names, m.String())
	}
	return names
}

// BelievedLeader returns the node that n believes to lead a group, or 0 for none, and whether the trace shows that
// belief. Clients and tablet servers learn the leader from the masters' answers.
func (s State) BelievedLeader(n trace.NodeID, g trace.GroupID) (leader trace.NodeID, known bool) {
	if in := s.Node(n).In(g); in != nil {
		if role, _, ok := s.Role(n, g); ok && role == trace.Leader {
			return n, true
		}
		return trace.NodeID(in.Leader.V), in.Leader.Known()
	}
	if s.Trace().Node(n).Kind == trace.Client {
		c, ok := Find(s.Trace(), s.Node(n), trace.Memory, vocab.KeyLeader)
		return s.named(c.Text), ok || !s.Logged()
	}
	newest := trace.NoEvent
	for c := range s.cells(n, trace.Memory, vocab.Master) {
		known = true
		if vocab.MasterState(c.Text) == vocab.MasterLeads && c.Source > newest {
			leader, newest = s.named(c.Name), c.Source
		}
	}
	return leader, known
}

// Opinion is what one node believes about whether another is alive.
type Opinion uint8

// The opinions. NoOpinion means that the trace does not show what the node believes.
const (
	NoOpinion Opinion = iota
	Unaware
	PresumedAlive
	PresumedDown
)

// Opinion returns what node n believes about another node at an instant, and the event that gave it that belief.
func (s State) Opinion(n, of trace.NodeID, g trace.GroupID, now trace.Time) (Opinion, trace.EventID) {
	t, other := s.Trace(), s.Trace().Node(of)
	find := func(f vocab.Family) (Cell, bool) { return Find(t, s.Node(n), trace.Memory, f.Key(other.Name)) }
	if c, ok := find(vocab.Sees); ok {
		opinions := map[vocab.PeerState]Opinion{
			vocab.PeerUp: PresumedAlive, vocab.PeerDown: PresumedDown, vocab.PeerRemoved: Unaware,
		}
		return opinions[vocab.PeerState(c.Text)], c.Source
	}
	if c, ok := find(vocab.Master); ok && c.Text != vocab.Unknown {
		if vocab.MasterState(c.Text) == vocab.MasterSilent {
			return PresumedDown, c.Source
		}
		return PresumedAlive, c.Source
	}
	if t.Node(n).Kind == trace.Master && other.Kind == trace.TabletServer {
		switch c, ok := find(vocab.Server); {
		case !ok && s.Logged():
			return NoOpinion, trace.NoEvent
		case !ok:
			return Unaware, trace.NoEvent
		case !s.Logged() && !heardRecently(t, c.Source, now):
			return PresumedDown, c.Source
		default:
			return PresumedAlive, c.Source
		}
	}
	if c, _ := s.Config(n, g); len(c.Voters) > 0 && other.Kind == t.Node(n).Kind &&
		!slices.ContainsFunc(c.Members(), func(m vocab.Member) bool { return m.Node == other.ID }) {
		return Unaware, trace.NoEvent
	}
	// A trace records when a node last heard from its leader, but not from other nodes.
	if leader, _ := s.BelievedLeader(n, g); leader != of {
		return NoOpinion, trace.NoEvent
	}
	heard, _ := find(vocab.Heard)
	return NoOpinion, heard.Source
}

// heardRecently reports whether a master has heard from a tablet server too recently to presume it dead. The parameter
// refreshed is the event that last updated the server's registration, and counts only if it is the reading of a
// message.
func heardRecently(t *trace.Trace, refreshed trace.EventID, now trace.Time) bool {
	return t.Events[refreshed].Kind == trace.Receive && now-t.TimeOf(refreshed) < vocab.UnresponsiveIn(t.Header.Settings)
}

// serverBeliefs returns which tablet servers a master believes to be alive.
func (s State) serverBeliefs(n trace.NodeID, now trace.Time) []Belief {
	b, told := Belief{Topic: LiveServers}, false
	for _, server := range s.NodesOf(trace.TabletServer) {
		opinion, _ := s.Opinion(n, server, 0, now)
		if opinion == NoOpinion {
			continue
		}
		told = true
		process, started := s.Process(server)
		name, runs := s.Trace().Node(server).Name, started && process == trace.Running
		switch {
		case opinion == PresumedAlive:
			b.Held = append(b.Held, name)
			if started && !runs {
				b.Wrong = append(b.Wrong, name)
			}
		case runs:
			b.Missing = append(b.Missing, name)
		}
	}
	if !told {
		return nil
	}
	return []Belief{b}
}

// peerBeliefs returns up to three beliefs of a member: the peers that it does not know of, those that it presumes
// alive, and those that it presumes down. Their Missing lists stay empty, because logs show the member's opinion of
// only some peers.
func (s State) peerBeliefs(n trace.NodeID, now trace.Time) []Belief {
	all := []Belief{Unaware: {Topic: UnknownPeers}, PresumedAlive: {Topic: LivePeers}, PresumedDown: {Topic: DownPeers}}
	for _, peer := range s.NodesOf(trace.Member) {
		opinion, _ := s.Opinion(n, peer, 0, now)
		if peer == n || opinion == NoOpinion {
			continue
		}
		b, name := &all[opinion], s.Trace().Node(peer).Name
		b.Held = append(b.Held, name)
		own, _ := Find(s.Trace(), s.Node(peer), trace.Disk, vocab.KeyToken)
		token, _ := vocab.ParseToken(own.Text)
		process, started := s.Process(peer)
		mistaken := (process == trace.Running) != (opinion == PresumedAlive)
		if started && token.Status != vocab.StatusLeft && mistaken {
			b.Wrong = append(b.Wrong, name)
		}
	}
	return slices.DeleteFunc(all, func(b Belief) bool { return b.Held == nil })
}

// Tables returns the names of the tables that a master has in memory or on disk, as shelf says. Deleted tables are left
// out.
func (s State) Tables(n trace.NodeID, shelf trace.Shelf) (names []string) {
	for c := range s.cells(n, shelf, vocab.Table) {
		if !vocab.ParseTableRow(c.Text).State.Gone() {
			names = append(names, c.Name)
		}
	}
	sorting.Sort(names)
	return names
}

// tableBeliefs compares a master's tables with those of the master that has applied the most log entries.
func (s State) tableBeliefs(n trace.NodeID, g trace.GroupID) []Belief {
	b, shelf := Belief{Topic: TablesInMemory}, trace.Memory
	if s.Logged() {
		b.Held = s.Tables(n, shelf)
		if b.Held == nil {
			return nil
		}
		return []Belief{b}
	}
	_, loaded := Find(s.Trace(), s.Node(n), trace.Memory, vocab.KeyReady)
	if role, _, _ := s.Role(n, g); !loaded || role != trace.Leader {
		b.Topic, shelf = TablesOnDisk, trace.Disk
	}
	latest := n
	for _, other := range s.Hosts(g) {
		if s.Log(other, g).Applied > s.Log(latest, g).Applied {
			latest = other
		}
	}
	held, actual := s.Tables(n, shelf), s.Tables(latest, trace.Disk)
	log := s.Log(n, g)
	// A table whose creation is in the master's log counts as on disk, even if the master has not yet heard of the
	// commit.
	for _, e := range log.Entries(log.Applied + 1) {
		table, creates := e.Operation().CreatedTable()
		if creates && shelf == trace.Disk && slices.Contains(without(actual, held), table) {
			held = append(held, table)
		}
	}
	b.judge(held, actual, true)
	return []Belief{b}
}
