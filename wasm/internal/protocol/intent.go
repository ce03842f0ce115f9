// Package protocol declares the JSON values that the page's JavaScript and its Go program exchange. A test generates
// wasm/page/protocol.d.ts from them.
package protocol

import "tabletop/engine/trace"

// Intent is a request from the page, such as to step or to open a scene. Type decides which other fields are read.
//
// Scripts mostly need these intents:
//
//   - {type: "next"}, {type: "previous"}: does what Step and Back do, but goes on even while the picture is still
//     moving.
//   - {type: "step"}, {type: "back"}: moves only within the run, and passes over skipped stops.
//   - {type: "screen", screen}: opens a screen by its name.
//   - {type: "act", text}: gives a command and stops the lesson's script.
//   - {type: "lesson"}: returns to the lesson.
//   - {type: "command", text}: gives a command and keeps the script running.
//   - {type: "seek", step}, {type: "seek", event}: goes to the stop that has that number on the page, or to an event.
//   - {type: "guess", step, option}: answers the question at a stop; "id" can name the question instead of "step".
//   - {type: "seek", at_us}: goes to a time; in a run that you control, a later time runs the cluster until then.
//   - {type: "attempt", text}: at a “Your turn”, plays a fault in place of the lesson's own, or with "on: true" in
//     addition to the earlier ones; the state's "attempt" says whether it reached the goal.
//   - {type: "solve"}: at a “Your turn”, makes the lesson's own move as the learner's.
//   - {type: "again", animate: true}: plays the step to the current stop once more.
//   - {type: "hint"}: marks the nodes of a “Your turn”.
//   - {type: "drag", value}: moves the handle of the race or cure that is shown, or opens the race.
//   - {type: "often", on}: shows or hides how often the race goes wrong.
//   - {type: "knob", value}, {type: "cure", variant}: does what a link with that field does; with "dragged: true", a
//     cure is shown at the handle's position.
//   - {type: "order", option}: makes racer 0 or 1 come first, at a lesson's decision or at a paused node.
//   - {type: "race", on}: shows or hides the race of a node that has resumed.
//   - {type: "watch", step}: plays the incident of that number; without "step" it returns to the summary.
//   - {type: "repair", list}: gives the commands of a trouble.
//   - {type: "what-if", key, value}: compares a sandbox's run with a changed setting; without "key" it ends that.
//     With "on" it plays the changed run instead.
//   - {type: "new-cluster"}: replaces a sandbox's run. With "on", the intent "open" goes on with the run that was left.
//   - {type: "edit-stop", step, text, value}: gives a stop the sentence "text" and the note "value". Without
//     "step", it is the stop that is shown.
//   - {type: "drop-stop", step}, {type: "restore-stops"}: drops a stop, by default the one that is shown, or brings
//     all dropped stops back.
//   - {type: "check", step}: makes one of the drill's diagnostic checks.
//   - {type: "answer", cause, node, change}, {type: "reveal"}: answers the drill and shows its solution; the results
//     are in the state's "drill".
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
	Animate bool `json:"animate"` // show the movement instead of completing it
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
