// Package chronicle holds what the logs of one cluster show: the conditions of its nodes, its outages and the health of its
// tablets. Each cluster has one chronicle for the whole of its logs. An incident is a window on it, to which its story adds
// some log lines and stops. The report's states, the charts and the pictures only read it, so that they cannot disagree.
//
// Package replay writes chronicles, and package view draws them. This package infers nothing.
package chronicle

import (
	"math"

	"tabletop/engine/trace"
)

// Chronicle covers the times from 0 to End, which count from Origin.
type Chronicle struct {
	Version int `json:"version"`
	Cluster int `json:"cluster,omitempty"` // Cluster is the cluster's number in the report.
	// Origin is a timestamp of the report. It keeps the chronicle valid in an excerpt of its trace.
	Origin string     `json:"origin"`
	End    trace.Time `json:"end_us"`
	System System     `json:"system"`

	Nodes []Node `json:"nodes"`
	// MoreNodes counts the nodes that a large cluster has besides Nodes.
	MoreNodes int `json:"more_nodes,omitempty"`

	Outages []Outage `json:"outages,omitempty"` // Outages is ordered by start time.
	Cuts    []Link   `json:"cuts,omitempty"`
	// Suspicions are the times in which a node of a ring had marked another as down.
	Suspicions []Link         `json:"suspicions,omitempty"`
	Tablets    []TabletCounts `json:"tablets,omitempty"` // Tablets is in order of time.
	Copies     []Span         `json:"copies,omitempty"`  // Copies are the times in which a replica was copied.

	// Only a chronicle that is drawn as a picture has the following lists.
	Memories []Memory `json:"memories,omitempty"` // Memories is in order of time.
	Events   []Event  `json:"events,omitempty"`   // Events is in order of time.
	Stops    []Stop   `json:"stops,omitempty"`    // Stops is in order of time, and no two have the same time.
}

// System decides how a cluster is drawn, and what its nodes are called.
type System string

// These are the kinds of system. Catalog is for Kudu's masters and tablet servers.
const (
	Catalog System = "catalog"
	Raft    System = "raft"
	Ring    System = "ring"
)

// NodeRef is a position in Chronicle.Nodes, counted from 1. It is 0 for a client, or for a node that is not known.
type NodeRef int

// Node returns the node that a reference other than 0 points to.
func (c *Chronicle) Node(n NodeRef) *Node { return &c.Nodes[n-1] }

// Node is a server with its history.
type Node struct {
	ID           string `json:"id"`
	Name         string `json:"name"`
	TabletServer bool   `json:"tablet_server,omitempty"`
	HasLog       bool   `json:"has_log,omitempty"`
	// Blamed is true in the window of an incident if the node had one of the faults that its brief gives as the cause.
	Blamed bool `json:"blamed,omitempty"`
	// Periods follow each other without a gap, and the first begins at 0.
	Periods []Period `json:"periods"`
	// LostContact has the times in which the node and a peer missed each other, and the logs do not show which was at fault.
	LostContact []Span `json:"lost_contact,omitempty"`
}

// Period is a time in which a node's state does not change. It lasts until the next period begins.
type Period struct {
	From      trace.Time `json:"from_us"`
	Condition Condition  `json:"condition"`
	Leads     bool       `json:"leads,omitempty"` // Leads is true if the node believes that it leads the cluster.
	Term      uint64     `json:"term,omitempty"`  // Term is the term that it leads, if that is known.
	Inferred  bool       `json:"inferred,omitempty"`
	// Side is the same for nodes that are cut off together, and so can still reach each other. It is 0 for any other.
	Side int `json:"side,omitempty"`
	// AfterLastLine is true if the condition is unknown because the node, which took part, has logged nothing more.
	AfterLastLine bool `json:"after_last_line,omitempty"`
	// BeforeRestart is true if the condition is unknown because nothing shows when, before its next start, the process ended.
	BeforeRestart bool `json:"before_restart,omitempty"`
	// Partly is true for a node that is cut off, if the lines show that some messages still got through.
	Partly bool `json:"partly,omitempty"`
	// Learner is true for a member that has no vote until it is promoted.
	Learner bool `json:"learner,omitempty"`
	Evidence
}

// Evidence says how well the beginning of a period or an outage is known, and which lines show it.
type Evidence struct {
	FromBound Bound `json:"from_bound,omitempty"`
	// FromBoundUS is the possible error of the beginning, if that is known.
	FromBoundUS trace.Time `json:"from_bound_us,omitempty"`
	Refs        []Ref      `json:"refs,omitempty"`
}

// Bound says in which direction the true time may differ from an estimate. It is empty for the time of a log line.
type Bound string

// These are the bounds. For example, OrEarlier means that the event happened at the reported time or before.
const (
	About     Bound = "about"
	OrEarlier Bound = "or-earlier"
	OrLater   Bound = "or-later"
)

