package viewmodel

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/frame/cassandra"
)

// Node is a master, a member or a tablet server.
type Node struct {
	Frame *Frame
	ID    trace.NodeID
	Name  string
	Kind  trace.NodeKind
	State *trace.NodeState
	Raft  *trace.GroupState // Raft is the node's state in the frame's raft group, or nil if that is unknown.

	Started bool // Started is false until the trace shows that the node has run.
	Process trace.Process
	Since   trace.Time // Since is when the node entered the state in Process.
	// Certainty is that of the state in Process. A node that has not Started may have run all the same, if it is Unknown.
	Certainty Certainty
	ShutDown  bool // The process ended in an orderly shutdown.
	Doubtful  bool // The node seems paused, but may have been running without logging.
	PowerCut  bool // The process crashed because its power was cut.
	Disk      query.Disk
	Clock     query.Clock

	Role      trace.Role // For a crashed node, Role is the role that it had before the crash.
	Term      uint32     // Term is the raft term, or the promised Paxos ballot if IsBallot is set.
	TermKnown bool
	IsBallot  bool
	// LaterTerm is, for a stale leader, the highest term that has had a leader. It is 0 for any other node.
	LaterTerm uint32
	// Timeout is what is left of the election timeout, from 0 to 1. It is negative while the timer is stopped.
	Timeout float32
	// Unread lists the send events of the messages that have arrived and wait to be read.
	Unread []trace.EventID
	// Contents says how certain it is that the node keeps nothing but the cells in State.
	Contents Certainty
	// Belief says how certain it is what the node believes about its group, such as whom it follows.
	Belief Certainty
	// Account is set if the node's process and role come from a chronicle. Package depict turns it into tags.
	Account *Account
}

func (f *Frame) readNode(id trace.NodeID) Node {
	t := f.Trace()
	n := Node{Frame: f, ID: id, Name: t.Node(id).Name, Kind: t.Node(id).Kind, State: f.State.Node(id), Timeout: -1}
	n.Certainty, n.Contents = f.Absence(), f.Absence()
	// Omit disk and clock faults while the picture shows a node's beliefs: a node cannot know that its clock is off.
	if (f.Traits.Disks || f.Traits.Clocks) && !f.Lens {
		n.Disk, n.Clock = f.State.Disk(id), f.State.Clock(id, f.Now())
	}
	n.readProcess()
	n.readRole()
	if query.Absent(t, n.Process, n.Since) {
		n.Process, n.Started = trace.Running, false
	}
	if n.Process == trace.Paused && f.Lens { // A process cannot know that it is paused.
		n.Process = trace.Running
	}
	if n.Process == trace.Crashed && !f.ValuesOnly() {
		n.Role = n.roleBeforeCrash()
	}
	if n.Leads() && !f.Lens {
		n.LaterTerm = uint32(f.State.LaterTerm(id, f.Group))
	}
	if f.Chronicled() {
		n.readLogged()
	}
	return n
}

func (n *Node) readProcess() {
	t, source := n.Frame.Trace(), n.State.Process.Source
	n.Process = trace.Process(n.State.Process.V)
	if !n.State.Process.Known() {
		return
	}
	n.Started, n.Since = true, t.TimeOf(source)
	n.Certainty = inferredIf(t.Events[source].Prov == trace.Inferred)
	n.ShutDown, n.Doubtful = t.ShutDown(source), t.Doubtful(source)
	n.PowerCut = t.Text(t.Events[source].Text) == vocab.PoweredOff
}

// hasGivenUpCampaign reports whether a candidate has since voted for another. Kudu logs no change of role for that.
func (n *Node) hasGivenUpCampaign() bool {
	vote, campaigns := n.Raft.Vote, n.Role == trace.Candidate || n.Role == trace.PreCandidate
	isForAnother := vote.Known() && vote.V != 0 && trace.NodeID(vote.V) != n.ID
	return campaigns && isForAnother && vote.Source > n.Raft.Role.Source
}

