package viewmodel

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// Attendance says whether a member of a raft group can store writes now, or why not.
type Attendance uint8

// The values of Attendance.
const (
	Present Attendance = iota
	Down
	Asleep
	NeverStarted
	CutOff      // The member runs, but is out of touch with the node from which it is seen.
	DiskLost    // The node may run, but it is no longer the member that the configuration lists.
	Opening     // The tablet server runs, and has yet to open its replica.
	Copying     // The tablet server is fetching its replica from another.
	NoReplica   // The tablet server runs, but has no data of the tablet.
	Stuck       // The member lacks entries that the leader has compacted.
	Unaccounted // The trace does not show whether the member runs.
)

// Roll says which members of a group can store writes at one instant. They need not be in the picture.
type Roll struct {
	Config vocab.Config // Config is the latest configuration that any member has.

	r     *Request
	links []query.LinkFault
	// hub is the node from which the members are seen: the leader, or else the voter that is in touch with the most
	// others. It is 0 while no link is faulty.
	hub trace.NodeID
}

// ReadRoll returns the roll of the request's group.
func (r *Request) ReadRoll() Roll {
	roll := Roll{Config: r.State.LatestConfig(r.Group), r: r, links: query.LinkFaults(r.Trace(), r.State.Event())}
	if len(roll.links) == 0 {
		return roll
	}
	leader, _ := r.State.Leader(r.Group)
	if leader != 0 && trace.Process(r.State.Node(leader).Process.V) == trace.Running {
		roll.hub = leader
		return roll
	}
	best, most := roll, 0
	for _, voter := range roll.Config.Voters {
		roll.hub = r.Trace().Lookup(voter.Node)
		if reached := roll.Count(roll.Config.Voters).Running; reached > most && roll.Of(voter) == Present {
			best, most = roll, reached
		}
	}
	return best
}

// SeenFrom is like Of, for the list that one node keeps. The list of a node that takes no part in the group is only a
// record on its disk, so its members count as Unaccounted.
func (roll Roll) SeenFrom(n trace.NodeID, member vocab.Member) Attendance {
	roll.hub = n
	members := roll.Config.Members()
	own := slices.IndexFunc(members, func(m vocab.Member) bool { return m.Node == roll.r.Trace().Node(n).ID })
	if own < 0 || roll.Of(members[own]) != Present {
		return Unaccounted
	}
	return roll.Of(member)
}

// Of returns how it stands with a member.
func (roll Roll) Of(member vocab.Member) Attendance {
	r := roll.r
	n := r.Trace().Lookup(member.Node)
	if n == 0 {
		return Unaccounted
	}
	process, started := r.State.Process(n)
	_, _, hasRole := r.State.Role(n, r.Group)
	cutsItOff := func(link query.LinkFault) bool {
		return (link.Effect == fault.Cuts || link.Effect == fault.Clogs) && link.Links(n, roll.hub)
	}
	switch {
	case !started && r.Logged, started && r.Trace().Doubtful(r.State.Node(n).Process.Source):
		return Unaccounted
	case !started, process == trace.Crashed && r.hasNeverJoined(n, member):
		return NeverStarted
	case member.Generation < r.State.Generation(n, r.Group):
		return DiskLost
	case process == trace.Crashed:
		return Down
	case process == trace.Paused:
		return Asleep
	case r.Trace().Node(n).Kind == trace.TabletServer && !hasRole:
		return r.AttendanceOfReplica(n)
	case slices.ContainsFunc(roll.links, cutsItOff):
		return CutOff
	}
	if _, isStuck := r.Behind(n); isStuck {
		return Stuck
	}
	return Present
}

// HasLeft reports whether the data of a node that is down belongs to a member that a store has removed. It is deleted if the
// node is added again and starts.
func (roll Roll) HasLeft(n trace.NodeID) bool {
	r := roll.r
	if len(roll.Config.Voters) == 0 || r.Logged || r.Trace().Node(n).Kind != trace.Member {
		return false
	}
	if process, _ := r.State.Process(n); process != trace.Crashed || r.State.Log(n, r.Group).Last == 0 {
		return false
	}
	isNode := func(m vocab.Member) bool { return m.Node == r.Trace().Node(n).ID && !r.hasNeverJoined(n, m) }
	return !slices.ContainsFunc(roll.Config.Members(), isNode)
}

