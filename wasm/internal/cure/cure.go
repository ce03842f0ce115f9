package cure

import (
	"cmp"
	"fmt"
	"image"
	"reflect"
	"strings"

	"tabletop/engine/trace"

	"tabletop/assets"
	"tabletop/internal/export/runstory"
	"tabletop/internal/teaching/compare"
	"tabletop/internal/teaching/curestory"
	"tabletop/internal/teaching/drag"
	"tabletop/render/draw"
	"tabletop/render/raster"
	"tabletop/render/slide"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/wasm/internal/activity"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
	"tabletop/wasm/internal/session"
)

// Cure plays what a proposed fix does, and then compares its outcome with that of the original run.
type Cure struct {
	trial
	*pair
}

// pair has the two runs that the screens of one cure share.
type pair struct {
	curestory.Story
	choice  cureChoice
	session *session.Session // of the changed run
	isRace  bool
	// isSeen is true if the learner's own decision has led to the changed run, so that it need not be played again.
	isSeen bool

	toldWithout, toldWith curestory.Told // They are empty until the outcomes are shown.
}

// cureChoice is what decides the runs of a cure.
type cureChoice struct {
	lesson  *scenes.Run
	variant string
	seed    uint64 // 0 unless the viewer has picked one
	dragged bool
	handle  string
}

// steps returns how many screens come before the outcomes.
func (c *pair) steps() int {
	switch {
	case c.isRace:
		return 1
	case c.isSeen:
		return 0
	}
	return max(1, len(c.Stops))
}

// stopOn returns the position of the changed run's stop that belongs to one of the cure's screens.
func (c *pair) stopOn(s screen.Screen) int {
	switch {
	case c.isRace || len(c.Stops) == 0:
		return c.Changed.Stop
	case s.Outcomes:
		return c.Stops[len(c.Stops)-1]
	}
	return c.Stops[s.Step]
}

// Open shows a screen of a cure.
func (l Lesson) Open(to screen.Screen, animate bool) (activity.Activity, error) {
	if to.Kind == screen.Knob {
		return l.openKnob(to)
	}
	choice := l.choiceOf(to)
	p := l.Cache.last
	if p == nil || p.choice != choice {
		var err error
		if p, err = l.run(choice); err != nil {
			return nil, err
		}
		l.Cache.last = p
	}
	to.Dragged = choice.dragged
	if to.Outcomes || to.Step >= p.steps() {
		to.Step, to.Outcomes, to.Often = 0, true, false
		p.toldWithout, p.toldWith = p.Told()
	}
	to.Original = to.Original && p.isRace && !to.Outcomes
	c := Cure{trial: l.newTrial(to, p.session), pair: p}
	c.diagram = c.drawRace()
	return c, c.Transport.PlayInto(p.stopOn(to), animate && !p.isRace && !to.Outcomes)
}

func (l Lesson) choiceOf(to screen.Screen) cureChoice {
	// Runs that follow the knob's slider ignore the viewer's own settings. So a viewer who has changed a setting sees
	// runs with that setting until they first drag the slider.
	hasOwnSettings := len(l.main().Changed()) > 0 && l.Handle == ""
	if to.Dragged && to.Seed == 0 && !hasOwnSettings && drag.Cures(l.Scene(), to.Variant) {
		return cureChoice{lesson: l.main(), variant: to.Variant, dragged: true, handle: l.Handle}
	}
	return cureChoice{lesson: l.main(), variant: to.Variant, seed: to.Seed}
}

// run runs the scene without and with a fix, unless those runs are there already.
func (l Lesson) run(choice cureChoice) (*pair, error) {
	without, with, err := l.optionsOf(choice)
	if err != nil {
		return nil, err
	}
	prepared, original := cmp.Or(l.Cache.dragged, l.Page.Prepared[choice.variant]), l.main()
	if !l.isOfLesson(without) {
		run, err := prepared.RunScript(l.Scene(), without)
		if err != nil {
			return nil, err
		}
		original = run.Run
	}
	changed, err := prepared.RunScript(l.Scene(), with)
	if err != nil {
		return nil, err
	}
	story, isRace := curestory.New(original, changed.Run), curestory.IsRace(l.Scene(), choice.variant)
	isSeen := original != l.main() && reflect.DeepEqual(l.main().Trace.Events, changed.Run.Trace.Events)
	return &pair{Story: story, choice: choice, session: session.New(l.Shared, changed, with, cues), isRace: isRace, isSeen: isSeen}, nil
}

// isOfLesson reports whether some options give the lesson's own run.
func (l Lesson) isOfLesson(o scenes.Options) bool {
	return len(o.Acts) == 0 && reflect.DeepEqual(o, l.Options(l.main().Variant.ID, 0))
}

