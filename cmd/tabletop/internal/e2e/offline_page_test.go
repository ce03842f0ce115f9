package e2e

import (
	"bytes"
	"compress/gzip"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/cmd/tabletop/internal/longtest"
)

// fileServer serves a folder at /course/, without compression or caching headers.
type fileServer struct {
	*httptest.Server
	sent atomic.Int64
	// saved is what gzip would have saved on the page's scripts. The budgets are for compressed files.
	saved atomic.Int64
	down  atomic.Bool
}

func plainServer(t *testing.T, dir string) *fileServer {
	s := &fileServer{}
	s.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if s.down.Load() {
			panic(http.ErrAbortHandler)
		}
		name := strings.TrimPrefix(r.URL.Path, "/course/")
		if name == "" {
			name = "index.html"
		}
		body, err := os.ReadFile(filepath.Join(dir, filepath.FromSlash(name)))
		if err != nil {
			http.NotFound(w, r)
			return
		}
		types := map[string]string{".html": "text/html", ".js": "text/javascript", ".css": "text/css", ".svg": "image/svg+xml"}
		w.Header().Set("Content-Type", types[filepath.Ext(name)])
		s.sent.Add(int64(len(body)))
		if filepath.Ext(name) == ".js" {
			var packed bytes.Buffer
			packer := gzip.NewWriter(&packed)
			_, _ = packer.Write(body)
			assert.NoError(t, packer.Close())
			s.saved.Add(int64(len(body) - packed.Len()))
		}
		_, _ = w.Write(body)
	}))
	t.Cleanup(s.Close)
	return s
}

func TestAClassroomsNetwork(t *testing.T) {
	longtest.Only(t) // Skip before the slow bundling.
	t.Parallel()
	dir := t.TempDir()
	bundle := func(args ...string) {
		status, _, stderr := call(t, append([]string{"bundle", "--out", dir}, args...)...)
		require.Equal(t, exitOK, status, stderr)
	}
	bundle()
	server := plainServer(t, dir)
	p := openTab(t, startBrowser(t), server.URL+"/course/", "", 1280, 720)
	p.ready()
	p.until(`navigator.serviceWorker.controller !== null`)
	t.Logf("the first visit transfers %d bytes, of which gzip would save %d", server.sent.Load(), server.saved.Load())
	assert.Less(t, server.sent.Load()-server.saved.Load(), int64(7_200_000), "the budget of the whole page")
	require.Empty(t, p.do(`{type: "open", scene: "kudu-3266-log"}`))
	again := func(down bool) {
		server.down.Store(down)
		server.sent.Store(0)
		p.run(chromedp.Navigate("about:blank"), chromedp.Navigate(p.base))
		p.ready()
	}

	again(true)
	p.until(`document.querySelector("#hero svg") !== null`)
	require.Empty(t, p.do(`{type: "open", scene: "kudu-3266-recorded"}`))

	p.run(chromedp.Navigate(p.base + "lessons/soft-state/"))
	p.ready()
	assert.Equal(t, "soft-state", p.state().Scene, "offline, the link to an article opens its lesson")

	bundle("--scenes", markedUpScenes(t))
	again(false)
	require.Empty(t, p.do(`{type: "open", scene: "b"}`), "a new version is used at once")
	assert.Less(t, server.sent.Load(), int64(1_500_000), "its programs are the same")
	p.until(`caches.match("extra/2.scene").then(async (kept) => !!kept && (await caches.keys()).length === 2)`)
	again(true)
	require.Empty(t, p.do(`{type: "open", scene: "b"}`))

	page, err := os.ReadFile(filepath.Join(dir, "index.html"))
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "index.html"),
		[]byte(strings.Replace(string(page), `data-programs="`, `data-programs="new`, 1)), 0o600))
	again(false)
	assert.Greater(t, server.sent.Load(), int64(4_000_000), "other programs are fetched")
}
