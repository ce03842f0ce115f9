// Package archive knows the lessons as earlier releases had them. Only the loaders of stored courses, progress and
// results use it, to convert what they read.
//
// A folder is named after a version of the course format. It has the files of the lessons that were retired or whose
// stops, questions or cures changed after the last release that wrote that version. Never edit those files.
//
// The folder of the present version has lessons that have kept their stops' numbers. Courses and progress get the
// current form of those, and only the grading of guesses needs the earlier one.
package archive

import (
	"embed"
	"fmt"
	"slices"

	"tabletop/scenes"
	"tabletop/scenes/chapter"
)

//go:embed */*.scene
var files embed.FS

// LastVersion is the latest version of the course format whose courses may need a lesson from the archive.
const LastVersion = 3

// Lesson returns the lesson as a course file of the given version knew it. It returns nil if that is the current
// lesson, or if there never was one with this id.
func Lesson(id string, version int) *scenes.Scene {
	for last := max(version, LastVersion); version <= last; version++ {
		name := fmt.Sprintf("%d/%s.scene", version, id)
		text, err := files.ReadFile(name)
		if err != nil {
			continue
		}
		sc, err := scenes.Parse(name, text)
		if err != nil {
			panic("archive: " + err.Error()) // A test runs each file.
		}
		return sc
	}
	return nil
}

// Editions returns all earlier forms of a lesson, the latest first.
func Editions(id string) (all []*scenes.Scene) {
	for version := LastVersion + 1; version > 0; version-- {
		if _, err := files.ReadFile(fmt.Sprintf("%d/%s.scene", version, id)); err == nil {
			all = append(all, Lesson(id, version))
		}
	}
	return all
}

// EarlierOrder returns the stops that had a number up to release 32ed9a21, in the order of those numbers. That release
// counted the skipped stops, and left out the named ones.
func EarlierOrder(stops []scenes.ListedStop) []scenes.ListedStop {
	return slices.DeleteFunc(slices.Clone(stops), func(s scenes.ListedStop) bool { return s.Added })
}

// ProgressNumbers converts the stops in version 1 of a learner's progress. Element i is the number at which a learner
// goes on in a lesson who had reached stop i+1. In a lesson that has changed, that is the last stop so far whose caption
// has stayed.
func ProgressNumbers(sc *scenes.Scene) (numbers []int) {
	now, then := sc.AsTaught().ListStops(), sc
	if earlier := Lesson(sc.ID, 1); earlier != nil && sc.Chapter != "" {
		then = earlier
	}
	reached, next := 0, 0
	for _, stop := range then.AsTaught().ListStops() {
		if i := slices.IndexFunc(now[next:], func(s scenes.ListedStop) bool { return s.Caption == stop.Caption }); i >= 0 {
			reached, next = max(reached, now[next+i].Number), next+i+1
		}
		if !stop.Added {
			numbers = append(numbers, reached)
		}
	}
	return numbers
}

// WithSuccessors returns the ids of the lessons that a learner has done, and of those that count as done in their place.
func WithSuccessors(done []string) []string {
	all := slices.Clone(done)
	for _, id := range done {
		if successor := chapter.Successor(id); successor != "" && !slices.Contains(all, successor) {
			all = append(all, successor)
		}
	}
	return all
}
