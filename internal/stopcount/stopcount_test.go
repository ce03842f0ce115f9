package stopcount

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestLabel(t *testing.T) {
	for position, want := range []string{"0", "0+", "1", "2", "2+", "3", "3+"} {
		assert.Equal(t, want, Label([]int{2, 3, 5}, position), "position %d", position)
	}
	assert.Equal(t, "1", Label([]int{0, 4}, 0), "a talk can choose the opening")
}
