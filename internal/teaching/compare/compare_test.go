package compare_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/internal/teaching/compare"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
)

// seeds returns how many seeds to run: the given number in the long tests, and otherwise just enough to tell the ends
// of a knob apart.
func seeds(long int) int { return testsize.ForRelease(24, long) }

func find(t *testing.T, id string) *scenes.Scene {
	sc, err := scenes.Find(id)
	require.NoError(t, err)
	return sc
}

func run(t *testing.T, sc *scenes.Scene, o scenes.Options) *scenes.Run {
	o.Details = true
	r, err := sc.Run(o)
	require.NoError(t, err)
	return r
}

func count(t *testing.T, sc *scenes.Scene, o scenes.Options, n int) compare.Counts {
	c, err := compare.Count(sc, o, 1, n)
	require.NoError(t, err)
	return c
}

func countKnob(t *testing.T, sc *scenes.Scene, o scenes.Options, n int) compare.Counts {
	c, err := compare.CountKnob(sc, o, 1, n)
	require.NoError(t, err)
	return c
}

func scenesWithAKnob() []*scenes.Scene {
	return slices.DeleteFunc(scenes.Catalogue(), func(sc *scenes.Scene) bool { return sc.Knob == nil })
}

// knobs has, for each lesson with a knob, a phrase from the sentence about a bad run and about a good run, and whether
// most runs are bad at the first value.
func knobs() map[string]struct {
	bad, good string
	badFirst  bool
} {
	type knob = struct {
		bad, good string
		badFirst  bool
	}
	return map[string]knob{
		"kudu-3266":            {"answers from its old memory", "gives no stale answer", true},
		"cassandra-echo-race":  {"the order times out", "it asks node4 too", false},
		"kudu-server-dies":     {"lose their majority", "replaced in time", true},
		"soft-state":           {"knows too few servers", "the table is created", true},
		"raft-leader-election": {"neither wins", "gets the vote and wins", true},
		"etcd-slow-disk":       {"is elected", "still leads", false},
		"lease-clock":          {"The answer is stale", "gives no answer", false},
	}
}

func TestTheBarsOfAKnobAreTheCountsOfAHunt(t *testing.T) {
	for _, sc := range scenesWithAKnob() {
		t.Run(sc.ID, func(t *testing.T) {
			testsize.NeedsFullExcept(t, "cassandra-echo-race")
			t.Parallel()
			lesson, err := sc.Run(scenes.Options{})
			require.NoError(t, err)
			require.True(t, lesson.AsDocumented, "the counts of runs in which nothing happens would agree too")
			for _, value := range sc.Knob.Values {
				var tally scenes.Tally
				o := sc.Knob.Options(value)
				for o.Seed = 1; tally.Runs < testsize.ForRelease(4, compare.KnobRuns); o.Seed++ {
					sample, err := sc.Measure(o)
					require.NoError(t, err)
					tally.Add(sample)
				}
				want := tally.Anomalies + tally.Timeouts
				if name := sc.BadText(o.Variant); name != "" {
					want = tally.Counts[slices.IndexFunc(tally.Counts, func(c scenes.Count) bool { return c.Text == name })].Runs
				}
				bar := countKnob(t, sc, o, tally.Runs)
				assert.Equal(t, want, bar.Bad(), value)
				for i, whole := range count(t, sc, o, tally.Runs) {
					assert.Equal(t, whole.Bad, bar[i].Bad, "%s, seed %d", value, i+1)
					assert.Equal(t, whole.Roles, bar[i].Roles, "%s, seed %d", value, i+1)
				}
			}
		})
	}
}

func TestTheEndsOfAKnobDifferAsItsSentencesSay(t *testing.T) {
	for _, sc := range scenesWithAKnob() {
		require.Contains(t, knobs(), sc.ID)
		t.Run(sc.ID, func(t *testing.T) {
			testsize.NeedsFullExcept(t, "cassandra-echo-race")
			t.Parallel()
			k, want := sc.Knob, knobs()[sc.ID]
			for i, value := range []string{k.Values[0], k.Values[len(k.Values)-1]} {
				o := k.Options(value)
				o.Seed = countKnob(t, sc, o, seeds(compare.KnobRuns)).Typical()
				assert.Equal(t, want.badFirst == (i == 0), run(t, sc, o).Bad, "a typical run at %s", value)
			}
			for n, value := range k.Values {
				o := k.Options(value)
				for i := range seeds(compare.KnobRuns) / 8 {
					o.Seed = uint64(1 + i + n)
					r := run(t, sc, o)
					assert.Contains(t, compare.Sentence(r, r.KnobStop()),
						map[bool]string{true: want.bad, false: want.good}[r.Bad], "%s, seed %d", value, o.Seed)
					assert.NotEmpty(t, r.Stops[r.KnobStop()-1].Focus().Subjects, "%s, seed %d", value, o.Seed)
				}
			}
		})
	}
}

func TestTheModelIsNearTheRealPoints(t *testing.T) {
	testsize.NeedsFull(t)
	points := 0
	for _, sc := range scenesWithAKnob() {
		for _, real := range sc.Knob.Real {
			bad := countKnob(t, sc, sc.Knob.Options(real.Value), compare.KnobRuns).Bad()
			assert.InDelta(t, 100*real.Bad/real.Runs, bad, 15, "%s at %s", sc.ID, real.Value)
			points++
		}
	}
	assert.Positive(t, points)
}

