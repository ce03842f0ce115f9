// Package lesson is the activity of a scene with stops. A Lesson is at or between its stops, an Attempt shows it with the
// learner's own fault, and an Ending is one of the screens after its last stop.
package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/internal/teaching/tour"
	"tabletop/scenes"
	"tabletop/wasm/internal/activity"
	"tabletop/wasm/internal/cure"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/menu"
	"tabletop/wasm/internal/place"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
	"tabletop/wasm/internal/sandbox"
	"tabletop/wasm/internal/screen"
	"tabletop/wasm/internal/seedcache"
	"tabletop/wasm/internal/session"
)

// Lesson is a scripted or recorded run, with what the learner has answered in it.
type Lesson struct {
	activity.Base
	// run is the lesson's own run. The session shows another while the learner's own fault or commands are played.
	run *scenes.Run
	// home is the run that was opened or decided on. Any other is an improvisation.
	home  *scenes.Run
	setup string // the seed and the settings for which the answers hold

	answers place.Lesson // Its guesses and faults are not used.
	guesses map[int]int  // the index of the guessed option, by the position of the stop that asks
	solved  solvedTask
	known   *known
}

// solvedTask is a task for which the learner has just made the lesson's own move.
type solvedTask struct {
	text string
	stop int // the position of the stop that shows the result
}

// known has the facts about the scene that take further runs to find out.
type known struct {
	wrong   map[string]bool   // whether each variant goes wrong with the scene's own seed
	winners map[[2]string]int // see winnerIn; by variant and setup
	trials  cure.Cache
}

// At opens a lesson at a place. It returns an activity even with an error.
func At(b activity.Base, p place.Place) (activity.Activity, error) {
	l := Lesson{Base: b, known: &known{wrong: map[string]bool{}, winners: map[[2]string]int{}}}
	l.follow()
	l.home = l.Tree.Branches[0].Source.Open().Data().Run
	// The lesson may have changed since the link was made. Its position is worth showing even if the answers no longer fit.
	if answered, err := l.withAnswers(p); err == nil {
		l = answered
	} else {
		defer func() { b.Notice = "the answers in this address are left out: " + err.Error() }()
	}
	var shown activity.Activity
	var err error
	switch kind := p.Screen.Kind; {
	case l.Data().Growing():
		return sandbox.New(b, l).At(p)
	case kind != "" && kind != screen.Stop:
		shown, err = Ending{Lesson: l}.show(p.Screen, false)
	case p.Lesson.Task != nil:
		shown, err = l.attemptAt(p)
	default:
		return l, l.GoTo(p)
	}
	if err != nil {
		return l, err
	}
	return shown, nil
}

// withAnswers takes the answers of a place, after checking them as it would check clicks.
func (l Lesson) withAnswers(p place.Place) (_ Lesson, err error) {
	a, sc := p.Lesson, l.Scene()
	if len(p.Drill.Checks) > 0 || p.Drill.Answer != (intent.Answer{}) {
		return l, errors.New("only the drill has checks, and asks for a cause")
	}
	// A link may name the variant in which the lesson opens as one of its fixes.
	isOpening := func(variant string) bool { return variant == sc.Opens && variant == sc.DefaultVariant }
	for _, variant := range append(a.Tried, a.Chosen) {
		if variant != "" && !isOpening(variant) {
			err = cmp.Or(err, l.checkChange(variant))
			l.noteTried(variant)
		}
	}
	if !isOpening(a.Chosen) {
		l.answers.Chosen = a.Chosen
	}
	if sc.Knob != nil && a.Handle != "" {
		err = cmp.Or(err, l.placeHandle(a.Handle))
	}
	if d, _ := l.run.Decision(); a.Decided != "" && (d == nil || !d.Has(a.Decided)) {
		err = cmp.Or(err, fmt.Errorf("the decision has no variant %.40q", a.Decided))
	}
	l.answers.Decided, l.answers.SawFailure = a.Decided, a.SawFailure
	for _, g := range a.Guesses {
		position, missing := session.StopOfLink(l.run, g.Stop)
		err = cmp.Or(err, missing, l.guess(position, g.Option))
	}
	return l, err
}

