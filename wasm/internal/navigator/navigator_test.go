package navigator

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
)

func TestTheQuestionTellsOnlyOfChangesThatWereTried(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	n := learning(t, "kudu-3266&screen=changes")
	for _, variant := range []string{"read-index", "retry"} {
		do(t, n, protocol.Intent{Type: "cure", Variant: variant}, previous)
	}
	assert.Equal(t, protocol.Change{Variant: "retry", Tried: true, Counting: true}, n.View().Changes.Offered[0])
	countAll(t, n)
	assert.Equal(t, []protocol.Change{
		{Variant: "retry", Tried: true, Verdict: "Wrong first answers", Share: "in 160 of 200 runs", Bad: true},
		{Variant: "read-index", Tried: true, Verdict: "No wrong answers", Share: "in 200 runs", Cures: true},
		{Variant: "clock-lease"},
	}, n.View().Changes.Offered[:3])
	assert.Equal(t, "read-index", n.View().Coming.Variant, "Step does not repeat the choice that failed")

	do(t, n, protocol.Intent{Type: "set", Key: "machine", Value: "idle"}, protocol.Intent{Type: "screen", Screen: "changes"})
	assert.False(t, n.View().Changes.Offered[0].Tried, "with other settings")
}

// cutOffRead is a lesson whose read times out. One change cures that, and the other gives a wrong answer instead.
const cutOffRead = `-- scene --
id      own
title   A read at a member that is cut off
system  etcd
source  no ticket

-- cluster --
members  A B C
clients  client

-- variants --
default     timeout  linearizable      C checks with the leader.
ask-leader  clean    linearizable      The client asks the leader.
local-read  anomaly  not-linearizable  C answers from its own copy.

-- script --
lead A
wait 500ms
put x 1 at=A
wait 500ms
split C
put x 2 at=A
wait 500ms
[default] get x at=C within=1s
[ask-leader] get x at=A
[local-read] get x serializable at=C
stop answered get x * within 5s
  caption  The read has ended.
`

func TestAWorseVariantIsNoFix(t *testing.T) {
	n := openText(t, cutOffRead)
	do(t, n, protocol.Intent{Type: "screen", Screen: "changes"})
	changes := n.View().Changes
	assert.True(t, changes.Fixes)
	assert.Equal(t, []protocol.Change{{Variant: "local-read"}}, changes.Worse)
	assert.NotContains(t, changes.Offered, changes.Worse[0])
}

func TestLuckIsNoCure(t *testing.T) {
	n := learning(t, "cassandra-echo-race&tried=known-ring&screen=changes")
	countAll(t, n)
	want := protocol.Change{Variant: "known-ring", Tried: true, Verdict: "Passes, and tests nothing", Share: "in 200 runs"}
	assert.Contains(t, n.View().Changes.Offered, want)

	withoutWords := strings.NewReplacer("cassandra-echo-race", "own", " : "+want.Verdict, "")
	own := openText(t, withoutWords.Replace(n.scene().Text))
	do(t, own, protocol.Intent{Type: "cure", Variant: "known-ring"}, protocol.Intent{Type: "screen", Screen: "changes"})
	countAll(t, own)
	want.Verdict = "By luck, no timeouts"
	assert.Contains(t, own.View().Changes.Offered, want)

	_, err := scenes.Parse("a.scene", []byte(strings.Replace(n.scene().Text, "luck  known-ring", "luck v3", 1)))
	assert.ErrorContains(t, err, `luck: there is no variant "v3" above`)
}

func TestStepAndBackOfScriptsStayInTheRun(t *testing.T) {
	n := learning(t, "kudu-3266&at=11")
	do(t, n, protocol.Intent{Type: "step"})
	assert.Equal(t, screen.Stop, n.Place().Screen)
	assert.True(t, n.Place().AtEnd)
	do(t, n, protocol.Intent{Type: "screen", Screen: "front"}, protocol.Intent{Type: "back"})
	assert.Equal(t, screen.Stop, n.Place().Screen)
}

func TestStepDuringMotionFinishesItAndStays(t *testing.T) {
	for _, d := range []device{desktop, phone, present, deck} {
		n, press := visit(t, d, "#scene=kudu-3266&at=1"), protocol.Intent{Type: "next", Animate: true}
		do(t, n, press)
		require.True(t, n.Place().Moving)
		do(t, n, press)
		assert.False(t, n.Place().Moving)
		assert.Equal(t, 2, n.Place().Step)

		do(t, n, press, next)
		assert.Equal(t, 4, n.Place().Step, "a script's step always goes on")
	}
}

func TestQuickPressesSkipNoScreen(t *testing.T) {
	n, press := learning(t, "keeping-copies&at=11"), protocol.Intent{Type: "next", Animate: true}
	do(t, n, press, press)
	assert.Equal(t, 12, n.Place().Step)
	do(t, n, press)
	require.True(t, n.Place().Moving)
	do(t, n, press)
	assert.Equal(t, "cure ask-majority", nameOf(n), "its sentence has not been shown yet")
	assert.False(t, n.Place().Moving)
}

func TestScrubbingDoesNotMoveTheProgress(t *testing.T) {
	n := learning(t, "kudu-3266&at=10")
	before := n.View().Progress
	for _, share := range []float64{0, 0.5} {
		do(t, n, protocol.Intent{Type: "scrub", Slider: &share})
		assert.Equal(t, before, n.View().Progress)
	}
	do(t, n, next)
	assert.Equal(t, before, n.View().Progress, "Step finishes the step")
}

