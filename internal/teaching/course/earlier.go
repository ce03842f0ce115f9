package course

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/internal/teaching/archive"
	"tabletop/scenes"
	"tabletop/scenes/chapter"
)

// This file converts what a course file of version 3 or less says about lessons.

// detailedLessons returns the lessons, in lower case, of which a course file names a stop, a question or a cure.
func detailedLessons(lines []line) map[string]bool {
	detailed, id := map[string]bool{}, ""
	for _, l := range lines {
		words := strings.TrimLeft(l.value, ": ")
		switch l.key {
		case "lesson":
			id, words, _ = strings.Cut(strings.ToLower(words), " ")
			detailed[id] = detailed[id] || words != ""
		case "card", "logs":
			id = ""
		case "caption", "note", "ask":
			detailed[id] = detailed[id] || !strings.HasPrefix(l.value, ":")
		}
	}
	return detailed
}

// earlierLesson returns the lesson for an id in a course of an earlier version, unless that is the current lesson with
// this id. The lesson comes from the archive if the course names any of its details. Otherwise the author meant the
// subject, and gets the best lesson on it.
func (r *courseReader) earlierLesson(id string) *scenes.Scene {
	id = strings.ToLower(id)
	if i := slices.IndexFunc(r.course.Archived, func(sc *scenes.Scene) bool { return sc.ID == id }); i >= 0 {
		return r.course.Archived[i]
	}
	successor := chapter.Successor(id)
	var earlier *scenes.Scene
	if r.detailed[id] {
		earlier = archive.Lesson(id, r.version)
	}
	if earlier != nil {
		newer := "a newer form of it"
		if successor != "" {
			newer = "its successor " + successor
		}
		r.warn(fmt.Sprintf("this course keeps the earlier lesson %s, for which its stops were chosen. "+
			"To use %s, write \"version %d\", and take the numbers from \"tabletop scenes\"", id, newer, latestVersion))
		r.course.Archived = append(r.course.Archived, earlier)
		return earlier
	}
	if successor == "" {
		return nil
	}
	r.warn(fmt.Sprintf("the lesson %s was retired, so the course has %s in its place", id, successor))
	return r.known(successor)
}

// earlierNumbers gives stops the numbers by which an earlier version names them.
func earlierNumbers(stops []scenes.ListedStop) []scenes.ListedStop {
	stops = archive.EarlierOrder(stops)
	for i := range stops {
		stops[i].Number = i + 1
	}
	return stops
}
