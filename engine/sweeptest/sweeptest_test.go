package sweeptest

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestALongerRunTakesMoreOfTheSameCases(t *testing.T) {
	var before []int
	for _, run := range []struct {
		long string
		size int
	}{{"", 100}, {"1", 200}, {"all", 1000}} {
		t.Setenv("TABLETOP_LONG", run.long)
		assert.Equal(t, run.size, Size(100, 1000))
		var taken []int
		for i := range 1000 {
			if Takes(strconv.Itoa(i), 10) {
				taken = append(taken, i)
			}
		}
		assert.InEpsilon(t, run.size, len(taken), 0.3)
		assert.Subset(t, taken, before)
		before = taken
	}
}
