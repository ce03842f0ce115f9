package talk

import (
	"math"
	"slices"

	"tabletop/scenes"
)

// A talk chooses stops of the default variant, by their lines in the scene's file. Another variant of the lesson's
// decision shares some of those lines, and has stops of its own.

// Stops returns the positions of the stops that the link or the course selects in a run, or nil for the whole lesson.
func (p Part) Stops(run *scenes.Run) (positions []int) {
	lines := p.chosenLines(run)
	if lines != nil && p.takesOtherWay(run) {
		return stopsOfWay(run, lines)
	}
	for _, line := range lines {
		if position := run.PositionOfLine(line); line == 0 {
			positions = append(positions, 0)
		} else if position > 0 { // Another variant may lack the stop.
			positions = append(positions, position)
		}
	}
	return positions
}

// Cures returns the fixes that the course lists to be shown after the lesson. It returns nil if the link selects stops
// that end earlier than the course's own selection.
func (p Part) Cures(run *scenes.Run) []string {
	entry := p.Entry()
	if entry.Stops != nil && slices.Max(slices.Concat(p.chosenLines(run), []int{0})) < slices.Max(entry.Stops) {
		return nil
	}
	return entry.Cures
}

// takesOtherWay reports whether a course shows a lesson in a variant that the lesson's decision offers instead of the
// default variant.
func (p Part) takesOtherWay(run *scenes.Run) bool {
	d, _ := run.Decision()
	return p.Entry().Lesson != "" && d != nil && run.Variant.ID != run.Scene.DefaultVariant && d.Has(run.Variant.ID)
}

// chosenLines returns the lines of the stops that the link or the course's part selects, or nil for the whole lesson.
func (p Part) chosenLines(run *scenes.Run) (lines []int) {
	if p.Choice.Stops == nil {
		return p.Entry().Stops
	}
	numbered := []int{0}
	if p.takesOtherWay(run) { // The link was made before the viewer chose.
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
	for _, number := range p.Choice.Stops {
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
