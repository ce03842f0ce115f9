package protocol

// DiagramChoice is an entry of the Show menu.
type DiagramChoice struct {
	Label   string `json:"label"`
	Submenu string `json:"submenu"`
	Show    string `json:"show"` // the text to send with the intent "show" to select the diagram
}

// LegendEntry explains one symbol that is on screen.
type LegendEntry struct {
	Shape   string `json:"shape"`
	Meaning string `json:"meaning"`
	Sample  string `json:"sample"` // an <svg> element with the symbol
}

// LogEntry is an entry of a node's raft log. Committed and Applied say what that node knows, not what the cluster has
// done.
type LogEntry struct {
	Index     uint64 `json:"index"`
	Term      uint64 `json:"term"`
	Text      string `json:"text"` // empty in a trace from a file
	Committed bool   `json:"committed"`
	Applied   bool   `json:"applied"`
}
