package screen

import (
	"slices"
)

// Outline is all that decides where Step and Back lead.
type Outline struct {
	Shown   Screen
	Answers Answers
	Run     Run
	Ending  Ending
	Layout  Layout
	Part    Part
}

// Run is what is open, and where its player stands.
type Run struct {
	Kind           Kind  // its own screen
	Stop, Stops    int   // reached, of all
	Path           []int // the stops that a learner is led through
	InSight        int   // the stop that is reached, or that a step leads to
	AtStart, AtEnd bool
	Moving         bool
	Rehearsal      bool // it simulates an incident, whose screen lists its cures
	Tried          bool // it is the whole run of a change that the learner has tried
	AwaitsOrder    bool // it stands where the learner chooses what a paused node reads first
	Ordered        bool // and they have chosen
	HarmlessWay    bool // a room has chosen the order of a race in which nothing goes wrong
	MainIncident   int  // of logs, 0 for none
}

// Ending is what a lesson has after its last stop. It is zero for what is no lesson.
type Ending struct {
	Race       Kind     // Knob or Race, empty for neither
	KnobLater  bool     // it follows the changes, because its runs have one of them
	Asks       bool     // it has several variants to choose from
	Changes    []string // the variants that are shown beside the original
	Cures      []string // those of them that work
	Races      []string // the variants whose cure is the diagram of the race
	Remember   bool
	EndsCourse bool
}

// Layout is how the page is used.
type Layout struct {
	Details bool
	Present bool // by a speaker, who may have only a clicker
	Embed   bool // within another page
	Deck    bool // that page gets Step and Back beyond the lesson's stops
	Narrow  bool // the stage has room for one run
}

// Has reports whether what is open has a kind of screen.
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
	case Changes: // released links name it also where Step has no choice to offer
		return o.Has(Cure) && !o.Run.Rehearsal
	case Happened:
		return o.Has(Remember)
	case CourseEnd: // released courses ended with a drill
		return o.Ending.EndsCourse || o.isDrill()
	}
	return k == o.Run.Kind || indexOf(o.ending(), k) >= 0 || indexOf(o.questions(), k) >= 0
}

func (l Layout) ofLearner() bool { return !l.Present && !l.Embed }

func (o Outline) isDrill() bool { return o.Run.Kind == Check || o.Run.Kind == Solution }

// path returns the opening and the stops that Step and Back skip between. Details has none, and goes stop by stop. So does
// a learner whom a link has brought to another stop, until they are on the path again.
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
	if o.Ending.Race == Knob && (o.Layout.Present || o.Shown.Far) { // a clicker cannot drag, so a room gets both orders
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

// ChangesOnTheWay returns the variants that Step shows. A learner sees the change of their choice, and unless that
// works, those that do. A room, and the engineer whose incident it is, see all others after their choice.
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

// questions returns the drill's screens before its solution, up to the first that is not answered.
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

// neighbour returns the screen after (by 1) or before (by -1) the one that is shown, and false beyond a list's ends.
func (o Outline) neighbour(list []Screen, by int) (Screen, bool) {
	shown := Screen{Kind: o.Shown.Kind, Variant: o.Shown.Variant, Original: o.Shown.Original, Far: o.Shown.Far}
	if shown.Kind.IsClosingCard() {
		shown.Kind = Remember
	}
	shown.Original = shown.Original && o.showsInTurn(shown.Variant) // the window may have grown
	i := slices.Index(list, shown) + by
	if i < 0 || i >= len(list) {
		return Screen{}, false
	}
	to := list[i]
	if to.Kind == Cure && to.Variant == shown.Variant { // the other run of the same pair
		to.Seed = o.Shown.Seed
	}
	to.Often = to.Kind == Knob && o.Shown.Kind == Knob && o.Shown.Often
	return to, true
}

func indexOf(list []Screen, k Kind) int {
	return slices.IndexFunc(list, func(s Screen) bool { return s.Kind == k })
}
