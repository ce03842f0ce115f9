package protocol

import "tabletop/engine/trace"

// Message is a message that was sent.
type Message struct {
	ID     int               `json:"id"` // the number of its send event
	Type   string            `json:"type"`
	Label  string            `json:"label"` // the label that the picture gives the message
	From   string            `json:"from"`
	To     string            `json:"to"`
	Fields map[string]string `json:"fields"`
	Queued bool              `json:"queued"` // whether the message has arrived but has not been read yet
}

// Inspection is what the page's inspector shows about one event.
type Inspection struct {
	Event   Step     `json:"event"`
	Message *Message `json:"message"` // nil if the event sends none
	Fate    []Step   `json:"fate"`    // what became of the message
	Rules   []string `json:"rules"`   // short reasons why the event happened
	Chain   []Step   `json:"chain"`   // the events that led to this event, in order, ending with the event itself
}

// Step describes one event in an Inspection.
type Step struct {
	Event int        `json:"event"`
	AtUs  trace.Time `json:"at_us"`
	Text  string     `json:"text"`
	Rule  string     `json:"rule"`
}
