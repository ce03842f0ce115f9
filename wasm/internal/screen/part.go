package screen

import "slices"

// Part is what a course or a link has chosen of the open run, and whether Step and Back may lead beyond it.
type Part struct {
	Stops                []int    // nil for the whole lesson
	Cures                []string // nil for those of the lesson, or for none if Stops are chosen
	InTalk               bool     // Step and Back walk through all parts
	HasNext, HasPrevious bool
	Endless              bool // it is a sandbox or a challenge, which a clicker passes by
}

// orOnward replaces a move that leads nowhere by one to the neighbouring part or slide, so that no clicker is trapped.
func (o Outline) orOnward(m Move, hasNeighbour bool) Move {
	waitsForAnswer := o.Shown.Kind.AsksDrill() && o.Layout.ofLearner()
	ends := m.Action == Stay || m.Action == ExitToDeck || o.Part.Endless
	switch {
	case !ends || waitsForAnswer || o.Shown.Kind == Front || o.Shown.Kind == Results:
		return m
	case hasNeighbour:
		return Move{Action: CrossToPart}
	case o.Layout.Deck:
		return Move{Action: ExitToDeck}
	}
	return m
}

// exitsAtLastStop reports whether a lesson leaves its ending to the deck around it. A talk is the same wherever it is shown.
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

// Last returns the screen from which Step leaves the lesson, and false if that is its last stop.
func (o Outline) Last() (Screen, bool) {
	all := o.ending()
	endsAtLastStop := o.exitsAtLastStop() || o.Layout.Details && o.Part.Stops == nil
	if len(all) == 0 || endsAtLastStop || o.isDrill() {
		return Screen{}, false
	}
	return show(all[len(all)-1]).To, true
}
