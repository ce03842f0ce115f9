// Package payload chooses the label of a message in flight, such as a log entry, a vote or a value.
package payload

import (
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/parts/canvas"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/parts/part"
	"tabletop/render/view/internal/pictures/shared/depict"
)

// Payload is the label of a message. Its tone is Plain unless it carries data that has a colour.
type Payload struct {
	part.Message
	// Slot is the part of the receiver's drawn state, such as a position in its log, into which the label moves when
	// the message arrives. It is zero if the message changes nothing that is drawn.
	Slot canvas.Slot
	// Narrow has the lines to draw if there is no room for those of the message. It is nil if there is no narrower form.
	Narrow []part.Value
}

// Content is what a message's label shows. That is a log entry, a written value, or text that may be followed by a
// Paxos value.
type Content struct {
	Words   string
	Entry   *query.Entry
	written *query.Value
	value   string
	values  []string // the keys and values of a snapshot
	slot    canvas.Slot
}

// Payload returns the label for the content. Words wider than room are wrapped.
func (c Content) Payload(room float32) Payload {
	label := part.Message{Lines: part.Words(c.Words, room)}
	switch {
	case c.Entry != nil:
		entry := depict.Entry(*c.Entry)
		entry.Words = paint.Clip(entry.Words, 24)
		label = part.Message{Lines: []part.Value{entry}, Tone: entry.Tone}
	case c.written != nil:
		label = part.Message{Lines: part.Words(paint.Clip(c.written.String(), depict.LongestValue), room)}
		label.Tone = part.OfValue(c.written.Text)
	case c.values != nil:
		const mostValues = 3
		for _, value := range c.values[:min(len(c.values), mostValues)] {
			label.Lines = append(label.Lines, part.Value{Words: paint.Clip(value, depict.LongestValue)})
		}
		if len(c.values) > mostValues {
			label.Lines[len(label.Lines)-1].Words = "and " + trace.Counted(len(c.values)-mostValues+1, "more key")
		}
		label.Tone = part.Accent
		values := label.Lines[len(label.Lines)-min(len(c.values), mostValues):]
		return Payload{Message: label, Slot: c.slot, Narrow: append([]part.Value{{Words: vocab.Snapshot.String()}}, values...)}
	case c.value != "":
		value := depict.Proposed(c.value)
		label = part.Message{Lines: part.Words(c.Words+" "+value.Words, room), Tone: value.Tone}
	}
	return Payload{Message: label, Slot: c.slot}
}

const promiseWithValue = "promise; I accepted"

// message has everything needed to choose the label of one message.
type message struct {
	*canvas.Board
	trace       *trace.Trace
	send        trace.EventID
	event       *trace.Event
	text        string
	valuesAlone bool
}

// Of returns the content of a message's label. ValuesAlone is true if the picture shows the members' values without
// their logs.
func Of(b *canvas.Board, send trace.EventID, valuesAlone bool) Content {
	t := b.Trace()
	e := &t.Events[send]
	text := vocab.WithoutVerb(t.Text(e.Text))
	return message{Board: b, trace: t, send: send, event: e, text: text, valuesAlone: valuesAlone}.content()
}

func (v message) content() Content {
	e, request := v.event, &v.trace.Events[vocab.RequestOf(v.trace, v.send)]
	out, kind := Content{Words: PlainLabel(v.WithTabletNames(v.text))}, vocab.KindOf(v.trace, request)
	// Only raft groups have votes and appends, so ignore other messages with similar names.
	if request.Group == 0 && !kind.IsReport() {
		kind = vocab.OtherMessage
	}
	switch catalog := vocab.TraitsOf(v.trace).Catalog; {
	case v.Diagram == query.ElectionDiagram && e.Term != 0 && (kind == vocab.Append || request.Kind == trace.Heartbeat):
		return Content{Words: v.withTerm(v.heartbeatWords())}
	case e.Kind == trace.Refusal:
		out.Words = "✗ " + out.Words
	case e.Kind == trace.Answer && kind == vocab.Append:
		out.Words = "✓ stored"
	case e.Kind == trace.Answer && (kind == vocab.Vote || kind == vocab.PreVote):
		out.Words = "✓ " + kind.String()
	case kind == vocab.Vote || kind == vocab.PreVote:
		out.Words = kind.String() + "?"
	case e.Kind == trace.Answer && kind == vocab.Snapshot:
		out.Words = "✓ restored"
	case kind == vocab.Snapshot:
		content, _ := vocab.AnnotationOf[vocab.SnapshotContent](v.trace, v.send)
		out.values, out.slot = content.Values, canvas.Slot{Node: e.Peer, Kind: canvas.ValueSlot}
	case kind == vocab.Append:
		log := v.LogAt(max(v.send, min(v.Event(), v.trace.At(e.At))), e.Node, e.Group)
		if entries := log.Entries(e.Index); len(entries) > 0 && entries[0].Index == e.Index {
			out.Entry, out.slot = &entries[0], canvas.Slot{Node: e.Peer, Kind: canvas.EntrySlot, Index: e.Index}
			if v.valuesAlone {
				return v.written(entries, out)
			}
		}
	case v.Diagram == query.ValuesDiagram && vocab.ChecksRead(v.trace.Text(request.Text)):
		out.Words = "anything newer?"
		if e.Kind == trace.Answer {
			out.Words = "✓ checked"
		}
	case e.Kind == trace.Heartbeat:
		out.Words = "heartbeat"
	case catalog && e.Kind == trace.Answer && v.trace.Text(request.Text) == vocab.IdentityLabel:
		out.Words = "my uuid: " + out.Words
	case e.Kind == trace.Answer && v.trace.Node(e.Peer).Kind == trace.Client && v.pollsAfter():
		out.Words = "begun, not yet done"
	case e.Kind == trace.Answer && v.trace.Node(e.Peer).Kind == trace.Client && v.readKey() != "":
		read := query.Value{Key: v.readKey(), Text: v.text}
		out.Words = read.String()
		if v.Diagram == query.ValuesDiagram {
			out.written = &read
		}
	case v.HasRing():
		return v.paxos()
	}
	if v.Diagram == query.ElectionDiagram && kind == vocab.Vote {
		out.Words = v.withTerm(out.Words)
	}
	out.Words = paint.Clip(out.Words, 30)
	return out
}

