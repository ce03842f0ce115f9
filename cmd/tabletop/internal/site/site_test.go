package site

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/assets"
	"tabletop/cmd/internal/wasmbuild"
	"tabletop/cmd/internal/webpage"
)

var assembleOnce = sync.OnceValues(func() (*Page, error) {
	p, err := assemble(os.DirFS("../../../../"), nil)
	if err == nil {
		p.Files[wasmbuild.MainFile], p.Files[wasmbuild.WorkerFile] = webpage.Pack([]byte("main")), webpage.Pack([]byte("worker"))
	}
	return p, err
})

// testPage returns this checkout's page with fake programs. All tests share it, so they must not change it.
func testPage(t *testing.T) *Page {
	t.Helper()
	p, err := assembleOnce()
	require.NoError(t, err)
	return p
}

func testSite(t *testing.T, scenesDir string) http.Handler {
	t.Helper()
	h, _, err := testPage(t).Handler(scenesDir)
	require.NoError(t, err)
	return h
}

func get(s http.Handler, path string, header ...string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(http.MethodGet, path, nil)
	for i := 0; i+1 < len(header); i += 2 {
		r.Header.Set(header[i], header[i+1])
	}
	w := httptest.NewRecorder()
	s.ServeHTTP(w, r)
	return w
}

func TestSite(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "mine.scene"), []byte("-- scene --\n"), 0o600))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "secret.key"), []byte("x"), 0o600))
	s := testSite(t, dir)
	for path, kind := range map[string]string{
		"/": "text/html; charset=utf-8", "/main.wasm": "application/wasm", "/wasm_exec.js": "text/javascript; charset=utf-8",
		"/wasm/page/boot.js": "text/javascript; charset=utf-8", "/wasm/page/layout.css": "text/css; charset=utf-8",
		"/assets/fonts/inter-OFL.txt": "text/plain; charset=utf-8",
		"/extra/scenes.json":          "application/json",
		"/extra/mine.scene":           "text/plain; charset=utf-8", "/wasm/page/icon.svg": "image/svg+xml",
	} {
		w := get(s, path)
		assert.Equal(t, http.StatusOK, w.Code, path)
		assert.Equal(t, kind, w.Header().Get("Content-Type"), path)
		assert.Equal(t, "nosniff", w.Header().Get("X-Content-Type-Options"))
		assert.Equal(t, "same-origin", w.Header().Get("Cross-Origin-Opener-Policy"))
		assert.Equal(t, "require-corp", w.Header().Get("Cross-Origin-Embedder-Policy"))
		assert.Contains(t, w.Header().Get("Content-Security-Policy"), "script-src 'self' 'wasm-unsafe-eval';")
		again := get(s, path, "If-None-Match", w.Header().Get("Etag"))
		assert.Equal(t, http.StatusNotModified, again.Code, path)
	}
	for _, path := range []string{"/go.mod", "/../go.mod", "/cmd/tabletop/main.go", "/extra/secret.key",
		"/assets/assets.go", "/nothing"} {
		assert.Equal(t, http.StatusNotFound, get(s, path).Code, path)
	}
	r := httptest.NewRequest(http.MethodPost, "/", strings.NewReader("x"))
	w := httptest.NewRecorder()
	s.ServeHTTP(w, r)
	assert.Equal(t, http.StatusMethodNotAllowed, w.Code)
	var list []extraScene
	require.NoError(t, json.Unmarshal(get(s, "/extra/scenes.json").Body.Bytes(), &list))
	assert.Equal(t, []extraScene{{"mine.scene", "extra/mine.scene"}}, list)
}

// Each scene file that cannot be offered is reported in one line, and displaces no other scene.
func TestOwnScenes(t *testing.T) {
	source, err := os.ReadFile("../../../../scenes/lessons/kudu-3266.scene")
	require.NoError(t, err)
	text := func(id string) []byte {
		return regexp.MustCompile(`(?m)^id +kudu-3266\n`).ReplaceAll(source, []byte(id))
	}
	dir := t.TempDir()
	for name, content := range map[string][]byte{"a.scene": text("id mine\n"), "b.scene": text("id mine\n"),
		"c 1.scene":   text("id other\n"),
		"known.scene": source, "nameless.scene": text(""), "broken.scene": []byte("-- scene --\nnonsense here\n"), "notes.md": nil} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), content, 0o600))
	}
	own, err := ReadFolder(dir)
	require.NoError(t, err)
	got := own.offered
	var names []string
	for _, sc := range got.list {
		names = append(names, sc.Name)
	}
	assert.Equal(t, []string{"a.scene", "broken.scene", "c 1.scene", "nameless.scene"}, names)
	assert.Equal(t, "extra/c%201.scene", got.list[2].URL)
	require.Len(t, got.problems, 4)
	for i, want := range []string{"b.scene: left out: a.scene has the id mine already", "broken.scene:2:",
		"known.scene: left out: a scene of Tabletop has the id kudu-3266 already", "nameless.scene:"} {
		assert.Contains(t, got.problems[i], want)
		assert.NotContains(t, got.problems[i], "\n")
	}
}

