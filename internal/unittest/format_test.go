package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/internal/rehearsal/format"
)

func TestPercentNeverRoundsSomeToNoneOrAll(t *testing.T) {
	for n, want := range map[int]string{0: "0 %", 1: "1 %", 124: "12 %", 125: "13 %", 999: "99 %", 1000: "100 %"} {
		assert.Equal(t, want, format.Percent(n, 1000))
	}
}
