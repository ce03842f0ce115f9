package material

import (
	"cmp"
	"strings"

	"tabletop/engine/check"
	"tabletop/render/draw"
	"tabletop/render/slide"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/scenes/compare"
	"tabletop/scenes/storyboard"
)

// Cure is a slide that shows the effect of one proposed fix to the system in a lesson. If the lesson is about a race
// between events, it draws the sequence diagram of that race with the fix applied. Otherwise it draws the original run
// and the changed run side by side.
type Cure struct {
	Title string // Title names the change.
	slide.Words
	pair *slide.Pair
	race *slide.Sequence
}

// Frame draws the slide. It uses the current Title and Words, which a caller may have replaced.
func (c Cure) Frame() *draw.List {
	if c.race != nil {
		race := *c.race
		race.Title, race.Words = "With the change: "+c.Title, c.Words
		return race.Frame()
	}
	pair := *c.pair
	pair.Sides[1].Title, pair.Words = c.Title, c.Words
	return pair.Frame()
}

// Cures returns a slide for each proposed fix, which compares runs with and without that fix. The changes are the ids
// of the scene's variants that apply the fixes. The argument lesson supplies the seed and the settings of the runs.
func Cures(sc *scenes.Scene, lesson scenes.Options, changes ...string) (all []Cure, err error) {
	original, conditions := compare.Setup(sc, lesson)
	original.Variant, original.Details = sc.DefaultVariant, true
	before, err := onAllCores(compare.Count, sc, original, compare.PairRuns)
	if err != nil {
		return nil, err
	}
	for _, variant := range changes {
		original.Seed = compare.PairSeed(sc, lesson, variant)
		changed := original
		changed.Variant = variant
		after, errCount := onAllCores(compare.Count, sc, changed, compare.PairRuns)
		without, errWithout := sc.Run(original)
		with, errWith := sc.Run(changed)
		if err := cmp.Or(errCount, errWithout, errWith); err != nil {
			return nil, err
		}
		pair := compare.NewPair(without, with)
		if !sc.HasRacers(sc.DefaultVariant) || !sc.HasRacers(variant) {
			pictures := pairOf(pair, before, after, conditions)
			all = append(all, Cure{Title: pair.Changed.Title(), Words: pictures.Words, pair: pictures})
			continue
		}
		_, price := pair.Prices(before, after)
		isChosen := lesson.Seed != 0 && lesson.Seed != sc.Seed || len(lesson.Settings) > 0
		race, err := raceCure(pair, isChosen, price)
		if err != nil {
			return nil, err
		}
		all = append(all, Cure{Title: race.Title, Words: race.Words, race: race})
	}
	return all, nil
}

func pairOf(p compare.Pair, before, after compare.Counts, conditions string) *slide.Pair {
	prices, price := p.Prices(before, after)
	note := strings.TrimSpace(price + " " + p.Parting())
	// The sentence about the runs' extra settings (conditions) comes first, because a slide drops the last sentences of
	// a note that is too long.
	if conditions != "" {
		note = strings.TrimSpace(conditions + " " + price)
	}
	out := &slide.Pair{Words: slide.Words{Sentence: p.Sentence(), Note: note, Source: p.Changed.Run.Heading()}}
	for i, side := range []compare.Side{p.Original, p.Changed} {
		both, run := []compare.Counts{before, after}, side.Run
		counts := both[i]
		badName, heading := compare.Heading(run.Scene, run.Variant.ID, counts, both[1-i])
		if badName != "" {
			heading = badName + ": " + heading
		}
		s := slide.Side{Still: still(run, side.Stop), Title: side.Title(), Heading: heading}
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
	story := storyboard.StoryOf(run, check.Illegal(run.Trace, run.Findings))
	if stop == 0 {
		return slide.Still{Story: &story, At: story.Telling()}
	}
	return slide.Still{Story: &story, At: story.Behind(story.Stops[stop-1].Event)}
}

// cures returns the ids of the variants that a handout compares with the original run. These are the variants with a
// different outcome, and those for which the scene explains why the outcome stays the same.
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
