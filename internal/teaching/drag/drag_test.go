package drag_test

import (
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/internal/teaching/compare"
	"tabletop/internal/teaching/drag"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
)

// knownRaces caches each lesson's Race, because drag.New runs the lesson at every value of its knob. A Race is not safe
// for concurrent use, so only the subtests of different lessons may run in parallel.
var knownRaces sync.Map

func raceOf(t *testing.T, id string) *drag.Race {
	t.Helper()
	if race, ok := knownRaces.Load(id); ok {
		return race.(*drag.Race)
	}
	sc, err := scenes.Find(id)
	require.NoError(t, err)
	race, err := drag.New(sc)
	require.NoError(t, err)
	knownRaces.Store(id, race)
	return race
}

// forEachRace runs a test for every lesson that has a knob.
func forEachRace(t *testing.T, test func(*testing.T, *drag.Race)) {
	for _, sc := range scenes.Catalogue() {
		if sc.Knob != nil {
			t.Run(sc.ID, func(t *testing.T) {
				testsize.NeedsFullExcept(t, "cassandra-echo-race", "etcd-slow-disk")
				t.Parallel()
				test(t, raceOf(t, sc.ID))
			})
		}
	}
}

// sweep runs a variant at every position of the handle.
func sweep(t *testing.T, race *drag.Race, variant string) (runs []*scenes.Run) {
	for _, at := range race.Scene.Knob.Positions() {
		run, err := race.Run(variant, at)
		require.NoError(t, err)
		runs = append(runs, run)
	}
	return runs
}

func flips(bad []bool) int { return len(slices.Compact(slices.Clone(bad))) - 1 }

func TestTheOutcomeChangesOnlyWhereTheRacersChangeOrder(t *testing.T) {
	forEachRace(t, func(t *testing.T, race *drag.Race) {
		sc := race.Scene
		lesson, err := sc.Result(scenes.Options{})
		require.NoError(t, err)
		runs := sweep(t, race, sc.Knob.Variant)
		require.GreaterOrEqual(t, len(runs), 30)
		var bad []bool
		for _, run := range runs {
			at := drag.PositionOf(run)
			bad = append(bad, run.Bad)
			assert.True(t, run.Roles.Match(lesson.Roles), at)
			if at == race.Start || at == race.Far {
				assert.Equal(t, at == race.Start, run.Bad, "the failure is shown first, and then the other order")
			}
			_, reason := run.Reason()
			assert.NotEmpty(t, reason, at)
			if sequence := run.Sequence(); len(sequence.Racers) > 0 {
				winner, _ := sequence.Winner()
				assert.Equal(t, run.Bad, winner == 0, at)
				require.NotEmpty(t, sequence.Outcomes, at)
				assert.Equal(t, run.Bad, sequence.Outcomes[0].Bad, at)
			}
		}
		assert.Equal(t, 1, flips(bad))
	})
}

func TestOnlySeparateDrawsKeepTheOutcomeFromFlippingBackAndForth(t *testing.T) {
	testsize.NeedsFull(t)
	sc := raceOf(t, "kudu-3266").Scene
	flipsOf := func(draws string, seed uint64) int {
		var bad []bool
		for at := trace.Time(0); at <= 30_000; at += 1000 {
			// The client is a fresh one, as in the ticket. Its many messages give the draws more chances to shift.
			settings := []trace.Setting{sc.Knob.Setting(at), {Key: engine.DrawsKey, Value: draws}}
			result, err := sc.Verdict(scenes.Options{Seed: seed, Settings: settings})
			require.NoError(t, err)
			bad = append(bad, result.Outcome == "anomaly")
		}
		return flips(bad)
	}
	// Separate draws fix each message's delays, but not its place in a queue. In these runs a client that asks a little
	// later gets ahead of another message, so the earliest questions are not the first to be read.
	overtakes := []uint64{4484, 4708}
	const manyFlips = 5
	var mostShared, mostSeparate int
	for seed := uint64(4330); seed < 4330+testsize.Seeds[uint64](40); seed++ {
		if mostShared < manyFlips {
			mostShared = max(mostShared, flipsOf("shared", seed))
		}
		if !slices.Contains(overtakes, seed) {
			mostSeparate = max(mostSeparate, flipsOf(engine.SeparateDraws, seed))
		}
	}
	assert.GreaterOrEqual(t, mostShared, manyFlips)
	assert.Equal(t, 1, mostSeparate)
	for _, seed := range overtakes {
		assert.Equal(t, 2, flipsOf(engine.SeparateDraws, seed), "seed %d", seed)
	}
}

