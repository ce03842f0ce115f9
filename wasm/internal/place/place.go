// Package place has the one value that says where a user is. As text it is the fragment of the page's address, such as
// #scene=ID&variant=V&seed=N&at=STOP. That text is also the copied link, and what the stored progress holds.
package place

import (
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/screen"
)

// The addresses of the screens that belong to no run.
const (
	Front   = "#course"
	Results = "#results"
)

// outcomes is the value of the field "step" for the last screen of a cure. Its stops are counted from 1.
const outcomes = "outcomes"

// Place is all that is needed to open an activity where a user is. It leaves out what they merely look at, such as the
// selected node.
type Place struct {
	Open   intent.Opening
	Choice Choice
	Lesson Lesson
	Drill  Drill
	Screen screen.Screen   // with an empty Kind, the run itself is shown
	Seek   intent.Position // nil if no position is named
}

// Lesson is what a learner has answered and done in a lesson.
type Lesson struct {
	Guesses []Guess
	Tried   []string // the changes that were shown
	Chosen  string   // the change that was picked under "Which change helps?"
	Handle  string   // where the race's handle was dragged to; empty at its start
	// Decided is the way that was chosen at the decision. After a harmless order, the run may be that of the other one.
	Decided string
	// SawFailure is the stop at which the learner left the failing way for another one, if they had seen it fail by then.
	SawFailure intent.Position
	Task       intent.Position // the stop at which the learner caused Faults instead of the lesson's own
	Faults     []string
}

// Guess is the index of the option that a learner has picked at a stop.
type Guess struct {
	Stop   intent.Position
	Option int
}

// Drill is what a learner has checked and answered in a drill.
type Drill struct {
	Checks []int // in the order in which they were made
	intent.Answer
}

// Choice is what a speaker has chosen to show of a run, and how.
type Choice struct {
	Part  int    // the number of a course's part, from 1; 0 for none
	Stops []int  // the stops to show; nil for all
	Theme string // empty to use the viewer's own theme
}

// ForOthers returns the place for somebody who is to make their own guesses.
func (p Place) ForOthers() Place {
	p.Lesson.Guesses, p.Lesson.Tried, p.Lesson.Chosen, p.Lesson.SawFailure = nil, nil, "", nil
	if !p.Screen.Kind.FollowsAnswer() {
		p.Drill.Answer = intent.Answer{}
	}
	return p
}

func (p Place) String() string {
	switch p.Screen.Kind {
	case screen.Front:
		return Front
	case screen.Results:
		return Results
	}
	var w writer
	w.run(p.Open)
	w.choice(p.Choice)
	w.answers(p.Lesson, p.Drill)
	w.screen(p.Screen)
	w.add("at", textOf(p.Seek))
	return "#" + strings.Join(w.fields, "&")
}

type writer struct{ fields []string }

// readable undoes the escaping of the punctuation in lists and positions, and writes spaces as %20.
var readable = strings.NewReplacer("+", "%20", "%2C", ",", "%3A", ":", "%3B", ";", "%40", "@")

// add appends a field, unless its value is empty.
func (w *writer) add(name, value string) {
	if value != "" {
		w.fields = append(w.fields, name+"="+readable.Replace(url.QueryEscape(value)))
	}
}

func (w *writer) run(x intent.Opening) {
	w.add("scene", x.Scene)
	w.add("variant", x.Variant)
	w.add("seed", string(x.Seed))
	w.add("beside", x.Beside)
	w.add("file", x.File)
	var settings, acts []string
	for _, key := range slices.Sorted(maps.Keys(x.Settings)) {
		settings = append(settings, key+":"+string(x.Settings[key]))
	}
	w.add("set", strings.Join(settings, ","))
	for _, a := range x.Acts {
		acts = append(acts, fmt.Sprintf("%d:%s", a.After, a.Text))
	}
	w.add("acts", strings.Join(acts, ";"))
	w.add("from", x.From)
	for _, action := range x.Do {
		w.add("do", action)
	}
	w.add("until", x.Until)
	w.add("show", x.Show)
}

func (w *writer) choice(c Choice) {
	if c.Part > 0 {
		w.add("part", strconv.Itoa(c.Part))
	}
	var ranges []string
	for i, stop := range c.Stops {
		switch {
		case i == 0 || c.Stops[i-1] != stop-1:
			ranges = append(ranges, strconv.Itoa(stop))
		case !slices.Contains(c.Stops, stop+1):
			ranges[len(ranges)-1] += "-" + strconv.Itoa(stop)
		}
	}
	w.add("stops", strings.Join(ranges, ","))
	w.add("theme", c.Theme)
}

func (w *writer) answers(l Lesson, d Drill) {
	var guesses, checks []string
	for _, g := range l.Guesses {
		guesses = append(guesses, fmt.Sprintf("%s:%d", textOf(g.Stop), g.Option))
	}
	w.add("guess", strings.Join(guesses, ","))
	w.add("tried", strings.Join(l.Tried, ","))
	w.add("chosen", l.Chosen)
	w.add("handle", l.Handle)
	w.add("decided", l.Decided)
	w.add("seen", textOf(l.SawFailure))
	w.add("task", textOf(l.Task))
	for _, fault := range l.Faults {
		w.add("fault", fault)
	}
	for _, stop := range d.Checks {
		checks = append(checks, strconv.Itoa(stop))
	}
	w.add("checks", strings.Join(checks, ","))
	w.add("cause", d.Cause)
	w.add("node", d.Node)
	w.add("change", d.Change)
}

func (w *writer) screen(s screen.Screen) {
	switch {
	case s.Dragged:
		w.add("screen", string(screen.Race))
		w.add("cure", s.Variant)
	case s.Kind == screen.Knob:
		w.add("knob", s.Value)
	case s.Kind == screen.Cure:
		w.add("cure", s.Variant)
	default:
		w.add("screen", string(s.Kind))
	}
	if s.Original {
		w.add("side", "original")
	}
	if s.Outcomes {
		w.add("step", outcomes)
	} else if s.Step > 0 {
		w.add("step", strconv.Itoa(s.Step+1))
	}
	if s.Far {
		w.add("side", "far")
	}
	if s.Often {
		w.add("often", "shown")
	}
	if s.Seed != 0 {
		w.add("run", strconv.FormatUint(s.Seed, 10))
	}
	if s.Incident != 0 {
		w.add("incident", strconv.Itoa(s.Incident))
	}
}

// textOf is the reverse of intent.ParsePosition.
func textOf(at intent.Position) string {
	switch at := at.(type) {
	case nil:
		return ""
	case intent.Event:
		return "e" + strconv.Itoa(int(at))
	case intent.Instant:
		return fmt.Sprintf("%d.%06ds", at/1e6, at%1e6)
	}
	return fmt.Sprint(at)
}
