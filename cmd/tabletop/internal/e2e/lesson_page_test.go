//go:build e2e

package e2e

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// besides holds when the note or the question of a stop can be read, and the first row of a memory below it.
const besides = `(() => {
	const place = (e) => e.getBoundingClientRect(), $ = (s) => document.querySelector(s);
	const read = place($(".read")), lead = place($(".quiz .lead") ?? $(".read p")), row = place($(".held .cell, .held .meter, .held .empty"));
	return lead.top >= read.top - 1 && lead.bottom <= read.bottom + 1 && row.top >= read.bottom && row.bottom <= place($("#pane-lesson")).bottom;
})()`

// besideTheStage looks at what the side panel says of a stop.
func besideTheStage(t *testing.T, browser context.Context, base string) {
	p := openTab(t, browser, base, "#scene=failover", 1280, 720)
	p.ready()
	const legend, model = "How to read the picture", "Not modelled:"
	assert.Contains(t, p.text("#pane-lesson"), legend)
	assert.NotContains(t, p.text("#pane-lesson"), model)
	assert.Contains(t, p.text("#pane-setup"), model)
	p.click("#help")
	assert.Contains(t, p.text("#keys"), legend)
	p.shot("desktop-help")
	p.click("#keys .main")

	require.Empty(t, p.do(`{type: "seek", step: 5}`))
	assert.Contains(t, p.text(".held"), "Memory of M2") // M1 believes to lead as well
	p.holds(`!document.querySelector("#pane-lesson .marks").open`)
	assert.NotContains(t, p.text(".read"), p.text("#caption"))
	require.Empty(t, p.do(`{type: "select", node: "M1"}`))
	assert.Contains(t, p.text(".held"), "Memory of M1")

	require.Empty(t, p.do(`{type: "open", scene: "kudu-tablets"}`))
	assert.NotContains(t, p.text("#pane-lesson"), model)
	require.Empty(t, p.do(`{type: "seek", step: tabletop.state().steps}`))
	assert.Contains(t, p.text("#pane-lesson"), model)

	require.Empty(t, p.do(`{type: "open", scene: "kudu-1353-stuck-alter"}`))
	for _, step := range []string{"7", "8"} { // asked, and answered
		require.Empty(t, p.do(`{type: "seek", step: `+step+`}`))
		p.until(`document.querySelector(".quiz .lead")`)
		p.holds(besides)
		p.shot("beside-" + step)
	}

	require.Empty(t, p.do(`{type: "seek", step: 7}`))
	require.Empty(t, p.do(`{type: "step", unit: "message"}`))
	p.holds(`document.querySelector("#stop-number").textContent === "event " + tabletop.state().event`)
	p.holds(`document.querySelector("#caption").textContent === tabletop.state().caption && tabletop.state().step === 7`)
	p.shot("beside-message")
	p.holds(`/^$|^[0-9,]+ of 1,000 end like this$/.test(document.querySelector("#census").textContent)`) // quiet while it counts
	p.quiet()
}
