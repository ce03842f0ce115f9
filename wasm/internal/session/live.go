package session

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/render/player"
	"tabletop/scenes"
	"tabletop/wasm/internal/inspect"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/protocol"
)

// liveBranch is all that is kept of a live run while another branch is shown. Entering it replays the journal, so memory does not
// grow with the number of branches.
type liveBranch struct {
	script   *scriptedRun // the run that it continues
	from     live.Cursor  // where it left that run
	scripted int          // how many actions of the journal are that run's
	journal  []scenes.Action
	present  engine.Position
}

// newLiveBranch returns a branch that keeps the actions of a journal which have happened at a cursor.
func newLiveBranch(script *scriptedRun, journal []scenes.Action, from live.Cursor) *liveBranch {
	journal = from.Before(journal)
	return &liveBranch{script: script, from: from, scripted: len(journal), journal: journal, present: engine.Position{At: from.At}}
}

// newSandbox returns a branch that goes on at the end of a script.
func newSandbox(script *scriptedRun) *liveBranch {
	b := newLiveBranch(script, script.Journal, live.Cursor{Events: live.MaxEvents, At: script.End.At})
	b.present = script.End
	return b
}

func (b *liveBranch) replay() *live.Run {
	run, err := live.Replay(b.script.Run, b.journal)
	if err != nil {
		panic("session: " + err.Error()) // the script ran on this configuration
	}
	return run
}

func (b *liveBranch) replayTo(at live.Cursor) *live.Run {
	running := b.replay()
	running.ReachEvents(at.Events)
	running.Reach(engine.Position{At: at.At})
	return running
}

func (b *liveBranch) open() run {
	running := b.replay()
	running.Reach(b.present)
	return newLiveRun(b, running)
}

// lessonStops returns the stops that the lesson had reached when it was taken over, without their questions.
func (b *liveBranch) lessonStops() (stops []scenes.Stop) {
	for i, event := range b.script.StopEvents() {
		if stop := b.script.Stops[i]; int(event) < b.from.Events && stop.Occurred && !b.script.Scene.Sandbox {
			stop.Event, stop.Question = event, nil
			stops = append(stops, stop)
		}
	}
	return stops
}

// liveRun has no script: its engine stands at the present and goes on as the run is played.
type liveRun struct {
	runData
	branch    *liveBranch
	engine    *live.Run
	news      inspect.Reporter
	captioned int   // highlights that have become stops
	unchecked bool  // the run has grown since it was checked
	checkedAt int64 // wall clock of the last check while playing
}

func newLiveRun(b *liveBranch, running *live.Run) *liveRun {
	script := b.script
	run := &scenes.Run{Scene: script.Scene, Variant: script.Variant, Seed: script.Seed, Settings: script.Settings, Config: script.Config,
		Stops: b.lessonStops()}
	r := &liveRun{runData: runData{Run: run, opening: script.opening, caveats: []string{}}, branch: b, engine: running}
	r.news = inspect.NewReporter(running.Group(), trace.EventID(min(b.from.Events, len(script.Trace.Events))))
	r.snapshot()
	r.check()
	return r
}

func (r *liveRun) simulation() (simulation, error) { return r, nil }

func (r *liveRun) script() *scriptedRun { return r.branch.script }

func (r *liveRun) continueAt(at live.Cursor) (*liveBranch, *live.Run) {
	b := r.branch
	next := newLiveBranch(b.script, r.Journal, at)
	next.scripted = min(next.scripted, b.scripted)
	if cmp.Or(cmp.Compare(b.from.At, at.At), cmp.Compare(b.from.Events, at.Events)) < 0 {
		next.from = b.from
	}
	if r.engine.IsPresent(at) {
		return next, r.engine
	}
	return next, next.replayTo(at)
}

// snapshot brings the run up to the engine, in time proportional to what is new.
func (r *liveRun) snapshot() {
	b := r.branch
	b.journal, b.present = slices.Clip(r.engine.Journal), r.engine.Present()
	r.Trace, r.Hash, r.Journal, r.End = r.engine.Trace(), r.engine.Hash(), b.journal, b.present
	for _, h := range r.engine.Highlights[r.captioned:] {
		if r.Scene.Sandbox || int(h.Event) >= b.from.Events {
			r.Stops = append(r.Stops, scenes.Stop{Event: h.End, Caption: inspect.Caption(r.Trace, h.Event), Occurred: true})
		}
	}
	if solved := r.engine.Solved; solved != nil && solved.Event >= 0 {
		r.solved, r.solver = solved.Event, r.Trace.Events[solved.Event].Node
	}
	r.captioned, r.unchecked = len(r.engine.Highlights), true
}

