package material

import (
	"bytes"
	"cmp"
	_ "embed"
	"fmt"
	"html/template"
	"slices"
	"strings"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/scenes"
)

//go:embed list.html
var listTemplate string

// Entry is a scene on the front page.
type Entry struct {
	*scenes.Scene
	inCourse bool
	// Variant is the id of the variant that the entry's link opens. It is empty for the default variant.
	Variant string
	// Pictured is true if the front page shows the entry with a picture of the stop that best represents the scene.
	Pictured bool
}

// Counts reports whether the scene counts towards the learner's progress on the front page.
func (e Entry) Counts() bool { return e.inCourse && e.InCourse() }

// Length returns the text that says how long the scene takes.
func (e Entry) Length() string {
	switch {
	case e.Challenge != nil:
		return "challenge · " + trace.Counted(len(e.Challenge.Hints), "hint")
	case e.Sandbox:
		return "as long as you like"
	case e.Kind == scenes.Recorded:
		return fmt.Sprintf("%s · about %d min · from real logs", trace.Counted(e.PathLength(), "stop"), e.Minutes())
	}
	return fmt.Sprintf("%s · about %d min", trace.Counted(e.PathLength(), "stop"), e.Minutes())
}

// Sentence returns the text for the entry's card, which is the question that the lesson answers. Without a question, it
// returns as many whole sentences of the story as fit, and at least one.
func (e Entry) Sentence() string {
	if e.Question != "" {
		return e.Question
	}
	const fits = 150
	text := ""
	for sentence := range strings.SplitAfterSeq(e.Story, ". ") {
		if text != "" && len(text)+len(sentence) > fits {
			break
		}
		text += sentence
	}
	return strings.TrimSpace(text)
}

// group is a titled list of scenes on the front page.
type group struct {
	Title   string
	Entries []Entry
}

// chapter is one chapter of the core path, as the front page lists it.
type chapter struct {
	Title, Intro     string
	Entries, Further []Entry
}

func chaptersOf(catalogue []*scenes.Scene) (all []chapter, ids []string) {
	for _, c := range scenes.CoreChapters() {
		entries := inOrder(catalogue, c.Scenes, true)
		for i, e := range entries {
			entries[i] = Entry{Scene: e.AsTaught(), inCourse: true, Variant: e.Opens, Pictured: e.Challenge == nil}
		}
		all = append(all,
			chapter{Title: c.Title, Intro: c.Intro, Entries: entries, Further: inOrder(catalogue, c.Further, false)})
		ids = slices.Concat(ids, c.Scenes, c.Further)
	}
	return all, ids
}

// List returns the front page's list of scenes as HTML. The user's own scenes come first, then the chapters of the
// built-in course, then the rest of the catalogue grouped by system. The learner's progress is counted over the user's
// scenes and those chapters. If chosen is not nil, that course replaces the chapters, and only its lessons count.
func List(own, catalogue []*scenes.Scene, chosen *scenes.Course) ([]byte, error) {
	var page struct {
		Own, Unlisted []Entry
		Chapters      []chapter
		Earlier       [][]string
		Course        *scenes.Course
		Chosen        group
		Others        []group
	}
	var listed []string
	if chosen != nil {
		listed = chosen.Lessons
		page.Course = chosen
		page.Chosen = group{cmp.Or(chosen.Title, "The course"), inOrder(slices.Concat(own, catalogue), listed, true)}
	} else {
		page.Chapters, listed = chaptersOf(catalogue)
		page.Earlier = scenes.EarlierCorePaths()
	}
	// None of the chosen course's lessons can be read yet, so list the default course.
	if len(page.Chosen.Entries) == 0 && chosen != nil && !chosen.Talk {
		return List(own, catalogue, nil)
	}
	for _, sc := range own {
		if !slices.Contains(listed, sc.ID) {
			page.Own = append(page.Own, Entry{Scene: sc, inCourse: chosen == nil})
		}
	}
	for _, sc := range catalogue {
		if sc.Unlisted {
			page.Unlisted = append(page.Unlisted, Entry{Scene: sc})
		}
		if sc.Unlisted || slices.Contains(listed, sc.ID) {
			continue
		}
		system, err := engine.FindSystem(sc.System)
		if err != nil {
			return nil, err
		}
		title := system.Title
		i := slices.IndexFunc(page.Others, func(g group) bool { return g.Title == title })
		if i < 0 {
			i, page.Others = len(page.Others), append(page.Others, group{Title: title})
		}
		page.Others[i].Entries = append(page.Others[i].Entries, Entry{Scene: sc})
	}
	var out bytes.Buffer
	err := template.Must(template.New("list").Parse(listTemplate)).Execute(&out, page)
	return out.Bytes(), err
}

// inOrder returns the scenes of a catalogue that have these ids, in the order of the ids.
func inOrder(catalogue []*scenes.Scene, ids []string, inCourse bool) (entries []Entry) {
	for _, id := range ids {
		if i := slices.IndexFunc(catalogue, func(sc *scenes.Scene) bool { return sc.ID == id }); i >= 0 {
			entries = append(entries, Entry{Scene: catalogue[i], inCourse: inCourse})
		}
	}
	return entries
}
