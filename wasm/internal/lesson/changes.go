package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"tabletop/engine/check"
	"tabletop/internal/teaching/compare"
	"tabletop/scenes"
	"tabletop/scenes/impact"
	"tabletop/wasm/internal/activity"
	"tabletop/wasm/internal/protocol"
)

// This file has the variants that a learner can try as fixes.

// candidates returns the ids of the variants that the learner can try as fixes, beside the original run.
func (l Lesson) candidates() []string {
	sc := l.Scene()
	if listed, ok := l.Page.Fixes[sc.Text]; ok {
		return slices.DeleteFunc(slices.Clone(listed), func(id string) bool { return l.checkChange(id) != nil })
	}
	var all []string
	for _, v := range sc.Changes() {
		all = append(all, v.ID)
	}
	return all
}

// cures returns the variants that fix the lesson's failure with the lesson's own seed, apart from those that the scene
// marks as luck. The result decides only which screens Step shows. What the page says about a variant comes from
// counting many seeds.
func (l Lesson) cures() []string {
	all := l.candidates()
	if len(all) == 0 || l.IsRehearsal() || !l.goesWrong(l.Scene().DefaultVariant) {
		return nil
	}
	return slices.DeleteFunc(all, func(variant string) bool { return l.isLuck(variant) || l.goesWrong(variant) })
}

func (l Lesson) isLuck(variant string) bool {
	v, err := l.Scene().Variant(variant)
	return err == nil && v.Luck
}

func (l Lesson) goesWrong(variant string) bool {
	if _, known := l.known.wrong[variant]; !known {
		result, err := l.Scene().Result(scenes.Options{Variant: variant})
		l.known.wrong[variant] = err != nil || result.Bad
	}
	return l.known.wrong[variant]
}

// changes splits the variants that the learner can try into those to offer as fixes and those that make things worse. A
// variant is worse if it turns the lesson's timeout into a wrong answer, although some variant cures the timeout.
func (e Ending) changes() (offered, worse []string) {
	sc := e.Scene()
	curesTimeout := sc.Variants[0].Outcome == check.Timeout && len(e.cures()) > 0
	for _, id := range e.candidates() {
		if v, _ := sc.Variant(id); curesTimeout && v.Outcome == check.Anomaly {
			worse = append(worse, id)
		} else {
			offered = append(offered, id)
		}
	}
	return offered, worse
}

func (e Ending) describeChanges() *protocol.Changes {
	describe := func(variants []string) []protocol.Change {
		all := []protocol.Change{}
		for _, id := range variants {
			all = append(all, e.describeChange(id))
		}
		return all
	}
	offered, worse := e.changes()
	return &protocol.Changes{
		Fixes:      len(e.cures()) > 0,
		Original:   e.describeChange(e.Scene().DefaultVariant),
		Conditions: e.trials().Conditions(),
		Otherwise:  e.trials().Otherwise(e.Scene().DefaultVariant),
		Offered:    describe(offered),
		Worse:      describe(worse),
	}
}

func (e Ending) describeChange(variant string) protocol.Change {
	sc := e.Scene()
	isOriginal := variant == sc.DefaultVariant
	out := protocol.Change{Variant: variant, Tried: isOriginal || slices.Contains(e.answers.Tried, variant)}
	if !out.Tried || !compare.CountsBadRuns(sc) {
		return out
	}
	before, after := e.trials().Counts(sc.DefaultVariant), e.trials().Counts(variant)
	if min(len(before), len(after)) < compare.PairRuns {
		out.Counting = true
		return out
	}
	out.Bad = after.Bad() > 0
	out.Cures = !e.isLuck(variant) && impact.Of(before.Bad(), after.Bad(), len(after)) == impact.Cures
	out.Share = fmt.Sprintf("in %d runs", len(after))
	if out.Bad {
		out.Share = "in " + after.Share()
	}
	name := compare.BadName(sc, variant, after)
	failsAlike := before.Bad() > 0 && name == compare.BadName(sc, sc.DefaultVariant, before)
	switch {
	// Neither this variant nor the default one fails, so there is no failure to name in the verdict.
	case !out.Bad && sc.BadText(variant) == "" && sc.Variants[0].Outcome == check.Clean:
		out.Verdict = "No failure"
	case !out.Bad && e.isLuck(variant):
		v, _ := sc.Variant(variant)
		out.Verdict = cmp.Or(v.LuckVerdict, "By luck, no "+compare.LowerFirst(name))
	case !out.Bad:
		out.Verdict = "No " + compare.LowerFirst(name)
	case isOriginal || !failsAlike || len(e.cures()) == 0:
		out.Verdict = name
	default:
		out.Verdict = compared(impact.Of(before.Bad(), after.Bad(), len(after))) + " " + compare.LowerFirst(name)
	}
	return out
}

// compared returns "Fewer", "More" or "Still", to say how a variant affects a failure that it does not remove. The word
// goes before the failure's name, as in "Fewer wrong answers".
func compared(i impact.Impact) string {
	switch i {
	case impact.Helps, impact.Partly:
		return "Fewer"
	case impact.Harms:
		return "More"
	}
	return "Still"
}

func (l Lesson) checkChange(variant string) error {
	v, err := l.Scene().Variant(variant)
	if err == nil && v.ID == l.Scene().DefaultVariant {
		return fmt.Errorf("cure: %s is the original run: another variant is expected", v.ID)
	}
	return err
}

func (l *Lesson) noteTried(variant string) {
	if !slices.Contains(l.answers.Tried, variant) {
		l.answers.Tried = append(slices.Clip(l.answers.Tried), variant)
	}
}

// try plays a variant's run by itself, from the moment that decides whether it helps.
func (l Lesson) try(variant string, animate bool) (activity.Activity, error) {
	if _, err := l.Run.Simulation(); err != nil {
		return nil, errors.New("try: only a simulated lesson has variants to try")
	}
	original, err := l.Scene().Run(l.trials().Options("", 0))
	if err != nil {
		return nil, err
	}
	if err := l.SetVariant(variant); err != nil {
		return nil, err
	}
	l.Notice = ""
	l.follow()
	if l.checkChange(variant) == nil {
		l.noteTried(variant)
	}
	return l, l.Transport.PlayInto(decisiveStop(original, l.run), animate)
}

// decisiveStop returns the position of the stop that shows whether the variant tried helps. That is the first stop at
// which its run has gone wrong. If there is none, it is the last stop that the original run lacks, or else the last
// stop.
func decisiveStop(original, tried *scenes.Run) int {
	if n := compare.FirstBadStop(tried); n > 0 {
		return n
	}
	for i, stop := range slices.Backward(tried.Stops) {
		inOriginal := slices.ContainsFunc(original.Stops, func(same scenes.Stop) bool { return same.Line == stop.Line })
		if i > 0 && !inOriginal && !stop.Added { // The first stop is only an introduction.
			return i + 1
		}
	}
	return len(tried.Stops)
}
