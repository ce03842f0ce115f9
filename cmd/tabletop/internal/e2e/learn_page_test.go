//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
	"tabletop/scenes/chapter"
)

// learner opens the page as a first-time visitor.
func learner(t *testing.T, address string, width, height int64) person {
	t.Helper()
	p := person{openTab(t, context.WithValue(sharedBrowser(t), newcomer{}, true), sharedServer(t), address, width, height), "mouse"}
	if width < 500 {
		p.device = "touch"
	}
	p.ready()
	return p
}

func (p person) sees(selector, text string) {
	p.t.Helper()
	p.until(fmt.Sprintf(`(e => e?.checkVisibility() && e.textContent.includes(%q))(document.querySelector(%q))`, text, selector))
}

// seesState waits until an element shows a text of tabletop.state(), such as "cure.sentence". Native tests assert the
// wording, so that a reworded sentence fails within seconds, and in one place.
func (p person) seesState(selector, field string) {
	p.t.Helper()
	p.until(fmt.Sprintf(`((e, text) => !!text && e?.checkVisibility() && e.textContent.includes(text))(
		document.querySelector(%q), tabletop.state().%s)`, selector, strings.ReplaceAll(field, ".", "?.")))
}

// seesStop waits until the run rests at a stop, and the page shows its caption.
func (p person) seesStop(stop int) {
	p.t.Helper()
	p.until(fmt.Sprintf(`(s => s.step === %d && !s.moving)(tabletop.state())`, stop))
	p.seesState("#caption", "caption")
}

// seesCard waits for a screen that covers the stage with a card.
func (p person) seesCard(screen string) {
	p.t.Helper()
	p.until(fmt.Sprintf(`tabletop.state().screen === %q && document.querySelector("#closing > *")?.checkVisibility()`, screen))
}

func (p person) place(id string) [2]float64 {
	x, y := p.nodeOnStage(id)
	return [2]float64{x, y}
}

// cutOff drags a line between a node and the middle of the other masters.
func (p person) cutOff(id string) {
	var others [2]float64
	for _, n := range p.state().Nodes {
		if at := p.place(n.ID); n.Kind == "master" && n.ID != id {
			others = [2]float64{others[0] + at[0]/2, others[1] + at[1]/2}
		}
	}
	at := p.place(id)
	x, y, dx, dy := (2*at[0]+others[0])/3, (2*at[1]+others[1])/3, (others[1]-at[1])/4, (at[0]-others[0])/4
	if inOneColumn := others[0] == at[0]; inOneColumn { // In Kudu's picture, a stroke through a master cuts it off.
		x, y, dx, dy = at[0]+150, at[1], 0, 50
	}
	p.stroke([2]float64{x - dx, y - dy}, [2]float64{x, y}, [2]float64{x + dx, y + dy})
}

func (p person) leader() (id string) {
	p.t.Helper()
	const leader = `tabletop.state().nodes.find((n) => n.role === "leader" && !n.stale)?.id`
	p.until(leader)
	p.run(evaluate(leader, &id))
	return id
}

func TestLearnShowsOnePictureAndFewControls(t *testing.T) {
	t.Parallel()
	p := learner(t, "", 1280, 720)
	p.sees("#hero-caption", "Three servers")
	p.holds(`!document.querySelector("#step").checkVisibility({visibilityProperty: true}) && tabletop.state().event === 0`)
	p.press("#start")
	p.shows(chapter.CorePath()[0])
	p.press("#step")
	p.until(`tabletop.state().step === 1`)
	p.holds(`[...document.querySelectorAll("button, a, select, input")].filter((e) => e.checkVisibility() && ` +
		`!e.matches(".skip, [type=radio]") && e.textContent !== "Skip").length <= 8`) // Skip is only a link in the task.
	p.holds(`(r => r.width * r.height >= 0.65 * innerWidth * innerHeight)(document.querySelector("#stage").getBoundingClientRect())`)

	learn := p.state()
	p.press("#details")
	p.until(`document.querySelector("#tape").checkVisibility()`)
	assert.Equal(t, []any{learn.Event, learn.AtUs}, []any{p.state().Event, p.state().AtUs})
	p.run(chromedp.Reload())
	p.ready()
	p.holds(`document.querySelector("#tape").checkVisibility()`)
	p.run(chromedp.KeyEvent("g"))
	p.until(`!document.querySelector("#tape").checkVisibility()`)
	assert.Equal(t, []any{learn.Event, learn.AtUs, learn.TraceHash}, []any{p.state().Event, p.state().AtUs, p.state().TraceHash})
	p.quiet()
}

