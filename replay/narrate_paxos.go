package replay

import (
	"fmt"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/replay/text"
)

// paxos tells what a line says of a call. What must have come before it is told first, also where its stamp is not earlier: those of
// Cassandra have milliseconds.
func (n *narrator) paxos(f *fact, c *paxosCall) {
	switch f.st {
	case c.sent:
		n.asks(f.at, c)
	case c.discarded:
		n.asks(f.at, c)
		n.emit(f, trace.Event{Kind: trace.Drop, Cause: c.call, Term: n.ballots[c.change.ballot], Peer: n.ids[c.from]}, c.words())
	case c.expired:
		n.note(f, trace.Event{Cause: trace.NoEvent, Term: n.ballots[c.change.ballot], Peer: n.ids[c.to]})
	case c.heard:
		e := trace.Event{Kind: trace.Receive, Term: n.ballots[c.change.ballot], Peer: n.ids[c.to]}
		if c.from == c.to { // it needs no message for that
			e.Kind, e.Cause = trace.Note, trace.NoEvent
			n.emit(f, e, n.agrees(c)+", as a replica itself")
			n.keeps(c)
			return
		}
		n.replies(f.at, c)
		e.Cause = c.answer
		n.emit(f, e, c.answers())
	}
}

// asks sends a call, once. Of one that nobody is known to have read or lost nothing tells where it was.
func (n *narrator) asks(at int64, c *paxosCall) {
	if c.call != trace.NoEvent || c.from == c.to {
		return
	}
	f := fact{at: at, node: c.from, prov: trace.Inferred, ref: ref{-1, 0}}
	if c.sent != nil {
		f.prov, f.ref = trace.Logged, c.line
	}
	e := trace.Event{Kind: trace.Request, Cause: trace.NoEvent, Term: n.ballots[c.change.ballot], Peer: n.ids[c.to]}
	words := c.words()
	if c.heard == nil && c.discarded == nil {
		e.Kind, words = trace.Note, "asks "+n.name(c.to)+" to "+words
	}
	c.call = n.emit(&f, e, words)
}

// replies has a replica read a call and answer it, once.
func (n *narrator) replies(at int64, c *paxosCall) {
	if c.answer != trace.NoEvent {
		return
	}
	n.asks(at, c)
	f := fact{at: at, node: c.to, prov: trace.Inferred, ref: ref{-1, 0}}
	e := trace.Event{Kind: trace.Receive, Cause: c.call, Term: n.ballots[c.change.ballot], Peer: n.ids[c.from]}
	n.emit(&f, e, c.words())
	if state := n.b.Node(n.ids[c.to]); !state.Process.Known() {
		n.b.SetProcess(n.ids[c.to], trace.Running)
	}
	n.keeps(c)
	e.Kind = trace.Answer
	if c.refused {
		e.Kind = trace.Refusal
	}
	c.answer = n.emit(&f, e, c.answers())
}

// keeps puts on a replica's disk what it has agreed to. A commit that comes with a call is taken in even if the call is refused.
func (n *narrator) keeps(c *paxosCall) {
	for _, committed := range []paxosUpdate{c.had, c.brings} {
		if committed.row != "" && committed.row != unchanged {
			n.keep(c, vocab.KeyCommitted, committed, n.describe(committed, c))
		}
	}
	number := n.ballots[c.change.ballot]
	switch {
	case c.refused:
	case c.phase == phasePrepare && number > 0:
		n.keep(c, vocab.KeyPromised, c.change, vocab.Promise{Ballot: number, Partition: c.change.key}.String())
	case c.phase == phasePropose:
		n.keep(c, vocab.KeyAccepted, c.change, n.describe(c.change, c))
	case c.phase == phaseCommit:
		n.keep(c, vocab.KeyCommitted, c.change, n.describe(c.change, c))
	}
}

// unanswered says that a call has failed, false if it was none of Paxos.
func (n *narrator) unanswered(f *fact) (string, bool) {
	s, ok := paxosStepOf(f.st)
	if !ok || s.change.ballot == "" {
		return "", false
	}
	words := fmt.Sprintf("no answer from %s to “%s”", n.name(f.peer), s.phase.words().ask)
	if number := n.ballots[s.change.ballot]; number > 0 {
		words += fmt.Sprintf(" of ballot %d", number)
	}
	return words + ": " + s.change.key, true // the reason stands in its place
}

// kept is what a replica has on its disk of a partition.
type kept struct {
	node      int
	cell, key string
}

// keep writes a cell, unless the replica has got something newer for that partition.
func (n *narrator) keep(c *paxosCall, cell string, of paxosUpdate, words string) {
	at, place := ballotTime(of.ballot), kept{c.to, cell, of.key}
	if at < n.kept[place] {
		return
	}
	n.kept[place] = at
	if !n.b.HasCell(n.ids[c.to], 0, trace.Disk, cell, words) {
		n.b.SetCell(n.ids[c.to], 0, trace.Disk, cell, words)
	}
}

// unchanged is the row of a proposal that changes nothing: of a write that was refused, or of a read.
const unchanged = vocab.NoChange

// describe says what was agreed upon, and in brackets where and with which ballot. The first version of Paxos logs none of that.
func (n *narrator) describe(a paxosUpdate, c *paxosCall) string {
	if a.key == "" {
		return n.name(c.from) + "'s proposal"
	}
	cells, place := a.cells()
	return vocab.Proposal{Values: cells, Row: place, Ballot: n.ballots[a.ballot]}.String()
}

// cells returns the new values of the first row, and which row that is.
func (a paxosUpdate) cells() (cells, place string) {
	if row, cells, ok := strings.Cut(a.row, " | "); ok {
		return cells, a.key + " " + row
	}
	return a.row, a.key
}

// agrees says what a replica does that was asked.
func (n *narrator) agrees(c *paxosCall) string {
	does, number := c.phase.words().does, n.ballots[c.change.ballot]
	if c.refused {
		does = "refuses"
	}
	if number == 0 {
		return does
	}
	return fmt.Sprintf("%s ballot %d", does, number)
}

func (c *paxosCall) words() string {
	if c.change.row != "" && c.phase == phasePropose {
		cells, _ := c.change.cells()
		return "propose " + cells
	}
	return c.phase.words().ask
}

func (c *paxosCall) answers() string {
	if c.refused {
		return c.phase.words().no
	}
	return c.phase.words().yes
}

// ballotTime returns the time in a ballot, a UUID, which orders ballots: 0 if it has none.
func ballotTime(id string) uint64 {
	if len(id) != len("42b48cf2-e571-11f1-4a65-16fb18f2aabb") {
		return 0
	}
	t, _ := strconv.ParseUint(id[15:18]+id[9:13]+id[:8], 16, 64)
	return t
}

// byLine leads from lines to the calls that they are about.
func byLine(all []*paxosCall) map[*text.Statement]*paxosCall {
	of := map[*text.Statement]*paxosCall{}
	for _, c := range all {
		for _, st := range []*text.Statement{c.sent, c.heard, c.expired, c.discarded} {
			if st != nil {
				of[st] = c
			}
		}
	}
	return of
}