func (n *Node) readRole() {
	f := n.Frame
	if f.ValuesOnly() {
		role, _, known := f.State.Role(n.ID, f.Group)
		if known && role == trace.Leader && f.Focus.WithLeader {
			n.Role = role
		}
	} else {
		n.Raft = n.State.In(f.Group)
	}
	switch {
	case n.Raft != nil:
		n.Started = n.Started || n.Raft.Role.Known()
		n.Role = trace.Role(n.Raft.Role.V)
		if f.State.Logged() && n.hasGivenUpCampaign() || n.isStrayCampaign() {
			n.Role = trace.Follower
		}
		n.Term, n.TermKnown = uint32(n.Raft.Term.V), n.Raft.Term.Known()
		isSubject := slices.ContainsFunc(f.Focus.Subjects, query.Subject{Kind: query.TimeoutSubject, Node: n.ID}.Includes)
		isOfDiagram := f.Focus.Diagram == query.ElectionDiagram || f.Focus.Diagram == query.ClocksDiagram
		if f.Focus.Omit&query.OmitTimeouts == 0 || isSubject || isOfDiagram {
			n.Timeout = n.timeoutLeft()
		}
	case query.MayRunPaxos(f.Trace(), n.ID):
		n.Term, n.IsBallot = cassandra.Promised(f.Trace(), n.State)
		n.TermKnown = n.IsBallot
	}
}

func (n *Node) timeoutLeft() float32 {
	left, longest, runs := n.Frame.State.TimeoutOf(n.ID, n.Raft.Group, n.Frame.Now())
	if !runs {
		return -1
	}
	return min(1, float32(left)/float32(longest))
}

func (n *Node) roleBeforeCrash() trace.Role {
	f, crash := n.Frame, n.State.Process.Source
	started := f.History.Last(n.ID, Lifecycle, crash-1)
	for _, id := range slices.Backward(f.History.Between(n.ID, Elections, started, crash)) {
		switch e := &f.Trace().Events[id]; {
		case e.Group != f.Group:
		case e.Kind == trace.Elected:
			return trace.Leader
		case e.Kind == trace.StepDown, e.Kind == trace.ElectionLost:
			return trace.Follower
		}
	}
	return trace.Follower
}

// Runs reports whether the node is known to run.
func (n *Node) Runs() bool { return n.Started && n.Process == trace.Running }

// Leads reports whether the node believes that it leads.
func (n *Node) Leads() bool { return n.Started && n.Role == trace.Leader && n.Process != trace.Crashed }

// Stale reports whether the node believes that it leads, although a later leader was elected.
func (n *Node) Stale() bool { return n.LaterTerm != 0 || n.Account != nil && n.Account.stale }

// BelievedLeader returns the node that this node believes to be the leader. It reports false if it knows of none.
func (n *Node) BelievedLeader() (trace.NodeID, bool) {
	if n.Raft == nil {
		return 0, false
	}
	leader, known := n.Raft.Leader.Get()
	return trace.NodeID(leader), known && leader != 0 && int(leader) <= len(n.Frame.Trace().Nodes())
}

// Stranger reports whether the picture shows only what another node believes, so that this node's state is hidden.
func (n *Node) Stranger() bool { return n.Frame.Lens && n.ID != n.Frame.Selected }

// Opinion returns what the selected node believes about this node, and the event that caused the belief.
func (n *Node) Opinion() (query.Opinion, trace.EventID) {
	f := n.Frame
	return f.State.Opinion(f.Selected, n.ID, f.Group, f.Now())
}

// TakenForLeader reports whether the selected node believes that this node is the leader.
func (n *Node) TakenForLeader() bool {
	leader, _ := n.Frame.State.BelievedLeader(n.Frame.Selected, n.Frame.Group)
	return leader == n.ID
}

// Misjudged returns the nodes about which the selected node has a false belief. It returns nil unless the picture shows
// that node's beliefs.
func (f *Frame) Misjudged() (nodes []trace.NodeID) {
	if !f.Lens {
		return nil
	}
	beliefs := f.State.Beliefs(f.Selected, f.Group, f.Now())
	for _, n := range f.Nodes {
		wrong := func(b query.Belief) bool {
			missing := b.Topic != query.TheLeader && slices.Contains(b.Missing, n.Name)
			return b.AboutNodes() && (missing || slices.Contains(b.Wrong, n.Name))
		}
		if slices.ContainsFunc(beliefs, wrong) {
			nodes = append(nodes, n.ID)
		}
	}
	return nodes
}

