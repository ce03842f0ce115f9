package navigator

import (
	"cmp"
	"image"
	"reflect"
	"strings"

	"tabletop/assets"
	"tabletop/internal/export/runstory"
	"tabletop/internal/teaching/compare"
	"tabletop/internal/teaching/curestory"
	"tabletop/internal/teaching/drag"
	"tabletop/render/draw"
	"tabletop/render/raster"
	"tabletop/render/slide"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
	"tabletop/wasm/internal/screen"
)

// cure has the two runs that the screens of one cure share.
type cure struct {
	curestory.Story
	choice  cureChoice
	changed *runs.Scripted
	options scenes.Options // of the changed run
	isRace  bool

	toldWithout, toldWith curestory.Told // They are empty until the outcomes are shown.
}

// cureChoice is what decides the runs of a cure, apart from the lesson's own options.
type cureChoice struct {
	variant string
	seed    uint64 // 0 unless the viewer has picked one
	dragged bool
	handle  string
}

// steps returns how many screens come before the outcomes.
func (c *cure) steps() int {
	if c.isRace {
		return 1
	}
	return max(1, len(c.Stops))
}

// stopOn returns the position of the changed run's stop that belongs to one of the cure's screens.
func (c *cure) stopOn(s screen.Screen) int {
	switch {
	case c.isRace || len(c.Stops) == 0:
		return c.Changed.Stop
	case s.Outcomes:
		return c.Stops[len(c.Stops)-1]
	}
	return c.Stops[s.Step]
}

// stageCure puts the run with the fix to.Variant on the stage. It returns the screen to, without what does not apply to
// this cure.
func (n *Navigator) stageCure(to screen.Screen, animate bool) (screen.Screen, error) {
	t, err := n.newTrial(to.Kind)
	if err != nil {
		return to, err
	}
	if err := n.checkChange(to.Variant); err != nil {
		return to, err
	}
	if to.Outcomes {
		n.returnHandleFor(to)
	}
	choice := n.choiceOfCure(to, n.answers.Handle)
	if t.cure == nil || t.cure.choice != choice {
		if t.cure, err = n.runCure(choice); err != nil {
			return to, err
		}
	}
	c := t.cure
	to.Dragged = choice.dragged
	if to.Outcomes || to.Step >= c.steps() {
		to.Step, to.Outcomes, to.Often = 0, true, false
		c.toldWithout, c.toldWith = c.Told()
	}
	to.Original = to.Original && c.isRace && !to.Outcomes
	n.session.ShowTrial(c.changed, c.options, c.stopOn(to), animate && !c.isRace && !to.Outcomes)
	n.trial = t
	n.noteTried(to.Variant)
	return to, nil
}

// returnHandleFor puts the race's handle back to its start if the screen is of a cure that the handle moves. The run fails
// there without the cure. Elsewhere it may end well either way, and a useless cure would seem to work.
func (n *Navigator) returnHandleFor(to screen.Screen) {
	if to.Kind == screen.Cure && drag.Cures(n.scene(), to.Variant) {
		n.answers.Handle = ""
	}
}

func (n *Navigator) choiceOfCure(to screen.Screen, handle string) cureChoice {
	// Runs that follow the knob's slider ignore the viewer's own settings. So a viewer who has changed a setting sees
	// runs with that setting until they first drag the slider.
	hasOwnSettings := len(n.lessonRun().Changed()) > 0 && handle == ""
	if to.Dragged && to.Seed == 0 && !hasOwnSettings && drag.Cures(n.scene(), to.Variant) {
		return cureChoice{variant: to.Variant, dragged: true, handle: handle}
	}
	return cureChoice{variant: to.Variant, seed: to.Seed}
}

// runCure runs the scene without and with a fix, unless those runs are there already.
func (n *Navigator) runCure(choice cureChoice) (*cure, error) {
	without, with, err := n.optionsOfCure(choice)
	if err != nil {
		return nil, err
	}
	prepared := n.hand.run
	if p := n.prepared[choice.variant]; p != nil && prepared == nil {
		prepared = p.Pending
	}
	original := n.lessonRun()
	if !n.isOfLesson(without) {
		run, err := prepared.RunScript(n.scene(), without)
		if err != nil {
			return nil, err
		}
		original = run.Run
	}
	changed, err := prepared.RunScript(n.scene(), with)
	if err != nil {
		return nil, err
	}
	story, isRace := curestory.New(original, changed.Run), curestory.IsRace(n.scene(), choice.variant)
	return &cure{Story: story, choice: choice, changed: changed, options: with, isRace: isRace}, nil
}

// isOfLesson reports whether some options give the lesson's own run.
func (n *Navigator) isOfLesson(o scenes.Options) bool {
	return len(o.Acts) == 0 && reflect.DeepEqual(o, n.optionsWith(n.lessonRun().Variant.ID, 0))
}

