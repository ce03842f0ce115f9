//go:build e2e

package e2e

import (
	"context"
	"net/url"
	"os"
	"sync"
	"testing"

	"github.com/chromedp/cdproto/storage"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
)

// idleBrowsers are the shared browsers that no test is using. Each serves one test at a time, because only its front
// tab gets animation frames.
var idleBrowsers struct {
	sync.Mutex
	list []context.Context
}

// borrowed is a context key. In a shared browser, its value is the set of origins that the current test has visited.
type borrowed struct{}

// sharedBrowser returns a browser for a test of what the page says and does. Its pages start with empty storage, ask for reduced
// motion, and leave the stage unpainted unless screenshots are kept.
func sharedBrowser(t testing.TB) context.Context {
	t.Helper()
	testsize.NeedsFull(t)
	closeIdlePage()
	browser, giveBack := borrowBrowser(t)
	t.Cleanup(func() {
		if !t.Failed() { // Do not reuse a browser that may be hanging.
			giveBack()
		}
	})
	return browser
}

// borrowBrowser takes an idle browser, or starts one.
func borrowBrowser(t testing.TB) (_ context.Context, giveBack func()) {
	t.Helper()
	var browser context.Context
	idleBrowsers.Lock()
	if n := len(idleBrowsers.list); n > 0 {
		browser, idleBrowsers.list = idleBrowsers.list[n-1], idleBrowsers.list[:n-1]
	}
	idleBrowsers.Unlock()
	if browser == nil {
		var stop func()
		browser, stop = launch(t, withoutWindows(t)...)
		atExit(stop)
		// The first tab holds both programs, so that later tabs find them compiled.
		first := &tab{t: t, ctx: browser}
		first.run(chromedp.Navigate(sharedServer(t)+"extra/scenes.json"), execute(`Promise.all(["/main.wasm", "/worker.wasm"]
			.map((name) => WebAssembly.compileStreaming(fetch(name)))).then((all) => { window.programs = all; })`, awaited))
	}
	return context.WithValue(browser, borrowed{}, map[string]bool{}), func() {
		idleBrowsers.Lock()
		defer idleBrowsers.Unlock()
		idleBrowsers.list = append(idleBrowsers.list, browser)
	}
}

// oneCore has a page start one worker instead of several. The other cores are busy with other tests.
const oneCore = `Object.defineProperty(navigator, "hardwareConcurrency", {value: 1, configurable: true})`

// prepareShared sets up a new tab of a shared browser. It clears the storage of an origin that the test has not visited.
func (p *tab) prepareShared(visited map[string]bool) {
	p.t.Helper()
	p.run(preferring("prefers-reduced-motion", "reduce"),
		beforeEachPage(oneCore))
	if os.Getenv("TABLETOP_SHOTS") == "" {
		p.run(beforeEachPage(unpainted))
	}
	address, err := url.Parse(p.base)
	require.NoError(p.t, err)
	if origin := address.Scheme + "://" + address.Host; !visited[origin] {
		visited[origin] = true
		p.run(send(storage.ClearDataForOrigin, storage.ClearDataForOriginParams{
			Origin: origin, StorageTypes: "local_storage,indexeddb,cache_storage,service_workers",
		}))
	}
}
