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

	"tabletop/assets/sorting"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/protocol"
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
	Tried   []string // the cures that were shown
	Chosen  string   // the cure that was picked under "Which change helps?"
	Handle  string   // where the race's handle was dragged to; empty at its start
	// Decided is the variant that was chosen at the decision. If it was harmless, the run may be that of the other one.
	Decided string
	// SawFailure is the stop at which the learner left the failing variant for another one, if they had seen it fail by then.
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

// field is a field of the address, with a pointer to its value in a Place.
type field struct {
	name  string
	value any
}

// fields lists the fields that come before those of the screen, in the order in which they are written.
//
// Each "do" is one of the user's actions with its time, as in do=1.5s crash A. "from" is where they left the lesson's script,
// and "until" is how far their own run has gone. "acts" has the actions that they added while the script kept running.
func (p *Place) fields() []field {
	o, l, d := &p.Open, &p.Lesson, &p.Drill
	return []field{
		{"scene", &o.Scene}, {"variant", &o.Variant}, {"seed", (*string)(&o.Seed)}, {"beside", &o.Beside}, {"file", &o.File},
		{"set", &o.Settings}, {"acts", &o.Acts}, {"from", &o.From}, {"do", (*repeated)(&o.Do)}, {"until", &o.Until},
		{"show", &o.Show}, {"part", &p.Choice.Part}, {"stops", (*ranges)(&p.Choice.Stops)}, {"theme", &p.Choice.Theme},
		{"guess", &l.Guesses}, {"tried", &l.Tried}, {"chosen", &l.Chosen}, {"handle", &l.Handle}, {"decided", &l.Decided},
		{"seen", &l.SawFailure}, {"task", &l.Task}, {"fault", (*repeated)(&l.Faults)},
		{"checks", &d.Checks}, {"cause", &d.Cause}, {"node", &d.Node}, {"change", &d.Change},
	}
}

type (
	repeated []string // a field that is written once for each element
	ranges   []int    // rising numbers, such as 2-5,8
)

// readable undoes the escaping of the punctuation in lists and positions, and writes spaces as %20.
var readable = strings.NewReplacer("+", "%20", "%2C", ",", "%3A", ":", "%3B", ";", "%40", "@")

func (p Place) String() string {
	switch p.Screen.Kind {
	case screen.Front:
		return Front
	case screen.Results:
		return Results
	}
	var written []string
	for _, f := range slices.Concat(p.fields(), fieldsOfScreen(p.Screen), []field{{"at", &p.Seek}}) {
		values := []string{textOf(f.value)}
		if all, isRepeated := f.value.(*repeated); isRepeated {
			values = *all
		}
		for _, value := range values {
			if value != "" {
				written = append(written, f.name+"="+readable.Replace(url.QueryEscape(value)))
			}
		}
	}
	return "#" + strings.Join(written, "&")
}

func fieldsOfScreen(s screen.Screen) []field {
	var side, step, often string
	kind := s.Kind
	switch {
	case s.Dragged:
		kind = screen.Race
	case kind == screen.Knob || kind == screen.Cure: // Their own fields imply them.
		kind = ""
	}
	if s.Original {
		side = "original"
	} else if s.Far {
		side = "far"
	}
	if s.Outcomes {
		step = outcomes
	} else if s.Step > 0 {
		step = strconv.Itoa(s.Step + 1)
	}
	if s.Often {
		often = "shown"
	}
	return []field{
		{"screen", (*string)(&kind)}, {"knob", &s.Value}, {"cure", &s.Variant}, {"side", &side}, {"step", &step},
		{"often", &often}, {"run", &s.Seed}, {"incident", &s.Incident},
	}
}

// textOf returns the text of a field's value. It is empty for the zero value.
func textOf(value any) string {
	var list []string
	switch v := value.(type) {
	case *string:
		return *v
	case *int:
		return strings.TrimLeft(strconv.Itoa(*v), "0")
	case *uint64:
		return strings.TrimLeft(strconv.FormatUint(*v, 10), "0")
	case *intent.Position:
		return intent.FormatPosition(*v)
	case *[]string:
		list = *v
	case *[]int:
		for _, number := range *v {
			list = append(list, strconv.Itoa(number))
		}
	case *map[string]intent.Word:
		for _, key := range sorting.Sorted(maps.Keys(*v)) {
			list = append(list, key+":"+string((*v)[key]))
		}
	case *[]Guess:
		for _, g := range *v {
			list = append(list, fmt.Sprintf("%s:%d", intent.FormatPosition(g.Stop), g.Option))
		}
	case *[]protocol.Act:
		for _, a := range *v {
			list = append(list, fmt.Sprintf("%d:%s", a.After, a.Text))
		}
		return strings.Join(list, ";")
	case *ranges:
		for i, stop := range *v {
			if i == 0 || (*v)[i-1] != stop-1 {
				list = append(list, strconv.Itoa(stop))
			} else if !slices.Contains(*v, stop+1) {
				list[len(list)-1] += "-" + strconv.Itoa(stop)
			}
		}
	}
	return strings.Join(list, ",")
}
