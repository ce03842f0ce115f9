// Package workerproto declares the messages between the page and the worker that are about logs and searches. It stands apart from package protocol
// so that the worker does not link the session's types.
package workerproto

import (
	"tabletop/engine/trace"
	"tabletop/replay/report"
)

// Imported is the answer to an open, beside the trace.
type Imported struct {
	Report Report `json:"report"` // for the side panel
	Logs   Logs   `json:"logs"`   // for the session, which has no time to parse a whole report
}

// Request is what the page asks for.
type Request struct {
	Type    string       `json:"type"`
	Scene   string       `json:"scene"`
	Year    int          `json:"year"`
	Raw     bool         `json:"raw_clocks"`
	AtUS    int64        `json:"at_us"` // since the origin of the trace shown
	Before  int          `json:"before"`
	After   int          `json:"after"`
	Match   string       `json:"match"`
	Node    string       `json:"node"`
	Cluster int          `json:"cluster"`
	Refs    []report.Ref `json:"refs"`
}

// Report is the report, and in words what the terminal tells as well.
type Report struct {
	report.Report
	Accidents []report.Accident `json:"accidents"`
	Headlines []report.Headline `json:"headlines"`
	Places    map[string]string `json:"places"`
}

// Line is a log line.
type Line struct {
	File string `json:"file"`
	Line int    `json:"line"`
	AtUS int64  `json:"at_us"` // since the origin asked for
	Node string `json:"node"`
	Text string `json:"text"`
	// Copies are its other places, in files of the same node.
	Copies []report.Ref `json:"copies,omitempty"`
}

// Logs are what the worker made of log files, beside their trace.
type Logs struct {
	Name         string             `json:"name"`  // of the files, for who looks at them
	Files        []report.File      `json:"files"` // of each its path, its dialect and its nodes
	Findings     []report.Finding   `json:"findings"`
	Incidents    []report.Incident  `json:"incidents"`
	Nodes        []report.Node      `json:"nodes"`
	States       []report.States    `json:"states"`
	AtEnd        []report.EndState  `json:"at_end"`
	GraveLines   []report.GraveLine `json:"grave_lines"`
	Copies       []report.Copy      `json:"copies"` // of each its target and its times
	Linearizable *bool              `json:"linearizable"`
	Caveats      []report.Caveat    `json:"caveats,omitempty"`
	Hash         string             `json:"trace_hash"`
	Marks        []Mark             `json:"marks"`
	Warnings     []Burst            `json:"warnings"`
	// Illegal are the wrong answers by cluster, as events of its own part of the trace.
	Illegal map[int][]trace.EventID `json:"illegal"`
	// GaveUp has the operations that ended without a definite answer, by the Index of their Invoke.
	GaveUp map[uint64]report.GaveUp `json:"gave_up"`
	// Stops are the turning points of each incident.
	Stops [][]report.Stop `json:"stops"`
	// Quotes are the lines at the stops of a recorded scene, or of tablet copies: by cluster, and by the events of its own part.
	Quotes map[int]map[trace.EventID][]trace.LogLine `json:"quotes"`
}

// ForAccounts returns as much of the report as the accounts of its incidents need.
func (l *Logs) ForAccounts() *report.Report {
	return &report.Report{
		Files:      l.Files,
		Clusters:   len(l.AtEnd),
		Nodes:      l.Nodes,
		Incidents:  l.Incidents,
		States:     l.States,
		AtEnd:      l.AtEnd,
		GraveLines: l.GraveLines,
		Copies:     l.Copies,
	}
}

// Mark is a line of a client history that is no operation, by the whole import's clock.
type Mark struct {
	AtUs trace.Time `json:"at_us"`
	Node string     `json:"node"`
	Text string     `json:"text"`
}

// Burst is some warnings and errors that a node wrote close together, by the whole import's clock.
type Burst struct {
	FromUs trace.Time `json:"from_us"`
	ToUs   trace.Time `json:"to_us"`
	Node   string     `json:"node"`
	Count  int        `json:"count"`
}
