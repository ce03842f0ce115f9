// Package drag runs a lesson's race at the positions of its handle, and describes the diagram of each run. The page and the
// exports both use it, so a slide shows the run that a learner gets.
//
//	race, err := drag.New(scene)
//	run, err := race.Run(scene.Knob.Variant, race.Start)
//	diagram := race.Diagram(run)
package drag

import (
	"errors"
	"slices"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/view"
	"tabletop/scenes"
)

// Race runs a scene at the positions of its knob's handle, always with the same seed.
type Race struct {
	Scene *scenes.Scene
	Seed  uint64
	// Start is the position that is shown first. If the run goes wrong at any of the knob's values, it goes wrong at
	// Start.
	Start trace.Time
	// Far is the end of the range at which nothing goes wrong, if there is one.
	Far trace.Time

	ends map[string]*ends // by variant
}

// ends describes the runs at the first and the last position of the handle. Their difference shows which event the
// handle moves.
type ends struct {
	races []query.Race
	moved *movedEvent // nil if no single event follows the handle
	alike bool        // the two runs are identical, so the handle has no effect
}

// movedEvent identifies, in any run, the event that the handle moves.
type movedEvent struct {
	kind       trace.Kind
	node, peer trace.NodeID
	text       string
}

// New chooses the seed and the first position of a scene's knob.
func New(sc *scenes.Scene) (*Race, error) {
	if sc.Knob == nil {
		return nil, errors.New("knob: this lesson has none")
	}
	r := &Race{Scene: sc, Seed: sc.Knob.DragSeed(), ends: map[string]*ends{}}
	if r.Seed == 0 {
		r.Seed = r.findSeed()
	}
	values := sc.Knob.Durations()
	r.Start, r.Far = values[0], values[len(values)-1]
	bad := slices.DeleteFunc(slices.Clone(values), func(at trace.Time) bool { return !r.goesWrong(at, r.Seed) })
	if len(bad) == 0 {
		return r, nil
	}
	r.Start = bad[(len(bad)-1)/2]
	if bad[0] != values[0] {
		r.Far = values[0]
	}
	return r, nil
}

func (r *Race) verdict(at trace.Time, seed uint64) scenes.Result {
	k := r.Scene.Knob
	result, _ := r.Scene.Verdict(k.DragOptions(k.Variant, at, seed)) // Ignore the error, because Run reports it later.
	return result
}

func (r *Race) goesWrong(at trace.Time, seed uint64) bool { return r.verdict(at, seed).Bad }

// findSeed returns the first seed with which the two ends of the handle have different outcomes. It prefers one that gives
// the nodes the roles that they have in the lesson.
func (r *Race) findSeed() uint64 {
	const mostSeeds = 30
	lesson, _ := r.Scene.Verdict(scenes.Options{})
	values := r.Scene.Knob.Durations()
	var flips []uint64
	for seed := uint64(1); seed <= mostSeeds; seed++ {
		first := r.verdict(values[0], seed)
		if first.Bad == r.goesWrong(values[len(values)-1], seed) {
			continue
		}
		if first.Roles.Match(lesson.Roles) {
			return seed
		}
		flips = append(flips, seed)
	}
	return append(flips, r.Scene.Seed)[0]
}

// PositionOf returns the value that a run has for its scene's knob.
func PositionOf(run *scenes.Run) trace.Time {
	return engine.Settings(run.Settings).Duration(run.Scene.Knob.Key)
}

// Options returns the options for running a variant with the handle at a position.
func (r *Race) Options(variant string, at trace.Time) scenes.Options {
	o := r.Scene.Knob.DragOptions(variant, at, r.Seed)
	o.Details = true
	return o
}

// Run runs a variant with the handle at a position.
func (r *Race) Run(variant string, at trace.Time) (*scenes.Run, error) {
	return r.Scene.Run(r.Options(variant, at))
}

// Cures reports whether a change can be shown in the knob's diagram. That requires a knob on the default variant, and
// two racers in both the default variant and the change.
func Cures(sc *scenes.Scene, change string) bool {
	return sc.Knob != nil && sc.Knob.Variant == sc.DefaultVariant && sc.HasRacers(sc.DefaultVariant) && sc.HasRacers(change)
}

func (r *Race) endsOf(variant string) *ends {
	if known := r.ends[variant]; known != nil {
		return known
	}
	values := r.Scene.Knob.Durations()
	least, most := values[0], values[len(values)-1]
	e := &ends{}
	r.ends[variant] = e
	early, errEarly := r.Run(variant, least)
	late, errLate := r.Run(variant, most)
	if errEarly != nil || errLate != nil {
		return e
	}
	e.races = []query.Race{early.Sequence(), late.Sequence()}
	e.alike = early.Hash == late.Hash
	e.moved = findMoved(early.Trace, late.Trace, most-least)
	return e
}

// findMoved returns the first event in which two runs differ, provided that it is a request, an arrival, a crash or a
// pause, and is delayed by exactly the distance that the handle moved. Otherwise it returns nil.
func findMoved(early, late *trace.Trace, by trace.Time) *movedEvent {
	for i, e := range early.Events[:min(len(early.Events), len(late.Events))] {
		moved := &movedEvent{kind: e.Kind, node: e.Node, peer: e.Peer, text: early.Text(e.Text)}
		if late.Events[i].At == e.At && moved.is(late, trace.EventID(i)) {
			continue
		}
		same := moved.find(late, e.At)
		canBeHeld := slices.Contains([]trace.Kind{trace.Invoke, trace.Arrive, trace.Crash, trace.Pause}, e.Kind)
		if canBeHeld && same != trace.NoEvent && late.TimeOf(same) == e.At+by {
			return moved
		}
		break
	}
	return nil
}

func (m *movedEvent) is(t *trace.Trace, id trace.EventID) bool {
	e := &t.Events[id]
	return e.Kind == m.kind && e.Node == m.node && e.Peer == m.peer && t.Text(e.Text) == m.text
}

// find returns the first matching event at or after a time, or NoEvent if there is none.
func (m *movedEvent) find(t *trace.Trace, from trace.Time) trace.EventID {
	for id := t.At(from-1) + 1; m != nil && int(id) < len(t.Events); id++ {
		if m.is(t, id) {
			return id
		}
	}
	return trace.NoEvent
}

// Diagram returns the sequence diagram of a run. All runs of the race share one time axis, with or without a change.
// The diagram has no handle if dragging would change nothing, or if the run's own settings put the dragged event
// outside the handle's range.
func (r *Race) Diagram(run *scenes.Run) view.RaceDiagram {
	k, at := r.Scene.Knob, PositionOf(run)
	original, own := r.endsOf(k.Variant), r.endsOf(run.Variant.ID)
	d := view.RaceDiagram{Race: run.Sequence()}
	positions := k.Positions()
	d.Length = view.RaceLength(positions[len(positions)-1], original.races...)
	if !own.alike && positions[0] <= at && at <= positions[len(positions)-1] {
		d.Handle = &view.RaceHandle{Label: k.Label, Value: at, Positions: positions, Moves: trace.NoEvent}
	}
	if len(d.Race.Racers) == 0 {
		return d
	}
	// With another seed, other nodes may have the roles, so the runs at the two ends would not be comparable.
	if run.Seed == r.Seed {
		d.Alike = own.races
	}
	if d.Handle == nil {
		return d
	}
	d.Handle.Moves = own.moved.find(run.Trace, d.Race.Began+at)
	if run.Trace.TimeOf(d.Handle.Moves) > d.Race.Began+d.Length {
		d.Handle = nil
	}
	return d
}
