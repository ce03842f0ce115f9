package scenes

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
)

func TestAScriptThatWaitsTooLongIsRefusedBeforeItRuns(t *testing.T) {
	prepare := func(script string) error {
		_, _, err := sceneWith(t, script).runner(Options{}, false)
		return err
	}
	assert.ErrorContains(t, prepare("repeat 100 : wait 10m\n"), "shorten the waits up to line")
	assert.NoError(t, prepare("repeat 12 : wait 10m\n"))
	assert.NoError(t, prepare("mark start\nrepeat 100 : wait 10m after start\n"), "these waits all end at the same time")
}

func TestARunWithTooManyEventsIsGivenUp(t *testing.T) {
	testsize.NeedsRelease(t)
	runFor := func(wait string) (*Run, error) {
		s, err := Parse("busy.scene", []byte("-- scene --\nid busy\ntitle Busy\nsystem kudu\n"+
			"-- cluster --\nmasters M1 M2 M3\nservers ts-1 ts-2 ts-3\nclients c\n"+
			"-- variants --\ndefault clean maybe-linearizable Busy.\n"+
			"-- script --\nlead M1\nwait 3s\ncreate-table t key INT32 hash=30\nwait 3s\nworkload t\n"+wait+"\n"))
		require.NoError(t, err)
		return s.Run(Options{})
	}
	_, err := runFor("wait 10s")
	assert.NoError(t, err)
	_, err = runFor("repeat 11 : wait 10m")
	assert.ErrorContains(t, err, "the run has more than 4000000 events after ")
}

func TestAHuntedRunIsGivenUpAfterTooManySteps(t *testing.T) {
	play := func(stepsBefore int) error {
		r, _, err := sceneWith(t, "wait 10s\n").runner(Options{}, true)
		require.NoError(t, err)
		r.steps = stepsBefore
		return r.play()
	}
	assert.NoError(t, play(0))
	assert.ErrorContains(t, play(mostHuntedSteps-5), "which is the limit of a hunt")
}
