package class

import (
	"encoding/base64"
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/teaching/archive"
	"tabletop/scenes"
)

const (
	yes       = "  option process A crashed : Yes\n"
	no        = "  option otherwise : No\n"
	asking    = "stop ready A\n  caption A leads.\n  ask within 1s : Does A crash?\n  because It is told to.\n" + yes + no
	extraStop = "stop process A running\n  caption A runs.\n"
	ownLesson = `-- scene --
id own
title Own
system kudu
source no ticket
-- cluster --
masters A B C
clients client
-- variants --
default clean linearizable A leads, and crashes.
-- script --
lead A
` + asking + "crash A\nwait 2s\n"
)

func edited(t *testing.T, oldAndNew ...string) *scenes.Scene {
	sc, err := scenes.Parse("own.scene", []byte(strings.NewReplacer(oldAndNew...).Replace(ownLesson)))
	require.NoError(t, err)
	return sc
}

// choose guesses the same option at each question, and returns the guesses as the page stores them.
func choose(sc *scenes.Scene, option int) (all []Choice) {
	for _, q := range questionsOf(sc) {
		guess := Guess{Scene: sc.ID, Stop: q.stop, Option: option}
		all = append(all, Choice{Guess: guess, QuestionID: q.id, OptionID: q.OptionID(option)})
	}
	return all
}

func rowOf(t *testing.T, sc *scenes.Scene, guesses []Choice) Learner {
	text, err := json.Marshal(identifiedResult{Guesses: guesses})
	require.NoError(t, err)
	table := New([]*scenes.Scene{sc})
	require.NoError(t, table.Read("", strings.NewReader("#result=1."+base64.RawURLEncoding.EncodeToString(text))))
	return table.Report().Learners[0]
}

func TestAGradeSurvivesAnEditThatKeepsTheQuestion(t *testing.T) {
	for name, edit := range map[string][]string{
		"none":            nil,
		"options swapped": {yes + no, no + yes},
		"stop inserted":   {asking, extraStop + asking},
		"other words":     {"A leads.", "A is the leader.", "It is told to.", "The script says so."},
	} {
		for option, want := range []string{"1 of 1", "0 of 1"} {
			l := rowOf(t, edited(t, edit...), choose(edited(t), option))
			assert.Equal(t, want, share(l.Right, l.Guesses), name)
			assert.Empty(t, l.Notes, name)
		}
	}
}

func TestAGuessAtAChangedQuestionIsReportedAndNotGraded(t *testing.T) {
	for name, edit := range map[string][]string{
		"its text":   {"Does A crash?", "Does A survive?"},
		"an option":  {": No", ": Never"},
		"its answer": {"crash A", "crash B"},
		"removed":    {asking, extraStop},
	} {
		l := rowOf(t, edited(t, edit...), choose(edited(t), 0))
		assert.Zero(t, l.Guesses, name)
		assert.Equal(t, []string{"“Own” has changed since it was answered: 1 question not graded"}, l.Notes, name)
	}
}

func TestAQuestionThatIsAskedTwiceCountsTwice(t *testing.T) {
	sc := edited(t, asking, asking+asking)
	assert.Equal(t, 2, rowOf(t, sc, choose(sc, 0)).Right)
}

func TestAnOlderLinkToAnOwnLessonGetsANote(t *testing.T) {
	older := []Choice{{Guess: Guess{Scene: "own", Stop: 1, Option: 0}}}
	l := rowOf(t, edited(t), older)
	assert.Equal(t, 1, l.Right)
	assert.Contains(t, l.Notes[0], "older release")

	l = rowOf(t, edited(t, asking, extraStop+asking), older)
	assert.Zero(t, l.Guesses)
	assert.Contains(t, l.Notes[0], "has changed")
}

func TestAnOlderLinkKeepsItsGradeWhenABuiltInLessonChanges(t *testing.T) {
	sc, err := scenes.Find("kudu-3266")
	require.NoError(t, err)
	grader := NewGrader(sc.ID, sc)
	grader.asked = questionsOf(edited(t))
	grades := grader.Grade([]Choice{{Guess: Guess{Scene: sc.ID, Stop: 7, Option: 0}}})
	require.Len(t, grades.Graded, 1)
	assert.True(t, grades.Graded[0].Right())
	assert.Zero(t, grades.Changed)
}

func TestAnOlderLinkDoesNotCountTheNamedStopsOfAnOwnLesson(t *testing.T) {
	sc := edited(t, asking, extraStop+"named-stop again ready A\ncaption Again.\n"+asking)
	grades := NewGrader("own", sc).Grade([]Choice{{Guess: Guess{Scene: "own", Stop: 2, Option: 0}}})
	require.Len(t, grades.Graded, 1)
	assert.Equal(t, 3, grades.Graded[0].Stop)
}

func TestAGuessInARetiredLessonIsGradedFromTheArchive(t *testing.T) {
	guesses := choose(archive.Lesson("raft-election", 3), 0)
	grades := NewGrader("raft-election", nil).Grade(guesses)
	require.Len(t, grades.Graded, 3)
	assert.Equal(t, []bool{true, false, true}, []bool{grades.Graded[0].Right(), grades.Graded[1].Right(), grades.Graded[2].Right()})
	assert.Nil(t, NewGrader("never-was", nil))
}

// Stored result links contain these ids.
func TestIDsNeverChange(t *testing.T) {
	choice := choose(edited(t), 0)[0]
	assert.Equal(t, "q1-7add6864", choice.QuestionID)
	assert.Equal(t, "927580bf", choice.OptionID)
}
