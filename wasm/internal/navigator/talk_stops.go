package navigator

import (
	"math"
	"slices"

	"tabletop/scenes"
)

// A talk chooses stops of the default variant, by their lines in the scene's file. Another variant of the lesson's
// decision shares some of those lines, and has stops of its own.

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

// chosenLines returns the lines of the stops that the link or the course's part selects, or nil for the whole lesson.
func (n *Navigator) chosenLines() (lines []int) {
	if n.choice.Stops == nil {
		return n.part().Stops
	}
	run := n.lessonRun()
	numbered := []int{0}
	if n.takesOtherWay() { // The link was made before the viewer chose.
		for _, stop := range run.Scene.ListStops() {
			if stop.Number > 0 {
				numbered = append(numbered, stop.Line)
			}
		}
	} else {
		for _, position := range run.Path() {
			numbered = append(numbered, run.LineOf(position))
		}
	}
	for _, number := range n.choice.Stops {
		if number < len(numbered) {
			lines = append(lines, numbered[number])
		}
	}
	return lines
}

// stopsOfWay returns the positions of the stops in another variant's run that correspond to the lines that a talk has
// chosen.
func stopsOfWay(run *scenes.Run, chosen []int) (positions []int) {
	var usual []int
	for _, stop := range run.Scene.ListStops() {
		usual = append(usual, stop.Line)
	}
	isShared := func(stop scenes.Stop) bool { return slices.Contains(usual, stop.Line) }
	if slices.Contains(chosen, 0) {
		positions = append(positions, 0)
	}
	before := 0 // the line of the last stop that both variants have
	for i, stop := range run.Stops {
		if isShared(stop) {
			if slices.Contains(chosen, stop.Line) {
				positions = append(positions, i+1)
			}
			if !stop.Skipped || slices.Contains(chosen, stop.Line) {
				before = stop.Line
			}
			continue
		}
		after := math.MaxInt
		if next := slices.IndexFunc(run.Stops[i:], isShared); next >= 0 {
			after = run.Stops[i+next].Line
		}
		// The default variant lacks this stop, so the talk cannot have selected it. Show it if the selected stops cover
		// the place where the two variants differ.
		goesThrough := slices.ContainsFunc(chosen, func(line int) bool { return before < line && line < after }) ||
			slices.Contains(chosen, before) && slices.Max(chosen) > before
		if goesThrough && !stop.Skipped {
			positions = append(positions, i+1)
		}
	}
	return positions
}