// heartbeatWords returns the label of a leader's message, or of its answer, in the election diagram. That diagram shows
// no logs, so an append is labelled as a heartbeat.
func (v message) heartbeatWords() string {
	switch v.event.Kind {
	case trace.Answer:
		return "ok"
	case trace.Refusal:
		return "✗ refused"
	}
	return "heartbeat"
}

func (v message) withTerm(words string) string {
	return words + " (" + paint.TermWords(uint64(v.event.Term)) + ")"
}

var plainWords = map[string]string{
	vocab.ResultNotFound:       "not found",
	vocab.ResultAlreadyPresent: "exists already",
	vocab.ResultTooFewServers:  "too few servers",
	vocab.HandshakeLabel:       "connect",
}

// PlainLabel replaces the technical name of an operation, result or error by plain words.
func PlainLabel(text string) string {
	if words, known := plainWords[text]; known {
		return words
	}
	if words, known := paint.MemberRefusals[text]; known {
		return words
	}
	switch refusal := label.ParseRefusal(text); refusal.Reason {
	case label.NoConnection:
		return "no connection"
	case label.ErrorCode:
		return strings.ToLower(strings.ReplaceAll(refusal.Text, "_", " "))
	}
	return paint.Asked(label.ParseOperation(text))
}

// written adapts the label of a raft append to a picture that shows the members' values but not their logs. If the
// entry writes a value, the label moves into the receiver's values on arrival. In the values diagram, which hides
// terms, the label shows only the written value or the entry's name.
func (v message) written(entries []query.Entry, entry Content) Content {
	value, writes := query.WrittenValue(entries[0])
	entry.slot = (canvas.Slot{})
	if writes {
		entry.slot = canvas.Slot{Node: v.event.Peer, Kind: canvas.ValueSlot}
	}
	if v.Diagram != query.ValuesDiagram {
		return entry
	}
	if writes {
		return Content{written: &value, slot: entry.slot}
	}
	return Content{Words: paint.Clip(entries[0].Name, 30)}
}

// readKey returns the key that a client read, if this message answers that read with a value. Otherwise it returns "".
func (v message) readKey() string {
	request := vocab.RequestOf(v.trace, v.send)
	// The answer was delayed, so find the request among the event's recorded causes.
	if causes := v.trace.Reason(v.send).Causes; request == v.send && len(causes) > 0 {
		request = query.MessageOf(v.trace, causes[0])
	}
	hasNoValue := v.text == vocab.ResultNotFound || v.text == vocab.ResultTimedOut || v.text == vocab.ResultUnavailable
	if request == trace.NoEvent || hasNoValue {
		return ""
	}
	o := label.OperationOf(v.trace, request)
	if !slices.ContainsFunc(vocab.TraitsOf(v.trace).Operations, func(m trace.OperationModel) bool {
		return m.Verb == string(o.Verb) && m.Effect == trace.Reads && !slices.Contains(m.Refusals, v.text)
	}) {
		return ""
	}
	return o.Object
}

// pollsAfter reports whether the client reacts to this answer by polling for completion. If so, the answer means only
// that the change has begun.
func (v message) pollsAfter() bool {
	const reach = 200
	events, answer := v.trace.Events, v.send
	if vocab.RoutineOf(v.trace, answer) != vocab.NotRoutine {
		return false
	}
	for id := answer + 1; id < min(trace.EventID(len(events)), answer+reach); id++ {
		if e := &events[id]; e.Kind == trace.Request && e.Cause >= 0 && events[e.Cause].Cause == answer {
			return vocab.RoutineOf(v.trace, id) == vocab.Polling
		}
	}
	return false
}

func (v message) paxos() (out Content) {
	e := v.event
	step, value := vocab.CarriedValue(v.text)
	out.Words, out.value = paint.Clip(step, 24), value
	// A refused conditional write reports the value that an earlier write stored. The label reads "refused: already",
	// followed by that value.
	if _, refused := vocab.ParseNotApplied(v.text); refused && value != "" {
		out.Words = "refused: already"
	}
	out.Words = strings.Replace(out.Words, vocab.ResultNoRow, "not found", 1)
	_, accepted, _ := query.Acceptor(v.trace, v.Node(e.Node), "")
	acceptedEarlier := accepted.Source != trace.NoEvent && accepted.Source < v.send
	switch {
	case step == vocab.ProposeLabel:
		out.slot = canvas.Slot{Node: e.Peer, Kind: canvas.AcceptedSlot}
	case step == vocab.CommitLabel:
		out.slot = canvas.Slot{Node: e.Peer, Kind: canvas.RowSlot}
	case step == vocab.PrepareLabel && e.Term != 0:
		out.Words += " ballot " + strconv.Itoa(int(e.Term))
	case step == vocab.PromiseLabel && acceptedEarlier && accepted.Value != vocab.NoChange:
		out.Words, out.value = promiseWithValue, accepted.Value
	}
	out.value = v.Names.Value(out.value)
	return out
}
