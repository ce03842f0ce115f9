package advice_test

import (
	"encoding/json"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/manualtest"
	"tabletop/internal/testkit/testsize"
	"tabletop/replay/internal/account/advice"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/withdrawn"
	"tabletop/replay/report"
)

// reopened returns a step as it is read from a post-mortem.
func reopened(step report.NextStep) report.NextStep {
	return *report.ReadAccount(report.Account{NextStep: &step}.Stored()).NextStep
}

func TestAPostMortemKeepsEveryCurrentStep(t *testing.T) {
	testsize.NeedsFull(t)
	for _, step := range allSteps(t) {
		assert.Equal(t, step, reopened(step))
	}
}

// The file has the steps that release 32ed9a21 gave for the cases of replay.
func TestOnlyTheUnsafeStepsOfAReleaseAreWithdrawn(t *testing.T) {
	file, err := os.ReadFile("testdata/steps-32ed9a21.json")
	require.NoError(t, err)
	var steps []report.NextStep
	require.NoError(t, json.Unmarshal(file, &steps))

	unsafe := regexp.MustCompile(`Rebuilding a Kudu|Recovering from Disk Failure|anew by itself|A new member is refused|A removed member`)
	for _, step := range steps {
		got := reopened(step)
		assert.True(t, manualtest.IsHarmless(got.Link), got.Link)
		assert.Equal(t, manualtest.IsHarmless(step.Link), got.Link == step.Link, step.Link)
		assert.Equal(t, unsafe.MatchString(step.Text), got.Text != step.Text, step.Text)
		assert.NotRegexp(t, unsafe, got.Text)
		assert.Equal(t, command.FindAllString(step.Text, -1), command.FindAllString(got.Text, -1))
		assert.Equal(t, got, reopened(got), "opened once more")
	}
}

// Release dfda7545 gave these sentences.
func TestAStoredStepLosesAProcedureThatIsNowKnownToBeUnsafe(t *testing.T) {
	const harmless = "Run `df DIRECTORY` on every member's data directory. Delete nothing. "
	for _, unsafe := range []string{
		`The manual's "Defragmentation" (in Maintenance) is only for one member at a time, while all members run and have that room.`,
		`The manual's "Space quota" (in Maintenance) is only for members that all run and have that room ` +
			`(skip its first commands, which fill the database as a demonstration).`,
		`A removed member cannot come back with its old data. The manual's "Add a new member" (in Runtime reconfiguration) ` +
			`is only for a cluster whose members all run and have your latest writes.`,
	} {
		got := withdrawn.Text(harmless + unsafe)
		assert.Contains(t, got, harmless)
		assert.Contains(t, got, "has been withdrawn")
		assert.NotRegexp(t, "manual|cannot come back", got)
	}
}

func TestTheNameOfANodeIsNoInstruction(t *testing.T) {
	step := advice.NextStep(claim.Situation{Advice: claim.Advice(claim.SlowDisk)}, named("restore-1, etcd-start and add.example.org"))
	assert.Equal(t, *step, reopened(*step))
}

func TestWithdrawnAdviceKeepsOnlyCommandsThatLook(t *testing.T) {
	text := withdrawn.Text("Run `nodetool status` and `nodetool repair --full`. Bring back m3, and run `nodetool status`. " +
		"Run `etcdctl alarm disarm --endpoints=ENDPOINTS`, `df DIRECTORY; rm -r DIRECTORY` and `df DIRECTORY`.")
	assert.Equal(t, []string{"`nodetool status`", "`df DIRECTORY`"}, command.FindAllString(text, -1))
	assert.Empty(t, changesIn(text))
	assert.Equal(t, text, withdrawn.Text(text), "withdrawn once more")
	assert.False(t, strings.Contains(withdrawn.Text("Bring it back."), "still run"))
}
