package lesson

import (
	"errors"
	"fmt"
	"slices"

	"tabletop/internal/teaching/compare"
	"tabletop/internal/teaching/drag"
	"tabletop/render/view"
	"tabletop/wasm/internal/activity"
	"tabletop/wasm/internal/cure"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/place"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
	"tabletop/wasm/internal/session"
)

// Ending is a lesson at one of the screens after its last stop. It shows the cards itself. A knob or a cure is an activity
// of package cure, which asks the Ending for what lies before and after it.
type Ending struct {
	Lesson
	shown   screen.Screen // zero while the lesson is still at its stops, and only asks what follows them
	diagram *view.RaceDiagram
}

// screens returns the screens after the last stop, in the order in which Step leads through them. A cure is one entry.
func (e Ending) screens() []screen.Screen {
	var all []screen.Screen
	asks, _, way := e.changesOnTheWay()
	if asks && !e.IsRehearsal() || e.shown.Kind == screen.Changes { // A rehearsal's changes are listed with its logs.
		all = append(all, screen.Screen{Kind: screen.Changes})
	}
	for _, variant := range way {
		all = append(all, screen.Screen{Kind: screen.Cure, Variant: variant, Dragged: true})
	}
	// A talk or a link that chooses stops gets no closing cards.
	if e.Part.Stops(e.run) != nil {
		return append(e.races(), all...)
	}
	if e.Scene().Knob != nil && e.Scene().KnobFollowsChanges() {
		all = append(all, e.races()...)
	} else {
		all = append(e.races(), all...)
	}
	all = append(all, screen.Screen{Kind: screen.Remember})
	if e.isTour() { // The tour ends with its closing card.
		return all
	}
	return append(all, e.CourseEnd(e.shown.Kind)...)
}

// races returns the screens that show how timing decides the outcome.
func (e Ending) races() []screen.Screen {
	sc, isShown := e.Scene(), e.shown.Kind == screen.Knob || e.shown.Kind == screen.Race
	isOnTheWay := !e.isTour() && (sc.Knob == nil || sc.KnobIsOnPath())
	if e.Part.Stops(e.run) != nil {
		isOnTheWay = e.hasChosenOrder()
	}
	knob, far := screen.Screen{Kind: screen.Knob, Dragged: true}, screen.Screen{Kind: screen.Knob, Dragged: true, Far: true}
	switch {
	case !e.isSimulated() || !isShown && !isOnTheWay:
	// A speaker with only a clicker cannot drag the handle, so add a screen with the handle at its other end.
	case sc.Knob != nil && (e.Layout.Present || e.shown.Far):
		return []screen.Screen{knob, far}
	case sc.Knob != nil:
		return []screen.Screen{knob}
	case len(e.run.Racers) == 2:
		return []screen.Screen{{Kind: screen.Race}}
	}
	return nil
}

// changesOnTheWay reports whether the learner is asked "Which change helps?". It returns the changes that the lesson has,
// and those that Step shows, in order.
//
// A learner sees the change that they chose and then, if it does not fix the failure, those that do. In a presentation or
// a rehearsal, the chosen change is followed by all the others. If a course selects cures, those are shown, after the
// chosen one if it is not among them.
func (e Ending) changesOnTheWay() (asks bool, changes, way []string) {
	sc, chosen, named := e.Scene(), e.answers.Chosen, e.Scene().Cure()
	triesOthers := e.shown.Kind == screen.Changes || chosen != "" && chosen != named
	selected, showsAll := e.Part.Cures(e.run), e.IsRehearsal()
	switch {
	case selected != nil && (e.isSimulated() || e.Part.Stops(e.run) != nil):
		if slices.Contains(selected, chosen) {
			chosen = ""
		}
		changes, way = selected, selected
	case !e.isSimulated() || e.isTour() || e.Part.Stops(e.run) != nil:
	case named != "" && !triesOthers && !sc.ComparesChanges():
		changes, way = []string{named}, []string{named}
	default:
		_, isListed := e.Page.Fixes[sc.Text]
		asks = len(sc.Changes()) > 1 || isListed && len(sc.Changes()) > 0
		// Finding out which variants fix the failure takes a run of each. If the learner will first be asked, that can wait.
		if e.shown.Kind != "" || !asks {
			offered, worse := e.changes()
			changes, way = append(offered, worse...), e.cures()
		}
		if named != "" { // The scene's line "cure" names the fix that ends the lesson, whatever else the learner has tried.
			way = []string{named}
		}
		showsAll = showsAll || e.Layout.Present && (named == "" || !sc.ComparesChanges())
		if showsAll {
			way = changes
		}
	}
	if chosen != "" && slices.Contains(way, chosen) && !showsAll {
		return asks, changes, []string{chosen}
	}
	for _, first := range []string{chosen, e.shown.Variant} {
		if first != "" && (first == chosen || !slices.Contains(way, first)) {
			way = append([]string{first}, slices.DeleteFunc(slices.Clone(way), func(variant string) bool { return variant == first })...)
		}
	}
	return asks, changes, way
}

