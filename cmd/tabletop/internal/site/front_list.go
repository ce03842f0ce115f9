package site

import (
	_ "embed"
	"fmt"
	"html/template"
	"regexp"
	"slices"
	"strings"

	"tabletop/cmd/tabletop/internal/material"
	"tabletop/engine"
	"tabletop/internal/teaching/archive"
	"tabletop/internal/teaching/course"
	"tabletop/scenes"
	"tabletop/scenes/chapter"
)

//go:embed front_list.html
var listTemplate string

// Entry is a scene on the front page.
type Entry struct {
	*scenes.Scene
	inCourse bool
}

// EarlierStops returns the table with which the page converts the lesson's stop in version 1 of a learner's progress.
func (e Entry) EarlierStops() string {
	return strings.Trim(fmt.Sprint(archive.ProgressNumbers(e.Scene)), "[]")
}

// Counts reports whether the scene counts towards the learner's progress on the front page.
func (e Entry) Counts() bool { return e.inCourse && e.InCourse() }

// Link returns the address that opens the scene in the player.
func (e Entry) Link() string { return material.PlayerLink(e.Scene) }

// aboutRaft matches the source of a scene that follows a paper on Raft, or its author's dissertation.
var aboutRaft = regexp.MustCompile(`\b(Raft|Ongaro)\b`)

// Topic returns the name of the scene's system, or "Raft" if the system only serves to show Raft.
func (e Entry) Topic() (string, error) {
	if aboutRaft.MatchString(e.Source) {
		return "Raft", nil
	}
	system, err := engine.FindSystem(e.System)
	return system.Title, err
}

// HasPicture reports whether the scene has a decisive stop, which the simulator draws beside its title.
func (e Entry) HasPicture() bool { return !e.Sandbox && !e.IsDrill() && e.Kind != scenes.Recorded }

// Ticket returns the scene's source if that is the id of a ticket, and otherwise "".
func (e Entry) Ticket() string {
	if e.Heading() == e.Title {
		return ""
	}
	return e.Source
}

// Length returns the text that says how long the scene takes, or "" if it has no end.
func (e Entry) Length() string {
	if !e.InCourse() {
		return ""
	}
	return fmt.Sprintf("%d min", e.AsTaught().Minutes())
}

// Sentence returns the entry's tooltip, which is the question that the lesson answers. Without a question, it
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

// Part is a part of a trainer's course on the front page. The Entry has a scene only if the part is a lesson.
type Part struct {
	Entry
	Heading, Link string
	Minutes       int
}

// group is a titled list of scenes on the front page.
type group struct {
	Title, Intro     string
	Entries, Further []Entry
}

// chosenChapter is a chapter of a trainer's course.
type chosenChapter struct {
	Title   string
	Minutes int
	Parts   []Part
}

// otherName is a ticket's name or the id of a retired lesson.
type otherName struct {
	Name      string
	Opens     Entry
	Successor string // the lesson that takes over a learner's progress
	IsTicket  bool
}

// List is the list of all scenes that a site offers.
type List struct {
	Own, Unlisted []Entry
	Chapters      []group
	Earlier       [][]string
	Course        *course.Course
	Chosen        []chosenChapter
	Others        []group
	Tickets       []group
	OtherNames    []otherName
}