// hasNeverJoined reports whether a node's process has run only as an earlier member of a store, or has exited for not being
// one.
func (r *Request) hasNeverJoined(n trace.NodeID, member vocab.Member) bool {
	if r.Logged || r.Trace().Node(n).Kind != trace.Member {
		return false
	}
	return member.Generation > r.State.Generation(n, r.Group) || r.State.Node(n).In(r.Group) == nil
}

// AttendanceOfReplica says how far a tablet server is from taking part in the request's group, whether it runs or not.
func (r *Request) AttendanceOfReplica(server trace.NodeID) Attendance {
	if _, _, hasRole := r.State.Role(server, r.Group); hasRole {
		return Present
	} else if r.Logged {
		return Unaccounted
	}
	copies := func(replica query.TabletReplica) bool {
		return replica.Server == server && replica.Status == query.ReplicaCopying
	}
	for _, tablet := range r.State.AllTablets().All {
		if status, _ := tablet.At(r.State.Event()); tablet.Group == r.Group && slices.ContainsFunc(status.Replicas, copies) {
			return Copying
		}
	}
	if slices.Contains(r.State.Hosts(r.Group), server) {
		return Opening
	}
	return NoReplica
}

// Voters counts the voters of a configuration.
type Voters struct {
	All, Needed int
	// Running counts those that are known to run, and Unknown those that may or may not.
	Running, Unknown int
	// AnyCutOff and AnyUnable say that some voters run but are not counted, because of the network or of their logs.
	AnyCutOff, AnyUnable bool
	Leader               string // Leader names the leader if the count is of the voters that it is in touch with.
}

// Count counts some voters of the group.
func (roll Roll) Count(voters []vocab.Member) Voters {
	count := Voters{All: len(voters), Needed: vocab.Config{Voters: voters}.Majority()}
	for _, member := range voters {
		switch roll.Of(member) {
		case Present:
			count.Running++
		case CutOff:
			count.AnyCutOff = true
		case DiskLost, Opening, Copying, NoReplica, Stuck:
			count.AnyUnable = true
		case Unaccounted:
			count.Unknown++
		}
	}
	if leader, _ := roll.r.State.Leader(roll.r.Group); count.AnyCutOff && leader == roll.hub {
		count.Leader = roll.r.Trace().Node(leader).Name
	}
	return count
}

// AreTooFew reports whether the voters that run are known to be no majority.
func (v Voters) AreTooFew() bool { return v.All > 0 && v.Running+v.Unknown < v.Needed }

// GroupOfTablet returns the raft group of the tablet with a name or an id, or 0 if no server has that tablet.
func GroupOfTablet(state query.State, tablet string) trace.GroupID {
	for _, t := range state.HostedTablets() {
		if t.Tablet == tablet || t.String() == tablet {
			return t.Group
		}
	}
	return 0
}

// ShowsGroup reports whether the focus asks for the logs or the members of a raft group.
func (r *Request) ShowsGroup() bool {
	isAsked := r.Focus.Diagram == query.LogDiagram || r.Focus.Diagram == query.MembersDiagram
	return isAsked && !r.Lens && !r.Finding()
}

// Behind returns how many of the leader's committed entries a node lacks. It also reports whether the leader has
// compacted any of those, and so can no longer send them.
func (r *Request) Behind(n trace.NodeID) (entries uint64, isStuck bool) {
	state, group := r.State, r.Group
	leader, _ := state.Leader(group)
	if leader == 0 || r.Absence() != Known {
		return 0, false
	}
	own, leaders := state.Log(n, group).Last, state.Log(leader, group)
	return leaders.Commit - min(own, leaders.Commit), own < leaders.Compacted
}
