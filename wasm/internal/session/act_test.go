package session

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/wasm/internal/protocol"
)

func TestAMistypedVerbIsToldTheNearestOneFirst(t *testing.T) {
	for _, intent := range []string{"command", "act"} {
		s := opened(t)
		assert.ErrorContains(t, s.Do(protocol.Intent{Type: intent, Text: "puase A"}),
			`unknown command "puase": did you mean pause? Otherwise want one of pause, resume,`)
		assert.ErrorContains(t, s.Do(protocol.Intent{Type: intent, Text: "explode A"}),
			`unknown command "explode": want one of pause, resume,`)
	}
}
