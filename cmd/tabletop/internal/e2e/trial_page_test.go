//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const knobCounted = `tabletop.state().knob?.bars.every((bar) => bar.runs === 100)`

func (p person) seesKnobRun(bad bool) {
	p.t.Helper()
	p.until(fmt.Sprintf(`tabletop.state().knob?.bad === %t`, bad))
	p.seesState("#caption", "knob.sentence")
}

func (p person) seesCure(variant string) {
	p.t.Helper()
	p.until(fmt.Sprintf(`tabletop.state().cure?.changed.variant === %q`, variant))
	p.seesState("#caption", "cure.sentence")
}

// seesCount waits for the complete count below one side of a cure.
func (p person) seesCount(side string) {
	p.t.Helper()
	p.until(allRunsCounted)
	p.seesState(".outcome[data-side="+side+"]", "cure."+side+".share")
}

func TestAKnobIsDragged(t *testing.T) {
	t.Parallel()
	for _, device := range []string{"mouse", "touch", "keyboard"} {
		t.Run(device, func(t *testing.T) {
			oneWalk(t, device == "touch")
			size := map[bool][2]int64{true: {390, 844}, false: {1280, 720}}[device == "touch"]
			p := learner(t, "#scene=kudu-3266&at=caught-up", size[0], size[1])
			p.device = device
			lesson := p.state().TraceHash
			p.holds(`!("knob" in tabletop.state()) && !document.querySelector("#race [role=slider]")`)
			p.press("#step")
			p.until(knobCounted)
			p.seesKnobRun(true)

			if device == "keyboard" {
				p.typeInto("#race [role=slider]", strings.Repeat(kb.ArrowRight, 30))
			} else {
				p.dragHandle(40.0 / 60)
			}
			p.until(`(s => s.knob.value === "40ms" && s.settings["client-delay"] === "40ms")(tabletop.state())`)
			p.until(`location.hash.includes("handle=40ms")`)
			p.seesKnobRun(false)
			assert.Equal(t, "40 ms. The next leader says “table-1 exists”", p.attribute("#race [role=slider]", "aria-valuetext"))

			status, stdout, stderr := call(t, "hunt", "kudu-3266", "--seeds", "100", "--set", "client=connected", "--set",
				"client-delay=20ms", "--json")
			require.Equal(t, exitOK, status, stderr)
			var hunted struct{ Anomalies int }
			require.NoError(t, json.Unmarshal([]byte(stdout), &hunted))
			p.press("#how-often")
			p.until(diagramSays(fmt.Sprintf(" %d at 20 ms", hunted.Anomalies)))
			p.accessible()
			p.shot("knob-" + device)
			other := p.state().TraceHash
			p.run(chromedp.Reload())
			p.ready()
			p.until(fmt.Sprintf(`tabletop.state().knob?.value === "40ms" && tabletop.state().trace_hash === %q`, other))
			p.press("#back")
			p.until(fmt.Sprintf(`!tabletop.state().knob && tabletop.state().step === 11 && tabletop.state().trace_hash === %q`, lesson))
			p.quiet()
		})
	}
}

func TestTheCuresAreWalked(t *testing.T) {
	t.Parallel()
	for _, device := range []string{"mouse", "keyboard"} {
		t.Run(device, func(t *testing.T) {
			oneWalk(t, device == "mouse")
			p := learner(t, "#scene=kudu-3266&knob=0s", 1280, 720)
			p.device = device
			p.press("#step")
			p.press(`[data-variant="read-index"]`)
			p.seesCure("read-index")
			p.until(diagramSays("Do I still lead?"))
			p.accessible()
			p.shot("cure-" + device)

			p.typeInto("#race-handle", kb.ArrowRight)
			p.until(`(s => s.cure && s.settings["client-delay"] === "11ms")(tabletop.state())`)
			p.press(`.title[data-side=original]`)
			p.until(diagramSays("The client asks after 11 ms") + " && " + diagramSays("Wrong answer"))
			p.press("#step")
			p.seesCount("changed")
			p.seesState("#note", "cure.price")
			p.press("#back")
			p.until(diagramSays("The client asks after 10 ms"))
			p.press("#back")
			p.press(`[data-variant="check-quorum"]`)
			p.seesCure("check-quorum")
			p.press("#details")
			p.until(`!tabletop.state().cure && location.hash.includes("variant=check-quorum")`)
			p.press("#details")
			p.seesCure("check-quorum")
			p.press("#back")
			p.sees(`#closing [data-variant="read-index"]`, "No wrong answers")
			p.sees(`#closing [data-variant="check-quorum"]`, "Still wrong answers")
			p.holds(`tabletop.state().variant === "default" && tabletop.state().seed === 4334`)
			p.press(`[data-variant="retry"]`)
			p.press("#step")
			p.press("#whole-run")
			p.until(`(s => !s.cure && s.variant === "retry" && s.step === 1)(tabletop.state())`)
			p.quiet()
		})
	}
}

