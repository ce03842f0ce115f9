// Package condition implements the conditions of scene files: how each kind is parsed, when it holds, and how to
// explain that it does not hold. Simulations and recordings are judged by the same code, through the interface [Run].
package condition

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

// Condition is a test that a run meets or fails. It depends only on the trace and on the state of the nodes.
type Condition struct {
	*Kind
	Not  bool
	Node string // a node's id or role
	Peer string // the other end of a message, or the client that gets the answer
	Want string // the expected role, process state, result, cell text or tablet health

	AcrossCuts bool // the health of a tablet also takes cut links into account

	Text  string // the beginning of the operation, message name or note
	Mark  string // the mark from which events count; may be empty
	Shelf string // where the cell is: "disk", "memory", or "" for both
	Key   string // the key of the cell
	least int64  // the minimum number of elections, or the minimum time without a leader
}

// Kind is a row in the table of conditions. Its functions ignore Condition.Not, unless their comments say otherwise.
type Kind struct {
	Name      string
	arguments string
	read      func(*reader, []string) error

	// Each kind sets exactly one of the next three functions. "is" tests whether an event is the one that the condition
	// waits for. "state" tests the current state of the condition's node. "holds" tests a condition that is not about a
	// single node.
	is    func(s *eventQuery, e *trace.Event, text texts) bool
	state func(j *Judge, c *Condition, node trace.NodeID) bool
	holds func(j *Judge, c *Condition) bool

	// madeBy returns the event that met the condition, taking Not into account. If madeBy is nil, the judge uses the
	// event that the function "is" accepted, or else the latest event.
	madeBy func(j *Judge, c *Condition) trace.EventID
	// instead describes what the run did when the condition was not met, taking Not into account.
	instead func(j *Judge, c *Condition) string

	lasts         bool // once the condition has held, it holds for the rest of the run
	onlySimulated bool // logs cannot show the condition, so recorded scenes may not use it

	// Traced is true if the condition needs a full trace. An outline, which has no messages or log entries, is not
	// enough.
	Traced  bool
	Subject query.SubjectKind // what the picture points at; unset if the picture points at the condition's node
	Concern Concern
}

// Concern ranks how directly a kind of condition is about the node that it names. If a stop has several conditions, its
// picture focuses on the node of the one that ranks highest.
type Concern uint8

// The concerns, from the lowest rank to the highest.
const (
	OfNoNode Concern = iota
	OfProcess
	OfMessages
	OfState
)

// texts looks up a string of the trace.
type texts = func(trace.StringID) string

// The names of the kinds that other packages need to recognize.
const (
	Role     = "role"
	Process  = "process"
	Received = "received"
	Answered = "answered"
	Tablets  = "tablets"
)

