// Package syllabus puts the page's lessons in order, and grades a learner's results.
package syllabus

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/wasm/internal/protocol"
)

type entries = []protocol.CatalogueEntry

// Course divides the catalogue into the lessons and challenges that a learner is meant to take, and the others.
type Course struct {
	lessons entries
	chosen  bool    // whether a trainer has chosen the lessons
	usual   entries // the default course: the user's own scenes and the core path
	others  entries // the listed lessons outside the course, in catalogue order
}

// New returns the course of the scenes that a trainer has chosen by id. If none of them is in the catalogue, it returns
// the default course.
func New(catalogue entries, chosen []string) Course {
	var c Course
	for _, e := range catalogue {
		if e.InCourse && e.File == "" && (e.Own || e.Core > 0) {
			c.usual = append(c.usual, e)
		}
	}
	sorting.SortStableFunc(c.usual, func(a, b protocol.CatalogueEntry) int { return cmp.Compare(a.Core, b.Core) })
	for _, id := range chosen {
		if i := indexOf(catalogue, id); i >= 0 {
			e := catalogue[i]
			// A lesson that a trainer has chosen opens in its default variant, even if the core path opens another.
			e.Opens = ""
			c.lessons = append(c.lessons, e)
		}
	}
	c.chosen = len(c.lessons) > 0
	if !c.chosen {
		c.lessons = c.usual
	}
	for _, e := range catalogue {
		if e.InCourse && !e.Unlisted && e.File == "" && indexOf(c.lessons, e.ID) < 0 {
			c.others = append(c.others, e)
		}
	}
	return c
}

// After returns what follows a scene.
func (c Course) After(id string) protocol.Onward {
	var out protocol.Onward
	rest := after(c.others, id)
	if i := indexOf(c.lessons, id); i >= 0 {
		rest = c.lessons[i+1:]
		out.EndsCourse = len(rest) == 0
		out.Lessons = countLessons(c.lessons)
		if !c.lessons[i].Challenge {
			out.Number = countLessons(c.lessons[:i+1])
		}
	}
	if len(rest) > 0 {
		out.Next = &rest[0]
	}
	if len(rest) > 1 && rest[0].Challenge && !rest[1].Challenge {
		out.Lesson = &rest[1]
	}
	// The closing text of a lesson on the core path announces the next lesson on that path. Announced is false if the
	// trainer's course goes on with another lesson, so that the page can leave that text out.
	i := indexOf(c.usual, id)
	announced := firstLesson(c.usual[i+1:])
	out.Announced = i < 0 || c.usual[i].Own || announced.ID == firstLesson(rest).ID
	return out
}

// countLessons counts the entries that are not challenges. A learner may skip challenges.
func countLessons(list entries) (count int) {
	for _, e := range list {
		if !e.Challenge {
			count++
		}
	}
	return count
}

func indexOf(list entries, id string) int {
	return slices.IndexFunc(list, func(e protocol.CatalogueEntry) bool { return e.ID == id })
}

func after(list entries, id string) entries {
	if i := indexOf(list, id); i >= 0 {
		return list[i+1:]
	}
	return nil
}

// firstLesson returns the first entry that is not a challenge, or the zero entry if there is none.
func firstLesson(list entries) protocol.CatalogueEntry {
	for _, e := range list {
		if !e.Challenge {
			return e
		}
	}
	return protocol.CatalogueEntry{}
}
