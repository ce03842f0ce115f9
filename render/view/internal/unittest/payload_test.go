package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/pictures/shared/payload"
)

func TestPlainLabel(t *testing.T) {
	for text, want := range map[string]string{
		vocab.ResultNotFound: "not found",
		vocab.HandshakeLabel: "connect",
		"NOT_THE_LEADER":     "not the leader",
		"create orders":      "create orders",
	} {
		assert.Equal(t, want, payload.PlainLabel(text))
	}
}
