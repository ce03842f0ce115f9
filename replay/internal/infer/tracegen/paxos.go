package tracegen

import (
	"fmt"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/paxos"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// paxos writes the events for a log line about a Paxos request. It first writes any earlier steps of the request that
// are still missing, because Cassandra's millisecond timestamps are too coarse to order them.
func (n *emitter) paxos(f *timeline.Fact, c *timeline.PaxosCall) {
	switch f.Statement {
	case c.Sent:
		n.emitPaxosRequest(f.At, c)
	case c.Discarded:
		n.emitPaxosRequest(f.At, c)
		drop := trace.Event{Kind: trace.Drop, Cause: c.Call, Term: n.ballots[c.Change.Ballot], Peer: n.ids[c.From]}
		n.emit(f, drop, requestLabel(c))
	case c.Expired:
		n.note(f, trace.Event{Cause: trace.NoEvent, Term: n.ballots[c.Change.Ballot], Peer: n.ids[c.To]})
	case c.Heard:
		e := trace.Event{Kind: trace.Receive, Term: n.ballots[c.Change.Ballot], Peer: n.ids[c.To]}
		if c.From == c.To { // A coordinator that is also a replica sends no message to itself.
			e.Kind, e.Cause = trace.Note, trace.NoEvent
			n.emit(f, e, n.describeResponse(c)+", as a replica itself")
			n.storePaxosState(c)
			return
		}
		n.emitPaxosResponse(f.At, c)
		e.Cause = c.Answer
		n.emit(f, e, responseLabel(c))
	}
}

// emitPaxosRequest writes the sending of a Paxos request, unless it is already written. If no line shows that the
// request was answered or dropped, it becomes a note instead of a message.
func (n *emitter) emitPaxosRequest(at corrected.Time, c *timeline.PaxosCall) {
	if c.Call != trace.NoEvent || c.From == c.To {
		return
	}
	f := timeline.Fact{At: at, Node: c.From, Provenance: trace.Inferred, Ref: logfile.NoLine}
	if c.Sent != nil {
		f.Provenance, f.Ref = trace.Logged, c.Line
	}
	e := trace.Event{Kind: trace.Request, Cause: trace.NoEvent, Term: n.ballots[c.Change.Ballot], Peer: n.ids[c.To]}
	words := requestLabel(c)
	if c.Heard == nil && c.Discarded == nil {
		e.Kind, words = trace.Note, "asks "+n.name(c.To)+" to "+words
	}
	c.Call = n.emit(&f, e, words)
}

// emitPaxosResponse writes a replica's receipt of a Paxos request and its response, unless they are already written.
func (n *emitter) emitPaxosResponse(at corrected.Time, c *timeline.PaxosCall) {
	if c.Answer != trace.NoEvent {
		return
	}
	n.emitPaxosRequest(at, c)
	f := timeline.Fact{At: at, Node: c.To, Provenance: trace.Inferred, Ref: logfile.NoLine}
	e := trace.Event{Kind: trace.Receive, Cause: c.Call, Term: n.ballots[c.Change.Ballot], Peer: n.ids[c.From]}
	n.emit(&f, e, requestLabel(c))
	if state := n.b.Node(n.ids[c.To]); !state.Process.Known() {
		n.b.SetProcess(n.ids[c.To], trace.Running)
	}
	n.storePaxosState(c)
	e.Kind = trace.Answer
	if c.Refused {
		e.Kind = trace.Refusal
	}
	c.Answer = n.emit(&f, e, responseLabel(c))
}

// storePaxosState records on a replica's disk what the replica has promised, accepted or committed. A request can also
// carry an earlier commit that the replica may have missed. That commit is stored even if the request is refused.
func (n *emitter) storePaxosState(c *timeline.PaxosCall) {
	for _, committed := range []timeline.PaxosUpdate{c.Had, c.Brings} {
		if committed.Row != "" && committed.Row != unchanged {
			n.storeIfNewer(c, vocab.KeyCommitted, committed, n.describe(committed, c))
		}
	}
	number := n.ballots[c.Change.Ballot]
	switch {
	case c.Refused:
	case c.Phase == timeline.PhasePrepare && number > 0:
		n.storeIfNewer(c, vocab.KeyPromised, c.Change, vocab.Promise{Ballot: number, Partition: c.Change.Key}.String())
	case c.Phase == timeline.PhasePropose:
		n.storeIfNewer(c, vocab.KeyAccepted, c.Change, n.describe(c.Change, c))
	case c.Phase == timeline.PhaseCommit:
		n.storeIfNewer(c, vocab.KeyCommitted, c.Change, n.describe(c.Change, c))
	}
}

// unanswered returns the text for a Paxos request that got no answer. It returns false if the failed request was not
// part of Paxos.
func (n *emitter) unanswered(f *timeline.Fact) (string, bool) {
	s, ok := timeline.PaxosStepOf(f.Statement)
	if !ok || s.Change.Ballot == "" {
		return "", false
	}
	words := fmt.Sprintf("no answer from %s to “%s”", n.name(f.Peer), s.Phase.Words().Ask)
	if number := n.ballots[s.Change.Ballot]; number > 0 {
		words += fmt.Sprintf(" of ballot %d", number)
	}
	return words + ": " + s.Change.Key, true // For a failed request, the Key field holds the reason for the failure.
}

// paxosCell identifies a replica's promised, accepted or committed value for one partition key.
type paxosCell struct {
	node      roster.NodeIndex
	cell, key string
}

// storeIfNewer writes one value of a replica's Paxos state, unless the replica already has a newer ballot for that
// partition.
func (n *emitter) storeIfNewer(c *timeline.PaxosCall, cell string, of timeline.PaxosUpdate, words string) {
	at, place := paxos.BallotTime(of.Ballot), paxosCell{c.To, cell, of.Key}
	if at < n.latestBallots[place] {
		return
	}
	n.latestBallots[place] = at
	if !n.b.HasCell(n.ids[c.To], 0, trace.Disk, cell, words) {
		n.b.SetCell(n.ids[c.To], 0, trace.Disk, cell, words)
	}
}

// unchanged stands in for the row data in a proposal that writes nothing. Cassandra makes such a proposal for a read,
// and for a write whose condition failed.
const unchanged = vocab.NoChange

// describe formats a proposal's values, row and ballot. Cassandra's Paxos v1 logs none of these, so its proposals are
// named after the coordinator, as in "node1's proposal".
func (n *emitter) describe(a timeline.PaxosUpdate, c *timeline.PaxosCall) string {
	if a.Key == "" {
		return n.name(c.From) + "'s proposal"
	}
	cells, place := a.Cells()
	return vocab.Proposal{Values: cells, Row: place, Ballot: n.ballots[a.Ballot]}.String()
}

// describeResponse says how a replica responded to a Paxos request, for example "refuses ballot 3".
func (n *emitter) describeResponse(c *timeline.PaxosCall) string {
	does, number := c.Phase.Words().Does, n.ballots[c.Change.Ballot]
	if c.Refused {
		does = "refuses"
	}
	if number == 0 {
		return does
	}
	return fmt.Sprintf("%s ballot %d", does, number)
}

func requestLabel(c *timeline.PaxosCall) string {
	if c.Change.Row != "" && c.Phase == timeline.PhasePropose {
		cells, _ := c.Change.Cells()
		return "propose " + cells
	}
	return c.Phase.Words().Ask
}

func responseLabel(c *timeline.PaxosCall) string {
	if c.Refused {
		return c.Phase.Words().No
	}
	return c.Phase.Words().Yes
}

// byLine maps each log statement about a Paxos request to that request.
func byLine(all []*timeline.PaxosCall) map[*text.Statement]*timeline.PaxosCall {
	of := map[*text.Statement]*timeline.PaxosCall{}
	for _, c := range all {
		for _, st := range []*text.Statement{c.Sent, c.Heard, c.Expired, c.Discarded} {
			if st != nil {
				of[st] = c
			}
		}
	}
	return of
}
