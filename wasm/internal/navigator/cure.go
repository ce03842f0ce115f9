package navigator

import (
	"cmp"

	"tabletop/engine/trace"
	"tabletop/scenes/compare"
	"tabletop/scenes/drag"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
	"tabletop/wasm/internal/session"
)

// stageCure puts the original run and the run with the fix to.Variant on the stage. It returns the screen to, with
// Original and Dragged cleared where they do not apply to this stage or lesson.
func (n *Navigator) stageCure(to screen.Screen, animate bool) (screen.Screen, error) {
	t, err := n.newTrial(to.Kind)
	if err != nil {
		return to, err
	}
	if err := n.checkChange(to.Variant); err != nil {
		return to, err
	}
	isRace := n.isRaceCure(to.Variant)
	to.Original = to.Original && (isRace || !n.session.Display.ShowsBoth())
	// Runs that follow the knob's slider ignore the viewer's own settings. So a viewer who has changed a setting sees
	// runs with that setting until they first drag the slider.
	hasOwnSettings := len(t.lesson.Run().Changed()) > 0 && n.answers.Handle == ""
	to.Dragged = to.Dragged && to.Seed == 0 && !hasOwnSettings && drag.Cures(n.scene(), to.Variant)
	options, err := n.optionsOfCure(to)
	if err != nil {
		return to, err
	}
	options.OriginalInFront, options.Prepared = to.Original, n.hand.run
	// A viewer who picks a seed is comparing still pictures, so that run is not animated.
	options.Animate = animate && to.Seed == 0 && !isRace
	t.pair, err = n.session.ShowPair(options)
	if err != nil {
		return to, err
	}
	n.trial = t
	n.noteTried(to.Variant)
	return to, nil
}

// optionsOfCure returns the options of the two runs on the cure screen, without and with the fix. If to.Dragged is set,
// the runs use the value of the knob's slider. Otherwise they are based on the lesson's own options.
func (n *Navigator) optionsOfCure(to screen.Screen) (o session.PairOptions, err error) {
	original := n.scene().DefaultVariant
	if to.Dragged {
		if o.Original, err = n.draggedOptions(original, to); err == nil {
			o.Changed, err = n.draggedOptions(to.Variant, to)
		}
		return o, err
	}
	seed := to.Seed
	if seed == 0 {
		seed = compare.PairSeed(n.scene(), n.optionsWith("", 0), to.Variant)
	}
	return session.PairOptions{Original: n.optionsOfChange(original, seed), Changed: n.optionsOfChange(to.Variant, seed)}, nil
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
	pair, sc := n.trial.pair, n.scene()
	before, after := n.countsOf(sc.DefaultVariant), n.countsOf(n.shown.Variant)
	side := func(of compare.Side, counts, other compare.Counts) protocol.Side {
		badName, share := compare.Heading(sc, of.Run.Variant.ID, counts, other)
		// The lesson's own run may have a rare failure, which the count below it must not seem to deny.
		if isUncounted := of.Run.Seed > compare.PairRuns; isUncounted && of.Run.Bad && counts.Bad() == 0 {
			share = "this one, and none in " + trace.Counted(len(counts), "other run")
		}
		return protocol.Side{
			Variant:  of.Run.Variant.ID,
			Title:    of.Title(),
			Stop:     of.Stop,
			Sentence: of.Sentence(),
			BadName:  badName,
			Share:    share,
			Bad:      badSeeds(counts),
			Costs:    []protocol.Spent{},

			Otherwise: n.shareOtherwise(of.Run.Variant.ID),
		}
	}
	prices, price := pair.Prices(before, after)
	if price != "" && min(len(before), len(after)) < compare.PairRuns {
		price += " Still counting…"
	}
	out := &protocol.Pair{
		Original:   side(pair.Original, before, after),
		Changed:    side(pair.Changed, after, before),
		Sentence:   pair.Sentence(),
		Parts:      pair.Parts,
		Parting:    pair.Parting(),
		Price:      price,
		Assumes:    pair.Changed.Run.Variant.Assumes,
		Conditions: cmp.Or(pair.Original.OtherRoles(n.trial.roles), n.conditionsOfChanges()),
		Arranged:   compare.LowerFirst(n.conditionsOfChanges()),
		OtherRoles: pair.Original.OtherRoles(n.trial.roles),
		Shown:      n.shownSide(),
		Chosen:     n.shown.Seed != 0,
		Of:         compare.PairRuns,
	}
	out.Original.Race, out.Changed.Race = racesOfCure(pair.Original, pair.Changed)
	// The scene was made from logs, so the usual title could be taken to mean the real incident.
	if n.session.Status().Rehearsal {
		out.Original.Title = "Simulated without a change"
	}
	for _, p := range prices {
		out.Original.Costs = append(out.Original.Costs, spent(p, p.Original, p.Scale(prices)))
		out.Changed.Costs = append(out.Changed.Costs, spent(p, p.Changed, p.Scale(prices)))
	}
	return out
}

func (n *Navigator) shownSide() string {
	switch {
	case n.session.Display.ShowsBoth() && !n.isRaceCure(n.shown.Variant):
		return "both"
	case n.shown.Original:
		return "original"
	}
	return "changed"
}

func spent(p compare.Price, amount, scale int64) protocol.Spent {
	part := float64(amount) / float64(scale)
	return protocol.Spent{Label: p.Label, Figure: p.Cost.Figure(amount), Part: part}
}

// badSeeds returns whether each run went wrong. Index 0 is seed 1.
func badSeeds(counts compare.Counts) []bool {
	all := []bool{}
	for _, r := range counts {
		all = append(all, r.Bad)
	}
	return all
}
