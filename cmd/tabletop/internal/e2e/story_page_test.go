//go:build e2e

package e2e

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/scenes"
	"tabletop/scenes/chapter"
)

// raftsWords matches the terms that a learner cannot know before a lesson on Raft.
const raftsWords = `(?i)\b(leader|term|candidate|no-op|majority|heartbeat|SIGSTOP)`

// runOf returns the run that the page shows of a scene, for its texts.
func runOf(t *testing.T, id string) *scenes.Run {
	t.Helper()
	sc, err := scenes.Find(id)
	require.NoError(t, err)
	run, err := sc.Run(scenes.Options{})
	require.NoError(t, err)
	return run
}

// prefers emulates one media feature, such as prefers-reduced-motion, and clears all earlier ones.
func (p person) prefers(feature, value string) {
	p.run(preferring(feature, value))
}

// withMotion reloads the page for a viewer who does not prefer reduced motion.
func (p person) withMotion() {
	p.prefers("prefers-reduced-motion", "no-preference")
	p.run(chromedp.Reload())
	p.ready()
}

// textPanel is the text below the stage at one moment.
type textPanel struct {
	Caption, Note, Spoken, Set string
	Asks, Moving               bool
}

// textsOfAStep presses Step and lists each state of the text from before it until the picture rests. Spoken is the
// caption as a screen
// reader gets it, and is empty unless the caption was just written.
const textsOfAStep = `new Promise((resolve) => {
	const [text, caption, note, ask] = ["text", "caption", "note", "ask"].map((id) => document.getElementById(id)), seen = [];
	const look = (changes) => {
		const {moving} = tabletop.state(); // which may render the page
		if (seen.length) changes.push(...observer.takeRecords());
		const written = changes.some((c) => c.target === caption && c.type === "childList");
		const now = {caption: caption.textContent, note: note.textContent, asks: !ask.hidden, moving, set: [caption.offsetWidth, getComputedStyle(caption).fontSize].join(),
			spoken: written && !caption.querySelector("[aria-hidden]") ? caption.textContent : ""};
		if (written || !seen.length || now.asks !== seen.at(-1).asks || now.set !== seen.at(-1).set) seen.push(now);
		if (changes.length && !moving) {
			observer.disconnect();
			resolve(seen);
		}
	};
	const observer = new MutationObserver(look);
	look([]);
	observer.observe(text, {subtree: true, childList: true, attributes: true});
	document.querySelector("#step").click();
	const hurry = setInterval(() => (tabletop.state().moving ? passTime(150) : clearInterval(hurry)), 30);
})`

func (p person) textsOfAStep() (seen []textPanel) {
	p.t.Helper()
	p.run(evaluate(textsOfAStep, &seen, awaited))
	return seen
}

func TestAStepSaysWhatToWatchAndThenItsResult(t *testing.T) {
	t.Parallel()
	stops := runOf(t, "raft-leader-election").Stops
	stop := stops[2]
	require.NotEmpty(t, stop.Watch)
	require.NotNil(t, stop.Question)
	for _, layout := range []string{"", "?present", "?embed"} {
		t.Run(layout, func(t *testing.T) {
			oneWalk(t, layout == "")
			p := learner(t, layout+"#scene=raft-leader-election&at=2", 1280, 720)
			seen := p.textsOfAStep()
			require.Len(t, seen, 2, "with reduced motion nothing comes between two stops")
			assert.Equal(t, stop.Caption, seen[1].Spoken)

			require.Empty(t, p.do(`{type: "seek", step: 2}`))
			p.withMotion()
			seen = p.textsOfAStep()
			require.Len(t, seen, 3)
			assert.Equal(t, textPanel{Caption: stop.Watch, Moving: true, Set: seen[1].Set}, seen[1])
			assert.Equal(t, textPanel{Caption: stop.Caption, Note: stop.Note, Spoken: stop.Caption, Asks: true, Set: seen[2].Set}, seen[2])
			p.quiet()
		})
	}
}

func TestStepDuringMotionFinishesItAndStays(t *testing.T) {
	checkedNatively(t, "TestStepDuringMotionFinishesItAndStays")
	t.Parallel()
	p := learner(t, "#scene=kudu-3266", 1280, 720)
	p.withMotion()
	// Freeze the clock, so that no animation ends by itself.
	p.run(execute(`{ const now = performance.now(); performance.now = () => now; }`))
	for _, step := range []func(){
		func() { p.press("#step") },
		func() { p.run(chromedp.KeyEvent(kb.ArrowRight)) },
		func() { p.run(chromedp.KeyEvent(kb.PageDown)) },
	} {
		require.Empty(t, p.do(`{type: "seek", step: 7}`))
		step()
		p.until(`tabletop.state().moving`)
		step()
		p.seesStop(8)
	}
	p.quiet()
}

