package navigator

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"

	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
	"tabletop/wasm/internal/session"
)

// This file turns the page's intents into calls of typed methods. No other file of the package reads an intent.

// decoder reads the fields of one type of intent, and calls the method that carries it out.
type decoder func(*Navigator, protocol.Intent) error

// decoders holds the intents that the navigator handles itself. It forwards all others to the session.
var decoders = map[string]decoder{
	"next":         func(n *Navigator, x protocol.Intent) error { return n.press(stepButton, x.Unit, x.Animate) },
	"previous":     func(n *Navigator, x protocol.Intent) error { return n.press(backButton, x.Unit, x.Animate) },
	"solve":        func(n *Navigator, x protocol.Intent) error { return n.solve(x.Animate) },
	"screen":       decodeScreen,
	"address":      func(n *Navigator, x protocol.Intent) error { return n.goToAddress(x.Text) },
	"leave":        decodeLeave,
	"attempt":      func(n *Navigator, x protocol.Intent) error { return n.attempt(x.Text, x.Animate) },
	"watch":        func(n *Navigator, x protocol.Intent) error { return n.watch(x.Step) },
	"knob":         decodeKnob,
	"cure":         decodeCure,
	"try":          func(n *Navigator, x protocol.Intent) error { return n.try(x.Variant, x.Animate) },
	"decide":       func(n *Navigator, x protocol.Intent) error { return n.decide(x.Variant, x.On, x.Animate) },
	"order":        func(n *Navigator, x protocol.Intent) error { return n.order(x.Option, x.Animate) },
	"drag":         decodeDrag,
	"often":        func(n *Navigator, x protocol.Intent) error { return n.showOften(x.On) },
	"race":         func(n *Navigator, x protocol.Intent) error { return n.showWaking(x.On) },
	"guess":        decodeGuess,
	"check":        decodeCheck,
	"choose":       func(n *Navigator, x protocol.Intent) error { return n.choose(x.Text) },
	"answer":       decodeAnswer,
	"reveal":       func(n *Navigator, _ protocol.Intent) error { return n.reveal() },
	"counted":      func(n *Navigator, x protocol.Intent) error { return n.counted(x.Job) },
	"learn":        func(n *Navigator, x protocol.Intent) error { return n.chooseLearn(x.On) },
	"layout":       func(n *Navigator, x protocol.Intent) error { return n.chooseLayout(x.Text, x.On) },
	"part":         decodePart,
	"keep-logs":    decodeKeepLogs,
	"course":       func(n *Navigator, x protocol.Intent) error { return n.chooseCourse(x.List, x.Text) },
	"list-changes": decodeListChanges,
}

// withoutRun lists the intents that are decoded even while no scene is open.
var withoutRun = []string{"learn", "layout", "part", "keep-logs", "course", "list-changes"}

// Ask carries out an intent that is given as JSON.
func (n *Navigator) Ask(source []byte) protocol.Reply {
	x, err := intent.Parse(source, append(slices.Sorted(maps.Keys(decoders)), session.IntentTypes()...))
	if err != nil {
		n.err = err.Error()
		return protocol.Reply{Error: n.err}
	}
	return n.Do(x)
}

// Do carries out an intent.
func (n *Navigator) Do(x protocol.Intent) protocol.Reply {
	// Pointing at a word must not discard the pictures that are ready for a drag.
	onlyPoints := x.Type == "point" && n.hand.wanted == ""
	if x.Type != "counted" && !onlyPoints {
		n.releaseHand()
	}
	return n.do(x)
}

func (n *Navigator) do(x protocol.Intent) protocol.Reply {
	n.reply, n.keptPicture = protocol.Reply{}, false
	answers := n.answers // A shallow copy is enough, because the map and slices are replaced and never modified.
	task := n.task()
	if err := n.dispatch(x); err != nil {
		n.answers = answers
		n.reply.Error = err.Error()
	}
	n.forgetSolvedTask()
	leavesTask := task != nil && (n.task() != task || n.session.Status().Moving)
	if leavesTask { // The learner selected a node only to act on it.
		n.session.Display.Deselect()
	}
	if x.Type != "counted" { // A finished count is not the user's action, so it must not clear their last error.
		n.err = n.reply.Error
	}
	n.session.SetLearn(n.learning())
	n.session.Display.AlwaysHint(n.layout.Present && !n.showsOnlyChosen())
	n.session.Display.OfferRacersAt(n.stopWithRacers())
	n.session.Display.Recall(n.recalledStop())
	if !n.keptPicture && x.Type != "point" {
		n.stageRace()
	}
	return n.reply
}

