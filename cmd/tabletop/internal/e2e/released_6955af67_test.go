package e2e

import (
	"context"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// packedCourse is the block of an exported talk that holds its parts, its words and the traces of its logs.
var packedCourse = regexp.MustCompile(`<script type="text/plain" id="file:extra/course\.json"[^>]*>[^<]+</script>`)

// A talk names incidents and stops by their numbers, so a caption fits only as long as those keep their events.
func TestAReleasedTalkKeepsItsStopsAndCaptions(t *testing.T) {
	t.Parallel()
	browser := context.WithValue(startBrowser(t, chromedp.Flag("force-prefers-reduced-motion", true)), newcomer{}, true)
	dir := t.TempDir()
	status, _, stderr := call(t, "export", releasedSixth+"talk/outages.course", "--to", "html", "--out", dir+"/today.html")
	require.Equal(t, exitOK, status, stderr)

	// exported-talk.html is the release's export without its programs, which are too large to keep.
	today, exported := readText(t, dir+"/today.html"), packedCourse.FindString(readText(t, releasedSixth+"exported-talk.html"))
	require.NotEmpty(t, exported)
	require.Regexp(t, packedCourse, today)
	require.NoError(t, os.WriteFile(dir+"/released.html", []byte(packedCourse.ReplaceAllLiteralString(today, exported)), 0o600))

	var places []struct {
		State   map[string]any
		Caption string // the speaker's
	}
	readJSON(t, releasedSixth+"talk.json", &places)
	require.NotEmpty(t, places)
	for _, name := range []string{"today.html", "released.html"} {
		t.Run(name, func(t *testing.T) {
			room := person{openTab(t, browser, "about:blank", "", 1280, 720), "mouse"}
			room.base = "file://" + filepath.ToSlash(filepath.Join(dir, name)) + "?present"
			room.run(beforeEachPage(unpainted), chromedp.Navigate(room.base))
			room.ready()
			for _, want := range places {
				var got any
				room.run(chromedp.Evaluate(`tabletop.state()`, &got))
				keeps(t, "state", want.State, got)
				require.False(t, t.Failed(), "the talk has gone another way")
				if want.State["screen"] == "card" {
					room.sees("#closing", want.Caption)
				} else {
					room.sees("#caption", want.Caption)
				}
				require.Empty(t, room.do(`{type: "next"}`))
			}
			room.alone()
		})
	}
}

func TestAReleasedPostMortemOfTabletServersKeepsItsStops(t *testing.T) {
	t.Parallel()
	var files map[string][]any
	readJSON(t, releasedSixth+"stops.json", &files)
	require.Len(t, files, 1)
	keepsStops(t, releasedSixth, files)
}

func TestReleasedLinksKeepTheirChosenStops(t *testing.T) {
	t.Parallel()
	var paths map[string][]int
	readJSON(t, releasedSixth+"paths.json", &paths)
	require.NotEmpty(t, paths)
	for _, link := range slices.Sorted(maps.Keys(paths)) {
		t.Run(link, func(t *testing.T) {
			want := paths[link]
			p := learner(t, link, 1280, 720)
			for range want {
				require.Empty(t, p.do(`{type: "previous"}`))
			}
			for _, stop := range want {
				assert.Equal(t, stop, p.state().Step)
				require.Empty(t, p.do(`{type: "next"}`))
			}
			p.quiet()
		})
	}
}

// reports.json has the grades of the link.
func TestReleasedGuessesWithQuestionIDsGiveTheSameRowOfAClass(t *testing.T) {
	t.Parallel()
	var storage map[string]string
	readJSON(t, releasedSixth+"results.json", &storage)
	require.Contains(t, storage["tabletop-results"], `"question_id":"q1-`)
	p := openWithStorage(t, sharedBrowser(t), storage, "")
	p.click("#my-results")
	var link string
	p.run(chromedp.Value("#result-link", &link, chromedp.ByQuery))
	assert.Equal(t, classOf(t, strings.TrimSpace(readText(t, releasedSixth+"result-link.txt"))), classOf(t, link))
	p.quiet()
}
