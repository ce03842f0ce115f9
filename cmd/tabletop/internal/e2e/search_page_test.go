//go:build e2e

package e2e

import (
	"testing"
)

func TestBreakItForMeFindsAStaleAnswerAndSearchesAgainWithACure(t *testing.T) {
	p := sharedPage(t, "#scene=sandbox")
	p.press("#more-moves")
	p.press(`#menu [data-key="Break it for me"]`)
	p.sees("#search", "What may go wrong")
	for _, family := range []string{"Pauses", "Crashes", "Network faults", "Forced elections", "Wrong clocks"} {
		p.press(`#search input[name="` + family + `"]`)
	}
	p.press("#search-start")
	p.sees("#search-status", "Choose at least one")
	p.press(`#search input[name="Pauses"]`)
	p.press("#search-start")
	p.until(`tabletop.state().file === "search-1.scene" && !document.querySelector("#search").open`)

	p.do(`{type: "seek", step: tabletop.state().steps}`)
	p.sees("#caption", "NotFound. That is wrong.")
	p.press("#step")
	p.sees("#closing", "No line can be removed.")
	p.press(`#closing [data-variant="without-1"]`)
	p.sees("#caption", "No answer is wrong.")
	p.press(`#onward [data-key="Changes"]`)

	// The search ends without a find on any machine, either by Cancel or by running out of seeds.
	p.press(`#closing [data-key="again-read-index"]`)
	p.sees("#search", "With read=read-index.")
	p.until(`document.querySelector("#search-count").textContent.includes("of 5,000 runs") || ` +
		`document.querySelector("#search-status").textContent`)
	p.holds(`(document.querySelector("#search-cancel").click(), true)`)
	p.until(`/^(Cancelled after|Nothing found in) (1 run|[\d,]+ runs) with pauses\. ` +
		`That (proves nothing|is no proof)/.test(document.querySelector("#search-status").textContent)`)
	p.quiet()
}
