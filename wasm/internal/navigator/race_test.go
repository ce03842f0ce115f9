package navigator

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
)

func order(lane int) script { return script{Type: "order", Option: &lane} }

func dragTo(value string) script { return script{Type: "drag", Value: value} }

func TestStepAlonePlaysTheFailureAndLeadsToItsRace(t *testing.T) {
	for id, harmless := range map[string]string{"kudu-3266": "41ms", "cassandra-echo-race": "250us", "soft-state": "1025ms"} {
		n := learning(t, id)
		for n.ShortState().Screen == screen.Stop {
			assert.Nil(t, n.View().Race, id)
			assert.True(t, n.Session().Data().Run.Bad, id)
			do(t, n, next)
		}
		require.True(t, n.ShortState().Knob.Bad, id)
		handle := n.View().Race.Handle
		require.Contains(t, handle.Values, harmless)
		seed := n.ShortState().Seed

		do(t, n, dragTo(harmless))
		assert.False(t, n.ShortState().Knob.Bad, id)
		assert.Equal(t, harmless, n.ShortState().Knob.Value)
		assert.Equal(t, seed, n.ShortState().Seed, "it is the same run but for the handle")
		assert.Equal(t, handle.Track, n.View().Race.Handle.Track, "nothing moves under the hand")
		assert.Equal(t, n.View().Race.Sentences, n.Session().Display.DiagramText())
		assert.Equal(t, placeOf(n), placeOf(visit(t, phone, n.Place().ForOthers().String())))
		assert.True(t, visit(t, phone, n.Place().String()).View().Race.Handle.Down)

		assert.Contains(t, n.Do(dragTo("1h")).Error, "want a time from 0s to")
		assert.Equal(t, harmless, n.ShortState().Knob.Value, "an error changes nothing")
	}
	assert.Contains(t, learning(t, "raft-partition").Do(dragTo("1s")).Error, "no handle")
	assert.Contains(t, learning(t, "kudu-3266").Do(script{Type: "often", On: true}).Error, "no race")
}

func TestHowOftenItGoesWrongIsOneIntentAway(t *testing.T) {
	testsize.NeedsFull(t)
	n := learning(t, "cassandra-echo-race&screen=race")
	text := func() string { return strings.Join(n.View().Race.Sentences, "\n") }
	assert.NotContains(t, text(), "Timeouts")
	do(t, n, script{Type: "often", On: true}, dragTo("1ms"))
	countAll(t, n)
	assert.Contains(t, text(), "Timeouts in 100 runs, simulated: 31 at 0 ms, 41 at 1 ms")
	assert.Contains(t, text(), "10 of 28 at 0 ms, 29 of 30 at 10 ms")

	do(t, n, script{Type: "cure", Variant: "wait", Dragged: true}, script{Type: "often", On: true})
	countAll(t, n)
	assert.Contains(t, text(), "without the change: 31 at 0 ms")
	assert.Contains(t, text(), "with it: 0 at 0 ms, 0 at 1 ms")
}

func TestACureIsTheSameDiagram(t *testing.T) {
	n := learning(t, "kudu-3266&screen=race")
	race, run := n.View().Race, n.ShortState().TraceHash
	do(t, n, next, next)
	require.Equal(t, "cure read-index", nameOf(n))
	assert.Equal(t, race.Handle.Position, n.View().Race.Handle.Position)
	assert.Equal(t, race.Handle.Track, n.View().Race.Handle.Track)
	assert.False(t, n.Session().Data().Run.Bad)
	assert.Contains(t, strings.Join(n.View().Race.Sentences, " "), "Do I still lead?")

	do(t, n, script{Type: "cure", Variant: "read-index", On: true, Dragged: true})
	assert.Equal(t, race.Sentences, n.View().Race.Sentences, "the change is switched off")
	assert.Equal(t, run, shownCure(n).Original.Run.Hash)
	do(t, n, dragTo("3ms"))
	assert.Equal(t, "cure read-index original", nameOf(n))
}

func TestReleasedOrdersStillReachTheirWays(t *testing.T) {
	for address, ways := range map[string][2]string{
		"kudu-3266&at=7":           {"default", "news-first"},
		"cassandra-echo-race&at=9": {"default", "reply-first"},
		"soft-state&at=4":          {"default", "ask-later"},
	} {
		n := learning(t, address)
		stop := n.ShortState().Step
		for _, racer := range []int{1, 0} {
			do(t, n, order(racer))
			assert.Equal(t, ways[racer], n.ShortState().Variant)
			assert.Equal(t, stop, n.ShortState().Step)
		}
	}
}

func TestAChoiceThatIsNotAboutTimeHasNoOrder(t *testing.T) {
	n := learning(t, "kudu-server-dies&at=6")
	assert.True(t, n.View().Decision.Open)
	assert.Nil(t, n.View().Race)
	assert.Contains(t, n.Do(order(0)).Error, "no race")
	assert.Contains(t, learning(t, "kudu-3266&at=7").Do(order(2)).Error, "0 or 1")
}

// ownScene opens kudu-3266 as a user's file, without the lines that contain any of the given texts.
func ownScene(t *testing.T, without ...string) *Navigator {
	sc, err := scenes.Find("kudu-3266")
	require.NoError(t, err)
	var text strings.Builder
	for line := range strings.Lines(sc.Text) {
		if !slices.ContainsFunc(without, func(words string) bool { return strings.Contains(line, words) }) {
			text.WriteString(strings.Replace(line, "id        kudu-3266", "id        own", 1))
		}
	}
	return openText(t, text.String())
}

