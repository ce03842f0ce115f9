package screen

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Kind is a screen's name in the page's state and address.
type Kind string

// These screens show a run. The kind of run decides which of them it has.
const (
	Stop     Kind = "stop"     // a lesson, at or between its stops
	Live     Kind = "live"     // a sandbox, a challenge, or a lesson that the viewer has taken over
	Trace    Kind = "trace"    // a trace file without stops
	Incident Kind = "incident" // the summary of some logs
	Watch    Kind = "watch"    // the stops of an incident
	Check    Kind = "drill-check"
	Solution Kind = "drill-solution"
)

// The screens after a lesson's last stop, in their order.
const (
	Knob     Kind = "knob"     // the lesson's race, with a handle
	Race     Kind = "race"     // the race of a lesson that has no knob
	Changes  Kind = "changes"  // "Which change helps?"
	Cure     Kind = "cure"     // a change beside the original run
	Remember Kind = "remember" // the closing card
	Happened Kind = "happened" // the closing card's name in links from earlier releases
)

// The screens between the drill's checks and its solution, in their order.
const (
	DrillCause  Kind = "drill-cause"
	DrillNode   Kind = "drill-node"
	DrillChange Kind = "drill-change"
	DrillTrial  Kind = "drill-trial"
)

// The screens of the course.
const (
	Front     Kind = "front"
	Card      Kind = "card"       // a title card of a talk
	Results   Kind = "results"    // the learner's results, opened from the front page
	CourseEnd Kind = "course-end" // the same results, after the last lesson
)

// Screen is what the page shows. It does not include the position in the run, which the player holds.
type Screen struct {
	Kind     Kind
	Value    string // the knob's value, if the knob shows a typical run
	Variant  string // the change that a cure shows
	Seed     uint64 // the seed that the viewer has picked for a knob or a cure; 0 for none
	Original bool   // whether a cure that shows only one run shows the run without the change
	// Incident is the incident's number in the report, from 1. The value 0 means the main incident, but on the Watch
	// screen it means the tablet copies.
	Incident int

	// Dragged says that a knob or a cure shows the run that follows the race's handle, at the position in
	// Answers.Handle.
	Dragged bool
	Far     bool // whether the handle is instead at the end of its range where nothing goes wrong
	Often   bool // whether the diagram also shows how often runs go wrong
}

// Answers holds the learner's answers in the open lesson. They are kept when the screen changes.
type Answers struct {
	Guesses map[int]int // the index of the guessed option, by the stop that asks
	Chosen  string      // the change that was picked under "Which change helps?"
	Tried   []string    // the changes that were shown
	Checks  []int       // the stops of the drill's checks, in the order in which the learner made them
	Drill   DrillAnswer
	Handle  string // the value that the race's handle was dragged to; empty for its starting position
}

// DrillAnswer is filled in question by question. A cause that involves no node leaves Node empty, and sets Change at
// once.
type DrillAnswer struct{ Cause, Node, Change string }

// Complete reports whether all questions are answered.
func (a DrillAnswer) Complete() bool { return a.Change != "" }

// ParseKind returns the kind that has a name.
func ParseKind(name string) (Kind, error) {
	if _, ok := table[Kind(name)]; ok {
		return Kind(name), nil
	}
	var names []string
	for _, k := range Kinds() {
		names = append(names, string(k))
	}
	return "", fmt.Errorf("unknown screen %.40q: want one of %s", name, strings.Join(names, ", "))
}

// Kinds returns all kinds, sorted by name.
func Kinds() []Kind { return slices.Sorted(maps.Keys(table)) }

// OfRun reports whether the screen shows the open run at the player's position.
func (k Kind) OfRun() bool { return table[k].group == ofRun }

// EndsLesson reports whether the screen is one of those after a lesson's last stop.
func (k Kind) EndsLesson() bool { return table[k].group == ofEnding }

// IsClosingCard reports whether the screen is a lesson's closing card.
func (k Kind) IsClosingCard() bool { return k == Remember || k == Happened }

// AsksDrill reports whether the screen comes between the drill's checks and its solution.
func (k Kind) AsksDrill() bool { return table[k].group == ofDrill }

// NeedsLearn reports whether the screen exists only in the Learn layout.
func (k Kind) NeedsLearn() bool { return !k.OfRun() && k != Front }
