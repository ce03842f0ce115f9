// Package slide shows a trace to somebody who does not have the page: the stage at a place, what is said there, and what it is from,
// in the shape of a slide. What was inferred is marked as such. It runs nothing, judges nothing and reads no clock.
//
//	story := slide.Story{Trace: run.Trace, Title: "The stale leader", Stops: stops}
//	place, err := story.Place("8")
//	picture := slide.Picture(&story, place, assets.Light())
package slide

import (
	"fmt"
	"regexp"
	"slices"
	"sort"
	"strconv"
	"strings"
	"time"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/player"
)

// Story is a trace with the places where it is looked at, and what is said there.
type Story struct {
	Trace *trace.Trace
	Title string // of the lesson, or the name of the files
	// Number stands in the foot of a slide in the place of the stop's number and the time, unless it is empty.
	Number string
	// Opening is said before the first stop.
	Opening string
	// Says is said at every place instead, where whoever shows the story knows better than its stops.
	Says string
	// Shown is what the stage shows large at each stop. It may be empty.
	Shown []query.Focus
	// Focus is shown at every place instead of what its stops show, if it is not nil.
	Focus *query.Focus
	// Details draws every message, as the page's Details layout does. So does a story without stops.
	Details bool
	Stops   []Stop // by ascending event
	// Grounds are what each stop rests on, and what a user has added to it. It may be empty.
	Grounds []Grounds
	// Summary tells the whole of an incident, and is empty for any other story.
	Summary string
	// Illegal holds the Return events of answers that a checker found illegal.
	Illegal map[trace.EventID]bool
}

// Stop is a place with its caption. Instead is what happened where the caption did not come true, empty where it did.
type Stop struct {
	Event            trace.EventID
	Caption, Instead string
	// Watch is shown in place of the caption while the step to the stop plays. It may be empty.
	Watch string
	// Name is set for a stop that an address can name by a word.
	Name string
	// Skipped says that the page's Step button passes over the stop, so that it has no number.
	Skipped bool
}

// Grounds is what stands below the caption of a stop.
type Grounds struct {
	Note     string
	Lines    []trace.LogLine
	Remark   string // a user's own
	Reworded bool   // the caption is a user's
}

// Place is an instant of a trace: the last event that has happened, and the time, which may lie behind it.
type Place struct {
	Event trace.EventID
	At    trace.Time
}

// Telling returns the place that says most: the first stop at which a wrong answer has been given, else the gravest.
func (s *Story) Telling() Place {
	first := trace.EventID(len(s.Trace.Events))
	for e := range s.Illegal {
		first = min(first, e)
	}
	i := sort.Search(len(s.Stops), func(i int) bool { return s.Stops[i].Event >= first })
	if i == len(s.Stops) {
		i = s.gravest()
	}
	if i < 0 {
		return Place{trace.EventID(len(s.Trace.Events) - 1), s.Trace.End()}
	}
	return s.Behind(s.Stops[i].Event)
}

// gravest returns the index of the stop that shows the harm of an incident, or else its fault. Of any other story that
// is the last one.
func (s *Story) gravest() int {
	if lesson := s.Trace.Header.Lesson; lesson != nil && len(lesson.Stops) == len(s.Stops) {
		for _, phase := range []trace.Phase{trace.PhaseHarm, trace.PhaseElection, trace.PhaseFault} {
			has := func(stop trace.Stop) bool { return stop.Turn != nil && stop.Turn.Phase == phase }
			if i := slices.IndexFunc(lesson.Stops, has); i >= 0 {
				return i
			}
		}
	}
	return len(s.Stops) - 1
}

// numbered returns the positions of the stops that have a number, counted from 1.
func (s *Story) numbered() (positions []int) {
	for i, stop := range s.Stops {
		if !stop.Skipped {
			positions = append(positions, i+1)
		}
	}
	return positions
}

// counter returns what a slide's foot says of the stop at a position, such as "3/9". It is empty for a skipped stop.
func (s *Story) counter(position int) string {
	numbered := s.numbered()
	number := 1 + slices.Index(numbered, position)
	if number == 0 && position > 0 {
		return ""
	}
	return fmt.Sprintf("%d/%d", number, len(numbered))
}

