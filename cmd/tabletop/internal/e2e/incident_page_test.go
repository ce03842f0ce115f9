//go:build e2e

package e2e

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/capturetest"
)

const tableShown = `document.querySelector("#incident .remedies:not([aria-busy])") !== null`

// etcdRecording returns the logs and the client history of a real cluster.
func etcdRecording(t testing.TB, name string) []string {
	dir := capturetest.Path(t, "captures/etcd-faults/"+name)
	return append(memberLogs(dir), filepath.Join(dir, "clients.ndjson"))
}

// memberLogs returns the logs of a recording of three members.
func memberLogs(dir string) []string {
	return []string{filepath.Join(dir, "m1.log"), filepath.Join(dir, "m2.log"), filepath.Join(dir, "m3.log")}
}

// inSight checks that an element is fully visible without scrolling.
func (p person) inSight(selector string) {
	p.t.Helper()
	p.holds(`(r => r.height > 0 && r.top >= 0 && r.left >= 0 && r.bottom <= innerHeight && ` +
		`r.right <= innerWidth)(document.querySelector('` + selector + `').getBoundingClientRect())`)
}

func TestFromDroppedLogsToWhatWouldHaveHelped(t *testing.T) {
	t.Parallel()
	files := etcdRecording(t, "slow-leader-3.7")
	p := learner(t, "#scene=kudu-3266", 1280, 720)
	// Withhold the first trial's request, so that it cannot finish before the click that cancels it.
	p.run(execute(`var post = Worker.prototype.postMessage, held = false, copied;
		Worker.prototype.postMessage = function (m, ...rest) { if (m.request.type === "assess" && !held) held = true; else post.call(this, m, ...rest); };
		navigator.clipboard.writeText = async (text) => { copied = text; }; 0`))
	p.drop(files...)
	p.sees("#incident h1", "disk")
	p.inSight("#incident h1")
	p.inSight(`[data-key="Watch it"]`)
	p.until(`held`)
	p.press(`.helps [data-key="Cancel"]`)
	p.press(`[data-key="Simulate again"]`)
	p.until(tableShown)
	p.inSight("#incident h1")
	p.inSight(".remedies tbody tr:nth-child(2)")
	assert.Regexp(t, `syncs of 10 mshelps0 s.*election timeout 5 s--heartbeat-interval=100 --election-timeout=5000worse`,
		p.text(".remedies"))
	p.shot("incident")
	p.accessible()

	p.press(`.evidence dd button`)
	p.sees(".cited:not([hidden])", "slow fdatasync")
	p.holds(`document.querySelector(".cited:not([hidden])")` +
		`.scrollWidth <= document.querySelector(".cited:not([hidden])").clientWidth`)
	p.press(`[data-key="Copy for a ticket"]`)
	p.until(`/^## .*disk[^]*simulated, not measured[^]*--election-timeout=5000/.test(copied)`)

	p.press(`[data-key="Watch it"]`)
	p.sees(".bar", "Stop 1 of")
	p.press("#step")
	p.sees(".bar", "Stop 2 of")
	p.press("#to-incident")

	p.press(`[data-key="watch-longer-timeout"]`)
	p.until(`tabletop.state().cure?.changed.variant === "longer-timeout" && "learn" in document.documentElement.dataset`)
	p.shot("incident-cure-played")
	p.press(`#stops i:last-child`)
	p.sees("#caption", "Judged over ")
	p.sees("#note", "five times as long")
	p.shot("incident-cure")
	p.press(`#stops i:first-child`)
	p.press("#back")
	p.press(`[data-key="watch-longer-timeout"]`)
	p.press("#whole-run")
	p.until(`tabletop.state().beside?.variant === "recording" && tabletop.state().variant === "longer-timeout"`)
	p.holds(`tabletop.state().nodes.map((n) => n.name).join() === "m1,m2,m3,c-m1,c-m2,c-m3"`)
	p.press("#to-logs")
	p.sees("#incident .remedies", "as recorded")
	p.quiet()
}

func TestIncidentScreenOnAPhone(t *testing.T) {
	t.Parallel()
	healthy := etcdRecording(t, "quiet-3.7")
	ring, err := filepath.Abs(root + "/scenes/recorded/cassandra-17461-v1")
	require.NoError(t, err)
	p := learner(t, "#scene=kudu-3266", 390, 844)
	p.drop(healthy...)
	p.until(`document.querySelector("#incident h1")?.checkVisibility()`)
	p.inSight("#incident h1")
	p.holds(`!document.querySelector("#incident :is(:not(.turns) > .evidence, .helps, .also)")`)
	files, err := filepath.Glob(ring + "/*")
	require.NoError(t, err)
	p.drop(files...)
	p.sees(".helps", "This incident cannot be rehearsed, because")
	p.inSight("#incident h1")
	p.holds(`(e => e.scrollWidth <= e.clientWidth)(document.querySelector("#incident"))`)
	p.quiet()
}

func TestUnusualLinesAreOnTheIncidentScreen(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	logs := memberLogs(capturetest.Path(t, "cases/field/defrag-3.5"))
	dir := t.TempDir()
	for i, file := range logs { // Rename the operation, so that replay does not recognize it.
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		logs[i] = filepath.Join(dir, filepath.Base(file))
		require.NoError(t, os.WriteFile(logs[i], bytes.ReplaceAll(text, []byte("defragment"), []byte("repack")), 0o600))
	}
	saved := filepath.Join(dir, "saved.ndjson")
	status, _, stderr := call(t, append([]string{"replay", "--trace", saved}, logs...)...)
	require.Zero(t, status, stderr)
	for _, files := range [][]string{logs, {saved}} {
		p := learner(t, "#scene=kudu-3266", 1280, 720)
		p.drop(files...)
		p.sees("#incident h1", "m1 logged that requests failed")
		p.sees(".evidence dl", "No cause was recognised")
		p.sees(".turns dl", "starting repack")
		p.accessible()
		p.quiet()
	}
}

// BenchmarkIncidentTable is the time from dropping a recording of etcd to the table of its cures.
func BenchmarkIncidentTable(b *testing.B) {
	for _, name := range []string{"slow-leader-3.7", "rejoin-3.7"} {
		b.Run(name, func(b *testing.B) {
			benchmarkCures(b, etcdRecording(b, name))
		})
	}
}

// benchmarkCures measures the time from dropping logs to the first judged change in the table of cures, and to the
// whole table.
func benchmarkCures(b *testing.B, files []string) {
	browser := context.WithValue(startBrowser(b), newcomer{}, true)
	for b.Loop() {
		p := openTab(b, browser, sharedServer(b), "#scene=kudu-3266", 1280, 720)
		p.ready()
		began := time.Now()
		p.drop(files...)
		p.until(`document.querySelector("#incident h1") !== null`)
		b.ReportMetric(time.Since(began).Seconds(), "headline:s")
		p.until(`document.querySelector("#incident .remedies tbody tr:nth-child(2)") !== null`)
		b.ReportMetric(time.Since(began).Seconds(), "first-cure:s")
		p.until(tableShown)
		b.ReportMetric(time.Since(began).Seconds(), "table:s")
		b.ReportMetric(peakMegabytes(b, browser), "MB-peak")
	}
}
