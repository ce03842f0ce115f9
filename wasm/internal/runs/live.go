package runs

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
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/narration"
	"tabletop/wasm/internal/protocol"
)

// LiveBranch holds what is needed to rebuild a live run: its script and its journal of actions. Only this is kept while
// another branch is shown, so that many branches need little memory. Opening the branch replays the journal.
type LiveBranch struct {
	script   *Scripted   // the scripted run that the branch continues
	from     live.Cursor // where the branch left the scripted run
	scripted int         // how many actions at the start of the journal come from the script
	journal  []scenes.Action
	present  engine.Position
	departed *departure // nil unless the branch began at its parent's present

	inherited *narration.Narrator // the parent run's narrator; kept only until the branch is first opened
}

// newLiveBranch returns a branch that begins at the cursor from. It keeps only the journal's actions before that
// cursor.
func newLiveBranch(script *Scripted, journal []scenes.Action, from live.Cursor) *LiveBranch {
	journal = from.Before(journal)
	return &LiveBranch{
		script: script, from: from, scripted: len(journal), journal: journal, present: engine.Position{At: from.At},
	}
}

// NewSandbox returns a branch that continues from the end of a script.
func NewSandbox(script *Scripted) *LiveBranch {
	b := newLiveBranch(script, script.Journal, live.Cursor{Events: live.MaxEvents, At: script.End.At})
	b.present = script.End
	return b
}

func (b *LiveBranch) replay(journal []scenes.Action) *live.Run {
	run, err := live.Replay(b.script.Run, journal)
	if err != nil {
		panic("runs: " + err.Error()) // This cannot happen: the script ran with the same configuration.
	}
	run.Slicer = b.script.Slicer
	return run
}

func (b *LiveBranch) replayTo(at live.Cursor) *live.Run {
	running := b.replay(b.journal)
	running.ReachEvents(at.Events)
	running.Reach(engine.Position{At: at.At})
	return running
}

// EngineAt returns a new engine that has repeated the branch up to a cursor.
func (b *LiveBranch) EngineAt(at live.Cursor) *live.Run {
	return newLiveBranch(b.script, b.journal, at).replayTo(at)
}

func (b *LiveBranch) Open() Run {
	running := b.replay(b.journal)
	running.Reach(b.present)
	return NewLive(b, running)
}

// LessonStops returns the stops that the lesson had reached when the user took it over, without their questions.
func (b *LiveBranch) LessonStops() (stops []scenes.Stop) {
	for i, event := range b.script.StopEvents() {
		if stop := b.script.Stops[i]; int(event) < b.from.Events && stop.Occurred && !b.script.Scene.Sandbox {
			stop.Event, stop.Question = event, nil
			stops = append(stops, stop)
		}
	}
	return stops
}

// Live is a run without a script. Its engine is at the present, and advances as the run is played.
type Live struct {
	Content
	Branch    *LiveBranch
	Engine    *live.Run // nil while the run is rewound
	Unchecked bool      // whether the run has grown since the last Check
	// captioned is how many of the narrator's highlights (notable events) addStops has already handled.
	captioned int
	checked   check.Interim
	checkedAt int64 // the wall-clock time at which CheckIsDue last returned true
	replay    *replay
}

// NewLive returns the run of a branch. The engine must already be at the branch's present.
func NewLive(b *LiveBranch, running *live.Run) *Live {
	r := b.emptyRun()
	r.Engine, r.Narrator = running, b.narratorFor(running)
	r.Snapshot()
	r.Check()
	return r
}

// emptyRun returns the branch's run without any event.
func (b *LiveBranch) emptyRun() *Live {
	script := b.script
	run := &scenes.Run{
		Scene: script.Scene, Variant: script.Variant, Seed: script.Seed, Settings: script.Settings, Config: script.Config,
		Stops: b.LessonStops(),
	}
	r := &Live{Content: Content{Run: run, Opening: script.Opening, CaveatTexts: []string{}}, Branch: b}
	if script.Scene.Sandbox {
		r.SetUp = SetUp{Until: b.from.At, Actions: b.scripted}
	}
	return r
}