func TestAWriteIsSeenAsAppendAcknowledgementAndCommit(t *testing.T) {
	p := sharedPage(t, "#scene=sandbox&at=2s")
	p.press(`#hands [data-key="Create a table"]`)
	var told, captions []string
	for range 8 {
		before := p.state().Event
		p.press("#step")
		p.until(fmt.Sprintf(`tabletop.state().event > %d && !tabletop.state().moving`, before))
		told = append(told, p.text("#note"))
		captions = append(captions, p.text("#caption"))
	}
	assert.Regexp(t, `(?s)appends “create table-1”.*acknowledges it.*commits it`, strings.Join(told, "\n"))
	assert.Equal(t, []string{"Client asks the masters to create table-1, and waits.",
		"Client asked B to create table-1, and it is stored."},
		slices.Compact(captions))
	p.quiet()
}

func TestAStaleAnswerTakesOneDragAndFourClicks(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	p := learner(t, "#scene=sandbox", 1280, 720)
	p.holds(`tabletop.state().playing`)
	old := p.leader()
	p.until(`tabletop.state().at_us > 1e6`)
	p.cutOff(old)
	p.until(`tabletop.state().nodes.some((n) => n.stale) && tabletop.state().caption.includes("serves")`)
	p.verb(p.leader(), "create-table")
	p.until(`tabletop.state().operations[0]?.result === "OK"`)
	p.verb(old, "open-table")
	p.sees("#caption.bad", "there is no table-1, which is wrong")
	p.press("#learn-why")
	p.sees("#pane-inspect", "answers from its own memory")
	p.accessible()
	p.press("#drawer-close")
	p.quiet()
}

func TestTheSandboxNeedsNoManual(t *testing.T) {
	p := sharedPage(t, "#scene=sandbox&at=2s")
	p.stroke(p.place("client"), p.place("A"), p.place("C"))
	p.press(`#hands [data-key="Open the table"]`)
	p.until(`decodeURIComponent(location.hash).includes("masters=C")`)
	p.stroke([2]float64{20, 60}, [2]float64{60, 60}, [2]float64{120, 60})
	p.sees("#toast", "servers on both sides")
	p.press("#more-moves")
	p.press(`#menu [data-key="Add a node"]`)
	p.until(`tabletop.state().nodes.filter((n) => n.kind === "master" && n.process === "running").length === 4`)
	p.stroke(p.place("A"))
	p.holds(`document.querySelectorAll("#menu button").length === 6`)
	p.press("#more")
	p.press(`#menu [data-key="Setup"]`)
	p.holds(`[...document.querySelectorAll("#pane-setup .field")].filter((e) => e.checkVisibility()).length === 5`)
	p.run(chromedp.KeyEvent(kb.Escape))
	p.press(`.switch [data-key="Cassandra"]`)
	p.until(`tabletop.state().scene === "cassandra-live" && tabletop.state().playing`)
	p.accessible()
	p.quiet()
}

func TestTheLearnerCausesTheFailureAndTriesACure(t *testing.T) {
	p := sharedPage(t, "#scene=raft-partition&at=1")
	hash := p.state().TraceHash
	p.cutOff("A")
	p.until(fmt.Sprintf(`tabletop.state().step === 2 && tabletop.state().trace_hash === %q`, hash))

	require.Empty(t, p.do(`{type: "open", scene: "kudu-3266"}`))
	p.press(`#stops [data-stop="3"]`)
	p.seesState("#turn", "turn.text")
	hash = p.state().TraceHash
	p.verb("A", "pause")
	p.until(fmt.Sprintf(`tabletop.state().step === 4 && tabletop.state().trace_hash === %q`, hash))
	p.sees("#solved", "You solved the task")
	p.sees("#ask .skips", "Skip")
	p.accessible()
	p.press(`#ask .answer:nth-of-type(2)`)
	p.sees("#ask strong.bad", "✗ You expected")

	p.press(`#stops [data-stop="12"]`)
	p.stepToScreen("changes")
	p.press(`[data-variant="read-index"]`)
	p.until(`tabletop.state().variant === "read-index" && tabletop.state().step === 8`)
	p.press("#back")
	p.sees(`[data-variant="read-index"]`, "No wrong answers in 200 runs")
	p.accessible()
	p.stepToScreen("remember")
	p.press("#onward a:last-child")
	p.shows("challenge-stale-answer")
	p.sees("#caption", "Goal:")
	p.quiet()
}

