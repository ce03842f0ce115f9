package site

import (
	"encoding/json"
	"fmt"
	"html"
	"image"
	"image/png"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/cmd/internal/webpage"
	"tabletop/cmd/tabletop/internal/material"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
)

func sceneSaying(id, text string) []byte {
	return fmt.Appendf(nil, "-- scene --\nid %[1]s\ntitle %[2]s\nsystem kudu\nstory %[2]s\n"+
		"source https://example.org/%[2]s\n-- cluster --\nmasters A B C\n-- variants --\ndefault clean linearizable a %[2]s\n"+
		"-- script --\nlead A\nstop ready A\ncaption %[2]s\npoint A : %[2]s\nnote %[2]s\n", id, text)
}

func TestAnOwnLessonsArticleKeepsItsTextAndFollowsItsFile(t *testing.T) {
	testsize.NeedsFull(t)
	const markup = `"><i>&amp;`
	dir := t.TempDir()
	file := filepath.Join(dir, "mine.scene")
	require.NoError(t, os.WriteFile(file, sceneSaying("mine", markup), 0o600))
	s := testSite(t, dir)

	assert.Contains(t, get(s, "/").Body.String(), `href="lessons/mine/"`)
	assert.Equal(t, "mine/", get(s, "/lessons/mine").Header().Get("Location"))
	assert.Equal(t, http.StatusNotFound, get(s, "/lessons/yours/").Code)
	article := get(s, "/lessons/mine/").Body.String()
	assert.Contains(t, article, "<h3>1. "+html.EscapeString(markup))
	assert.NotContains(t, article, "<i>")

	text, err := webpage.Unpack(get(s, "/lessons/mine/"+stillsFile).Body.Bytes())
	require.NoError(t, err)
	var stills material.Stills
	require.NoError(t, json.Unmarshal(text, &stills))
	require.Len(t, stills.Stops, 2)
	assert.NotContains(t, stills.Stops[1].Picture, "<i>")
	_, drawing, found := strings.Cut(stills.Stops[1].Picture, "<svg")
	require.True(t, found)
	assert.Contains(t, article, drawing, "Step shows the article's picture")

	preview, err := png.DecodeConfig(get(s, "/lessons/mine/preview.png").Body)
	require.NoError(t, err)
	assert.Equal(t, image.Pt(1200, 630), image.Pt(preview.Width, preview.Height))
	for _, tag := range []string{`"og:type" content="website"`, `width" content="1200"`, `height" content="630"`} {
		assert.Contains(t, article, tag)
	}

	if testsize.IsShort(t) { // The short run draws only one article, and the rest of this test would draw a second.
		return
	}
	require.NoError(t, os.WriteFile(file, sceneSaying("mine", "Reworded"), 0o600))
	assert.Contains(t, get(s, "/lessons/mine/index.html").Body.String(), "<h1>Reworded")
}

func TestAPreviewHasTheSitesAddress(t *testing.T) {
	testsize.NeedsFull(t)
	sc, err := scenes.Parse("mine.scene", sceneSaying("mine", "Mine"))
	require.NoError(t, err)
	for typed, want := range map[string]string{
		"":                        "preview.png",
		"https://example.org/a b": "https://example.org/a%20b/lessons/mine/preview.png",
		"http://example.org:81/":  "http://example.org:81/lessons/mine/preview.png",
	} {
		address, err := ParseAddress(typed)
		require.NoError(t, err)
		files, err := newArticles(newList([]*scenes.Scene{sc}, nil, nil), address, false).all()
		require.NoError(t, err)
		assert.Contains(t, string(files["lessons/mine/index.html"]), `<meta property="og:image" content="`+want+`">`)
	}
	for _, typed := range []string{"example.org", "/course", "ftp://example.org", "https://", "https://a b",
		"https://me:secret@example.org", "https://example.org/#course", "https://example.org/index.html"} {
		_, err := ParseAddress(typed)
		assert.Error(t, err, typed)
	}
}

func TestAnArticleStaysInItsFolder(t *testing.T) {
	for id, want := range map[string]string{"kudu-1.17": "kudu-1.17", "..": "~2e~2e", `a/b\c`: "a~2fb~5cc", "a~2f": "a~7e2f"} {
		assert.Equal(t, "lessons/"+want+"/", articleFolder(id))
	}
}

func TestACachedArticleIsMadeAgainOnlyIfItIsDamaged(t *testing.T) {
	dir, builds := t.TempDir(), 0
	read := func() string {
		content, err := articleCache(dir).get("key", func() ([]byte, error) {
			builds++
			return fmt.Append(nil, "build ", builds), nil
		})
		require.NoError(t, err)
		return string(content)
	}
	assert.Equal(t, "build 1", read())
	assert.Equal(t, "build 1", read())
	files, err := filepath.Glob(filepath.Join(dir, "*"))
	require.NoError(t, err)
	require.NoError(t, os.Truncate(files[0], 20))
	assert.Equal(t, "build 2", read())
}

func TestATicketsNameLeadsToTheArticleOfItsLesson(t *testing.T) {
	s := testSite(t, "")
	for path, want := range map[string]string{
		"/lessons/KUDU-1353/":       "url=../../lessons/kudu-1353-stuck-alter/",
		"/lessons/cassandra-17461/": "url=../../lessons/cassandra-two-rings/",
		"/lessons/raft-election/":   "url=../../lessons/raft-leader-election/",
		"/lessons/KUDU-3249/":       "url=../../#scene=recover-dead-master",
		"/lessons/KUDU-9999/":       "There is no such file.",
	} {
		answer := httptest.NewRecorder()
		s.ServeHTTP(answer, httptest.NewRequestWithContext(t.Context(), http.MethodGet, path, nil))
		assert.Contains(t, answer.Body.String(), want)
	}
}