func (r *Live) Simulation() (Simulation, error) { return r, nil }

func (r *Live) Script() *Scripted { return r.Branch.script }

// From returns where the run left its script.
func (r *Live) From() live.Cursor { return r.Branch.from }

// OwnActions returns the user's actions, without those of the script.
func (r *Live) OwnActions() []scenes.Action { return r.Journal[r.Branch.scripted:] }

func (r *Live) ContinueAt(at live.Cursor) (*LiveBranch, *live.Run) {
	b := r.Branch
	next := newLiveBranch(b.script, r.Journal, at)
	next.scripted = min(next.scripted, b.scripted)
	if cmp.Or(cmp.Compare(b.from.At, at.At), cmp.Compare(b.from.Events, at.Events)) < 0 {
		next.from = b.from
	}
	if !r.IsRewound() && r.Engine.IsPresent(at) {
		next.inherited, next.departed = r.Narrator, r.departure()
		return next, r.Engine
	}
	return next, next.replayTo(at)
}

// Snapshot copies the engine's progress into the run, in time proportional to what is new.
func (r *Live) Snapshot() {
	b := r.Branch
	b.journal, b.present = slices.Clip(r.Engine.Journal), r.Engine.Present()
	r.Trace, r.Hash, r.Journal, r.End = r.Engine.Trace(), r.Engine.Hash(), b.journal, b.present
	r.WhatIf = nil // The other run has not grown.
	r.Narrator.CatchUp()
	r.addStops()
	if solved := r.Engine.Solved; solved != nil && solved.Event >= 0 {
		r.Solved, r.Solver = solved.Event, r.Trace.Events[solved.Event].Node
	}
	r.Unchecked = true
}

// Check brings the findings up to date.
func (r *Live) Check() { r.showChecks(r.Engine.Check()) }

// showChecks lists the findings. It also doubles Horizon, the end of the time axis, when the run comes near it.
// Doubling means that the axis is rarely rescaled.
func (r *Live) showChecks(checked check.Interim) {
	r.checked, r.Unchecked = checked, false
	r.Findings, r.Linearizable, r.Outcome = r.checked.Findings, nil, r.checked.Outcome
	// Fill in only part of the report. Listing every operation after each of the user's actions would be too slow.
	r.Summary = scenes.Report{
		Outcome: r.Outcome, Findings: scenes.Findings(r.Trace, r.Findings),
		Expectations: []scenes.ExpectReport{}, Questions: []scenes.QuestionReport{},
	}
	r.listFindings()
	end := r.Trace.End()
	for r.Horizon = 10e6; r.Horizon < end+end/20; {
		r.Horizon *= 2
	}
}

// CheckLinearizability adds the linearizability verdict, which Check leaves unknown because it can take long.
func (r *Live) CheckLinearizability() {
	switch {
	case !r.IsRewound():
		r.Linearizable = r.Engine.Linearizable()
	case r.Linearizable == nil:
		monitor := check.NewMonitor()
		monitor.Check(r.Trace)
		r.Linearizable = monitor.Linearizable()
	}
	r.Summary.Linearizable = r.Linearizable
}

// Stopped returns why the run cannot go on, or nil if it can. A rewound run can, since it has done so before.
func (r *Live) Stopped() error {
	if r.IsRewound() {
		return nil
	}
	return r.Engine.Stopped()
}

// CheckIsDue reports whether this frame should check the run, and assumes that the caller then does. While playing, a
// longer run is checked less often, because each check examines all answers again and makes Details rebuild its lanes.
func (r *Live) CheckIsDue(now int64, playing bool) bool {
	const least, perEvent = 200_000, 5 // µs
	due := r.Unchecked && (!playing || now-r.checkedAt > least+perEvent*int64(len(r.Trace.Events)))
	if due {
		r.checkedAt = now
	}
	return due
}

// RunToTime runs on to a time, and reports whether that time was still in the future.
func (r *Live) RunToTime(to trace.Time) bool {
	if to <= r.Trace.End() {
		return false
	}
	r.Engine.Reach(engine.Position{At: to})
	return true
}

