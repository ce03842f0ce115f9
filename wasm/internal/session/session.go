// Package session is the stage without the browser: a scene, its branches and a place in one of them. Intents come in and state goes
// out as package protocol declares them, so all of it is tested as ordinary Go.
//
// A Session opens what its Library holds and keeps the branches in a tree. The current branch has a run, whose type is the mode:
// scripted, live or imported. A player is the place in that run, and the Display draws it. Which screen the page
// shows of it is for package navigator to say.
package session

import (
	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/player"
	"tabletop/scenes"
)

// Session carries out intents and puts the state together. It is copied to take back an intent that fails, so what an intent
// replaces is held by value.
type Session struct {
	Library Library
	Display Display

	tree    tree
	earlier []replaced // by each change of variant, seed or setting
	run     run        // of the tree's current branch
	player  *player.Player

	compared  string     // the variant to be shown beside the run, empty for none
	rehearsal *rehearsal // the last one
	original  *Session   // of a cure, the run without the change
	tape      tape
	pacing    pacing
	asking    asking
	offers    []engine.Offer // the verb table, once a menu has needed it

	version  int // counts whatever makes the lesson on the page out of date
	revision int // counts what version does, and the growth of a live run
	err      string
	notice   string // what came of the last intent beside what it asked for
}

// New returns a session with nothing open.
func New() *Session {
	return &Session{Library: newLibrary(), Display: Display{size: draw.Point{X: 860, Y: 568}}}
}

func (s *Session) isOpen() bool { return s.run != nil }

// start makes a run the main branch of a new tree and stands at its start.
func (s *Session) start(main runSource, o scenes.Options) {
	s.run = main.open()
	s.tree, s.earlier = newTree(s.run.data().Scene, o, main), nil
	s.player = player.New(s.playable())
	s.player.SetReducedMotion(s.Display.reducedMotion)
	s.Display.reset(s.run.data())
	s.show()
}

// enter goes on in a branch at the same instant.
func (s *Session) enter(n int) { s.enterWith(n, s.tree.branches[n].source.open()) }

// enterWith is enter for a branch whose run is at hand, which saves a live one its replay.
func (s *Session) enterWith(n int, r run) {
	s.tree.current, s.run = n, r
	s.player.Switch(s.playable())
	s.show()
}

// show tells the display and the page that the run is another one.
func (s *Session) show() {
	s.version++
	s.revision++
	s.offers = nil
	s.Display.show(s.run.data(), s.player)
	// The author of a scene that is not built in may only ever look at the page.
	switch r := s.run.data(); {
	case len(r.UnknownCells) > 0 && r.Scene.Chapter == "":
		s.notice = "The scene, " + r.UnknownCells[0].String()
	case len(r.Warnings) > 0 && r.Scene.Chapter == "":
		s.notice = "The scene, " + r.Warnings[0].String()
	}
}

// playable returns the run as the player has it.
func (s *Session) playable() player.Branch {
	r := s.run.data()
	b := player.Branch{Name: s.tree.branch().name, Trace: r.Trace, Stops: r.StopEvents(), Findings: r.findingEvents}
	if r.growing() {
		b.Extend = s.extend
	}
	return b
}

// Tick lets time pass and reports whether the picture changed; now is the wall clock in microseconds.
func (s *Session) Tick(now int64) bool {
	if !s.isOpen() {
		return false
	}
	before, glided := s.player.Cursor().Event(), s.Display.glide(now)
	if s.original != nil && s.original.Tick(now) {
		glided = true
	}
	s.tickWaking(now)
	if !s.player.Tick(now) {
		return glided
	}
	if solved := s.run.data().solved; s.player.Playing() && solved > 0 && before < solved && solved <= s.player.Cursor().Event() {
		s.player.Stop()
		s.player.SeekEvent(solved)
	}
	if r, ok := s.run.(*liveRun); ok && r.checkIsDue(now, s.player.Playing()) {
		s.review()
	}
	s.Display.follow()
	return true
}

// extend runs a live run on to a time, but not beyond where the player will halt or slow down: an action there would be in the past.
func (s *Session) extend(to trace.Time) {
	s.grow(func(r *liveRun) bool {
		seen, unsolved := len(r.engine.Events()), r.engine.Solved == nil
		r.engine.Until(engine.Position{At: to}, func() (slows bool) {
			for events := r.engine.Events(); seen < len(events) && s.player.Paced(); seen++ {
				slows = slows || events[seen].Kind.IsSend() && query.ProminenceOf(r.engine.Trace(), trace.EventID(seen), trace.NoEvent) == query.Shown
			}
			return slows || unsolved && r.engine.Solved != nil
		})
		return true
	})
}

// grow has a live run go on, and shows what it added if advance reports that it ran. Other runs are complete. Checks and lanes
// follow with review.
func (s *Session) grow(advance func(*liveRun) bool) bool {
	r, ok := s.run.(*liveRun)
	if !ok || !advance(r) {
		return false
	}
	r.snapshot()
	s.player.Grow(s.playable())
	s.Display.lanes.Grow(r.Trace)
	if err := r.engine.Stopped(); err != nil {
		s.notice = err.Error()
	}
	return true
}

// review brings checks, lanes and tape up to date with a run that has grown.
func (s *Session) review() {
	if r, ok := s.run.(*liveRun); ok && r.unchecked {
		r.check()
		s.player.Grow(s.playable())
		s.revision++
		s.Display.showChecks()
	}
}

// Moving reports whether the picture changes by itself.
func (s *Session) Moving() bool {
	return s.isOpen() && (s.playerMoves() || s.Display.gliding() || s.original != nil && s.original.Moving())
}

// playerMoves counts the rests of a waking too.
func (s *Session) playerMoves() bool { return s.player.Moving() || len(s.pacing.ahead) > 0 }

// Notice returns what came of the last intent beside what it asked for.
func (s *Session) Notice() string { return s.notice }

// Trace returns the trace that is shown.
func (s *Session) Trace() *trace.Trace { return s.run.data().Trace }
