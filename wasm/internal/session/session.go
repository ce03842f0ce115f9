// Package session holds what the stage shows, without any browser code: a scene, its branches, and a position in one of
// them.
//
// A Session opens what its library holds, keeps the branches in a runs.Tree, moves a player through the current run,
// and has a display draw it. Package navigator decides which screen the page shows.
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
	"tabletop/wasm/internal/motion"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// Session carries out intents and builds the page's state. A failed intent is undone by restoring an earlier copy of
// this struct. An intent must therefore replace fields, and not modify data that the copy shares.
type Session struct {
	Library library.Library
	Display display.Display

	tree    runs.Tree
	earlier []Bookmark // one entry for each change of variant, seed or setting, for Undo
	run     runs.Run   // the run of the tree's current branch
	player  *player.Player

	compared  string          // the variant to be shown beside the run, empty for none
	rehearsal *runs.Rehearsal // the most recent rehearsal; nil for none
	timeline  timeline
	pacing    pacing
	reading   reading
	motion    motion.Queue
	readCache readCommandCache
	offers    []engine.Offer // the commands that the system supports; cached when a menu first needs them

	version  int // increases whenever the page's copy of the Lesson becomes out of date
	revision int // increases with version, and also when a live run grows
	err      string
	notice   string // a message for the user about a side effect of the last intent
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
	if !s.Display.Learning() {
		s.endMotion()
	}
	s.Display.ShowMotion(s.motion.Frame())
	if animate {
		s.Display.Follow()
	} else {
		s.Display.FollowAtOnce()
	}
	return nil
}

// cursor returns the player's position.
func (s *Session) cursor() live.Cursor {
	event, at := s.player.Position()
	return live.Cursor{Events: protocol.EventNumber(event), At: at}
}

// start makes a run the main branch of a new tree, and goes to its start.
func (s *Session) start(main runs.Source, o scenes.Options) {
	s.run = main.Open()
	s.tree, s.earlier = runs.NewTree(s.run.Data().Scene, o, main), nil
	s.player = player.New(s.playable())
	s.pacing, s.motion, s.reading = pacing{}, motion.Queue{}, reading{}
	s.Display.Reset(s.run.Data(), s.player)
	s.show()
}

// enter switches to a branch at the same instant.
func (s *Session) enter(n int) {
	s.pacing = pacing{}
	if r, isLive := s.run.(*runs.Live); isLive {
		if earlier, isKept := r.Rewind(s.tree.Branches[n].Source); isKept {
			s.enterWith(n, earlier)
			return
		}
	}
	s.enterWith(n, s.tree.Branches[n].Source.Open())
}

// enterWith is like enter, but takes the branch's run from the caller, so that a live run need not be replayed.
func (s *Session) enterWith(n int, r runs.Run) {
	s.tree.Current, s.run, s.motion, s.reading = n, r, motion.Queue{}, reading{}
	s.player.Switch(s.playable())
	s.show()
}

// show hands a new run to the display, and marks the page's copy of the Lesson as out of date.
func (s *Session) show() {
	s.version++
	s.revision++
	s.offers = nil
	s.Display.Show(s.run.Data(), s.player)
	// Show the warnings of a user's own scene, because its author may never run it on the command line.
	switch r := s.run.Data(); {
	case len(r.UnknownCells) > 0 && r.Scene.Chapter == "":
		s.notice = "The scene, " + r.UnknownCells[0].String()
	case len(r.Warnings) > 0 && r.Scene.Chapter == "":
		s.notice = "The scene, " + r.Warnings[0].String()
	}
}

// playable returns the run in the form that the player needs.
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
	const eventsPerFrame = 3000 // They take about 30 ms in a browser.
	waitsForEngine := !s.replay(eventsPerFrame) && s.player.Playing()
	if waitsForEngine || !s.advance(now) {
		return glided
	}
	solved := s.run.Data().Solved
	justSolved := solved > 0 && before < solved && solved <= s.player.Cursor().Event()
	if justSolved && s.player.Playing() {
		s.Stop()
		s.player.SeekEvent(solved)
	}
	if r, ok := s.run.(*runs.Live); ok && r.CheckIsDue(now, s.player.Playing()) {
		s.review()
	}
	s.Display.ShowMotion(s.motion.Frame())
	s.Display.Follow()
	return true
}

// extend runs a live run's engine on to a time. It stops early at an event where the player will halt or go into slow
// motion. The user is likely to act there, and an action at the engine's current position needs no replay.
func (s *Session) extend(to trace.Time) {
	s.grow(func(r *runs.Live) bool {
		seen, unsolved := protocol.EventID(len(r.Engine.Events())), r.Engine.Solved == nil
		r.Engine.Until(engine.Position{At: to}, func() (slows bool) {
			if s.player.Paced() {
				r.Narrator.CatchUp()
				slows = r.Narrator.SlowsAfter(seen)
			}
			return slows || unsolved && r.Engine.Solved != nil
		})
		return true
	})
}

// grow calls advance on a live run, and shows the new events if advance returns true. It does nothing for other runs.
// The checks and the lanes are updated later, by review.
func (s *Session) grow(advance func(*runs.Live) bool) bool {
	s.finishReplay()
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

// replay has the engine of a rewound run repeat about so many events. It reports whether the run can grow now.
func (s *Session) replay(events int) bool {
	r, isLive := s.run.(*runs.Live)
	if !isLive || !r.IsRewound() {
		return true
	}
	if !r.Replay(events) {
		return false
	}
	s.player.Grow(s.playable())
	s.Display.Grow()
	s.Display.ShowChecks()
	s.Display.Follow()
	s.revision++
	return true
}

// finishReplay gives a rewound run its engine, however long that takes.
func (s *Session) finishReplay() { s.replay(live.MaxEvents + 1) }

// review brings the checks, the lanes and the timeline up to date with a run that has grown.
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
	if !s.isOpen() {
		return false
	}
	return s.playerMoves() || s.Display.Gliding()
}

// playerMoves reports whether the player is moving. The rest after a leg of a live run counts as moving.
func (s *Session) playerMoves() bool { return s.player.Moving() || s.motion.Busy() }

// Notice returns the message for the user about a side effect of the last intent, if there is one.
func (s *Session) Notice() string { return s.notice }

// Trace returns the trace that is shown.
func (s *Session) Trace() *trace.Trace { return s.run.Data().Trace }
