//go:build e2e

package e2e

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
)

// fileServer serves a folder at /course/, without compression or caching headers.
type fileServer struct {
	*httptest.Server
	sent atomic.Int64
	// saved is what gzip would have saved on the page's scripts and styles. The budgets are for compressed files.
	saved atomic.Int64
	down  atomic.Bool
	// slowBoot delays the page's first script for longer than the service worker waits for the network.
	slowBoot atomic.Bool
}

func plainServer(t *testing.T, dir string) *fileServer {
	s := &fileServer{}
	s.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if s.down.Load() {
			panic(http.ErrAbortHandler)
		}
		name := strings.TrimPrefix(r.URL.Path, "/course/")
		if path.Base(name) == "boot.js" && s.slowBoot.Load() {
			time.Sleep(3500 * time.Millisecond)
		}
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
		if r.Method == http.MethodHead {
			return
		}
		s.sent.Add(int64(len(body)))
		if ext := filepath.Ext(name); ext == ".js" || ext == ".css" {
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
	testsize.NeedsFull(t) // Skip before the slow bundling.
	t.Parallel()
	dir := t.TempDir()
	command(t)
	require.NoError(t, os.CopyFS(dir, os.DirFS(filepath.Join(work, "site"))))
	server := plainServer(t, dir)
	p := openTab(t, sharedBrowser(t), server.URL+"/course/", "", 1280, 720)
	p.ready()
	p.until(`navigator.serviceWorker.controller !== null`)
	t.Logf("the first visit transfers %d bytes, of which gzip would save %d", server.sent.Load(), server.saved.Load())
	assert.Less(t, server.sent.Load()-server.saved.Load(), int64(wholePageBudget), "the budget of the whole page")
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
	p.run(chromedp.Navigate("about:blank"), chromedp.Navigate(p.base+"lessons/create-through-failover/index.html"))
	p.ready()
	assert.Equal(t, "today", p.state().Variant, "and in the variant that the article shows")

	status, _, stderr := call(t, "bundle", "--out", dir, "--scenes", markedUpScenes(t))
	require.Equal(t, exitOK, status, stderr)
	again(false)
	require.Empty(t, p.do(`{type: "open", scene: "b"}`), "a new version is used at once")
	assert.Less(t, server.sent.Load(), int64(1_500_000), "its programs are the same")
	p.until(`caches.match("extra/2.scene", {ignoreSearch: true}).then(async (kept) => !!kept && (await caches.keys()).length === 2)`)
	again(true)
	require.Empty(t, p.do(`{type: "open", scene: "b"}`))

	page, err := os.ReadFile(filepath.Join(dir, "index.html"))
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "index.html"),
		[]byte(strings.Replace(string(page), `data-programs="`, `data-programs="new`, 1)), 0o600))
	again(false)
	assert.Greater(t, server.sent.Load(), int64(4_000_000), "other programs are fetched")
}

// deployOtherPrograms changes a bundle as a new release would: its page and its service worker ask for other programs.
func deployOtherPrograms(t *testing.T, dir string) (version string) {
	old := regexp.MustCompile(`data-programs="(\w+)"`).FindStringSubmatch(readText(t, filepath.Join(dir, "index.html")))[1]
	version = "new" + old
	newer := strings.NewReplacer(old, version, `"version":"`, `"version":"new`)
	for _, name := range []string{"index.html", "offline.js"} {
		file := filepath.Join(dir, name)
		require.NoError(t, os.WriteFile(file, []byte(newer.Replace(readText(t, file))), 0o600))
	}
	return version
}

// shortDelays lets the page store its programs for offline visits at once, instead of after half a minute.
const shortDelays = `{
	const set = setTimeout;
	globalThis.setTimeout = (call, ms, ...rest) => set(call, ms === 30000 ? 0 : ms, ...rest);
}`

