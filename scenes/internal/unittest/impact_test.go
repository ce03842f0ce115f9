package unittest

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/scenes/impact"
)

func TestOf(t *testing.T) {
	for _, c := range []struct {
		without, with, runs int
		want                impact.Impact
	}{
		{0, 0, 200, impact.NotNeeded},
		{10, 9, 200, impact.None},
		{200, 170, 200, impact.None},
		{impact.EnoughBad - 1, 0, 100, impact.Unclear},
		{impact.EnoughBad, 0, 1_000_000, impact.Cures},
		{13, 8, 200, impact.Unclear},
		{0, 3, 200, impact.Unclear},
		{100, 80, 100, impact.Partly},
		{200, 21, 200, impact.Partly},
		{200, 20, 200, impact.Helps},
		{69, 200, 200, impact.Harms},
		{1, 0, 1, impact.Unclear},
	} {
		assert.Equal(t, c.want, impact.Of(c.without, c.with, c.runs), "%+v", c)
	}
}

func TestChanceIsRarelyTakenForAnEffect(t *testing.T) {
	const runs, comparisons = 200, 2000
	random := rand.New(rand.NewPCG(1, 1))
	bad := func(percent int) (n int) {
		for range runs {
			if random.IntN(100) < percent {
				n++
			}
		}
		return n
	}
	effects := func(without, with int) (n int) {
		for range comparisons {
			if impact.Of(bad(without), bad(with), runs) >= impact.Harms {
				n++
			}
		}
		return n
	}
	for _, percent := range []int{2, 10, 50} {
		assert.Less(t, effects(percent, percent), comparisons/200, "%d %%", percent)
	}
	assert.Greater(t, effects(10, 0), comparisons*95/100, "a real cure is seen")
}
