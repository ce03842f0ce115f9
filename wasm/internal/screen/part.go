package screen

import "slices"

// Part describes the open run as one entry of a course or a talk: which of its stops and cures the course or a link has
// selected, and whether Step and Back may lead to the neighbouring entries.
type Part struct {
	Stops                []int    // nil for the whole lesson
	Cures                []string // nil for the lesson's own cures, or for none if Stops is set
	InTalk               bool     // whether Step and Back lead through all parts of the course
	HasNext, HasPrevious bool
	Endless              bool // whether the part is a sandbox or a challenge, which a clicker skips
}

// orOnward returns m, unless m would do nothing or leave the lesson, or the run has no last stop. Then it returns a
// move to the neighbouring part of the course or slide of the deck, if there is one, so that a speaker with a clicker
// is never stuck.
func (o Outline) orOnward(m Move, hasNeighbour bool) Move {
	waitsForAnswer := o.Shown.Kind.AsksDrill() && o.Layout.ofLearner()
	ends := m.Action == Stay || m.Action == ExitToDeck || o.Part.Endless
	outsideParts := o.Shown.Kind == Front || o.Shown.Kind == Results
	switch {
	case !ends || waitsForAnswer || outsideParts:
		return m
	case hasNeighbour:
		return Move{Action: CrossToPart}
	case o.Layout.Deck:
		return Move{Action: ExitToDeck}
	}
	return m
}

// exitsAtLastStop reports whether Step at the last stop goes to the next slide of the surrounding deck, and skips the
// lesson's closing screens. A lesson in a talk never does, so that the talk is the same inside and outside a deck.
func (o Outline) exitsAtLastStop() bool {
	return o.Layout.Deck && o.Part.Cures == nil && !o.Part.InTalk
}

func stepInRange(o Outline) Move {
	next, _ := slices.BinarySearch(o.Part.Stops, o.Run.Stop+1)
	if next < len(o.Part.Stops) {
		return Move{Action: SkipToStop, Stop: o.Part.Stops[next]}
	}
	return beginEnding(o)
}

func backInRange(o Outline) Move {
	here, _ := slices.BinarySearch(o.Part.Stops, o.Run.InSight)
	if here > 0 {
		return Move{Action: SkipToStop, Stop: o.Part.Stops[here-1]}
	}
	return stay(o)
}

// Last returns the screen from which Step leaves the lesson. It returns false if Step leaves from the last stop.
func (o Outline) Last() (Screen, bool) {
	all := o.ending()
	endsAtLastStop := o.exitsAtLastStop() || o.Layout.Details && o.Part.Stops == nil
	if len(all) == 0 || endsAtLastStop || o.isDrill() {
		return Screen{}, false
	}
	return show(all[len(all)-1]).To, true
}
