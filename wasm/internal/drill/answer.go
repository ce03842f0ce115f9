package drill

import (
	"errors"
	"fmt"
	"slices"

	"tabletop/internal/teaching/compare"
	"tabletop/scenes"
	"tabletop/scenes/drill"
	"tabletop/wasm/internal/activity"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
	"tabletop/wasm/internal/seedcache"
)

// choose answers the question that is shown with an option, and goes on.
func (d Drill) choose(option string) (activity.Activity, error) {
	a := d.answer
	switch {
	case option == "":
		return nil, errors.New("choose: text is missing: the id of an option is expected")
	case d.card == screen.DrillCause:
		a = intent.Answer{Cause: option}
	case d.card == screen.DrillNode:
		a = intent.Answer{Cause: a.Cause, Node: option}
	case d.card == screen.DrillChange:
		a.Change = option
	default:
		return nil, errors.New("choose: no question of the drill is shown")
	}
	if err := d.take(a); err != nil {
		return nil, err
	}
	return d.toNeighbour(1).Do(false)
}

// answerAll answers all of the drill's questions at once.
func (d Drill) answerAll(a intent.Answer) (activity.Activity, error) {
	if d.isRevealed() {
		return nil, errors.New("answer: only a drill that is not revealed takes one")
	}
	if err := d.prepareTrials(a); err != nil {
		return nil, err
	}
	d.answer = a
	if d.card != "" {
		d.card = screen.DrillTrial
	}
	return d, nil
}

// take checks and stores an answer to the drill, which may still be incomplete.
func (d *Drill) take(a intent.Answer) error {
	if drill.Cause(a.Cause) == drill.Nothing { // If nothing is wrong, there is no node or change to ask for.
		a.Node, a.Change = "", drill.NoChange
	}
	offers := func(options []drill.Option, id string) bool {
		return slices.ContainsFunc(options, func(o drill.Option) bool { return o.ID == id })
	}
	switch {
	case a == intent.Answer{}:
	case a.Change != "":
		if err := d.prepareTrials(a); err != nil {
			return err
		}
	case !offers(d.incident().Causes(), a.Cause):
		return fmt.Errorf("this drill offers no cause %.40q", a.Cause)
	case a.Node != "" && !offers(drill.Nodes(drill.Cause(a.Cause)), a.Node):
		return fmt.Errorf("this cause cannot be at %.40q", a.Node)
	}
	d.answer = a
	return nil
}

func (d Drill) withSeed(a intent.Answer) drill.Answer {
	set, seed := d.Scene().DrillSet(), d.Data().Seed
	return drill.Answer{Set: set, Seed: seed, Cause: a.Cause, Node: a.Node, Change: a.Change}
}

func (d Drill) incident() drill.Incident { return d.Scene().DrillSet().Of(d.Data().Seed) }

// describeQuestion describes the drill question that is shown, or returns nil.
func (d Drill) describeQuestion() *protocol.DrillQuestion {
	a := d.answer
	switch d.card {
	case screen.DrillCause:
		return &protocol.DrillQuestion{Options: d.incident().Causes(), Chosen: a.Cause}
	case screen.DrillNode:
		return &protocol.DrillQuestion{Options: drill.Nodes(drill.Cause(a.Cause)), Chosen: a.Node}
	case screen.DrillChange:
		return &protocol.DrillQuestion{Options: d.incident().Changes(a.Node), Chosen: a.Change}
	}
	return nil
}

func (d Drill) State(state *protocol.State) {
	out := &protocol.Drill{}
	state.Drill = out
	if d.isAnswered() {
		out.Answer = new(d.withSeed(d.answer))
		out.Trial = d.describeTrial(*out.Answer)
	}
	if !d.isRevealed() {
		return
	}
	in := d.incident()
	out.Revealed = &protocol.DrillReveal{Truth: in.Sentence(), Lesson: in.Lesson(), Left: d.incidentsLeft()}
	if out.Answer != nil {
		result, _ := drill.Grade(*out.Answer) // The answer was checked when it was given.
		out.Revealed.Right = result.Right()
		out.Revealed.Graded = result.Sentence(*out.Answer)
	}
}