func (n *Navigator) dispatch(x protocol.Intent) error {
	if n.showsOwnRun() && !n.keepsAttempt(x) {
		return n.moveOnFromAttempt(x)
	}
	decode, own := decoders[x.Type]
	switch {
	case !own:
		return n.forward(x)
	case !slices.Contains(withoutRun, x.Type) && !n.isOpen():
		return fmt.Errorf("%s: no scene is open", x.Type)
	}
	return decode(n, x)
}

// forward hands an intent to the session, and shows the screen that follows from it.
func (n *Navigator) forward(x protocol.Intent) error {
	before := n.identity()
	if x.Type == "open" {
		n.keepSandbox()
	}
	if err := n.session.Do(x); err != nil {
		return err
	}
	n.reply.Notice = n.session.Notice()
	switch x.Type {
	case "open", "rehearse":
		n.noteOpened()
	case "offer":
		n.readCourse()
	}
	if !n.keepsScreen(x) {
		n.followRun(before)
	}
	if x.Type == "open" && x.On {
		return n.resumeSandbox()
	}
	return nil
}

// keepsAttempt applies while the stage shows the run in which the learner gave another command than the requested one.
// It reports whether the intent leaves that run at its present stop.
func (n *Navigator) keepsAttempt(x protocol.Intent) bool {
	isAnyScreens := slices.Contains([]string{"counted", "inspect", "marks", "show", "belief", "again", "scrub"}, x.Type)
	endsMotion := x.Type == "next" && x.Animate && n.session.Status().Moving
	addsMove := x.Type == "attempt" && x.On && n.session.Attempt() != nil
	answers := x.Type == "guess" && n.session.Continuation() != nil
	isLearnersPart := addsMove || answers
	return isLearnersPart || isAnyScreens || endsMotion || n.keepsScreen(x)
}

// moveOnFromAttempt carries out an intent that leaves the present stop of the learner's own run.
func (n *Navigator) moveOnFromAttempt(x protocol.Intent) error {
	byStop := x.Unit == "" || x.Unit == "stop"
	switch {
	case x.Type == "next" && byStop && n.stepStaysInOwnRun():
		return n.stepInOwnRun(x.Animate)
	case x.Type == "previous" && byStop && n.session.Continuation() != nil:
		return n.backInOwnRun()
	}
	// Only Step says beforehand that it leads back to the lesson's run.
	isUnannounced := n.session.Continuation() != nil && x.Type != "next"
	err := n.leaveAttemptFor(x)
	if err == nil && isUnannounced && slices.Contains(stayingInLesson, x.Type) {
		n.reply.Notice = cmp.Or(n.reply.Notice, "This is the lesson's run again, without your move.")
	}
	return err
}

// stayingInLesson lists the intents after which a learner would expect to see their own run still.
var stayingInLesson = []string{"seek", "leave", "step", "back", "play", "act", "command", "learn"}

// leaveAttemptFor leaves the run in which the learner tried a command of their own, for the lesson's own run. It then
// carries out the intent, unless the intent was only to go back to the task.
func (n *Navigator) leaveAttemptFor(x protocol.Intent) error {
	attempt, shown := n.session.KeepAttempt(), n.shown
	returnsToTask := n.session.Attempt() != nil && (x.Type == "previous" || x.Type == "back")
	if err := n.endAttempt(); err != nil || returnsToTask {
		return err
	}
	err := n.dispatch(x)
	if err != nil { // An intent can only be checked in the lesson's own run, but a refused one must change nothing.
		n.session.ResumeAttempt(attempt)
		n.shown = shown
	}
	return err
}

// keepsScreen reports whether an intent of the session leaves the current screen in place.
func (n *Navigator) keepsScreen(x protocol.Intent) bool {
	switch x.Type {
	case "point", "hint", "motion", "stop", "offer", "speed", "faster", "slower":
		return true
	case "edit-stop", "drop-stop", "restore-stops": // The same incident is still watched afterwards.
		return true
	case "again", "scrub":
		return n.shown.Kind == screen.Cure
	case "belief":
		return !x.On
	case "select":
		return n.shown.Kind != screen.Front
	}
	return false
}

