//go:build e2e

package e2e

import (
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/target"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"tabletop/cmd/tabletop/internal/site"
)

// This is the negative control of the check that watchedTab makes for every test.
func TestAnUncaughtErrorIsNoticedWhereverItHappens(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	saveInto(t, dir, "popup.html", `<script>opener.postMessage("loaded", "*"); throw new Error("in the popup")</script>`)
	saveInto(t, dir, "page.html", `<iframe srcdoc="<script>throw new Error('in the frame')</script>"></iframe>
		<script>throw new Error("in the script")</script>
		<script>Promise.reject(new Error("in the promise"));
		new Worker(URL.createObjectURL(new Blob(["Promise.reject(new Error('in the worker'))"])))</script>`)
	notices := func(p *tab, places ...string) {
		noticed := ""
		for _, place := range places {
			eventually(t, "the error in the "+place, func() bool {
				noticed += strings.Join(p.takeUncaught(), "\n")
				return strings.Contains(noticed, "in the "+place)
			})
		}
	}
	p := openTab(t, sharedBrowser(t), "file://"+filepath.ToSlash(dir), "/page.html", 800, 600)
	notices(p, "frame", "script", "promise", "worker")
	opened := chromedp.WaitNewTarget(p.ctx, func(info *target.Info) bool { return info.Type == "page" })
	p.run(execute(`new Promise((loaded) => { onmessage = () => loaded(); open("popup.html"); })`, awaited))
	notices(p.window(<-opened), "popup")
}

func TestNoKindOfPageHasAnUncaughtError(t *testing.T) {
	t.Parallel()
	browser, served, dir := sharedBrowser(t), sharedServer(t), t.TempDir()
	exported := func(name string, args ...string) string {
		status, _, stderr := call(t, append([]string{"export", "--out", filepath.Join(dir, name)}, args...)...)
		require.Equal(t, exitOK, status, stderr)
		return "file://" + filepath.ToSlash(filepath.Join(dir, name))
	}
	const postMortem = "testdata/post-mortems/dfda7545/post-mortem.html"
	stored, err := filepath.Abs(postMortem)
	require.NoError(t, err)
	static := httptest.NewServer(http.FileServer(http.Dir(filepath.Join(work, "site"))))
	t.Cleanup(static.Close)
	bundled := static.URL + "/"

	for kind, address := range map[string]string{
		"article":            served + "lessons/kudu-3266/",
		"bundled article":    bundled + "lessons/soft-state/",
		"ticket's article":   bundled + "lessons/kudu-1353/",
		"handout":            exported("handout.html", "kudu-3266", "--to", "handout"),
		"post-mortem":        exported("post-mortem.html", postMortem, "--to", "handout"),
		"stored post-mortem": "file://" + filepath.ToSlash(stored),
	} {
		t.Run(kind, func(t *testing.T) {
			p := openTab(t, browser, address, "", 1280, 720)
			p.untilLoaded(`!!document.querySelector("svg, img")`)
			p.run(execute(`new Promise(requestAnimationFrame)`, awaited))
		})
	}
	for kind, address := range map[string]string{
		"front page":    served,
		"results":       served + "#results",
		"incident":      served + "#file=example-slow-disk",
		"embed":         served + "?embed#scene=kudu-3266",
		"bundled page":  bundled + "#scene=sandbox-etcd",
		"single file":   "file://" + filepath.ToSlash(filepath.Join(work, "site", site.SingleName)),
		"exported page": exported("page.html", "kudu-3266", "--to", "html"),
		"presentation":  served + "?present#scene=kudu-3266",
	} {
		t.Run(kind, func(t *testing.T) {
			leftToRelease(t) // Other tests open these kinds, and fail on an uncaught error too.
			p := person{openTab(t, browser, address, "", 1280, 720), "mouse"}
			p.ready()
			p.do(`{type: "next"}`) // Some screens refuse it.
			if kind == "presentation" {
				notes := p.openPresenter()
				notes.sees("#now h1", p.state().Caption)
			}
		})
	}
}

func TestAnArticleHasTheChosenTheme(t *testing.T) {
	t.Parallel()
	p := learner(t, "", 1280, 720)
	before := p.attribute("html", "data-theme")
	p.press("#front-theme")
	chosen := p.attribute("html", "data-theme")
	require.NotEqual(t, before, chosen)
	p.follow(`[data-scene="kudu-3266"] + .to-article`)
	require.Equal(t, chosen, p.attribute("html", "data-theme"))
	p.quiet()
}
