package course

import (
	"fmt"
	"slices"

	"tabletop/scenes"
	"tabletop/scenes/drill"
	"tabletop/wasm/internal/protocol"
)

// Stored is what the browser keeps of a learner, in the form of a result link. Package class reads whole links, but
// with its checks of them and its tables it would make the page's first download larger.
type Stored struct {
	Done    []string       `json:"done"`
	Guesses []Guess        `json:"guesses"`
	Drills  []drill.Answer `json:"drills"`
}

// Guess is the option, from 0, that a learner chose at a stop before they first saw its answer.
type Guess struct {
	Scene  string `json:"scene"`
	Stop   int    `json:"stop"`
	Option int    `json:"option"`
}

// Finder returns the scene that has an id.
type Finder func(id string) (*scenes.Scene, error)

// mostFurther is how many lessons beyond the course are suggested.
const mostFurther = 3

// Results grades what a learner's link holds.
func (c Course) Results(r Stored, find Finder) protocol.CourseResults {
	out := protocol.CourseResults{
		Right:   []protocol.Graded{},
		Revisit: []protocol.Graded{},
		Left:    entries{},
		Further: c.further(r.Done),
	}
	for _, e := range c.lessons {
		if !e.InCourse { // a sandbox is never done
			continue
		}
		score := &out.Lessons
		if e.Challenge {
			score = &out.Challenges
		}
		score.Of++
		if slices.Contains(r.Done, e.ID) {
			score.Got++
		} else {
			out.Left = append(out.Left, e)
		}
	}
	for _, e := range slices.Concat(c.lessons, c.others) {
		for _, graded := range gradeGuesses(e, r.Guesses, find) {
			add(&out, &out.Guesses, graded, graded.Mistake == "")
		}
	}
	for _, answer := range r.Drills {
		result, err := drill.Grade(answer)
		if err != nil {
			continue
		}
		name := "drill"
		if answer.Set == drill.Lessons {
			name = "Kudu drill"
		}
		graded := protocol.Graded{
			Scene:    answer.Incident().Lesson(),
			Question: fmt.Sprintf("What was the cause in %s %d?", name, answer.Seed),
			Answer:   result.Truth,
		}
		if sc, err := find(graded.Scene); err == nil {
			graded.Title = sc.Title
		}
		add(&out, &out.Drills, graded, result.Right())
	}
	return out
}

func add(out *protocol.CourseResults, score *protocol.Score, graded protocol.Graded, right bool) {
	score.Of++
	if right {
		score.Got++
		out.Right = append(out.Right, graded)
	} else {
		out.Revisit = append(out.Revisit, graded)
	}
}

// gradeGuesses grades the first guess at each question of a lesson. As in the table of a class, only a question that
// the lesson's own simulated run decides counts.
func gradeGuesses(e protocol.CatalogueEntry, guesses []Guess, find Finder) (all []protocol.Graded) {
	guesses = slices.DeleteFunc(slices.Clone(guesses), func(g Guess) bool { return g.Scene != e.ID })
	if len(guesses) == 0 || e.Kind == scenes.Recorded {
		return nil
	}
	sc, err := find(e.ID)
	if err != nil {
		return nil
	}
	run, err := sc.Run(scenes.Options{})
	if err != nil {
		return nil
	}
	for i, stop := range run.Stops {
		q := stop.Question
		if q == nil || q.Answer < 0 {
			continue
		}
		answers := func(g Guess) bool { return g.Stop == i+1 && 0 <= g.Option && g.Option < len(q.Options) }
		first := slices.IndexFunc(guesses, answers)
		if first < 0 {
			continue
		}
		graded := protocol.Graded{Scene: e.ID, Title: e.Title, Stop: i + 1, Question: q.Text, Answer: q.Options[q.Answer]}
		if option := guesses[first].Option; option != q.Answer {
			graded.Mistake = q.Options[option]
		}
		all = append(all, graded)
	}
	return all
}

// further returns the first lesson that is not done of each chapter beyond the course.
func (c Course) further(done []string) entries {
	all := entries{}
	for _, e := range c.others {
		newChapter := len(all) == 0 || all[len(all)-1].Chapter != e.Chapter
		if newChapter && len(all) < mostFurther && !slices.Contains(done, e.ID) {
			all = append(all, e)
		}
	}
	return all
}