// openText opens the text of a scene as a user's file.
func openText(t *testing.T, text string) *Navigator {
	t.Helper()
	n := newPage(t, desktop)
	do(t, n, script{Type: "open", Files: []protocol.File{{Name: "own.scene", Text: text}}})
	return n
}

func TestRacersWithoutAKnobAreAskedForAndThenDrawn(t *testing.T) {
	n := ownScene(t, "knob ", "Drag the question", "  seed  ", "  with  ")
	do(t, n, script{Type: "seek", Step: new(7)})
	assert.True(t, n.View().Decision.Open)
	assert.True(t, showsRacer(n, 2))
	do(t, n, script{Type: "seek", Step: new(10)}, next, next)
	assert.Equal(t, screen.Race, n.ShortState().Screen)
	assert.Equal(t, "This comes first: A reads the question.", n.View().Race.Order)
	assert.Nil(t, n.View().Race.Handle)
	do(t, n, script{Type: "cure", Variant: "read-index", Dragged: true})
	assert.Contains(t, strings.Join(n.View().Race.Sentences, " "), "The next leader says")
}

func TestAKnobWithoutRacersKeepsTheClusterInSight(t *testing.T) {
	n := ownScene(t, "racer ", "race  ", "outcome ")
	do(t, n, dragTo("5ms"))
	assert.True(t, n.View().Race.Often)
	assert.Greater(t, n.View().Race.Handle.Track.Left, float32(0.4))
	assert.Greater(t, len(n.Session().Display.DiagramText()), len(n.View().Race.Sentences))
}

func TestARetryShowsBothAnswersAndKeepsItsVerdict(t *testing.T) {
	for address, staysBad := range map[string]bool{"kudu-3266&cure=retry": true, "cassandra-echo-race&cure=retry": false} {
		n := learning(t, address)
		cure := n.ShortState().Cure
		require.Len(t, cure.Original.Race.Outcomes, 1)
		require.Len(t, cure.Changed.Race.Outcomes, 2)
		assert.Equal(t, cure.Original.Race.Outcomes[0], cure.Changed.Race.Outcomes[0])
		assert.False(t, cure.Changed.Race.Outcomes[1].Bad)
		assert.Equal(t, staysBad, n.Session().Data().Run.Bad)
	}
}

func TestAnArrangedCountStandsBesideTheLessonsOwn(t *testing.T) {
	testsize.NeedsFull(t)
	n := learning(t, "kudu-3266&cure=read-index")
	countAll(t, n)
	cure := n.ShortState().Cure
	assert.Equal(t, "160 of 200 runs", cure.Original.Share)
	assert.Equal(t, &protocol.Share{Runs: 200, Bad: 10}, cure.Original.Otherwise)
	assert.Contains(t, cure.Arranged, "still connected")
	assert.Contains(t, cure.Arranged, "the client asks after 0 ms")
	assert.Nil(t, learning(t, "cassandra-echo-race&cure=wait").ShortState().Cure.Original.Otherwise)
}

func TestARoomChoosesAnOrderThatIsHiddenAndThenSeesTheHarmfulOne(t *testing.T) {
	const talk = "version 3\ntitle T\nlesson kudu-3266 stops=6-8 cures=read-index\n  ask 7\n"
	for _, way := range []string{"default", "news-first"} {
		n := withCourse(t, talk, "present", "#part=1")
		assert.Nil(t, n.View().Race)
		n.Do(script{Type: "next", Animate: true})
		for now := int64(1); n.isMoving(); now += 200_000 {
			assert.Nil(t, n.View().Race, "the step is played on the cluster")
			n.Tick(now)
		}
		assert.True(t, showsRacer(n, 1))
		assert.Len(t, n.View().Prompt.Choices, 2)

		do(t, n, script{Type: "decide", Variant: way, On: true})
		assert.Nil(t, n.View().Race)
		for !n.Session().Data().Run.Bad {
			do(t, n, next)
		}
		assert.Equal(t, 8, n.State().Step)
		assert.Equal(t, way != "default", n.View().Replays)
		assert.Equal(t, []string{"knob 10ms", "knob 60ms", "cure read-index", "cure read-index outcomes"}, pressAll(t, n, "next"))
	}
}

func TestACureShowsHowItWorks(t *testing.T) {
	testsize.NeedsFull(t)
	for _, c := range []struct{ scene, cure, says string }{
		{"kudu-3266", "clock-lease", `Lease .*: ran out [\d.]+ s ago`},
		{"kudu-3266", "read-index", `\(no answer\)” to B.*“Do I still lead\?” to C`},
		{"kudu-3266", "read-index", `Without the change: Wrong answer`},
		{"kudu-3266", "retry", `Client sends “second try” to C`},
		{"cassandra-echo-race", "retry", `“second try” to node1.*“asks node4 too” to node4`},
		{"cassandra-echo-race", "longer-timeouts", `At 5 s, the outcome: .*bob times out`},
	} {
		told := func(link string) string { return strings.Join(learning(t, link).View().Race.Sentences, " ") }
		assert.Regexp(t, c.says, told(c.scene+"&screen=race&cure="+c.cure))
		assert.NotRegexp(t, c.says, told(c.scene+"&screen=race"))
	}
}
