//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/cdproto/dom"
	"github.com/chromedp/cdproto/input"
	cdppage "github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/capturetest"
	"tabletop/replay/report"
)

// dropFolders drops paths through the browser's input API, as a file manager would. A script cannot create a folder's
// drop entry.
func (p *tab) dropFolders(paths ...string) {
	p.t.Helper()
	const copying = 1
	data := &input.DragData{Items: []*input.DragDataItem{}, Files: paths, DragOperationsMask: copying}
	for _, event := range []input.DispatchDragEventType{"dragEnter", "dragOver", "drop"} {
		p.run(send(input.DispatchDragEvent, input.DispatchDragEventParams{Type: event, X: 400, Y: 300, Data: data}))
	}
}

// swappedServers copies the logs of a real Kudu cluster without members.json, and swaps t1 with t3. So the server that
// hangs is the first by address, but its logs are named t3. The argument layout turns a server's name into the path of
// its logs.
func swappedServers(t *testing.T, layout string) string {
	recording := capturetest.Path(t, "trials/kudu-cures/stop-while-one-hangs")
	dir := filepath.Join(t.TempDir(), "outage")
	for from, to := range map[string]string{"m1": "m1", "t1": "t3", "t2": "t2", "t3": "t1", "t4": "t4"} {
		logs := os.DirFS(filepath.Join(recording, from))
		require.NoError(t, os.CopyFS(filepath.Join(dir, fmt.Sprintf(layout, to)), logs))
	}
	return dir
}

// seesTheTerminalsAccount compares the page with what replay says of the logs of swappedServers.
func (p person) seesTheTerminalsAccount(t *testing.T, dir string) {
	t.Helper()
	status, stdout, stderr := call(t, "replay", dir, "--json")
	require.Equal(t, exitOK, status, stderr)
	var want report.Report
	require.NoError(t, json.Unmarshal([]byte(stdout), &want))
	headline := want.Incidents[want.MainIncident(0)].Headline
	require.Contains(t, headline, "t3 stopped answering")

	p.until(fmt.Sprintf(`[...document.querySelectorAll("h1")].some((h) => h.textContent === %q)`, headline))
	assert.Equal(t, want.TraceHash, p.state().TraceHash)
	for _, node := range want.Nodes {
		p.holds(fmt.Sprintf(`tabletop.state().nodes.some((n) => n.id === %q && n.name === %q)`, node.ID, node.Name))
	}
}

// readsEachLineInItsLog steps through the incident, and opens each stop's lit line with its surrounding lines.
func (p person) readsEachLineInItsLog(t *testing.T) {
	t.Helper()
	require.Empty(t, p.do(`{type: "next"}`))
	opened, captions := 0, ""
	for position := 1; position <= p.stopsInBar(); position++ {
		if position > 1 {
			p.press("#step")
		}
		p.sees(".bar", fmt.Sprintf("Stop %d of", position))
		p.until(`!tabletop.state().moving`)
		captions += p.state().Caption + "\n"
		if !p.is(`!!document.querySelector("` + litLine + `")`) {
			continue
		}
		p.press(litLine)
		p.until(`document.querySelectorAll("#raw-lines[open] li").length > 6`)
		assert.Contains(t, p.text("#raw-lines [aria-current] code"), p.text(litLine+" time"))
		p.press("#raw-lines .head button")
		opened++
	}
	assert.GreaterOrEqual(t, opened, 3)
	assert.Contains(t, captions, "t3")
	assert.NotRegexp(t, `\bT\d\b`, captions)
}

func TestADroppedFolderIsReadAsInTheTerminal(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ layout, dropped string }{
		"one folder":             {layout: "%s", dropped: "."},
		"several nested folders": {layout: "kudu-%s.example.org/var/log/kudu", dropped: "*"},
	} {
		t.Run(name, func(t *testing.T) {
			p := learner(t, "#scene=keeping-copies", 1280, 720)
			dir := swappedServers(t, c.layout)
			paths, err := filepath.Glob(filepath.Join(dir, c.dropped))
			require.NoError(t, err)
			p.dropFolders(paths...)
			p.seesTheTerminalsAccount(t, dir)
			p.readsEachLineInItsLog(t)
			p.quiet()
		})
	}
}

func TestADroppedFolderWithoutFilesIsReported(t *testing.T) {
	p := sharedPage(t, "#scene=keeping-copies")
	p.dropFolders(t.TempDir())
	p.sees("#alert", "contains no files")
}

func TestAPageOnDiskOffersThePickerForADroppedFolder(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	browser := context.WithValue(sharedBrowser(t), newcomer{}, true)
	dir := swappedServers(t, "%s")
	p := person{openFile(t, browser, filepath.Join(work, "site", "tabletop.html")), "mouse"}
	p.run(send(cdppage.SetInterceptFileChooserDialog, cdppage.SetInterceptFileChooserDialogParams{Enabled: true}))
	p.ready()
	pickers := make(chan *cdppage.EventFileChooserOpened, 1)
	require.NoError(t, chromedp.Listen(p.ctx, func(event any) {
		if picker, ok := event.(*cdppage.EventFileChooserOpened); ok {
			pickers <- picker
		}
	}))

	p.dropFolders(dir)
	p.sees("#opener", "could not read the dropped folder")
	p.press("#opener .main")
	eventually(t, "the folder picker", func() bool { return len(pickers) > 0 })
	p.run(send(dom.SetFileInputFiles, dom.SetFileInputFilesParams{Files: []string{dir}, BackendNodeID: (<-pickers).BackendNodeID}))
	p.seesTheTerminalsAccount(t, dir)
}
