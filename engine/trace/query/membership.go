package query

import (
	"cmp"
	"slices"
	"strconv"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Config returns the committed configuration on a member's disk, and the event that set it. The event is NoEvent if the
// member has no configuration, or if the trace does not show it.
func (s State) Config(n trace.NodeID, g trace.GroupID) (vocab.Config, trace.EventID) {
	if c, since := versionAt(s.member(n, g).configs, s.Event()); len(c.Voters) > 0 {
		return c, since
	}
	if cell, ok := s.diskCell(n, g, vocab.KeyConfig); ok {
		if c, ok := vocab.ParseConfig(cell.Text); ok {
			return c, cell.Source
		}
	}
	var c vocab.Config
	voters, _ := s.diskCell(n, g, vocab.KeyVoters)
	for _, name := range vocab.ParseVoterList(voters.Text) {
		if id := s.named(name); id != 0 {
			name = s.Trace().Node(id).ID
		}
		c.Voters = append(c.Voters, vocab.Member{Node: name})
	}
	if index, ok := s.diskCell(n, g, vocab.KeyConfigIndex); ok {
		c.Index, _ = strconv.ParseUint(index.Text, 10, 64)
	}
	return c, voters.Source
}

// LatestConfig returns the configuration with the highest index that any member has.
func (s State) LatestConfig(g trace.GroupID) (latest vocab.Config) {
	newest := trace.NoEvent
	for _, n := range s.Hosts(g) {
		c, since := s.Config(n, g)
		isLater := cmp.Or(cmp.Compare(c.Index, latest.Index), cmp.Compare(since, newest)) > 0
		if len(c.Voters) > 0 && isLater {
			latest, newest = c, since
		}
	}
	return latest
}

// Hosts returns the nodes that have a replica of a group. Every master that has ever started counts for the masters' group.
func (s State) Hosts(g trace.GroupID) (all []trace.NodeID) {
	catalog := s.Trace().Group(g) == trace.SysCatalog
	for i, node := range s.Trace().Nodes() {
		n := trace.NodeID(i + 1)
		_, started := s.Process(n)
		hosts := s.Node(n).In(g) != nil || catalog && started
		switch node.Kind {
		case trace.Master:
			hosts = hosts && catalog
		case trace.Client:
			hosts = false
		case trace.TabletServer:
			_, _, hosts = s.Role(n, g)
			for c := range s.cells(n, trace.Disk, vocab.Replica) {
				if c.Group == g {
					data, _ := vocab.ParseReplicaData(c.Text)
					hosts = !data.Tombstone
				}
			}
		}
		if hosts {
			all = append(all, n)
		}
	}
	return all
}

// Leader returns the node that won the highest term, and that term. The node is 0 if it no longer believes that it
// leads.
func (s State) Leader(g trace.GroupID) (leader trace.NodeID, term uint64) {
	if election, since := versionAt(s.index.elections[g], s.Event()); since != trace.NoEvent {
		term = uint64(s.Trace().Events[election].Term)
	}
	for i := range s.Trace().Nodes() {
		if role, own, ok := s.Role(trace.NodeID(i+1), g); ok && role == trace.Leader && own >= term {
			leader, term = trace.NodeID(i+1), own
		}
	}
	return leader, term
}

// ElectedIn returns the node that has won a term of a group so far, or 0.
func (s State) ElectedIn(g trace.GroupID, term uint64) trace.NodeID {
	for _, election := range slices.Backward(versionsUpTo(s.index.elections[g], s.Event())) {
		if e := &s.Trace().Events[election.value]; uint64(e.Term) == term {
			return e.Node
		}
	}
	return 0
}

// Standing is how one master regards a member of its raft group, for example as a voter or as removed.
type Standing uint8

// These are the values of Standing. UUIDMissing and UUIDKnown occur at a master's first start, when it has no
// configuration yet: it knows only each peer's address, and asks the peer for its uuid.
const (
	Unlisted Standing = iota
	UUIDMissing
	UUIDKnown
	Voter
	NonVoter
	Removed
)

// Membership is every node's view of a raft group's members.
type Membership struct {
	Members []vocab.Identity // Members has past and present members. A uuid is empty if the trace does not show it.
	Views   []View
}

// View is one node's configuration.
type View struct {
	Node      trace.NodeID
	Self      vocab.Member
	Config    vocab.Config    // Config has no voters if the node has no configuration.
	Standings []Standing      // Standings has one element for each of Membership.Members.
	Sources   []trace.EventID // Sources has the event that set each standing.
}

// Membership returns each node's view of who the members of a group are.
func (s State) Membership(g trace.GroupID) (m Membership) {
	type held struct {
		standing Standing
		source   trace.EventID
	}
	var views []map[vocab.Member]held
	uuids := map[vocab.Member]string{}
	for _, n := range s.Hosts(g) {
		view := map[vocab.Member]held{}
		hold := func(member vocab.Member, standing Standing, source trace.EventID) {
			if !slices.Contains(m.Members, vocab.Identity{Member: member}) {
				m.Members = append(m.Members, vocab.Identity{Member: member})
			}
			if view[member].standing != standing {
				view[member] = held{standing, source}
			}
		}
		self := s.eachStanding(n, g, hold)
		for _, v := range versionsUpTo(s.member(n, g).identities, s.Event()) {
			uuids[v.value.Member] = v.value.UUID
		}
		config, _ := s.Config(n, g)
		m.Views, views = append(m.Views, View{Node: n, Self: self, Config: config}), append(views, view)
	}
	sorting.SortStableFunc(m.Members, func(a, b vocab.Identity) int {
		return cmp.Or(cmp.Compare(s.named(a.Node), s.named(b.Node)), cmp.Compare(a.Generation, b.Generation))
	})
	for i, member := range m.Members {
		m.Members[i].UUID = uuids[member.Member]
		for k := range m.Views {
			h, v := views[k][member.Member], &m.Views[k]
			v.Standings, v.Sources = append(v.Standings, h.standing), append(v.Sources, h.source)
		}
	}
	return m
}

// eachStanding replays how the node n has regarded the group's members since its disk was created. It calls hold,
// oldest first, with a member, its standing (such as Voter or Removed) and the event that set it. It returns n's own
// identity.
func (s State) eachStanding(n trace.NodeID, g trace.GroupID, hold func(vocab.Member, Standing, trace.EventID)) vocab.Member {
	m := s.member(n, g)
	self, made := versionAt(m.identities, s.Event())
	configs := versionsUpTo(m.configs, s.Event())
	for i, v := range slices.Backward(configs) {
		// An empty configuration marks a wiped disk, so the earlier ones do not count.
		if len(v.value.Voters) == 0 {
			configs = configs[i+1:]
			break
		}
	}
	if c, since := s.Config(n, g); len(configs) == 0 && len(c.Voters) > 0 {
		configs = history[vocab.Config]{{since, c}}
	}
	var before []vocab.Member
	for _, v := range configs {
		now := v.value.Members()
		for _, member := range before {
			if !slices.Contains(now, member) {
				hold(member, Removed, v.since)
			}
		}
		for _, member := range v.value.Voters {
			hold(member, Voter, v.since)
		}
		for _, member := range v.value.NonVoters {
			hold(member, NonVoter, v.since)
		}
		before = now
	}
	listsSelf := func(v version[vocab.Config]) bool { return slices.Contains(v.value.Members(), self.Member) }
	if self.Node != "" && !slices.ContainsFunc(configs, listsSelf) {
		hold(self.Member, UUIDKnown, made)
	}
	if len(configs) == 0 {
		for c := range s.cells(n, trace.Disk, vocab.UUID) {
			peer, standing := vocab.Member{Node: c.Name}, UUIDMissing
			if c.Text != vocab.Unknown {
				standing = UUIDKnown
			}
			for _, v := range versionsUpTo(s.member(s.named(c.Name), g).identities, s.Event()) {
				if v.value.UUID == c.Text {
					peer = v.value.Member
				}
			}
			hold(peer, standing, c.Source)
		}
	}
	return self.Member
}

// DefaultSubject returns the node to focus on if none is named. That is the node that was elected last, even if it has
// crashed since. If there was no election, it is the first master or member, or 0 if there is none.
func (s State) DefaultSubject(g trace.GroupID) trace.NodeID {
	if leader, _ := s.Leader(g); leader != 0 {
		return leader
	}
	if election, since := versionAt(s.index.elections[g], s.Event()); since != trace.NoEvent {
		return s.Trace().Events[election].Node
	}
	return append(s.NodesOf(trace.Master, trace.Member), 0)[0]
}

// Generation returns how many disks a master had before its present one.
func (s State) Generation(n trace.NodeID, g trace.GroupID) int {
	self, _ := versionAt(s.member(n, g).identities, s.Event())
	return self.Generation
}

// ListsFormer reports whether n's configuration lists the other node only under an old identity, from before that
// node's disk was wiped. What n knows about that member then says nothing about the node as it is now.
func (s State) ListsFormer(n, other trace.NodeID, g trace.GroupID) bool {
	self, since := versionAt(s.member(other, g).identities, s.Event())
	if n == 0 || since == trace.NoEvent {
		return false
	}
	config, _ := s.Config(n, g)
	members, id := config.Members(), s.Trace().Node(other).ID
	isOther := func(m vocab.Member) bool { return m.Node == id }
	return !slices.Contains(members, self.Member) && slices.ContainsFunc(members, isOther)
}
