package e2e

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/cmd/tabletop/internal/logfs"
	"tabletop/replay"
	"tabletop/replay/capturetest"
	"tabletop/replay/formats"
)

// answersInThePage drops logs in the forms that people bring, and reads the same answer in the page as the command line gives.
func answersInThePage(t *testing.T, browser context.Context, base string) {
	inputs, err := filepath.Glob(filepath.Join(capturetest.Path(t, "inputs"), "*", "*.*"))
	require.NoError(t, err)
	for _, folder := range []string{"inputs/cause-not-told/deposed", "inputs/line-numbers", "captures/kudu/run2-ddl"} {
		inputs = append(inputs, capturetest.Path(t, folder))
	}
	p := openTab(t, browser, base, "#scene=kudu-3266", 1400, 850)
	p.ready()
	for _, input := range inputs {
		if strings.HasSuffix(input, ".scene") || strings.HasSuffix(input, "members.json") {
			continue
		}
		files, _, err := logfs.Collect([]string{input}, nil)
		require.NoError(t, err)
		var paths []string
		for _, f := range files {
			paths = append(paths, f.Name)
		}
		imported, err := replay.Read(files, formats.All())
		logfs.Close(files)
		p.drop(paths...)
		if err != nil {
			p.until(`document.querySelector("#alert").textContent.includes("Its first line is")`)
			continue
		}
		p.until(fmt.Sprintf(`tabletop.state().trace_hash === %q`, imported.Report.TraceHash))
		for _, h := range imported.Headlines {
			p.until(fmt.Sprintf(`document.querySelector("#pane-lesson .answer")?.textContent.includes(%q)`, h.Text))
		}
		p.shot("answer-" + filepath.Base(input))
	}
	p.until(`document.querySelector("#pane-lesson").textContent.includes("Warnings that no finding explains")`)
	p.click("#pane-lesson .answer .refs")
	p.until(`!document.querySelector("#pane-log").hidden`)
}
