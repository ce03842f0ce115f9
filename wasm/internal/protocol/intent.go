// Package protocol declares the JSON values that the page's JavaScript and its Go program exchange. A test generates
// wasm/page/protocol.d.ts from them.
package protocol

import "tabletop/engine/trace"

// Intent is a request from the page, such as to step or to open a scene. Type decides which other fields are read.
type Intent struct {
	Type     string         `json:"type"`
	Scene    string         `json:"scene"`
	Variant  string         `json:"variant"`
	Beside   string         `json:"beside"` // the variant to show beside the run
	Seed     any            `json:"seed"`   // a number, or text from a field or an address
	Settings map[string]any `json:"settings"`
	Acts     []Act          `json:"acts"`
	// From is the position at which a live run left its script, such as "276@3.2s".
	From    string            `json:"from"`
	Do      []string          `json:"do"`    // the live run's actions, such as "3.2s+1 crash A"
	Until   string            `json:"until"` // the position that the live run had reached
	Show    string            `json:"show"`  // the chosen diagram and its nodes, such as "map M1 M2"
	Files   []File            `json:"files"`
	IDs     map[string]string `json:"ids"`  // maps the node ids of a scene that was made from logs to the ids in the logs
	Logs    *int              `json:"logs"` // the number that Library.Receive gave the imported logs
	File    string            `json:"file"` // the name of the file that the scene was opened from, as an address gives it
	AtUs    *trace.Time       `json:"at_us"`
	Step    *int              `json:"step"`
	Event   *int              `json:"event"`
	Key     string            `json:"key"`
	Value   any               `json:"value"`
	Text    string            `json:"text"`
	Node    string            `json:"node"`
	ID      any               `json:"id"`
	Cause   string            `json:"cause"`  // the cause that the learner names in a drill
	Change  string            `json:"change"` // the change that the learner picks in a drill
	Screen  string            `json:"screen"`
	Option  *int              `json:"option"` // the index of the option that the learner picks
	List    []string          `json:"list"`   // the lessons of a course, or the changes of a scene
	Unit    string            `json:"unit"`
	Slider  *float64          `json:"slider"`
	Speed   *float64          `json:"speed"`
	Factor  *float64          `json:"factor"`
	By      *float64          `json:"by"`
	Job     *Job              `json:"job"` // a finished job, with its results
	Reduced bool              `json:"reduced"`
	// Dragged asks for the run at the value of the knob's slider, on the knob screen or the cure screen.
	Dragged bool `json:"dragged"`
	On      bool `json:"on"`
	// ByPosition says that Step is a position, which counts the named stops too. The page's controls send positions,
	// and scripts send stop numbers.
	ByPosition bool `json:"by_position"`
	Animate    bool `json:"animate"` // show the movement instead of completing it
}

// File is a file that the page has read.
type File struct {
	Name string `json:"name"`
	Text string `json:"text"`
}

// Act is a command that the user has added to a scripted run.
type Act struct {
	After int    `json:"after"` // the number of the event after which the command is given
	Text  string `json:"text"`
}