// optionsOfCure returns the options of the runs without and with a fix. Dragged runs use the value of the knob's slider.
// Others are based on the lesson's own options.
func (n *Navigator) optionsOfCure(choice cureChoice) (without, with scenes.Options, err error) {
	original := n.scene().DefaultVariant
	if choice.dragged {
		if without, err = n.draggedOptions(original, choice.handle); err == nil {
			with, err = n.draggedOptions(choice.variant, choice.handle)
		}
		return without, with, err
	}
	seed := choice.seed
	if seed == 0 {
		seed = compare.PairSeed(n.scene(), n.optionsWith("", 0), choice.variant)
	}
	return n.optionsOfChange(original, seed), n.optionsOfChange(choice.variant, seed), nil
}

func (n *Navigator) countsOf(variant string) compare.Counts {
	return n.counter.Of(n.scene(), n.optionsOfChange(variant, 0), compare.PairRuns)
}

// shareOtherwise returns how many of a variant's runs go wrong under the lesson's own settings. This is an extra figure
// for scenes that compare their fixes under special settings, so it is nil for all other scenes.
func (n *Navigator) shareOtherwise(variant string) *protocol.Share {
	if n.conditionsOfChanges() == "" {
		return nil
	}
	counts := n.counter.Of(n.scene(), n.optionsWith(variant, 0), compare.PairRuns)
	return &protocol.Share{Runs: len(counts), Bad: counts.Bad()}
}

func (n *Navigator) describeCure() *protocol.Pair {
	c := n.trial.cure
	before, after := n.countsOf(n.scene().DefaultVariant), n.countsOf(n.shown.Variant)
	without, with := c.Tallies(before, after)
	otherRoles := c.Original.OtherRoles(n.trial.roles)
	arranged := n.conditionsOfChanges()
	if drag.Cures(n.scene(), n.shown.Variant) {
		arranged = strings.TrimSpace(arranged + " " + compare.CountedAt(n.scene(), n.optionsOfChange(n.shown.Variant, 0)))
	}
	out := &protocol.Pair{
		Step:       n.shown.Step + 1,
		Steps:      c.steps() + 1,
		Original:   n.describeSide(c.Original, without, c.toldWithout),
		Changed:    n.describeSide(c.Changed, with, c.toldWith),
		Sentence:   c.Sentence(),
		Parts:      c.Parts,
		Parting:    c.Parting(),
		Price:      c.Price(before, after),
		Assumes:    c.Run.Variant.Assumes,
		Conditions: cmp.Or(otherRoles, n.conditionsOfChanges()),
		Arranged:   compare.LowerFirst(arranged),
		OtherRoles: otherRoles,
		Shown:      "changed",
		Chosen:     n.shown.Seed != 0,
		Dragged:    n.shown.Dragged,
		ByChance:   c.IsByChance(before, after),
		Of:         compare.PairRuns,
	}
	switch {
	case n.shown.Outcomes:
		out.Step, out.Shown = out.Steps, "both"
	case n.shown.Original:
		out.Shown = "original"
	case !c.isRace:
		out.Caption = c.Caption(c.stopOn(n.shown))
	}
	if isMeasured := out.Price != out.Assumes; isMeasured && min(len(before), len(after)) < compare.PairRuns {
		out.Price += " Still counting…"
	}
	out.Original.Race, out.Changed.Race = racesOfCure(c.Original, c.Changed)
	// The scene was made from logs, so the usual title could be taken to mean the real incident.
	if n.session.Status().Rehearsal {
		out.Original.Title = "Simulated without a change"
	}
	return out
}

func (n *Navigator) describeSide(of compare.Side, tally curestory.Tally, told curestory.Told) protocol.Side {
	out := protocol.Side{
		Variant:   of.Run.Variant.ID,
		Title:     of.Title(),
		Stop:      of.Stop,
		Sentence:  of.Sentence(),
		BadName:   tally.BadName,
		Share:     tally.Share,
		Bad:       tally.Bad,
		Costs:     []protocol.Spent{},
		Answers:   []protocol.Outcome{},
		Otherwise: n.shareOtherwise(of.Run.Variant.ID),
	}
	for _, f := range tally.Figures {
		out.Costs = append(out.Costs, protocol.Spent{Label: f.Label, Figure: f.Amount, Part: f.Part})
	}
	if !n.shown.Outcomes {
		return out
	}
	out.Told = told.Heading
	for _, answer := range told.Answers {
		out.Answers = append(out.Answers, protocol.Outcome{Text: answer.Text, Bad: answer.Bad})
	}
	return out
}

// OutcomePicture draws the deciding stop of the open cure's run, with or without the change. The box is in CSS pixels, of which
// each gets so many pixels. A narrow box has only the node that decides. It returns nil if there is nothing to draw.
func (n *Navigator) OutcomePicture(isChanged bool, box draw.Point, pixels float32, p assets.Palette) *image.RGBA {
	const leastForWhole = 320
	if n.trial == nil || n.trial.cure == nil || box.X < 1 || box.Y < 1 {
		return nil
	}
	side := n.trial.cure.Original
	if isChanged {
		side = n.trial.cure.Changed
	}
	still := runstory.Still(side.Run, side.Stop)
	if box.X >= leastForWhole {
		stage, scale := slide.OutcomeStage(box)
		return raster.Render(still.Bare(stage), p, int(stage.X), int(stage.Y), scale*pixels)
	}
	if list, size, found := still.Closer(box); found {
		return raster.Render(list, p, int(size.X), int(size.Y), pixels)
	}
	return nil
}
