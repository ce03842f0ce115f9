package navigator

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/shortrun"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
)

func TestEachWayOfADecisionIsToldToTheClosingCardAndReopens(t *testing.T) {
	for id, goesWrong := range map[string][]bool{
		"kudu-3266":        {true, false},
		"cassandra-17461":  {true, false},
		"soft-state":       {true, false},
		"kudu-server-dies": {true, true, true, false},
	} {
		t.Run(id, func(t *testing.T) {
			shortrun.Only(t, "kudu-3266")
			t.Parallel()
			n, reloaded := learning(t, id), newReloader(t, desktop)
			decision, stop := n.session.Run().Decision()
			for n.Place().Step < stop {
				require.True(t, goOn(t, n))
			}
			at, ways := n.Place(), decision.Ways
			require.Len(t, ways, len(goesWrong))
			assert.Equal(t, ways[0].Variant, at.Variant, "Step alone plays the documented run")

			for i, way := range ways {
				do(t, n, protocol.Intent{Type: "leave"}, protocol.Intent{Type: "decide", Variant: way.Variant})
				assert.Equal(t, !decision.Race, n.View().Decision != nil, "an order is dragged later, and not asked for")
				assert.Equal(t, at.Caption, n.Place().Caption)
				assert.Equal(t, at.AtUs, n.Place().AtUs, "the past stays as it was")
				assert.True(t, n.session.Run().AsDocumented, way.Variant)
				assert.Equal(t, goesWrong[i], n.session.Run().Bad, way.Variant)
				for n.Place().Screen != screen.Remember {
					require.True(t, goOn(t, n))
					reloaded.follow(t, n.Address().String(), nil)
					require.Equal(t, placeOf(n), placeOf(reloaded.Navigator))
					require.Equal(t, n.View(), reloaded.View())
				}
				assert.Greater(t, n.View().Closing.Stop, at.Step, "the card shows what came of it")
			}
		})
	}
}

func TestTheOtherWayIsOneIntentAwayAndKeepsEarlierGuesses(t *testing.T) {
	n := learning(t, "kudu-3266&stops=4-9&guess=4:1&at=9")
	assert.False(t, n.View().Decision.Open)
	do(t, n, protocol.Intent{Type: "decide", Variant: "news-first", On: true})
	assert.Equal(t, 8, n.State().Step)
	assert.Equal(t, map[int]int{4: 1}, n.View().Guesses)
	assert.Contains(t, n.Do(protocol.Intent{Type: "decide", Variant: "retry"}).Error, "no way")
	assert.Contains(t, learning(t, "kudu-1353").Do(protocol.Intent{Type: "decide"}).Error, "nothing to decide")
}

func TestALearnerSkipsStopsThatLinksAndScriptsStillReach(t *testing.T) {
	for _, c := range []struct {
		from, intent string
		want         int
	}{
		{"0", "next", 3}, {"3", "previous", 0}, {"1", "next", 2}, {"9", "previous", 8}, {"0", "step", 1}, {"3", "back", 2},
	} {
		n := learning(t, "kudu-basics&at="+c.from)
		do(t, n, protocol.Intent{Type: c.intent})
		assert.Equal(t, c.want, n.Place().Step, c)
	}
	details := learning(t, "kudu-basics")
	do(t, details, protocol.Intent{Type: "learn"}, next)
	assert.Equal(t, 1, details.Place().Step)
}

func TestReleasedLinksToCardsOpenWhatHasTheirContent(t *testing.T) {
	for address, want := range map[string]string{
		"kudu-3266&screen=happened":    "happened",
		"why-replicate&screen=changes": "changes",
		"raft-election&screen=changes": "cure pre-vote",
		"cassandra-17461&cure=v2":      "cure v2",
	} {
		n := learning(t, address)
		assert.Equal(t, want, nameOf(n))
		if want == "happened" {
			assert.NotNil(t, n.View().Closing)
		} else {
			assert.Contains(t, pressAll(t, n, "next"), "remember")
		}
	}
}