// check checks the whole run. The horizon doubles when the run comes near it, so that the lanes rarely shift.
func (r *liveRun) check() {
	checked := check.Check(r.Trace)
	r.Findings, r.Linearizable, r.unchecked = checked.Findings, checked.Linearizable, false
	r.Outcome = check.OutcomeOf(r.Trace, checked.Findings)
	r.listFindings()
	end := r.Trace.End()
	for r.horizon = 10e6; r.horizon < end+end/20; {
		r.horizon *= 2
	}
}

// checkIsDue reports whether a frame should check the run, and takes it that it will. While playing that is the less often the longer
// the run is, because a check reads all of it.
func (r *liveRun) checkIsDue(now int64, playing bool) bool {
	const least, perEvent = 200_000, 5 // µs
	due := r.unchecked && (!playing || now-r.checkedAt > least+perEvent*int64(len(r.Trace.Events)))
	if due {
		r.checkedAt = now
	}
	return due
}

// runToTime runs on to a time, and reports whether that lay ahead.
func (r *liveRun) runToTime(to trace.Time) bool {
	if to <= r.Trace.End() {
		return false
	}
	r.engine.Reach(engine.Position{At: to})
	return true
}

// runToEvent runs on until so many events have happened, and reports whether that lay ahead.
func (r *liveRun) runToEvent(n int) bool {
	if n <= len(r.Trace.Events) || n > live.MaxEvents {
		return false
	}
	r.engine.ReachEvents(n)
	return true
}

// runUntil runs on until done, or for a while if nothing happens.
func (r *liveRun) runUntil(done func() bool) {
	const patience = 10_000_000
	r.engine.Until(engine.Position{At: r.Trace.End() + patience}, done)
}

// runToStep runs on until a step of a unit has somewhere to go.
func (r *liveRun) runToStep(unit player.Unit) {
	seen := len(r.engine.Events())
	r.runUntil(func() bool {
		if unit == player.UnitStop || unit == player.UnitFinding {
			return len(r.engine.Highlights) > r.captioned
		}
		fresh := r.engine.Events()[seen:]
		seen += len(fresh)
		return slices.ContainsFunc(fresh, func(e trace.Event) bool { return unit.Ends(e.Kind) })
	})
}

func (r *liveRun) subject(stop int) trace.EventID {
	if r.Stops[stop].Line != 0 {
		return trace.NoEvent
	}
	return r.engine.Highlights[r.captioned-len(r.Stops)+stop].Event
}

func (r *liveRun) describePlace(out *protocol.State, p *player.Player) {
	b := r.branch
	out.Live = &protocol.Live{Sandbox: r.Scene.Sandbox, Until: b.present.String(), PresentUs: b.present.At, Limit: live.Limit()}
	out.Live.From = r.leftScriptAt()
	if err := r.engine.Stopped(); err != nil {
		out.Live.Stopped = err.Error()
	}
	out.AtEnd = out.AtEnd && out.Live.Stopped != ""
	r.describeStop(out, p, r.Trace.End() > 0 && r.betweenStops(out))
	if out.AtEnd {
		out.Caption = strings.ToUpper(out.Live.Stopped[:1]) + out.Live.Stopped[1:] + "."
	}
	out.News = r.news.At(r.Trace, r.alarms(), p.Cursor().Event())
	if c := r.Scene.Challenge; c != nil {
		out.Challenge = &protocol.Challenge{Goal: c.Goal, Allowed: c.Verbs, Labels: c.Labels(), Hints: append([]string{}, c.Hints...)}
		if solved := r.engine.Solved; solved != nil && solved.Event <= p.Cursor().Event() {
			out.Challenge.Solved, out.Challenge.Solution = true, solved.Text
		}
	}
}

// leftScriptAt returns where the run left its script, as a link has it. It is empty behind a sandbox's whole script.
func (r *liveRun) leftScriptAt() string {
	b := r.branch
	if r.Scene.Sandbox && b.scripted >= len(b.script.Journal) {
		return ""
	}
	return fmt.Sprintf("%d@%s", b.from.Events, engine.Position{At: b.from.At})
}

// alarms returns the findings that tell what went wrong.
func (r *liveRun) alarms() (all []check.Finding) {
	for i, f := range r.Findings {
		if r.findingList[i].Alarm && len(f.Events) > 0 {
			all = append(all, f)
		}
	}
	return all
}

func (r *liveRun) describeLesson(out *protocol.Lesson) {
	out.Axis, out.Verdict = []protocol.Knot{{}, {AtUs: r.horizon, X: 1}}, ""
	out.Do, out.Outcome = live.FormatActions(r.Journal[r.branch.scripted:]), r.outcomeSoFar()
}

// outcomeSoFar does not count an operation that is still under way as timed out.
func (r *liveRun) outcomeSoFar() check.Outcome {
	if r.Outcome != check.Timeout {
		return r.Outcome
	}
	operations := trace.Operations(r.Trace)
	for i, o := range operations {
		operations[i].MayTimeOut = o.MayTimeOut || o.Open()
	}
	return check.OutcomeOfOperations(operations)
}
