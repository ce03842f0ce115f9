// Package scriptwriter writes a run that a user steered by hand as the script of a lesson. The script repeats the run's
// commands at their exact positions, and has a stop for each narrated moment.
//
// A stop needs a condition. The package derives candidates from the moment's event, runs the script as far as it is
// written, and takes the first candidate that holds. Package scenes supplies the parser and the runner, as an
// [Interpreter].
package scriptwriter

import (
	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/scenes/internal/condition"
)

// Interpreter parses and runs a script one line at a time.
type Interpreter interface {
	// Do appends a line to the script, and runs it.
	Do(text string) error
	// Lines returns how many lines the script has, not counting the lines below stops.
	Lines() int
	// Stops returns how many lines "stop" have been run.
	Stops() int
	// HasMark reports whether the script has a mark with the given name.
	HasMark(name string) bool
	// SetMark sets a mark at the current time, without adding a line to the script.
	SetMark(name string)
	// ParseCondition parses one condition, which may use the given mark and no other.
	ParseCondition(text, mark string) (condition.Condition, error)
	Cluster() *engine.Cluster
	Judge() *condition.Judge
}

// Request has everything that a script is written from.
type Request struct {
	Head string // the scene file up to and including the line "-- script --"
	// Show is the line "show", which selects the picture, for new stops. It may be empty. If a stop that is copied from
	// the lesson has such a line, that one is used instead.
	Show    string
	Run     Run
	Lesson  Lesson
	Moments []Moment // in the order of their events
	Limits  Limits
}

// Run is the run that the script must reproduce.
type Run struct {
	Trace     *trace.Trace
	Journal   []Action
	End       engine.Position
	StopLines []int // the line numbers of the lesson's stops that occurred in this run
}

// Lesson is the scripted run that the user started from.
type Lesson struct {
	Source   []string // the lines of the lesson's scene file
	Variant  string
	Journal  []Action
	Executed []ExecutedLine
}

// ExecutedLine records when a line "mark", "let" or "stop" of a lesson's script was run.
type ExecutedLine struct {
	Number     int // line number in the scene file
	IsStop     bool
	Conditions []condition.Condition // what a line "stop" waits for
	From, To   engine.Position       // the positions before and after the line; they differ if a stop has waited
	Commands   int                   // how many commands the run had given when the line ended
}

// Action is a command at its exact position in a run. It has the same fields as scenes.Action.
type Action struct {
	engine.Position
	Command engine.Command
	// Before and After are the numbers of events in the trace before and after the command.
	Before, After int
}

// Moment is an event that gets a stop, with the stop's caption.
type Moment struct {
	Event   trace.EventID
	Caption string // plain text, without placeholders
	// OfState says that the caption is about the state after the event, so that the stop must not show an earlier one.
	OfState bool
	Node    trace.NodeID // the node that the caption is about, or 0
	View    string       // what follows the word "show", if the usual picture lacks the caption's subject
	Points  []string     // what follows the word "point" in each such line
	// Opens shows this stop's picture beside the scene's introduction. It has no effect if the scene begins with stops
	// that were copied from its lesson.
	Opens bool
}

// Limits are the limits of the scene file format.
type Limits struct {
	Bytes, Lines int
	StopTimeout  trace.Time // how long a stop without "within" waits
}

// Write returns the scene file for a request. The interpreter must be at the start of a run of the request's Head.
func Write(r Request, script Interpreter) (string, error) {
	w := &writer{run: r.Run, limits: r.Limits, script: script, show: r.Show}
	w.out.WriteString(r.Head)
	w.keepLesson(r.Lesson)
	for _, m := range r.Moments {
		if !w.hasRoomFor(m) {
			w.print("# Later moments have no stops, because a scene file may not be longer.")
			break
		}
		w.narrate(m)
	}
	w.commandsUpTo(len(r.Run.Journal))
	w.reach(r.Run.End)
	if w.err != nil {
		return "", w.err
	}
	return w.out.String(), nil
}
