package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/export/storyboard"
	"tabletop/scenes"
)

func TestARecordedScenesOwnQuoteReplacesTheLinesThatAreFound(t *testing.T) {
	sc, err := scenes.Find("raft-snapshot-recorded")
	require.NoError(t, err)
	lesson, err := storyboard.Play(sc, scenes.Options{})
	require.NoError(t, err)
	grounds := lesson.Story.Grounds
	assert.Contains(t, grounds[0].Lines[0].Text, "became leader", "this stop has no quote")
	require.Len(t, grounds[1].Lines, 1)
	assert.Equal(t, 119, grounds[1].Lines[0].Line)
}
