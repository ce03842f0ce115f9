package scenes

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes/chapter"
)

const withATask = `lead A
stop ready A
  caption A leads.
mark before
your-turn crash A : Get another master elected.
stop process A crashed within 0s
  caption A has crashed.
`

func tryMove(t *testing.T, s *Scene, task *Turn, move string) (Attempt, error) {
	command, err := engine.ParseCommand(move)
	require.NoError(t, err)
	return s.Attempt(Options{}, task, command)
}

func verdictOf(a Attempt) string { return a.Run.Stops[len(a.Run.Stops)-1].Caption }

func TestAMoveIsJudgedByTheGoalOfItsTask(t *testing.T) {
	s := sceneWith(t, withATask+`
  solved ready leader since before within 20s : {leader} has taken over.
  failed process B paused : B is only a follower.
`)
	task := run(t, s, Options{}).Stops[0].Turn
	for _, c := range []struct {
		move, verdict string
		solved        bool
	}{
		{"pause A", "has taken over.", true},
		{"split A", "has taken over.", true},
		{"pause B", "B is only a follower.", false},
		{"pause C", unexplainedFailure, false},
	} {
		a, err := tryMove(t, s, task, c.move)
		require.NoError(t, err)
		assert.Equal(t, c.solved, a.Solved, c.move)
		assert.Len(t, a.Run.Stops, 2)
		assert.Contains(t, verdictOf(a), c.verdict, c.move)
	}

	_, err := tryMove(t, s, task, "resume A")
	assert.Error(t, err, "A is not paused")
}

func TestALeaderWithoutAMajorityIsNotSaidToHaveOne(t *testing.T) {
	s, err := Find("kudu-3266")
	require.NoError(t, err)
	task := run(t, s, Options{}).Stops[2].Turn
	pause := func(node string) engine.Command { return engine.Command{Verb: "pause", Args: []string{node}} }
	for _, second := range []string{"A", "C"} {
		a, err := s.AttemptMoves(Options{}, task, []engine.Command{pause("B"), pause(second)})
		require.NoError(t, err)
		assert.False(t, a.Solved)
		assert.Contains(t, verdictOf(a), "Nobody is elected. That takes two of the three masters", second)
	}
}

func TestATaskWithoutAGoalJudgesNoMove(t *testing.T) {
	s := sceneWith(t, withATask)
	task := run(t, s, Options{}).Stops[0].Turn
	assert.False(t, task.HasGoal)
	_, err := tryMove(t, s, task, "pause A")
	assert.ErrorContains(t, err, "has no goal")
}

// Each lesson's file in testdata/tasks has what a learner is told after a pause, a crash or a cut of each server.
func TestEveryTaskJudgesAPauseACrashAndACut(t *testing.T) {
	for _, s := range simulations() {
		if s.Unlisted {
			continue
		}
		t.Run(s.ID, func(t *testing.T) {
			testsize.NeedsFullExcept(t, "kudu-3266", "raft-leader-election")
			got := verdictsAtTasks(t, s.AsTaught())
			if got == "" {
				return
			}
			path := filepath.Join("testdata", "tasks", s.ID+".golden")
			if rewriting() {
				require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
				require.NoError(t, os.WriteFile(path, []byte(got), 0o644))
			}
			want, err := os.ReadFile(path)
			require.NoError(t, err)
			assert.Equal(t, string(want), got, "go test ./scenes -run TestEveryTask -rewrite records a change")
		})
	}
}

func verdictsAtTasks(t *testing.T, s *Scene) string {
	var out strings.Builder
	lesson := run(t, s, Options{})
	for _, stop := range lesson.Stops {
		if stop.Turn == nil {
			continue
		}
		if !stop.Turn.HasGoal { // No condition can detect a stopped clock or disk.
			assert.NotContains(t, chapter.CorePath(), s.ID, "the task needs a line solved: %s", stop.Turn.Text)
			continue
		}
		fmt.Fprintf(&out, "%s\n", stop.Turn.Text)
		own, err := s.Attempt(Options{}, stop.Turn, stop.Turn.Command)
		require.NoError(t, err)
		assert.True(t, own.Solved, "the script's own move, %s, misses the goal: %s", stop.Turn.Command, verdictOf(own))

		moves := map[string][]string{} // the moves, grouped by the verdict that the learner sees
		for _, move := range faultsOf(lesson.Trace) {
			a, err := tryMove(t, s, stop.Turn, move)
			if err != nil { // The page would not offer this move, for example a pause of a node that is down.
				continue
			}
			assert.NotContains(t, []string{"", unexplainedFailure}, verdictOf(a), move)
			told := map[bool]string{true: "solved", false: "failed"}[a.Solved] + ": " + verdictOf(a)
			told += stopsThatHold(t, lesson, stop.Turn, move)
			moves[told] = append(moves[told], move)
		}
		for _, told := range slices.Backward(slices.Sorted(maps.Keys(moves))) {
			fmt.Fprintf(&out, "  %s\n    %s\n", told, strings.Join(moves[told], ", "))
		}
	}
	return out.String()
}

// stopsThatHold lists the captions that a learner goes on to see in their own run.
func stopsThatHold(t *testing.T, lesson *Run, task *Turn, move string) (list string) {
	command, err := engine.ParseCommand(move)
	require.NoError(t, err)
	if command.String() == task.Command.String() {
		return ""
	}
	rest, err := lesson.Scene.Continue(Options{}, lesson, task, []engine.Command{command})
	require.NoError(t, err)
	if rest == nil {
		return ""
	}
	assert.Equal(t, lesson.StopLink(rest.Last), rest.Run.StopLink(rest.Last), move)
	for _, stop := range rest.Run.Stops[rest.Verdict:rest.Last] {
		if !stop.Skipped {
			list += "\n    then: " + stop.Caption
		}
	}
	return list
}

func faultsOf(t *trace.Trace) (moves []string) {
	for _, verb := range []string{"pause", "crash", "split", "isolate"} {
		for _, node := range t.Nodes() {
			if node.Kind != trace.Client {
				moves = append(moves, verb+" "+node.ID)
			}
		}
	}
	return moves
}