// lastOf returns the outcomes of a cure, at which Back enters it. It returns any other screen unchanged.
func lastOf(s screen.Screen) screen.Screen {
	s.Outcomes = s.Kind == screen.Cure
	return s
}

func (e Ending) Next(string) activity.Move { return e.toNeighbour(1) }

func (e Ending) Previous(string) activity.Move { return e.toNeighbour(-1) }

func (e Ending) toNeighbour(by int) activity.Move {
	all, to := e.screens(), screen.Screen{Kind: screen.Stop}
	i := by + slices.IndexFunc(all, func(s screen.Screen) bool {
		return s.Kind == e.shown.Kind && s.Variant == e.shown.Variant && s.Far == e.shown.Far
	})
	if 0 <= i && i < len(all) {
		to = all[i]
	}
	switch {
	case e.IsRehearsal() && e.shown.Kind == screen.Cure && to.Kind != screen.Cure:
		return activity.Move{Exit: protocol.Logs}
	case i >= len(all):
		return activity.Move{}
	case by < 0:
		to = lastOf(to)
	}
	to.Often = to.Kind == screen.Knob && e.shown.Kind == screen.Knob && e.shown.Often
	return activity.Show(to, e.StepTo)
}

// StepTo puts the race's handle back to its start before a cure that the handle moves. The run fails there without the
// cure. Elsewhere it may end well either way, and a useless cure would seem to work.
func (e Ending) StepTo(to screen.Screen, animate bool) (activity.Activity, error) {
	if to.Kind == screen.Cure && drag.Cures(e.Scene(), to.Variant) {
		e.answers.Handle = ""
	}
	return e.show(to, animate)
}

// show switches to a screen, and leaves the lesson's run at its end.
func (e Ending) show(to screen.Screen, animate bool) (activity.Activity, error) {
	sc := e.Scene()
	if to.Kind == screen.Race && sc.Knob != nil {
		to.Kind, to.Dragged = screen.Knob, true
	}
	if to.Kind == screen.Changes && e.isSimulated() && len(sc.Variants) > 1 {
		asks, _, _ := e.changesOnTheWay()
		if offersChoice := asks || sc.Cure() != "" && len(sc.Changes()) > 1; offersChoice {
			e.shown = to // This puts the screen into the list, even if Step would pass it by.
		} else {
			to = screen.Screen{Kind: screen.Cure, Variant: append(sc.Changes(), sc.Variants[1])[0].ID}
		}
	}
	var shown activity.Activity
	var err error
	switch {
	case to.Kind == screen.Stop && e.shown.Kind == "":
		e.Transport.Stop()
		return e.Lesson, nil
	case to.Kind == screen.Stop: // A talk's last stop may not be the lesson's.
		return e.Lesson, e.Transport.SeekPosition(e.PathEnd(e.run))
	case to.Kind == screen.Knob || to.Kind == screen.Cure:
		shown, err = e.showTrial(to, animate)
	default:
		shown, err = e.showCard(to)
	}
	if err == nil && e.Compares() {
		err = e.Compare("")
	}
	if err != nil {
		return nil, err
	}
	return shown, e.Transport.SeekPosition(e.Data().PathEnd())
}

func (e Ending) showTrial(to screen.Screen, animate bool) (activity.Activity, error) {
	if !e.isSimulated() {
		return nil, fmt.Errorf("%s: only a simulated lesson has that", to.Kind)
	}
	if to.Kind == screen.Cure {
		if err := e.checkChange(to.Variant); err != nil {
			return nil, err
		}
		if to.Outcomes && drag.Cures(e.Scene(), to.Variant) {
			e.answers.Handle = ""
		}
		// A cure that Step and Back would skip becomes the learner's choice.
		e.shown = screen.Screen{Kind: screen.Cure}
		if _, _, way := e.changesOnTheWay(); !slices.Contains(way, to.Variant) {
			e.answers.Chosen = to.Variant
		}
		e.noteTried(to.Variant)
	}
	return e.trials().Open(to, animate)
}

func (e Ending) showCard(to screen.Screen) (activity.Activity, error) {
	e.diagram = nil
	if to.Kind == screen.Race { // A link can open the race even if Step would pass it by.
		e.shown, e.diagram = to, &view.RaceDiagram{Race: e.run.Sequence()}
	}
	if !slices.ContainsFunc(e.screens(), func(s screen.Screen) bool { return s.Kind == to.Kind }) {
		return nil, to.Kind.Missing()
	}
	e.shown = screen.Screen{Kind: to.Kind}
	switch {
	case to.Kind == screen.Changes && !slices.Contains(e.cures(), e.answers.Chosen):
		e.answers.Chosen = ""
	case to.Kind == screen.Remember && e.avoidsFailure(): // The closing card shows the failure that it speaks of.
		err := e.takeWay(e.Scene().DefaultVariant)
		return e, err
	}
	return e, nil
}