// Place reads a place as the page's address has it: the number or name of a stop, e and the number of an event, or
// seconds such as 12.345s.
func (s *Story) Place(text string) (Place, error) {
	if i := slices.IndexFunc(s.Stops, func(stop Stop) bool { return stop.Name == text && text != "" }); i >= 0 {
		return s.Behind(s.Stops[i].Event), nil
	}
	form := regexp.MustCompile(`^(?:(\d+)|e(\d+)|(\d+(?:\.\d+)?)s)$`).FindStringSubmatch(text)
	if form == nil {
		return Place{}, fmt.Errorf(
			"%q: the number or name of a stop, e and the number of an event, or seconds such as 12.345s are expected", text)
	}
	events := len(s.Trace.Events)
	switch stop, event, seconds := form[1], form[2], form[3]; {
	case stop != "":
		n, err := strconv.Atoi(stop)
		numbered := s.numbered()
		if err != nil || n > len(numbered) {
			return Place{}, fmt.Errorf("there is no stop %s; valid: 0 to %d", stop, len(numbered))
		}
		if n == 0 {
			return Place{Event: trace.NoEvent}, nil
		}
		return s.Behind(s.Stops[numbered[n-1]-1].Event), nil
	case event != "":
		n, err := strconv.Atoi(event)
		if err != nil || n > events {
			return Place{}, fmt.Errorf("there is no event %s; valid: e0 (the start) to e%d", event, events)
		}
		return s.Behind(trace.EventID(n - 1)), nil
	default:
		v, err := strconv.ParseFloat(seconds, 64)
		if err != nil || v*1e6 > float64(s.Trace.End()) {
			return Place{}, fmt.Errorf("there is no instant %ss; valid: 0s to %.6fs", seconds, float64(s.Trace.End())/1e6)
		}
		at := trace.Time(v*1e6 + 0.5)
		return Place{s.Trace.At(at), at}, nil
	}
}

// Address names a place as the page's address does, so that Place reads it back.
func (s *Story) Address(p Place) string {
	i := sort.Search(len(s.Stops), func(i int) bool { return s.Stops[i].Event >= p.Event })
	isStop := i < len(s.Stops) && s.Stops[i].Event == p.Event
	switch {
	case p.Event < 0 && p.At == 0:
		return "0"
	case p != s.Behind(p.Event):
		return fmt.Sprintf("%.6fs", float64(p.At)/1e6)
	case isStop && !s.Stops[i].Skipped:
		return strconv.Itoa(1 + slices.Index(s.numbered(), i+1))
	case isStop && s.Stops[i].Name != "":
		return s.Stops[i].Name
	}
	return fmt.Sprintf("e%d", p.Event+1)
}

// Behind returns the place at which an event has just happened.
func (s *Story) Behind(e trace.EventID) Place {
	if e < 0 {
		return Place{Event: trace.NoEvent}
	}
	return Place{e, s.Trace.Events[e].At}
}

// player returns a player of the story, standing before its first event.
func (s *Story) player() *player.Player {
	b := player.Branch{Trace: s.Trace}
	for _, stop := range s.Stops {
		b.Stops = append(b.Stops, stop.Event)
	}
	return player.New(b)
}

// When writes an instant as the page's clock has it: of a simulation or calls the seconds since its start, of logs the time of the day.
func (s *Story) When(at trace.Time) string {
	o := s.Trace.Header.Origin
	if !o.Known || s.Trace.Header.OfCalls() {
		return fmt.Sprintf("%.3f s", float64(at)/1e6)
	}
	t := time.UnixMicro(o.At + int64(at)).UTC()
	words := t.Format("2006-01-02 15:04:05.000")
	if !o.YearKnown {
		words = t.Format("01-02 15:04:05.000")
	}
	if o.ZoneKnown {
		words += " UTC"
	}
	return strings.TrimSpace(words)
}
