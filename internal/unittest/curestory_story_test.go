package unittest

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/teaching/compare"
	"tabletop/internal/teaching/curestory"
	"tabletop/scenes"
)

// storyOf tells the variant "changed" of an etcd scene with the given script.
func storyOf(t *testing.T, script string) curestory.Story {
	t.Helper()
	sc, err := scenes.Parse("own.scene", []byte(`-- scene --
id      own
title   Own
system  etcd
-- cluster --
members A B C
clients client
-- variants --
default  clean  linearizable  As it is.
changed  clean  linearizable  election-timeout=5s  Longer timeouts.
-- script --
lead A
wait 1s
`+script))
	require.NoError(t, err)
	original, err := sc.Run(scenes.Options{Details: true})
	require.NoError(t, err)
	changed, err := sc.Run(scenes.Options{Variant: "changed", Details: true})
	require.NoError(t, err)
	return curestory.New(original, changed)
}

func TestALongCureKeepsItsFirstStopsAndItsAnswer(t *testing.T) {
	script := "stop role A leader\n  caption Both runs have this.\n"
	for i := range 5 {
		script += fmt.Sprintf("[changed] wait 10ms\n[changed] stop role A leader\n  caption Stop %d.\n", i)
	}
	script += "put x 1\nstop answered put x OK\n  caption Stored.\n  reason It works.\n"
	script += "[changed] wait 10ms\n[changed] stop role A leader\n  caption This comes after the answer.\n"
	assert.Equal(t, []int{2, 3, 4, 7}, storyOf(t, script).Stops)
}

func TestASceneWithoutStopsHasOnlyOutcomes(t *testing.T) {
	s := storyOf(t, "put x 1\nwait 1s\n")
	assert.Empty(t, s.Stops)
	_, with := s.Told()
	require.Len(t, with.Answers, 1)
	assert.Contains(t, with.Answers[0].Text, "x = 1 is stored")

	without, with := storyOf(t, "").Told()
	assert.Zero(t, without)
	assert.Zero(t, with)
}

func TestAWorkloadIsSummedUp(t *testing.T) {
	without, with := storyOf(t, "workload x at=B every=100ms within=3s\nwait 1s\ncrash A\nwait 15s\nstop process A crashed\n  caption A is down.\n").Told()
	assert.Regexp(t, `^\d+ of \d+ requests got no answer$`, with.Answers[0].Text)
	assert.True(t, with.Answers[0].Bad)
	assert.NotEqual(t, without.Answers[0], with.Answers[0])
}

func lessonsCure(t *testing.T, id, variant string) curestory.Story {
	t.Helper()
	sc, err := scenes.Find(id)
	require.NoError(t, err)
	original, err := sc.Run(scenes.Options{Details: true})
	require.NoError(t, err)
	changed, err := sc.Run(scenes.Options{Variant: variant, Details: true})
	require.NoError(t, err)
	return curestory.New(original, changed)
}

func TestACureSkipsNeitherAFaultNorTheRequestIfThereIsRoom(t *testing.T) {
	for _, c := range []struct{ lesson, variant, caption string }{
		{"create-through-failover", "result-cache", "M1 has crashed"},
		{"kudu-1353-stuck-alter", "persist-tservers", "stores the new name"},
		{"failover", "today", "request has to wait"},
	} {
		s, captions := lessonsCure(t, c.lesson, c.variant), ""
		for _, position := range s.Stops {
			captions += s.Caption(position)
		}
		assert.Contains(t, captions, c.caption, c.variant)
	}
}

func TestEachSideHasAllAnswersToTheRequest(t *testing.T) {
	without, with := lessonsCure(t, "failover", "today").Told()
	require.Len(t, without.Answers, 2)
	assert.Equal(t, "cannot create: 0 of 3 servers known (4 times)", without.Answers[0].Text)
	assert.Regexp(t, `^invoices created, after 40\.\d+ s$`, without.Answers[1].Text)
	assert.Equal(t, []bool{true, false}, []bool{without.Answers[0].Bad, without.Answers[1].Bad})
	require.Len(t, with.Answers, 1)
	assert.Regexp(t, `^invoices created, after 3\.\d+ s$`, with.Answers[0].Text)
}

func TestRunsAreShownOneByOneOnlyWhereChanceDecides(t *testing.T) {
	withBad := func(bad int) compare.Counts {
		counts := make(compare.Counts, compare.PairRuns)
		for i := range bad {
			counts[i].Bad = true
		}
		return counts
	}
	s := lessonsCure(t, "failover", "today")
	for bad, isByChance := range map[int]bool{0: false, 1: false, 10: true, 160: true, 199: false, 200: false} {
		assert.Equal(t, isByChance, s.IsByChance(withBad(bad), withBad(0)), bad)
		assert.Equal(t, isByChance, s.IsByChance(withBad(compare.PairRuns), withBad(bad)), bad)
	}
	assert.True(t, lessonsCure(t, "kudu-3266", "read-index").IsByChance(nil, nil), "a race is about chance before any run is counted")
}

func TestTheCountOfALuckyVariantHasItsVerdict(t *testing.T) {
	good := make(compare.Counts, compare.PairRuns)
	_, with := lessonsCure(t, "cassandra-echo-race", "known-ring").Tallies(good, good)
	assert.Contains(t, with.Share, "tests nothing")
}
