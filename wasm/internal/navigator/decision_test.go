package navigator

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
)

func TestEachWayOfADecisionIsToldToTheClosingCardAndReopens(t *testing.T) {
	testsize.NeedsFull(t)
	for id, goesWrong := range map[string][]bool{
		"kudu-3266":           {true, false},
		"soft-state":          {true, false},
		"cassandra-echo-race": {true, false},
		"kudu-server-dies":    {true, true, true, false},
	} {
		t.Run(id, func(t *testing.T) {
			testsize.NeedsFullExcept(t, "kudu-3266")
			t.Parallel()
			n, reloaded := learning(t, id), newPage(t, desktop)
			decision, stop := n.Session().Data().Run.Decision()
			for n.ShortState().Position < stop {
				require.True(t, goOn(t, n))
			}
			at, ways := n.ShortState(), decision.Ways
			require.Len(t, ways, len(goesWrong))
			assert.Equal(t, ways[0].Variant, at.Variant, "Step alone plays the documented run")

			for i, way := range ways {
				do(t, n, script{Type: "leave"}, script{Type: "decide", Variant: way.Variant})
				assert.True(t, n.View().Decision.Open)
				assert.Equal(t, at.Caption, n.ShortState().Caption)
				assert.Equal(t, at.AtUs, n.ShortState().AtUs, "the past stays as it was")
				assert.True(t, n.Session().Data().Run.AsDocumented, way.Variant)
				assert.Equal(t, goesWrong[i], n.Session().Data().Run.Bad, way.Variant)
				for n.ShortState().Screen != screen.Remember {
					require.True(t, goOn(t, n))
					follow(t, reloaded, n.Place().String(), nil)
					require.Equal(t, placeOf(n), placeOf(reloaded))
					require.Equal(t, viewOf(n), viewOf(reloaded))
				}
				assert.Greater(t, n.View().Closing.Stop, at.Position, "the card shows what came of it")
			}
		})
	}
}

func TestTheOtherWayIsOneIntentAwayAndKeepsEarlierGuesses(t *testing.T) {
	n := learning(t, "kudu-3266&stops=4-9&guess=4:1&at=9")
	assert.False(t, n.View().Decision.Open)
	do(t, n, script{Type: "decide", Variant: "news-first", On: true})
	assert.Equal(t, 8, n.State().Step)
	assert.Equal(t, map[int]int{4: 1}, n.View().Guesses)
	assert.Contains(t, n.Do(script{Type: "decide", Variant: "retry"}).Error, "has no variant")
	assert.Contains(t, learning(t, "keeping-copies").Do(script{Type: "decide"}).Error, "nothing to decide")
}

func TestToAScriptALessonIsAtItsEndAlsoWhereTheLastStopIsSkipped(t *testing.T) {
	n := withCourse(t, "version 3\nlesson why-replicate\n note 1 : A note keeps the archived lesson.\n", "", "#part=1")
	require.Contains(t, pressAll(t, n, "next"), "remember")
	run := n.Session().Data().Run
	require.Less(t, run.PathEnd(), len(run.Stops))
	assert.Equal(t, []int{n.ShortState().Steps, run.PathEnd()}, []int{n.ShortState().Step, n.ShortState().Position})
}

// clickRacer looks for a racer in the picture as the pointer would, and lets it go first as the page does.
func clickRacer(t *testing.T, n *Navigator, racer int) {
	t.Helper()
	require.True(t, showsRacer(n, racer))
	ways := n.View().Decision.Ways
	way := ways[slices.IndexFunc(ways, func(w protocol.Way) bool { return w.Racer == racer })]
	do(t, n, script{Type: "decide", Variant: way.Variant, On: true})
}

func showsRacer(n *Navigator, racer int) bool {
	const pitch = 40
	for y := float32(pitch / 2); y < 700; y += pitch {
		for x := float32(pitch / 2); x < n.Page.Room.Size.X; x += 2 * pitch {
			if n.Session().Display.Hit(x, y).Racer == racer {
				return true
			}
		}
	}
	return false
}

func TestTheHarmlessOrderIsPlayedToItsEndAndThenTheOther(t *testing.T) {
	testsize.NeedsFull(t)
	for _, address := range []string{"kudu-3266&at=7", "soft-state&at=4", "cassandra-echo-race&at=9"} {
		n := learning(t, address)
		asked := n.ShortState().Step
		assert.Nil(t, n.View().Race, "the lesson's own picture stays")
		require.True(t, showsRacer(n, 1))
		clickRacer(t, n, 2)
		for !n.View().Decision.Invites {
			require.Equal(t, screen.Stop, n.ShortState().Screen)
			require.False(t, n.Session().Data().Run.Bad, address)
			do(t, n, next)
		}
		assert.Equal(t, n.Session().Data().Run.PathEnd(), n.ShortState().Position)

		do(t, n, next)
		assert.True(t, n.Session().Data().Run.Bad, address)
		assert.Equal(t, asked+1, n.ShortState().Step)
		assert.True(t, n.View().Replays)
		assert.Contains(t, pressAll(t, n, "next"), "remember")
	}
}

func TestALearnerWhoHasSeenTheFailureIsNotShownItAgain(t *testing.T) {
	n := learning(t, "kudu-3266&at=7")
	clickRacer(t, n, 1)
	assert.True(t, n.Session().Data().Run.Bad)
	do(t, n, script{Type: "decide", Variant: "news-first", On: true})
	for n.ShortState().Screen == screen.Stop {
		assert.True(t, n.ShortState().Variant == "news-first" || n.State().Step > 8, "stop %d", n.State().Step)
		assert.False(t, n.View().Decision.Invites)
		do(t, n, next)
	}
}

// With most seeds the news comes first in both variants, so a click on the question could not be honoured.
func TestAnOrderThatCannotBeHadIsNotOffered(t *testing.T) {
	n := learning(t, "kudu-3266&seed=1&at=7")
	require.False(t, n.Session().Data().Run.Bad)
	assert.Nil(t, n.View().Decision)
	assert.False(t, showsRacer(n, 1))
}

func TestAQuestionAfterTheRaceIsStillAsked(t *testing.T) {
	n := learning(t, "cassandra-echo-race&at=11")
	assert.Empty(t, n.View().Unasked)
	assert.Contains(t, n.View().Prompt.Text, "What will bob be told?")
}

func TestALinkToTheChangesOfALessonWithOneCureOpensThatCure(t *testing.T) {
	for address, want := range map[string]string{
		"etcd-rejoin&screen=changes":          "cure pre-vote",
		"raft-leader-election&screen=changes": "cure cut-off",
		"cassandra-echo-race&cure=known-ring": "cure known-ring",
	} {
		n := learning(t, address)
		assert.Equal(t, want, nameOf(n))
		assert.Contains(t, pressAll(t, n, "next"), "remember")
	}
}

func TestACureIsPlayedToItsEndUnlessTheLearnersWayHasShownIt(t *testing.T) {
	captionsOfCure := func(way string) (captions []string) {
		n := learning(t, "etcd-add-member&at=3")
		do(t, n, script{Type: "decide", Variant: way})
		for n.ShortState().Screen != screen.Remember {
			if cure := n.State().Cure; cure != nil && cure.Caption != "" {
				captions = append(captions, cure.Caption)
			}
			require.True(t, goOn(t, n))
		}
		return captions
	}
	played := captionsOfCure("default")
	require.Len(t, played, 4)
	assert.Contains(t, played[3], "catches up")
	assert.Empty(t, captionsOfCure("as-learner"))
}