// unwatched is a scene with a question at its first stop. It has nothing to watch on the way to its second stop,
// because a condition on a client yields no subject.
const unwatched = `-- scene --
id unwatched
title Unwatched
system kudu
source no ticket
-- cluster --
masters A B C
clients client
-- variants --
default clean linearizable A leads, and crashes.
-- script --
lead A
stop ready A
  caption This caption is long enough to need a second line where a question stands beside it.
  ask Does A crash?
  because The script says so.
  option process A crashed : Yes
  option otherwise : No
wait 100ms
crash A
stop not process client crashed
  caption A has crashed.
`

func TestWithNothingToWatchTheCaptionIsShownFromTheStart(t *testing.T) {
	p := sharedPage(t, "#scene=keeping-copies")
	p.withMotion()
	require.Empty(t, p.do(fmt.Sprintf(`{type: "open", files: [{name: "unwatched.scene", bytes: new TextEncoder()`+
		`.encode(%q)}]}`, unwatched)))
	require.Empty(t, p.do(`{type: "seek", step: 1}`))
	seen := p.textsOfAStep()
	require.GreaterOrEqual(t, len(seen), 2)
	assert.True(t, seen[0].Asks)
	assert.Equal(t, textPanel{Caption: "A has crashed.", Spoken: "A has crashed.", Set: seen[1].Set, Moving: true}, seen[1])
	assert.Equal(t, "A has crashed.", p.text("#caption"))
	p.quiet()
}

func TestALessonOpensOnItsQuestionAndEndsOnWhatHappened(t *testing.T) {
	t.Parallel()
	run := runOf(t, "keeping-copies")
	sc, last := run.Scene, run.PathEnd()
	p := learner(t, "#scene=keeping-copies&variant="+sc.Variants[1].ID, 1280, 720)
	assert.Equal(t, sc.Question, p.text("#caption"))
	p.sees("#note", sc.Story)
	p.sees("#note", sc.Variants[1].Title)

	require.Empty(t, p.do(`{type: "open", scene: "keeping-copies"}`))
	assert.Equal(t, sc.Story, p.text("#note"))
	p.press(fmt.Sprintf(`#stops [data-stop="%d"]`, last))
	p.press("#step")
	p.until(`tabletop.state().screen === "cure"`)
	p.holds(fmt.Sprintf(`!document.body.innerText.includes(%q)`, sc.Remember[0]))
	p.stepToScreen("remember")
	p.sees("#closing", sc.Remember[0])
	for _, text := range append([]string{"In the real system", sc.Source, sc.Today, run.Stops[last-1].Caption}, sc.Happened...) {
		p.sees("#closing", text)
	}
	p.sees("#caption", sc.Next)
	p.sees("#caption", runOf(t, chapter.CorePath()[1]).Scene.Title)
	assert.Equal(t, len(run.Stops), p.state().Step, "to a script the lesson is at its end")
	p.holds(`document.querySelector("#step").disabled && document.activeElement.matches("#onward .main")`)
	p.accessible()

	p.press("#details")
	p.press("#step")
	p.sees("#pane-lesson", sc.Next)
	p.sees("#pane-lesson", sc.Happened[0])
	p.press("#reset")
	p.sees("#pane-lesson", sc.Question)
	p.quiet()
}

func TestOnAPhoneTheTitleStandsAboveThePosition(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ address, title, position string }{
		{"#scene=kudu-3266&at=5", "The stale leader", "Stop 5 of"},
		{"#scene=kudu-422-masters&cure=two-masters&step=1", "Why three masters?", "One of two masters is down"},
	} {
		p := learner(t, c.address, 390, 664)
		p.sees("#position", c.position)
		p.sees("#title", c.title)
		p.holds(`(() => {
			const [bar, title, position, details] = ["bar", "title", "position", "details"]
				.map((id) => document.getElementById(id).getBoundingClientRect());
			return bar.height === 44 && bar.top <= title.top && title.bottom <= position.top + 0.5 && position.bottom <= bar.bottom &&
				title.width > 120 && title.right <= details.left;
		})()`)
		p.holds(`(e => e.scrollHeight <= e.clientHeight + 1)(document.querySelector("#position"))`)
		p.quiet()
	}
}

