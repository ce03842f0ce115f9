package testsize

import (
	"flag"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestEachLevelDoesMoreThanTheOneBefore(t *testing.T) {
	chosen := flag.Lookup("test.run").Value
	defer func(before string) { require.NoError(t, chosen.Set(before)) }(chosen.String())
	for _, c := range []struct {
		level, run         string
		ran, sample, seeds int
	}{{"", "", 0, 2, 100}, {"", "Level", 1, 4, 100}, {"full", "", 1, 4, 100}, {"release", "", 2, 4, 1000}} {
		t.Setenv("TABLETOP_TESTS", c.level)
		require.NoError(t, chosen.Set(c.run))
		ran, taken := 0, 0
		for _, needs := range []func(testing.TB){NeedsFull, NeedsRelease} {
			t.Run(c.level, func(t *testing.T) {
				needs(t)
				ran++
			})
		}
		for i := range 1000 {
			if Takes(strconv.Itoa(i), 10) {
				taken++
			}
		}
		assert.Equal(t, c.ran, ran, c)
		assert.Len(t, Sample(t, []int{1, 2, 3, 4}, 2), c.sample, c)
		assert.Equal(t, c.seeds, ForRelease(100, 1000), c)
		assert.Equal(t, min(c.seeds, 300), Seeds(100), c)
		assert.InEpsilon(t, c.seeds, taken, 0.3, c)
	}
	t.Setenv("TABLETOP_TESTS", "all")
	assert.Panics(t, func() { IsShort(t) })
}
