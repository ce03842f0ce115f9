package screen

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Kind is a screen's name in the page's state and address.
type Kind string

// The screens of a run. What is open decides which of them it has.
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
	Happened Kind = "happened" // the same card, as released links name it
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
	Results   Kind = "results"    // opened from the front page
	CourseEnd Kind = "course-end" // the same results, after the last lesson
)

// Screen is what the page shows. Where the run stands is not part of it, but is the player's.
type Screen struct {
	Kind     Kind
	Value    string // of the knob, where that shows a typical run
	Variant  string // of a cure
	Seed     uint64 // that the viewer has picked for a knob or a cure, 0 for none
	Original bool   // a stage with room for one run of a cure shows the one without the change
	Incident int    // its number in the report, from 1; 0 is the main one, and in Watch the tablet copies

	// Dragged says that a knob or a cure shows the race's own run, with the handle where Answers has it.
	Dragged bool
	Far     bool // a dragged knob stands instead at the end of its range where nothing goes wrong
	Often   bool // the diagram also shows how often runs go wrong
}

// Answers is what the learner has said in the open lesson. It outlasts the screens on which it was said.
type Answers struct {
	Guesses map[int]int // the option, from 0, by the stop that asks
	Chosen  string      // the change that was picked under "Which change helps?"
	Tried   []string    // the changes that were shown
	Checks  []int       // the stops of the drill's checks that were made, in that order
	Drill   DrillAnswer
	Handle  string // where the race's handle was dragged to, empty for its first position
}

// DrillAnswer is filled question by question. A cause that has no place comes with its change, and has no node.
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

// OfRun reports whether the screen shows the open run wherever the player stands.
func (k Kind) OfRun() bool { return table[k].group == ofRun }

// EndsLesson reports whether the screen is one of those after a lesson's last stop.
func (k Kind) EndsLesson() bool { return table[k].group == ofEnding }

// IsClosingCard reports whether the screen is a lesson's last.
func (k Kind) IsClosingCard() bool { return k == Remember || k == Happened }

// AsksDrill reports whether the screen lies between the drill's checks and its solution.
func (k Kind) AsksDrill() bool { return table[k].group == ofDrill }

// NeedsLearn reports whether the Details layout lacks the screen.
func (k Kind) NeedsLearn() bool { return !k.OfRun() && k != Front }