// kinds is the table of conditions, in the order in which an error lists them.
var kinds = []*Kind{
	{
		Name: "ready", arguments: "NODE [since MARK]", read: (*reader).ready,
		state: (*Judge).isReady, madeBy: (*Judge).readyBy, instead: (*Judge).insteadOfState,
		Concern: OfState,
	},
	{
		Name: Role, arguments: "NODE ROLE [of TABLE #N]", read: (*reader).role,
		state: (*Judge).hasRole, madeBy: (*Judge).roleBy, instead: (*Judge).insteadOfState,
		Concern: OfState,
	},
	{
		Name: "steps-down", arguments: "NODE since MARK", read: (*reader).memberSince,
		is: inGroup(trace.StepDown), instead: (*Judge).insteadOfState, lasts: true,
		Concern: OfState,
	},
	{
		Name: Process, arguments: "NODE STATE", read: (*reader).process,
		state: (*Judge).hasProcess, madeBy: (*Judge).processBy, instead: (*Judge).insteadOfState,
		Concern: OfProcess,
	},
	{
		Name: "cell", arguments: "NODE [disk|memory] KEY TEXT", read: (*reader).cell,
		state: (*Judge).hasCell, madeBy: (*Judge).cellBy, instead: (*Judge).insteadOfCell,
		Traced: true, Subject: query.CellSubject, Concern: OfState,
	},
	{
		Name: Answered, arguments: "OPERATION [RESULT [by NODE]] [to CLIENT] [since MARK]", read: (*reader).answered,
		holds: (*Judge).isAnswered, madeBy: (*Judge).answerBy, instead: (*Judge).insteadOfAnswer, lasts: true,
		Subject: query.AnswerSubject, Concern: OfMessages,
	},
	{
		Name: "sent", arguments: "NODE MESSAGE [to NODE] since MARK", read: message("to"),
		is: isSend, instead: (*Judge).insteadOfMessage, lasts: true,
		Traced: true, Subject: query.MessageSubject, Concern: OfMessages,
	},
	{
		Name: Received, arguments: "NODE MESSAGE [from NODE] since MARK", read: message("from"),
		is: withText(trace.Receive), instead: (*Judge).insteadOfMessage, lasts: true,
		Traced: true, Subject: query.MessageSubject, Concern: OfMessages,
	},
	{
		Name: "noted", arguments: "NODE TEXT since MARK", read: message(""),
		is: withText(trace.Note), instead: (*Judge).insteadOfMessage, lasts: true,
		Traced: true, Concern: OfMessages,
	},
	{
		Name: "appended", arguments: "NODE since MARK", read: (*reader).memberSince,
		is: inGroup(trace.Append), instead: (*Judge).insteadOfEntry, lasts: true,
		Traced: true, Subject: query.EntrySubject, Concern: OfState,
	},
	{
		Name: "truncated", arguments: "NODE since MARK", read: (*reader).memberSince,
		is: inGroup(trace.Truncate), instead: (*Judge).insteadOfEntry, lasts: true,
		Traced: true, Subject: query.DroppedSubject, Concern: OfState,
	},
	{
		Name: "elections", arguments: "N since MARK", read: (*reader).elections,
		holds: hasHappened((*Judge).lastElection), madeBy: unlessNot((*Judge).lastElection),
		instead: (*Judge).insteadOfElections, lasts: true,
	},
	{
		Name: "two-leaders", arguments: "since MARK", read: (*reader).twoLeaders,
		holds: hasHappened((*Judge).firstOverlap), madeBy: unlessNot((*Judge).firstOverlap),
		instead: (*Judge).insteadOfTwoLeaders, lasts: true,
	},
	{
		Name: "leaderless", arguments: "DURATION since MARK", read: (*reader).leaderless,
		holds: (*Judge).wasLeaderless, instead: (*Judge).insteadOfLeaderless, lasts: true,
		onlySimulated: true, // Logs do not state which links are cut.
	},
	{
		Name: Tablets, arguments: "healthy|under-replicated|unavailable|copying [[across-cuts] since MARK]",
		read:  (*reader).tablets,
		holds: (*Judge).tabletsAre, instead: (*Judge).insteadOfTablets,
		Traced: true,
	},
	{
		Name: "wrong-answer", read: (*reader).nothing,
		holds: func(j *Judge, _ *Condition) bool { return j.HasWrongAnswer() }, madeBy: unlessNot((*Judge).firstWrongAnswer),
		instead: (*Judge).insteadOfWrongAnswer, lasts: true,
		Subject: query.AnswerSubject,
	},
}

// hasHappened turns a function that finds an event into a test of whether that event exists.
func hasHappened(find func(*Judge, *Condition) trace.EventID) func(*Judge, *Condition) bool {
	return func(j *Judge, c *Condition) bool { return find(j, c) != trace.NoEvent }
}

// unlessNot wraps a function that finds an event. For a negated condition the wrapper returns the latest event instead,
// because something that did not happen has no event.
func unlessNot(find func(*Judge, *Condition) trace.EventID) func(*Judge, *Condition) trace.EventID {
	return func(j *Judge, c *Condition) trace.EventID {
		if c.Not {
			return j.last()
		}
		return find(j, c)
	}
}
