package protocol

// Target is what a menu or a click is about: a node, the link from it to a peer, a message, or with none of them the cluster.
type Target struct {
	Node    string `json:"node,omitempty"`
	Peer    string `json:"peer,omitempty"`
	Message int    `json:"message,omitempty"` // the number of its send event
	Text    string `json:"text,omitempty"`    // what a part of a diagram shows
	Shelf   bool   `json:"shelf,omitempty"`   // the disk or the memory of the node, which a menu would cover
}

// Action is an entry of a menu. Its command is the verb and, of each argument that has a value, prefix and value.
type Action struct {
	Verb        string     `json:"verb"`
	Label       string     `json:"label"`
	Help        string     `json:"help"`
	Submenu     string     `json:"submenu"`     // empty for the first level
	Unavailable string     `json:"unavailable"` // why, empty if it can be done
	Args        []Argument `json:"args"`
}

// Shortcut is an action that needs no form.
type Shortcut struct {
	Label       string `json:"label"`
	Verb        string `json:"verb"`
	Command     string `json:"command"`
	Help        string `json:"help"`        // empty where the label says it all
	Unavailable string `json:"unavailable"` // why, empty if it can be done
}

// Argument is part of a command.
type Argument struct {
	Label    string   `json:"label"` // empty if the target fixes the value
	Prefix   string   `json:"prefix"`
	Value    string   `json:"value"`
	Choices  []Choice `json:"choices"`
	Closed   bool     `json:"closed"` // no value but the choices is valid
	Optional bool     `json:"optional"`
}

// Choice is a value that is offered.
type Choice struct {
	Value string `json:"value"`
	Label string `json:"label"`
}

// Completion is what may follow on the command line.
type Completion struct {
	Usage   string   `json:"usage"`
	Choices []Choice `json:"choices"` // each value is a whole line
}