// CutOff reports whether the node can reach no other member, and since when.
func (n *Node) CutOff() (since trace.Time, cut bool) {
	if n.Frame.Chronicled() {
		return n.Since, n.Account != nil && n.Account.Condition == chronicle.CutOff
	}
	return query.CutOff(n.Frame.Trace(), n.Frame.links, n.ID)
}

// HasBacklog reports whether the node has unread messages that were sent before or during its pause.
func (n *Node) HasBacklog() bool {
	if len(n.Unread) == 0 || !n.State.Process.Known() {
		return false
	}
	since := n.State.Process.Source
	resumed := n.Frame.Trace().Events[since].Kind == trace.Resume
	return n.Process == trace.Paused || resumed && slices.Min(n.Unread) < since
}

// IsWaking reports whether the node has been resumed on a busy machine, and has not yet run.
func (n *Node) IsWaking() bool {
	t, since := n.Frame.Trace(), n.State.Process.Source
	if !n.State.Process.Known() || t.Events[since].Kind != trace.Resume || t.Text(t.Events[since].Text) != vocab.LateResume {
		return false
	}
	hasRun := func(e trace.Event) bool { return e.Node == n.ID && e.Kind != trace.Arrive }
	return !slices.ContainsFunc(t.Events[since+1:max(since, n.Frame.State.Event())+1], hasRun)
}

// IsAsleep reports whether the node is paused, or has not run since.
func (n *Node) IsAsleep() bool { return n.Process == trace.Paused || n.IsWaking() }

// StartedEmpty reports whether the node's disk was wiped before its present process began.
func (n *Node) StartedEmpty() bool {
	events, start := n.Frame.Trace().Events, n.State.Process.Source
	crash := max(0, n.Frame.History.Last(n.ID, Lifecycle, start-1))
	return slices.ContainsFunc(events[crash:start], func(e trace.Event) bool { return e.Kind == trace.Wipe && e.Node == n.ID })
}

// Restarted reports whether the node has restarted after a crash since the previous stop.
func (n *Node) Restarted() bool {
	f, start := n.Frame, n.State.Process.Source
	if f.Since == trace.NoEvent || start <= f.Since || f.Trace().Events[start].Kind != trace.Start {
		return false
	}
	before := f.History.Last(n.ID, Lifecycle, start-1)
	return before != trace.NoEvent && f.Trace().Events[before].Kind == trace.Crash && f.Trace().TimeOf(before) > 0
}

// Joined reports whether the node has started for the first time since the previous stop, in a cluster that was running.
func (n *Node) Joined() bool {
	f, start := n.Frame, n.State.Process.Source
	if f.Since == trace.NoEvent || start <= f.Since || f.Trace().Events[start].Kind != trace.Start {
		return false
	}
	before := f.History.Last(n.ID, Lifecycle, start-1)
	return !f.Logged && f.Trace().TimeOf(start) > 0 && (before == trace.NoEvent || f.Trace().TimeOf(before) == 0)
}

// MissesLeader reports whether the node's election timer is running and no heartbeat is likely to reset it. That is so
// if the node knows no working leader, is cut off from the leader, or has heard nothing for two thirds of its timeout.
func (n *Node) MissesLeader() bool {
	if n.Timeout < 0 || !n.Runs() || n.Leads() {
		return false
	}
	silence, left := n.Frame.Now()-n.Frame.Trace().TimeOf(n.Raft.Timer.Source), trace.Time(n.Raft.Timer.V)-n.Frame.Now()
	// Two thirds of the election timeout have passed. A heartbeat would normally have come long before.
	isOverdue := silence > 2*left
	id, _ := n.BelievedLeader()
	leader := n.Frame.Node(id)
	leaderWorks := leader != nil && leader.Runs() && leader.Leads()
	return !leaderWorks || n.Frame.Severed(n.ID, id) || isOverdue
}

// HeldRequests returns the oldest request that a recorded node has not yet answered, and how many of its kind wait.
func (n *Node) HeldRequests() (oldest trace.WaitingRequest, count int) {
	counts := map[string]int{}
	for _, r := range n.Frame.Focus.Waiting {
		if n.Frame.Trace().Lookup(r.Node) != n.ID {
			continue
		}
		counts[r.Name]++
		if r.Waited >= oldest.Waited {
			oldest = r
		}
	}
	return oldest, counts[oldest.Name]
}
