// Package live runs a cluster without a script, for as long as a viewer plays it.
//
// A run is a configuration and a journal of commands at exact positions. The engine is at the run's present and only
// ever moves forward, so acting in the past replays part of the journal on a new engine. Links and saved scenes hold
// the same journal.
package live

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/engine"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/scenes"
)

// These limits of a run bound a browser tab's memory, and the time that a replay takes.
const (
	MaxTime    trace.Time = 30 * 60e6
	MaxEvents             = 1_000_000
	MaxActions            = 900 // A saved scene takes two lines for each action.
)

// Run is a running cluster and its history.
type Run struct {
	Journal []scenes.Action
	Refused []string // commands of the journal that this replay could not carry out, each with its reason
	Solved  *Solved  // nil until the goal of a challenge is reached
	Slicer  *Slicer  // may suspend or end a long stretch of the run; nil for none

	goal     *scenes.Goal
	statuses []AttemptStatus
	cluster  *engine.Cluster
	hasher   *trace.Hasher
	seen     int // how many events observe has seen
	monitor  *check.Monitor
	// lastStep is the index of the first event of the latest simulation step or command that produced events.
	lastStep int
	failure  error
}

// Solved records when a run first met the goal of its challenge, with the scene's explanation.
type Solved struct {
	Event trace.EventID
	Text  string
}

// Cursor is the viewer's position in a run: how many events have happened, and the time on the clock.
type Cursor struct {
	Events int
	At     trace.Time
}

// Before returns the actions of a journal that have happened at a cursor.
func (c Cursor) Before(journal []scenes.Action) []scenes.Action {
	n := slices.IndexFunc(journal, func(a scenes.Action) bool {
		return a.At > c.At || a.At == c.At && a.Before >= c.Events && a.After > c.Events
	})
	if n < 0 {
		n = len(journal)
	}
	return journal[:n:n]
}

// Replay runs a journal on a new cluster with a scripted run's configuration, and stops after the last action. A
// command that the cluster refuses leaves a note in the trace, as in a script. A command that names a node which this
// configuration lacks is left out.
func Replay(script *scenes.Run, journal []scenes.Action) (*Run, error) {
	config := script.Config
	config.Details = true
	cluster, err := engine.New(config)
	if err != nil {
		return nil, err
	}
	r := &Run{cluster: cluster, goal: script.Goal(cluster), seen: cluster.Record().Len()}
	r.hasher = r.Trace().Hasher()
	r.monitor = check.NewMonitor()
	r.followAttempt(false)
	for _, a := range journal {
		r.Redo(a)
	}
	return r, nil
}

// Redo runs to an action of another run and repeats it.
func (r *Run) Redo(a scenes.Action) {
	r.Reach(a.Position)
	err := r.Do(a.Command)
	if err == nil {
		return
	}
	text := a.Command.String() + ": " + err.Error()
	r.Refused = append(r.Refused, text)
	if r.Stopped() == nil && r.cluster.Validate(a.Command) == nil {
		before := r.events()
		r.cluster.Note(trace.Note, text)
		r.record(a.Command, before)
	}
}

// Do carries out a command at the present. A command that is refused changes nothing.
func (r *Run) Do(c engine.Command) (err error) {
	if err := r.Stopped(); err != nil {
		return err
	}
	if len(r.Journal) >= MaxActions {
		return fmt.Errorf("a run takes at most %d actions", MaxActions)
	}
	before := r.events()
	r.catchRaftPanic(func() { err = r.cluster.Do(c) })
	if err == nil {
		r.record(c, before)
	}
	return scenes.WithNearestVerb(err)
}

func (r *Run) record(c engine.Command, before int) {
	r.Journal = append(r.Journal, scenes.Action{Position: r.Present(), Command: c, Before: before, After: r.events()})
	if r.goal != nil {
		r.goal.Commanded(c)
	}
	r.observe(true)
}

// Reach runs to a position, or to the limit.
func (r *Run) Reach(p engine.Position) { r.Until(p, func() bool { return false }) }

// Until runs the cluster up to the position p, or to the run's limit. It returns early once done returns true.
func (r *Run) Until(p engine.Position, done func() bool) {
	p.At = min(p.At, MaxTime)
	r.catchRaftPanic(func() {
		for r.Stopped() == nil && !done() && r.Slicer.goesOn(r.cluster.Now()) && r.cluster.StepTowards(p) {
			r.observe(false)
		}
	})
}

// ReachEvents runs until n events have happened.
func (r *Run) ReachEvents(n int) {
	r.Until(engine.Position{At: MaxTime}, func() bool { return r.events() >= n })
}

// Events returns the events so far.
func (r *Run) Events() []trace.Event { return r.cluster.Record().Events() }

func (r *Run) events() int { return r.cluster.Record().Len() }

// catchRaftPanic calls work, and ends the run if raft panics. Raft does so by design after an unsafe change to a disk.
func (r *Run) catchRaftPanic(work func()) {
	defer func() {
		failure := recover()
		if text, ok := failure.(string); ok && strings.HasPrefix(text, "raft: ") {
			r.failure = fmt.Errorf("the run ends here and is kept, because a check inside raft failed (%s)", text)
		} else if failure != nil {
			panic(failure)
		}
	}()
	work()
}

// Stopped returns why the run cannot go on, nil if it can.
func (r *Run) Stopped() error {
	if r.cluster.Now() >= MaxTime || r.events() >= MaxEvents {
		return fmt.Errorf("the run has reached its limit of %s; it is kept, and you can rewind and act earlier", Limit())
	}
	return r.failure
}

// Limit describes MaxTime and MaxEvents for the user.
func Limit() string {
	return fmt.Sprintf("%s or %d million events", trace.Duration(MaxTime), MaxEvents/1_000_000)
}

// Present returns the engine's position.
func (r *Run) Present() engine.Position { return r.cluster.Position() }

// IsPresent reports whether a cursor is at the present. Any event of the last step counts, because no command can come
// between the events of one step.
func (r *Run) IsPresent(c Cursor) bool { return c.At == r.cluster.Now() && c.Events > r.lastStep }

// Group returns the raft group whose elections matter, 0 for none.
func (r *Run) Group() trace.GroupID { return r.cluster.Group() }

// Trace returns the run so far.
func (r *Run) Trace() *trace.Trace { return r.cluster.Record().Snapshot(r.cluster.Now()) }

// Hash returns the hash of the run so far.
func (r *Run) Hash() string { return r.hasher.Extend(r.Trace()) }

// Check runs the checks on the run so far.
func (r *Run) Check() check.Interim { return r.monitor.Check(r.Trace()) }

// Linearizable reports whether the operations up to the last Check are linearizable. It returns nil if that is unknown.
func (r *Run) Linearizable() *bool { return r.monitor.Linearizable() }
