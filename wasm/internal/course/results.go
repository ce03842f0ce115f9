package course

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/scenes"
	"tabletop/scenes/class"
	"tabletop/scenes/drill"
	"tabletop/wasm/internal/protocol"
)

// Finder returns the scene that has an id.
type Finder func(id string) (*scenes.Scene, error)

// mostFurther is how many lessons beyond the course are suggested.
const mostFurther = 3

// Results grades what a learner's link holds.
func (c Course) Results(r class.Result, find Finder) protocol.CourseResults {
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
	for _, q := range c.questions(r.Guesses, find) {
		graded := protocol.Graded{
			Scene:    q.Scene,
			Title:    q.Title,
			Stop:     q.Stop,
			Question: q.Text,
			Answer:   q.Answer,
			Mistake:  q.Mistake,
		}
		add(&out, &out.Guesses, graded, q.Wrong == 0)
	}
	for _, answer := range r.Drills {
		result, err := drill.Grade(answer)
		if err != nil {
			continue
		}
		graded := protocol.Graded{
			Scene:    cmp.Or(drill.Of(answer.Seed).Lesson(), drill.ID),
			Question: fmt.Sprintf("What was the cause in drill %d?", answer.Seed),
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

// questions grades guesses as a class of one, so that learner and trainer see the same. They come in the course's order.
func (c Course) questions(guesses []class.Guess, find Finder) []class.Question {
	var asked []*scenes.Scene
	for _, g := range guesses {
		if sc, err := find(g.Scene); err == nil {
			asked = append(asked, sc)
		}
	}
	table := class.New(asked)
	_ = table.Read("", strings.NewReader(class.Result{Guesses: guesses}.Fragment())) // only a reader can fail it
	all := table.Report().Questions
	order := slices.Concat(c.lessons, c.others)
	slices.SortFunc(all, func(a, b class.Question) int {
		return cmp.Or(indexOf(order, a.Scene)-indexOf(order, b.Scene), a.Stop-b.Stop)
	})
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
