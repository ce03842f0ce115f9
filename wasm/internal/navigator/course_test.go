package navigator

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/teaching/archive"
	"tabletop/internal/teaching/class"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
	"tabletop/scenes/chapter"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/syllabus"
)

func TestEachLessonLeadsToTheNextAndTheLastToTheResults(t *testing.T) {
	n := learning(t, "drill-kudu&seed=3")
	chain := func(first string, most int) []string {
		ids := []string{first}
		for next := n.Page.Course.After(first).Next; next != nil && len(ids) < most; next = n.Page.Course.After(next.ID).Next {
			ids = append(ids, next.ID)
		}
		return ids
	}
	assert.Equal(t, chapter.CorePath(), chain("keeping-copies", 100))
	assert.True(t, n.Page.Course.After("cassandra-echo-race").EndsCourse)
	assert.Equal(t, "failover", n.Page.Course.After("soft-state").Next.ID)
	assert.True(t, n.Page.Course.After("keeping-copies").Announced)

	chosen := []string{"keeping-copies", "soft-state"}
	do(t, n, script{Type: "course", List: chosen})
	assert.Equal(t, chosen, chain("keeping-copies", 100))
	assert.False(t, n.Page.Course.After("keeping-copies").Announced, "its last words are about elections")
	follow(t, n, "#scene=soft-state&screen=remember", nil)
	assert.Equal(t, []string{"course-end"}, pressAll(t, n, "next"))
	assert.Equal(t, protocol.Score{Got: 1, Of: 2}, n.Results(`{"done": ["soft-state", "drill"]}`).Lessons)
}

func TestARetiredLessonOpensAndCountsForItsSuccessor(t *testing.T) {
	n := learning(t, "why-replicate")
	assert.Equal(t, "keeping-copies", n.ShortState().Scene)
	assert.Contains(t, n.Place().String(), "scene=keeping-copies")
	assert.Equal(t, chapter.CorePath()[1], n.View().Onward.Next.ID)
	assert.True(t, n.View().Onward.Announced)
	assert.Equal(t, protocol.Score{Got: 1, Of: 16}, n.Results(`{"done": ["why-replicate"]}`).Lessons)
	assert.Equal(t, "cassandra-two-rings", learning(t, "CASSANDRA-17461").ShortState().Scene, "a ticket opens its first lesson")
}

func TestTheHeaderKnowsALessonsPlaceInTheCourse(t *testing.T) {
	first, stale := learning(t, "keeping-copies").View().Onward, learning(t, "kudu-3266").View().Onward
	assert.Equal(t, 1, first.Number)
	assert.Equal(t, stale.Number+1, learning(t, "soft-state").View().Onward.Number, "the challenge between them does not count")
	assert.Equal(t, first.Lessons, learning(t, "cassandra-echo-race").View().Onward.Number)
	assert.Zero(t, learning(t, "etcd-slow-disk").View().Onward.Number)
}

func TestGuessesInARetiredLessonKeepTheirGradesAndLeadToItsSuccessor(t *testing.T) {
	run, err := archive.Lesson("why-replicate", archive.LastVersion).Run(scenes.Options{})
	require.NoError(t, err)
	const stop, right, wrong = 4, 0, 1
	question := run.Stops[stop-1].Question
	n := visit(t, desktop, "#results")
	for _, hasIDs := range []bool{true, false} { // Early releases stored no ids.
		results := func(option int) protocol.CourseResults {
			guess := class.Choice{Guess: class.Guess{Scene: "why-replicate", Stop: stop, Option: option}}
			if hasIDs {
				guess.QuestionID, guess.OptionID = run.QuestionIDs()[stop-1], question.OptionID(option)
			}
			stored, err := json.Marshal(syllabus.Stored{Guesses: []class.Choice{guess}})
			require.NoError(t, err)
			return n.Results(string(stored))
		}
		want := protocol.Graded{Scene: "keeping-copies", Title: learning(t, "keeping-copies").Session().Tree.Scene.Title,
			Question: "What must B and C agree on, so that their copies stay alike?", Answer: "Which write comes last."}
		assert.Equal(t, protocol.Score{Got: 1, Of: 1}, results(right).Guesses)
		assert.Equal(t, []protocol.Graded{want}, results(right).Right)
		want.Mistake = "Nothing: each just makes both writes."
		assert.Equal(t, protocol.Score{Got: 0, Of: 1}, results(wrong).Guesses)
		assert.Equal(t, []protocol.Graded{want}, results(wrong).Revisit)
		assert.Empty(t, results(wrong).Changed)
	}
}

