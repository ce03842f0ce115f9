package assets_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/assets/prose"
)

func TestTheConjunctionStandsBeforeTheLastItem(t *testing.T) {
	items := []string{"A", "B", "C"}
	for count, want := range []string{"", "A", "A and B", "A, B and C"} {
		assert.Equal(t, want, prose.And(items[:count]))
	}
	assert.Equal(t, "A, B or C", prose.Or(items))
}
