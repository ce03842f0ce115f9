//go:build e2e

package e2e

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAWeakenedSearchFindsALessonThatExplainsItselfAndSurvivesAReload(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	p := learner(t, "#scene=sandbox&set=read:read-index", 1280, 720)
	p.press("#more-moves")
	p.press(`#menu [data-key="Break it for me"]`)
	p.sees("#search-holds", "These settings are expected to hold.")
	p.accessible()
	p.press(`#search input[value="no-leader"]`)
	p.until(`document.querySelector("#search-holds").textContent === ""`)
	p.press(`#search input[value="wrong-answer"]`)
	p.press(`#search-holds [data-key="read=local"]`)
	p.until(`tabletop.state().file === "search-1.scene" && !document.querySelector("#search").open`)

	require.Empty(t, p.do(`{type: "seek", step: tabletop.state().steps}`))
	p.press("#learn-why")
	p.sees("#pane-inspect", "answers from its own memory")
	p.holds(`document.querySelector("#pane-inspect").textContent.includes(document.querySelector("#note")` +
		`.textContent.match(/\w+ answers from .*/)[0])`)
	before := p.state()
	p.run(chromedp.Reload())
	p.ready()
	assert.Equal(t, []any{before.TraceHash, before.Event}, []any{p.state().TraceHash, p.state().Event})

	p.press("#step")
	p.stepToScreen("remember")
	p.sees("#closing", "its answers can be stale")
	p.press(`#stops [data-screen="changes"]`)
	p.sees("#closing", "Search again with this change")
	p.press("#closing .resembles a")
	p.shows("kudu-3266")
	p.run(execute(`history.back()`))
	p.until(fmt.Sprintf(`tabletop.state().trace_hash === %q`, before.TraceHash))
	p.quiet()
}

func TestAFindThatCannotBeReadGetsOneLine(t *testing.T) {
	t.Parallel()
	const damagedScene = `JSON.stringify({version: 1, finds: [{name: "search-1.scene", id: "found-3",
		asked: {scene: "", text: "", variant: "", find: "", from: 1, faults: [], settings: {}},
		result: {scene: "<b>no scene</b>", seeds: 1, failing: 1, cause: "", resembles: "", cures: []}}]})`
	p := learner(t, "#scene=sandbox", 1280, 720)
	for stored, want := range map[string]string{
		`'{"version":1,"finds":[]}'`: "not among the latest", `"{"`: "damaged", `'{"version":1,"finds":[null]}'`: "damaged",
		`'{"version":2}'`: "a later release", `"x".repeat(1_000_001)`: "too large", damagedScene: "search-1.scene:",
	} {
		p.run(execute(`localStorage["tabletop-finds"] = ` + stored + `; location.hash = ` +
			`"#scene=found-3&file=search-1.scene&at=2"`))
		p.until(`location.hash.startsWith("#scene=sandbox")`)
		p.sees("#alert", want)
		assert.Regexp(t, `^The find cannot be opened: .{10,200}$`, p.text("#alert"))
	}
	p.quiet()
}
