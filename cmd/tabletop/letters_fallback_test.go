package main

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestALetterIsDrawnOrReportedOnce(t *testing.T) {
	var f fallbackFont
	for letter, inFont := range map[rune]bool{'Ł': true, 'Ж': true, 'λ': true, '新': false} {
		for range 2 {
			_, drawn := f.Bitmap(0, letter, 16, 0)
			assert.Equal(t, inFont, drawn, "%c", letter)
		}
	}
	assert.Equal(t, []rune{'新'}, f.TakeLacking())
	assert.Empty(t, f.TakeLacking())
}

func TestALackingLetterIsOneEmWide(t *testing.T) {
	var f fallbackFont
	lacking, ok := f.Advance(0, '新')
	assert.True(t, ok)
	assert.EqualValues(t, 1, lacking)
	known, _ := f.Advance(0, 'Ł')
	assert.InDelta(t, 0.6, known, 0.2)
}
