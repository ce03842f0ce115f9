package scenes

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/scenes/internal/stopsubject"
)

// A named stop is a stop that was added to a lesson after its stops were numbered. Stored links and talks rely on those
// numbers and on the run's events. So a named stop has no number, and the script never waits for it. The runner only
// watches for its condition, and a run may lack it.

// stopName matches the name of a named stop. A name cannot be confused with the other positions that a link can have: a
// stop number, an event such as e12, or a time.
var stopName = regexp.MustCompile(`^[a-z]{2,}(-[a-z0-9]+)*$`)

// belowNamedStop lists the keywords that are allowed below a named stop. The other keywords would change how a run is
// judged.
var belowNamedStop = []string{"caption", "note", "watch", "show", "point", "quote", "skip"}

// namedStop reads "NAME CONDITION [and CONDITION]…".
func (p *parser) namedStop(l *line, text string) (err error) {
	name, conditions, _ := strings.Cut(text, " ")
	isTaken := func(above line) bool {
		return above.named != nil && above.named.name == name && p.sharesVariant(above, *l)
	}
	switch {
	case !stopName.MatchString(name) || conditions == "":
		return errors.New("named-stop: want a name in lower case and a condition, as in: named-stop first-vote role A candidate")
	case slices.ContainsFunc(p.scene.script, isTaken):
		return fmt.Errorf("named-stop: the name %s stands twice", name)
	case strings.Contains(conditions, " within "):
		return errors.New("named-stop: it takes no `within`, because it is watched for until the next numbered stop")
	}
	l.named = &stop{at: l.at, name: name}
	p.last, p.lasts = l.named, l.variants
	l.named.conditions, err = p.conditions(strings.TrimSpace(conditions))
	return err
}

func (p *parser) sharesVariant(a, b line) bool {
	return slices.ContainsFunc(p.scene.Variants, func(v Variant) bool { return a.in(v.ID) && b.in(v.ID) })
}

// addedStop is a named stop whose conditions were met in a run.
type addedStop struct {
	Stop
	after  int // how many numbered stops come before it
	points []stopsubject.Resolved
}

// awaitNamedStop begins to watch for a named stop.
func (r *runner) awaitNamedStop(s *stop) {
	if r.hunted {
		return
	}
	r.awaitedStops = append(r.awaitedStops, s)
	r.watchNamedStops()
}

// watchNamedStops records the named stops whose conditions hold now. They are met in the order of the script, so a stop
// that is still awaited holds up those below it.
func (r *runner) watchNamedStops() {
	for len(r.awaitedStops) > 0 && r.meets(r.awaitedStops[0].conditions) {
		s := r.awaitedStops[0]
		r.awaitedStops = r.awaitedStops[1:]

		at := min(trace.EventID(r.cluster.Record().Len()-1), r.judge.MetBy(s.conditions))
		met := r.describeStop(s, max(at, r.lastStopEvent()))
		met.Name, met.Occurred, met.Skipped = s.name, true, s.skippedIn(r.variant.ID)
		r.added = append(r.added, addedStop{Stop: met, after: len(r.stops), points: s.resolvePoints(r.variant.ID, r.resolve)})
	}
}

// lastStopEvent returns the event of the latest stop, with or without a number.
func (r *runner) lastStopEvent() trace.EventID {
	last := trace.NoEvent
	for _, s := range r.stops {
		last = max(last, s.Event)
	}
	if len(r.added) > 0 {
		last = max(last, r.added[len(r.added)-1].Event)
	}
	return last
}

// closeNamedStops drops the named stops that were not met by the given event, with a warning for each. The event is
// that of the next numbered stop, or the last event of the run.
func (r *runner) closeNamedStops(at trace.EventID) {
	warn := func(line int, name, why string) {
		r.missedStops = append(r.missedStops, Warning{Line: line, Text: fmt.Sprintf("this run lacks the stop %s: %s", name, why)})
	}
	for i, s := range r.awaitedStops {
		if i == 0 {
			warn(s.at, s.name, "its condition did not hold before the next numbered stop")
		} else {
			warn(s.at, s.name, "it lacks the named stop before it")
		}
	}
	r.awaitedStops = nil

	r.added = slices.DeleteFunc(r.added, func(s addedStop) bool {
		isLate := s.Event > at && s.after == len(r.stops)
		if isLate {
			warn(s.Line, s.Name, "its condition came true only after that of the next numbered stop")
		}
		return isLate
	})
}