// Ref is a line of a file, counted from 1.
type Ref struct {
	File string `json:"file"`
	Line int    `json:"line"`
}

// IsLike reports whether two periods differ only in their times and their evidence.
func (p Period) IsLike(other Period) bool {
	return p.Condition == other.Condition && p.Leads == other.Leads && p.Term == other.Term && p.Inferred == other.Inferred &&
		p.Side == other.Side && p.AfterLastLine == other.AfterLastLine && p.BeforeRestart == other.BeforeRestart &&
		p.Partly == other.Partly && p.Learner == other.Learner
}

// Condition says whether a node takes part in its cluster, and what hinders it.
type Condition string

// A node in one of these conditions takes part.
const (
	Runs         Condition = "runs"
	SlowDisk     Condition = "slow-disk"
	LogsError    Condition = "error"
	UnknownFault Condition = "unknown-fault"
)

// A node in one of these conditions does not take part.
const (
	Crashed  Condition = "crashed"
	Exited   Condition = "exited" // The process logged an error and ended.
	Stopped  Condition = "stopped"
	Down     Condition = "down" // The process has ended in an unknown way.
	Stopping Condition = "stopping"
	Starting Condition = "starting"
	Paused   Condition = "paused"
	Silent   Condition = "silent"
	CutOff   Condition = "cut-off"
	NoVote   Condition = "no-vote"
	Sealed   Condition = "sealed"
	// NotStarted is for a member that has been added to the cluster, and whose process has never run.
	NotStarted Condition = "not-started"
)

// These conditions count neither way.
const (
	Unknown  Condition = "unknown"
	Removed  Condition = "removed"
	NotAdded Condition = "not-added" // The node becomes a member later.
)

// TakesPart reports whether a node is known to run and to be in contact with its cluster.
func (k Condition) TakesPart() bool {
	return k == Runs || k == SlowDisk || k == LogsError || k == UnknownFault
}

// IsAway reports whether a member is known not to take part.
func (k Condition) IsAway() bool { return !k.TakesPart() && k != Unknown && k.IsOfMember() }

// IsOfMember reports whether a node belongs to its cluster.
func (k Condition) IsOfMember() bool { return k != Removed && k != NotAdded }

// IsFault reports whether anything is known to be wrong with a node, or it has been removed.
func (k Condition) IsFault() bool { return k != Runs && k != Unknown && k != NotAdded }

// HasEnded reports whether a node's process is gone.
func (k Condition) HasEnded() bool { return k == Crashed || k == Exited || k == Stopped || k == Down }

// Span runs from From up to, but not including, To.
type Span struct {
	From trace.Time `json:"from_us"`
	To   trace.Time `json:"to_us"`
}

// Unended is the end of a span that the logs show no end of. JavaScript can still represent it exactly.
const Unended trace.Time = math.MaxInt64 >> 11

// Has reports whether a time is within the span.
func (s Span) Has(at trace.Time) bool { return s.From <= at && at < s.To }

// Outage is a time in which some clients could not be served, or tablets had too few replicas.
type Outage struct {
	Span
	Kind OutageKind `json:"kind"`
	// Nodes is set for KnowsNoLeader and AnswersNoReads, and for FailedRequests that the servers logged.
	Nodes []NodeRef `json:"nodes,omitempty"`
	Table string    `json:"table,omitempty"`
	Count int       `json:"count,omitempty"` // Count is the number of affected tablets or requests.
	// Total is the number of tablets in the table. It is 0 if the logs may not show them all, and Count is then a lower bound.
	Total int `json:"total,omitempty"`
	Evidence
	ToBound Bound `json:"to_bound,omitempty"`
}

// OutageKind says why clients could not be served.
type OutageKind string

// These are the kinds of outages.
const (
	NoLeader        OutageKind = "no-leader"
	NoMajority      OutageKind = "no-majority" // There is a leader, but it can commit nothing.
	WritesRefused   OutageKind = "writes-refused"
	KnowsNoLeader   OutageKind = "no-leader-known" // Some members, perhaps not all, knew of no leader.
	AnswersNoReads  OutageKind = "member"          // A member runs, but serves no requests.
	Unavailable     OutageKind = "unavailable"
	UnderReplicated OutageKind = "under-replicated"
	FailedRequests  OutageKind = "failed-requests"
	WrongAnswers    OutageKind = "wrong-answers"
)

// IsOfTablets reports whether the outage is that of some tablets of one table.
func (k OutageKind) IsOfTablets() bool { return k == Unavailable || k == UnderReplicated }

// IsOfCluster reports whether the outage hits every client, whichever node it asks.
func (k OutageKind) IsOfCluster() bool { return k == NoLeader || k == NoMajority || k == WritesRefused }

// IsOfClients reports whether the outage is known from the clients' own history.
func (o Outage) IsOfClients() bool {
	return o.Kind == WrongAnswers || o.Kind == FailedRequests && len(o.Nodes) == 0
}

