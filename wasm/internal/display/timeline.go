package display

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/service"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view"
	"tabletop/scenes"
)

// hasTimeline reports whether the timeline of what clients got takes the place of the lanes.
func (p *Pane) hasTimeline() bool { return p.stage.Learn && p.run.Growing() }

func (d *Display) drawTimeline(l *draw.List) {
	if d.hasTimeline() && !d.stage.Lanes.Empty() {
		d.model.Timeline(l, d.currentTimeline(), d.stage.Lanes)
	}
}

// TimelineTime returns the time at a fraction of the timeline's width, from 0 at its left edge to 1 at its right.
func (d *Display) TimelineTime(share float32) trace.Time {
	if !d.hasTimeline() {
		return 0
	}
	return d.currentTimeline().TimeAt(d.stage.Lanes, d.stage.Lanes.Min.X+share*d.stage.Lanes.Dx())
}

// TimelineText returns a sentence for each row of the timeline.
func (d *Display) TimelineText() []string {
	if !d.hasTimeline() {
		return []string{}
	}
	return d.currentTimeline().Sentences()
}

// currentTimeline brings the timeline up to the run's present.
func (d *Display) currentTimeline() *view.Timeline {
	if d.timeline == nil {
		d.timeline = new(view.Timeline)
	}
	run := view.TimelineRun{Trace: d.run.Trace, SetUpUntil: d.run.SetUp.Until, Wrong: d.run.Illegal}
	for i, action := range d.run.Journal {
		command := action.Command
		// The timeline omits the commands that only set the cluster up. But it marks faults among them, because a saved
		// sandbox has the user's faults in its script.
		onlySetsUp := i < d.run.SetUp.Actions && fault.Named(command.Verb) == nil
		if !onlySetsUp && (label.Verb(command.Verb).ChangesCluster() || !isRequest(d.run.Trace, action)) {
			run.Actions = append(run.Actions, view.TimelineAction{At: action.At, Verb: command.Verb, Args: command.Args})
		}
	}
	if d.run.WhatIf == nil {
		run.SeenUntil = d.seenUntil()
	}
	d.timeline.Show(run)
	if trial := d.run.WhatIf; trial != nil {
		run.Trace, run.Wrong = trial.Trace, trial.Wrong()
		var changed view.Timeline
		changed.Show(run)
		d.timeline.Compare(&changed, trial.Kind, trial.Requests(), trial.Change.Label)
	}
	return d.timeline
}

// seenUntil returns where the timeline ends, or the zero value for the end of the trace. The engine runs a little ahead of the
// picture, and the user's next action discards that future, so an outage that included it would shrink.
func (d *Display) seenUntil() service.Instant {
	const farthestAhead = 1_500_000
	t, journal := d.run.Trace, d.run.Journal
	hasActedSince := len(journal) > 0 && journal[len(journal)-1].At > d.seen
	if ahead := t.End() - d.seen; ahead <= 0 || ahead > farthestAhead || hasActedSince {
		return service.Instant{}
	}
	return service.Instant{Event: t.At(d.seen), At: d.seen}
}

// isRequest reports whether an action has made a single request, which the timeline shows in a row.
func isRequest(t *trace.Trace, action scenes.Action) bool {
	first := trace.EventID(action.Before)
	return action.After > action.Before && t.Events[first].Kind == trace.Invoke && !vocab.FromWorkload(t, first)
}
