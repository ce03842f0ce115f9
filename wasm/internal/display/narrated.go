package display

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/player"
	"tabletop/render/view"
	"tabletop/wasm/internal/motion"
)

// narratedRequest returns the event of the request that a sandbox's narration is about, or nil.
func (p *Pane) narratedRequest() *trace.EventID { return p.narratedAfter(p.player.Cursor().Event()) }

func (p *Pane) narratedAfter(here trace.EventID) *trace.EventID {
	if p.run.Narrator == nil || !p.run.Scene.Sandbox {
		return nil
	}
	event := p.run.Narrator.RequestAt(here, p.run.Illegal)
	if event == trace.NoEvent {
		return nil
	}
	return &event
}

// narratedSubjects returns what the sentences of a live run refer to.
func (p *Pane) narratedSubjects() []query.Subject {
	return p.run.Narrator.SubjectsAt(p.player.Cursor().Event(), p.run.Illegal, p.player.Playing())
}

// PlanOf returns the plan of a live run's leg. It is a motion.Planner.
func (d *Display) PlanOf(leg *motion.Leg) player.Plan {
	if d.stage.ReducedMotion {
		return nil
	}
	return d.planner.stepAlong(leg)
}

func (pl *planner) stepAlong(leg *motion.Leg) *view.Step {
	d := pl.display
	inputs := pl.inputsOfStep(0)
	inputs.leg = leg
	if pl.inputs == inputs {
		return pl.step
	}
	from, to := pl.modelAtPosition(leg.From), pl.modelAtPosition(leg.To)
	for _, s := range from.Focus.Subjects { // The earlier sentence stays for a part of the leg.
		if s.Kind == query.ShelfSubject || s.Kind == query.CellSubject {
			to.Focus.Played = append(to.Focus.Played, s)
		}
	}
	for _, node := range leg.Nodes {
		to.Focus.Played = append(to.Focus.Played, query.Subject{Kind: query.NodeSubject, Node: node})
	}
	for _, send := range slices.Compact(slices.Sorted(slices.Values(slices.Concat(leg.Messages, leg.Causes)))) {
		if e := &d.run.Trace.Events[send]; to.Prominence(send) == query.Shown || slices.Contains(leg.Causes, send) {
			to.Focus.Played = append(to.Focus.Played, query.Subject{Kind: query.MessageSubject, Node: e.Node, Peer: e.Peer, Event: send})
		}
	}
	// A ring shows one request at a time, and the sentence turns from one to another when they compete.
	if to.OneRequest && vocab.TraitsOf(d.run.Trace).Ring {
		to.NarratedAfter = func(here trace.EventID) *trace.EventID { return cmp.Or(d.narratedAfter(here), to.Narrated) }
	}
	pl.step, pl.inputs = view.NewStep(from, to, inputs.size, ""), inputs
	return pl.step
}

func (pl *planner) modelAtPosition(at motion.Position) view.Model {
	return pl.modelAfter(func(p *player.Player) { at.MoveTo(p) })
}

// composeLeg makes the picture a frame of a live run's motion, and reports whether there is such a frame.
func (d *Display) composeLeg() bool {
	frame := d.stage.Motion
	switch {
	case frame.Leg == nil || !d.stage.Animates():
		return false
	case frame.IsPlanned:
		d.showStep(d.planner.stepAlong(frame.Leg), frame.Micros)
	default:
		d.picture.model = d.planner.modelAtPosition(frame.Leg.From)
		d.picture.layOut(d.placeLanes(0))
	}
	return true
}

// Follows reports whether the picture draws any of some messages that the narration follows.
func (p *Pane) Follows(sends []trace.EventID) bool { return slices.ContainsFunc(sends, p.slowsFor) }

// Animates reports whether the narrated parts of a live run are played by plans.
func (s Stage) Animates() bool { return s.Learn && !s.ReducedMotion }
