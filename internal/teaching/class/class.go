package class

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/scenes"
	"tabletop/scenes/chapter"
	"tabletop/scenes/drill"
)

// Report summarizes the results of a class of learners.
type Report struct {
	Learners []Learner `json:"learners"` // in the order of their first links
	// Questions has the questions that somebody answered, ordered by falling share of wrong guesses.
	Questions []Question `json:"questions"`
	Refused   []Refusal  `json:"refused"`
	// Repeated counts the links that were ignored because they equal an earlier link.
	Repeated int `json:"repeated"`
	// Replaced counts the links that were ignored because another link of the same learner continues them.
	Replaced int    `json:"replaced"`
	Trust    string `json:"trust"`
}

// Learner is a row of the table.
type Learner struct {
	Name    string   `json:"name"`
	Lessons []string `json:"lessons"` // the ids of the finished lessons, in the order of the course
	// Furthest is the title of the last lesson in Class.Path that the learner has finished. If there is none, it is
	// that of the last finished lesson in the catalogue.
	Furthest string   `json:"furthest"`
	Guesses  int      `json:"guesses"`
	Right    int      `json:"right"`
	Solved   []string `json:"solved"` // the challenges whose solutions were verified by a new run
	Drills   int      `json:"drills"`
	Named    int      `json:"drills_right"` // how many drills had the right cause and the right node
	// Notes explain which of the results in the learner's link do not count, and why. They also say if another row has the
	// same name.
	Notes []string `json:"notes"`

	grades   map[questionKey]Grade
	progress progress
	browser  string // as in identifiedResult
	source   string // where the link was found, such as "line 3 of chat.txt"
	position int    // the row's place in the table
	label    string // the name, followed by the source if the name alone does not identify the row
}

// Question is how a class did at a question.
type Question struct {
	Scene   string `json:"scene"`
	Title   string `json:"title"`
	Stop    int    `json:"stop"` // 0 if the lesson does not ask it at a stop that has a number
	Text    string `json:"text"`
	Answer  string `json:"answer"`
	Guesses int    `json:"guesses"`
	Wrong   int    `json:"wrong"`
	Mistake string `json:"mistake"` // the commonest wrong guess, empty for none
	// MissedBy has the names of the learners who guessed wrong. A name that is empty or shared is followed by the line of
	// its link.
	MissedBy []string `json:"missed_by"`

	id    string
	order int // as in Grade
	place int // the position of the question's lesson in the course
	asked *scenes.Question
	votes []int
}

// Refusal is a link that could not be read, and so does not count.
type Refusal struct {
	File string `json:"file"`
	Line int    `json:"line"`
	Why  string `json:"why"`
}

func (r Refusal) String() string { return fmt.Sprintf("%s:%d: %s", r.File, r.Line, r.Why) }

const trust = "Solutions of challenges were run again, and drills graded again. Names, lessons done, " +
	"and which guesses and answers came first are self-reported."

// Class collects the result links of a group of learners.
type Class struct {
	// Progress, if it is not nil, is called after each line.
	Progress func()
	// Path is the lessons in the order in which the class takes them. New sets it to the core path.
	Path []string

	scenes   []*scenes.Scene
	graders  map[string]*Grader // by scene id
	verified map[string]error
	seen     map[string]bool
	roster   roster
	report   Report
}

type questionKey struct{ scene, id string }

// New returns an empty class for the scenes of a course. Of several scenes with one id, the first counts.
func New(all []*scenes.Scene) *Class {
	c := &Class{
		Path:     chapter.CorePath(),
		graders:  map[string]*Grader{},
		verified: map[string]error{},
		seen:     map[string]bool{},
		roster:   roster{rows: map[sender][]Learner{}},
		report:   Report{Refused: []Refusal{}, Trust: trust},
	}
	for _, sc := range all {
		if c.find(sc.ID) == nil {
			c.scenes = append(c.scenes, sc)
		}
	}
	ids := chapter.IDs()
	place := func(sc *scenes.Scene) int { return slices.Index(ids, cmp.Or(chapter.Successor(sc.ID), sc.ID)) }
	sorting.SortStableFunc(c.scenes, func(a, b *scenes.Scene) int { return place(a) - place(b) })
	return c
}

// Read adds the result links in a text, and ignores the text around them. It returns only the reader's errors: a bad
// link becomes a Refusal in the report.
func (c *Class) Read(name string, text io.Reader) error {
	lines := bufio.NewReaderSize(text, 2*mostLinkBytes)
	var paragraph []string // A link may go on in the next line, but not after an empty one.
	for number, more := 1, true; more; number++ {
		part, err := lines.ReadSlice('\n')
		line, long := unquoted(string(part)), errors.Is(err, bufio.ErrBufferFull)
		for errors.Is(err, bufio.ErrBufferFull) {
			_, err = lines.ReadSlice('\n')
		}
		more = err == nil
		if !more && err != io.EOF {
			return err
		}
		if long {
			line = ""
		}
		if paragraph = append(paragraph, line); line == "" || !more {
			c.readParagraph(name, number+1-len(paragraph), paragraph)
			paragraph = nil
		}
		if long {
			why := fmt.Sprintf("the line is longer than %d kB", 2*mostLinkBytes>>10)
			c.report.Refused = append(c.report.Refused, Refusal{name, number, why})
		}
	}
	return nil
}

func (c *Class) readParagraph(file string, firstLine int, lines []string) {
	for i, links := range linksIn(lines) {
		for _, link := range links {
			c.readLink(file, firstLine+i, link)
		}
		if c.Progress != nil {
			c.Progress()
		}
	}
}