func TestPackedFilesAreTheFiles(t *testing.T) {
	s := testSite(t, "")
	for _, path := range []string{"/", "/main.wasm"} {
		packed := get(s, path, "Accept-Encoding", "gzip")
		assert.Equal(t, "gzip", packed.Header().Get("Content-Encoding"))
		z, err := gzip.NewReader(packed.Body)
		require.NoError(t, err)
		text, err := io.ReadAll(z)
		require.NoError(t, err)
		assert.True(t, bytes.Equal(get(s, path).Body.Bytes(), text), path)
	}
}

func TestThePageHasTheColoursOfThePictures(t *testing.T) {
	css := strings.ToUpper(get(testSite(t, ""), "/wasm/page/tokens.css").Body.String())
	dark, light, found := strings.Cut(css, "[DATA-THEME=LIGHT]{")
	require.True(t, found)
	for i, name := range assets.Names() {
		if name != "" && assets.Dark()[i].A != 0 {
			declaration := "--" + strings.ToUpper(name) + ": ?"
			assert.Regexp(t, declaration+assets.Hex(assets.Dark()[i]), dark)
			assert.Regexp(t, declaration+assets.Hex(assets.Light()[i]), light)
		}
	}
}

func TestStyleSheetsTakeTheirColoursFromTheTable(t *testing.T) {
	sheets, err := filepath.Glob("../../../../wasm/page/*.css")
	require.NoError(t, err)
	require.NotEmpty(t, sheets)
	for _, sheet := range append(sheets, "../material/print.html", "../../../../internal/export/postmortem/postmortem.css") {
		css, err := os.ReadFile(sheet)
		require.NoError(t, err)
		assert.Empty(t, regexp.MustCompile(`[: ,(]#[0-9A-Fa-f]{6}\b`).FindAllString(string(css), -1), sheet)
	}
}

// Safari 16.4 drops a nested rule, unless the outer rule is an at-rule such as @media.
func TestNoStyleRuleIsNested(t *testing.T) {
	nested := regexp.MustCompile(`(?:^|[{}])[^@{}]+\{[^{}]*\{`)
	require.Regexp(t, nested, "@media print{html{color:red;body{margin:0}}}")
	sheets, err := filepath.Glob("../../../../wasm/page/*.css")
	require.NoError(t, err)
	require.NotEmpty(t, sheets)
	s := testSite(t, "")
	for _, sheet := range sheets {
		answer := get(s, "/wasm/page/"+filepath.Base(sheet))
		require.Equal(t, http.StatusOK, answer.Code)
		assert.Empty(t, nested.FindString(answer.Body.String()), sheet)
	}
}

func TestASiteHoldsOnlyTheScenesThatItsCourseNames(t *testing.T) {
	const marker = "THE-ANSWERS-OF-THE-EXAM"
	source, err := os.ReadFile("../../../../scenes/lessons/raft-partition.scene")
	require.NoError(t, err)
	dir, exam := t.TempDir(), strings.Replace(string(source), "raft-partition", "exam", 1)+"\n"+marker+"\n"
	require.NoError(t, os.WriteFile(filepath.Join(dir, "exam.scene"), []byte(exam), 0o600))
	for lesson, isHeld := range map[string]bool{"exam": true, "soft-state": false} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, "own.course"), []byte("version 4\nlesson "+lesson+" stops=1\n"), 0o600))
		own, err := ReadFolder(dir)
		require.NoError(t, err)
		require.Empty(t, own.Problems)
		page, err := testPage(t).with(own.offered)
		require.NoError(t, err)
		files, err := page.static("")
		require.NoError(t, err)
		holds := false
		for _, content := range files {
			holds = holds || bytes.Contains(content, []byte(marker))
		}
		assert.Equal(t, isHeld, holds, lesson)
		assert.Equal(t, isHeld, newArticles(page.lessonList(), "", false)["lessons/exam/index.html"] != nil, lesson)
	}
}
