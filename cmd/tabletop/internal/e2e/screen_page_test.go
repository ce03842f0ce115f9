//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"tabletop/internal/teaching/archive"
	"tabletop/scenes/chapter"
)

// stepToScreen presses Step until a screen is shown. Package navigator tests which ones come on the way.
func (p person) stepToScreen(screen string) {
	p.t.Helper()
	for presses := 0; !p.is(fmt.Sprintf(`tabletop.state().screen === %q`, screen)); presses++ {
		require.Less(p.t, presses, 20, screen)
		p.press("#step")
	}
}

// reload reloads the page and waits for the new document. chromedp alone mistakes a late change of the address for the
// end of the reload.
func (p person) reload() {
	p.t.Helper()
	p.run(execute(`globalThis.replaced = true`), chromedp.Reload())
	eventually(p.t, "the page is loaded again", func() bool {
		var loaded bool
		err := chromedp.Do(p.ctx, evaluate(`!globalThis.replaced && !!globalThis.tabletop`, &loaded))
		return err == nil && loaded
	})
	p.ready()
}

func TestAReloadAndTheBrowsersBackKeepTheScreenAndItsAnswers(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	p := learner(t, "#scene=kudu-3266&at=4", 1280, 720)
	p.press(`#ask .answer:nth-of-type(3)`)
	p.press("#back")
	p.reload()
	p.holds(`document.querySelector("#ask .answer:nth-of-type(3)").ariaPressed === "true"`)
	p.stepToScreen("changes")
	p.press(`[data-variant="check-quorum"]`)
	p.press("#back")
	p.press("#home")
	p.press("#my-results")
	p.sees("#revisit", runOf(t, "kudu-3266").Scene.Title)
	p.reload()
	p.sees("#closing .scores", "0 of 1 first guesses right")
	p.accessible()

	p.run(execute(`history.back()`))
	p.until(`tabletop.state().screen === "front"`)
	p.run(execute(`history.back()`))
	p.sees(`[data-variant="check-quorum"]`, "Still wrong answers")
	p.sees(`[data-variant="read-index"]`, "Try it")
	p.quiet()
}

func TestAGuessThatALinkBringsWithItsAnswerIsNotTheLearners(t *testing.T) {
	p := sharedPage(t, "#scene=kudu-3266&guess=7:0&at=8")
	p.press("#home")
	p.press("#my-results")
	p.sees("#closing", "No answer counts yet.")
}

func TestAGuessCountsAfterALookAtTheLastCardAndAtTheFrontPage(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=raft-leader-election&at=12", 1280, 720)
	require.Empty(t, p.do(`{type: "guess", step: 12, option: 0}`)) // A click would play on to the answer.
	p.press("#home")
	p.press("#start")
	p.shows("raft-leader-election")
	p.press(`#stops [data-screen="remember"]`)
	p.press(`#stops [data-stop="12"]`)
	p.holds(`document.querySelector("#ask .answer").ariaPressed === "true"`)
	const atItsStop = `JSON.parse(localStorage["tabletop-results"] ?? "{}").guesses?.find((g) => g.stop === 12)`
	p.holds("!" + atItsStop)
	p.press("#step")
	p.until(atItsStop + "?.option === 0")
}

func TestAFinishedCourseLeadsToItsResults(t *testing.T) {
	t.Parallel()
	lessons := object{}
	for _, id := range chapter.CorePath() {
		lessons[id] = object{"stop": 0, "done": true}
	}
	progress, err := json.Marshal(object{"version": 1, "last": "cassandra-echo-race", "lessons": lessons})
	require.NoError(t, err)
	p := person{openWithStorage(t, sharedBrowser(t), map[string]string{"tabletop-progress": string(progress)}, ""), "mouse"}
	p.sees("#done", "16 of 16 done.")
	p.press("#start")
	p.sees("#closing", "You have finished the course")
	p.press("#go-on a")
	p.shows("kudu-3266-test")
	p.quiet()
}

func TestACourseThatWasFinishedInAnEarlierReleaseStaysFinished(t *testing.T) {
	t.Parallel()
	lessons := object{}
	for _, id := range archive.CorePaths()[1] {
		lessons[id] = object{"stop": 0, "done": true}
	}
	progress, err := json.Marshal(object{"version": 1, "last": "drill", "lessons": lessons})
	require.NoError(t, err)
	p := person{openWithStorage(t, sharedBrowser(t), map[string]string{"tabletop-progress": string(progress)}, ""), "mouse"}
	p.press("#start")
	p.sees("#closing", "You have finished the course")
}

func TestWhyExplainsAWriteAndClosesOnStep(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=alter-delete-through-failover&at=2", 390, 844)
	p.sees("#position", fmt.Sprintf("Stop 2 of %d", p.state().Steps))
	p.holds(`document.querySelector("#learn-why").hidden`) // The lesson's own note says why.
	p.run(chromedp.KeyEvent("w"))
	p.sees("#pane-inspect .rule", "A majority of the masters has stored the table")
	p.press("#step")
	p.sees("#position", fmt.Sprintf("Stop 3 of %d", p.state().Steps))
	p.holds(`!document.querySelector("#side").checkVisibility()`)
	p.quiet()
}

func TestARecordedLessonSaysThatItLoads(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=alter-delete-through-failover&at=2", 1280, 720)
	const open = `location.hash = "#scene=kudu-3266-log"`
	p.run(execute(`var arrive, arrived = new Promise((resolve) => (arrive = resolve)), get = fetch;
		globalThis.fetch = (...request) => arrived.then(() => get(...request)); ` + open))
	p.sees("#opening", "What the ticket's lines prove")
	p.press("#opening button")
	p.until(`document.querySelector("#opening").hidden && location.hash.startsWith("#scene=alter-delete-through-failover")`)
	p.run(execute(`arrive(); ` + open))
	p.shows("kudu-3266-log")
	p.holds(`document.querySelector("#opening").hidden && document.querySelector("#alert").hidden`)
}

func TestALinkToALongRunShowsProgressAndCanBeCancelled(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=alter-delete-through-failover&at=2", 1280, 720)
	// The page continues after each slice of the run from a timer without a delay, so this holds it after the first.
	p.run(execute(`var set = setTimeout, held = [];
		globalThis.setTimeout = (call, ...delay) => (delay.length ? set(call, ...delay) : held.push(call));
		location.hash = "#scene=kudu-live&at=600s"`))
	p.sees("#opening", "Repeating the run")
	p.until(`document.querySelector("#opening progress").position > 0`)
	p.shot("long-link")
	p.run(execute(`document.querySelector("#opening button").click(); globalThis.setTimeout = set; held.forEach((call) => call())`))
	p.until(`document.querySelector("#opening").hidden && location.hash.startsWith("#scene=alter-delete-through-failover")`)
	p.holds(`document.querySelector("#alert").hidden`)

	p.run(execute(`location.hash = "#scene=sandbox-etcd&at=130s"`))
	p.shows("sandbox-etcd")
	p.holds(`document.querySelector("#opening").hidden && tabletop.state().at_us >= 130e6`)
}
