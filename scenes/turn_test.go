package scenes

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
)

const beforeATurn = "lead A\nstop ready A\n  caption It leads.\nlet first = leader\n"

func TestMistakesInATurn(t *testing.T) {
	for script, want := range map[string]string{
		"your-turn pause A : Pause A.":                       "your-turn: there is no stop above it",
		beforeATurn + "your-turn":                            "your-turn: want COMMAND : TEXT",
		beforeATurn + "your-turn pause A":                    "your-turn: want COMMAND : TEXT",
		beforeATurn + "your-turn : Pause A.":                 "command",
		beforeATurn + "your-turn pause A : Pause {nobody}.":  `your-turn: unknown placeholder "{nobody}"`,
		beforeATurn + "your-turn pause Z : Pause Z.":         `"Z"`,
		beforeATurn + "your-turn wait 1s : Wait one second.": `"wait"`,
	} {
		_, err := Parse("x.scene", []byte(preamble+script))
		assert.ErrorContains(t, err, want, script)
		assert.Regexp(t, `^x\.scene:\d+: `, err, script)
	}
	_, err := Parse("x.scene", []byte(strings.Replace(string(read("kudu-3266-recorded.scene")), "mark paused",
		"your-turn pause m1 : Pause.", 1)))
	assert.ErrorContains(t, err, "a recorded scene commands nothing")
}

func TestATurnNamesTheNodesOfItsRun(t *testing.T) {
	r := run(t, written(t, beforeATurn+"your-turn partition first B : Cut {first} from {B}.\nyour-turn pause C : Pause C.\n"+
		"stop process C paused\n  caption C is paused.\nyour-turn pause C : Pause C again.\n"), Options{})
	turn := r.Stops[0].Turn
	require.NotNil(t, turn)
	assert.Equal(t, "Cut A from B.", turn.Text, "a stop keeps its first turn")
	assert.Equal(t, "partition A B", turn.Command.String())
	assert.Equal(t, []trace.NodeID{r.Trace.Lookup("A"), r.Trace.Lookup("B")}, turn.Nodes)
	assert.True(t, r.Stops[1].Occurred, "the second command is given all the same")
	assert.Nil(t, r.Stops[1].Turn, "a command that the run refuses is nobody's turn")
}

func TestAMissedStopHasNoTurn(t *testing.T) {
	r := run(t, written(t, "stop process A paused within 0s\n  caption A is paused.\nyour-turn crash A : Crash A.\n"), Options{})
	assert.Nil(t, r.Stops[0].Turn)
}

func TestEverySimulatedLessonHasATurnThatChangesNoRun(t *testing.T) {
	turn := regexp.MustCompile(`your-turn (.*) : .*`)
	for _, s := range testsize.Sample(t, simulations(), 4) {
		if s.Sandbox || s.IsDrill() {
			continue
		}
		plain, err := Parse("plain.scene", []byte(turn.ReplaceAllString(s.Text, "$1")))
		require.NoError(t, err)
		for _, v := range s.Variants {
			r := run(t, s, Options{Variant: v.ID})
			assert.True(t, slices.ContainsFunc(r.Stops, func(s Stop) bool { return s.Turn != nil }), "%s %s", s.ID, v.ID)
			assert.Equal(t, run(t, plain, Options{Variant: v.ID}).Hash, r.Hash, "%s %s", s.ID, v.ID)
		}
	}
}
