//go:build e2e

package e2e

import (
	"context"
	"log"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
)

// findChromium returns the browser, or skips the test unless the environment demands one.
func findChromium(t testing.TB) string {
	t.Helper()
	for _, name := range []string{"chromium", "chromium-browser", "google-chrome"} {
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	if strings.Contains(os.Getenv("TABLETOP_REQUIRE"), "chromium") {
		t.Fatal("TABLETOP_REQUIRE demands chromium, and there is none on PATH")
	}
	t.Skip("this test drives the page in a real browser: no chromium, chromium-browser or google-chrome on PATH")
	return ""
}

// profile returns a directory for a fresh browser profile. It avoids t.TempDir, whose cleanup fails if the browser's
// helper processes are still writing.
func profile(t testing.TB) string {
	t.Helper()
	dir, err := os.MkdirTemp(work, "")
	require.NoError(t, err)
	return dir
}

// withoutWindows prefers Debian's build of Chromium that has no windows or tabs to draw, if it is installed. It renders pages in
// the same way, and takes a fifth less time for the tests.
func withoutWindows(t testing.TB) (options []chromedp.ExecAllocatorOption) {
	_, isBenchmark := t.(*testing.B) // Benchmarks measure the browser that people use.
	// Debian's command of this name is a script that stays between us and the browser, which would then outlive the tests.
	if path, err := exec.LookPath("/usr/lib/chromium/chromium-headless-shell"); err == nil && !isBenchmark {
		options = append(options, chromedp.ExecPath(path))
	}
	return options
}

// launch starts Chromium. Its pages share one process, so they reuse the WebAssembly that an open page has compiled.
func launch(t testing.TB, more ...chromedp.ExecAllocatorOption) (browser context.Context, stop func()) {
	t.Helper()
	const never = 24 * time.Hour // chromedp's own timeouts are too short on a busy machine.
	dir := profile(t)
	options := append([]chromedp.ExecAllocatorOption{
		chromedp.ExecPath(findChromium(t)), chromedp.UserDataDir(dir), chromedp.WindowSize(1280, 720), chromedp.StartTimeout(never),
		chromedp.Env("TMPDIR=" + dir), // Chromium leaves a temporary directory behind.
		chromedp.Flag("headless", true), chromedp.Flag("no-sandbox", os.Geteuid() == 0), chromedp.Flag("disable-gpu", true),
		chromedp.Flag("disable-quic", true), chromedp.Flag("no-first-run", true),
		chromedp.Flag("disable-background-networking", true), chromedp.Flag("disable-component-update", true),
		chromedp.Flag("disable-sync", true), chromedp.Flag("enable-unsafe-swiftshader", true),
		chromedp.Flag("hide-scrollbars", true),
		chromedp.Flag("blink-settings", "preferredColorScheme=0"), // Use the dark theme on every machine.
		chromedp.Flag("process-per-site", true), chromedp.Flag("disable-extensions", true),
		// Both would mistake a busy machine for a hang.
		chromedp.Flag("disable-hang-monitor", true), chromedp.Flag("disable-gpu-watchdog", true),
		// These internal pages double Chromium's start time.
		chromedp.Flag("disable-features", "WebUIOmniboxPopup,WebUIOmniboxAimPopup"),
	}, more...)
	alloc, cancelAlloc := chromedp.NewExecAllocator(context.Background(), options...)
	browser, cancel := chromedp.NewContext(alloc,
		chromedp.WithErrorf(func(format string, args ...any) {
			if !strings.HasPrefix(format, "unhandled") { // Ignore events that chromedp does not know yet.
				log.Printf(format, args...)
			}
		}))
	stop = func() { cancel(); cancelAlloc() }
	wait, started := patiently(t.Context())
	defer started()
	defer context.AfterFunc(wait, stop)()
	require.NoError(t, chromedp.Do(browser))
	return browser, stop
}

// startBrowser starts a browser for one test. Use it only for tests that inspect pixels or need flags, because it
// takes seconds to start and to paint.
func startBrowser(t testing.TB, more ...chromedp.ExecAllocatorOption) context.Context {
	t.Helper()
	testsize.NeedsFull(t)
	browser, stop := launch(t, more...)
	t.Cleanup(stop)
	return browser
}

// noLongTimers disables the page's long timers, such as those that hide a message or end an idle worker. Whether they
// fired before a test's next step would depend on the machine's speed.
const noLongTimers = `{
	const set = setTimeout;
	globalThis.setTimeout = (call, ms, ...rest) => (ms >= 5000 ? 0 : set(call, ms, ...rest));
}`

// steppedClock defines passTime, which puts the page's clock forward. The method until calls it, so that no test waits
// in real time for a motion or for a running cluster.
const steppedClock = `{
	const now = performance.now.bind(performance);
	let ahead = 0;
	performance.now = () => now() + ahead;
	globalThis.passTime = (ms) => void (ahead += ms);
}`

// choseDetails stores Details as the viewer's chosen layout, because that layout shows most parts of the page.
const choseDetails = `try { localStorage["tabletop-layout"] ??= '{"version":1,"details":true}' } catch {}`

// newcomer is a context key that marks a browser whose viewer has not chosen a layout.
type newcomer struct{}

// unpainted skips filling and copying the stage's pixels, to save time. The layout, the display list and the mesh are
// still built.
const unpainted = `
	for (const name of ["clear", "drawElements", "readPixels", "getBufferSubData"]) WebGL2RenderingContext.prototype[name] = () => {};
	void Object.defineProperty(globalThis, "devicePixelRatio", {value: 1 / 8});`

func beforeEachPage(script string) action {
	return send(page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: script})
}

// prepare sets up a new tab for the kind of browser that it is in.
func (p *tab) prepare() {
	p.t.Helper()
	p.run(beforeEachPage(noLongTimers))
	if _, isBenchmark := p.t.(*testing.B); !isBenchmark {
		p.run(beforeEachPage(steppedClock))
	}
	if p.ctx.Value(newcomer{}) == nil {
		p.run(beforeEachPage(choseDetails))
	}
	if visited, isShared := p.ctx.Value(borrowed{}).(map[string]bool); isShared {
		p.prepareShared(visited)
	}
}
