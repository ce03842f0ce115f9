//go:build e2e

package e2e

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestDiagramsAndTabsAreAccessible(t *testing.T) {
	t.Parallel()
	browser, base := sharedBrowser(t), sharedServer(t)
	for _, size := range [][2]int64{{1280, 720}, {390, 844}, {844, 390}} {
		t.Run(fmt.Sprint(size), func(t *testing.T) {
			oneWalk(t, size[0] == 1280)
			p := openTab(t, browser, base, "#scene=kudu-1353-stuck-alter&at=2", size[0], size[1])
			p.ready()
			for _, tab := range []string{"lesson", "node", "inspect", "checks", "setup"} {
				p.run(execute(`document.getElementById("tab-` + tab + `").click()`))
				p.accessible()
			}
			p.click("#show")
			p.accessible()
		})
	}
}

// Without the simulator, the page stays in its loading state, which this test inspects.
func TestALinkIsNotIntroducedAsAnotherLesson(t *testing.T) {
	t.Parallel()
	p := openTab(t, sharedBrowser(t), serveWithoutSimulator(t), "#scene=kudu-1353-stuck-alter&at=4", 1280, 720)
	p.until(`document.querySelector("#loading").textContent.includes("did not start")`)
	assert.Equal(t, runOf(t, "kudu-1353-stuck-alter").Scene.Title, p.text("#first h2"))
	p.holds(`!(document.title + document.body.innerText).includes("stale leader")`)
}

func TestATimeoutIsNoOpenOperation(t *testing.T) {
	t.Parallel()
	const history = `{"op":"client","what":"create orders","begin":"2026-01-01T00:00:00Z","time":"2026-01-01T00:00:20Z","ok":false,"error":"timed out"}
{"op":"client","what":"open orders","begin":"2026-01-01T00:02:00Z","time":"2026-01-01T00:02:01Z","ok":true}
`
	p := openTab(t, sharedBrowser(t), sharedServer(t), "", 1280, 720)
	p.ready()
	require.Empty(t, p.do(fmt.Sprintf(`{type: "open", files: [{name: "ops.ndjson", text: %q}]}`, history)))
	p.click("#tab-checks")
	assert.Regexp(t, `create orders.*timed out20 s`, p.text("#pane-checks tbody tr"))
}

func TestChoosingWhatIsShown(t *testing.T) {
	t.Parallel()
	p := openTab(t, sharedBrowser(t), sharedServer(t), "#scene=kudu-1353-stuck-alter&at=7", 1280, 720)
	p.ready()
	pick := func(entries ...string) {
		p.click("#show")
		for _, entry := range entries {
			p.click(fmt.Sprintf(`#menu [data-key=%q]`, entry))
		}
	}
	assert.Contains(t, p.text("#diagram-text"), "Memory of M1: not reported")
	assert.Contains(t, p.text(".held"), "Memory of M1")

	pick("Log of a tablet", "orders #1")
	p.until(`location.hash.includes("show=log%20of%20")`)
	p.run(chromedp.Reload())
	p.ready()
	assert.Contains(t, p.text("#diagram-text"), "Log of orders #1")

	pick("What a node believes", "ts-1")
	assert.Contains(t, p.text("#diagram-text"), "In fact M1 leads term 3")
	p.click("#lens-off")
	pick("As the lesson says")
	p.until(`tabletop.state().diagram === "map" && !location.hash.includes("show=")`)

	// The right arrow steps, and does not change the focused guess.
	require.Empty(t, p.do(`{type: "seek", step: 7}`))
	p.click(`.quiz input[value="0"]`)
	p.run(chromedp.KeyEvent(kb.ArrowRight))
	p.until(`tabletop.state().step === 8`)
	assert.Contains(t, p.text(".quiz"), "Not what you expected")

	// The Checks tab must not reveal the answer to an open question.
	require.Empty(t, p.do(`{type: "open", scene: "cassandra-17461-v1"}`))
	require.Empty(t, p.do(`{type: "seek", step: 3}`))
	p.click("#tab-checks")
	assert.Equal(t, "Checks", p.text("#tab-checks"))
	assert.Contains(t, p.text("#pane-checks"), "nobody was misled so far")
	p.click("#step")
	p.until(`document.getElementById("pane-checks").textContent.includes("no order explains")`)
	p.quiet()
}
