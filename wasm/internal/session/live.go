package session

import (
	"fmt"
	"slices"

	"tabletop/engine"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/render/player"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/wasm/internal/inspect"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/protocol"
)

// liveBranch is all that is kept of a live run while another branch is shown. Entering it replays the journal, so memory does not
// grow with the number of branches.
type liveBranch struct {
	script   *scenes.Run // the run that it continues
	from     live.Cursor // where it left that run
	scripted int         // how many actions of the journal are that run's
	journal  []scenes.Action
	present  engine.Position
}

// liveState is the engine of the current branch, and how far its checks lag behind.
type liveState struct {
	engine    *live.Run  // nil unless the branch is live
	captioned int        // highlights that have become stops
	stale     bool       // the run has grown since it was checked
	checked   int64      // wall clock of the last check while playing
	horizon   trace.Time // where tape and lanes end
}

func (s *Session) liveBranch() *liveBranch { return s.branches[s.current].live }

// continuing returns a live branch that leaves a scripted run at a cursor.
func continuing(script *scenes.Run, from live.Cursor) *liveBranch {
	journal := from.Before(script.Journal)
	return &liveBranch{script: script, from: from, scripted: len(journal), journal: journal, present: engine.Position{At: from.At}}
}

// openSandbox makes the run that was just opened live, at the end of its script.
func (s *Session) openSandbox() {
	script := s.run()
	s.branches[0].live = continuing(script, live.Cursor{Events: live.MaxEvents, At: script.End.At})
	s.branches[0].live.present = script.End
	s.load(0, nil)
	s.player.SetUnit(player.UnitStop)
	s.player.SeekTime(s.end())
}

func (b *liveBranch) replay() *live.Run {
	run, err := live.Replay(b.script, b.journal)
	if err != nil {
		panic("session: " + err.Error()) // the script ran on this configuration
	}
	return run
}

// load makes a branch the current one. A live branch gets the engine that is given, or else a replay.
func (s *Session) load(n int, running *live.Run) {
	s.unload()
	s.current, s.liveState = n, liveState{horizon: s.horizon}
	b := &s.branches[n]
	if b.live != nil {
		if s.engine = running; running == nil {
			s.engine = b.live.replay()
			s.engine.Reach(b.live.present)
		}
		b.run = b.live.emptyRun()
		s.snapshot()
		s.judge()
	}
	s.player.Switch(s.playable(*b))
	s.shown()
}

// unload frees the trace of the current branch if a replay can bring it back.
func (s *Session) unload() {
	if b := &s.branches[s.current]; b.live != nil {
		b.run = nil
	}
}

// emptyRun returns the run before any snapshot: it has the stops that the lesson had reached, without their questions.
func (b *liveBranch) emptyRun() *scenes.Run {
	script := b.script
	run := &scenes.Run{Scene: script.Scene, Variant: script.Variant, Seed: script.Seed, Settings: script.Settings, Config: script.Config}
	for i, event := range script.StopEvents() {
		if stop := script.Stops[i]; int(event) < b.from.Events && stop.Occurred && !script.Scene.Sandbox {
			stop.Event, stop.Question = event, nil
			run.Stops = append(run.Stops, stop)
		}
	}
	return run
}

// snapshot brings the run up to the engine, in time proportional to what is new.
func (s *Session) snapshot() {
	b, run := s.liveBranch(), s.run()
	b.journal, b.present = slices.Clip(s.engine.Journal), s.engine.Present()
	run.Trace, run.Hash, run.Journal, run.End = s.engine.Trace(), s.engine.Hash(), b.journal, b.present
	for _, h := range s.engine.Highlights[s.captioned:] {
		if s.scene.Sandbox || int(h.Event) >= b.from.Events {
			run.Stops = append(run.Stops, scenes.Stop{Event: h.End, Caption: inspect.Caption(run.Trace, h.Event), Occurred: true})
		}
	}
	s.captioned, s.stale = len(s.engine.Highlights), true
}

// subject returns the event that a stop's caption was made from, NoEvent for a stop of a script.
func (s *Session) subject(stop int) trace.EventID {
	stops := s.run().Stops
	if s.engine == nil || stops[stop].Line != 0 {
		return trace.NoEvent
	}
	return s.engine.Highlights[s.captioned-len(stops)+stop].Event
}

// judge checks the whole run.
func (s *Session) judge() {
	run := s.run()
	report := check.Check(run.Trace)
	run.Findings, run.Linearizable, s.stale = report.Findings, report.Linearizable, false
	run.Outcome = check.OutcomeOf(run.Trace, report.Findings)
}

