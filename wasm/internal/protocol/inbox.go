package protocol

// Inbox is what waits for a paused node that the learner can wake.
type Inbox struct {
	Node   string     `json:"node"`
	Rows   []InboxRow `json:"rows"`
	Blocks bool       `json:"blocks"` // a client waits for this node alone
	Ask    string     `json:"ask"`    // the command by which a client asks the node; empty while one waits, or if none can
}

// InboxRow is what one sender has for the node.
type InboxRow struct {
	Sender  string `json:"sender"`
	Text    string `json:"text"`
	Detail  string `json:"detail"`
	Request bool   `json:"request"`
}

// Race is things in the order in which they happened: what a node has read since it woke, or the two of a knob.
type Race struct {
	Title    string  `json:"title"`
	Racers   []Racer `json:"racers"`
	Sentence string  `json:"sentence"` // what came first, and by how much; empty while that is open
	Other    string  `json:"other"`    // the sender that the intent reorder puts first, empty for none
}

// Racer is a row of a Race.
type Racer struct {
	Text     string `json:"text"`
	When     string `json:"when"`
	Happened bool   `json:"happened"`
	Risky    bool   `json:"risky"` // things can go wrong if it comes first
}
