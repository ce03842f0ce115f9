//go:build e2e

package e2e

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/cdproto/target"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// tab is one page under test, with all that it asked for and complained of.
type tab struct {
	lastTap    tap
	wasAudited bool

	t    testing.TB
	ctx  context.Context
	base string

	mu       sync.Mutex
	problems []string
	uncaught []string // the problems that are uncaught errors or unhandled rejections
	urls     []string
}

// openTab is the one way in which tests open a page in Chromium.
func openTab(t testing.TB, browser context.Context, base, hash string, width, height int64) *tab {
	t.Helper()
	p := watchedTab(t, browser)
	p.base = base
	p.open(hash, width, height)
	return p
}

func (p *tab) open(hash string, width, height int64) {
	p.t.Helper()
	p.prepare()
	p.run(send(network.Enable, network.EnableParams{}), chromedp.EmulateViewport(width, height))
	if width < 500 {
		p.run(send(emulation.SetTouchEmulationEnabled, emulation.SetTouchEmulationEnabledParams{Enabled: true}))
	}
	p.run(chromedp.Navigate(p.base + hash))
}

// watchedTab returns a new tab, or the one that an option names. The test fails if the tab has any uncaught error or
// unhandled rejection, also in a frame or a worker.
func watchedTab(t testing.TB, browser context.Context, options ...chromedp.ContextOption) *tab {
	t.Helper()
	ctx, cancel := chromedp.NewContext(browser, options...)
	p := &tab{t: t, ctx: ctx}
	t.Cleanup(func() {
		assert.Empty(t, p.takeUncaught(), "the page did not catch these errors")
		cancel()
	})
	p.watch()
	return p
}

func (p *tab) watch() {
	p.t.Helper()
	require.NoError(p.t, chromedp.Do(p.ctx)) // The first call makes the tab, which lives as long as its context.
	require.NoError(p.t, chromedp.Listen(p.ctx, p.listen))
	// Enabling a domain repeats what a window has reported before the test found it.
	p.run(send(runtime.Disable, cdp.Empty{}), send(runtime.Enable, cdp.Empty{}),
		send(log.Disable, cdp.Empty{}), send(log.Enable, cdp.Empty{}))
}

// window returns a window that this tab has opened.
func (p *tab) window(id target.ID) *tab {
	p.t.Helper()
	return watchedTab(p.t, p.ctx, chromedp.WithTargetID(id))
}

// takeUncaught returns the uncaught errors so far, which then do not fail the test.
func (p *tab) takeUncaught() (errors []string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	errors, p.uncaught = p.uncaught, nil
	return errors
}

func (p *tab) listen(event any) {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch e := event.(type) {
	case *runtime.EventConsoleAPICalled:
		if e.Type == runtime.ConsoleAPICalledTypeError || e.Type == runtime.ConsoleAPICalledTypeWarning {
			words := []string{"console:"}
			for _, arg := range e.Args {
				words = append(words, string(arg.Value)+arg.Description)
			}
			p.problems = append(p.problems, strings.Join(words, " "))
		}
	case *runtime.EventExceptionThrown:
		problem := "exception: " + (&chromedp.ExceptionError{ExceptionDetails: e.ExceptionDetails}).Error()
		p.problems, p.uncaught = append(p.problems, problem), append(p.uncaught, problem)
	case *log.EventEntryAdded:
		if e.Entry.Level == log.EntryLevelError {
			p.problems = append(p.problems, "log: "+e.Entry.Text+" "+e.Entry.URL)
			if e.Entry.Source == log.EntrySourceWorker {
				p.uncaught = append(p.uncaught, "in a worker: "+e.Entry.Text)
			}
		}
	case *network.EventRequestWillBeSent:
		p.urls = append(p.urls, e.Request.URL)
	}
}

func (p *tab) run(actions ...action) {
	p.t.Helper()
	ctx, cancel := patiently(p.ctx)
	defer cancel()
	if err := chromedp.Do(ctx, actions...); err != nil {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.t.Fatalf("%v; the page complained of %q and asked for %q", cmp.Or(context.Cause(ctx), err), p.problems, p.urls)
	}
}

func (p *tab) ready() {
	p.t.Helper()
	var ok bool
	p.run(evaluate(`tabletop.ready.then(() => true)`, &ok, awaited))
}

