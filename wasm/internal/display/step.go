package display

import (
	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/player"
	"tabletop/render/view"
	"tabletop/wasm/internal/motion"
	"tabletop/wasm/internal/runs"
)

// plannedStep is the step that was planned last. Planning draws many pictures, so it is not repeated for each frame.
type plannedStep struct {
	*view.Step
	inputs stepInputs
}

// stepInputs is everything that a step's pictures depend on.
type stepInputs struct {
	run        *runs.Content
	stop       int
	racersAt   int
	leg        *motion.Leg // leg is set instead of stop in a live run.
	size       draw.Point
	leastLabel float32
	choice     viewerChoice
	selected   trace.NodeID
	mode       view.Mode
	inspected  *trace.EventID
}

// setPlans makes the player follow planned steps in the Learn layout. A live run has legs instead of stops.
func (d *Display) setPlans() {
	if !d.Learning() || d.run.Growing() {
		d.player.SetPlans(nil)
		return
	}
	d.player.SetPlans(func(stop int) player.Plan { return d.stepTo(stop) })
}

func (d *Display) inputsOfStep(stop int) stepInputs {
	return stepInputs{
		run: d.run, stop: stop, racersAt: d.racersAt, size: d.placeLanes(stop), leastLabel: d.leastLabel,
		choice: d.viewerChoice, selected: d.selection(), mode: d.model.Mode, inspected: d.model.Inspected,
	}
}

// stepTo returns the motion that leads to a stop.
func (d *Display) stepTo(stop int) *view.Step {
	inputs := d.inputsOfStep(stop)
	if d.planned.inputs == inputs {
		return d.planned.Step
	}
	sentence := d.run.WatchOf(stop)
	d.planned = plannedStep{Step: view.NewStep(d.modelAt(stop-1), d.modelAt(stop), inputs.size, sentence), inputs: inputs}
	return d.planned.Step
}

// modelAt returns the model of the Learn picture when the player rests at a stop.
func (d *Display) modelAt(stop int) view.Model {
	return d.modelAfter(func(p *player.Player) { p.SeekStop(stop) })
}

// modelAfter returns the model of the Learn picture when a player rests where seek has put it.
func (d *Display) modelAfter(seek func(*player.Player)) view.Model {
	branch, _ := d.player.Branch()
	pane := Pane{run: d.run, player: player.New(branch), model: d.model, plansStep: true}
	seek(pane.player)
	pane.model.Cursor, pane.model.At, pane.model.Flights = pane.player.Cursor(), pane.player.At(), nil
	d.setFocus(&pane)
	return *d.pictureModel(&pane)
}

// composeStep makes the picture a frame of the step that is played, and reports whether there is such a step.
func (d *Display) composeStep() bool {
	d.picture.step = nil
	played, inStep := d.player.Played()
	if !inStep || d.picture.recalled > 0 {
		return d.composeLeg()
	}
	d.showStep(d.stepTo(d.player.StopInSight()), played)
	return true
}

func (d *Display) showStep(step *view.Step, played int64) {
	p := &d.picture
	p.step, p.played, p.model = step, played, step.Model(played)
	p.layout, p.scale = p.model.Fit(d.planned.inputs.size)
	p.glided = 1
}