// optionsOf returns the options of the runs without and with a fix. Dragged runs use the value of the knob's slider.
// Others are based on the lesson's own options.
func (l Lesson) optionsOf(choice cureChoice) (without, with scenes.Options, err error) {
	original := l.Scene().DefaultVariant
	if choice.dragged {
		if without, err = l.draggedOptions(original, choice.handle); err == nil {
			with, err = l.draggedOptions(choice.variant, choice.handle)
		}
		return without, with, err
	}
	seed := choice.seed
	if seed == 0 {
		seed = compare.PairSeed(l.Scene(), l.Options("", 0), choice.variant)
	}
	return l.optionsOfChange(original, seed), l.optionsOfChange(choice.variant, seed), nil
}

// toScreen returns the move to one of the cure's screens. The one after its last stop has the outcomes.
func (c Cure) toScreen(step int) activity.Move {
	to := screen.Screen{Kind: screen.Cure, Variant: c.shown.Variant, Seed: c.shown.Seed, Dragged: true, Step: step}
	if step >= c.steps() {
		to.Step, to.Outcomes = 0, true
	}
	return activity.Show(to, c.ending().StepTo)
}

func (c Cure) Next(unit string) activity.Move {
	m := c.toScreen(c.shown.Step + 1)
	if c.shown.Outcomes {
		m = c.ending().Next(unit)
	}
	// A step that the viewer has rewound is played to its end first, because its caption appears only then.
	if c.Player.StopInSight() > c.Player.StopReached() && !c.Transport.Moving() {
		m.Do = c.Forward(c, unit).Do
	}
	return m
}

func (c Cure) Previous(unit string) activity.Move {
	switch {
	case c.shown.Outcomes && c.steps() > 0:
		return c.toScreen(c.steps() - 1)
	case c.shown.Step > 0:
		return c.toScreen(c.shown.Step - 1)
	}
	return c.ending().Previous(unit)
}

func (c Cure) Handle(r intent.Request) (activity.Activity, error) {
	switch r.Intent.(type) {
	case intent.Again, intent.Scrub:
		return c, c.Session.Handle(r)
	}
	other, err := c.handle(r, c.drawRace)
	if other == nil {
		return c, err
	}
	return other, err
}

func (c Cure) State(out *protocol.State) {
	c.trial.State(out)
	out.Cure = c.describe()
	entry := c.Part.Entry()
	out.Cure.Changed.Title = cmp.Or(entry.Titles[c.shown.Variant], out.Cure.Changed.Title)
	// The talk's caption was written for the lesson's own run, and not for one that the viewer has picked or dragged.
	if !out.Cure.Chosen && c.choice.handle == "" {
		out.Cure.Sentence = cmp.Or(entry.Captions[c.shown.Variant], out.Cure.Sentence)
	}
}

func (c Cure) View(out *protocol.View) {
	c.trial.View(out)
	if c.shown.Outcomes { // The cards cover the picture that the words refer to.
		out.References = []protocol.Reference{}
	}
	out.Talk.Note = c.Part.Entry().Notes[c.shown.Variant]
	for i, offer := range out.Talk.Cures {
		out.Talk.Cures[i].Chosen = offer.Variant == c.shown.Variant
	}
}

// Work counts the runs of the outcomes. Those of a plot come first, without and with the fix at each of the knob's values.
func (c Cure) Work() activity.Work {
	w := c.ending().Work()
	if c.hasPlots() {
		k := c.Scene().Knob
		w.Counts = c.lesson.KnobCounts(k.Values)
		for _, at := range k.Durations() {
			w.Counts.Options = append(w.Counts.Options, k.OptionsOf(c.shown.Variant, at))
		}
	}
	if c.Page.Counter.NextJob(w.Counts, nil) == nil {
		w.Counts = c.lesson.ChangesCounts([]string{c.shown.Variant}, true)
	}
	return w
}

func (c Cure) describe() *protocol.Pair {
	before, after := c.lesson.Counts(c.Scene().DefaultVariant), c.lesson.Counts(c.shown.Variant)
	without, with := c.Tallies(before, after)
	otherRoles := c.Original.OtherRoles(c.lesson.roles())
	arranged := c.lesson.Conditions()
	if drag.Cures(c.Scene(), c.shown.Variant) {
		arranged = strings.TrimSpace(arranged + " " + compare.CountedAt(c.Scene(), c.lesson.optionsOfChange(c.shown.Variant, 0)))
	}
	out := &protocol.Pair{
		Step:       c.shown.Step + 1,
		Steps:      c.steps() + 1,
		Original:   c.describeSide(c.Original, without, c.toldWithout),
		Changed:    c.describeSide(c.Changed, with, c.toldWith),
		Sentence:   c.Sentence(),
		Parts:      c.Parts,
		Parting:    c.Parting(),
		Price:      c.Price(before, after),
		Assumes:    c.Story.Run.Variant.Assumes,
		Conditions: cmp.Or(otherRoles, c.lesson.Conditions()),
		Arranged:   compare.LowerFirst(arranged),
		OtherRoles: otherRoles,
		Shown:      "changed",
		Chosen:     c.shown.Seed != 0,
		Dragged:    c.shown.Dragged,
		ByChance:   c.IsByChance(before, after),
		Of:         compare.PairRuns,
	}
	switch {
	case c.shown.Outcomes:
		out.Step, out.Shown = out.Steps, "both"
	case c.shown.Original:
		out.Shown = "original"
	case !c.isRace:
		out.Caption = c.Caption(c.stopOn(c.shown))
	}
	if isMeasured := out.Price != out.Assumes; isMeasured && min(len(before), len(after)) < compare.PairRuns {
		out.Price += " Still counting…"
	}
	out.Original.Race, out.Changed.Race = racesOfCure(c.Original, c.Changed)
	// The scene was made from logs, so the usual title could be taken to mean the real incident.
	if c.IsRehearsal() {
		out.Original.Title = "Simulated without a change"
	}
	return out
}

