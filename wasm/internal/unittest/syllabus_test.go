package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/syllabus"
)

var catalogue = []protocol.CatalogueEntry{
	{ID: "last", InCourse: true, Core: 4},
	{ID: "first", InCourse: true, Core: 1},
	{ID: "challenge", InCourse: true, Core: 2, Challenge: true},
	{ID: "second", InCourse: true, Core: 3},
	{ID: "unlisted", InCourse: true, Unlisted: true},
	{ID: "clocks-1", InCourse: true, Chapter: "clocks"},
	{ID: "clocks-2", InCourse: true, Chapter: "clocks"},
	{ID: "clocks-3", InCourse: true, Chapter: "clocks"},
	{ID: "disks-1", InCourse: true, Chapter: "disks"},
	{ID: "sandbox"},
}

func TestWhatFollowsAScene(t *testing.T) {
	idOf := func(e *protocol.CatalogueEntry) string {
		if e == nil {
			return ""
		}
		return e.ID
	}
	type onward struct {
		next, lesson    string
		number, lessons int
		ends, announced bool
	}
	for _, c := range []struct {
		chosen []string
		id     string
		want   onward
	}{
		{nil, "first", onward{next: "challenge", lesson: "second", number: 1, lessons: 3, announced: true}},
		{nil, "unlisted", onward{announced: true}},
		{nil, "challenge", onward{next: "second", lessons: 3, announced: true}},
		{nil, "last", onward{number: 3, lessons: 3, ends: true, announced: true}},
		{nil, "clocks-3", onward{next: "disks-1", announced: true}},
		{nil, "sandbox", onward{announced: true}},
		{[]string{"first", "unknown", "last"}, "first", onward{next: "last", number: 1, lessons: 2}},
		{[]string{"unlisted", "second"}, "unlisted", onward{next: "second", number: 1, lessons: 2, announced: true}},
	} {
		o := syllabus.New(catalogue, c.chosen).After(c.id)
		got := onward{idOf(o.Next), idOf(o.Lesson), o.Number, o.Lessons, o.EndsCourse, o.Announced}
		assert.Equal(t, c.want, got, "%s in %v", c.id, c.chosen)
	}
}

func TestResultsCountWhatIsDoneAndSuggestOneLessonOfEachChapter(t *testing.T) {
	ids := func(list []protocol.CatalogueEntry) (all []string) {
		for _, e := range list {
			all = append(all, e.ID)
		}
		return all
	}
	course := syllabus.New(catalogue, []string{"first", "challenge", "second", "last", "sandbox"})
	got := course.Results(syllabus.Stored{Done: []string{"second", "challenge", "clocks-1"}}, nil)
	assert.Equal(t, protocol.Score{Got: 1, Of: 3}, got.Lessons)
	assert.Equal(t, protocol.Score{Got: 1, Of: 1}, got.Challenges)
	assert.Equal(t, []string{"first", "last"}, ids(got.Left))
	assert.Equal(t, []string{"clocks-2", "disks-1"}, ids(got.Further))
}
