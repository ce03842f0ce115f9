package navigator

import (
	"slices"

	"tabletop/scenes"
	"tabletop/wasm/internal/intent"
)

// A talk names stops by their numbers in the default variant. Another variant of the lesson's decision numbers its
// stops differently, so stops are matched by their lines in the scene file.

// takesOtherWay reports whether a course shows a lesson in a variant that the lesson's decision offers instead of the
// default variant.
func (n *Navigator) takesOtherWay() bool {
	if n.part().Lesson == "" {
		return false
	}
	run := n.lessonRun()
	d, _ := run.Decision()
	return d != nil && run.Variant.ID != run.Scene.DefaultVariant && d.Has(run.Variant.ID)
}

// numberInTalk returns the number by which the talk names a stop of the lesson's run. It returns -1 for a named stop,
// and for a stop that the default variant lacks.
func (n *Navigator) numberInTalk(stop int) intent.Stop {
	run := n.lessonRun()
	switch {
	case stop < 1 || stop > len(run.Stops):
		return intent.Stop(stop)
	case run.Stops[stop-1].Name != "":
		return -1
	case !n.takesOtherWay():
		return intent.StopPosition(stop).Number(run)
	}
	if i := slices.Index(run.Scene.StopLines(), run.Stops[stop-1].Line); i >= 0 {
		return intent.Stop(i + 1)
	}
	return -1
}

// stopsOfWay returns the stops of another variant's run that correspond to the stops that a talk has chosen.
func stopsOfWay(run *scenes.Run, chosen []int) (stops []int) {
	usual := run.Scene.StopLines()
	numberOf := func(stop scenes.Stop) int { return 1 + slices.Index(usual, stop.Line) }
	if slices.Contains(chosen, 0) {
		stops = append(stops, 0)
	}
	before := 0 // the last stop that both variants have
	for i, stop := range run.Stops {
		if number := numberOf(stop); number > 0 {
			before = number
			if slices.Contains(chosen, number) {
				stops = append(stops, i+1)
			}
			continue
		}
		after := len(usual) + 1
		if next := slices.IndexFunc(run.Stops[i:], func(s scenes.Stop) bool { return numberOf(s) > 0 }); next >= 0 {
			after = numberOf(run.Stops[i+next])
		}
		// The default variant lacks this stop, so the talk cannot have selected it. Show it if the selected stops cover
		// the place where the two variants differ.
		goesThrough := slices.ContainsFunc(chosen, func(number int) bool { return before < number && number < after }) ||
			slices.Contains(chosen, before) && slices.Max(chosen) > before
		if goesThrough && !stop.Skipped {
			stops = append(stops, i+1)
		}
	}
	return stops
}
