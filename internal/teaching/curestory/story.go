// Package curestory decides how a cure is told: which stops of the changed run are played, and what the two outcomes at
// its end say. The page and the exports both use it, so that they tell a cure alike.
//
// A scene needs no lines for this. The stops that are played are those at which the changed run differs from the
// original.
package curestory

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/internal/teaching/compare"
	"tabletop/scenes"
)

// MostStops is the number of stops in which a cure is played, at most.
const MostStops = 4

// Story is a run with a change, to be told after the original run.
type Story struct {
	compare.Pair
	Run *scenes.Run // the changed run
	// Stops has the positions in Run.Stops that are played, counted from 1. It is empty if the run has no stops.
	Stops []int
	// answered is the stop whose answer to a client is compared with the original run.
	answered int
}

// New chooses the stops of a cure. They begin with the first one that the change affects, and end when a client has got
// the answer that follows from it.
func New(original, changed *scenes.Run) Story {
	s := Story{Pair: compare.NewPair(original, changed), Run: changed}
	if s.Changed.Stop == 0 {
		return s
	}
	decisive := s.Changed.Stop
	affected := s.affectedStops(original)
	last := s.answeredStop(decisive, affected)
	s.answered = last
	isLater := func(position int) bool { return position > last }
	s.Stops = append(slices.DeleteFunc(affected, isLater), decisive, last)
	sorting.Sort(s.Stops)
	s.Stops = slices.Compact(s.Stops)
	for i := len(s.Stops) - 2; len(s.Stops) > MostStops; i-- {
		if s.Stops[i] != decisive {
			s.Stops = slices.Delete(s.Stops, i, i+1)
		}
	}
	s.fillGaps()
	s.addEnding(original)
	return s
}

// addEnding adds the next stops that were written for the change alone, if they have further requests and all of them
// fit. A cure that takes several commands is then played to its end.
func (s *Story) addEnding(original *scenes.Run) {
	var ending []int
	for _, position := range s.Run.Path() {
		stop := s.Run.Stops[position-1]
		isShared := slices.ContainsFunc(original.Stops, func(other scenes.Stop) bool { return other.Line == stop.Line })
		if position <= s.Stops[len(s.Stops)-1] {
			continue
		} else if isShared || !stop.Occurred {
			break
		}
		ending = append(ending, position)
	}
	isFurther := func(o trace.Operation) bool {
		return o.Invoke > eventOf(s.Run, s.answered) && o.Invoke < eventOf(s.Run, ending[len(ending)-1])
	}
	if len(ending) > 0 && len(s.Stops)+len(ending) <= MostStops && slices.ContainsFunc(trace.Operations(s.Run.Trace), isFurther) {
		s.Stops = append(s.Stops, ending...)
	}
}

// fillGaps adds the stops that lie between the chosen ones while there is room. The picture would otherwise jump over what
// happens there, such as a crash. The stop with the request that is answered at the end comes first, and then the earliest.
func (s *Story) fillGaps() {
	first, last := s.Stops[0], s.Stops[len(s.Stops)-1]
	skipped := slices.DeleteFunc(slices.Clone(s.Run.Path()), func(position int) bool {
		return position <= first || position >= last || !s.Run.Stops[position-1].Occurred
	})
	if _, answered := s.comparedOperations(); answered != nil {
		hasRequest := func(position int) bool { return eventOf(s.Run, position) >= answered.Invoke }
		if i := slices.IndexFunc(skipped, hasRequest); i >= 0 {
			skipped = slices.Insert(skipped, 0, skipped[i])
		}
	}
	for _, position := range skipped {
		if len(s.Stops) < MostStops && !slices.Contains(s.Stops, position) {
			s.Stops = append(s.Stops, position)
		}
	}
	sorting.Sort(s.Stops)
}

// IsRace reports whether a variant is shown in the sequence diagram of the scene's race, instead of being played. It is
// if both that variant and the default one name the racing events.
func IsRace(sc *scenes.Scene, change string) bool {
	return sc.HasRacers(sc.DefaultVariant) && sc.HasRacers(change)
}

// affectedStops returns the stops that the original run lacks, that only one of the runs misses, or that have a note of
// their own for the change. If there are none, it returns the first stop at which the runs have other leaders or answers.
func (s Story) affectedStops(original *scenes.Run) (positions []int) {
	for _, position := range s.Run.Path() {
		stop := s.Run.Stops[position-1]
		isAlike := func(other scenes.Stop) bool {
			hasOwnNote := stop.Note != "" && stop.Note != other.Note
			return other.Line == stop.Line && other.Occurred == stop.Occurred && !hasOwnNote
		}
		if !slices.ContainsFunc(original.Stops, isAlike) {
			positions = append(positions, position)
		}
	}
	if positions == nil && 0 < s.Parts && s.Parts <= len(s.Changed.Run.Stops) {
		return []int{s.Parts}
	}
	return positions
}

// answeredStop returns the first stop, from the decisive one on, that has a new answer to a client. It prefers a stop that
// the change affects. If no answer follows, it returns the decisive stop.
func (s Story) answeredStop(decisive int, affected []int) int {
	operations := trace.Operations(s.Run.Trace)
	for _, position := range slices.Concat(affected, []int{decisive}, s.Run.Path()) {
		before, at := eventOf(s.Run, position-1), eventOf(s.Run, position)
		isNew := func(o trace.Operation) bool { return !o.Open() && before < o.End && o.End <= at }
		if position >= decisive && slices.ContainsFunc(operations, isNew) {
			return position
		}
	}
	return decisive
}

// eventOf returns the event of the stop at a position, or NoEvent for position 0.
func eventOf(run *scenes.Run, position int) trace.EventID {
	if position == 0 {
		return trace.NoEvent
	}
	return run.Stops[position-1].Event
}

// Caption returns the sentence for the stop at a position. If the changed run misses the stop, it says what happens
// instead.
func (s Story) Caption(position int) string {
	if position > 0 && s.Run.Stops[position-1].Occurred {
		return s.Run.Stops[position-1].Caption
	}
	return compare.Sentence(s.Run, position)
}

// Price returns what the change costs: in the scene's words if it has any, and otherwise in the measured figures. The
// arguments are the results of many runs without and with the change.
func (s Story) Price(before, after compare.Counts) string {
	_, measured := s.Prices(before, after)
	return cmp.Or(s.Run.Variant.Assumes, measured)
}
