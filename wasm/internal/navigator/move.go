package navigator

import (
	"fmt"
	"slices"

	"tabletop/internal/drill"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
	"tabletop/wasm/internal/session"
)

// outline gathers what package screen needs to decide where Step and Back lead.
func (n *Navigator) outline() screen.Outline {
	status := n.session.Status()
	o := screen.Outline{Shown: n.shown, Answers: n.answers, Run: status.Run, Ending: n.ending(status), Layout: n.layout}
	o.Run.Tried = n.shown.Kind == screen.Stop && slices.Contains(n.answers.Tried, n.session.Run().Variant.ID)
	o.Layout.Details = !n.learning()
	o.Run.AwaitsOrder, o.Run.Ordered = n.session.AwaitsOrder()
	o.Run.HarmlessWay = n.takesHarmlessWay()
	o.Part = n.outlineOfPart()
	return o
}

func (n *Navigator) ending(status session.Status) (e screen.Ending) {
	if !status.Lesson {
		return e
	}
	sc, cures := n.scene(), n.chosenCures()
	if n.trial != nil && n.trial.cure != nil {
		e.CureSteps = n.trial.cure.steps()
	}
	if n.isOnTour() && n.chosenStops() == nil {
		e.Remember = true
		return e
	}
	if n.chosenStops() != nil {
		e.Changes = cures
		showsRace := n.shown.Kind == screen.Knob || n.shown.Kind == screen.Race
		if status.Scripted && n.hasChosenOrder() || showsRace {
			e.Race = n.screenOfRace()
		}
		return e
	}
	e.Remember = true
	e.EndsCourse = n.course.After(sc.ID).EndsCourse && n.incidentsLeft() == 0 && !n.outlineOfPart().HasNext
	if !status.Scripted {
		return e
	}
	if sc.Knob == nil || sc.KnobIsOnPath() || n.shown.Kind == screen.Knob {
		e.Race, e.KnobLater = n.screenOfRace(), sc.KnobFollowsChanges()
	}
	if cures != nil {
		e.Changes = cures
		return e
	}
	cure := sc.Cure()
	triesOthers := n.shown.Kind == screen.Changes || n.answers.Chosen != "" && n.answers.Chosen != cure
	if cure != "" && !triesOthers && !sc.ComparesChanges() {
		e.Changes, e.Cures = []string{cure}, []string{cure}
		return e
	}
	e.OnlyCures = cure != "" && sc.ComparesChanges()
	e.Asks = len(sc.Changes()) > 1 || n.isListed() && len(sc.Changes()) > 0
	// Finding out which variants fix the failure takes a run of each. If the learner will first be asked "Which change
	// helps?", that can wait until the lesson's ending.
	if n.shown.Kind.EndsLesson() || !e.Asks {
		offered, worse := n.changes()
		e.Changes = append(offered, worse...)
		e.Cures = n.cures()
	}
	// The scene's line "cure" names the fix that ends the lesson, whatever else the learner has tried.
	if cure != "" {
		e.Cures = []string{cure}
	}
	return e
}

// screenOfRace returns the screen that shows the open lesson's race, or "" if the lesson has none.
func (n *Navigator) screenOfRace() screen.Kind {
	switch {
	case n.scene().Knob != nil:
		return screen.Knob
	case len(n.lessonRun().Racers) == 2:
		return screen.Race
	}
	return ""
}

type button int

const (
	stepButton button = iota
	backButton
)

// press does what the button Step or Back does. The unit says how far to move, such as "stop". If it is empty, the
// player's current unit is used.
func (n *Navigator) press(b button, unit string, animate bool) error {
	if status := n.session.Status(); n.shown.Kind.OfRun() && status.Moving && !status.Playing {
		if err := n.stop(true); err != nil {
			return err
		}
		// The player was still moving to a stop, and has now jumped there. For an animated Step that is all, so that
		// the viewer can read the stop. Back, and a step without animation, move on from there.
		if b == stepButton && animate {
			return nil
		}
	}
	if b == backButton && n.returnsFromWhatIf(unit) {
		return n.returnToStop()
	}
	o, glides := n.outline(), animate
	o.Part.Endless = n.isEndless() && (unit == "stop" || n.layout.Present)
	move, slide, by := o.Step(), protocol.NextSlide, 1
	if b == backButton {
		move, slide, by = o.Back(), protocol.PreviousSlide, -1
		animate = false // Going back does not play a cure's animation again.
	}
	switch move.Action {
	case screen.Show:
		n.returnHandleFor(move.To)
		return n.show(move.To, animate)
	case screen.CrossToPart:
		return n.enter(n.partNumber()+by, by < 0)
	case screen.GoToCheck:
		return n.goToCheck(move.Stop)
	case screen.StepByStop:
		return n.step(b, "stop", glides)
	case screen.SkipToStop:
		return n.playInto(move.Stop, animate)
	case screen.StepByChange:
		return n.step(b, session.UnitChange, glides)
	case screen.Wake:
		return n.changeRun(animate, func() error { return n.session.Wake(animate) })
	case screen.TakeHarmfulWay:
		return n.takeHarmfulWay(animate)
	case screen.StepByUnit:
		return n.step(b, unit, glides)
	case screen.FinishStep:
		return n.finishStep(animate)
	case screen.ExitToDeck:
		n.reply.Exit = slide
	case screen.ExitToLogs:
		n.reply.Exit = protocol.Logs
	}
	return nil
}

