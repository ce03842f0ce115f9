package inject

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAMessageIsSelectedByItsLabelAndItsPlace(t *testing.T) {
	for _, c := range []struct {
		selector, label string
		nth             int // 0 if the selector is invalid
	}{
		{"", "", 1},
		{"lead now", "lead now", 1},
		{"lead now nth=2", "lead now", 2},
		{"nth=3", "", 3},
		{"vote nth=0", "", 0},
		{"vote nth=last", "", 0},
	} {
		label, nth, err := parseSelector(strings.Fields(c.selector))
		assert.Equal(t, c.nth == 0, err != nil, c.selector)
		assert.Equal(t, c.label, label, c.selector)
		assert.Equal(t, c.nth, nth, c.selector)
	}
}
