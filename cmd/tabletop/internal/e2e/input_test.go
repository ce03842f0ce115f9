//go:build e2e

package e2e

import (
	"fmt"
	"math"
	"strings"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

// person uses the page with one device. Scripts only read the page; every change comes from an input event.
type person struct {
	*tab
	device string // One of mouse, touch and keyboard.
}

func (p person) is(expression string) (ok bool) {
	p.run(evaluate(expression, &ok))
	return ok
}

// tap is where and when a finger has left the screen.
type tap struct {
	at   [2]float64
	when time.Time
}

// stroke presses at the first point and lets go at the last.
func (p person) stroke(points ...[2]float64) {
	for i, at := range points {
		if p.device == "touch" {
			p.run(touch([]input.DispatchTouchEventType{"touchStart", "touchMove"}[min(i, 1)], &input.TouchPoint{X: at[0], Y: at[1]}))
		} else {
			p.run(chromedp.MouseEvent([]input.DispatchMouseEventType{chromedp.MousePressed, chromedp.MouseMoved}[min(i, 1)], at[0], at[1],
				chromedp.ButtonLeft, chromedp.ClickCount(1)))
		}
	}
	if at := points[len(points)-1]; p.device == "touch" {
		p.run(touch(input.DispatchTouchEventTypeTouchEnd))
		p.lastTap = tap{at, time.Now()}
	} else {
		p.run(chromedp.MouseEvent(chromedp.MouseReleased, at[0], at[1], chromedp.ButtonLeft, chromedp.ClickCount(1)))
	}
}

// press activates a control once a person could see it. The front page hides the lesson's controls by their
// visibility property, and gives way only in a later task than the click that left it.
func (p person) press(selector string) {
	p.t.Helper()
	element := fmt.Sprintf("document.querySelector(%q)", selector)
	p.until(element + "?.checkVisibility({visibilityProperty: true})")
	if p.device != "keyboard" {
		var at [2]float64
		p.run(evaluate(element+`.scrollIntoView({block: "nearest"}); `+
			`(r => [r.x + r.width / 2, r.y + r.height / 2])(`+element+`.getBoundingClientRect())`, &at))
		// A person reads a control before tapping it. A quicker tap at the same spot would complete a double tap.
		const doubleTap, sameSpot = 600 * time.Millisecond, 20
		if math.Hypot(at[0]-p.lastTap.at[0], at[1]-p.lastTap.at[1]) < sameSpot && selector != "#step" {
			time.Sleep(time.Until(p.lastTap.when.Add(doubleTap)))
		}
		p.stroke(at)
		return
	}
	p.typeInto(selector, kb.Enter)
}

// typeInto tabs to a control and types. It fails at once if the page took the focus away before the first key.
func (p person) typeInto(selector, keys string) {
	p.t.Helper()
	p.tabTo(selector)
	p.run(execute(fmt.Sprintf(`window.strayKey = "no element";
		addEventListener("keydown", ({target}) => { strayKey = target.matches(%q) ? "" : target.cloneNode().outerHTML; }, {capture: true, once: true})`,
		selector)), chromedp.KeyEvent(keys))
	var stray string
	p.run(evaluate(`window.strayKey ?? ""`, &stray)) // The key may have loaded another page.
	require.Empty(p.t, stray, "the key that was meant for %s went elsewhere", selector)
}

// tabTo moves the focus to a control. It first waits until the scene has opened, because opening replaces the controls.
func (p person) tabTo(selector string) {
	p.t.Helper()
	p.until(`!document.querySelector("#stage[aria-busy=true]")`)
	key := kb.Tab
	if p.is(`!document.querySelector("#menu").hidden`) {
		key = kb.ArrowDown
	}
	for i := 0; !p.is(fmt.Sprintf("document.activeElement.matches(%q)", selector)); i++ {
		require.Less(p.t, i, 150, "the keyboard does not reach %s", selector)
		p.run(chromedp.KeyEvent(key))
	}
}

// pick chooses an option of a <select> by typing, because a headless browser shows no native popup.
func (p person) pick(selector, letters string) {
	p.t.Helper()
	p.typeInto(selector, letters)
}

// verb chooses an action in a node's menu.
func (p person) verb(node, verb string) {
	p.t.Helper()
	if p.device == "keyboard" {
		p.run(chromedp.KeyEvent("m"))
		p.press(fmt.Sprintf("#menu [data-key=%q]", node))
	} else {
		x, y := p.nodeOnStage(node)
		p.stroke([2]float64{x, y})
	}
	p.press(fmt.Sprintf("#menu [data-verb=%q]", verb))
	p.until(`document.querySelector("#menu").hidden`)
}

// stepTo steps until the caption contains text, and returns the caption. No caption on the way may be struck through.
func (p person) stepTo(text string) string {
	p.t.Helper()
	for range 30 {
		before := p.state().Event
		p.press("#step")
		p.until(fmt.Sprintf("tabletop.state().event > %d && !tabletop.state().moving", before))
		p.holds(`!document.querySelector("#caption s")`)
		if caption := p.state().Caption; strings.Contains(caption, text) {
			return caption
		}
	}
	p.t.Fatalf("no caption has %q", text)
	return ""
}

func touch(kind input.DispatchTouchEventType, fingers ...*input.TouchPoint) action {
	return send(input.DispatchTouchEvent, input.DispatchTouchEventParams{Type: kind, TouchPoints: append([]*input.TouchPoint{}, fingers...)})
}