// prepareTrials checks a complete answer, and builds the scenes that test the learner's change and the recommended
// one.
func (d *Drill) prepareTrials(a intent.Answer) error {
	given := d.withSeed(a)
	d.trials = map[drill.Answer]*scenes.Scene{}
	for _, answer := range []drill.Answer{given, given.Corrected()} {
		text, err := drill.Trial(answer)
		if err != nil {
			return err
		}
		d.trials[answer], err = scenes.Parse(drill.ID, []byte(text))
		if err != nil {
			return err
		}
	}
	return nil
}

// Work returns the runs that test the learner's change. Once those show that it does not help, it returns the runs that
// test the recommended one.
func (d Drill) Work() (w activity.Work) {
	switch answer := d.withSeed(d.answer); {
	case !d.isAnswered():
	case d.needsUsefulChange(answer):
		w.Counts = d.demandOf(answer.Corrected(), drill.Changed)
	default:
		w.Counts = d.demandOf(answer, trialVariants(answer)...)
	}
	return w
}

func trialVariants(answer drill.Answer) []string {
	if answer.Change == drill.NoChange {
		return []string{drill.Unchanged}
	}
	return []string{drill.Unchanged, drill.Changed}
}

func (d Drill) demandOf(answer drill.Answer, variants ...string) seedcache.Demand {
	demand := seedcache.Demand{Scene: d.trials[answer], Runs: drill.Runs}
	for _, variant := range variants {
		demand.Options = append(demand.Options, scenes.Options{Variant: variant})
	}
	return demand
}

func (d Drill) trialCounts(answer drill.Answer, variant string) compare.Counts {
	return d.Page.Counter.Of(d.trials[answer], scenes.Options{Variant: variant}, drill.Runs)
}

// effectOf says how the fix in a drill's answer affects the number of bad runs. The baseline is always the runs without
// a fix that were counted for the learner's own answer. The result is empty until all runs are counted.
func (d Drill) effectOf(answer drill.Answer) drill.Effect {
	without := d.trialCounts(d.withSeed(d.answer), drill.Unchanged)
	with := without
	if answer.Change != drill.NoChange {
		with = d.trialCounts(answer, drill.Changed)
	}
	if len(without) < drill.Runs || len(with) < drill.Runs {
		return ""
	}
	return drill.Judge(without.Bad(), with.Bad(), drill.Runs)
}

func (d Drill) needsUsefulChange(answer drill.Answer) bool {
	effect := d.effectOf(answer)
	return effect != "" && effect != drill.Helps && answer.Corrected().Change != drill.NoChange
}

func (d Drill) describeTrial(answer drill.Answer) *protocol.DrillTrial {
	out := &protocol.DrillTrial{Of: drill.Runs, Counts: answer.Incident().BadRuns(), Effect: d.effectOf(answer)}
	for _, variant := range trialVariants(answer) {
		out.Sides = append(out.Sides, d.describeSide(answer, variant))
	}
	if out.Effect == "" {
		out.Sentence = fmt.Sprintf("The same incident is being run %d times…", drill.Runs)
		return out
	}
	out.Sentence = out.Effect.Sentence(answer.Change)
	if useful := answer.Corrected(); d.needsUsefulChange(answer) {
		out.Useful = new(d.describeSide(useful, drill.Changed))
		if d.effectOf(useful) == drill.Helps {
			out.Advice = useful.Advice()
		}
	}
	return out
}

func (d Drill) describeSide(answer drill.Answer, variant string) protocol.DrillSide {
	counts := d.trialCounts(answer, variant)
	side := protocol.DrillSide{Title: "Without a change", Share: counts.Share(), Bad: make([]bool, len(counts))}
	for i, r := range counts {
		side.Bad[i] = r.Bad
	}
	if variant == drill.Changed {
		side.Title = answer.ChangeTitle()
	}
	return side
}