// newList puts the user's own scenes first, and then the chapters of the catalogue. The learner's progress is counted
// over the user's scenes and the core path. If chosen is not nil, that course comes first instead, and only its lessons
// count.
func newList(own, catalogue []*scenes.Scene, chosen *course.Course) List {
	page := List{Course: chosen}
	all := slices.Concat(own, catalogue)
	if chosen != nil {
		all = slices.Concat(chosen.Archived, all)
		page.Chosen = chaptersOf(chosen, all)
	} else {
		page.Earlier, page.Tickets = archive.CorePaths(), ticketsOf(catalogue)
	}
	// None of the chosen course's lessons can be read yet, so list the default course.
	if len(page.Chosen) == 0 && chosen != nil {
		return newList(own, catalogue, nil)
	}
	isChosen := func(e Entry) bool {
		return chosen != nil && slices.ContainsFunc(chosen.Parts, func(p course.Part) bool { return p.Lesson == e.ID })
	}
	for _, sc := range own {
		if e := (Entry{Scene: sc, inCourse: chosen == nil}); !isChosen(e) {
			page.Own = append(page.Own, e)
		}
	}
	for _, c := range chapter.Chapters() {
		core, further := inOrder(catalogue, c.Core, chosen == nil), inOrder(catalogue, c.Further, false)
		page.Unlisted = append(page.Unlisted, slices.DeleteFunc(inOrder(catalogue, c.Unlisted, false), isChosen)...)
		if chosen == nil && core != nil {
			page.Chapters = append(page.Chapters, group{Title: c.Title, Intro: c.Intro, Entries: core, Further: further})
		} else if rest := slices.DeleteFunc(append(core, further...), isChosen); len(rest) > 0 {
			page.Others = append(page.Others, group{Title: c.Title, Entries: rest})
		}
	}
	for _, name := range chapter.OtherNames() {
		if opens := inOrder(all, []string{name, chapter.Opens(name)}, false); len(opens) > 0 && opens[0].ID != name {
			page.OtherNames = append(page.OtherNames,
				otherName{Name: name, Opens: opens[0], Successor: chapter.Successor(name), IsTicket: chapter.IsTicket(name)})
		}
	}
	return page
}

// chaptersOf returns the parts of a course, without the lessons that are not among the given scenes.
func chaptersOf(c *course.Course, among []*scenes.Scene) (all []chosenChapter) {
	var counted []string
	for _, planned := range c.Chapters() {
		listed := chosenChapter{Title: planned.Title, Minutes: planned.Minutes()}
		for i, p := range planned.Parts {
			part := Part{Heading: p.Heading(), Link: fmt.Sprint("#part=", planned.First+i), Minutes: p.Minutes}
			if p.Lesson != "" {
				found := inOrder(among, []string{p.Lesson}, !slices.Contains(counted, p.Lesson))
				if found == nil {
					continue
				}
				part.Entry = found[0]
				// A link that names the lesson shows its pictures while the simulator loads.
				if isPlain := p.Stops == nil && p.Settings == nil && part.inCourse && part.InCourse(); isPlain {
					part.Link = part.Entry.Link()
				}
				counted = append(counted, p.Lesson)
			}
			listed.Parts = append(listed.Parts, part)
		}
		if listed.Parts != nil {
			all = append(all, listed)
		}
	}
	return all
}

// ticketsOf groups the lessons and challenges by ticket, for each ticket that has several. It includes the
// unlisted ones.
func ticketsOf(catalogue []*scenes.Scene) (tickets []group) {
	for _, sc := range catalogue {
		e := Entry{Scene: sc}
		if e.Ticket() == "" {
			continue
		}
		tickets = withEntry(tickets, e.Ticket(), e)
	}
	return slices.DeleteFunc(tickets, func(g group) bool { return len(g.Entries) < 2 })
}

// withEntry adds an entry to the group with a title, which it appends if there is none.
func withEntry(groups []group, title string, e Entry) []group {
	i := slices.IndexFunc(groups, func(g group) bool { return g.Title == title })
	if i < 0 {
		i, groups = len(groups), append(groups, group{Title: title})
	}
	groups[i].Entries = append(groups[i].Entries, e)
	return groups
}

// Scenes returns the scenes that the list shows.
func (l List) Scenes() (all []*scenes.Scene) {
	var entries []Entry
	for _, c := range l.Chosen {
		for _, p := range c.Parts {
			if p.inCourse {
				entries = append(entries, p.Entry)
			}
		}
	}
	entries = append(entries, l.Own...)
	for _, g := range slices.Concat(l.Chapters, l.Others) {
		entries = slices.Concat(entries, g.Entries, g.Further)
	}
	for _, e := range entries {
		all = append(all, e.Scene)
	}
	return all
}

// HTML returns the list. Article returns the address of a scene's article, or "" if the site has none.
func (l List) HTML(article func(id string) string) (string, error) {
	var out strings.Builder
	list := template.New("list").Funcs(template.FuncMap{"article": article})
	err := template.Must(list.Parse(listTemplate)).Execute(&out, l)
	return out.String(), err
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
