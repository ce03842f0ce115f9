//go:build e2e

package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/cmd/tabletop/internal/site"
	"tabletop/internal/testkit/testsize"
)

const textFits = `(e => e.scrollHeight <= e.clientHeight + 1)(document.querySelector("#text"))`

func TestEachExampleOpensInOneClickAndPlaysWithItsLines(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	for _, name := range []string{"stale-leader", "lost-tablets", "slow-disk", "cassandra-node"} {
		if name != "lost-tablets" && !testsize.IsRelease() {
			continue
		}
		p := learner(t, "#course", 1280, 720)
		link := `a[href="#file=example-` + name + `"]`
		p.run(chromedp.ScrollIntoView("#front " + link))
		p.press("#front " + link)
		p.sees("#title", "Example · ")
		p.sees("#incident .taught", "Lesson: ")
		p.press(`[data-key="Watch it"]`)
		p.sees(".bar", "Stop 1 of")
		stops, withLine := p.stopsInBar(), 0
		for range stops - 1 {
			require.Empty(t, p.do(`{type: "next"}`))
			if p.is(`!!document.querySelector("` + litLine + `")`) {
				withLine++
			}
			p.holds(textFits)
		}
		assert.Greater(t, withLine, 1, name)
		last := fmt.Sprintf("Stop %d of %[1]d", stops)
		p.sees(".bar", last)
		p.shot("example-" + name)
		p.accessible()

		p.run(chromedp.Reload())
		p.ready()
		p.sees(".bar", last)
		p.run(execute(`location.hash = "#log"`))
		p.until(`document.querySelector('#opener[open] ` + link + `') !== null`)
		p.quiet()
	}
}

func TestAnExampleOpensWithoutANetwork(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	command(t)
	p := openFile(t, sharedBrowser(t), filepath.Join(work, "site", site.SingleName))
	p.run(execute(`location.hash = "#file=example-lost-tablets&screen=watch&incident=1&at=2"`))
	p.until(`(s => s.screen === "watch" && s.step === 2 && s.lines.length > 0)(tabletop.state())`)
	p.alone()
}

func TestARecordedLessonShowsItsLineAmongItsNeighbours(t *testing.T) {
	p := sharedPage(t, "#scene=kudu-3266-log&at=3")
	p.sees(litLine+" mark", "current role is: LEADER")
	p.holds(`(l => l.file === "ticket.log" && l.line === 2)(tabletop.state().lines[0])`)
	p.press(litLine)
	p.sees("#raw-lines [aria-current]", "3978845170a24b80a8903036a6e97382")
	p.until(`document.querySelectorAll("#raw-lines li").length === 8`)
	p.accessible()
	p.quiet()
}

func TestEditedStopsAreSavedAndOpenedAgain(t *testing.T) {
	t.Parallel()
	const note = "<img src=x> We were paged here."
	dir := t.TempDir()
	p := learner(t, "#file=example-slow-disk&screen=watch&incident=2&at=story-2", 1280, 720)
	p.run(downloadTo(dir))
	p.sees(".bar", "Stop 2 of")
	steps := p.stopsInBar()
	p.press("#edit-stop")
	p.accessible()
	p.run(chromedp.SetValue("#editor label:nth-of-type(1) textarea", "The <b>SAN</b> stalls."),
		chromedp.SetValue("#editor label:nth-of-type(2) textarea", note))
	p.press(`#editor [data-key="Keep"]`)
	p.sees("#caption", "The <b>SAN</b> stalls.")
	p.sees("#lines .remark", "Reworded by the author. Author's note: "+note)
	require.Empty(t, p.do(`{type: "next"}`))
	p.press("#edit-stop")
	p.press(`#editor [data-key="Drop this stop"]`)
	p.press("#save-stops")
	p.sees("#editor", "It holds the quoted log lines, the names of the nodes")
	p.press(`#editor [data-key="Save the file"]`)
	saved := filepath.Join(dir, "incident-at-09-20-23.html")
	eventually(t, saved, func() bool {
		_, err := os.Stat(saved)
		return err == nil
	})
	p.quiet()

	colleague := learner(t, "#scene=kudu-3266", 1280, 720)
	colleague.drop(saved)
	colleague.seesStop(1)
	require.Empty(t, colleague.do(`{type: "next"}`))
	colleague.sees("#lines .remark", note)
	assert.Equal(t, []any{steps - 1, "The <b>SAN</b> stalls."}, []any{colleague.state().Steps, colleague.state().Caption})
	colleague.quiet()

	file := openTab(t, sharedBrowser(t), "file://"+filepath.ToSlash(saved), "", 1280, 720)
	file.until(`document.readyState === "complete" && document.images.length > 0`)
	file.holds(`[...document.images].every((picture) => picture.naturalWidth === 960)`)
	assert.Contains(t, file.text("main"), note)
	file.alone()
}
