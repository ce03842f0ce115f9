package syllabus

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/internal/teaching/archive"
	"tabletop/internal/teaching/class"
	"tabletop/scenes"
	"tabletop/scenes/drill"
	"tabletop/wasm/internal/protocol"
)

// Stored is the learner's progress as the browser stores it. A result link has the same form.
type Stored struct {
	Done    []string       `json:"done"`
	Guesses []class.Choice `json:"guesses"`
	Drills  []drill.Answer `json:"drills"`
}

// Finder returns the scene that has an id.
type Finder func(id string) (*scenes.Scene, error)

// mostFurther is how many lessons beyond the course are suggested.
const mostFurther = 3

// Results grades a learner's stored progress.
func (c Course) Results(r Stored, find Finder) protocol.CourseResults {
	r.Done = archive.WithSuccessors(r.Done)
	out := protocol.CourseResults{
		Right:   []protocol.Graded{},
		Revisit: []protocol.Graded{},
		Changed: []string{},
		Left:    entries{},
		Further: c.further(r.Done),
		Ideas:   entries{},
	}
	path := archive.PathOf(r.Done)
	for _, e := range c.lessons {
		addedSince := !c.chosen && e.Core > 0 && !slices.Contains(path, e.ID)
		// Skip sandboxes, which cannot be completed and so are not InCourse. Also skip lessons that were added after
		// the edition of the course that the learner took.
		if !e.InCourse || addedSince {
			continue
		}
		score := &out.Lessons
		if e.Challenge {
			score = &out.Challenges
		}
		if e.Idea != "" && !e.Challenge {
			out.Ideas = append(out.Ideas, e)
		}
		score.Of++
		if slices.Contains(r.Done, e.ID) {
			score.Got++
		} else {
			out.Left = append(out.Left, e)
		}
	}
	c.addGuesses(&out, r.Guesses, find)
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

// addGuesses grades the guesses in the course's lessons, and then the guesses in all other lessons, including unlisted
// ones.
func (c Course) addGuesses(out *protocol.CourseResults, guesses []class.Choice, find Finder) {
	byLesson := class.ByLesson(guesses)
	listed := slices.Concat(c.lessons, c.others)
	rank := func(id string) int {
		if i := indexOf(listed, id); i >= 0 {
			return i
		}
		return len(listed)
	}
	inCourseOrder := func(a, b string) int { return cmp.Or(rank(a)-rank(b), cmp.Compare(a, b)) }
	for _, id := range sorting.SortedFunc(maps.Keys(byLesson), inCourseOrder) {
		opened, err := find(id) // For a retired lesson, this is the one that a learner can revisit.
		if err != nil {
			continue
		}
		current := opened
		if opened.ID != id {
			current = nil
		}
		grader := class.NewGrader(id, current)
		if grader == nil {
			continue
		}
		sc, grades := grader.Lesson, grader.Grade(byLesson[id])
		for _, grade := range grades.Graded {
			q := grade.Question
			graded := protocol.Graded{Scene: opened.ID, Title: opened.Title, Question: q.Text, Answer: q.Options[q.Answer]}
			if current != nil {
				graded.Stop = grade.Stop
			}
			if !grade.Right() {
				graded.Mistake = q.Options[grade.Option]
			}
			add(out, &out.Guesses, graded, grade.Right())
		}
		if grades.Changed > 0 {
			out.Changed = append(out.Changed, sc.Title)
		}
	}
}

// further suggests lessons outside the course: from each chapter, the first one that is not done.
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
