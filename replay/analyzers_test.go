package replay_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/sweeptest"
	"tabletop/replay"
	"tabletop/replay/internal/infer/analyze"
	"tabletop/replay/report"
)

func TestEachAnalyzerAloneFindsItsShare(t *testing.T) {
	sweeptest.SkipInShortRun(t)
	for _, folder := range []string{"testdata/restored", "testdata/etcd-accidents", "testdata/quorum-lost", "testdata/ring",
		"testdata/masters", "testdata/moved", "testdata/wiped", "testdata/frozen"} {
		logs := files(t, folder, nil)
		var alone []report.Finding
		for _, a := range analyze.All() {
			got, err := replay.ReadWith(logs, options(), []*analyze.Analyzer{a})
			require.NoError(t, err)
			for _, f := range got.Report.Findings {
				assert.Contains(t, a.Kinds, f.Kind, "%s in %s", a.Name, folder)
			}
			alone = append(alone, got.Report.Findings...)
		}
		together, err := replay.Read(logs, options())
		require.NoError(t, err)
		require.NotEmpty(t, together.Report.Findings, folder)
		assert.ElementsMatch(t, together.Report.Findings, alone, folder)
	}
}

func TestTheDocsListEveryAnalyzer(t *testing.T) {
	var rows strings.Builder
	for _, a := range analyze.All() {
		fmt.Fprintf(&rows, "| %s | `%s` | %s |\n", a.Name, strings.Join(a.Kinds, "`, `"), a.Doc)
	}
	page, err := os.ReadFile(filepath.Join("..", "docs", "findings.md"))
	require.NoError(t, err)
	_, table, _ := strings.Cut(strings.ReplaceAll(string(page), "\r", ""), "|---|---|---|\n")
	assert.Equal(t, rows.String(), table, "the table of docs/findings.md should be:\n%s", rows.String())
}