// Adopt returns the lesson with a trial's run as its own.
func (e Ending) Adopt(s *session.Session) activity.Activity {
	e.Session = s
	e.setup = e.Setup()
	return e.FollowRun()
}

func (e Ending) Handle(r intent.Request) (activity.Activity, error) {
	switch x := r.Intent.(type) {
	case intent.Screen:
		return e.show(screen.Screen{Kind: screen.Kind(x.Name)}, r.Animate)
	case intent.Drag:
		return e.drag(string(x.Value))
	case intent.Knob:
		seed, err := x.Seed.Seed()
		if err != nil {
			return nil, err
		}
		if x.Dragged {
			return e.drag("")
		}
		return e.show(screen.Screen{Kind: screen.Knob, Value: string(x.Value), Seed: seed}, false)
	case intent.Cure:
		return e.showCure(x, r.Animate)
	case intent.Guess:
		if err := e.takeGuess(x); err != nil {
			return nil, err
		}
		return e.show(e.shown, false)
	case intent.Decide, intent.Order:
		return nil, fmt.Errorf("%s: there is nothing to decide here", r.Name)
	}
	if r.Effect == intent.KeepsScreen {
		return e, e.Session.Handle(r)
	}
	return e.Lesson.Handle(r)
}

func (e Ending) showCure(x intent.Cure, animate bool) (activity.Activity, error) {
	seed, err := x.Seed.Seed()
	if err != nil {
		return nil, err
	}
	to := screen.Screen{Kind: screen.Cure, Variant: x.Variant, Seed: seed, Dragged: x.Dragged}
	if x.Screen != nil {
		to.Step = max(0, *x.Screen-1)
	}
	if x.Variant != e.shown.Variant {
		e.answers.Chosen = x.Variant
		return e.StepTo(to, animate)
	}
	to.Original, to.Often = x.Original, e.shown.Often
	if x.Screen == nil { // The viewer only turns to the other run, so the handle stays.
		return e.show(to, animate)
	}
	return e.StepTo(to, animate)
}

// drag sets the race's handle to a value, or leaves it where it was if value is empty, and shows the resulting run.
func (e Ending) drag(value string) (activity.Activity, error) {
	if e.Scene().Knob == nil {
		return nil, errors.New("drag: this lesson has no handle")
	}
	if value != "" {
		if err := e.placeHandle(value); err != nil {
			return nil, err
		}
	}
	return e.show(cure.Dragged(e.Scene(), e.shown), false)
}

func (l *Lesson) placeHandle(value string) error {
	at, err := l.Scene().Knob.Position(value)
	if err == nil {
		l.answers.Handle = l.Scene().Knob.Setting(at).Value
	}
	return err
}

func (e Ending) Place() place.Place {
	p := e.Lesson.Place()
	p.Screen, p.Seek = e.shown, nil
	return p
}

func (e Ending) Stage() activity.Stage {
	stage := e.StageOf(e.shown.Kind)
	stage.OnlyLearn, stage.Race = true, e.diagram
	if e.shown.Kind == screen.Remember {
		stage.Recalled = e.run.DecisiveStop()
	}
	return stage
}

func (e Ending) State(out *protocol.State) { out.Turn = nil }

func (e Ending) View(out *protocol.View) {
	e.Identify(out)
	e.Base.View(out)
	if e.shown.Kind != "" {
		out.Talk.Note = "" // It belongs to the last stop.
	}
	if e.guesses != nil {
		out.Guesses = e.guesses
	}
	for _, s := range e.screens() {
		part := s.Kind
		if part == screen.Cure { // The changes share a segment, so that the answers do not change the bar.
			part = screen.Changes
		}
		out.Progress.Add(part, s.Kind == e.shown.Kind)
	}
	switch sc := e.Scene(); e.shown.Kind {
	case screen.Changes:
		out.Changes = e.describeChanges()
	case screen.Remember:
		out.Closing = &protocol.Closing{Stop: e.run.DecisiveStop(), Knob: sc.Knob != nil && !sc.KnobIsOnPath()}
		out.Closing.Changes = sc.Cure() != "" && len(sc.Changes()) > 1 && !sc.ComparesChanges()
		if _, changes, way := e.changesOnTheWay(); len(changes) == 1 && !slices.Contains(way, changes[0]) {
			out.Closing.WhatIf = changes[0]
		}
	}
}

func (e Ending) Work() activity.Work {
	w := activity.Work{Prepare: e.prepare(e.Next)}
	if e.shown.Kind != screen.Changes {
		return w
	}
	// A scene from a search or an incident may have too many changes, with too long runs, to prepare them all.
	if _, isListed := e.Page.Fixes[e.Scene().Text]; !isListed {
		w.Prepare = func(hasTime func() bool) bool { return e.trials().Prepare(e.candidates(), hasTime) }
	}
	if compare.CountsBadRuns(e.Scene()) {
		isUntried := func(variant string) bool { return !slices.Contains(e.answers.Tried, variant) }
		w.Counts = e.trials().ChangesCounts(slices.DeleteFunc(e.candidates(), isUntried), false)
	}
	return w
}
