package condition

import (
	"iter"
	"maps"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
)

// Request describes the script's latest command. Conditions about answers refer to the operations that this command
// began.
type Request struct {
	From    trace.EventID // the first event of the command
	Repeats bool          // the command retries by itself until it gets OK
	Readers int           // how many clients open a table, one after the other
	// Workload is true if a client keeps sending requests by itself. Then any answer after the command counts.
	Workload bool
}

// operation is a client's request and, once it has ended, its result.
type operation struct {
	text   string
	client trace.NodeID
	number uint64 // the client's sequence number for the operation
	invoke trace.EventID
	end    trace.EventID // NoEvent until the operation has ended
	result string
	server trace.NodeID

	isWorkloadWrite bool
}

func (j *Judge) noteCall(e *trace.Event, id trace.EventID) {
	op := operation{text: j.Run.Text(e.Text), client: e.Node, number: e.Index, invoke: id, end: trace.NoEvent}
	op.isWorkloadWrite = e.Tablet() != 0
	j.operations = append(j.operations, op)
}

// noteAnswer records the result of the operation that a Return event ends. It finds that operation as
// [trace.Operations] does: by the event's cause, or else by the client's sequence number.
func (j *Judge) noteAnswer(e *trace.Event, id trace.EventID) {
	op := j.latest(func(op *operation) bool { return op.invoke == e.Cause })
	if op == nil {
		op = j.latest(func(op *operation) bool { return op.client == e.Node && op.number == e.Index })
	}
	if op != nil && op.end == trace.NoEvent {
		op.end, op.result, op.server = id, j.Run.Text(e.Text), e.Peer
		j.ended = append(j.ended, *op)
	}
	// The checker ignores the rows that a workload writes, so those answers need not trigger another check.
	if op == nil || !op.isWorkloadWrite {
		j.answers.count, j.answers.last = j.answers.count+1, id
	}
}

func (j *Judge) latest(fits func(*operation) bool) *operation {
	for i := len(j.operations) - 1; i >= 0; i-- {
		if fits(&j.operations[i]) {
			return &j.operations[i]
		}
	}
	return nil
}

// isNode reports whether a name resolves to the given node. The empty name matches any node.
func (j *Judge) isNode(node trace.NodeID, name string) bool {
	if name == "" {
		return true
	}
	named, err := j.Run.Resolve(name)
	return err == nil && named == node
}

func (j *Judge) matchesCall(c *Condition, op *operation) bool {
	return begins(op.text, c.Text) && j.isNode(op.client, c.Peer)
}

func (j *Judge) endedAsWanted(c *Condition, op *operation) bool {
	return op.end != trace.NoEvent && (c.Want == "" || Matches(c.Want, op.result)) && j.isNode(op.server, c.Node)
}

// FitsAnswer reports whether an operation and its result match the condition. A condition that names no operation
// matches every operation.
func (c *Condition) FitsAnswer(o trace.Operation) bool {
	return c.Text == "" || begins(o.Op, c.Text) && (c.Want == "" || Matches(c.Want, o.Result))
}

// requested yields, newest first, the operations that a condition about answers looks at. Those are the matching
// operations that the script's latest command began or, if there are none, the latest earlier match. If the condition
// has a mark or a workload is running, they come from eachRecent instead.
func (j *Judge) requested(c *Condition) iter.Seq[*operation] {
	j.scan()
	return func(yield func(*operation) bool) {
		if j.countsAnyAnswer(c) {
			j.eachRecent(c, yield)
			return
		}
		first := true
		for i := len(j.operations) - 1; i >= 0; i-- {
			op := &j.operations[i]
			if !first && op.invoke < j.Request.From {
				return
			}
			if !j.matchesCall(c, op) {
				continue
			}
			first = false
			if !yield(op) {
				return
			}
		}
	}
}

// wanted returns an operation that has the answer that the condition asks for, or nil if there is none. It considers
// the same operations as the method requested.
func (j *Judge) wanted(c *Condition) *operation {
	if j.countsAnyAnswer(c) {
		return j.firstRecent(c)
	}
	for op := range j.requested(c) {
		if j.endedAsWanted(c, op) {
			return op
		}
	}
	return nil
}

func (j *Judge) isAnswered(c *Condition) bool { return j.wanted(c) != nil }