func TestOnAPhoneTheStageKeepsItsSize(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	const stageSize = `(r => r.width + "x" + r.height)(document.querySelector("#stage").getBoundingClientRect())`
	p := learner(t, "#scene=kudu-3266", 390, 844)
	for _, c := range []struct {
		width, height int64
		stage         string
		withServers   string
	}{{390, 844, "390x470", "390x500"}, {844, 390, "554x390", "554x390"}} {
		p.run(chromedp.EmulateViewport(c.width, c.height))
		for _, lesson := range []struct{ id, stage string }{{"kudu-1353-stuck-alter", c.withServers}, {"kudu-3266", c.stage}} {
			require.Empty(t, p.do(fmt.Sprintf(`{type: "open", scene: %q}`, lesson.id)))
			for step := range p.state().Steps + 1 {
				require.Empty(t, p.do(fmt.Sprintf(`{type: "seek", step: %d}`, step)))
				p.holds(fmt.Sprintf(`%s === %q`, stageSize, lesson.stage))
			}
		}
		p.run(chromedp.KeyEvent(kb.PageDown + kb.PageDown))
		p.seesCard("changes")
		p.holds(fmt.Sprintf(`%s === %q`, stageSize, c.stage))
		p.until(`(box => getComputedStyle(box, "::after")` +
			`.content.includes("more") === box.scrollHeight > box.clientHeight + 14)(document.querySelector("#closing"))`)
		for _, variant := range runOf(t, "kudu-3266").Scene.Changes() {
			p.holds(fmt.Sprintf(`(card => {
				card.scrollIntoView({block: "center"});
				const {x, y, width, height} = card.getBoundingClientRect();
				return [2, height - 2].every((down) => card.contains(document.elementFromPoint(x + width / 2, y + down)));
			})(document.querySelector('[data-variant=%q]'))`, variant.ID))
		}
		p.run(execute(`document.querySelector("#closing").scrollTop = 1e4`))
		p.until(`getComputedStyle(document.querySelector("#closing"), "::after").content === "none"`)
	}
	p.quiet()
}

// described is a script that returns everything a screen reader is told about the picture.
const described = `[...document.querySelectorAll("#twin, #lanes-twin, #diagram-text, #pane-inspect")].filter((e) => ` +
	`e.checkVisibility()).map((e) => e.innerText).join(" ")`

func (p person) described() (text string) {
	p.run(evaluate(described, &text))
	return text
}

func TestWhatExplainsThePictureKeepsToIt(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=keeping-copies", 1280, 720)
	p.run(chromedp.KeyEvent("w"))
	for step := range 4 { // None of these stops has introduced leaders yet.
		require.Empty(t, p.do(fmt.Sprintf(`{type: "seek", step: %d}`, step)))
		assert.NotRegexp(t, raftsWords, p.described(), "stop %d", step)
	}

	require.Empty(t, p.do(`{type: "open", scene: "kudu-3266"}`))
	require.Empty(t, p.do(`{type: "seek", step: 8}`))
	p.run(chromedp.KeyEvent("w"))
	for _, size := range [][2]int64{{390, 844}, {844, 390}, {1280, 720}} {
		p.run(chromedp.EmulateViewport(size[0], size[1]))
		p.until(`(([stage, panel]) => panel.height > 150 && (panel.left >= stage.right || panel.top >= stage.bottom))(
			["#stage", "#side"].map((id) => document.querySelector(id).getBoundingClientRect()))`)
	}

	require.Contains(t, p.described(), "table-1")
	p.run(execute(`location.hash = "#scene=challenge-both-writes"`))
	p.until(`tabletop.state().scene === "challenge-both-writes" && tabletop.state().playing`)
	assert.NotContains(t, p.described(), "table-1")
	p.quiet()
}

func TestTheThemeIsTheSystemsUntilOneIsChosen(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=keeping-copies", 1280, 720)
	becomes := func(theme string) {
		t.Helper()
		p.until(fmt.Sprintf(`document.documentElement.dataset.theme === %q`, theme))
	}
	becomes("dark")
	p.prefers("prefers-color-scheme", "light")
	becomes("light")
	p.run(chromedp.Reload())
	p.ready()
	becomes("light")
	p.run(chromedp.KeyEvent("t"))
	becomes("dark")
	p.run(chromedp.Reload())
	p.ready()
	becomes("dark")
}
