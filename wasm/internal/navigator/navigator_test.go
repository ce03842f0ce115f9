package navigator

import (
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
		do(t, n, script{Type: "cure", Variant: variant}, previous)
	}
	assert.Equal(t, protocol.Change{Variant: "retry", Tried: true, Counting: true}, n.View().Changes.Offered[0])
	countAll(t, n)
	assert.Equal(t, []protocol.Change{
		{Variant: "retry", Tried: true, Verdict: "Wrong first answers", Share: "in 160 of 200 runs", Bad: true},
		{Variant: "read-index", Tried: true, Verdict: "No wrong answers", Share: "in 200 runs", Cures: true},
		{Variant: "clock-lease"},
	}, n.View().Changes.Offered[:3])
	assert.Equal(t, "read-index", n.View().Coming.Variant, "Step does not repeat the choice that failed")

	do(t, n, script{Type: "set", Key: "machine", Value: "idle"}, script{Type: "screen", Screen: "changes"})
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
	do(t, n, script{Type: "screen", Screen: "changes"})
	changes := n.View().Changes
	assert.True(t, changes.Fixes)
	assert.Equal(t, []protocol.Change{{Variant: "local-read"}}, changes.Worse)
	assert.NotContains(t, changes.Offered, changes.Worse[0])
}

func TestLuckIsNoCure(t *testing.T) {
	testsize.NeedsFull(t)
	n := learning(t, "cassandra-echo-race&tried=known-ring&screen=changes")
	countAll(t, n)
	want := protocol.Change{Variant: "known-ring", Tried: true, Verdict: "Passes, and tests nothing", Share: "in 200 runs"}
	assert.Contains(t, n.View().Changes.Offered, want)

	withoutWords := strings.NewReplacer("cassandra-echo-race", "own", " : "+want.Verdict, "")
	own := openText(t, withoutWords.Replace(n.Session().Tree.Scene.Text))
	do(t, own, script{Type: "cure", Variant: "known-ring"}, script{Type: "screen", Screen: "changes"})
	countAll(t, own)
	want.Verdict = "By luck, no timeouts"
	assert.Contains(t, own.View().Changes.Offered, want)

	_, err := scenes.Parse("a.scene", []byte(strings.Replace(n.Session().Tree.Scene.Text, "luck  known-ring", "luck v3", 1)))
	assert.ErrorContains(t, err, `luck: there is no variant "v3" above`)
}

func TestStepAndBackOfScriptsStayInTheRun(t *testing.T) {
	n := learning(t, "kudu-3266&at=11")
	do(t, n, script{Type: "step"})
	assert.Equal(t, screen.Stop, n.ShortState().Screen)
	assert.True(t, n.ShortState().AtEnd)
	do(t, n, script{Type: "screen", Screen: "front"}, script{Type: "back"})
	assert.Equal(t, screen.Stop, n.ShortState().Screen)
}

func TestStepDuringMotionFinishesItAndStays(t *testing.T) {
	for _, d := range []device{desktop, phone, present, deck} {
		n, press := visit(t, d, "#scene=kudu-3266&at=1"), script{Type: "next", Animate: true}
		do(t, n, press)
		require.True(t, n.ShortState().Moving)
		do(t, n, press)
		assert.False(t, n.ShortState().Moving)
		assert.Equal(t, 2, n.ShortState().Step)

		do(t, n, press, next)
		assert.Equal(t, 4, n.ShortState().Step, "a script's step always goes on")
	}
}

func TestQuickPressesSkipNoScreen(t *testing.T) {
	n, press := learning(t, "keeping-copies&at=11"), script{Type: "next", Animate: true}
	do(t, n, press, press)
	assert.Equal(t, 12, n.ShortState().Step)
	do(t, n, press)
	require.True(t, n.ShortState().Moving)
	do(t, n, press)
	assert.Equal(t, "cure ask-majority", nameOf(n), "its sentence has not been shown yet")
	assert.False(t, n.ShortState().Moving)
}

func TestScrubbingDoesNotMoveTheProgress(t *testing.T) {
	n := learning(t, "kudu-3266&at=10")
	before := n.View().Progress
	for _, share := range []float64{0, 0.5} {
		do(t, n, script{Type: "scrub", Slider: &share})
		assert.Equal(t, before, n.View().Progress)
	}
	do(t, n, next)
	assert.Equal(t, before, n.View().Progress, "Step finishes the step")
}

func TestWhoOnlyLooksAtDetailsComesBackToTheScreen(t *testing.T) {
	details, learn := script{Type: "learn"}, script{Type: "learn", On: true}
	for _, address := range []string{"kudu-3266&knob=10ms", "kudu-3266&cure=retry", "kudu-3266&screen=remember"} {
		n := learning(t, address)
		before := n.Place()
		do(t, n, details)
		assert.False(t, n.View().Learn)
		assert.Equal(t, screen.Stop, n.ShortState().Screen)
		do(t, n, learn)
		assert.Equal(t, before, n.Place())
		do(t, n, details, previous, learn)
		assert.Equal(t, screen.Stop, n.ShortState().Screen)
	}
}

func TestADeckGetsTheClickerBeyondTheStops(t *testing.T) {
	assert.Equal(t, protocol.PreviousSlide, visit(t, deck, "#scene=kudu-3266").Do(previous).Exit)
	assert.Equal(t, protocol.NextSlide, visit(t, deck, "#scene=kudu-3266&at=caught-up").Do(next).Exit)
}

func TestALinkForSomebodyElseHasNoGuesses(t *testing.T) {
	n := learning(t, "kudu-3266&guess=7:1&at=7")
	assert.Equal(t, map[int]int{n.ShortState().Position: 1}, n.View().Guesses)
	assert.Equal(t, "#scene=kudu-3266&variant=default&seed=4334&at=7", n.Place().ForOthers().String())
	do(t, n, script{Type: "cure", Variant: "read-index"}, previous)
	assert.Equal(t, "#scene=kudu-3266&variant=default&seed=4334&screen=changes", n.Place().ForOthers().String())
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
		follow(t, n, "#scene="+Link(address).Scene, nil)
		before := n.Place().String()
		reply := n.Do(script{Type: "address", Text: address})
		assert.Contains(t, reply.Error+reply.Notice, want)
		assert.Equal(t, before, n.Place().String())
	}
}

// FuzzIntent: no intent may end the simulator, whatever it says.
func FuzzIntent(f *testing.F) {
	for _, seed := range []string{`null`, `{"type":"seek","at_us":5}`, `{"type":"open","seed":"7"}`,
		`{"type":"open","files":[{"name":"a","text":"{}"}]}`, `{"type":"command","text":"pause A"}`,
		`{"type":"address","text":"#scene=kudu-3266&task=3&fault=split A&at=4"}`} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, source []byte) {
		n := learning(t, "kudu-3266&at=3")
		before := n.Place().String()
		if reply := n.Ask(source); reply.Error != "" {
			require.Equal(t, before, n.Place().String())
		}
		n.View()
	})
}

func TestALinkSaysWhetherItTakesLongToOpen(t *testing.T) {
	for address, isLong := range map[string]bool{
		"#scene=kudu-live&at=600s":                     true,
		"#scene=kudu-live&do=9s crash ts-1&until=600s": true,
		"#scene=kudu-live&do=9s crash ts-1&until=20s":  false,
		"#scene=kudu-3266&at=8":                        false,
	} {
		assert.Equal(t, isLong, Link(address).LongRunUs > 0, address)
	}
}
