package protocol

// Target is what a menu or a click refers to: a node, the link from a node to a peer, or a message. The zero value
// means the whole cluster.
type Target struct {
	Node    string `json:"node,omitempty"`
	Peer    string `json:"peer,omitempty"`
	Message int    `json:"message,omitempty"` // the number of its send event
	Racer   int    `json:"racer,omitempty"`   // the number of a racer that the learner may let go first, 1 or 2
	Text    string `json:"text,omitempty"`    // a description of the part of a diagram that was clicked
	Shelf   bool   `json:"shelf,omitempty"`   // whether the click hit the node's disk or memory, which a menu would cover
}

// Action is an entry of a menu. Its command is the verb, followed by the prefix and value of each argument that has a
// value.
type Action struct {
	Verb        string     `json:"verb"`
	Label       string     `json:"label"`
	Help        string     `json:"help"`
	Submenu     string     `json:"submenu"`     // empty for the first level
	Unavailable string     `json:"unavailable"` // why the action cannot be done now; empty if it can
	Args        []Argument `json:"args"`
}

// Shortcut is an action whose arguments are all chosen, so that one click carries it out.
type Shortcut struct {
	Label       string `json:"label"`
	Verb        string `json:"verb"`
	Command     string `json:"command"`
	Help        string `json:"help"`        // empty if the label needs no explanation
	Unavailable string `json:"unavailable"` // why the action cannot be done now; empty if it can
}

// Argument is part of a command.
type Argument struct {
	Label    string   `json:"label"` // empty if the target fixes the value
	Prefix   string   `json:"prefix"`
	Value    string   `json:"value"`
	Choices  []Choice `json:"choices"`
	Closed   bool     `json:"closed"` // whether only the values in Choices are valid
	Optional bool     `json:"optional"`
}

// Choice is a value that a menu or a completion offers.
type Choice struct {
	Value string `json:"value"`
	Label string `json:"label"`
}

// Completion lists the ways to continue a partly typed command.
type Completion struct {
	Usage   string   `json:"usage"`
	Choices []Choice `json:"choices"` // each value is a whole line
}
