package e2e

import (
	"context"
	"fmt"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/cmd/tabletop/internal/logfs"
	"tabletop/replay"
	"tabletop/replay/capturetest"
	"tabletop/replay/formats"
)

// broughtLogs are in shared. The last has warnings that no finding explains.
var broughtLogs = []string{
	"inputs/cause-not-told/certificate.log",
	"inputs/cause-not-told/clock-drift.log",
	"inputs/cause-not-told/removed.log",
	"inputs/history-times/time-offset.ndjson",
	"inputs/history-times/time-with-space.ndjson",
	"inputs/history-unknown-verb/sound.ndjson",
	"inputs/history-unknown-verb/stale.ndjson",
	"inputs/journal-text/etcd-3.3.json",
	"inputs/journal-text/etcd-3.3.log",
	"inputs/late-first-line/k3s.log",
	"inputs/leader-not-listed/stepped-down.log",
	"inputs/line-ends-and-colour/cassandra-colour.log",
	"inputs/line-ends-and-colour/cassandra-spaces.log",
	"inputs/line-ends-and-colour/etcd-grep-colour.log",
	"inputs/line-numbers/a.log",
	"inputs/line-numbers/b.log",
	"inputs/long-prefix/kudu-in-build.log",
	"inputs/neighbours/dgraph.log",
	"inputs/neighbours/history.edn",
	"inputs/neighbours/swarm.log",
	"inputs/neighbours/vault.log",
	"inputs/unhelpful-refusal/cassandra-2-console.log",
	"inputs/unnamed-writer/etcd-removed.log",
	"inputs/unnamed-writer/etcd-slow-disk.log",
	"inputs/cause-not-told/deposed",
	"inputs/line-numbers",
	"captures/kudu/run2-ddl",
}

// answersInThePage drops logs in the forms that people bring, and reads the same answer in the page as the command line gives.
func answersInThePage(t *testing.T, browser context.Context, base string) {
	var inputs []string
	for _, name := range broughtLogs {
		inputs = append(inputs, capturetest.Path(t, name))
	}
	p := openTab(t, browser, base, "#scene=kudu-3266", 1400, 850)
	p.ready()
	for _, input := range inputs {
		files, _, err := logfs.Collect([]string{input}, nil)
		require.NoError(t, err)
		var paths []string
		for i, f := range files {
			paths = append(paths, f.Name)
			files[i].Name = filepath.Base(f.Name) // a browser does not tell the folder of a loose file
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