func TestWhoOnlyLooksAtDetailsComesBackToTheScreen(t *testing.T) {
	details, learn := protocol.Intent{Type: "learn"}, protocol.Intent{Type: "learn", On: true}
	for _, address := range []string{"kudu-3266&knob=10ms", "kudu-3266&cure=retry", "kudu-3266&screen=remember"} {
		n := learning(t, address)
		before := n.Address()
		do(t, n, details)
		assert.False(t, n.View().Learn)
		assert.Equal(t, screen.Stop, n.Place().Screen)
		do(t, n, learn)
		assert.Equal(t, before, n.Address())
		do(t, n, details, previous, learn)
		assert.Equal(t, screen.Stop, n.Place().Screen)
	}
}

func TestADeckGetsTheClickerBeyondTheStops(t *testing.T) {
	assert.Equal(t, protocol.PreviousSlide, visit(t, deck, "#scene=kudu-3266").Do(previous).Exit)
	assert.Equal(t, protocol.NextSlide, visit(t, deck, "#scene=kudu-3266&at=caught-up").Do(next).Exit)
}

func TestALinkForSomebodyElseHasNoGuesses(t *testing.T) {
	n := learning(t, "kudu-3266&guess=7:1&at=7")
	assert.Equal(t, map[int]int{n.Place().Position: 1}, n.View().Guesses)
	assert.Equal(t, "#scene=kudu-3266&variant=default&seed=4334&at=7", n.SharedAddress().String())
	do(t, n, protocol.Intent{Type: "cure", Variant: "read-index"}, previous)
	assert.Equal(t, "#scene=kudu-3266&variant=default&seed=4334&screen=changes", n.SharedAddress().String())
}

func TestAnAddressThatDoesNotFitItsLessonIsTold(t *testing.T) {
	for address, want := range map[string]string{
		"#scene=kudu-tablets&screen=changes": "there is no screen changes here",
		"#scene=sandbox&screen=remember":     "there is no screen remember here",
		"#scene=drill&screen=drill-trial":    "there is no screen drill-trial here",
		"#scene=kudu-3266&cure=magic":        `unknown variant "magic"`,
		"#scene=kudu-3266&tried=magic":       `left out: unknown variant "magic"`,
		"#scene=kudu-3266&guess=7:9":         "left out: guess: there is no option 9",
		"#scene=kudu-3266&cause=pause":       "left out: only the drill",
		"#scene=drill&cause=pause&node=A-B":  "left out: this cause cannot be",
	} {
		n := newPage(t, desktop)
		do(t, n, Link(address).Open)
		before := n.Address().String()
		reply := n.Do(protocol.Intent{Type: "address", Text: address})
		assert.Contains(t, reply.Error+reply.Notice, want)
		assert.Equal(t, before, n.Address().String())
	}
}

// Whatever was done, Step and Back work, and the address leads back to what is shown.
func TestAnySequenceOfIntentsLeavesAScreenWithAnAddress(t *testing.T) {
	t.Parallel()
	intents := []protocol.Intent{
		next, next, next, next, previous, previous,
		{Type: "learn"}, {Type: "learn", On: true}, {Type: "leave"}, {Type: "reset"}, {Type: "undo"}, {Type: "lesson"},
		{Type: "leave", Step: new(4)}, {Type: "layout"}, {Type: "layout", Text: "present"},
		{Type: "knob", Value: "10ms"}, {Type: "cure", Variant: "retry", On: true}, {Type: "cure", Variant: "read-index", Seed: 7},
		{Type: "try", Variant: "retry"}, {Type: "beside", Variant: "clock-lease"}, {Type: "seed", Seed: 3},
		{Type: "seek", Step: new(6)}, {Type: "guess", Step: new(7), Option: new(1)},
		{Type: "act", Text: "crash C"}, {Type: "command", Text: "crash C"},
		{Type: "choose", Text: "pause"}, {Type: "choose", Text: "A"}, {Type: "choose", Text: "restart"}, {Type: "reveal"},
		{Type: "answer", Cause: "crash", Node: "B", Change: "restart"},
	}
	for _, kind := range screen.Kinds() {
		intents = append(intents, protocol.Intent{Type: "screen", Screen: string(kind)})
	}
	sequences := testsize.Seeds(testsize.Choose[uint64](2, 8), 100)
	for seed := range sequences {
		random, d := rand.New(rand.NewPCG(seed, 0)), []device{desktop, phone}[seed%2]
		n := visit(t, d, []string{"#scene=kudu-3266&at=10", "#scene=drill&at=6"}[seed/2%2])
		reloaded := newPage(t, d)
		for range 40 {
			x, before := intents[random.IntN(len(intents))], n.Address().String()
			reply := n.Do(x)
			where := fmt.Sprintf("seed %d: %s %s at %s", seed, x.Type, x.Screen, before)
			if reply.Error != "" {
				require.NotContains(t, []string{"next", "previous"}, x.Type, "%s: %s", where, reply.Error)
				require.Equal(t, before, n.Address().String(), where)
				continue
			}
			n.NextJob()
			reloaded.layout = n.layout
			follow(t, reloaded, n.Address().String(), nil)
			require.Equal(t, nameOf(n), nameOf(reloaded), where)
			require.Equal(t, n.View().Coming, reloaded.View().Coming, where)
		}
	}
}