func TestAKnobsRunEndsAtItsVerdict(t *testing.T) {
	sc := find(t, "kudu-server-dies")
	o := sc.Knob.Options("0s")
	whole, early := count(t, sc, o, 1)[0], countKnob(t, sc, o, 1)[0]
	assert.True(t, whole.Bad && early.Bad)
	assert.Equal(t, check.Timeout, whole.Outcome)
	assert.Equal(t, check.Clean, early.Outcome, "the write that times out comes after the verdict")
}

// history lists who was elected and what clients were told up to a stop, without the times.
func history(r *scenes.Run, stop int) (all []string) {
	t := r.Trace
	for _, e := range t.Events[:r.Stops[stop-1].Event+1] {
		if e.Kind == trace.Elected && e.Group == t.MainGroup() {
			all = append(all, fmt.Sprint(t.Node(e.Node).ID, " leads ", e.Term))
		} else if e.Kind == trace.Return {
			all = append(all, t.Text(t.Events[e.Cause].Text)+": "+t.Text(e.Text))
		}
	}
	return all
}

// awaitedStops returns the positions of the stops without a name, which are those that a pair compares.
func awaitedStops(r *scenes.Run) (positions []int) {
	for i, stop := range r.Stops {
		if !stop.Added {
			positions = append(positions, i+1)
		}
	}
	return positions
}

func TestRunsAreEqualBeforeTheStopAtWhichTheyPart(t *testing.T) {
	pairs, differing := 0, 0
	for _, sc := range testsize.Sample(t, scenes.Catalogue(), 8) {
		if sc.Kind == scenes.Recorded || sc.Sandbox {
			continue
		}
		original := run(t, sc, scenes.Options{})
		for _, v := range sc.Changes() {
			changed := run(t, sc, scenes.Options{Variant: v.ID})
			p := compare.NewPair(original, changed)
			ofOriginal, ofChanged := awaitedStops(original), awaitedStops(changed)
			if p.Parts == 0 {
				assert.Len(t, ofChanged, len(ofOriginal))
				assert.Equal(t, original.Outcome, changed.Outcome, "%s %s", sc.ID, v.ID)
			}
			for i, stop := range ofChanged {
				if stop < p.Parts || p.Parts == 0 {
					assert.Equal(t, history(original, ofOriginal[i]), history(changed, stop), "%s %s, stop %d", sc.ID, v.ID, stop)
				}
			}
			pairs++
			if !slices.Equal(history(original, len(original.Stops)), history(changed, len(changed.Stops))) {
				differing++
			}
		}
	}
	assert.Greater(t, differing, pairs/2, "the histories tell runs apart")
}

func TestACureIsShownWhereItActsAndSaysWhy(t *testing.T) {
	for _, c := range []struct {
		scene, variant string
		parts, stop    int
		sentence       string
	}{
		{"kudu-3266", "read-index", 8, 8, "A first asks a majority"},
		{"kudu-3266", "clock-lease", 8, 8, "A's lease ran out"},
		{"kudu-3266", "check-quorum", 0, 8, "does not help"},
		{"kudu-3266", "no-prevote", 5, 8, "all the same"},
		{"kudu-1353-stuck-alter", "full-report", 8, 9, "full reports tell M1"},
		{"kudu-1353-stuck-alter", "hard-state", 8, 8, "loaded from disk"},
		{"cassandra-echo-race", "wait", 10, 11, "waits for the echo"},
		{"etcd-slow-disk", "long-timeout", 6, 6, "outlasts the stall"},
		{"recover-dead-master", "copy", 6, 7, "no longer has the oldest entries"},
		{"raft-partition", "check-quorum", 7, 7, "steps down while it is still cut off"},
		{"failover", "today", 1, 4, "knew the servers already"},
	} {
		sc := find(t, c.scene)
		p := compare.NewPair(run(t, sc, scenes.Options{}), run(t, sc, scenes.Options{Variant: c.variant}))
		assert.Equal(t, []int{c.parts, c.stop}, []int{p.Changed.Run.Number(p.Parts), p.Changed.Run.Number(p.Changed.Stop)}, "%s %s", c.scene, c.variant)
		assert.Contains(t, p.Sentence(), c.sentence)
	}
}

func TestNoSentenceIsSaidOfABadRunAndOfAGoodOne(t *testing.T) {
	testsize.NeedsFull(t)
	for _, id := range []string{"kudu-3266", "cassandra-echo-race"} {
		t.Run(id, func(t *testing.T) {
			t.Parallel()
			sc, bad, seen := find(t, id), map[string]bool{}, map[bool]bool{}
			for seed := uint64(1); seed <= uint64(seeds(compare.PairRuns)); seed++ {
				original := run(t, sc, scenes.Options{Seed: seed})
				for _, v := range sc.Changes() {
					p := compare.NewPair(original, run(t, sc, scenes.Options{Seed: seed, Variant: v.ID}))
					for _, side := range []compare.Side{p.Original, p.Changed} {
						if was, said := bad[side.Sentence()]; said {
							require.Equal(t, was, side.Run.Bad, "seed %d, %s: %s", seed, v.ID, side.Sentence())
						}
						bad[side.Sentence()], seen[side.Run.Bad] = side.Run.Bad, true
					}
				}
			}
			assert.Len(t, seen, 2)
		})
	}
}
