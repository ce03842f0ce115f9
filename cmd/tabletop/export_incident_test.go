package main

import (
	"html"
	"image/gif"
	"image/png"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/render/slide"
)

const slowDisk = "../../scenes/recorded/etcd-slow-disk-recorded"

// handout is the result of an export to a handout.
type handout struct {
	status       int
	page, stderr string
}

func exportHandout(args ...string) (h handout) {
	h.status, h.page, h.stderr = call(append([]string{"export", "--to", "handout", "--out", "-"}, args...)...)
	return h
}

// slowDiskHandout is exported only once, because each export simulates all cures of the incident.
var slowDiskHandout = sync.OnceValue(func() handout { return exportHandout(slowDisk) })

func handoutCaptions(t *testing.T, args ...string) []string {
	t.Helper()
	return exportHandout(args...).captions(t)
}

func (h handout) captions(t *testing.T) (all []string) {
	t.Helper()
	require.Equal(t, exitOK, h.status, h.stderr)
	assert.Contains(t, h.stderr, "It holds the quoted log lines")
	for _, found := range regexp.MustCompile(`<h2>\d+\. (.*?)</h2>`).FindAllStringSubmatch(h.page, -1) {
		all = append(all, html.UnescapeString(found[1]))
	}
	return all
}

func TestExportsFollowTheStopsOfAnIncident(t *testing.T) {
	testsize.NeedsFull(t)
	captions := slowDiskHandout().captions(t)
	require.Len(t, captions, 5)
	assert.Equal(t, "m1 is elected leader in term 3.", captions[2])
	assert.Contains(t, handoutCaptions(t, slowDisk, "--incident", "1")[1], "is slow")

	_, picture, _ := call("export", slowDisk, "--to", "svg", "--at", "3", "--out", "-")
	assert.Contains(t, picture, captions[2])
	assert.Contains(t, picture, "became leader at term 3")
	_, picture, _ = call("export", slowDisk, "--to", "svg", "--at", "story-2", "--out", "-")
	assert.Contains(t, picture, "The disk of the leader m3 is slow")

	_, file, _ := call("export", slowDisk, "--to", "sheet", "--out", "-")
	sheet, err := png.DecodeConfig(strings.NewReader(file))
	require.NoError(t, err)
	assert.Equal(t, 3, sheet.Height/slide.Height, "two stops a row")

	_, file, _ = call("export", slowDisk, "--to", "gif", "--out", "-")
	film, err := gif.DecodeAll(strings.NewReader(file))
	require.NoError(t, err)
	held := 0
	for _, delay := range film.Delay {
		if delay >= 200 {
			held++
		}
	}
	assert.Equal(t, len(captions), held)
}

func TestASavedTraceAndASavedHandoutHaveTheSameStops(t *testing.T) {
	testsize.NeedsFull(t)
	saved, savedPage := filepath.Join(t.TempDir(), "saved.ndjson"), filepath.Join(t.TempDir(), "saved.html")
	require.Equal(t, exitOK, first(call("replay", slowDisk, "--trace", saved)))
	require.NoError(t, os.WriteFile(savedPage, []byte(slowDiskHandout().page), 0o600))
	want := slowDiskHandout().captions(t)
	assert.Equal(t, want, handoutCaptions(t, saved))
	assert.Equal(t, want, handoutCaptions(t, savedPage))
}

func TestAnIncidentThatIsNotThereIsRefused(t *testing.T) {
	for says, args := range map[string][]string{
		"there is no incident 3: these logs have 2 incidents": {slowDisk, "--incident", "3"},
		"has neither":                    {"../../replay/testdata/incidents/healthy-five-3.7/m1.log.xz"},
		"incident 2 is not of cluster 0": {"../../scenes/recorded/kudu-3266-log", "--incident", "2", "--cluster", "0"},
	} {
		status, stdout, stderr := call(append([]string{"export", "--to", "handout", "--out", "-"}, args...)...)
		assert.Equal(t, exitUsage, status)
		assert.Empty(t, stdout)
		assert.Contains(t, stderr, says)
	}
}

func TestTheTraceOfAnEarlierReleaseIsStillWatched(t *testing.T) {
	traces, err := filepath.Glob("internal/e2e/testdata/traces/beda305/*.ndjson")
	require.NoError(t, err)
	watched := 0
	for _, file := range traces {
		if _, report, _ := call("replay", "--json", file); strings.Contains(report, `"headline"`) {
			captions := handoutCaptions(t, file)
			assert.Equal(t, "The cluster shortly before the incident.", captions[0])
			assert.Greater(t, len(captions), 2)
			watched++
		}
	}
	assert.Positive(t, watched)
}

func TestAStopOfAStoryIsExportedByItsName(t *testing.T) {
	pictureAt := func(at string) string {
		status, svg, stderr := call("export", "../../scenes/recorded/kudu-3266-recorded", "--to", "svg", "--at", at, "--out", "-")
		require.Zero(t, status, stderr)
		return svg
	}
	assert.Contains(t, pictureAt("story-2"), ">2/8 ")
	assert.Equal(t, pictureAt("story-2"), pictureAt("2"))
}