func TestAnOfflineVisitAfterADeploymentGetsOneWholeVersion(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	command(t)
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS(filepath.Join(work, "site"))))
	server := plainServer(t, dir)
	p := openTab(t, sharedBrowser(t), server.URL+"/course/", "wasm/page/icon.svg", 1280, 720)
	visit := func(address string) { p.run(chromedp.Navigate("about:blank"), chromedp.Navigate(p.base+address)) }
	const storedVersions = `caches.open("tabletop programs").then((cache) => cache.keys())
		.then((all) => all.map(({url}) => new URL(url).searchParams.get("v")).join(" "))`
	awaitOfflineCopy := func(version string) {
		p.until(fmt.Sprintf(`%s.then((stored) => stored === %q)`, storedVersions, version+" "+version))
		p.until(`navigator.serviceWorker.ready.then(({active}) => active.state === "activated")`)
	}
	takeALessonOffline := func() (version string) {
		server.down.Store(true)
		defer server.down.Store(false)
		p.run(send(network.ClearBrowserCache, cdp.Empty{}))
		visit("#scene=kudu-3266")
		p.ready()
		require.Empty(t, p.do(`{type: "seek", step: 8}`))
		assert.Contains(t, p.state().Caption, "no table-1")
		require.Empty(t, p.do(`{type: "open", scene: "kudu-3266-recorded"}`), "this needs the recordings, but not the reader of logs")
		return p.attribute("html", "data-programs")
	}

	p.run(beforeEachPage(shortDelays))
	visit("")
	p.ready()
	first := p.attribute("html", "data-programs")
	awaitOfflineCopy(first)

	second := deployOtherPrograms(t, dir)
	visit("lessons/kudu-3266/index.html")
	require.Equal(t, "Run it yourself", p.text("#play"))
	// The browser looks for a new service worker some seconds after a page has loaded. This does it at once.
	p.run(execute(`navigator.serviceWorker.ready.then((registration) => registration.update())`, awaited))
	p.until(`navigator.serviceWorker.ready.then(({installing, waiting, active}) =>
		!installing && !waiting && active.state === "activated")`)
	assert.Equal(t, first, takeALessonOffline(), "an article does not fetch the new programs")

	visit("")
	p.ready()
	awaitOfflineCopy(second)
	assert.Equal(t, second, takeALessonOffline())
}

func TestTheReaderOfLogsIsFetchedOnlyForLogsAndThenKept(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	command(t)
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS(filepath.Join(work, "site"))))
	server := plainServer(t, dir)
	p := person{openTab(t, sharedBrowser(t), server.URL+"/course/", "wasm/page/icon.svg", 1280, 720), "mouse"}
	visit := func(address string) {
		p.run(chromedp.Navigate("about:blank"), chromedp.Navigate(p.base+address))
		p.ready()
	}
	awaitStored := func(files string) {
		p.until(fmt.Sprintf(`caches.open("tabletop programs").then((cache) => cache.keys())
			.then((all) => all.map(({url}) => url.replace(/.*\/|\.gz\?v=/g, " ")).sort().join("") === %q)`,
			strings.ReplaceAll(files, "V", p.attribute("html", "data-programs"))))
	}
	const withReader = " main.wasm V recordings.json V recordings.zip V worker.wasm V"

	p.run(beforeEachPage(shortDelays))
	visit("#scene=keeping-copies&cure=ask-majority&step=outcomes")
	p.seesCount("changed")
	require.Empty(t, p.do(`{type: "open", scene: "kudu-3266-recorded"}`))
	awaitStored(" main.wasm V recordings.json V")
	p.until(`navigator.serviceWorker.controller !== null`)
	t.Logf("a learner downloads %d bytes", server.sent.Load()-server.saved.Load())
	assert.Less(t, server.sent.Load()-server.saved.Load(), int64(wholePageBudget))

	visit("#file=example-stale-leader")
	awaitStored(withReader)
	deployOtherPrograms(t, dir)
	visit("")
	awaitStored(withReader)
	server.down.Store(true)
	visit("#file=example-slow-disk")
	assert.Equal(t, "log", p.state().Source)
}
