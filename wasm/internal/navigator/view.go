package navigator

import (
	"cmp"
	"maps"
	"slices"

	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
)

// State returns the value of window.tabletop.state().
func (n *Navigator) State() protocol.State { return n.withScreen(n.session.State()) }

// Place is State without the lists that are too long for every frame.
func (n *Navigator) Place() protocol.State { return n.withScreen(n.session.Place()) }

func (n *Navigator) withScreen(out protocol.State) protocol.State {
	out.Screen = n.shown.Kind
	out.Error = n.err
	if !n.isOpen() {
		return out
	}
	n.withTalkCaptions(&out)
	if n.trial != nil {
		out.Turn = nil
		out.Leaving = n.trial.describeLesson()
		out.Moving = n.session.Status().Moving
	}
	out.Knob, out.Cure = n.describeTrial()
	if out.Knob == nil && out.Cure == nil && n.scene().IsDrill() {
		out.Drill = n.describeDrill()
	}
	return out
}

// describeTrial describes the knob screen or the cure screen, if either is shown.
func (n *Navigator) describeTrial() (*protocol.Knob, *protocol.Pair) {
	switch s := n.recalled(); {
	case s != nil:
		return s.knob, s.cure
	case n.shown.Kind == screen.Knob:
		return n.describeKnob(), nil
	case n.shown.Kind == screen.Cure:
		cure := n.describeCure()
		n.withTalkCureCaptions(cure)
		return nil, cure
	}
	return nil, nil
}

// View returns what the page needs besides the state to render the screen.
func (n *Navigator) View() protocol.View {
	o := n.outline()
	step, back := o.Step(), o.Back()
	out := protocol.View{
		Learn:      !o.Layout.Details,
		Switchable: !n.needsDetails() && n.shown.Kind != screen.Results && n.shown.Kind != screen.Card,
		Step:       step.Action != screen.Stay,
		// Disable Back if it would only leave for the surrounding page, which might not be a slide deck.
		Back:       back.Action != screen.Stay && back.Action != screen.ExitToDeck,
		Progress:   o.Progress(n.lessonPath()),
		Path:       n.lessonPath(),
		Decision:   n.describeDecision(),
		Race:       n.describeRace(),
		Replays:    n.replaysHarmfulWay(),
		Prompt:     n.describePrompt(),
		Unasked:    n.unaskedStops(),
		Closing:    n.describeClosing(),
		Tour:       n.describeTour(),
		Guesses:    map[int]int{},
		Incident:   cmp.Or(n.shown.Incident, o.Run.MainIncident),
		Onward:     n.course.After(n.scene().ID),
		Solved:     n.solved.text,
		Trying:     o.Run.Tried,
		Question:   n.describeQuestion(),
		References: n.session.Display.References(),
		Checks:     n.describeChecks(),
		Logs:       n.session.Display.Logs(),
	}
	out.PathStops, out.Numbered = n.describePath(out.Path)
	if n.shown.Outcomes { // The cards cover the picture that the words refer to.
		out.References = []protocol.Reference{}
	}
	if s := n.recalled(); s != nil {
		out.Race, out.References = s.race, s.references
	}
	// The result of the learner's own command is shown. Step and Back continue from the stop that asked for a command.
	if attempt := n.session.Attempt(); attempt != nil {
		o.Run.InSight = attempt.Task
		out.Step, out.Back, out.Progress = true, true, o.Progress(n.lessonPath())
		step = screen.Move{Action: screen.StepByStop}
	}
	// Step would only finish an animation. Look past that, so that the page can already say which screen comes next.
	if step.Action == screen.FinishStep {
		o.Run.Moving, o.Run.Stop = false, o.Run.InSight
		step = o.Step()
	}
	out.Talk = n.describeTalk(step)
	out.Returns = n.stepReturnsToLesson()
	if n.shown.Kind == screen.Live && n.learning() {
		out.Waking = n.session.Waking()
	}
	maps.Copy(out.Guesses, n.answers.Guesses)
	if step.Action == screen.Show {
		out.Coming = &protocol.Coming{Screen: step.To.Kind, Far: step.To.Far, Variant: step.To.Variant, Outcomes: step.To.Outcomes}
	}
	if n.shown.Kind == screen.Changes {
		out.Changes = n.describeChanges()
	}
	return out
}

// lessonRun returns the lesson's own run, also while a knob, a cure or a learner's own move shows another.
func (n *Navigator) lessonRun() *scenes.Run {
	switch {
	case n.trial != nil:
		return n.trial.lesson.Run()
	case n.showsOwnRun():
		return n.session.Bookmark().Run()
	}
	return n.session.Run()
}

// lessonPath returns the stops of the progress bar. A drill's stops are its checks.
func (n *Navigator) lessonPath() []int {
	if stops := n.chosenStops(); stops != nil {
		return stops
	}
	if !n.scene().IsDrill() {
		return n.lessonRun().Path()
	}
	checks := make([]int, n.scene().Steps())
	for i := range checks {
		checks[i] = i + 1
	}
	return checks
}

// describePath returns the stops at some positions of the lesson's own run, and how many of its stops have a number.
func (n *Navigator) describePath(positions []int) (stops []protocol.PathStop, numbered int) {
	run := n.lessonRun()
	path, events := run.Path(), run.StopEvents()
	if n.scene().IsDrill() {
		path = positions
	}
	stops = make([]protocol.PathStop, len(positions))
	for i, position := range positions {
		if before, isNumbered := slices.BinarySearch(path, position); isNumbered {
			stops[i].Number = before + 1
		} else if position > 0 {
			stops[i].Event = protocol.EventNumber(events[position-1])
		}
	}
	return stops, len(path)
}