// grown shows what the engine has added. Checks and lanes follow with review.
func (s *Session) grown() {
	s.snapshot()
	s.player.Grow(s.playable(s.branches[s.current]))
	s.lanes.Grow(s.run().Trace)
	if err := s.engine.Stopped(); err != nil {
		s.notice = err.Error()
	}
}

// extend runs a live branch on to a time.
func (s *Session) extend(to trace.Time) {
	if s.engine != nil && to > s.end() {
		s.engine.Reach(engine.Position{At: to})
		s.grown()
	}
}

// review brings checks, lanes and tape up to date with a run that has grown.
func (s *Session) review() {
	if !s.stale {
		return
	}
	s.judge()
	s.player.Grow(s.playable(s.branches[s.current]))
	s.revision++
	s.model.Illegal, s.report = s.illegal(), s.run().Report()
	s.layLanes()
}

// reviewWhilePlaying reviews the less often the longer the run is, because a review reads all of it.
func (s *Session) reviewWhilePlaying(now int64) {
	const least, perEvent = 200_000, 5 // µs
	if s.stale && (!s.player.Playing() || now-s.checked > least+perEvent*int64(len(s.Trace().Events))) {
		s.checked = now
		s.review()
	}
}

// layLanes makes the lanes. Those of a live run have an even scale that doubles when it is full, so the picture rarely shifts.
func (s *Session) layLanes() {
	s.lanes = view.NewLanes(s.Trace(), s.model.Group, s.stopTimes())
	if s.engine == nil {
		return
	}
	was := s.horizon
	for s.horizon = 10e6; s.horizon < s.end()+s.end()/20; {
		s.horizon *= 2
	}
	if ratio := float64(was) / float64(s.horizon); ratio < 1 && s.zoom.Width() < 1 {
		s.zoom = view.Zoom{From: s.zoom.From * ratio, To: s.zoom.To * ratio}
	}
	s.lanes.Rescale(view.NewAxis(s.horizon, nil, 0, 1))
}

// patience is how far one step runs a live branch in which nothing happens.
const patience = 10_000_000

// prepareStep runs a live branch until a step has somewhere to go, or for a while if nothing happens.
func (s *Session) prepareStep() {
	if s.engine == nil {
		return
	}
	s.player.Stop()
	if s.player.HasNext() {
		return
	}
	unit, seen := s.player.Unit(), len(s.engine.Events())
	s.engine.Until(engine.Position{At: s.end() + patience}, func() bool {
		if unit == player.UnitStop || unit == player.UnitFinding {
			return len(s.engine.Highlights) > s.captioned
		}
		fresh := s.engine.Events()[seen:]
		seen += len(fresh)
		return slices.ContainsFunc(fresh, func(e trace.Event) bool { return unit.Ends(e.Kind) })
	})
	s.grown()
	s.review()
}

func (s *Session) describeLive() *protocol.Live {
	b := s.liveBranch()
	if b == nil {
		return nil
	}
	out := &protocol.Live{Sandbox: s.scene.Sandbox, Until: b.present.String(), PresentUs: b.present.At, Limit: live.Limit()}
	if !s.scene.Sandbox || b.scripted < len(b.script.Journal) {
		out.From = fmt.Sprintf("%d@%s", b.from.Events, engine.Position{At: b.from.At})
	}
	if err := s.engine.Stopped(); err != nil {
		out.Stopped = err.Error()
	}
	return out
}

// runTo runs on to where a seek leads. A time beyond the limit becomes the limit.
func (s *Session) runTo(x *protocol.Intent) {
	switch {
	case x.Event != nil && *x.Event > len(s.Trace().Events) && *x.Event <= live.MaxEvents:
		s.engine.ReachEvents(*x.Event)
		s.grown()
		x.Event = new(min(*x.Event, len(s.Trace().Events)))
	case x.Event == nil && x.AtUs != nil:
		s.extend(*x.AtUs)
		x.AtUs = new(min(*x.AtUs, s.end()))
	}
}

// outcomeSoFar does not count an operation that is still under way as timed out.
func (s *Session) outcomeSoFar() check.Outcome {
	if s.run().Outcome != check.Timeout {
		return s.run().Outcome
	}
	operations := trace.Operations(s.Trace())
	for i, o := range operations {
		operations[i].MayTimeOut = o.MayTimeOut || o.Open()
	}
	return check.OutcomeOfOperations(operations)
}
