// Package session is the stage without the browser: a scene, its branches and a place in one of them.
//
// A Session opens what its library holds, keeps the branches in a runs.Tree, moves a player through the current run, and
// has a display draw it. Which screen the page shows of it is for package navigator to say.
//
// The methods that change a session are called inside Apply. Only intent.go knows the page's intents.
package session

import (
	"fmt"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/render/player"
	"tabletop/scenes"
	"tabletop/wasm/internal/display"
	"tabletop/wasm/internal/library"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// Session carries out intents and puts the state together. It is copied to take back an intent that fails, so what an intent
// replaces is held by value.
type Session struct {
	Library library.Library
	Display display.Display

	tree    runs.Tree
	earlier []replaced // by each change of variant, seed or setting
	run     runs.Run   // of the tree's current branch
	player  *player.Player

	compared  string          // the variant to be shown beside the run, empty for none
	rehearsal *runs.Rehearsal // the last one
	original  *Session        // of a cure, the run without the change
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
	return &Session{Library: library.New(), Display: display.New()}
}

func (s *Session) isOpen() bool { return s.run != nil }

// Apply makes a change, and then brings the comparison, the checks and the display up to date with it.
// With animate, nodes glide to their new places.
func (s *Session) Apply(animate bool, change func() error) error {
	s.notice = ""
	if err := change(); err != nil || !s.isOpen() {
		return err
	}
	if err := s.runComparison(); err != nil {
		s.notice = fmt.Sprintf("the comparison ends here: with %s, %v", s.compared, err)
		s.compared = ""
	}
	s.player.Accompany(s.Display.Pace())
	s.Display.AskOrderAt(s.askedNode())
	s.review()
	if animate {
		s.Display.Follow()
	} else {
		s.Display.FollowAtOnce()
	}
	return nil
}

// cursor returns the player's place.
func (s *Session) cursor() live.Cursor {
	event, at := s.player.Position()
	return live.Cursor{Events: protocol.EventNumber(event), At: at}
}

// start makes a run the main branch of a new tree and stands at its start.
func (s *Session) start(main runs.Source, o scenes.Options) {
	s.run = main.Open()
	s.tree, s.earlier = runs.NewTree(s.run.Data().Scene, o, main), nil
	s.player = player.New(s.playable())
	s.pacing = pacing{}
	s.Display.Reset(s.run.Data(), s.player)
	s.show()
}

// enter goes on in a branch at the same instant.
func (s *Session) enter(n int) {
	s.pacing = pacing{}
	s.enterWith(n, s.tree.Branches[n].Source.Open())
}

// enterWith is enter for a branch whose run is at hand, which saves a live one its replay.
func (s *Session) enterWith(n int, r runs.Run) {
	s.tree.Current, s.run = n, r
	s.player.Switch(s.playable())
	s.show()
}

// show tells the display and the page that the run is another one.
func (s *Session) show() {
	s.version++
	s.revision++
	s.offers = nil
	s.Display.Show(s.run.Data(), s.player)
	// The author of a scene that is not built in may only ever look at the page.
	switch r := s.run.Data(); {
	case len(r.UnknownCells) > 0 && r.Scene.Chapter == "":
		s.notice = "The scene, " + r.UnknownCells[0].String()
	case len(r.Warnings) > 0 && r.Scene.Chapter == "":
		s.notice = "The scene, " + r.Warnings[0].String()
	}
}

// playable returns the run as the player has it.
func (s *Session) playable() player.Branch {
	r := s.run.Data()
	b := player.Branch{Name: s.tree.Branch().Name, Trace: r.Trace, Stops: r.StopEvents(), Findings: r.FindingEvents}
	if r.Growing() {
		b.Extend = s.extend
	}
	return b
}

// Tick lets time pass and reports whether the picture changed; now is the wall clock in microseconds.
func (s *Session) Tick(now int64) bool {
	if !s.isOpen() {
		return false
	}
	before, glided := s.player.Cursor().Event(), s.Display.Glide(now)
	if s.original != nil && s.original.Tick(now) {
		glided = true
	}
	s.tickWaking(now)
	if !s.player.Tick(now) {
		return glided
	}
	if solved := s.run.Data().Solved; s.player.Playing() && solved > 0 && before < solved && solved <= s.player.Cursor().Event() {
		s.player.Stop()
		s.player.SeekEvent(solved)
	}
	if r, ok := s.run.(*runs.Live); ok && r.CheckIsDue(now, s.player.Playing()) {
		s.review()
	}
	s.Display.Follow()
	return true
}

// extend runs a live run on to a time, but not beyond where the player will halt or slow down: an action there would be in the past.
func (s *Session) extend(to trace.Time) {
	s.grow(func(r *runs.Live) bool {
		seen, unsolved := protocol.EventID(len(r.Engine.Events())), r.Engine.Solved == nil
		r.Engine.Until(engine.Position{At: to}, func() (slows bool) {
			if s.player.Paced() {
				r.Narrator.CatchUp()
				slows = r.Narrator.SlowsBehind(seen)
			}
			return slows || unsolved && r.Engine.Solved != nil
		})
		return true
	})
}

// grow has a live run go on, and shows what it added if advance reports that it ran. Other runs are complete. Checks and lanes
// follow with review.
func (s *Session) grow(advance func(*runs.Live) bool) bool {
	r, ok := s.run.(*runs.Live)
	if !ok || !advance(r) {
		return false
	}
	r.Snapshot()
	s.player.Grow(s.playable())
	s.Display.Grow()
	if err := r.Engine.Stopped(); err != nil {
		s.notice = err.Error()
	}
	return true
}

// review brings checks, lanes and tape up to date with a run that has grown.
func (s *Session) review() {
	if r, ok := s.run.(*runs.Live); ok && r.Unchecked {
		r.Check()
		s.player.Grow(s.playable())
		s.revision++
		s.Display.ShowChecks()
	}
}

// checkLinearizability completes the verdict on a live run. Other runs have it from the start.
func (s *Session) checkLinearizability() {
	if r, ok := s.run.(*runs.Live); ok {
		r.CheckLinearizability()
	}
}

// SetLearn switches between Learn and Details. Only Details keeps the lanes of a live run up to date.
func (s *Session) SetLearn(on bool) {
	wasLearning := s.Display.Learning()
	s.Display.SetLearn(on)
	if wasLearning && !on && s.run.Data().Growing() {
		s.Display.ShowChecks()
		s.revision++
	}
}

// Moving reports whether the picture changes by itself.
func (s *Session) Moving() bool {
	return s.isOpen() && (s.playerMoves() || s.Display.Gliding() || s.original != nil && s.original.Moving())
}

// playerMoves counts the rests of a waking too.
func (s *Session) playerMoves() bool { return s.player.Moving() || len(s.pacing.ahead) > 0 }

// Notice returns what came of the last intent beside what it asked for.
func (s *Session) Notice() string { return s.notice }

// Trace returns the trace that is shown.
func (s *Session) Trace() *trace.Trace { return s.run.Data().Trace }