func TestARunOfACureIsPickedAmongItsDots(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	for _, device := range []string{"mouse", "keyboard"} {
		t.Run(device, func(t *testing.T) {
			oneWalk(t, device == "keyboard")
			p := learner(t, "#scene=kudu-3266-test&cure=retry&step=outcomes", 1280, 720)
			p.device = device
			p.seesCount("original")
			if device == "keyboard" {
				p.typeInto(`.outcome[data-side=original] .dots`, kb.Enter)
			} else {
				p.press(`.outcome[data-side=original] .dots .bad`)
			}
			p.until(`(s => s.cure.chosen && s.cure.original.bad[s.seed - 1] && ` +
				`location.hash.endsWith("&run=" + s.seed))(tabletop.state())`)
			p.quiet()
		})
	}
}

func TestACureIsPlayedAndEndsOnItsOutcomes(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	p := learner(t, "#scene=kudu-1374&at=7", 390, 664)
	for step := 1; step <= 3; step++ {
		p.press("#step")
		p.sees(".bar", fmt.Sprintf("With the fix · %d of 4", step))
		p.until(`!tabletop.state().moving`)
		p.seesState("#caption", "cure.caption")
	}
	p.press("#step")
	p.seesCure("after")
	p.sees(".outcome[data-side=original]", "alter timed out")
	p.seesCount("original")
	p.seesCount("changed")
	p.holds(trialIsCut + `.length === 0`)
	p.accessible()

	p.run(chromedp.Reload())
	p.ready()
	p.sees(".outcome[data-side=changed]", "orders altered")
	p.press(`#stops i:first-child`)
	p.until(diagramSays("full report"))
	p.press("#back")
	p.until(`(s => !s.cure && s.variant === "before" && s.step === 7)(tabletop.state())`)
	p.quiet()
}

func TestOutcomesThatNeedNoChanceShowTheirPictures(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	const pictures = `[...document.querySelectorAll(".outcome canvas")].filter((c) => c.checkVisibility({visibilityProperty: true}))`
	const twoThatDiffer = `(([a, b]) => !!b && a.width > 0 && a.toDataURL() !== b.toDataURL())(` + pictures + `)`
	p := learner(t, "#scene=failover&cure=today&step=outcomes", 1280, 720)
	for _, size := range [][2]int64{{1280, 720}, {390, 664}} {
		p.run(chromedp.EmulateViewport(size[0], size[1]))
		p.until(fmt.Sprintf(`innerWidth === %d && %s`, size[0], twoThatDiffer))
		p.holds(`[...document.querySelectorAll(".outcome .dots")].every((dots) => !dots.checkVisibility())`)
	}
	p.accessible()
	p.quiet()
}

func TestARoomIsGivenNoInstructions(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	const noInstructions = `!/\b(Drag|Click|Choose|Try it|press ` +
		`Step|Next)\b/.test([...document.querySelectorAll("#text, #cure, #closing")].map((e) => ` +
		`e.checkVisibility() ? e.innerText : "").join(" "))`
	sc := runOf(t, "kudu-3266").Scene
	p := learner(t, "?present#scene=kudu-3266&at=3", 1920, 1080)
	p.seesState("#turn", "turn.text")
	p.holds(noInstructions)
	require.Empty(t, p.do(`{type: "seek", step: 10}`))
	p.run(chromedp.KeyEvent(kb.PageDown))
	p.sees("#caption", "Nothing was lost")
	slides := []string{`tabletop.state().knob?.value === "10ms"`, `tabletop.state().knob?.value === "60ms"`,
		`document.querySelector("#closing").checkVisibility()`}
	for _, v := range sc.Changes() {
		for step := 1; step <= 2; step++ {
			slides = append(slides, fmt.Sprintf(`(({cure}) => cure?.changed.variant === %q && cure.step === %d)(tabletop.state())`, v.ID, step))
		}
	}
	for _, slide := range append(slides, `tabletop.state().screen === "remember"`) {
		p.run(chromedp.KeyEvent(kb.PageDown))
		p.until(slide)
		p.holds(noInstructions)
	}
	p.run(chromedp.KeyEvent(kb.PageDown))
	p.sees("#closing", sc.Happened[0])
	p.holds(`!!document.querySelector('#closing a[href="#scene=kudu-3266-recorded"]')`)
	require.Empty(t, p.do(`{type: "knob"}`))
	p.dragHandle(15.0 / 60)
	p.until(`tabletop.state().knob.value === "15ms" && document.activeElement.id !== "race-handle"`)
	p.run(chromedp.KeyEvent(kb.PageDown))
	p.until(slides[1])
	p.quiet()
}

