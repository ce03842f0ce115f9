//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"tabletop/cmd/tabletop/internal/logfs"
	"tabletop/internal/testkit/glogtext"
	"tabletop/replay"
	"tabletop/replay/formats"
)

// mastersLogs generates logs of three masters, of so many bytes together.
func mastersLogs(t testing.TB, bytes int64) (paths []string) {
	dir := t.TempDir()
	for _, f := range glogtext.New(glogtext.Options{Seed: 7, Bytes: bytes}).Files() {
		path := filepath.Join(dir, filepath.Base(f.Name))
		w, err := os.Create(path)
		require.NoError(t, err)
		_, err = f.WriteTo(w)
		require.NoError(t, err)
		require.NoError(t, w.Close())
		paths = append(paths, path)
	}
	return paths
}

// largeFiles drops the logs of three masters on the page, of 10 MB each: more than is read of a file at once. They make the same
// trace as on the command line.
func largeFiles(t *testing.T, browser context.Context, base string) {
	paths := mastersLogs(t, 30<<20)
	files, unread, err := logfs.Collect(paths, nil)
	require.NoError(t, err)
	require.Empty(t, unread)
	defer logfs.Close(files)
	want, err := replay.Read(files, formats.All())
	require.NoError(t, err)

	p := openTab(t, browser, base, "#scene=kudu-3266", 1280, 720)
	p.ready()
	p.drop(paths...)
	p.until(`tabletop.state().source === "log" && document.querySelector("#pane-lesson").textContent.includes("What stands out") && location.hash.includes("file")`)
	require.Equal(t, want.Report.TraceHash, p.state().TraceHash)
	p.shot("desktop-large-files")
	p.run(chromedp.SetValue(chromedp.CSS("#scene"), "failover"))
	p.until(`tabletop.state().scene === "failover" && location.hash.includes("failover")`)
	p.run(execute(`history.back()`)) // they are read again
	p.until(fmt.Sprintf(`tabletop.state().trace_hash === %q`, want.Report.TraceHash))
	p.run(execute(`history.back()`))
	p.until(`tabletop.state().scene === "kudu-3266"`)
	p.quiet()
}

// crowdOfNodes drops a log of more nodes than are told apart, each a cluster of its own. The page opens it and says what was cut.
func crowdOfNodes(t *testing.T, browser context.Context, base string) {
	const line = `{"level":"info","ts":"2026-11-21T01:50:59.376891Z","logger":"raft","caller":"v3/raft.go:1","msg":"4%015x became leader at term 2"}`
	var log []byte
	for i := range 5000 {
		log = fmt.Appendf(log, line+"\n", i)
	}
	path := filepath.Join(t.TempDir(), "crowd.log")
	require.NoError(t, os.WriteFile(path, log, 0o600))

	p := openTab(t, browser, base, "#scene=kudu-3266", 1280, 720)
	p.ready()
	p.drop(path)
	for _, says := range []string{"4,096 clusters were opened", "and 4,084 more", "more than 4096 nodes: 904 left out"} {
		p.until(fmt.Sprintf(`document.querySelector("#pane-lesson").textContent.includes(%q)`, says))
	}
	p.quiet()
}

// hold has the page hold files above itself: a script can come by files of the disk through an input alone.
func (p *tab) hold(paths ...string) {
	p.t.Helper()
	p.run(execute(`{ const input = document.createElement("input"); input.type = "file"; input.multiple = true; input.id = "dropped"; document.body.append(input); }`),
		chromedp.SetUploadFiles(chromedp.CSS("#dropped"), paths))
}

// letFall drops what is held.
const letFall = `{ const input = document.querySelector("#dropped"), dataTransfer = new DataTransfer();
	for (const file of input.files) dataTransfer.items.add(file);
	input.remove();
	document.dispatchEvent(new DragEvent("drop", {dataTransfer, bubbles: true, cancelable: true})); }`

// drop lets files fall on the page.
func (p *tab) drop(paths ...string) {
	p.t.Helper()
	p.hold(paths...)
	p.run(execute(letFall))
}
