package e2e

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

const deck = `<!doctype html><link rel="stylesheet" href="reveal/reveal.css"><link rel="icon" href="data:,">
<div class="reveal"><div class="slides">
<section>Before</section>
<section><iframe src="%s?embed#scene=kudu-3266&at=9" width="960" height="540"></iframe></section>
<section>Behind</section>
<section>The end</section>
</div></div>
<script src="reveal/reveal.js"></script><script>Reveal.initialize({transition: "none"})</script>`

func TestAnEmbeddedLessonHandsTheClickerBackToItsDeck(t *testing.T) {
	long(t)
	t.Parallel()
	reveal := root + "/.ci/node_modules/reveal.js/dist"
	if _, err := os.Stat(reveal); err != nil {
		require.NotContains(t, os.Getenv("TABLETOP_REQUIRE"), "axe", err) // they are installed together
		t.Skip("reveal.js is not installed: npm ci --prefix .ci")
	}
	page, routes := sharedServer(t), http.NewServeMux()
	routes.Handle("/reveal/", http.StripPrefix("/reveal/", http.FileServer(http.Dir(reveal))))
	routes.HandleFunc("/", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintf(w, deck, page) })
	server := httptest.NewServer(routes)
	t.Cleanup(server.Close)

	p := openTab(t, context.WithValue(sharedBrowser(t), newcomer{}, true), server.URL+"/", "", 1280, 720)
	press := func(then string) {
		t.Helper()
		p.run(chromedp.KeyEvent(kb.PageDown))
		eventually(t, then, func() bool { return person{tab: p}.is(then) })
	}
	eventually(t, "the deck is ready", func() bool { return person{tab: p}.is(`Reveal.isReady()`) })
	press(`Reveal.getIndices().h === 1 && document.activeElement.tagName === "IFRAME"`)
	presses := 0
	eventually(t, "the deck turns its page", func() bool { // keys do nothing until the lesson has loaded
		if presses++; (person{tab: p}).is(`Reveal.getIndices().h === 2`) {
			return true
		}
		p.run(chromedp.KeyEvent(kb.PageDown), chromedp.Sleep(300e6))
		return false
	})
	require.Greater(t, presses, 2, "the last stop comes first")
	press(`Reveal.getIndices().h === 3`)
}
