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

// paxos tells what a line says of a call. What must have come before it is told first, also where its stamp is not earlier: those of
// Cassandra have milliseconds.
func (n *emitter) paxos(f *timeline.Fact, c *timeline.PaxosCall) {
	switch f.Statement {
	case c.Sent:
		n.asks(f.At, c)
	case c.Discarded:
		n.asks(f.At, c)
		n.emit(f, trace.Event{Kind: trace.Drop, Cause: c.Call, Term: n.ballots[c.Change.Ballot], Peer: n.ids[c.From]}, requestLabel(c))
	case c.Expired:
		n.note(f, trace.Event{Cause: trace.NoEvent, Term: n.ballots[c.Change.Ballot], Peer: n.ids[c.To]})
	case c.Heard:
		e := trace.Event{Kind: trace.Receive, Term: n.ballots[c.Change.Ballot], Peer: n.ids[c.To]}
		if c.From == c.To { // it needs no message for that
			e.Kind, e.Cause = trace.Note, trace.NoEvent
			n.emit(f, e, n.agrees(c)+", as a replica itself")
			n.keeps(c)
			return
		}
		n.replies(f.At, c)
		e.Cause = c.Answer
		n.emit(f, e, responseLabel(c))
	}
}

// asks sends a call, once. Of one that nobody is known to have read or lost nothing tells where it was.
func (n *emitter) asks(at corrected.Time, c *timeline.PaxosCall) {
	if c.Call != trace.NoEvent || c.From == c.To {
		return
	}
	f := timeline.Fact{At: at, Node: c.From, Provenance: trace.Inferred, Ref: logfile.Ref{Log: -1, Line: 0}}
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

// replies has a replica read a call and answer it, once.
func (n *emitter) replies(at corrected.Time, c *timeline.PaxosCall) {
	if c.Answer != trace.NoEvent {
		return
	}
	n.asks(at, c)
	f := timeline.Fact{At: at, Node: c.To, Provenance: trace.Inferred, Ref: logfile.Ref{Log: -1, Line: 0}}
	e := trace.Event{Kind: trace.Receive, Cause: c.Call, Term: n.ballots[c.Change.Ballot], Peer: n.ids[c.From]}
	n.emit(&f, e, requestLabel(c))
	if state := n.b.Node(n.ids[c.To]); !state.Process.Known() {
		n.b.SetProcess(n.ids[c.To], trace.Running)
	}
	n.keeps(c)
	e.Kind = trace.Answer
	if c.Refused {
		e.Kind = trace.Refusal
	}
	c.Answer = n.emit(&f, e, responseLabel(c))
}

// keeps puts on a replica's disk what it has agreed to. A commit that comes with a call is taken in even if the call is refused.
func (n *emitter) keeps(c *timeline.PaxosCall) {
	for _, committed := range []timeline.PaxosUpdate{c.Had, c.Brings} {
		if committed.Row != "" && committed.Row != unchanged {
			n.keep(c, vocab.KeyCommitted, committed, n.describe(committed, c))
		}
	}
	number := n.ballots[c.Change.Ballot]
	switch {
	case c.Refused:
	case c.Phase == timeline.PhasePrepare && number > 0:
		n.keep(c, vocab.KeyPromised, c.Change, vocab.Promise{Ballot: number, Partition: c.Change.Key}.String())
	case c.Phase == timeline.PhasePropose:
		n.keep(c, vocab.KeyAccepted, c.Change, n.describe(c.Change, c))
	case c.Phase == timeline.PhaseCommit:
		n.keep(c, vocab.KeyCommitted, c.Change, n.describe(c.Change, c))
	}
}

// unanswered says that a call has failed, false if it was none of Paxos.
func (n *emitter) unanswered(f *timeline.Fact) (string, bool) {
	s, ok := timeline.PaxosStepOf(f.Statement)
	if !ok || s.Change.Ballot == "" {
		return "", false
	}
	words := fmt.Sprintf("no answer from %s to “%s”", n.name(f.Peer), s.Phase.Words().Ask)
	if number := n.ballots[s.Change.Ballot]; number > 0 {
		words += fmt.Sprintf(" of ballot %d", number)
	}
	return words + ": " + s.Change.Key, true // the reason stands in its place
}

// kept is what a replica has on its disk of a partition.
type kept struct {
	node      roster.NodeIndex
	cell, key string
}

// keep writes a cell, unless the replica has got something newer for that partition.
func (n *emitter) keep(c *timeline.PaxosCall, cell string, of timeline.PaxosUpdate, words string) {
	at, place := paxos.BallotTime(of.Ballot), kept{c.To, cell, of.Key}
	if at < n.kept[place] {
		return
	}
	n.kept[place] = at
	if !n.b.HasCell(n.ids[c.To], 0, trace.Disk, cell, words) {
		n.b.SetCell(n.ids[c.To], 0, trace.Disk, cell, words)
	}
}

// unchanged is the row of a proposal that changes nothing: of a write that was refused, or of a read.
const unchanged = vocab.NoChange

// describe says what was agreed upon, and in brackets where and with which ballot. The first version of Paxos logs none of that.
func (n *emitter) describe(a timeline.PaxosUpdate, c *timeline.PaxosCall) string {
	if a.Key == "" {
		return n.name(c.From) + "'s proposal"
	}
	cells, place := a.Cells()
	return vocab.Proposal{Values: cells, Row: place, Ballot: n.ballots[a.Ballot]}.String()
}

// agrees says what a replica does that was asked.
func (n *emitter) agrees(c *timeline.PaxosCall) string {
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

// byLine leads from lines to the calls that they are about.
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
