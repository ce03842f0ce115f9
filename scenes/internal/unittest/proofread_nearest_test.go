package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/scenes/proofread"
)

func TestNearest(t *testing.T) {
	valid := []string{"stop", "caption", "captions", "is", "transfer-leadership"}
	for wrong, want := range map[string]string{
		"stpo":             "stop", // A swap is one edit.
		"STOP":             "stop",
		"captoin":          "caption", // "captions" is near too, but needs two edits.
		"spot":             "",        // Four letters allow only one edit.
		"it":               "",        // Two letters allow none.
		"trnsfr-leadrship": "transfer-leadership",
		"trnsfr-leadrshp":  "", // No word is long enough for four edits.
		"stop":             "", // A valid word is not its own correction.
	} {
		assert.Equal(t, want, proofread.Nearest(wrong, valid), wrong)
	}
}
