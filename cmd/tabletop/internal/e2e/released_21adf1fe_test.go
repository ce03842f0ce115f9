//go:build e2e

package e2e

import (
	"encoding/json"
	"html"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/report"
)

func TestReleasedArticlesKeepTheirAddresses(t *testing.T) {
	t.Parallel()
	command(t)
	var players map[string]string
	readJSON(t, releasedNinth+"articles.json", &players)
	require.NotEmpty(t, players)
	for folder, player := range players {
		article := readText(t, filepath.Join(work, "site", folder, "index.html"))
		assert.True(t, strings.Contains(article, `href="../../`+html.EscapeString(player)+`"`), "%s leads to %s", folder, player)
	}
}

// reports.json has the trace's observations.
func TestAReleasedTraceOpensWholeWithoutItsRepair(t *testing.T) {
	t.Parallel()
	const file = releasedNinth + "observations.trace"
	require.Contains(t, readText(t, file), "Bring back m3")
	for _, args := range []string{"replay " + file + " --brief", "replay " + file + " --full", "replay " + file + " --json",
		"export " + file + " --to ticket --out -", "export " + file + " --to handout --out -"} {
		status, stdout, stderr := call(t, strings.Fields(args)...)
		require.Equal(t, exitOK, status, stderr)
		words := strings.Join(strings.Fields(stdout), " ")
		assert.Contains(t, words, "m3 crashed or was killed", args)
		assert.Contains(t, words, "its advice has been withdrawn", args)
		assert.NotContains(t, words, "Bring back", args)
		assert.NotContains(t, words, "#replace-a-failed-machine", args)
	}

	_, stdout, _ := call(t, "replay", file, "--json")
	var r report.Report
	require.NoError(t, json.Unmarshal([]byte(stdout), &r))
	require.Len(t, r.Incidents, 1)
	assert.Equal(t, report.CauseCrash, r.Incidents[0].Cause.Kind)
	assert.NotEmpty(t, r.Incidents[0].Observations)
}

func TestAReleasedPostMortemIsSavedAgainWithItsEditedObservationButWithoutItsRepair(t *testing.T) {
	t.Parallel()
	const file = releasedNinth + "post-mortem.html"
	require.Contains(t, readText(t, file), "Bring back m3")
	status, savedAgain, stderr := call(t, "export", file, "--to", "handout", "--out", "-")
	require.Equal(t, exitOK, status, stderr)
	for _, text := range []string{html.EscapeString("The first <b>alert</b> fires."), "Nobody was on call.",
		"One more failure", "its advice has been withdrawn"} {
		assert.True(t, strings.Contains(savedAgain, text), text)
	}
	assert.False(t, strings.Contains(savedAgain, "Bring back"))
}

func TestAReleasedPostMortemWithAnEditedObservationKeepsItsStops(t *testing.T) {
	t.Parallel()
	var files map[string][]any
	readJSON(t, releasedNinth+"stops.json", &files)
	require.Len(t, files, 1)
	keepsStops(t, releasedNinth, files)
}