func TestTheOtherRacerStaysWhereItIs(t *testing.T) {
	testsize.NeedsFull(t)
	for id, still := range map[string]int{"kudu-3266": 1, "soft-state": 1, "cassandra-echo-race": 0} {
		race := raceOf(t, id)
		var times []trace.Time
		for _, run := range sweep(t, race, race.Scene.Knob.Variant) {
			sequence := run.Sequence()
			times = append(times, sequence.Racers[still].At-sequence.Began)
		}
		// A master has two threads, so the dragged request can keep another message waiting for a moment.
		assert.InEpsilon(t, int64(slices.Min(times)), int64(slices.Max(times)), 0.01, id)
	}
}

func TestSeparateDrawsGoWrongAsOftenAsSharedOnes(t *testing.T) {
	testsize.NeedsFull(t)
	const runs = 600
	for id, at := range map[string]trace.Time{"kudu-3266": 10_000, "cassandra-echo-race": 2000} {
		sc := raceOf(t, id).Scene
		shared, err := compare.CountKnob(sc, sc.Knob.OptionsOf(sc.DefaultVariant, at), 1, runs)
		require.NoError(t, err)
		separate, err := compare.CountKnob(sc, sc.Knob.DragOptions(sc.DefaultVariant, at, 0), 1, runs)
		require.NoError(t, err)
		assert.InDelta(t, shared.Bad(), separate.Bad(), 50, "three standard deviations of the difference, in %s", id)
	}
}

func TestACureHoldsAtEveryPositionAndWhatIsNoCureDoesNot(t *testing.T) {
	testsize.NeedsFull(t)
	for name, cures := range map[string]bool{
		"kudu-3266 read-index": true, "kudu-3266 clock-lease": true, "kudu-3266 check-quorum": false, "kudu-3266 retry": false,
		"cassandra-echo-race wait": true, "cassandra-echo-race retry": true,
	} {
		id, variant, _ := strings.Cut(name, " ")
		race := raceOf(t, id)
		require.True(t, drag.Cures(race.Scene, variant))
		runs := sweep(t, race, variant)
		assert.Equal(t, cures, !slices.ContainsFunc(runs, func(run *scenes.Run) bool { return run.Bad }), name)
		assert.NotNil(t, race.Diagram(runs[0]).Handle, name)
	}
}

func TestAChangeInWhichTheHandleMovesNothingHasNoHandle(t *testing.T) {
	race := raceOf(t, "cassandra-echo-race")
	lucky, err := race.Run("known-ring", race.Start)
	require.NoError(t, err)
	assert.Nil(t, race.Diagram(lucky).Handle)

	late, err := race.Scene.Run(scenes.Options{Variant: "retry", Details: true})
	require.NoError(t, err)
	assert.Nil(t, race.Diagram(late).Handle, "its own settings hold the reply back for far longer than the handle would say")
}

func TestASceneWithoutASeedGetsOneWithBothOrders(t *testing.T) {
	source := raceOf(t, "kudu-3266").Scene.Text
	require.Contains(t, source, "  seed     3714\n")
	sc, err := scenes.Parse("own.scene", []byte(strings.Replace(source, "  seed     3714\n", "", 1)))
	require.NoError(t, err)
	race, err := drag.New(sc)
	require.NoError(t, err)
	assert.NotEqual(t, uint64(1), race.Seed, "that seed does not show both orders with the lesson's roles")
	harmful, err := race.Run(sc.DefaultVariant, race.Start)
	require.NoError(t, err)
	harmless, err := race.Run(sc.DefaultVariant, race.Far)
	require.NoError(t, err)
	assert.Equal(t, []bool{true, false}, []bool{harmful.Bad, harmless.Bad})
}
