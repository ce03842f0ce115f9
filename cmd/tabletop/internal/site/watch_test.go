package site

import (
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
)

const smallScene = "-- scene --\nid mine\ntitle Mine\nsystem kudu\n-- cluster --\nmasters A B C\n-- variants --\n" +
	"default clean linearizable x\n" +
	"-- script --\nlead A\nstop ready A\ncaption It leads.\n"

// counted returns the lessons of a front page that count as its course.
func counted(page string) (ids []string) {
	for _, m := range regexp.MustCompile(`data-scene="([^"]*)" data-course`).FindAllStringSubmatch(page, -1) {
		ids = append(ids, m[1])
	}
	return ids
}

func TestAServedDirectoryIsFollowed(t *testing.T) {
	testsize.NeedsFull(t)
	dir := t.TempDir()
	s := testSite(t, dir)
	save := func(name, text string) (list drafts) {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
		require.NoError(t, json.Unmarshal(get(s, "/"+draftList).Body.Bytes(), &list))
		return list
	}
	const problem = `condition "redy A": did you mean ready?`
	broken := strings.Replace(smallScene, "ready", "redy", 1)
	typo := []mistake{{Line: 11, Text: problem, Source: "stop redy A", Problem: problem}}
	assert.Equal(t, []draft{{Name: "a.scene", ID: "mine", Mistakes: typo}}, save("a.scene", broken).Files)
	assert.Empty(t, save("my.course", "version 1\nlesson mine\nlesson soft-state\n").Files[1].Mistakes,
		"the broken lesson is not unknown")
	assert.Equal(t, draft{"a.scene", "mine", smallScene, "1", []mistake{}}, save("a.scene", smallScene).Files[0])
	assert.Equal(t, draft{"a.scene", "mine", smallScene, "1", typo}, save("a.scene", broken).Files[0])

	assert.Equal(t, 2, save("my.course", "version 1\nlesson mien\n").Files[1].Mistakes[0].Line)
	assert.Equal(t, []string{"mine", "soft-state"}, counted(get(s, "/").Body.String()),
		"the last good course, with the last good lesson")
	assert.Equal(t, "left out: my.course is the course already: want one in a directory",
		save("other.course", "").Files[2].Mistakes[0].Text)

	require.NoError(t, os.Remove(filepath.Join(dir, "a.scene")))
	assert.Equal(t, []string{"soft-state"}, counted(get(s, "/").Body.String()))
	assert.Equal(t, http.StatusNotFound, get(s, "/extra/a.scene").Code)
	require.NoError(t, os.RemoveAll(dir))
	assert.Equal(t, http.StatusOK, get(s, "/").Code)
}

func TestOnlyAServedDirectoryIsPolled(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "a.scene"), []byte(smallScene), 0o600))
	assert.Contains(t, get(testSite(t, dir), "/").Body.String(), "data-drafts")
	assert.NotContains(t, get(testSite(t, ""), "/").Body.String(), "data-drafts")
	own, err := ReadFolder(dir)
	require.NoError(t, err)
	require.Empty(t, own.Problems)
	page, err := testPage(t).WithOwn(own)
	require.NoError(t, err)
	files, err := page.static("")
	require.NoError(t, err)
	assert.NotContains(t, string(files["index.html"]), "data-drafts")
	assert.NotContains(t, files, draftList)
}
