// Package sandbox is the activity of a live run: a sandbox, a challenge, or a lesson that the viewer has taken over.
package sandbox

import (
	"errors"
	"slices"

	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/wasm/internal/activity"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/place"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
	"tabletop/wasm/internal/screen"
)

// Sandbox is a run that goes on for as long as it is played, and takes the user's commands.
type Sandbox struct {
	activity.Base
	lesson    Lesson         // the lesson that was taken over; nil in a sandbox and in a challenge
	opened    scenes.Options // the options of a new cluster
	pacing    pacing
	showsRace bool // whether the viewer has asked for the diagram of a node's waking
}

// Lesson is a lesson that was taken over. It shares its session with the sandbox.
type Lesson interface {
	activity.Activity
	// FollowRun returns the activity for the session's run, once that is no longer live.
	FollowRun() activity.Activity
	// Identify adds to a view what holds for the lesson in any of its runs.
	Identify(*protocol.View)
}

// New returns the activity for a session with a live run. The lesson may be nil.
func New(b activity.Base, lesson Lesson) Sandbox {
	return Sandbox{Base: b, lesson: lesson, opened: b.Tree.Options}
}

// At opens a sandbox or a challenge at a place. It returns the activity even with an error.
func At(b activity.Base, p place.Place) (activity.Activity, error) { return New(b, nil).At(p) }

// At goes to a place in the run.
func (s Sandbox) At(p place.Place) (activity.Activity, error) {
	err := s.GoTo(p)
	s.showsRace = p.Screen.Kind == screen.Race
	if kind := p.Screen.Kind; kind != "" && kind != screen.Live && !s.showsRace {
		err = kind.Missing()
	}
	return s, err
}

// Start plays a sandbox that has just been opened, perhaps where it was left. A new cluster will be that of fresh.
//
// As the slide of a talk, those sandboxes that the page's switch offers begin with a workload, as they do there, so that
// the first fault has a visible cost. Any other begins as its author has set it up.
func (s Sandbox) Start(fresh intent.Opening, isNewSlide bool) (_ activity.Activity, err error) {
	if s.opened, err = fresh.Options(); err != nil {
		return nil, err
	}
	AwaitFirstLeader(s.Session)
	sc := s.Scene()
	isOnSwitch := !sc.InCourse() && !sc.Unlisted && sc.Chapter != ""
	for _, request := range s.Menus().Requests("", "") {
		if isNewSlide && isOnSwitch && request.Verb == "workload" && err == nil {
			err = s.act(request.Command, false)
		}
	}
	if s.Learning() {
		s.Player.Play()
	}
	return s, err
}

// Next does nothing while the learner is asked which message a paused node reads first, because running on would let the
// waiting request time out. Once they have chosen, it resumes the node.
func (s Sandbox) Next(unit string) (m activity.Move) {
	switch awaits, ordered := s.awaitsOrder(); {
	case !awaits || !s.Learning():
		s.pacing = pacing{}
		m = s.Forward(s, unit)
	case ordered:
		m.Do = func(animate bool) (activity.Activity, error) {
			err := s.wake(animate)
			return s, err
		}
	}
	m.Endless = s.isEndless(unit)
	return m
}

// Previous returns from a speaker's improvised run to the lesson, because a clicker has no other key for that.
func (s Sandbox) Previous(unit string) activity.Move {
	presents, byClicker := s.Layout.Present || s.Layout.Deck, unit == "stop" || s.Part.Number() > 0
	if s.lesson != nil && presents && byClicker {
		return activity.Move{Do: func(bool) (activity.Activity, error) {
			err := errors.Join(s.backToLesson(), s.Display.Look(intent.Select{}))
			return s.lesson.FollowRun(), errors.Join(err, s.Transport.SeekPosition(s.Player.StopReached()))
		}}
	}
	s.pacing = pacing{}
	m := s.Backward(s, unit)
	m.Endless = s.isEndless(unit)
	return m
}

// isEndless reports whether a press comes from a clicker that should skip the run. It skips a lesson that the speaker
// has taken over only inside a slide deck.
func (s Sandbox) isEndless(unit string) bool {
	return (s.lesson == nil || s.Layout.Deck) && (unit == "stop" || s.Layout.Present)
}

func (s Sandbox) Handle(r intent.Request) (activity.Activity, error) {
	if _, tries := r.Intent.(intent.Try); tries && s.lesson != nil {
		return s.lesson.Handle(r)
	}
	if err := s.handle(r); err != nil {
		return nil, err
	}
	if !s.Data().Growing() {
		return s.lesson.FollowRun(), nil
	}
	s.showsRace = s.diagram() != nil
	return s, nil
}