func TestResultsCountTheCourseAndNameWhatToRevisit(t *testing.T) {
	n := visit(t, desktop, "#results")
	got := n.Results(`{"done": ["keeping-copies", "challenge-stale-answer", "first-start", "gone"],
		"guesses": [{"scene": "kudu-3266", "stop": 7, "option": 2}, {"scene": "raft-partition", "stop": 2, "option": 1},
			{"scene": "gone", "stop": 1, "option": 0}],
		"drills": [{"seed": 7, "cause": "crash", "node": "A", "change": "restart"}]}`)
	assert.Equal(t, protocol.Score{Got: 1, Of: 16}, got.Lessons)
	assert.Equal(t, protocol.Score{Got: 1, Of: 1}, got.Challenges)
	assert.Equal(t, protocol.Score{Got: 1, Of: 2}, got.Guesses)
	assert.Equal(t, protocol.Score{Got: 0, Of: 1}, got.Drills)
	require.Len(t, got.Revisit, 2)
	assert.Equal(t, "Yes, if A reads the question first.", got.Revisit[0].Answer)
	assert.Equal(t, "No, it is told nothing.", got.Revisit[0].Mistake)
	assert.Equal(t, "etcd-flaky-link", got.Revisit[1].Scene)
	assert.Equal(t, "raft-partition", got.Right[0].Scene)
	assert.Equal(t, "raft-leader-election", got.Left[0].ID)

	all, err := json.Marshal(class.Result{Done: chapter.CorePath()})
	require.NoError(t, err)
	finished := n.Results(string(all))
	assert.Empty(t, finished.Left)
	assert.Empty(t, finished.Revisit)
	assert.Equal(t, "kudu-3266-test", finished.Further[0].ID)

	assert.Len(t, finished.Ideas, 16)

	for _, path := range archive.CorePaths() {
		earlier, err := json.Marshal(class.Result{Done: path})
		require.NoError(t, err)
		assert.Empty(t, n.Results(string(earlier)).Left, "a finished course stays finished")
	}

	damaged := n.Results(`{"done": ["soft-state"], "guesses": [{"scene": "raft-partition", "stop": 2, "option": "2"}]}`)
	assert.NotEmpty(t, damaged.Problem)
	assert.Equal(t, []protocol.Score{{Got: 1, Of: 16}, {}}, []protocol.Score{damaged.Lessons, damaged.Guesses})
	assert.Equal(t, []string{"front"}, pressAll(t, n, "previous"))
}

func TestALearnerAndTheirTrainerSeeTheSameScore(t *testing.T) {
	testsize.NeedsFull(t)
	var result class.Result
	for _, id := range append(chapter.CorePath(), "failover", "kudu-3266-recorded") {
		for stop := range 12 {
			first := class.Guess{Scene: id, Stop: stop, Option: stop % 4}
			result.Guesses = append(result.Guesses, first, class.Guess{Scene: id, Stop: stop})
		}
	}
	table := class.New(scenes.Catalogue())
	require.NoError(t, table.Read("", strings.NewReader(result.Fragment())))
	row := table.Report().Learners[0]
	require.True(t, 0 < row.Right && row.Right < row.Guesses)

	stored, err := json.Marshal(result)
	require.NoError(t, err)
	got := visit(t, desktop, "#results").Results(string(stored))
	assert.Equal(t, protocol.Score{Got: row.Right, Of: row.Guesses}, got.Guesses)
}

func TestTheCourseOpensALessonWithItsVictim(t *testing.T) {
	n := learning(t, "kudu-1353-stuck-alter")
	assert.Equal(t, "today", n.Page.Course.After("kudu-1353-stuck-alter").Next.Opens)

	follow(t, n, "#scene=create-through-failover&variant=today&at=6", nil)
	assert.Contains(t, n.ShortState().Caption, "already exists")
	assert.True(t, n.Lesson().Original, "so that guesses count")
	do(t, n, next)
	cure := n.ShortState().Cure
	require.NotNil(t, cure)
	assert.Equal(t, []string{"today", "result-cache"}, []string{cure.Original.Variant, cure.Changed.Variant})

	reloaded := visit(t, desktop, n.Place().String())
	assert.Equal(t, placeOf(n), placeOf(reloaded))

	for _, released := range []string{"&cure=today", "&variant=today&cure=today&tried=today"} {
		cure := visit(t, desktop, "#scene=create-through-failover"+released).ShortState().Cure
		require.NotNil(t, cure, released)
		assert.Equal(t, []string{"default", "today"}, []string{cure.Original.Variant, cure.Changed.Variant}, released)
	}

	do(t, n, script{Type: "course", List: []string{"kudu-1353-stuck-alter", "create-through-failover"}})
	assert.Empty(t, n.Page.Course.After("kudu-1353-stuck-alter").Next.Opens, "a trainer's course has the default variant")
}

func TestATurnIsMarkedOnlyAfterAHint(t *testing.T) {
	n := learning(t, "kudu-422-masters&at=1")
	assert.False(t, n.ShortState().Turn.Hinted)
	do(t, n, script{Type: "hint"})
	assert.True(t, n.ShortState().Turn.Hinted)
	do(t, n, next)
	assert.Contains(t, n.Do(script{Type: "hint"}).Error, "not the learner's turn")

	assert.True(t, visit(t, present, "#scene=kudu-422-masters&at=1").ShortState().Turn.Hinted, "a room cannot ask")
}
