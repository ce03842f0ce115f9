//go:build e2e

package e2e

import (
	"encoding/json"
	"io"
	"math"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"

	"tabletop/cmd/internal/wasmbuild"
	"tabletop/cmd/tabletop/internal/bench"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// benchPage runs this command in a page, and keeps what it prints.
const benchPage = `<!doctype html><title>bench</title><script src="wasm_exec.js"></script><script>
async function bench(...args) {
	const go = new Go(), text = new TextDecoder(), written = ["", "", ""];
	globalThis.fs.writeSync = (fd, bytes) => (written[fd] += text.decode(bytes, {stream: true}), bytes.length);
	go.argv = ["tabletop", "bench", "--json", ...args];
	const {instance} = await WebAssembly.instantiateStreaming(fetch("bench.wasm"), go.importObject);
	await go.run(instance);
	return written[1] || JSON.stringify([{name: "failed", skipped: written[2]}]);
}
</script>`

// BenchmarkChromium is what "tabletop bench node" measures in the browser itself, where the page runs.
//
//	go test -tags e2e ./cmd/tabletop/internal/e2e -run '^$' -bench Chromium -benchtime 1x
func BenchmarkChromium(b *testing.B) {
	browser := startBrowser(b)
	build := wasmbuild.New(io.Discard)
	tools, err := build.Toolchain(b.Context())
	require.NoError(b, err)
	wasm := filepath.Join(b.TempDir(), "bench.wasm")
	require.NoError(b, build.Compile(b.Context(), tools, wasm, "./cmd/tabletop"))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/bench.wasm":
			http.ServeFile(w, r, wasm)
		case "/wasm_exec.js":
			http.ServeFile(w, r, filepath.Join(tools.GOROOT, "lib", "wasm", "wasm_exec.js"))
		default:
			_, _ = io.WriteString(w, benchPage)
		}
	}))
	defer server.Close()
	for _, row := range []string{"engine", "catalog", "frame", "seek", "import"} {
		b.Run(row, func(b *testing.B) {
			var printed string
			for b.Loop() {
				require.NoError(b, chromedp.Do(browser, chromedp.Navigate(server.URL),
					evaluate(`bench("`+row+`")`, &printed, awaited)))
			}
			var figures []bench.Figure
			require.NoError(b, json.Unmarshal([]byte(printed), &figures), printed)
			for _, f := range figures {
				require.NotNil(b, f.Value, f.Skipped)
				b.ReportMetric(*f.Value, f.Name+":"+strings.ReplaceAll(f.Unit, " ", "_"))
			}
		})
	}
}

// BenchmarkDrop drops 102,000 lines of three masters on the page, 35 MB, and measures the least time until they are on the stage,
// and the longest for which the page ever answered to nothing: at most 3 s and 50 ms are wanted.
//
//	go test -tags e2e ./cmd/tabletop/internal/e2e -run '^$' -bench Drop -benchtime 5x
func BenchmarkDrop(b *testing.B) {
	browser := startBrowser(b)
	base, paths := sharedServer(b), mastersLogs(b, 35<<20)
	shown, longest := math.Inf(1), 0.0
	for b.Loop() {
		p := openTab(b, browser, base, "#scene=kudu-3266", 1280, 720)
		p.ready()
		p.hold(paths...)
		var took struct{ Shown, Longest float64 }
		p.run(evaluate(`(async () => {
			await new Promise((done) => setTimeout(done, 1000)); // the page's own first frames are over
			const frame = () => new Promise(requestAnimationFrame), began = performance.now();
			let longest = 0;
			new PerformanceObserver((tasks) => { for (const task of tasks.getEntries()) longest = Math.max(longest, task.duration); }).observe({type: "longtask"});
			`+letFall+`
			while (!document.querySelector("#pane-lesson").textContent.includes("What stands out")) await frame();
			await frame();
			const shown = performance.now() - began;
			await new Promise((done) => setTimeout(done, 500));
			return {shown, longest};
		})()`, &took, awaited))
		shown, longest = min(shown, took.Shown), max(longest, took.Longest)
	}
	b.ReportMetric(shown/1000, "shown:s")
	b.ReportMetric(longest, "longest-task:ms")
}
