package course

import (
	"cmp"
	"fmt"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/render/slide"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/scenes/compare"
)

// Curve counts the runs at each value of a scene's knob, and shows a typical one at the value given.
func Curve(sc *scenes.Scene, value string) (*slide.Curve, error) {
	k, curve := sc.Knob, &slide.Curve{Label: sc.Knob.Label, CostName: sc.Knob.FailoverText}
	shown, all := k.Options(value), []compare.Counts{}
	taught, err := sc.Result(scenes.Options{})
	if err != nil {
		return nil, err
	}
	for i, v := range k.Values {
		counts, err := compare.CountKnob(sc, k.Options(v), 1, compare.KnobRuns)
		if err != nil {
			return nil, err
		}
		if all = append(all, counts); v == value {
			curve.Chosen, shown.Seed = i, cmp.Or(counts.TypicalIn(taught.Roles), counts.Typical())
		}
		d, _ := trace.ParseDuration(v) // the parser wrote it
		real, _ := k.RealAt(v)
		curve.Costs = append(curve.Costs, counts.Failover())
		curve.Bars = append(curve.Bars, slide.Bar{Value: trace.Duration(d), Bad: counts.Bad(), Runs: len(counts), RealBad: real.Bad, RealRuns: real.Runs})
	}
	lesson, err := Play(sc, shown)
	if err != nil {
		return nil, err
	}
	run := lesson.Run
	curve.Race = slideRace(run.KnobRace())
	curve.Still, curve.Heading = still(run, run.KnobStop()), fmt.Sprintf("%s in %d runs", compare.BadName(sc, k.Variant, all...), compare.KnobRuns)
	curve.Words = slide.Words{Sentence: compare.Sentence(run, run.KnobStop()), Note: compare.Conditions(k), Source: run.Heading()}
	return curve, nil
}

// Pairs sets the runs of some changes against the default variant's, with the seed and the settings of the options.
func Pairs(sc *scenes.Scene, lesson scenes.Options, changes ...string) (all []*slide.Pair, err error) {
	original, conditions := compare.Setup(sc, lesson)
	original.Variant, original.Details = sc.DefaultVariant, true
	before, err := compare.Count(sc, original, 1, compare.PairRuns)
	if err != nil {
		return nil, err
	}
	for _, variant := range changes {
		original.Seed = compare.PairSeed(sc, lesson, variant)
		changed := original
		changed.Variant = variant
		after, errCount := compare.Count(sc, changed, 1, compare.PairRuns)
		without, errWithout := sc.Run(original)
		with, errWith := sc.Run(changed)
		if err := cmp.Or(errCount, errWithout, errWith); err != nil {
			return nil, err
		}
		pair := pairOf(compare.NewPair(without, with), before, after, conditions)
		if conditions != "" {
			if err := addSharesOtherwise(pair, sc, lesson, variant); err != nil {
				return nil, err
			}
		}
		all = append(all, pair)
	}
	return all, nil
}

// addSharesOtherwise says of counts that they are arranged, and what they are under the lesson's own settings.
func addSharesOtherwise(pair *slide.Pair, sc *scenes.Scene, lesson scenes.Options, change string) error {
	for i, variant := range []string{sc.DefaultVariant, change} {
		lesson.Variant = variant
		counts, err := compare.Count(sc, lesson, 1, compare.PairRuns)
		if err != nil {
			return err
		}
		pair.Sides[i].Heading = strings.TrimSuffix(pair.Sides[i].Heading, "runs") + "arranged runs"
		pair.Sides[i].Otherwise = fmt.Sprintf("and %d of %d normal ones", counts.Bad(), len(counts))
	}
	return nil
}

func slideRace(race scenes.Race, found bool) (out slide.Race) {
	if !found {
		return out
	}
	out.Origin = race.Origin
	winner, _ := race.Winner()
	for i, racer := range race.Racers {
		lane := slide.Racer{Text: racer.Text, Happened: racer.Event != trace.NoEvent, First: i == winner}
		if lane.Happened {
			lane.After = racer.At - race.Began
		}
		out.Racers = append(out.Racers, lane)
	}
	for _, outcome := range race.Outcomes {
		out.Outcomes = append(out.Outcomes, outcome.Text)
	}
	return out
}

func pairOf(p compare.Pair, before, after compare.Counts, conditions string) *slide.Pair {
	prices, price := p.Prices(before, after)
	note := strings.TrimSpace(price + " " + p.Parting())
	if conditions != "" { // first, as a slide drops the sentences that it has no room for
		note = strings.TrimSpace("Arranged: " + compare.LowerFirst(conditions) + " " + price)
	}
	out := &slide.Pair{Words: slide.Words{Sentence: p.Sentence(), Note: note, Source: p.Changed.Run.Heading()}}
	for i, side := range []compare.Side{p.Original, p.Changed} {
		both, run := []compare.Counts{before, after}, side.Run
		counts := both[i]
		badName, heading := compare.Heading(run.Scene, run.Variant.ID, counts, both[1-i])
		if badName != "" {
			heading = badName + ": " + heading
		}
		s := slide.Side{Still: still(run, side.Stop), Title: side.Title(), Heading: heading, Race: slideRace(run.Race())}
		s.Brief = view.NewBrief(p.Original.Focus(), p.Changed.Focus())
		for _, r := range counts {
			s.Bad = append(s.Bad, r.Bad)
		}
		for _, price := range prices {
			amount := []int64{price.Original, price.Changed}[i]
			part := float32(amount) / float32(price.Scale(prices))
			s.Costs = append(s.Costs, slide.Cost{Label: price.Label, Figure: price.Cost.Figure(amount), Part: part})
		}
		out.Sides[i] = s
	}
	return out
}

func still(run *scenes.Run, stop int) slide.Still {
	story := storyOf(run, check.Illegal(run.Trace, run.Findings))
	if stop == 0 {
		return slide.Still{Story: &story, At: story.Telling()}
	}
	return slide.Still{Story: &story, At: story.Behind(story.Stops[stop-1].Event)}
}

// cures returns the changes that a handout shows: those that end otherwise than the original, or whose scene says why they do not.
func (l *Lesson) cures(o scenes.Options) (ids []string) {
	sc := l.Run.Scene
	if sc.Kind == scenes.Recorded || sc.Sandbox || l.Run.Variant.ID != sc.DefaultVariant {
		return nil
	}
	for _, v := range sc.Changes() {
		o.Variant = v.ID
		if run, err := sc.Run(o); err == nil {
			if reason, _ := run.Reason(); reason > 0 || v.Outcome != l.Run.Variant.Outcome {
				ids = append(ids, v.ID)
			}
		}
	}
	return ids
}