func (c *Class) readLink(file string, line int, link string) {
	source := fmt.Sprintf("line %d", line)
	if file != "" {
		source += " of " + filepath.Base(file)
	}
	switch r, err := decode(link); {
	case err != nil:
		c.report.Refused = append(c.report.Refused, Refusal{file, line, err.Error()})
	case c.seen[link]:
		c.report.Repeated++
	default:
		c.seen[link] = true
		c.roster.add(c.grade(r, source))
	}
}

func (c *Class) grade(r identifiedResult, source string) Learner {
	l := Learner{Name: r.Name, Lessons: []string{}, Solved: []string{}, Notes: []string{}, grades: map[questionKey]Grade{}, source: source}
	c.addLessons(&l, r.Result)
	c.addGuesses(&l, r.Guesses)
	c.addSolutions(&l, r.Result)
	addDrills(&l, r.Drills)
	l.progress, l.browser = progressOf(r, l.Solved), r.Browser
	return l
}

func (c *Class) find(id string) *scenes.Scene {
	if i := slices.IndexFunc(c.scenes, func(sc *scenes.Scene) bool { return sc.ID == id }); i >= 0 {
		return c.scenes[i]
	}
	return nil
}

// place returns a lesson's sort position. The lessons in Path come first, and a retired one stands with its successor.
func (c *Class) place(id string) int {
	if c.find(id) == nil {
		id = chapter.Successor(id)
	}
	if i := slices.Index(c.Path, id); i >= 0 {
		return i
	}
	return len(c.Path) + slices.Index(c.scenes, c.find(id))
}

func (c *Class) addLessons(l *Learner, r Result) {
	done := slices.Clone(r.Done)
	for i, id := range done {
		if c.find(id) == nil {
			done[i] = chapter.Successor(id)
		}
	}
	for _, sc := range c.scenes {
		if slices.Contains(done, sc.ID) && !sc.Sandbox {
			l.Lessons, l.Furthest = append(l.Lessons, sc.ID), sc.Title
		}
	}
	path := c.Path
	// Count the drills as the end of the standard course. They are taken after it, and earlier releases included them.
	if slices.Equal(path, chapter.CorePath()) {
		path = slices.Concat(path, []string{"drill", "drill-kudu"})
	}
	for _, id := range path {
		if slices.Contains(l.Lessons, id) {
			l.Furthest = c.find(id).Title
		}
	}
	if slices.Contains(done, "") {
		l.Notes = append(l.Notes, "lessons that this course does not have are left out")
	}
}

func (c *Class) addGuesses(l *Learner, guesses []Choice) {
	byLesson, unknown := ByLesson(guesses), 0
	for _, id := range sorting.Sorted(maps.Keys(byLesson)) {
		if c.graders[id] == nil {
			c.graders[id] = NewGrader(id, c.find(id))
		}
		if c.graders[id] == nil {
			unknown += len(byLesson[id])
			continue
		}
		sc, grades := c.graders[id].Lesson, c.graders[id].Grade(byLesson[id])
		for _, grade := range grades.Graded {
			l.Guesses++
			if grade.Right() {
				l.Right++
			}
			l.grades[questionKey{scene: sc.ID, id: grade.QuestionID}] = grade
		}
		if grades.Changed > 0 {
			l.Notes = append(l.Notes, fmt.Sprintf("“%s” has changed since it was answered: %s not graded",
				sc.Title, trace.Counted(grades.Changed, "question")))
		}
		if grades.Unverified {
			l.Notes = append(l.Notes, fmt.Sprintf(
				"“%s” was answered in an older release: the grade holds only if its questions were not edited since", sc.Title))
		}
	}
	if unknown > 0 {
		l.Notes = append(l.Notes, "in lessons that this course does not have: "+trace.Counted(unknown, "question")+" not graded")
	}
}

func (c *Class) addSolutions(l *Learner, r Result) {
	budget := mostSteps
	for _, sc := range c.scenes {
		i := slices.IndexFunc(r.Solutions, func(s Solution) bool { return s.Scene == sc.ID })
		switch {
		case sc.Challenge == nil:
		case i >= 0:
			key := fmt.Sprintf("%#v", r.Solutions[i])
			err, known := c.verified[key]
			if !known {
				err = verify(sc, r.Solutions[i], &budget)
				if budget >= 0 {
					c.verified[key] = err
				}
			}
			if err == nil {
				l.Solved = append(l.Solved, sc.ID)
			} else {
				l.Notes = append(l.Notes, fmt.Sprintf("the solution of “%s” does not count: %s", sc.Title, err))
			}
		case slices.Contains(r.Done, sc.ID): // Earlier releases did not store solutions.
			l.Notes = append(l.Notes, fmt.Sprintf("“%s” is said to be solved, without a solution", sc.Title))
		}
	}
}

// addDrills grades the learner's first answer to each drill. It ignores an answer that the drill does not offer.
func addDrills(l *Learner, answers []drill.Answer) {
	var graded []drill.Answer
	for _, a := range answers {
		result, err := drill.Grade(a)
		sameDrill := func(b drill.Answer) bool { return b.Set == a.Set && b.Seed == a.Seed }
		if err != nil || slices.ContainsFunc(graded, sameDrill) {
			continue
		}
		graded = append(graded, a)
		l.Drills++
		if result.Right() {
			l.Named++
		}
	}
}

// Report returns the results of the links that have been read so far.
func (c *Class) Report() Report {
	r := c.report
	r.Learners = c.roster.learners()
	r.Replaced = c.roster.links - len(r.Learners)
	r.Questions = c.tally(r.Learners)
	return r
}
