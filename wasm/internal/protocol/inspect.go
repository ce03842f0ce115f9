package protocol

import "tabletop/engine/trace"

// Message is a message that was sent.
type Message struct {
	ID     int               `json:"id"` // the number of its send event
	Type   string            `json:"type"`
	Label  string            `json:"label"` // as on the stage
	From   string            `json:"from"`
	To     string            `json:"to"`
	Fields map[string]string `json:"fields"`
	Queued bool              `json:"queued"` // it has arrived and is not read yet
}

// Inspection is what the page tells of one event.
type Inspection struct {
	Event   Step     `json:"event"`
	Message *Message `json:"message"` // nil if the event sends none
	Fate    []Step   `json:"fate"`    // what became of the message
	Rules   []string `json:"rules"`   // why it happened, in short
	Chain   []Step   `json:"chain"`   // what led to it, in order, the event last
}

// Step is an event in words.
type Step struct {
	Event int        `json:"event"`
	AtUs  trace.Time `json:"at_us"`
	Text  string     `json:"text"`
	Rule  string     `json:"rule"`
}