// Link is a time in which something held between two nodes.
type Link struct {
	Span
	A NodeRef `json:"a"`
	B NodeRef `json:"b"`
	// Inferred is true for a cut that no line states.
	Inferred bool `json:"inferred,omitempty"`
}

// TabletCounts gives the health of a Kudu cluster's tablets, until the next counts begin.
type TabletCounts struct {
	From            trace.Time `json:"from_us"`
	Total           int        `json:"total"`
	Unavailable     int        `json:"unavailable,omitempty"`
	UnderReplicated int        `json:"under_replicated,omitempty"`
	// Lost counts those of the unavailable tablets whose every replica was on a disk that has been emptied.
	Lost int `json:"lost,omitempty"`
	// AtLeast is true if the logs may not show every tablet, or not every tablet's health.
	AtLeast bool `json:"at_least,omitempty"`
}

// Suffer reports whether any tablet is unhealthy.
func (t TabletCounts) Suffer() bool { return t.Unavailable+t.UnderReplicated > 0 }

// Memory is the soft state that a Kudu master rebuilds after its election or its start. The events of that time fill it.
type Memory struct {
	Span
	Master NodeRef `json:"master"`
	// Awaits is the kind of event that fills a server's slot: Report or Registration. It is empty if the logs show neither.
	Awaits EventKind `json:"awaits"`
}

// CreatedTable is the text of a table's cell in the trace if the master's own log shows it creating the table.
const CreatedTable = "created"

// Event is what one log line says.
type Event struct {
	At   trace.Time `json:"at_us"`
	Kind EventKind  `json:"kind"`
	// From is the node that acted or sent a message, and To is the node that the message or the remark was for.
	From NodeRef `json:"from,omitempty"`
	To   NodeRef `json:"to,omitempty"`
	// Words is the label of a FailedCall or a Remark, or a client's request. Result is the answer to that request.
	Words  string `json:"words,omitempty"`
	Result string `json:"result,omitempty"`
	// Term is the term that a VoteRequest or a HigherTerm names, if its line has it.
	Term uint64 `json:"term,omitempty"`
	// In an event of the kind Loaded, Tables and Tablets say how many of each the master has read from its disk.
	Tables  int `json:"tables,omitempty"`
	Tablets int `json:"tablets,omitempty"`
	// Inferred is true for a WrongAnswer whose line does not say that From gave it.
	Inferred bool `json:"inferred,omitempty"`
	// Line is nil if the line cannot be read again, or was left out of a post-mortem.
	Line *trace.LogLine `json:"line,omitempty"`
}

// EventKind says what a line is about.
type EventKind string

// These events are messages between two nodes.
const (
	FailedCall   EventKind = "failed-call"
	Campaign     EventKind = "campaign"     // It goes to all other voters, so it has no To.
	VoteRequest  EventKind = "vote-request" // The voter's log shows that it was received.
	Vote         EventKind = "vote"
	Refusal      EventKind = "refusal"      // The sender's log shows that it has refused a leader of an old term.
	HigherTerm   EventKind = "higher-term"  // A leader's log shows that it has heard of a higher term.
	Report       EventKind = "report"       // The server's log shows that it was sent.
	Registration EventKind = "registration" // The master's log shows that it was received.
	Copy         EventKind = "copy"
	Hints        EventKind = "hints"
)

// These events are from a client's history.
const (
	Answer      EventKind = "answer"
	WrongAnswer EventKind = "wrong-answer"
	NoAnswer    EventKind = "no-answer"
)

// These events happen at one node.
const (
	Elected    EventKind = "elected"
	Loaded     EventKind = "loaded"
	MarkedDown EventKind = "marked-down"
	MarkedUp   EventKind = "marked-up"
	TimedOut   EventKind = "timed-out"
	Dropped    EventKind = "dropped"
	Remark     EventKind = "remark" // It is any other line, such as the evidence for a change of state.
)

// IsOfClient reports whether the event is the end of a client's request.
func (k EventKind) IsOfClient() bool { return k == Answer || k == WrongAnswer || k == NoAnswer }

// IsMessage reports whether the event is drawn as something that travels.
func (e *Event) IsMessage() bool {
	switch e.Kind {
	case Campaign:
		return e.From != 0
	case FailedCall, VoteRequest, Vote, Refusal, HigherTerm, Report, Registration, Copy, Hints:
		return e.From != 0 && e.To != 0
	}
	return e.Kind.IsOfClient() && e.From+e.To != 0
}

// Stop is a moment at which the story pauses. Its words are in the lesson that plays it, where the user can edit them.
type Stop struct {
	At    trace.Time  `json:"at_us"`
	Phase trace.Phase `json:"phase"`
	// Nodes are highlighted. Events are indexes into Chronicle.Events, in order, of the lines that the stop is about.
	Nodes  []NodeRef `json:"nodes,omitempty"`
	Events []int     `json:"events,omitempty"`
}
