package display

import (
	"cmp"
	"slices"

	"tabletop/wasm/internal/inspect"
	"tabletop/wasm/internal/protocol"

	"tabletop/assets/sorting"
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
	return p.run.Narrator.SubjectsAt(p.player.Cursor().Event(), p.player.Playing())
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
	for _, send := range slices.Compact(sorting.Sorted(slices.Values(slices.Concat(leg.Messages, leg.Causes)))) {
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

// latest describes the most recent minor event of a live run, such as a vote or a stored entry, as of the cursor. It
// returns nil if the narration's news already describes something later. A message is described only while it is in
// flight, because the sentence about a lost retry would otherwise stay for good.
func (p *Pane) latest() *protocol.Latest {
	if p.run.Narrator == nil {
		return nil
	}
	changes := p.run.Narrator.ChangesUpTo(p.player.Cursor().Event())
	for i, change := range slices.Backward(changes) {
		if change.InNews {
			break
		}
		isMessage := p.run.Trace.Events[change.Event].Kind.IsSend()
		if !isMessage {
			p.lastDescribed = p.describeChange(change.Change, p.lastDescribed)
			return p.lastDescribed
		}
		if i == len(changes)-1 && p.isOnItsWay(change.Event) {
			return p.describeChange(change.Change, nil)
		}
	}
	return nil
}

// describeChange puts a minor event of a live run, such as a vote, into a sentence. If previous is about the same
// event, it is returned as it is. A new sentence would use the node's present role, which may have changed since the
// event.
func (p *Pane) describeChange(c inspect.Change, previous *protocol.Latest) *protocol.Latest {
	if previous != nil && previous.Event == protocol.EventNumber(c.Event) {
		return previous
	}
	return &protocol.Latest{Event: protocol.EventNumber(c.Event), Text: c.Sentence(p.model.State(), p.model.Group)}
}

func (p *Pane) isOnItsWay(send trace.EventID) bool {
	flies := func(f trace.Flight) bool { return f.Send == send && f.Arrive == trace.NoEvent }
	return p.run.Trace.TimeOf(send) == p.player.At() || slices.ContainsFunc(p.player.Cursor().Flights(), flies)
}