// follow takes the session's scripted run as the lesson's own, and forgets the answers that belong to another.
func (l *Lesson) follow() {
	run := l.Data().Run
	if r, isLive := l.Run.(*runs.Live); isLive {
		run = r.Script().Run
	}
	if l.Setup() != l.setup {
		l.answers = place.Lesson{}
	}
	if run != l.run { // Another run has other right answers.
		l.guesses, l.answers.Decided = nil, ""
	}
	l.run, l.setup = run, l.Setup()
}

// FollowRun returns the activity that suits the session's run, after an intent that may have changed it.
func (l Lesson) FollowRun() activity.Activity {
	l.follow()
	if l.Data().Growing() {
		return sandbox.New(l.Base, l)
	}
	return l
}

// isSimulated reports whether the lesson can be run with other variants and seeds, which a recorded one cannot.
func (l Lesson) isSimulated() bool { return l.Scene().Kind != scenes.Recorded }

// isTour reports whether the run is "Raft in five minutes". It ends with a closing card of its own, and has no cure.
func (l Lesson) isTour() bool { return l.Scene().ID == tour.Scene && l.run.Variant.ID == tour.Variant }

// trials returns what the knob and the cures need of the lesson.
func (l Lesson) trials() cure.Lesson {
	ending := func(shown screen.Screen) cure.Ending { return Ending{Lesson: l, shown: shown} }
	return cure.Lesson{Base: l.Base, Handle: l.answers.Handle, Cache: &l.known.trials, Ending: ending}
}

// isTried reports whether the run is of a variant that the learner has tried as a fix.
func (l Lesson) isTried() bool { return slices.Contains(l.answers.Tried, l.run.Variant.ID) }

func (l Lesson) Next(unit string) activity.Move {
	l.solved = solvedTask{}
	within, hasStop := l.NextStop(l, unit)
	switch isWhole := l.Part.Stops(l.run) == nil; {
	case !hasStop && l.exitsAtLastStop():
		return activity.Move{}
	case hasStop || isWhole && !l.Learning():
		return within
	case l.takesHarmlessWay():
		return l.toHarmfulWay()
	}
	e := Ending{Lesson: l}
	all := e.screens()
	first := 0
	// After a variant that the learner has tried, skip the knob, whose runs do not use that variant.
	if l.isTried() {
		first = max(0, slices.IndexFunc(all, func(s screen.Screen) bool { return s.Kind == screen.Changes || s.Kind == screen.Remember }))
	}
	if len(all) == 0 {
		return activity.Move{}
	}
	return activity.Show(all[first], e.StepTo)
}

// exitsAtLastStop reports whether Step at the last stop goes to the next slide of the surrounding deck, and skips the
// ending. A lesson in a talk never does, so that the talk is the same inside and outside a deck.
func (l Lesson) exitsAtLastStop() bool {
	return l.Layout.Deck && l.Part.Stops(l.run) == nil && l.Part.Cures(l.run) == nil && !l.Part.IsWalked()
}

func (l Lesson) Previous(unit string) activity.Move {
	l.solved = solvedTask{}
	return l.PreviousStop(l, unit)
}

// ToEnd goes to the screen from which Step leaves the lesson.
func (l Lesson) ToEnd() (activity.Activity, error) {
	e := Ending{Lesson: l}
	endsAtLastStop := l.exitsAtLastStop() || !l.Learning() && l.Part.Stops(l.run) == nil
	if all := e.screens(); len(all) > 0 && !endsAtLastStop {
		return e.StepTo(lastOf(all[len(all)-1]), false)
	}
	return l, l.Transport.SeekPosition(l.PathEnd(l.run))
}