// fillNamedStops fills in the placeholders of the named stops, and finds their subjects.
func (r filler) fillNamedStops(t *trace.Trace, numbered []Stop, added []addedStop) {
	cursor, before := t.Cursor(), trace.NoEvent
	for i := range added {
		s := &added[i]
		if s.after > 0 {
			before = max(before, numbered[s.after-1].shown.drawn)
		}
		before = r.fillStop(cursor, &s.Stop, s.points, before)
	}
}

// WithNamedStops returns the run as a learner sees it, with the named stops inserted into Stops. Methods of the result
// that take or return a stop number then use positions in that longer list. StopNumber and StopPosition convert between
// numbers and positions.
func (r *Run) WithNamedStops() *Run {
	if len(r.added) == 0 {
		return r
	}
	whole := *r
	whole.added, whole.numbered = nil, r
	whole.Stops = slices.Clone(r.Stops)
	for i, s := range r.added {
		position := s.after + i
		whole.Stops = slices.Insert(whole.Stops, position, s.Stop)
		if s.Turn != nil && !s.Skipped { // The named stop takes over the task from the numbered stop before it.
			whole.Stops[whole.StopPosition(s.after)-1].Turn = nil
		}
	}
	whole.noteMoves()
	whole.noteClients()
	return &whole
}

// keepNumberedEvents adjusts the events at which the stops are shown, so that adding named stops does not move the
// numbered ones. Each stop needs an event of its own, so a named stop moves to an earlier event to make room. Only if
// there are too few events for that does a numbered stop move to a later one.
func (r *Run) keepNumberedEvents(events []trace.EventID) {
	own := r.numbered.StopEvents()
	for i := len(events) - 1; i >= 0; i-- {
		if r.Stops[i].Name == "" {
			events[i] = min(events[i], own[r.StopNumber(i+1)-1])
		} else if i+1 < len(events) {
			events[i] = max(0, min(events[i], events[i+1]-1))
		}
	}
	for i := 1; i < len(events); i++ {
		events[i] = max(events[i], events[i-1]+1)
	}
}

// WithoutNamedStops undoes WithNamedStops.
func (r *Run) WithoutNamedStops() *Run {
	if r.numbered != nil {
		return r.numbered
	}
	return r
}

// StopNumber converts a position in Stops, counted from 1, to a stop number. For a named stop it returns the number of
// the last numbered stop before it.
func (r *Run) StopNumber(position int) int {
	number := position
	for _, s := range r.Stops[:max(0, min(position, len(r.Stops)))] {
		if s.Name != "" {
			number--
		}
	}
	return number
}

// StopPosition converts a stop number to a position in Stops, counted from 1. A number beyond the last stop gives a
// position beyond the end.
func (r *Run) StopPosition(number int) int {
	position := number
	for i, s := range r.Stops {
		if s.Name != "" && i < position {
			position++
		}
	}
	return position
}

// StopLabel returns how a link names the stop at a position: by its number, or by its name if it has none.
func (r *Run) StopLabel(position int) string {
	if position > 0 && position <= len(r.Stops) && r.Stops[position-1].Name != "" {
		return r.Stops[position-1].Name
	}
	return strconv.Itoa(r.StopNumber(position))
}

// IsStopName reports whether a word has the form of a named stop's name.
func IsStopName(word string) bool { return stopName.MatchString(word) }

// FindStop returns the position of a named stop in Stops, counted from 1.
func (r *Run) FindStop(name string) (int, error) {
	var names []string
	for i, s := range r.Stops {
		if s.Name != "" && s.Name == name {
			return i + 1, nil
		}
		if s.Name != "" {
			names = append(names, s.Name)
		}
	}
	if len(names) == 0 {
		return 0, usage("there is no stop %q: this run has only numbered stops", name)
	}
	return 0, usage("there is no stop %q: want a number or one of %s", name, strings.Join(names, ", "))
}
