//go:build e2e

package e2e

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/scenes"
)

// The tests of the lessons' pictures assume a stage of at least this share of the window.
func TestPresentLeavesTheStageItsShare(t *testing.T) {
	t.Parallel()
	for link, share := range map[string]float64{"kudu-3266&at=4": 0.72, "kudu-1353-recorded&at=6": 0.706} {
		p := learner(t, "?present#scene="+link, 1024, 768)
		for _, size := range [][2]int64{{1024, 768}, {1920, 1080}} {
			p.run(chromedp.EmulateViewport(size[0], size[1]))
			p.holds(fmt.Sprintf(`Math.abs(document.querySelector("#stage").clientHeight - innerHeight * %v) < 2`, share))
			p.holds(`document.querySelector("#caption").clientWidth > innerWidth * 0.9`)
			p.holds(`[...document.querySelectorAll("#caption, #logs-rows [aria-current] code, #ask .answer")].every((text) =>
				parseFloat(getComputedStyle(text).fontSize) >= innerHeight * 0.028)`)
		}
	}
}

func TestAReaderMeetsCaptionPictureAndControlsInThatOrder(t *testing.T) {
	p := sharedPage(t, "#scene=keeping-copies")
	p.holds(`[...document.querySelectorAll("#caption, #twin, #step, #lanes-twin")].map((part) => part.id).join() ===
		"caption,twin,step,lanes-twin"`)
	for !p.is(`document.querySelector("#onward a.main") !== null`) {
		require.Empty(t, p.do(`{type: "next"}`))
	}
	p.press("#onward a.main")
	p.until(`tabletop.state().scene !== "keeping-copies" && document.activeElement.id === "text"`)
}

func TestAZoomedPageScrollsAndKeepsItsStage(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=kudu-3266&at=7", 683, 330)
	p.holds(`document.querySelector("#stage").clientHeight >= 400`)
	p.holds(`[...document.querySelectorAll("#ask .answer, #step")].every((part) => {
		part.scrollIntoView({block: "nearest"});
		const {x, y, height} = part.getBoundingClientRect();
		return part.contains(document.elementFromPoint(x + 20, y + height / 2));
	})`)
}

func TestALessonTellsItsStoryWhileTheProgramLoads(t *testing.T) {
	t.Parallel()
	sc, err := scenes.Find("raft-partition")
	require.NoError(t, err)
	p := openTab(t, sharedBrowser(t), serveWithoutSimulator(t), "#scene="+sc.ID, 1280, 720)
	p.until(`document.querySelector("#loading").textContent.includes("did not start")`)
	assert.Contains(t, p.text("#first"), sc.Story)
	assert.Equal(t, sc.Question, p.text("#caption"))
}

func TestTheBrowserDrawsLettersThatTheFontsLack(t *testing.T) {
	t.Parallel()
	const scene = "-- scene --\nid letters\ntitle Letters\nsystem kudu\n-- cluster --\nmasters A B C\n" +
		"-- variants --\ndefault clean linearizable A leads.\n" +
		"-- script --\nlead A\nstop role A leader\n  caption A leads.\n  point A : Żó\n"
	p := openTab(t, sharedBrowser(t), sharedServer(t), "#scene=sandbox", 1280, 720)
	p.ready()
	p.run(execute(`{
		const draw = tabletopHost.drawLetter;
		window.inked = new Set();
		tabletopHost.drawLetter = (...args) => {
			const drawn = draw(...args);
			if (drawn.coverage.some(Boolean)) inked.add(args[0]);
			return drawn;
		};
		true;
	}`))
	require.Empty(t, p.do(fmt.Sprintf(`{type: "open", files: [{name: "letters.scene", text: %q}]}`, scene)))
	require.Empty(t, p.do(`{type: "seek", step: 1}`))
	p.until(`[...inked].join() === "Ż"`)
}
