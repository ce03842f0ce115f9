//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/scenes"
)

const sweepDone = `document.querySelector("#sweep-status").textContent.includes("runs in")`

func TestRehearsalAndSweep(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	p := person{openTab(t, sharedBrowser(t), sharedServer(t), "#scene=kudu-3266", 1280, 720), "mouse"}
	p.ready()
	files, err := filepath.Glob(root + "/scenes/recorded/kudu-3266-recorded/*")
	require.NoError(t, err)
	for i := range files {
		files[i], err = filepath.Abs(files[i])
		require.NoError(t, err)
	}
	p.drop(files...)
	p.press(`.what [data-key^="rehearse-"]`)
	p.until(`tabletop.state().beside?.variant === "recording" && tabletop.state().source === "simulation"`)
	p.stepTo("A client gets a wrong answer.")
	p.shot("rehearsal")
	p.press("#fit")
	assert.Regexp(t, `200 runs each.*as recorded \(simulated\)[1-9]\d* % of runs.*Inferred: .*A is m1`, p.text("#rehearsal"))

	p.press(`[data-key="What decides it?"]`)
	// After the first cell, withhold further work, so that the sweep cannot finish before the click that cancels it.
	p.run(execute(`var post = Worker.prototype.postMessage;
		Worker.prototype.postMessage = function (...message) { if (!document.querySelector(".heat button")) post.apply(this, message); }`))
	p.press(`[data-key="Run"]`)
	p.until(`document.querySelector(".heat button") !== null`)
	p.press(`#sweep [data-key="Cancel"]`)
	p.until(`document.querySelector("#sweep-status").textContent.startsWith("Cancelled")`)
	p.run(execute(`Worker.prototype.postMessage = post`))
	p.pick(`[aria-label="Columns: setting"]`, "n")
	p.press(`[data-key="Run"]`)
	p.until(sweepDone)
	p.shot("sweep")
	p.accessible()

	scene := filepath.Join(t.TempDir(), "incident.scene")
	status, _, stderr := call(t, append([]string{"export", "--to", "scene", "--out", scene}, files...)...)
	require.Equal(t, exitOK, status, stderr)
	text, err := os.ReadFile(scene)
	require.NoError(t, err)
	// The page runs the scene with the real names from the logs. Random streams are derived from names, so use the same
	// ones here.
	for i, anonymous := range []string{"A", "B", "C", "client", "connected"} {
		text = regexp.MustCompile(`(?m)(^(?:masters|clients|lead|stop (?:ready|process)) (?:.* )?|by=|\{)`+anonymous+`\b`).ReplaceAll(text, []byte("${1}"+p.state().Nodes[i].ID))
	}
	require.NoError(t, os.WriteFile(scene, text, 0o644))
	_, stdout, _ := call(t, "hunt", scene, "--seeds", "200", "--json")
	var want scenes.HuntReport
	require.NoError(t, json.Unmarshal([]byte(stdout), &want))
	assert.Regexp(t, fmt.Sprintf(`^%.1f %% wrong.*no leader200 runs$`, float64(want.Anomalies)/2), p.text(`[data-key="cell-0"]`))
	assert.Regexp(t, `^0 % wrong0 % finding`, p.text(`[data-key="cell-1"]`))
	p.press(`[data-key="cell-0"]`)
	p.until(fmt.Sprintf(`tabletop.state().seed === %d && tabletop.state().beside?.variant === "recording"`, want.AnomalySeeds[0]))

	p.press("#to-logs")
	p.until(`tabletop.state().source === "log"`)
	p.quiet()
}

// BenchmarkSweep sweeps 24 cells of 500 seeds, and reports the time for 10,000 runs and the page's longest stall.
func BenchmarkSweep(b *testing.B) {
	p := person{openTab(b, startBrowser(b), sharedServer(b), "#scene=kudu-3266", 1280, 720), "mouse"}
	p.ready()
	p.run(chromedp.KeyEvent("h"))
	p.press(`#sweep [value="retry"]`)
	p.pick(`[aria-label="Columns: setting"]`, "pause")
	p.pick("#sweep-seeds", "500")
	p.run(execute(`globalThis.longest = 0; { let last = performance.now();
		setInterval(() => { longest = Math.max(longest, performance.now() - last); last = performance.now(); }, 10); }`))
	for b.Loop() {
		p.press(`[data-key="Run"]`)
		p.until(sweepDone)
	}
	require.Contains(b, p.text("#sweep-status"), "12,000 runs")
	b.ReportMetric(b.Elapsed().Seconds()/float64(b.N)*10_000/12_000, "s/10000-runs")
	var longest float64
	p.run(evaluate(`longest`, &longest))
	b.ReportMetric(longest, "ms-longest-stall")
}
