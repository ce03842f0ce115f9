package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace/query"
)

func TestALoopIsWrittenOnceAndThenMarkedByNumber(t *testing.T) {
	round, err := query.ParseLoop("Round 1 : pause A ;read x;  resume A", nil)
	require.NoError(t, err)
	assert.Equal(t, &query.Loop{Title: "Round 1", Lines: []string{"pause A", "read x", "resume A"}}, round)

	marked, err := query.ParseLoop("3", round)
	require.NoError(t, err)
	assert.Equal(t, &query.Loop{Title: round.Title, Lines: round.Lines, Current: 3}, marked)

	for text, want := range map[string]string{
		"0": "no loop above has a line 0", "4": "no loop above has a line 4",
		"": "two to five lines", "pause A ; resume A": "two to five lines", "T : a ; ; b": "two to five lines",
		"T : a ; b ; c ; d ; e ; f": "two to five lines",
	} {
		_, err := query.ParseLoop(text, round)
		assert.ErrorContains(t, err, want, text)
	}
	_, err = query.ParseLoop("1", nil)
	assert.ErrorContains(t, err, "no loop above")
}

func FuzzParseLoop(f *testing.F) {
	f.Add("Round 1 : pause A ; resume A", "2")
	f.Fuzz(func(t *testing.T, first, second string) {
		before, _ := query.ParseLoop(first, nil)
		if l, err := query.ParseLoop(second, before); err == nil {
			assert.True(t, 0 <= l.Current && l.Current <= len(l.Lines))
			assert.NotContains(t, l.Lines, "")
		}
	})
}