// finishStep ends a step that is under way. One that the viewer has rewound is played to its end.
func (n *Navigator) finishStep(animate bool) error {
	if n.session.Status().Moving {
		return n.stop(false)
	}
	return n.session.Apply(animate, func() error { return n.session.Step("stop", animate) })
}

// step moves by one unit within the run.
func (n *Navigator) step(b button, unit string, animate bool) error {
	return n.changeRun(animate, func() error {
		if b == backButton {
			return n.session.Back(unit)
		}
		return n.session.Step(unit, animate)
	})
}

// playInto goes to a stop. With animate it plays the step that leads there.
func (n *Navigator) playInto(stop int, animate bool) error {
	if !animate {
		return n.goToStop(stop)
	}
	if err := n.goToStop(stop - 1); err != nil {
		return err
	}
	return n.step(stepButton, "stop", true)
}

// leave closes the screen and returns to the lesson's run, at a place if one is given. A drill's stops are its checks.
func (n *Navigator) leave(to intent.Place, animate bool) error {
	last := len(n.lessonRun().Path())
	if n.scene().IsDrill() {
		last = n.scene().Steps()
	}
	if stop, isStop := to.(intent.Stop); isStop && (stop < 0 || int(stop) > last) {
		return fmt.Errorf("leave: there is no stop %d; valid: 0 to %d", stop, last)
	}
	n.returnToLesson()
	if to == nil {
		n.showRunAlone()
		return nil
	}
	if err := n.stageDrill(n.scene().DefaultVariant); err != nil {
		return err
	}
	return n.seek(to, animate)
}

// watch plays the incident with the given number. With nil it returns to the summary.
func (n *Navigator) watch(incident *int) error {
	if incident == nil {
		return n.show(screen.Screen{Kind: screen.Incident, Incident: n.shown.Incident}, false)
	}
	return n.show(screen.Screen{Kind: screen.Watch, Incident: *incident}, false)
}

// show switches to a screen, and puts the run that the screen needs on the stage.
func (n *Navigator) show(to screen.Screen, animate bool) error {
	if to.Kind == screen.Race && n.scene().Knob != nil {
		to.Kind, to.Dragged = screen.Knob, true
	}
	var err error
	if to.Kind == screen.Remember {
		err = n.returnToFailure()
	}
	switch {
	case err != nil:
	case to.Kind == screen.Knob:
		to, err = n.stageKnob(to)
	case to.Kind == screen.Cure:
		to, err = n.stageCure(to, animate)
	case !n.outline().Has(to.Kind):
		err = fmt.Errorf("there is no screen %s here", to.Kind)
	case to.Kind == screen.Incident || to.Kind == screen.Watch:
		err = n.stageIncident(to)
	default:
		err = n.stageLesson(to.Kind)
	}
	if err != nil {
		return err
	}
	n.shown = to
	n.aside = nil
	n.updateChoice()
	return nil
}

// stageLesson puts the lesson's own run on the stage, at the stop that belongs to the given screen.
func (n *Navigator) stageLesson(to screen.Kind) error {
	n.returnToLesson()
	switch {
	case to == screen.Check || to.AsksDrill():
		if err := n.stageDrill(n.scene().DefaultVariant); err != nil {
			return err
		}
	case to == screen.Solution || to.EndsLesson():
		if err := n.stageDrill(drill.Revealed); err != nil {
			return err
		}
	case to == screen.Stop && n.shown.Kind.EndsLesson() && n.session.Status().Stop != n.pathEnd():
		// Back from the ending must go to the last stop that a talk has chosen, which may not be the lesson's last.
	default:
		return n.stop(false)
	}
	stop := n.pathEnd()
	switch {
	case to == screen.Check || to.AsksDrill():
		stop = n.lastCheck()
	case to.EndsLesson():
		stop = n.session.Run().PathEnd()
	case to == screen.Solution && !n.shown.Kind.EndsLesson():
		stop = 1
	}
	return n.session.Apply(false, func() error { return n.session.SeekPosition(stop) })
}

func (n *Navigator) stageIncident(to screen.Screen) error {
	switch {
	case to.Kind == screen.Watch:
		return n.session.Apply(false, func() error { return n.session.Watch(to.Incident) })
	case to.Incident != 0 && !n.session.HasIncident(to.Incident):
		return fmt.Errorf("this cluster has no incident %d", to.Incident)
	case n.session.Status().Kind == screen.Watch:
		return n.session.Apply(false, n.session.StopWatching)
	}
	return nil
}

// showRunAlone leaves any special screen, and shows the run that is on the stage in the ordinary way. If the knob
// screen or the cure screen had put that run there, it replaces the lesson's own run.
func (n *Navigator) showRunAlone() {
	if n.shown.Kind == screen.Card {
		n.choice.Part = 0
	}
	n.session.Display.EndTrial()
	n.trial = nil
	n.aside = nil
	n.shown = screen.Screen{Kind: n.session.Status().Kind, Incident: n.shown.Incident}
}
