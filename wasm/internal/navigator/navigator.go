package navigator

import (
	"fmt"
	"maps"

	"tabletop/internal/drill"
	"tabletop/internal/teaching/course"
	"tabletop/internal/teaching/drag"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/wasm/internal/address"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
	"tabletop/wasm/internal/seedcache"
	"tabletop/wasm/internal/session"
	"tabletop/wasm/internal/syllabus"
)

// Navigator carries out intents. An intent that fails leaves the screen and the answers as they were.
type Navigator struct {
	session *session.Session
	shown   screen.Screen
	answers screen.Answers
	solved  solvedTask
	layout  screen.Layout // the layout that the viewer has chosen
	trial   *trial        // nil unless a knob or a cure is shown
	aside   *setAside
	choice  address.Choice
	// onlyPart says that the address selects a single part of a talk. In an embedded page, Step and Back stay in it.
	onlyPart bool
	// takenWays has the variant that was chosen at a lesson's decision, by the number of the lesson's part in the
	// course.
	takenWays map[int]string
	sandboxes map[sandboxKey]*session.Bookmark
	packed    course.Packed // a trainer's course; zero if there is none

	course  syllabus.Course
	lessons []string // the ids of the lessons in a trainer's course
	// listed has the variants to offer as fixes in scenes made from a search result or an incident, by the scene's
	// text.
	listed      map[string][]string
	wrong       map[variantOf]bool // whether each variant goes wrong with the scene's own seed
	winners     map[wayOf]int      // see winnerIn
	drillTrials map[drill.Answer]*scenes.Scene
	counter     seedcache.Counter

	race        *drag.Race // the race of the scene whose knob was shown last
	hand        hand
	prepared    map[string]*preparedCure // by variant
	diagram     *view.RaceDiagram        // the race diagram on the stage; nil for none
	showsWaking bool                     // whether the viewer has asked for the diagram of a live run's race
	// replayed is the failing run that is shown to a viewer who chose the harmless order of two racing events.
	replayed *scenes.Run

	reply       protocol.Reply // the reply to the intent that is being carried out
	err         string         // the error of the last intent
	keptPicture bool           // whether the last intent only added to a count, without changing the stage
}

// New returns a navigator in the Learn layout, for a session with nothing open.
func New(s *session.Session) *Navigator {
	s.SetLearn(true)
	return &Navigator{
		session:     s,
		listed:      map[string][]string{},
		wrong:       map[variantOf]bool{},
		winners:     map[wayOf]int{},
		drillTrials: map[drill.Answer]*scenes.Scene{},
		counter:     seedcache.Counter{},
		prepared:    map[string]*preparedCure{},
		takenWays:   map[int]string{},
		sandboxes:   map[sandboxKey]*session.Bookmark{},
	}
}

func (n *Navigator) isOpen() bool { return n.session.Run() != nil }

func (n *Navigator) scene() *scenes.Scene { return n.session.Run().Scene }

// changeRun calls change, which moves the session's player or replaces its run. It then switches to the default screen
// for the resulting run.
func (n *Navigator) changeRun(animate bool, change func() error) error {
	before := n.identity()
	if err := n.session.Apply(animate, change); err != nil {
		return err
	}
	n.reply.Notice = n.session.Notice()
	n.followRun(before)
	return nil
}

// followRun shows the run's own screen, and forgets the answers that belonged to another run.
func (n *Navigator) followRun(before runIdentity) {
	now := n.identity()
	if now.setup != before.setup {
		n.answers = screen.Answers{}
	}
	if now.version != before.version { // Another run has other right answers, and other logs have other incidents.
		n.answers.Guesses = nil
		n.shown.Incident = 0
	}
	n.showRunAlone()
	n.notePassedChecks()
}

// noteOpened forgets what was chosen and answered in the scene that was open before.
func (n *Navigator) noteOpened() {
	n.dropPreparedCures(nil)
	n.readCourse()
	n.choice.Part, n.choice.Stops = 0, nil
	n.answers = screen.Answers{}
}

func (n *Navigator) open(o intent.Opening) error {
	err := n.changeRun(false, func() error { return n.session.Open(o) })
	if err == nil {
		n.noteOpened()
	}
	return err
}

func (n *Navigator) seek(to intent.Place, animate bool) error {
	return n.changeRun(animate, func() error { return n.session.Seek(to) })
}

// goToStop jumps to the stop at a position.
func (n *Navigator) goToStop(position int) error {
	return n.changeRun(false, func() error { return n.session.SeekPosition(position) })
}

func (n *Navigator) setVariant(variant string) error {
	return n.changeRun(false, func() error { return n.session.SetVariant(variant) })
}

// stop ends the player's current movement, and leaves the screen as it is.
func (n *Navigator) stop(animate bool) error {
	return n.session.Apply(animate, func() error {
		n.session.Stop()
		return nil
	})
}

type runIdentity struct {
	setup   string // the seed and the settings, as text
	version int
}

func (n *Navigator) identity() runIdentity {
	if !n.isOpen() {
		return runIdentity{}
	}
	o := n.session.Bookmark().Options()
	return runIdentity{setup: fmt.Sprint(o.Seed, o.Settings), version: n.session.Status().Version}
}

// guess records the option that the learner has picked at a stop with a question.
func (n *Navigator) guess(stop, option int) error {
	stops := n.session.Run().Stops
	if stop < 1 || stop > len(stops) || stops[stop-1].Question == nil {
		return fmt.Errorf("guess: stop %d has no question", n.session.Run().Reached(stop))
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
