package scenes

import (
	"fmt"
	"unicode/utf8"

	"tabletop/scenes/internal/course"
)

// Course is a trainer's choice of lessons, in the order in which they are taken.
type Course course.Course

// Series is lessons beside the core path that tell one story, in order.
type Series course.Series

// CorePath returns the ids of the lessons that a newcomer takes, in order, with each challenge after its lesson.
func CorePath() []string { return course.CorePath() }

// SeveralMasters returns the series on what it took to give Kudu more than one master.
func SeveralMasters() Series { return Series(course.SeveralMasters()) }

// ParseCourse reads a course file, whose lessons are among these scenes. Its error is of the type Mistakes.
func ParseCourse(name string, source []byte, among []*Scene) (*Course, error) {
	switch {
	case len(source) > maxFile:
		text := fmt.Sprintf("the file has %d bytes: want at most %d", len(source), maxFile)
		return nil, Mistakes{{File: name, Line: 1, Text: text}}
	case !utf8.Valid(source):
		return nil, Mistakes{{File: name, Line: 1, Text: "the file has another encoding: want UTF-8"}}
	}
	var known []course.Known
	for _, sc := range among {
		known = append(known, course.Known{ID: sc.ID, HasEnd: sc.InCourse()})
	}
	c, wrong := course.Parse(name, string(plainLines(source)), known)
	if wrong != nil {
		return nil, mistakes(wrong)
	}
	return (*Course)(c), nil
}