func (s *Sandbox) handle(r intent.Request) error {
	switch x := r.Intent.(type) {
	case intent.Act:
		return s.act(x.Text, r.Animate)
	case intent.Command:
		return s.act(x.Text, r.Animate)
	case intent.Repair:
		return s.repair(x.Commands, r.Animate)
	case intent.Play:
		s.play(x.UnlessHeld)
		return nil
	case intent.Hold:
		return s.hold(x.First)
	case intent.Reorder:
		return s.reorder(s.Trace().Lookup(x.First), r.Animate)
	case intent.Order:
		return s.order(x.Racer, r.Animate)
	case intent.Race:
		if _, found := s.wakingRace(); x.On && !found {
			return errors.New("race: the last action has woken no node that had two things to read")
		}
		s.showsRace = x.On
		s.Transport.FinishMotion()
		return nil
	case intent.Screen:
		if x.Name != string(screen.Live) {
			return screen.Kind(x.Name).Missing()
		}
	case intent.Stop, intent.Inspect:
	case intent.Learn, intent.Leave:
		return s.Session.Handle(r)
	default:
		if r.Effect != intent.Moves {
			return s.Session.Handle(r)
		}
	}
	s.pacing = pacing{}
	return s.changeRun(r)
}

func (s *Sandbox) changeRun(r intent.Request) error {
	switch x := r.Intent.(type) {
	case intent.Lesson:
		return s.backToLesson()
	case intent.Retry:
		return s.retry(x.OnlyIfStuck)
	case intent.AddNode:
		return s.addNode(sim.AddNode)
	case intent.AddServer:
		return s.addNode(sim.AddServer)
	case intent.NewCluster:
		return s.newCluster()
	case intent.WhatIf:
		if x.Plays {
			return s.watchChange()
		}
		return s.tryChange(trace.Setting{Key: x.Key, Value: string(x.Value)})
	}
	return s.Session.Handle(r)
}

// backToLesson returns to where the user took over the lesson. The live branches are kept.
func (s *Sandbox) backToLesson() error {
	if s.lesson == nil {
		return errors.New("no lesson was taken over")
	}
	r := s.Run.(*runs.Live)
	s.Player.Stop()
	s.Enter(slices.IndexFunc(s.Tree.Branches, func(b runs.Branch) bool { return b.Source == r.Script() }))
	s.Transport.SeekCursor(protocol.EventID(r.From().Events), r.From().At)
	return nil
}

// order chooses which of two waiting messages a paused node reads first. If the node has just resumed, the resume is
// repeated in that order.
func (s *Sandbox) order(racer int, animate bool) error {
	if waking := s.waking(); waking == nil || len(waking.Racers) != 2 {
		return errors.New("order: there is no race here whose order can be set")
	}
	w, hasResumed := shownWaking(s.Session)
	if !hasResumed || racer != 0 && racer != 1 {
		return s.hold(&racer)
	}
	err := s.reorder(w.Racers()[racer].Sender, animate || s.showsRace)
	if s.showsRace { // The diagram shows the whole new order at once.
		s.Transport.FinishMotion()
	}
	return err
}

func (s Sandbox) diagram() *view.RaceDiagram {
	if !s.showsRace || !s.Learning() {
		return nil
	}
	if race, found := s.wakingRace(); found {
		return &view.RaceDiagram{Race: race}
	}
	return nil
}

func (s Sandbox) Place() place.Place {
	p := s.Base.Place()
	if s.lesson != nil {
		p = s.lesson.Place()
	}
	if s.diagram() != nil {
		p.Screen.Kind = screen.Race
	}
	return p
}

func (s Sandbox) Stage() activity.Stage {
	stage := s.StageOf(screen.Live)
	stage.Race, stage.Asked = s.diagram(), s.askedNode()
	return stage
}

func (s Sandbox) State(out *protocol.State) { s.describeChallenge(out.Challenge) }

func (s Sandbox) View(out *protocol.View) {
	s.Base.View(out)
	if s.Learning() {
		out.Waking = s.waking()
	}
	if r := s.Run.(*runs.Live); s.InChallenge() && len(r.OwnActions()) > 0 {
		out.Reached = &protocol.Reached{}
	} else if s.lesson != nil {
		s.lesson.Identify(out)
	}
}
