//go:build e2e

package e2e

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAReleasedTalkKeepsItsImageAndItsQuestions(t *testing.T) {
	t.Parallel()
	keepsTalk(t, releasedSeventh)
}

func TestAReleasedPostMortemWithAnAccountKeepsItsStops(t *testing.T) {
	t.Parallel()
	var files map[string][]any
	readJSON(t, releasedSeventh+"stops.json", &files)
	require.Len(t, files, 1)
	keepsStops(t, releasedSeventh, files)
}

func TestReleasedGuessesAboutASingleMasterKeepTheirGrades(t *testing.T) {
	t.Parallel()
	keepsGuesses(t, releasedSeventh)
}
