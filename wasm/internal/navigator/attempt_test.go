package navigator

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/wasm/internal/lesson"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
)

func TestAnotherMoveThatReachesTheGoalGoesOnWithTheLesson(t *testing.T) {
	n := learning(t, "kudu-3266&at=3")
	atTask := n.View().Progress
	do(t, n, script{Type: "attempt", Text: "split A"})

	require.True(t, n.ShortState().Attempt.Solved)
	assert.Equal(t, screen.Stop, n.ShortState().Screen)
	assert.Contains(t, n.ShortState().Caption, "A believes that it still leads")
	assert.Equal(t, atTask, n.View().Progress)
	assert.False(t, n.View().Returns)
	assert.Contains(t, n.Place().String(), "at=3")

	do(t, n, script{Type: "next"})
	assert.Nil(t, n.ShortState().Attempt)
	assert.Equal(t, "B is elected in term 2. A still believes that it leads.", n.State().Caption)
	assert.Equal(t, "running", n.State().Nodes[0].Process, "A is cut off, and not paused")
	assert.Equal(t, []int{11, 11}, []int{n.View().Numbered, n.View().Progress.Stops}, "the lesson keeps its count of stops")

	// The next stop asks to wake A.
	assert.True(t, n.View().Returns)
	do(t, n, script{Type: "next"})
	assert.Equal(t, learning(t, "kudu-3266&at=6").State().Caption, n.State().Caption)
}

func TestARefusedIntentKeepsTheAttempt(t *testing.T) {
	for _, refused := range []script{
		{Type: "attempt", Text: "pause nobody"},
		{Type: "cure", Variant: "no-such-cure"},
		{Type: "screen", Screen: "no-such-screen"},
		{Type: "set", Key: "no-such-setting", Value: "1"},
		{Type: "open", Scene: "no-such-scene"},
	} {
		n := learning(t, "kudu-3266&at=3")
		do(t, n, script{Type: "attempt", Text: "split A"})
		place, state, address := n.ShortState(), n.State(), n.Place()

		state.Error = n.Do(refused).Error
		require.NotEmpty(t, state.Error, refused.Type)
		assert.Equal(t, place.Attempt, n.ShortState().Attempt, refused.Type)
		assert.Equal(t, state, n.State(), refused.Type)
		assert.Equal(t, address, n.Place(), refused.Type)
	}
}

func TestAMoveThatMissesTheGoalCanBeTriedAgain(t *testing.T) {
	n := learning(t, "kudu-3266&guess=4:0&at=inbox")
	do(t, n, script{Type: "attempt", Text: "pause C"})
	require.False(t, n.ShortState().Attempt.Solved)
	assert.Equal(t, "A is still paused.", n.ShortState().Caption)

	do(t, n, script{Type: "attempt", Text: "crash A"})
	assert.Contains(t, n.ShortState().Caption, "You have crashed A")

	do(t, n, script{Type: "previous"})
	assert.NotNil(t, n.ShortState().Turn)
	assert.Contains(t, n.Place().String(), "guess=4:0&at=inbox")
}

func TestMovesAddUpAndCanBeTakenBack(t *testing.T) {
	n := learning(t, "raft-partition&at=1")
	do(t, n, script{Type: "attempt", Text: "crash B"})
	assert.False(t, n.ShortState().Attempt.Solved)
	assert.NotEmpty(t, n.Session().Menus().Common("C"))

	do(t, n, script{Type: "attempt", Text: "crash C", On: true})
	assert.True(t, n.ShortState().Attempt.Solved)

	assert.Contains(t, n.Do(script{Type: "attempt", Text: "resume A", On: true}).Error, "A is not paused")
	assert.True(t, n.ShortState().Attempt.Solved, "a refused move loses none of the others")

	do(t, n, script{Type: "attempt", Text: "restart B", On: true})
	assert.False(t, n.ShortState().Attempt.Solved)

	do(t, n, script{Type: "attempt", Text: "restart C", On: true})
	assert.Nil(t, n.ShortState().Attempt)
	assert.NotNil(t, n.ShortState().Turn)
}

func TestAMenuUndoesOnlyTheLearnersOwnMoves(t *testing.T) {
	n := learning(t, "soft-state&at=why-soft")
	do(t, n, script{Type: "attempt", Text: "crash M1"})
	labels := func(node string) (all []string) {
		for _, entry := range n.Session().Menus().Common(node) {
			all = append(all, entry.Label)
		}
		return all
	}
	const cutOff = "Cut off from the other nodes"
	assert.Equal(t, []string{"Undo your crash", cutOff}, labels("M1"))
	assert.Equal(t, []string{cutOff}, labels("M2"), "the script has crashed M2")
	assert.Contains(t, n.ShortState().Attempt.Task, "We will crash the other two")
}

func TestTheSelectionEndsWithItsTask(t *testing.T) {
	for _, end := range []script{{Type: "next"}, {Type: "next", Animate: true}, {Type: "attempt", Text: "pause B"}} {
		n := learning(t, "kudu-3266&at=3")
		do(t, n, script{Type: "select", Node: "B"})
		require.Equal(t, "B", n.ShortState().Selected)
		do(t, n, end)
		assert.Empty(t, n.ShortState().Selected, end.Type)
	}
}