// trialIsCut lists the parts of a knob's or a cure's screen that cannot be seen whole.
const trialIsCut = `[...document.querySelectorAll("#caption, #step, #how-often, #cure .title, #cure .answer, #cure .count, #cure .dots, #cure dd")].filter((part) => {
	const box = part.getBoundingClientRect(), within = (part.closest("#text, #cure") ?? document.body).getBoundingClientRect();
	return part.checkVisibility() && (box.top < within.top - 1 || box.bottom > within.bottom + 1 || box.right > innerWidth + 1);
}).map((part) => part.id || part.textContent)`

// trialsOf returns the intents that show a lesson's knob, and the first and last screens of those of its cures that
// are in the test's sample.
func trialsOf(sc *scenes.Scene) (intents []string) {
	if sc.Knob != nil {
		intents = append(intents, `{type: "drag"}`)
	}
	for _, v := range sc.Changes() {
		if !sc.Sandbox && testsize.Takes(sc.ID+" "+v.ID, 4) {
			intents = append(intents, fmt.Sprintf(`{type: "cure", variant: %q, dragged: true}`, v.ID),
				fmt.Sprintf(`{type: "cure", variant: %q, dragged: true, step: 9}`, v.ID))
		}
	}
	return intents
}

func TestKnobsAndCuresFit(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	p := learner(t, "#scene=kudu-3266", 1280, 720)
	for _, sc := range simulations() {
		if sc.ID != "kudu-3266" && !testsize.Takes(sc.ID, 6) {
			continue
		}
		for _, intent := range trialsOf(sc) {
			require.Empty(t, p.do(fmt.Sprintf(`{type: "open", scene: %q}`, sc.ID)))
			for _, size := range [][2]int64{{1280, 720}, {1024, 768}, {1920, 1080}, {390, 844}, {844, 390}} {
				p.run(chromedp.EmulateViewport(size[0], size[1]))
				require.Empty(t, p.do(intent))
				var cut []string
				p.run(evaluate(`tabletopHost.frames.shown().then(() => `+trialIsCut+`)`, &cut, awaited))
				assert.Empty(t, cut, "%s, %s at %v", sc.ID, intent, size)
			}
		}
	}
	p.quiet()
}

func TestACureWithTwoPricesFitsAndFollowsTheWindow(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	lesson, err := os.ReadFile(root + "/scenes/lessons/kudu-1353-stuck-alter.scene")
	require.NoError(t, err)
	own := strings.Replace(string(lesson), "\nprice ", "\nmeasure shipped time troubled to asked : The trouble is over after\nprice ", 1)
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(dir+"/own.scene", []byte(strings.Replace(own, "kudu-1353-stuck-alter", "own", 1)), 0o600))
	status, _, stderr := call(t, "export", dir+"/own.scene", "--to", "html", "--out", dir+"/own.html")
	require.Equal(t, exitOK, status, stderr)

	browser := context.WithValue(sharedBrowser(t), newcomer{}, true)
	p := person{openTab(t, browser, "file://"+filepath.ToSlash(dir)+"/own.html", "", 1280, 720), "mouse"}
	p.ready()
	require.Empty(t, p.do(`{type: "cure", variant: "shipped", step: 99}`))
	p.until(`document.querySelectorAll("#cure dd").length === 4`)
	p.until(allRunsCounted)
	for _, size := range [][2]int64{{1280, 720}, {390, 664}, {1920, 1080}, {844, 390}} {
		p.run(chromedp.EmulateViewport(size[0], size[1]))
		p.until(fmt.Sprintf(`innerWidth === %d && %s.length === 0`, size[0], trialIsCut))
	}
	p.quiet()
}

// allRunsCounted holds when a knob or a cure has all its runs, and on any other screen. Until then the run that is
// shown may change.
const allRunsCounted = `(({knob, cure}) => (!knob || knob.bars.every((bar) => bar.runs === knob.of)) &&
	(!cure || [cure.original, cure.changed].every((side) => side.bad.length === cure.of)))(tabletop.state())`
