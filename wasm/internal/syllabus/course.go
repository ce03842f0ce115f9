// Package syllabus puts the page's lessons in order, and tells a learner how they have done.
package syllabus

import (
	"cmp"
	"slices"

	"tabletop/wasm/internal/protocol"
)

type entries = []protocol.CatalogueEntry

// Course is the lessons and challenges that a learner is meant to take, and the others.
type Course struct {
	lessons entries
	all     entries
	chosen  bool    // by a trainer
	usual   entries // the user's own scenes and the core path
	others  entries // as the catalogue has them
}

// New returns a trainer's choice of a catalogue, and without one the usual course.
func New(catalogue entries, chosen []string) Course {
	c := Course{all: catalogue}
	for _, e := range catalogue {
		if e.InCourse && e.File == "" && (e.Own || e.Core > 0) {
			c.usual = append(c.usual, e)
		}
	}
	slices.SortStableFunc(c.usual, func(a, b protocol.CatalogueEntry) int { return cmp.Compare(a.Core, b.Core) })
	for _, id := range chosen {
		if i := indexOf(catalogue, id); i >= 0 {
			e := catalogue[i]
			e.Opens = "" // a course file names the default variant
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

// Title returns that of a scene, or its id if the catalogue lacks it.
func (c Course) Title(id string) string {
	if i := indexOf(c.all, id); i >= 0 {
		return c.all[i].Title
	}
	return id
}

// After returns what follows a scene.
func (c Course) After(id string) protocol.Onward {
	var out protocol.Onward
	id = c.standIn(id)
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
	// The last words of a lesson on the core path announce the next one there, which a trainer may have left out.
	i := slices.IndexFunc(c.usual, func(e protocol.CatalogueEntry) bool { return isOrReplaces(e, id) })
	announced := firstLesson(c.usual[i+1:])
	out.Announced = i < 0 || c.usual[i].Own || isOrReplaces(announced, firstLesson(rest).ID)
	return out
}

// standIn returns the lesson that has taken the place of another, so that an old link still leads on through the course.
// Any other id is returned as it is, and so is an old lesson that a trainer has chosen.
func (c Course) standIn(id string) string {
	i := slices.IndexFunc(c.all, func(e protocol.CatalogueEntry) bool { return e.Replaces == id })
	if i < 0 || id == "" || indexOf(c.lessons, id) >= 0 {
		return id
	}
	return c.all[i].ID
}

// countLessons leaves out the challenges, which a learner may skip.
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

func isOrReplaces(e protocol.CatalogueEntry, id string) bool {
	return e.ID == id || id != "" && e.Replaces == id
}

// firstLesson returns the first entry that is no challenge. It is zero if there is none.
func firstLesson(list entries) protocol.CatalogueEntry {
	for _, e := range list {
		if !e.Challenge {
			return e
		}
	}
	return protocol.CatalogueEntry{}
}
