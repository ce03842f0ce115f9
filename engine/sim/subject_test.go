package sim_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/sim"
)

func TestADrawForOneSubjectChangesAnothersOnlyWhereTheyAreShared(t *testing.T) {
	drawAfter := func(others int, separate bool) uint64 {
		k := sim.New(7)
		if separate {
			k.SeparateDraws()
		}
		stream := k.Stream("service")
		for range others {
			stream.For(1).Uint64()
		}
		return stream.For(2).Uint64()
	}
	assert.Equal(t, drawAfter(0, true), drawAfter(3, true))
	assert.NotEqual(t, drawAfter(0, false), drawAfter(3, false))
}

func TestASeparateDrawGrowsWithItsBound(t *testing.T) {
	var last int64
	for bound := int64(1); bound < 200; bound++ {
		k := sim.New(7)
		k.SeparateDraws()
		drawn := k.Stream("elections").Below(bound)
		assert.GreaterOrEqual(t, drawn, last)
		assert.Less(t, drawn, bound)
		last = drawn
	}
	assert.Positive(t, last)
}