// mayBeAnswered reports whether another answer to the last request is still to come.
func (j *Judge) mayBeAnswered(c *Condition) bool {
	if j.Request.Workload {
		return true
	}
	begun, gotOK := 0, false
	for op := range j.requested(c) {
		if op.end == trace.NoEvent {
			return true
		}
		begun++
		gotOK = gotOK || op.result == "OK"
	}
	expected := 1
	if strings.HasPrefix(c.Text, "open ") {
		expected = max(1, j.Request.Readers)
	}
	return begun < expected || j.Request.Repeats && !gotOK
}

func (j *Judge) wasAnsweredSince(c *Condition, since trace.EventID) bool {
	j.scan()
	fits := func(op *operation) bool { return op.end > since && j.matchesCall(c, op) && j.endedAsWanted(c, op) }
	return j.latest(fits) != nil
}

// answerBy returns the event in which the client received the answer. If the server's role has changed since it
// answered, answerBy returns the event that sent the answer instead, because the caption describes what the server
// believed then.
func (j *Judge) answerBy(c *Condition) trace.EventID {
	op := j.wanted(c)
	if op == nil {
		return j.processBy(c)
	}
	if op.server == 0 || j.Outline {
		return op.end
	}
	sent := j.sentBy(op)
	// g is nil for a tablet server, which has no role in the main group.
	if g := j.Run.Node(op.server).In(j.Run.Group()); g != nil && g.Role.Source >= sent {
		return sent
	}
	return op.end
}

// sentBy returns the last event in which the server sent a message to the client before the operation ended.
func (j *Judge) sentBy(op *operation) trace.EventID {
	events := j.Run.Events()
	for i := op.end - 1; i > op.invoke; i-- {
		if e := &events[i]; e.Kind.IsSend() && e.Node == op.server && e.Peer == events[op.end].Node {
			return i
		}
	}
	return op.end
}

func (j *Judge) insteadOfAnswer(c *Condition) string {
	unwanted := j.wanted(c) // unwanted is nil unless the condition begins with "not".
	for op := range j.requested(c) {
		switch {
		case unwanted != nil && op.invoke != unwanted.invoke:
			continue
		case op.end == trace.NoEvent:
			return c.Text + " has no answer yet"
		case op.server == 0:
			return c.Text + " ended without an answer: " + op.result
		}
		return j.name(op.server) + " answered " + c.Text + ": " + op.result
	}
	if j.countsAnyAnswer(c) {
		return c.Text + " got no answer in that time"
	}
	return c.Text + " was never asked"
}

// answerCheck caches the checker's latest verdict. The checker reads the whole history, so it runs again only after a
// new answer.
type answerCheck struct {
	history        check.Answers
	count, checked int
	last           trace.EventID // the latest answer
	wrong          bool
	wrongAt        trace.EventID // the latest answer at the time when the checker first found a contradiction
}

// HasOperations reports whether any client has asked anything.
func (j *Judge) HasOperations() bool {
	j.scan()
	return len(j.operations) > 0
}

// traceSoFar returns the trace up to the current event. A recording's full trace also has the later events.
func (j *Judge) traceSoFar() *trace.Trace {
	t := *j.Run.Trace()
	t.Events = j.Run.Events()
	return &t
}

// HasWrongAnswer reports whether two answers so far contradict each other.
func (j *Judge) HasWrongAnswer() bool {
	j.scan()
	if a := &j.answers; !a.wrong && a.checked < a.count {
		a.wrong = a.history.Contradict(j.traceSoFar())
		a.checked, a.wrongAt = a.count, a.last
	}
	return j.answers.wrong
}

// firstWrongAnswer returns the event in which a client first got a wrong answer. If the checker blames no single
// answer, it returns the answer that revealed the contradiction.
func (j *Judge) firstWrongAnswer(*Condition) trace.EventID {
	t := j.Run.Trace()
	blamed := slices.Collect(maps.Keys(check.Illegal(t, check.Findings(t))))
	return slices.Min(append(blamed, j.answers.wrongAt))
}

func (j *Judge) insteadOfWrongAnswer(c *Condition) string {
	if c.Not {
		return "an answer was wrong"
	}
	return "no answer was wrong"
}