func TestOnlyAFaultAtATaskIsAnAttempt(t *testing.T) {
	assert.False(t, lesson.IsAttempt(learning(t, "kudu-3266&at=3").Session(), "create-table t"))
	n := learning(t, "kudu-3266&at=5")
	assert.False(t, lesson.IsAttempt(n.Session(), "pause B"))
	assert.Contains(t, n.Do(script{Type: "attempt", Text: "pause B"}).Error, "at a stop whose task has a goal")
}

func TestTheChallengeReadsTheLastTableThatWasCreated(t *testing.T) {
	n := learning(t, "challenge-stale-answer")
	for _, command := range []string{"split A", "create-table good masters=B,C", "create-table refused masters=A within=1s"} {
		do(t, n, script{Type: "act", Text: command})
		do(t, n, script{Type: "seek", AtUs: new(n.ShortState().AtUs + 6e6)})
	}
	assert.Contains(t, n.Session().Menus().ReadAt("A"), "open-table good")
}

func TestSelectingAReplicaDoesNotMakeItTheCoordinator(t *testing.T) {
	n := learning(t, "cassandra-echo-race&at=1")
	before := n.State().Nodes
	do(t, n, script{Type: "select", Node: "node3"})
	for i, node := range n.State().Nodes {
		assert.Equal(t, []any{before[i].X, before[i].Y}, []any{node.X, node.Y}, node.ID)
	}
	assert.NotZero(t, before[0].X)
}

func TestASolvedTaskIsAcknowledgedAtItsResultOnly(t *testing.T) {
	n := learning(t, "keeping-copies&at=1")
	var verbs []string
	for _, move := range n.Session().Menus().Common("A") {
		verbs = append(verbs, move.Verb)
	}
	assert.Equal(t, []string{"pause", "crash"}, verbs, "a lone server cannot be cut off from others")

	task := n.ShortState().Turn.Text
	do(t, n, script{Type: "solve", Animate: true}, script{Type: "stop"}, script{Type: "again"})
	assert.Equal(t, task, n.View().Solved)
	assert.Contains(t, n.Do(script{Type: "solve"}).Error, "not the learner's turn")

	do(t, n, previous, next)
	assert.Empty(t, n.View().Solved, "the task was skipped this time")
}

func processOf(n *Navigator, id string) string {
	nodes := n.ShortState().Nodes
	return nodes[slices.IndexFunc(nodes, func(node protocol.Node) bool { return node.ID == id })].Process
}

// solvedByAPause returns a lesson in which the learner has paused M1 where the script crashes it. All later stops hold.
func solvedByAPause(t *testing.T) *Navigator {
	n := learning(t, "create-through-failover&variant=today")
	for n.ShortState().Turn == nil {
		do(t, n, next)
	}
	do(t, n, script{Type: "attempt", Text: "pause M1"})
	require.True(t, n.ShortState().Attempt.Solved)
	return n
}

func TestTheLessonGoesOnInTheLearnersRunToItsEnd(t *testing.T) {
	n := solvedByAPause(t)
	verdict := n.ShortState().Caption
	assert.False(t, n.View().Returns)

	do(t, n, next)
	assert.Nil(t, n.ShortState().Attempt)
	assert.Equal(t, "paused", processOf(n, "M1"))
	assert.True(t, n.Lesson().Original, "so that guesses count")
	linked := visit(t, desktop, n.Place().String())
	assert.Equal(t, n.View().Progress, linked.View().Progress)
	assert.Equal(t, "paused", processOf(linked, "M1"), "a link has the learner's fault")

	do(t, n, previous)
	assert.Equal(t, verdict, n.ShortState().Caption)
	for do(t, n, next); n.ShortState().Screen == screen.Stop; do(t, n, next) {
		assert.Equal(t, "paused", processOf(n, "M1"))
		assert.False(t, n.View().Returns)
	}
	assert.Contains(t, n.View().Progress.After, screen.Remember)
	assert.Greater(t, n.View().Progress.At, n.View().Progress.Stops)
}

func TestTheLearnersRunEndsBeforeAStopThatSpeaksOfTheLessonsMove(t *testing.T) {
	n := learning(t, "keeping-copies&at=1")
	do(t, n, script{Type: "attempt", Text: "pause A"}, next)
	assert.Equal(t, "running", processOf(n, "A"), "the script resumes A where it would restart it")
	lesson := learning(t, "keeping-copies").State().TraceHash
	for !n.View().Returns {
		require.NotEqual(t, lesson, n.State().TraceHash)
		do(t, n, next)
	}
	do(t, n, next)
	assert.Contains(t, n.ShortState().Caption, "crashes again")
	assert.Equal(t, lesson, n.State().TraceHash)
	assert.False(t, n.View().Returns)
}

func TestLeavingTheLearnersRunInAnotherWayIsSaid(t *testing.T) {
	n := solvedByAPause(t)
	do(t, n, next)
	assert.NotEmpty(t, n.Do(script{Type: "act", Text: "pause nobody"}).Error)
	assert.Equal(t, "paused", processOf(n, "M1"), "a refused intent changes nothing")

	assert.Contains(t, n.Do(script{Type: "learn"}).Notice, "the lesson's run again")
	assert.Equal(t, "crashed", processOf(n, "M1"))
	do(t, n, script{Type: "learn", On: true})
	assert.Equal(t, "paused", processOf(n, "M1"), "who only looks at Details comes back to their own run")
}
