// Package screen names the page's screens. Package activity says how to add one.
package screen

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/assets/sorting"
)

// Kind is a screen's name in the page's state and address.
type Kind string

// kinds gets every Kind as it is declared.
var kinds []Kind

func declare(name Kind) Kind {
	kinds = append(kinds, name)
	return name
}

// These screens show a run.
var (
	Stop     = declare("stop")     // a lesson, at or between its stops
	Live     = declare("live")     // a sandbox, a challenge, or a lesson that the viewer has taken over
	Trace    = declare("trace")    // a trace file without stops
	Incident = declare("incident") // the summary of some logs
	Watch    = declare("watch")    // the stops of an incident
	Check    = declare("drill-check")
	Solution = declare("drill-solution")
)

// These screens follow a lesson's last stop.
var (
	Knob      = declare("knob")       // a slider for a duration that decides the outcome, such as a delay
	Race      = declare("race")       // the diagram of two racing events, in a lesson without that slider
	Changes   = declare("changes")    // "Which change helps?"
	Cure      = declare("cure")       // the run with a proposed fix, and then its outcome beside the original one
	Remember  = declare("remember")   // the closing card
	CourseEnd = declare("course-end") // the learner's results, after the last lesson
)

// These screens come between the drill's checks and its solution.
var (
	DrillCause  = declare("drill-cause")
	DrillNode   = declare("drill-node")
	DrillChange = declare("drill-change")
	DrillTrial  = declare("drill-trial")
)

// These screens cover whatever is open.
var (
	Front   = declare("front")
	Card    = declare("card")    // a title card of a talk
	Results = declare("results") // the learner's results, opened from the front page
)

// Kinds returns all kinds, sorted by name.
func Kinds() []Kind { return sorting.Sorted(slices.Values(kinds)) }

// ParseKind returns the kind that has a name.
func ParseKind(name string) (Kind, error) {
	if slices.Contains(kinds, Kind(name)) {
		return Kind(name), nil
	}
	var names []string
	for _, k := range Kinds() {
		names = append(names, string(k))
	}
	return "", fmt.Errorf("unknown screen %.40q: want one of %s", name, strings.Join(names, ", "))
}

// FollowsAnswer reports whether the screen exists only once the drill's first question is answered.
func (k Kind) FollowsAnswer() bool { return k == DrillNode || k == DrillChange || k == DrillTrial }

// Missing returns the error for a screen that the open activity does not have.
func (k Kind) Missing() error { return fmt.Errorf("there is no screen %s here", k) }

// Screen is what the page shows. It does not include the position in the run, which the player holds.
type Screen struct {
	Kind Kind
	// Value is the slider's value on the Knob screen, when that screen shows a typical run for the value.
	Value   string
	Variant string // the variant that the Cure screen compares with the original run
	Seed    uint64 // the seed that the viewer has picked for a knob or a cure; 0 for none
	// Original says that the race diagram of a Cure screen shows the original run, and not the variant's.
	Original bool
	// Step is how many of a cure's stops, or of a part's title cards, come before the one that is shown. Outcomes is set
	// after a cure's last stop.
	Step     int
	Outcomes bool
	// Incident is the incident's number in the report, from 1. The value 0 means the main incident, but on the Watch
	// screen it means the tablet copies.
	Incident int

	// Dragged says that the Knob or Cure screen shows the run for the position of the race diagram's handle, which
	// moves one of the two racing events.
	Dragged bool
	// Far says that the handle is not where it was dragged to, but at the end of its range where nothing goes wrong.
	Far   bool
	Often bool // whether the diagram also shows how often runs go wrong
}

// Layout is how the page is used.
type Layout struct {
	Details bool // whether the viewer has chosen Details instead of Learn
	Present bool // whether a speaker presents the page, perhaps with only a clicker
	Embed   bool // whether the page is embedded in another page
	// Deck says that the page is inside a slide deck, which changes slides when Step or Back leaves the lesson.
	Deck bool
}

// HasAudience reports whether the page is presented or embedded, and not used by a learner alone.
func (l Layout) HasAudience() bool { return l.Present || l.Embed }

// Progress is the content of a lesson's progress bar. The bar has the same parts on all of the lesson's screens,
// whatever the learner answers.
type Progress struct {
	Stops int    `json:"stops"`
	After []Kind `json:"after"` // the parts that follow the stops, each named by its first screen
	At    int    `json:"at"`    // how many parts have been reached, counting each stop as a part
}

// Add appends a part to a bar that has stops, unless it has that part already.
func (p *Progress) Add(part Kind, isShown bool) {
	if p.Stops > 0 && !slices.Contains(p.After, part) {
		p.After = append(p.After, part)
	}
	if p.Stops > 0 && isShown {
		p.At = p.Stops + slices.Index(p.After, part) + 1
	}
}