func (l Lesson) Handle(r intent.Request) (activity.Activity, error) {
	if r.Effect == intent.Moves {
		l.solved = solvedTask{}
	}
	switch x := r.Intent.(type) {
	case intent.Screen, intent.Knob, intent.Cure, intent.Drag:
		return Ending{Lesson: l}.Handle(r)
	case intent.Guess:
		err := l.takeGuess(x)
		return l, err
	case intent.Decide:
		return l.decide(x, r.Animate)
	case intent.Order:
		return l.order(x.Racer)
	case intent.Try:
		return l.try(x.Variant, r.Animate)
	case intent.Attempt:
		return l.attempt(x.Text, nil, r.Animate)
	case intent.Solve:
		return l.solve(r.Animate)
	case intent.Often:
		return nil, errors.New("often: there is no race with a handle here")
	case intent.Act, intent.Repair:
		return l.takeOver(r)
	case intent.Command:
		if !l.isSimulated() || strings.HasPrefix(x.Text, menu.HealMove) {
			return l.takeOver(r)
		}
		err := l.Command(x.Text)
		return l.FollowRun(), err
	}
	err := l.Session.Handle(r)
	return l.FollowRun(), err
}

// takeOver ends the lesson's script, and gives the user's command to the cluster as in a sandbox.
func (l Lesson) takeOver(r intent.Request) (activity.Activity, error) {
	return sandbox.New(l.Base, l).Handle(r)
}

// solve goes on from a task like Step, and has the next stop acknowledge that the learner has made the move.
func (l Lesson) solve(animate bool) (activity.Activity, error) {
	task, m := l.Display.Task(), l.Next("")
	if task == nil || !l.Learning() || m.Do == nil {
		return nil, errors.New("solve: it is not the learner's turn")
	}
	next, err := m.Do(animate)
	if at, isAtStop := next.(Lesson); isAtStop {
		at.solved = solvedTask{text: task.Text, stop: l.Player.StopInSight()}
		return at, err
	}
	return next, err
}

func (l *Lesson) takeGuess(x intent.Guess) error {
	if x.Stop == nil && x.Question == "" {
		return errors.New("guess: step and option are expected")
	}
	if x.Stop == nil {
		return l.guess(1+slices.Index(l.run.QuestionIDs(), string(x.Question)), x.Option)
	}
	position, err := l.run.Position(*x.Stop)
	if err != nil {
		return fmt.Errorf("guess: %w", err)
	}
	return l.guess(position, x.Option)
}

// guess records the option that the learner has picked at the stop with a position.
func (l *Lesson) guess(stop, option int) error {
	if stop < 1 || l.run.Stops[stop-1].Question == nil {
		return fmt.Errorf("guess: stop %d has no question", l.run.Reached(stop))
	}
	if options := len(l.run.Stops[stop-1].Question.Options); option < 0 || option >= options {
		return fmt.Errorf("guess: there is no option %d; valid: 0 to %d", option, options-1)
	}
	guesses := map[int]int{}
	maps.Copy(guesses, l.guesses)
	l.guesses, guesses[stop] = guesses, option
	return nil
}

func (l Lesson) Place() place.Place {
	p := l.Base.Place()
	p.Lesson = l.answers
	for _, stop := range sorting.Sorted(maps.Keys(l.guesses)) {
		p.Lesson.Guesses = append(p.Lesson.Guesses, place.Guess{Stop: session.LinkToStop(l.run, stop), Option: l.guesses[stop]})
	}
	if p.Lesson.Decided == l.run.Variant.ID && l.Part.Number() == 0 { // Outside a talk, the variant says as much.
		p.Lesson.Decided = ""
	}
	return p
}

func (l Lesson) Stage() activity.Stage {
	stage := l.StageOf(screen.Stop)
	stage.Scripted, stage.RacersAt = l.run == l.home && !l.Compares(), l.stopWithRacers()
	return stage
}

func (l Lesson) View(out *protocol.View) {
	Ending{Lesson: l}.View(out)
	if l.exitsAtLastStop() {
		out.Progress.After = []screen.Kind{}
	}
	out.Decision, out.Replays, out.Trying = l.describeDecision(), l.replaysHarmfulWay(), l.isTried()
	out.Prompt, out.Unasked = l.describePrompt(out.Decision), l.unaskedStops()
	if l.solved.stop == l.Player.StopInSight() {
		out.Solved = l.solved.text
	}
}