func (c Cure) describeSide(of compare.Side, tally curestory.Tally, told curestory.Told) protocol.Side {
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
		Otherwise: c.lesson.Otherwise(of.Run.Variant.ID),
	}
	for _, f := range tally.Figures {
		out.Costs = append(out.Costs, protocol.Spent{Label: f.Label, Figure: f.Amount, Part: f.Part})
	}
	if !c.shown.Outcomes {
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
func (c Cure) OutcomePicture(isChanged bool, box draw.Point, pixels float32, p assets.Palette) *image.RGBA {
	const leastForWhole = 320
	if box.X < 1 || box.Y < 1 {
		return nil
	}
	side := c.Original
	if isChanged {
		side = c.Changed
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

func (c *Cure) drawRace() *view.RaceDiagram {
	change, pair := c.shown.Variant, c.Pair
	if !c.isRace || c.shown.Outcomes {
		return nil
	}
	run, other := pair.Changed.Run, pair.Original.Run
	if c.shown.Original {
		run, other = other, run
	}
	d := view.RaceDiagram{Race: run.Sequence(), Length: view.RaceLength(0, run.Sequence(), other.Sequence())}
	if race, err := c.lesson.race(); err == nil && drag.Cures(c.Scene(), change) {
		d = race.Diagram(run)
	}
	if !c.shown.Original {
		d.Without = new(other.Sequence())
	}
	if c.shown.Often && d.Handle != nil {
		d.Plots = drag.PlotsOfChange(c.Scene(), c.lesson.curveOf(c.Scene().DefaultVariant), c.lesson.curveOf(change))
	}
	return &d
}

// racesOfCure describes the races of a cure's two runs, on the same time axis. Both results are nil unless both runs
// have a race.
func racesOfCure(original, changed compare.Side) (without, with *protocol.Race) {
	before, hadRace := original.Run.Race()
	after, hasRace := changed.Run.Race()
	if !hadRace || !hasRace {
		return nil, nil
	}
	axis := max(1, max(before.Length(), after.Length())*3/2)
	return describeRacers(before, original, axis), describeRacers(after, changed, axis)
}

func describeRacers(race scenes.Race, side compare.Side, axis trace.Time) *protocol.Race {
	out := &protocol.Race{Origin: cmp.Or(race.Origin, "The race begins"), Outcomes: []protocol.Outcome{}}
	winner, hasWinner := race.Winner()
	for i, racer := range race.Racers {
		lane := protocol.Lane{Text: racer.Text, Place: 1, When: "not in this run", Beyond: true}
		if after := racer.At - race.Began; racer.Event != trace.NoEvent {
			lane = protocol.Lane{Text: racer.Text, Place: float64(after) / float64(axis), When: trace.Duration(after)}
			lane.Happened, lane.First = true, i == winner
		}
		out.Lanes = append(out.Lanes, lane)
	}
	var sentences []string
	if hasWinner {
		sentences = append(sentences, orderSentence(race.Racers[winner], race.Racers[1-winner]))
	}
	t := side.Run.Trace
	for _, outcome := range race.Outcomes {
		later := side.Stop == 0 || t.TimeOf(outcome.Event) > t.TimeOf(side.Run.Stops[side.Stop-1].Event)
		out.Outcomes = append(out.Outcomes, protocol.Outcome{Text: outcome.Text, Bad: outcome.Bad, Later: later})
		sentences = append(sentences, outcome.Text+".")
	}
	out.Sentence = strings.Join(sentences, " ")
	return out
}

func orderSentence(first, second scenes.Racer) string {
	if second.Event == trace.NoEvent {
		return fmt.Sprintf("First: %s. This has not happened: %s.", first.Text, second.Text)
	}
	return fmt.Sprintf("First: %s. %s later: %s.", first.Text, trace.Duration(second.At-first.At), second.Text)
}