// pageState is the part of tabletop.state() that the tests look at.
type pageState struct {
	Source    string            `json:"source"`
	File      string            `json:"file"`
	Trace     bool              `json:"trace"`
	Scene     string            `json:"scene"`
	Variant   string            `json:"variant"`
	Seed      uint64            `json:"seed"`
	Settings  map[string]string `json:"settings"`
	Step      int               `json:"step"`
	Steps     int               `json:"steps"`
	Event     int               `json:"event"`
	Events    int               `json:"events"`
	AtUs      int64             `json:"at_us"`
	Playing   bool              `json:"playing"`
	Moving    bool              `json:"moving"`
	Caption   string            `json:"caption"`
	Branch    string            `json:"branch"`
	TraceHash string            `json:"trace_hash"`
	Error     string            `json:"error"`
	Selected  string            `json:"selected"`
	Branches  []struct {
		ID, Name string
	} `json:"branches"`
	Nodes []struct {
		ID, Kind, Role, Process string
		Term                    *int
		Cells                   []struct{ Shelf, Key, Value string }
	} `json:"nodes"`
	Frame struct {
		P50     float64 `json:"draw_ms_p50"`
		Frames  int     `json:"frames"`
		Backend string  `json:"backend"`
	} `json:"frame"`
}

func (s pageState) process(id string) string {
	for _, n := range s.Nodes {
		if n.ID == id {
			return n.Process
		}
	}
	return "no such node"
}

func (p *tab) state() pageState {
	p.t.Helper()
	var s pageState
	p.run(evaluate(`tabletop.state()`, &s))
	return s
}

// do calls tabletop.do and returns the error's message, if any.
func (p *tab) do(intent string) string {
	p.t.Helper()
	var message string
	p.run(evaluate(`tabletop.do(`+intent+`).then(() => "", (e) => e.message)`, &message, awaited))
	return message
}

// until polls an expression of the page. Each poll that fails puts the page's clock forward, by less than a frame may take.
func (p *tab) until(expression string) {
	p.t.Helper()
	ctx, cancel := patiently(p.ctx)
	defer cancel()
	holdsOrPassesTime := "async () => (await (" + expression + ")) || globalThis.passTime?.(150)"
	if err := chromedp.Do(ctx, chromedp.PollFunction[chromedp.Void](holdsOrPassesTime, chromedp.WithPollingInterval(30*time.Millisecond), chromedp.WithPollingTimeout(0))); err != nil {
		p.t.Fatalf("waiting for %s: %v; the page says %+v", expression, cmp.Or(context.Cause(ctx), err), p.state())
	}
}

// holds asserts an expression of the page. If it is false at first, the page gets time to render its state.
func (p *tab) holds(expression string) {
	p.t.Helper()
	var ok bool
	p.run(evaluate(expression, &ok))
	if !ok {
		p.until(expression)
	}
}

func (p *tab) click(selector string) {
	p.t.Helper()
	p.run(chromedp.Click(chromedp.CSS(selector), chromedp.NodeVisible))
}

func (p *tab) text(selector string) string {
	p.t.Helper()
	var text string
	p.run(evaluate(fmt.Sprintf(`document.querySelector(%q).textContent`, selector), &text))
	return text
}

// shot writes a picture when a directory for them is named.
func (p *tab) shot(name string) {
	p.t.Helper()
	dir := os.Getenv("TABLETOP_SHOTS")
	if dir == "" {
		return
	}
	var picture []byte
	p.run(execute(`Promise.all([document.fonts.ready, globalThis.tabletopHost?.frames.shown()]).then(() => true)`, awaited), into(&picture, chromedp.CaptureScreenshot()))
	require.NoError(p.t, os.MkdirAll(dir, 0o755))
	require.NoError(p.t, os.WriteFile(filepath.Join(dir, name+".png"), picture, 0o644))
}

// quiet fails the test if the page complained or asked for anything that is not its own.
func (p *tab) quiet() {
	p.t.Helper()
	p.mu.Lock()
	defer p.mu.Unlock()
	require.Empty(p.t, p.problems)
	own, err := url.Parse(p.base)
	require.NoError(p.t, err)
	for _, asked := range p.urls {
		u, err := url.Parse(asked)
		require.NoError(p.t, err)
		require.Equal(p.t, own.Host, u.Host, "the page asked for %s", asked)
	}
}

func (p *tab) attribute(selector, name string) string {
	p.t.Helper()
	var value string
	p.run(evaluate(fmt.Sprintf(`document.querySelector(%q).getAttribute(%q)`, selector, name), &value))
	return value
}

// nodeOnStage returns where a node stands on the page.
func (p *tab) nodeOnStage(id string) (x, y float64) {
	p.t.Helper()
	var at struct{ X, Y float64 }
	p.run(evaluate(fmt.Sprintf(`(() => {
		const n = tabletop.state().nodes.find((n) => n.id === %q), box = document.querySelector("#stage").getBoundingClientRect();
		return {X: box.x + n.x, Y: box.y + n.y};
	})()`, id), &at))
	return at.X, at.Y
}

func serveWithoutSimulator(t *testing.T) string {
	command(t)
	files := http.FileServer(http.Dir(filepath.Join(work, "site")))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path, "/main.wasm") {
			http.NotFound(w, r)
			return
		}
		files.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	return server.URL + "/"
}
