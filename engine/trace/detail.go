package trace

import "fmt"

// Attribute is one field of a message, for people to read.
type Attribute struct{ Name, Value string }

// Message is what a simulation knows of a message beyond its send event.
type Message struct {
	Type       string // its name in the protocol, such as MsgVoteResp
	Attributes []Attribute
	Due        Time // when it reaches the receiver's socket, unless it is lost or held
	// Content is what the stage draws in the message, nil for nothing. Package vocab has its types.
	Content any `json:"-"`
}

// Reason says why an event happened. It is recorded where the decision was made.
type Reason struct {
	Rule   string    // with the values of this run
	Causes []EventID // beside the event's own Cause
}

// details are outside the hash and the file form. A trace shares them with its builder.
type details struct {
	messages map[EventID]func() Message // lazy: few messages are ever inspected
	reasons  map[EventID]Reason
	threads  map[EventID]string
}

// KeepDetails has the builder keep message fields and reasons from now on.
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

// Explain records the rule behind an event. That of a Receive says what its reader decided.
func (b *Builder) Explain(e EventID, causes []EventID, format string, args ...any) {
	if b.Detailed() && e != NoEvent {
		b.trace.details.reasons[e] = Reason{Rule: fmt.Sprintf(format, args...), Causes: causes}
	}
}

// Message returns the details of a sent message, false if the trace has none.
func (t *Trace) Message(send EventID) (Message, bool) {
	if describe := t.details.messages[send]; describe != nil {
		return describe(), true
	}
	return Message{}, false
}

// Reason returns why an event happened, the zero value if that is not recorded.
func (t *Trace) Reason(e EventID) Reason { return t.details.reasons[e] }

// RanOn records that the events from first up to the latest one happened on a thread of their node.
func (b *Builder) RanOn(thread string, first EventID) {
	for e := first; b.Detailed() && int(e) < b.Len(); e++ {
		b.trace.details.threads[e] = thread
	}
}

// Thread returns the name of the thread on which an event happened. It is empty if the system does not name its threads.
func (t *Trace) Thread(e EventID) string { return t.details.threads[e] }
