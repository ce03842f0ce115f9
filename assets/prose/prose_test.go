package prose

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheConjunctionStandsBeforeTheLastItem(t *testing.T) {
	items := []string{"A", "B", "C"}
	for count, want := range []string{"", "A", "A and B", "A, B and C"} {
		assert.Equal(t, want, And(items[:count]))
	}
	assert.Equal(t, "A, B or C", Or(items))
}