// decodeScreen shows the screen that an intent names. The intent's Step is the number of an incident.
func decodeScreen(n *Navigator, x protocol.Intent) error {
	kind, err := screen.ParseKind(x.Screen)
	if err != nil {
		return err
	}
	to := screen.Screen{Kind: kind}
	switch {
	case kind == screen.Knob && x.Dragged:
		return n.drag("")
	case kind == screen.Knob:
		return decodeKnob(n, x)
	case kind == screen.Cure:
		return decodeCure(n, x)
	case kind == screen.Changes:
		to = n.changesOrOnlyOne()
	case x.Step != nil && (kind == screen.Incident || kind == screen.Watch):
		to.Incident = *x.Step
	}
	return n.show(to, x.Animate)
}

// decodeKnob shows a run at a value of the lesson's knob, by default the first value. It picks a typical run unless the
// intent has a seed.
func decodeKnob(n *Navigator, x protocol.Intent) error {
	seed, err := pickedSeed(x)
	if err != nil {
		return err
	}
	to := screen.Screen{Kind: screen.Knob, Seed: seed}
	if x.Value != nil {
		to.Value = fmt.Sprint(x.Value)
	}
	return n.show(to, false)
}

func decodeDrag(n *Navigator, x protocol.Intent) error {
	if x.Value == nil {
		return n.drag("")
	}
	return n.drag(fmt.Sprint(x.Value))
}

// decodeCure shows a cure, with the lesson's seed unless the intent has another. Step is the number of one of its screens,
// by default the first. With On, the race diagram of the cure that is shown has the original run.
func decodeCure(n *Navigator, x protocol.Intent) error {
	seed, err := pickedSeed(x)
	if err != nil {
		return err
	}
	to := screen.Screen{Kind: screen.Cure, Variant: x.Variant, Seed: seed, Dragged: x.Dragged}
	if x.Step != nil {
		to.Step = max(0, *x.Step-1)
	}
	if x.Variant == n.shown.Variant {
		to.Original, to.Often = x.On, n.shown.Often
	} else {
		n.answers.Chosen = x.Variant
	}
	if x.Variant != n.shown.Variant || x.Step != nil {
		n.returnHandleFor(to)
	}
	return n.show(to, x.Animate)
}

// decodePart shows the beginning of the course's part whose number is in the intent's Step.
func decodePart(n *Navigator, x protocol.Intent) error {
	if x.Step == nil || !n.isOpen() {
		return errors.New("part: step is expected, while a scene is open")
	}
	return n.enter(*x.Step, false)
}

// decodeKeepLogs keeps the logs of a recorded lesson, so that it opens at once.
func decodeKeepLogs(n *Navigator, x protocol.Intent) error {
	if x.Logs == nil {
		return errors.New("keep-logs: logs are expected")
	}
	return n.session.Library.Keep(x.Scene, *x.Logs)
}

// decodeListChanges records which variants of a scene to offer as fixes. x.Text is the scene's source, and x.List has
// the variants' ids. A scene made from a search result or an incident needs this, because not all of its variants are
// fixes.
func decodeListChanges(n *Navigator, x protocol.Intent) error {
	n.listed[x.Text] = x.List
	return nil
}

// pickedSeed returns the seed of an intent, 0 for none.
func pickedSeed(x protocol.Intent) (uint64, error) {
	if x.Seed == nil {
		return 0, nil
	}
	return intent.Seed(x.Seed)
}

// decodeGuess takes the number of the question's stop or, because a skipped stop has none, the question's id.
func decodeGuess(n *Navigator, x protocol.Intent) error {
	if x.Step == nil && x.ID == nil || x.Option == nil {
		return errors.New("guess: step and option are expected")
	}
	if x.Step == nil {
		return n.guess(1+slices.Index(n.session.Run().QuestionIDs(), intent.Text(x.ID)), *x.Option)
	}
	position, err := n.lessonRun().Position(*x.Step)
	if err != nil {
		return fmt.Errorf("guess: %w", err)
	}
	return n.guess(position, *x.Option)
}

func decodeLeave(n *Navigator, x protocol.Intent) error {
	to, _ := intent.PlaceOf(x) // Without a place, the run stays where it is.
	return n.leave(to, x.Animate)
}

func decodeCheck(n *Navigator, x protocol.Intent) error {
	if x.Step == nil {
		return errors.New("check: step is missing: the number of a check is expected")
	}
	return n.check(*x.Step)
}

func decodeAnswer(n *Navigator, x protocol.Intent) error {
	return n.answer(screen.DrillAnswer{Cause: x.Cause, Node: x.Node, Change: x.Change})
}
