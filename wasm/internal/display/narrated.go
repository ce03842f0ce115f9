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

// ShowMotion sets which frame of a live run's motion is drawn. It takes effect with the next Follow.
func (d *Display) ShowMotion(frame motion.Frame) { d.motion = frame }

// PlanOf returns the plan of a live run's leg. It is a motion.Planner.
func (d *Display) PlanOf(leg *motion.Leg) player.Plan {
	if d.reducedMotion {
		return nil
	}
	return d.stepAlong(leg)
}

func (d *Display) stepAlong(leg *motion.Leg) *view.Step {
	inputs := d.inputsOfStep(0)
	inputs.leg = leg
	if d.planned.inputs == inputs {
		return d.planned.Step
	}
	from, to := d.modelAtPosition(leg.From), d.modelAtPosition(leg.To)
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
	d.planned = plannedStep{Step: view.NewStep(from, to, inputs.size, ""), inputs: inputs}
	return d.planned.Step
}

func (d *Display) modelAtPosition(at motion.Position) view.Model {
	return d.modelAfter(func(p *player.Player) { at.MoveTo(p) })
}

// composeLeg makes the picture a frame of a live run's motion, and reports whether there is such a frame.
func (d *Display) composeLeg() bool {
	frame := d.motion
	switch {
	case frame.Leg == nil || !d.Animates():
		return false
	case frame.IsPlanned:
		d.showStep(d.stepAlong(frame.Leg), frame.Micros)
	default:
		d.picture.model = d.modelAtPosition(frame.Leg.From)
		d.picture.layOut(d.placeLanes(0))
	}
	return true
}

// Follows reports whether the picture draws any of some messages that the narration follows.
func (d *Display) Follows(sends []trace.EventID) bool { return slices.ContainsFunc(sends, d.slowsFor) }

// Animates reports whether the narrated parts of a live run are played by plans.
func (d *Display) Animates() bool { return d.Learning() && !d.reducedMotion }
