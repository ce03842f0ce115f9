//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

const deck = `<!doctype html><link rel="stylesheet" href="reveal/reveal.css"><link rel="icon" href="data:,">
<div class="reveal"><div class="slides">
<section>Before</section>
<section><iframe src="%s?embed#scene=kudu-3266&at=8" width="960" height="540"></iframe></section>
<section>Behind</section>
<section>The end</section>
</div></div>
<script src="reveal/reveal.js"></script><script>Reveal.initialize({transition: "none"})</script>`

// openDeck opens a slide deck at the slide that hash names. The deck has a different origin from the lesson.
func openDeck(t *testing.T, hash string) *tab {
	t.Parallel()
	browser := context.WithValue(sharedBrowser(t), newcomer{}, true)
	reveal := root + "/.ci/node_modules/reveal.js/dist"
	if _, err := os.Stat(reveal); err != nil {
		require.NotContains(t, os.Getenv("TABLETOP_REQUIRE"), "axe", err) // reveal.js is installed together with axe.
		t.Skip("reveal.js is not installed: npm ci --prefix .ci")
	}
	page, routes := sharedServer(t), http.NewServeMux()
	routes.Handle("/reveal/", http.StripPrefix("/reveal/", http.FileServer(http.Dir(reveal))))
	routes.HandleFunc("/", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintf(w, deck, page) })
	server := httptest.NewServer(routes)
	t.Cleanup(server.Close)

	return openTab(t, browser, server.URL+"/", hash, 1280, 720)
}

func TestALessonTakesTheClickerWhenItsDeckOpensOnItsSlide(t *testing.T) {
	p := openDeck(t, "#/1")
	eventually(t, "the lesson has the keys", func() bool { return person{tab: p}.is(`document.activeElement.tagName === "IFRAME"`) })
}

func TestAFrameThatMayNotCopyShowsItsOwnLink(t *testing.T) {
	t.Parallel()
	p := openTab(t, context.WithValue(sharedBrowser(t), newcomer{}, true), sharedServer(t), "wasm/page/icon.svg", 1280, 720)
	frame := `<iframe src="` + p.base +
		`?embed#scene=raft-leader-election&at=2" width="960" height="540" allow="clipboard-write 'none'"></iframe>`
	var host string
	p.run(evaluate(fmt.Sprintf(`URL.createObjectURL(new Blob([%q], {type: "text/html"}))`, frame), &host))
	p.run(chromedp.Navigate(host)) // Wait for the new document, because a script fails if its document is replaced.
	is := person{tab: p}.is
	eventually(t, "the lesson has opened", func() bool {
		return is(`!!frames[0]?.document.querySelector("#step:enabled") && frames[0].tabletop.state().step === 2`)
	})
	p.run(execute(`frames[0].focus(), frames[0].document.querySelector("#stage").focus()`), chromedp.KeyEvent("y"))
	eventually(t, "the link is shown", func() bool {
		return is(`/The link is http.*#scene=raft-leader-election.*at=2/.test(frames[0].document.querySelector("#alert").textContent)`)
	})
}

func TestAnEmbeddedLessonHandsTheClickerBackToItsDeck(t *testing.T) {
	p := openDeck(t, "")
	press := func(then string) {
		t.Helper()
		p.run(chromedp.KeyEvent(kb.PageDown))
		eventually(t, then, func() bool { return person{tab: p}.is(then) })
	}
	eventually(t, "the deck is ready", func() bool { return person{tab: p}.is(`Reveal.isReady()`) })
	press(`Reveal.getIndices().h === 1 && document.activeElement.tagName === "IFRAME"`)
	// The frame has another origin, so only its address tells where the lesson is.
	reaches := func(stop string) {
		t.Helper()
		eventually(t, "stop "+stop, func() bool {
			frames, err := chromedp.Call(p.ctx, page.GetFrameTree, cdp.Empty{})
			require.NoError(t, err)
			address := frames.FrameTree.ChildFrames[0].Frame.URLFragment
			return strings.Contains(address, "variant=") && strings.HasSuffix(address, "at="+stop)
		})
	}
	reaches("8")
	press(`Reveal.getIndices().h === 1`)
	reaches("9")
	press(`Reveal.getIndices().h === 1`)
	reaches("10")
	press(`Reveal.getIndices().h === 1`)
	reaches("11")
	press(`Reveal.getIndices().h === 2 && document.activeElement.tagName !== "IFRAME"`)
	press(`Reveal.getIndices().h === 3`)
}
