// Package course reads course files, in which a trainer or a speaker chooses lessons, incidents from logs, and cards.
package course

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"tabletop/assets/prose"
	"tabletop/assets/sorting"
	"tabletop/scenes"
	"tabletop/scenes/chapter"
	"tabletop/scenes/proofread"
)

// Course is a trainer's choice of lessons, in the order in which they are taken.
type Course struct {
	Title   string   // empty for none
	Lessons []string // ids of scenes
	Intro   string   // the text below the title; may be empty
	// Talk is true if the file has version 2 or later. Such a course is presented as one sequence: the button Step
	// always leads from one of its Parts to the next.
	Talk bool
	// NamesPrompts is true if the file has version 3 or later. The audience then sees a lesson's questions only at the
	// stops that a line "ask" lists.
	NamesPrompts bool
	Parts        []Part
	// Archived has the earlier lessons that the course shows in place of the built-in ones with the same ids.
	Archived []*scenes.Scene `json:"-"`
	// Warnings tells the author where the course is not read as it may seem. Each names the file and a line.
	Warnings []string `json:"-"`
}

// The versions of the course format. A file states its version, so that an older release refuses a newer file instead
// of misreading it.
const (
	courseVersion = 1 + iota
	talkVersion
	stageVersion
	planVersion
	latestVersion = planVersion
)

// Packed is a course together with precomputed data, so that the page can show it without waiting.
type Packed struct {
	Course
	// ArchivedTexts has the file of each lesson in Archived.
	ArchivedTexts []string       `json:",omitempty"`
	Incidents     map[int]string // the trace of each part that has logs, by the part's line number
	Cards         map[int]Card   // the content of each card that has text or an image, by its line number
	// Counts has, by lesson and variant, the results of many seeds for the variants that a talk compares.
	Counts map[string]map[string][]scenes.Result
	// ChosenStops has the stops that parts choose by number from logs, which are no saved post-mortem.
	ChosenStops []ChosenStop `json:"-"`
	// NotesLeftOut is true if the course file has speaker's notes that Parts lacks, because this copy is for the audience.
	NotesLeftOut bool `json:",omitempty"`
}

// ChosenStop is a stop of an incident, with the sentence that the report gives it.
type ChosenStop struct {
	Of       string // where it was chosen, for a message
	Number   int
	Sentence string
}

// Parse parses a course file, which may name any of the given scenes. Unless readLogs is nil, it checks each part that has
// logs. The error has the type scenes.Mistakes.
func Parse(name string, source []byte, among []*scenes.Scene, readLogs LogReader) (*Course, error) {
	switch {
	case len(source) > scenes.MaxFileBytes:
		text := fmt.Sprintf("the file has %d bytes: want at most %d", len(source), scenes.MaxFileBytes)
		return nil, scenes.Mistakes{{File: name, Line: 1, Text: text}}
	case !utf8.Valid(source):
		return nil, scenes.Mistakes{{File: name, Line: 1, Text: "the file has another encoding: want UTF-8"}}
	}
	c, found := parse(name, string(proofread.PlainLines(source)), among, readLogs)
	if found != nil {
		return nil, found
	}
	return c, nil
}

func parse(name, source string, among []*scenes.Scene, readLogs LogReader) (*Course, proofread.Mistakes) {
	r := &courseReader{file: name, among: among, lines: map[string]int{}, readLogs: readLogs, version: stageVersion}
	r.at, r.builtIn, r.contents = 1, map[string]*scenes.Scene{}, map[string]scenes.Contents{}
	lines := readLines(source, r.ids(), latestVersion)
	if i := slices.IndexFunc(lines, func(l line) bool { return l.key == "version" && l.value != "" }); i >= 0 {
		named, _, _ := strings.Cut(strings.TrimLeft(lines[i].value, ": "), " ")
		r.version, _ = strconv.Atoi(named)
		// Report only this mistake, because the other lines may be valid in the unknown version.
		if r.version < courseVersion || r.version > latestVersion {
			text := fmt.Sprintf("version %q: want 1 to %d, which this release of Tabletop reads", named, latestVersion)
			return nil, proofread.Mistakes{{File: name, Line: lines[i].number, Text: text}}
		}
	} else {
		r.warn(fmt.Sprintf("the file names no version, so it is read as version %d, whose numbers of stops can differ from "+
			"those on the page. Add \"version %[1]d\" to a file of an earlier release, and \"version %d\" to a new one",
			r.version, latestVersion))
	}
	if r.version < planVersion { // There, a caption may go on with a line that begins with the word "minutes".
		lines = readLines(source, r.ids(), stageVersion)
		r.detailed = detailedLessons(lines)
	}
	r.course.Talk, r.course.NamesPrompts = r.version >= talkVersion, r.version >= stageVersion
	for _, l := range lines {
		r.at = l.number
		r.line(l)
		if len(r.mistakes) > proofread.MostMistakes {
			return nil, proofread.Limited(r.mistakes)
		}
	}
	r.endPart()
	r.checkChapterHasParts()
	r.at = 1
	if r.lines["lesson"]+r.lines["logs"]+r.lines["card"] == 0 {
		r.addMistake("", "the course has no lesson: want a line such as %q", "lesson "+chapter.CorePath()[0])
	}
	if len(r.mistakes) > 0 {
		sorting.SortStableFunc(r.mistakes, func(a, b proofread.Mistake) int { return a.Line - b.Line })
		return nil, r.mistakes
	}
	return &r.course, nil
}

