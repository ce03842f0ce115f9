package screen

import (
	"slices"
)

// Outline holds everything that decides where Step and Back lead.
type Outline struct {
	Shown   Screen
	Answers Answers
	Run     Run
	Ending  Ending
	Layout  Layout
	Part    Part
}

// Run describes the open run and its player's position.
type Run struct {
	Kind           Kind  // the run's default screen
	Stop, Stops    int   // the last stop reached, and the number of stops
	Path           []int // the stops that a learner is led through
	InSight        int   // the current stop, or the stop that the player is moving to
	AtStart, AtEnd bool
	Moving         bool
	Rehearsal      bool // whether the run simulates an incident, whose own screen lists the cures
	Tried          bool // whether this is the run of a change that the learner has tried
	AwaitsOrder    bool // whether the learner is asked what a paused node reads first
	Ordered        bool // whether the learner has chosen what the node reads first
	HarmlessWay    bool // whether the audience has chosen the order of a race in which nothing goes wrong
	MainIncident   int  // the number of the logs' main incident; 0 for none
}

// Ending describes the screens after a lesson's last stop. It is zero for a run that is not a lesson.
type Ending struct {
	Race       Kind     // Knob or Race, empty for neither
	KnobLater  bool     // whether the knob comes after the changes, because its runs use one of them
	Asks       bool     // whether the learner is asked to choose among several changes
	Changes    []string // the variants that are shown beside the original
	Cures      []string // the changes that cure the failure
	Races      []string // the variants whose cure screen shows the race diagram
	Remember   bool
	EndsCourse bool
}

// Layout is how the page is used.
type Layout struct {
	Details bool
	Present bool // whether a speaker presents the page, perhaps with only a clicker
	Embed   bool // whether the page is embedded in another page
	Deck    bool // whether Step and Back beyond the lesson's stops go to a surrounding slide deck
	Narrow  bool // whether the stage is too narrow for two runs
}

// Has reports whether the open run has a screen of the given kind.
func (o Outline) Has(k Kind) bool {
	switch k {
	case Front:
		return o.Layout.ofLearner()
	case Results:
		return true
	case Incident, Watch:
		return o.Run.Kind == Incident || o.Run.Kind == Watch
	case Check, Solution:
		return o.isDrill()
	case Cure:
		return o.Ending.Asks || len(o.Ending.Changes) > 0
	case Changes: // Links from earlier releases name this screen even where there is no choice to offer.
		return o.Has(Cure) && !o.Run.Rehearsal
	case Happened:
		return o.Has(Remember)
	case CourseEnd: // In earlier releases, courses ended with a drill.
		return o.Ending.EndsCourse || o.isDrill()
	}
	return k == o.Run.Kind || indexOf(o.ending(), k) >= 0 || indexOf(o.questions(), k) >= 0
}

func (l Layout) ofLearner() bool { return !l.Present && !l.Embed }

func (o Outline) isDrill() bool { return o.Run.Kind == Check || o.Run.Kind == Solution }

// path returns the opening, as stop 0, and the stops that Step and Back jump between. Details has no path, and goes
// stop by stop. So does a learner whom a link has brought to a stop off the path, until they are on it again.
func (o Outline) path() []int {
	if o.Layout.Details {
		return nil
	}
	return append([]int{0}, o.Run.Path...)
}

func (o Outline) atLastStop() bool {
	path := o.path()
	endsPath := len(path) > 1 && o.Run.Stop == path[len(path)-1] && o.Run.InSight == o.Run.Stop
	return endsPath || o.Run.Stops > 0 && o.Run.Stop == o.Run.Stops
}

// ending returns the screens after a lesson's last stop, in the order in which Step leads through them.
func (o Outline) ending() []Screen {
	var knobs, all []Screen
	if o.Ending.Race != "" {
		knobs = append(knobs, Screen{Kind: o.Ending.Race})
	}
	// A clicker cannot drag, so an audience is shown both orders.
	if o.Ending.Race == Knob && (o.Layout.Present || o.Shown.Far) {
		knobs = append(knobs, Screen{Kind: Knob, Far: true})
	}
	if o.Ending.Asks && !o.Run.Rehearsal || o.Shown.Kind == Changes {
		all = append(all, Screen{Kind: Changes})
	}
	for _, variant := range o.ChangesOnTheWay() {
		if o.showsInTurn(variant) {
			all = append(all, Screen{Kind: Cure, Variant: variant, Original: true})
		}
		all = append(all, Screen{Kind: Cure, Variant: variant})
	}
	if o.Ending.KnobLater {
		all = append(all, knobs...)
	} else {
		all = append(knobs, all...)
	}
	if o.Ending.Remember {
		all = append(all, Screen{Kind: Remember})
	}
	if o.Ending.EndsCourse && o.Layout.ofLearner() || o.Shown.Kind == CourseEnd {
		all = append(all, Screen{Kind: CourseEnd})
	}
	return all
}

// showsInTurn reports whether Step shows the two runs of a cure one after the other.
func (o Outline) showsInTurn(variant string) bool {
	return o.Layout.Narrow && !slices.Contains(o.Ending.Races, variant)
}

// ChangesOnTheWay returns the variants that Step shows. A learner sees the change that they chose and, unless it is a
// cure, the cures. In a presentation or a rehearsal, the chosen change is followed by all the others.
func (o Outline) ChangesOnTheWay() []string {
	chosen, way := o.Answers.Chosen, o.Ending.Cures
	if o.Part.Cures != nil {
		way = o.Part.Cures
		if slices.Contains(way, chosen) {
			return way
		}
	} else if o.Layout.Present || o.Run.Rehearsal {
		way = o.Ending.Changes
	} else if slices.Contains(way, chosen) {
		return []string{chosen}
	}
	if chosen == "" {
		return way
	}
	others := slices.DeleteFunc(slices.Clone(way), func(variant string) bool { return variant == chosen })
	return append([]string{chosen}, others...)
}

// questions returns the drill's screens before its solution, up to the first question that is not answered.
func (o Outline) questions() []Screen {
	if !o.isDrill() {
		return nil
	}
	a := o.Answers.Drill
	all := []Screen{{Kind: DrillCause}}
	hasNoPlace := a.Complete() && a.Node == ""
	if a.Cause != "" && !hasNoPlace {
		all = append(all, Screen{Kind: DrillNode})
	}
	if a.Node != "" {
		all = append(all, Screen{Kind: DrillChange})
	}
	if a.Complete() {
		all = append(all, Screen{Kind: DrillTrial})
	}
	return all
}

// neighbour returns the screen after (by = 1) or before (by = -1) the shown one in a list, and false at the list's
// ends.
func (o Outline) neighbour(list []Screen, by int) (Screen, bool) {
	shown := Screen{Kind: o.Shown.Kind, Variant: o.Shown.Variant, Original: o.Shown.Original, Far: o.Shown.Far}
	if shown.Kind.IsClosingCard() {
		shown.Kind = Remember
	}
	shown.Original = shown.Original && o.showsInTurn(shown.Variant) // The window may have become wide enough for both runs.
	i := slices.Index(list, shown) + by
	if i < 0 || i >= len(list) {
		return Screen{}, false
	}
	to := list[i]
	if to.Kind == Cure && to.Variant == shown.Variant { // Both runs of a pair use the same seed.
		to.Seed = o.Shown.Seed
	}
	to.Often = to.Kind == Knob && o.Shown.Kind == Knob && o.Shown.Often
	return to, true
}

func indexOf(list []Screen, k Kind) int {
	return slices.IndexFunc(list, func(s Screen) bool { return s.Kind == k })
}
