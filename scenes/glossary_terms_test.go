package scenes_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/scenes"
)

func TestTermsIn(t *testing.T) {
	for _, c := range []struct {
		why, system, text string
		want              []string
	}{
		{"the longer of two overlapping terms counts", "kudu", "It wants a full report.", []string{"full report"}},
		{"a noun counts after an article, once", "kudu", "The Report, and the reports.", []string{"report"}},
		{"a noun counts before of", "kudu", "It has reports of that.", []string{"report"}},
		{"a verb does not count", "kudu", "It reports that.", nil},
		{"a part of a word does not count", "kudu", "The reporter.", nil},
		{"a term of another system does not count", "cassandra", "It wants a full report.", nil},
	} {
		var got []string
		for _, term := range (&scenes.Scene{System: c.system}).TermsIn(c.text) {
			got = append(got, term.Forms[0])
		}
		assert.Equal(t, c.want, got, c.why)
	}
}
