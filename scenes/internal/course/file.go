package course

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"tabletop/scenes/internal/proofread"
)

// Course is a trainer's choice of lessons, in the order in which they are taken.
type Course struct {
	Title   string   // empty for none
	Lessons []string // ids of scenes
}

// courseVersion is that of the format. A file names its own, so that a later format is refused and not misread.
const courseVersion = "1"

// Known is a scene that a course file can name.
type Known struct {
	ID     string
	HasEnd bool // it is a lesson or a challenge, and no sandbox
}

// Parse reads the text of a course file, whose lessons are among these scenes. It returns a course, or else its mistakes.
func Parse(name, source string, among []Known) (*Course, proofread.Mistakes) {
	r := &courseReader{file: name, among: among, lines: map[string]int{}}
	for i, text := range strings.Split(source, "\n") {
		words := strings.Fields(text)
		if comment := slices.IndexFunc(words, func(word string) bool { return word == "#" }); comment >= 0 {
			words = words[:comment]
		}
		if len(words) == 0 || strings.HasPrefix(words[0], "#") {
			continue
		}
		r.at = i + 1
		if words[0] == "version" && len(words) > 1 && words[1] != courseVersion { // its other lines may be right for that version
			return nil, proofread.Mistakes{{File: name, Line: r.at,
				Text: fmt.Sprintf("version %q: want %s, the only one that this release of Tabletop reads", words[1],
					courseVersion)}}
		}
		if r.line(words[0], strings.Join(words[1:], " ")); len(r.mistakes) > proofread.MostMistakes {
			return nil, proofread.Limited(r.mistakes)
		}
	}
	if r.at = 1; r.lines["version"] == 0 {
		r.wrong("", "the course has no version: want a line %q", "version "+courseVersion)
	}
	if r.lines["lesson"] == 0 {
		r.wrong("", "the course has no lesson: want a line such as %q", "lesson "+CorePath()[0])
	}
	if len(r.mistakes) > 0 {
		slices.SortStableFunc(r.mistakes, func(a, b proofread.Mistake) int { return a.Line - b.Line })
		return nil, r.mistakes
	}
	return &r.course, nil
}

type courseReader struct {
	file     string
	among    []Known
	at       int            // the line that is being read
	lines    map[string]int // where each key stood last, and each lesson
	course   Course
	mistakes proofread.Mistakes
}

func (r *courseReader) wrong(nearest, format string, args ...any) {
	r.mistakes = append(r.mistakes, proofread.Mistake{File: r.file, Line: r.at, Text: fmt.Sprintf(format, args...), Nearest: nearest})
}

func (r *courseReader) line(key, value string) {
	if keys := []string{"version", "title", "lesson"}; !slices.Contains(keys, key) {
		meant := proofread.Nearest(key, keys)
		if slices.ContainsFunc(r.among, func(sc Known) bool { return sc.ID == key }) {
			r.wrong("lesson "+key, "unknown key %q: want version, title or lesson", key)
			r.lines["lesson"] = r.at
			return
		}
		if r.wrong(meant, "unknown key %q: want version, title or lesson", key); meant == "" {
			return
		}
		key = meant
	}
	before := r.lines[key]
	r.lines[key] = r.at
	switch {
	case value == "":
		r.wrong("", "%q has no value", key)
	case strings.ContainsFunc(value, unicode.IsControl):
		r.wrong("", "%q has a control character", key)
	case key == "lesson":
		r.lesson(value)
	case before > 0:
		r.wrong("", "%s stands in line %d already: want it once", key, before)
	case key == "title":
		r.course.Title = value
	}
}

func (r *courseReader) lesson(id string) {
	var ids []string
	for _, sc := range r.among {
		ids = append(ids, sc.ID)
	}
	switch i, before := slices.Index(ids, id), r.lines["lesson "+id]; {
	case i < 0:
		r.wrong(proofread.Nearest(id, ids),
			"unknown lesson %q: want the id of a scene file beside the course, or one that \"tabletop scenes\" lists", id)
	case !r.among[i].HasEnd:
		r.wrong("", "%s is a sandbox, which has no end: want a lesson or a challenge", id)
	case before > 0:
		r.wrong("", "%s stands in line %d already: want each lesson once", id, before)
	default:
		r.course.Lessons, r.lines["lesson "+id] = append(r.course.Lessons, id), r.at
	}
}
