package trace

import "fmt"

// Attribute is one field of a message, for people to read.
type Attribute struct{ Name, Value string }

// Message holds the details that a simulation records about a message, in addition to its send event.
type Message struct {
	Type       string // Type is the message's name in the protocol, such as MsgVoteResp.
	Attributes []Attribute
	Due        Time // Due is when the message reaches the receiver's socket, unless it is lost or held back.
	// Content is the data that the picture draws inside the message, or nil. Package vocab defines its types.
	Content any `json:"-"`
}

// Reason says why an event happened. The code that made the decision records it.
type Reason struct {
	Rule   string    // Rule states the rule that applied, with the actual values of this run.
	Causes []EventID // Causes are further causes, in addition to the event's own Cause.
}

// details holds the data of a trace that is neither hashed nor saved to a file. A trace shares it with its builder.
type details struct {
	messages map[EventID]func() Message // messages holds functions, because few messages are ever inspected.
	reasons  map[EventID]Reason
	threads  map[EventID]string
}

// KeepDetails makes the builder record message fields, reasons, threads and annotations from now on.
func (b *Builder) KeepDetails() {
	b.trace.details = details{messages: map[EventID]func() Message{}, reasons: map[EventID]Reason{}}
	b.trace.details.threads = map[EventID]string{}
}

// Detailed reports whether details are kept, so that a producer can skip preparing them.
func (b *Builder) Detailed() bool { return b.trace.details.reasons != nil }

// Describe records how to get the fields of a sent message.
func (b *Builder) Describe(send EventID, describe func() Message) {
	if b.Detailed() {
		b.trace.details.messages[send] = describe
	}
}

// Explain records the rule that led to an event. For a Receive, the rule says what the receiver decided.
func (b *Builder) Explain(e EventID, causes []EventID, format string, args ...any) {
	if b.Detailed() && e != NoEvent {
		b.trace.details.reasons[e] = Reason{Rule: fmt.Sprintf(format, args...), Causes: causes}
	}
}

// Message returns the details of a sent message. It returns false if the trace has none.
func (t *Trace) Message(send EventID) (Message, bool) {
	if describe := t.details.messages[send]; describe != nil {
		return describe(), true
	}
	return Message{}, false
}

// Reason returns why an event happened, or the zero value if no reason was recorded.
func (t *Trace) Reason(e EventID) Reason { return t.details.reasons[e] }

// RanOn records that the events from first up to the latest one happened on the named thread of their node.
func (b *Builder) RanOn(thread string, first EventID) {
	for e := first; b.Detailed() && int(e) < b.Len(); e++ {
		b.trace.details.threads[e] = thread
	}
}

// Thread returns the name of the thread on which an event happened. It is empty if the system does not name its threads.
func (t *Trace) Thread(e EventID) string { return t.details.threads[e] }