type courseReader struct {
	readLogs LogReader
	version  int
	file     string
	among    []*scenes.Scene
	detailed map[string]bool // see detailedLessons
	at       int             // the line that is being read
	lines    map[string]int  // the line number at which each key, and each "lesson ID", last appeared
	course   Course
	mistakes proofread.Mistakes

	// These keep a course that repeats a lesson from parsing and running it again.
	builtIn  map[string]*scenes.Scene
	contents map[string]scenes.Contents

	// These describe the part that is being read. Its scene is nil unless it is a lesson without mistakes.
	part  *Part
	scene *scenes.Scene
	stops stopList
	cures []string
	// isRenumbered says that the part's numbers do not count the stops of its incident, whose story has stopsOfStory.
	isRenumbered bool
	stopsOfStory int

	// A "chapter" line has been read, but no part below it yet. These keep its title and line number for the next part.
	nextChapter     string
	nextChapterLine int
}

func (r *courseReader) warn(text string) { r.warnAt(r.at, text) }

func (r *courseReader) warnAt(line int, text string) {
	r.course.Warnings = append(r.course.Warnings, fmt.Sprintf("%s:%d: %s", r.file, line, text))
}

func (r *courseReader) addMistake(nearest, format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	r.mistakes = append(r.mistakes, proofread.Mistake{File: r.file, Line: r.at, Text: text, Nearest: nearest})
}

func (r *courseReader) ids() (all []string) {
	for _, sc := range r.among {
		all = append(all, sc.ID)
	}
	return all
}

// neededVersion returns the first version of the format that allows a line, or 0 if no version does.
func neededVersion(l line) int {
	if l.key == "lesson" && strings.Contains(strings.ToLower(plainOptions(l.value)), " set=") {
		return planVersion
	}
	if l.key == "lesson" && strings.Contains(l.value, "=") {
		return talkVersion
	}
	return max(0, slices.IndexFunc(keysByVersion, func(keys []string) bool { return slices.Contains(keys, l.key) }))
}

func (r *courseReader) line(l line) {
	key, value := l.key, l.value
	if needed := neededVersion(l); needed > r.version {
		r.addMistake("", "this line needs \"version %d\"", needed)
		r.lines[key] = r.at
		return
	}
	keys := slices.Concat(keysByVersion[:r.version+1]...)
	want := prose.Or(keys)
	if !slices.Contains(keys, key) {
		meant := proofread.Nearest(key, keys)
		if slices.ContainsFunc(r.among, func(sc *scenes.Scene) bool { return sc.ID == key }) {
			r.addMistake("lesson "+key, "unknown key %q: want %s", key, want)
			r.lines["lesson"] = r.at
			return
		}
		r.addMistake(meant, "unknown key %q: want %s", key, want)
		if meant == "" {
			return
		}
		key = meant
	}
	if key == "title" && r.isPartTitle(l) && !strings.ContainsFunc(value, unicode.IsControl) {
		r.partTitle(value)
		return
	}
	// Accept a colon after the key, as in "title: The outage".
	if strings.HasPrefix(l.raw, ":") && key != "caption" && key != "note" {
		value = strings.TrimLeft(value, ": ")
	}
	before := r.lines[key]
	r.lines[key] = r.at
	switch {
	case key == "text" && !strings.ContainsFunc(value, unicode.IsControl):
		r.text(l.raw)
	case value == "":
		r.addMistake("", "%q has no value", key)
	case strings.ContainsFunc(value, unicode.IsControl):
		r.addMistake("", "%q has a control character", key)
	case key == "lesson":
		r.lesson(value)
	case key == "card":
		r.begin(Part{Card: value})
	case key == "logs":
		r.logs(value)
	case key == "caption" || key == "note":
		r.captionOrNote(key, value)
	case key == "image":
		r.image(value)
	case key == "ask":
		r.ask(value)
	case key == "chapter":
		r.chapter(value)
	case key == "minutes":
		r.minutes(value)
	case before > 0:
		r.addMistake("", "%s stands in line %d already: want it once", key, before)
	case key == "title":
		r.course.Title = value
	case key == "intro":
		r.course.Intro = value
	}
}
