package navigator

import (
	"fmt"
	"maps"
	"slices"

	"tabletop/scenes"
	"tabletop/scenes/drill"
	"tabletop/wasm/internal/address"
	"tabletop/wasm/internal/course"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
	"tabletop/wasm/internal/seeds"
	"tabletop/wasm/internal/session"
)

// Navigator carries out intents. One that fails leaves screen and answers as they were.
type Navigator struct {
	session   *session.Session
	shown     screen.Screen
	answers   screen.Answers
	layout    screen.Layout // as the viewer has chosen it
	trial     *trial        // nil unless a knob or a cure is shown
	aside     *setAside
	choice    address.Choice
	onlyPart  bool                // the address names one part of a talk, beyond which an embed does not go
	takenWays map[int]string      // the variant that the room has decided on, by the number of a part
	packed    scenes.PackedCourse // zero without a course of a trainer's

	course      course.Course
	lessons     []string            // of a trainer's course
	listed      map[string][]string // the changes of a find or an incident, by the text of its scene
	wrong       map[variantOf]bool  // whether its run with the scene's own seed is bad
	drillTrials map[drill.Answer]*scenes.Scene
	counter     seeds.Counter
	ways        racingWays

	reply       protocol.Reply // to the intent that is being carried out
	err         string         // of the last intent
	keptPicture bool           // the last intent only added to a count
}

// New returns a navigator in the Learn layout, for a session with nothing open.
func New(s *session.Session) *Navigator {
	s.Display.SetLearn(true)
	return &Navigator{
		session:     s,
		listed:      map[string][]string{},
		wrong:       map[variantOf]bool{},
		drillTrials: map[drill.Answer]*scenes.Scene{},
		counter:     seeds.Counter{},
		takenWays:   map[int]string{},
	}
}

type handler struct {
	do       func(*Navigator, protocol.Intent) error
	needsRun bool
}

// handlers has the intents that are not the session's.
var handlers = map[string]handler{
	"next":     {do: (*Navigator).press, needsRun: true},
	"previous": {do: (*Navigator).press, needsRun: true},
	"screen":   {do: (*Navigator).goToScreen, needsRun: true},
	"address":  {do: (*Navigator).goToAddress, needsRun: true},
	"leave":    {do: (*Navigator).leave, needsRun: true},
	"watch":    {do: (*Navigator).watch, needsRun: true},
	"knob":     {do: (*Navigator).knob, needsRun: true},
	"cure":     {do: (*Navigator).cure, needsRun: true},
	"try":      {do: (*Navigator).try, needsRun: true},
	"decide":   {do: (*Navigator).decide, needsRun: true},
	"order":    {do: (*Navigator).order, needsRun: true},
	"guess":    {do: (*Navigator).guess, needsRun: true},
	"check":    {do: (*Navigator).check, needsRun: true},
	"choose":   {do: (*Navigator).choose, needsRun: true},
	"answer":   {do: (*Navigator).answer, needsRun: true},
	"reveal":   {do: (*Navigator).reveal, needsRun: true},
	"counted":  {do: (*Navigator).counted, needsRun: true},

	"learn":        {do: (*Navigator).chooseLearn},
	"layout":       {do: (*Navigator).chooseLayout},
	"part":         {do: (*Navigator).goToPart},
	"keep-logs":    {do: (*Navigator).keepLogs},
	"course":       {do: (*Navigator).chooseCourse},
	"list-changes": {do: (*Navigator).listChanges},
}

// Ask does what a text in the form of the page's intents says.
func (n *Navigator) Ask(source []byte) protocol.Reply {
	x, err := session.ParseIntent(source, slices.Sorted(maps.Keys(handlers))...)
	if err != nil {
		n.err = err.Error()
		return protocol.Reply{Error: n.err}
	}
	return n.Do(x)
}

// Do carries out an intent.
func (n *Navigator) Do(x protocol.Intent) protocol.Reply {
	n.reply, n.keptPicture = protocol.Reply{}, false
	answers := n.answers // whose map and slice are replaced, never changed
	if err := n.dispatch(x); err != nil {
		n.answers = answers
		n.reply.Error = err.Error()
	}
	if x.Type != "counted" { // which nobody has asked for
		n.err = n.reply.Error
	}
	n.session.Display.SetLearn(n.learning())
	n.session.Display.AlwaysHint(n.layout.Present && !n.showsOnlyChosen())
	n.session.Display.Recall(n.recalledStop())
	return n.reply
}

func (n *Navigator) dispatch(x protocol.Intent) error {
	h, own := handlers[x.Type]
	switch {
	case !own:
		return n.forward(x)
	case h.needsRun && !n.isOpen():
		return fmt.Errorf("%s: no scene is open", x.Type)
	}
	return h.do(n, x)
}

func (n *Navigator) isOpen() bool { return n.session.Run() != nil }

func (n *Navigator) scene() *scenes.Scene { return n.session.Run().Scene }

// forward has the session carry out an intent. Whatever moves or changes the run brings that run's own screen.
func (n *Navigator) forward(x protocol.Intent) error {
	var before runIdentity
	if n.isOpen() {
		before = n.identity()
	}
	if err := n.session.Do(x); err != nil {
		return err
	}
	n.reply.Notice = n.session.Notice()
	opens := x.Type == "open" || x.Type == "rehearse"
	if opens || x.Type == "offer" {
		n.readCourse()
	}
	if opens {
		n.choice.Part, n.choice.Stops = 0, nil
	}
	if n.keepsScreen(x) {
		return nil
	}
	now := n.identity()
	if opens || now.setup != before.setup {
		n.answers = screen.Answers{}
	}
	if now.version != before.version { // another run has other answers, and other logs have other incidents
		n.answers.Guesses = nil
		n.shown.Incident = 0
	}
	n.showRunAlone()
	n.notePassedChecks()
	return nil
}

// keepsScreen reports whether an intent of the session leaves the run and its place alone.
func (n *Navigator) keepsScreen(x protocol.Intent) bool {
	switch x.Type {
	case "point", "hint", "motion", "stop", "offer", "speed", "faster", "slower":
		return true
	case "edit-stop", "drop-stop", "restore-stops": // the incident stays the one that is watched
		return true
	case "belief":
		return !x.On
	case "select":
		return n.shown.Kind != screen.Front
	}
	return false
}

type runIdentity struct {
	setup   string // seed and settings
	version int
}

func (n *Navigator) identity() runIdentity {
	o := n.session.Bookmark().Options()
	return runIdentity{setup: fmt.Sprint(o.Seed, o.Settings), version: n.session.Status().Version}
}

// guess notes what the learner expects at a stop that asks.
func (n *Navigator) guess(x protocol.Intent) error {
	if x.Step == nil || x.Option == nil {
		return fmt.Errorf("%s: step and option are expected", x.Type)
	}
	stop, option, stops := *x.Step, *x.Option, n.session.Run().Stops
	if stop < 1 || stop > len(stops) || stops[stop-1].Question == nil {
		return fmt.Errorf("guess: stop %d has no question", stop)
	}
	if options := len(stops[stop-1].Question.Options); option < 0 || option >= options {
		return fmt.Errorf("guess: there is no option %d; valid: 0 to %d", option, options-1)
	}
	guesses := map[int]int{}
	maps.Copy(guesses, n.answers.Guesses)
	guesses[stop] = option
	n.answers.Guesses = guesses
	return nil
}