// RunToEvent runs on until n events have happened, and reports whether that was still in the future.
func (r *Live) RunToEvent(n int) bool {
	if n <= len(r.Trace.Events) || n > live.MaxEvents {
		return false
	}
	r.Engine.ReachEvents(n)
	return true
}

// stepSearchLimit is how long a run continues, in simulated microseconds, in search of an event to step to.
const stepSearchLimit = 10_000_000

// RunUntil runs on until done returns true, but at most for stepSearchLimit.
func (r *Live) RunUntil(done func() bool) {
	r.Engine.Until(engine.Position{At: r.Trace.End() + stepSearchLimit}, done)
}

// RunToStep runs on until there is an event at which a step of the given unit ends.
func (r *Live) RunToStep(unit player.Unit) {
	seen := len(r.Engine.Events())
	r.RunUntil(func() bool {
		if unit == player.UnitStop || unit == player.UnitFinding {
			return r.hasNewStop()
		}
		fresh := r.Engine.Events()[seen:]
		seen += len(fresh)
		return slices.ContainsFunc(fresh, func(e trace.Event) bool { return unit.Ends(e.Kind) })
	})
}

func (r *Live) DescribePlace(out *protocol.State, p *player.Player) {
	b := r.Branch
	out.Live = &protocol.Live{Sandbox: r.Scene.Sandbox, Until: b.present.String(), PresentUs: b.present.At, Limit: live.Limit()}
	out.Live.From = r.LeftScriptAt()
	if err := r.Stopped(); err != nil {
		out.Live.Stopped = err.Error()
	}
	out.AtEnd = out.AtEnd && out.Live.Stopped != ""
	r.describeStop(out, p, r.Trace.End() > 0 && r.betweenStops(out))
	if out.AtEnd {
		out.Caption = strings.ToUpper(out.Live.Stopped[:1]) + out.Live.Stopped[1:] + "."
	}
	here, now := p.Position()
	if p.Playing() {
		out.News = r.Narrator.PlayedNewsAt(here, r.alarms())
	} else {
		out.News = r.Narrator.NewsAt(here, r.alarms())
	}
	out.Live.Timer = r.Narrator.TimerAt(here, now)
	out.Live.Troubles, out.Live.Changed = []protocol.Trouble{}, []string{}
	if r.Scene.Challenge == nil {
		out.Live.Troubles = r.Narrator.TroublesAt(here)
	}
	if r.WhatIf != nil {
		out.Live.WhatIf = r.WhatIf.Describe()
	}
	for _, set := range r.Changed() {
		if !strings.HasPrefix(set.Key, "spare-") { // Adding a node changes these.
			out.Live.Changed = append(out.Live.Changed, set.Key+" "+set.Value)
		}
	}
	if c := r.Scene.Challenge; c != nil {
		out.Challenge = &protocol.Challenge{
			Goal: c.Goal, Allowed: c.Verbs, Labels: c.Labels(), Hints: append([]string{}, c.Hints...),
		}
		if solved := r.Engine.Solved; solved != nil && solved.Event <= p.Cursor().Event() {
			out.Challenge.Solved, out.Challenge.Solution = true, solved.Text
		}
	}
}

// LeftScriptAt returns the point at which the user took over from the script, as EVENTS@TIME for use in a link. It
// returns "" for a sandbox whose script had given all of its commands by then.
func (r *Live) LeftScriptAt() string {
	b := r.Branch
	if r.Scene.Sandbox && b.scripted >= len(b.script.Journal) {
		return ""
	}
	return fmt.Sprintf("%d@%s", b.from.Events, engine.Position{At: b.from.At})
}

func (r *Live) DescribeLesson(out *protocol.Lesson) {
	out.Axis, out.Verdict = []protocol.Knot{{}, {AtUs: r.Horizon, X: 1}}, ""
	out.Do, out.Outcome = live.FormatActions(r.OwnActions()), r.checked.OutcomeSoFar
}

func (r *Live) Operations() []scenes.OperationReport { return scenes.Operations(r.Trace) }

func (r *Live) CountOperations() (all, checkable int) {
	return r.checked.Operations, r.checked.Checkable
}
