package navigator

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAMistypedVerbIsToldTheNearestOne(t *testing.T) {
	for _, intent := range []string{"command", "act"} {
		s := opened(t)
		assert.EqualError(t, s.try(script{Type: intent, Text: "puase A"}),
			`unknown command "puase": did you mean pause?`)
		assert.ErrorContains(t, s.try(script{Type: intent, Text: "explode A"}),
			`unknown command "explode": want one of pause, resume,`)
	}
}
