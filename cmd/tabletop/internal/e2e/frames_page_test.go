//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// watchPaints notes what the browser is about to paint in each frame: the caption, a hash of the stage's pixels, and
// whether the canvas has the size of its box. Resize observers run after all other scripts of a frame, and this one
// was made last.
const watchPaints = `{
	const copy = new OffscreenCanvas(160, 90).getContext("2d", {willReadFrequently: true});
	const stage = () => [...document.querySelectorAll("#picture canvas")].at(-1);
	const hash = () => {
		copy.clearRect(0, 0, 160, 90);
		copy.drawImage(stage(), 0, 0, 160, 90);
		return copy.getImageData(0, 0, 160, 90).data.reduce((sum, byte) => (sum * 31 + byte) >>> 0, 0);
	};
	window.paints = [];
	const observer = new ResizeObserver(() => {
		const {width, height, clientWidth, clientHeight} = stage();
		const stretched = Math.abs(width - clientWidth) > 1 || Math.abs(height - clientHeight) > 1;
		paints.push({caption: document.querySelector("#caption").textContent, picture: hash(), stretched});
	});
	const eachFrame = () => {
		observer.disconnect();
		observer.observe(document.documentElement);
		requestAnimationFrame(eachFrame);
	};
	eachFrame();
}`

// withGraphicsCard pretends that there is a GPU, so that the page draws directly on its canvas. It also keeps the
// canvas readable.
const withGraphicsCard = `{
	const gl = WebGL2RenderingContext.prototype, getParameter = gl.getParameter, UNMASKED_RENDERER_WEBGL = 0x9246;
	gl.getParameter = function (name) { return name === UNMASKED_RENDERER_WEBGL ? "a card" : getParameter.call(this, name); };
	const canvas = HTMLCanvasElement.prototype, getContext = canvas.getContext;
	canvas.getContext = function (kind, options) { return getContext.call(this, kind, {...options, preserveDrawingBuffer: true}); };
}`

type paint struct {
	Caption   string
	Picture   uint32
	Stretched bool
}

// paintsOf steps through stops and a cure by keyboard on a throttled processor, and returns the paints. Some keys
// arrive before the page has handled the previous one.
func paintsOf(t *testing.T, script, sabotage string, flags ...chromedp.ExecAllocatorOption) []paint {
	browser := startBrowser(t, append(flags, chromedp.Flag("force-prefers-reduced-motion", true))...)
	p := person{openTab(t, context.WithValue(browser, newcomer{}, true), "about:blank", "", 1024, 600), "mouse"}
	p.base = sharedServer(t)
	p.run(beforeEachPage(script), chromedp.Navigate(p.base+"#scene=kudu-3266&at=5"))
	p.ready()
	p.run(execute(sabotage+watchPaints), send(emulation.SetCPUThrottlingRate, emulation.SetCPUThrottlingRateParams{Rate: 6}))
	rest := func() {
		p.run(execute(`tabletopHost.frames.shown()`, awaited))
	}
	rest()
	for _, keys := range []string{kb.PageDown, kb.PageDown, kb.PageDown, kb.PageUp + kb.PageUp + kb.PageUp, kb.PageUp} {
		p.run(chromedp.KeyEvent(keys))
		rest()
	}
	for _, link := range []string{"kudu-3266&cure=retry", "soft-state&at=4", "kudu-3266-recorded&at=3"} {
		before := p.text("#caption")
		p.run(execute(fmt.Sprintf(`location.hash = "#scene=%s"`, link)))
		p.until(fmt.Sprintf(`document.querySelector("#caption").textContent !== %q`, before))
		rest()
	}
	var paints []paint
	p.run(evaluate(`paints`, &paints))
	p.quiet()
	return paints
}

// mismatches lists the paints in which a caption came without its picture, or a picture was stretched.
func mismatches(paints []paint) (found []string, captions int) {
	for i, now := range paints[1:] {
		before := paints[i]
		if now.Stretched {
			found = append(found, "stretched under: "+now.Caption)
		}
		if now.Caption == before.Caption {
			continue
		}
		captions++
		if now.Picture == before.Picture {
			found = append(found, "the previous picture under: "+now.Caption)
		}
	}
	return found, captions
}

func TestACaptionChangesTogetherWithItsPicture(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	for name, c := range map[string]struct {
		script string
		flags  []chromedp.ExecAllocatorOption
	}{
		"emulated graphics card": {},
		"graphics card":          {script: withGraphicsCard},
		"no WebGL":               {flags: []chromedp.ExecAllocatorOption{chromedp.Flag("disable-3d-apis", true)}},
	} {
		t.Run(name, func(t *testing.T) {
			oneWalk(t, name == "emulated graphics card")
			found, captions := mismatches(paintsOf(t, c.script, "", c.flags...))
			assert.Empty(t, found)
			assert.GreaterOrEqual(t, captions, 8)
		})
	}
}

func TestAPageThatDoesNotWaitForThePictureIsCaught(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	const neverWait = `tabletopHost.frames.aside.show = ((show) => function () { if (!this.busy) show.call(this); ` +
		`})(tabletopHost.frames.aside.show);`
	found, _ := mismatches(paintsOf(t, "", neverWait))
	require.NotEmpty(t, found)
}