// whatIsCut lists the elements that are not fully visible without scrolling, at every stop of the open lesson. On a
// phone the note scrolls or is folded. In landscape a question may be below the edge, provided
// that the page shows a sign of it and scrolling reveals each element fully.
const whatIsCut = `(async () => {
	const cut = [], {scene} = tabletop.state();
	const goesTo = (step) => tabletop.do({type: "seek", step}).then(() => true, () => false);
	for (let step = 0; await goesTo(step); step++) {
		const panel = document.querySelector("#text"), text = panel.getBoundingClientRect(), ask = document.querySelector("#ask");
		const scrolls = getComputedStyle(panel).overflowY === "auto";
		for (const part of document.querySelectorAll("#stage, #caption, #ask .lead[id], #ask .answer, #turn .lead, #step")) {
			if (scrolls && ask.contains(part) && part.getBoundingClientRect().bottom > text.bottom + 1) {
				if (innerHeight > 600) cut.push([scene, step, "below the edge:", part.textContent].join(" "));
				await new Promise(requestAnimationFrame);
				if (!panel.matches(".overflows")) cut.push([scene, step, "no sign of more"].join(" "));
				part.scrollIntoView({block: "nearest"});
			}
			const box = part.getBoundingClientRect(), bottom = ask.contains(part) ? Math.min(text.bottom, ask.getBoundingClientRect().bottom) : part.id === "caption" ? text.bottom : innerHeight;
			if (box.height < 1 || box.top < 0 || box.bottom > bottom + 1 || box.right > innerWidth + 1) cut.push([scene, step, part.id || part.textContent].join(" "));
		}
		const leastOnPhone = scene.startsWith("drill") ? 300 : 330; // A drill also has three rows of buttons.
		const height = document.querySelector("#stage").clientHeight + document.querySelector("#logs-rows").offsetHeight;
		if (height < (innerHeight === 664 ? leastOnPhone : 380)) cut.push([scene, step, "a low stage"].join(" "));
	}
	return cut;
})()`

func TestEveryStopFitsInLearn(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=kudu-3266", 1280, 720)
	// Only the layout is checked, so drawing is switched off.
	p.run(execute(`Object.assign(tabletopHost.frames, {drawFrame() {}, resizeCanvas() {}}) && true`))
	for _, size := range [][2]int64{{1280, 720}, {1920, 1080}, {390, 844}, {390, 664}, {844, 390}} {
		p.run(chromedp.EmulateViewport(size[0], size[1]))
		for _, sc := range scenes.Outlines() {
			isInSample := sc.ID == "kudu-3266" || testsize.Takes(fmt.Sprint(sc.ID, size), 48)
			if sc.Sandbox || !isInSample {
				continue
			}
			require.Empty(t, p.do(fmt.Sprintf(`{type: "open", scene: %q}`, sc.ID)))
			var cut []string
			p.run(evaluate(whatIsCut, &cut, awaited))
			assert.Empty(t, cut, "at %v", size)
		}
	}
}

func TestPresentIsASlide(t *testing.T) {
	t.Parallel()
	p := learner(t, "?present#scene=kudu-3266&at=caught-up", 1920, 1080)
	p.until(`getComputedStyle(document.querySelector("#details")).opacity === "0" && ` +
		`getComputedStyle(document.querySelector(".buttons")).opacity === "0"`)
	p.run(chromedp.KeyEvent(strings.Repeat(kb.PageDown, 3))) // Pass both ends of the knob, and reach the card.
	p.seesCard("changes")
	p.run(chromedp.MouseEvent("mouseMoved", 500, 500))
	p.until(`getComputedStyle(document.querySelector("#details")).opacity === "1"`)
	p.quiet()
}

// A browser changes the address at once, but reports the change later. A run that moves in between must not undo it.
func TestAMovingRunDoesNotOverwriteAFollowedLink(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=kudu-3266", 1280, 720)
	p.run(execute(`location.hash = "#scene=soft-state"; tabletop.do({type: "step"}); true`))
	p.shows("soft-state")
	p.quiet()
}
