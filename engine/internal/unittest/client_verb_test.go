package unittest

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/internal/client"
)

func TestWhichWordsCanBeKeysAndValues(t *testing.T) {
	for word, isValid := range map[string]bool{
		"a-b_c.d/e:1":           true,
		strings.Repeat("é", 40): true,
		strings.Repeat("e", 41): false,
		"a=b":                   false,
		"a b":                   false,
		"NotFound":              false,
		"TimedOut":              false,
		"Unavailable":           false,
	} {
		assert.Equal(t, isValid, client.CheckWord("key", word) == nil, word)
	}
}