// Identify says whether the lesson is the tour, and how far the learner has come in it.
func (l Lesson) Identify(out *protocol.View) {
	reached, isLive := l.Player.StopReached(), l.Data().Growing()
	if r, _ := l.Run.(*runs.Live); isLive {
		reached = len(r.Branch.LessonStops())
	}
	// Store no place in a variant without the failure, because Continue would lead to where the lesson cannot be finished.
	// The harmless choice at a decision is the exception, since Step goes on from there to the failure.
	if misses := l.missesFailure(); reached > 0 && (!misses || l.avoidsFailure()) {
		out.Reached = &protocol.Reached{Stop: l.run.Reached(reached), Done: !isLive && !misses && reached >= l.PathEnd(l.run)}
	}
	if !l.isTour() {
		return
	}
	out.Tour = &protocol.Tour{Title: l.run.Variant.Title}
	for _, id := range tour.Lessons() {
		if sc, err := l.Library.Find(id); err == nil {
			out.Tour.Lessons = append(out.Tour.Lessons, protocol.DeeperLesson{ID: id, Title: sc.Title})
		}
	}
}

// missesFailure reports whether the learner has not yet seen the lesson's failure, and is in a variant without it.
// The variant that a course names, and the tour, are lessons of their own.
func (l Lesson) missesFailure() bool {
	isOther := l.run.Variant.ID != cmp.Or(l.Part.Entry().Variant, l.Scene().DefaultVariant) && !l.isTour()
	return isOther && l.isSimulated() && !l.run.Bad && l.answers.SawFailure == nil && l.goesWrong(l.Scene().DefaultVariant)
}

// Work counts the knob's runs from the last stop on, so that they are ready when it is shown. Details shows a Census.
func (l Lesson) Work() activity.Work {
	w := activity.Work{Prepare: l.prepare(l.Next)}
	switch k := l.Scene().Knob; {
	case !l.isSimulated():
	case !l.Learning():
		w.Counts = censusCounts(l.Session)
	case k != nil && l.Player.StopInSight() >= l.run.PathEnd():
		w.Counts = l.trials().KnobCounts(k.Values)
	}
	return w
}

// prepare returns the work on the cure that Step leads to, if it leads to one.
func (l Lesson) prepare(next func(unit string) activity.Move) func(func() bool) bool {
	return func(hasTime func() bool) bool {
		if coming := next("").Coming; coming != nil && coming.Screen == screen.Cure {
			return l.trials().Prepare([]string{coming.Variant}, hasTime)
		}
		return l.trials().Prepare(nil, hasTime)
	}
}

func censusCounts(s *session.Session) seedcache.Demand {
	const seeds = 1000
	o := s.Tree.Options
	o.Variant = s.Data().Variant.ID
	return seedcache.Demand{Scene: s.Tree.Scene, Options: []scenes.Options{o}, Runs: seeds, Idle: true}
}

// Census returns how many of the seeds run so far end as a session's original run does. It is nil unless the run is
// scripted, because no other run has an ending to compare.
func Census(s *session.Session, counter seedcache.Counter) *protocol.Census {
	if _, isScripted := s.Run.(*runs.Scripted); !isScripted {
		return nil
	}
	run, d := s.Tree.Branches[0].Source.Open().Data(), censusCounts(s)
	counts := counter.Of(d.Scene, d.Options[0], d.Runs)
	out := &protocol.Census{Done: len(counts), Of: d.Runs, Outcome: string(run.Outcome)}
	linearizable := run.Linearizable != nil && *run.Linearizable
	for _, r := range counts {
		if r.Outcome == run.Outcome && r.AsDocumented == run.AsDocumented && r.Linearizable == linearizable {
			out.Same++
		}
	}
	var settings []string
	for _, set := range run.Settings {
		if set.Value != "" {
			settings = append(settings, set.Key+" "+set.Value)
		}
	}
	out.Settings = strings.Join(settings, ", ")
	return out
}
