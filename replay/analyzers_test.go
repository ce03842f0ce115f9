package replay_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/replay"
	"tabletop/replay/internal/infer/analyze"
	"tabletop/replay/report"
)

func TestEachAnalyzerAloneFindsItsShare(t *testing.T) {
	testsize.NeedsRelease(t)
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

func TestAnAnalyzerThatFailsCostsOnlyItsFindings(t *testing.T) {
	logs := files(t, "testdata/quorum-lost", nil)
	whole, err := replay.Read(logs, options())
	require.NoError(t, err)
	require.Empty(t, whole.Report.Withheld)

	// This analyzer has no function to run, so running it panics.
	broken := &analyze.Analyzer{Name: "broken", Kinds: []string{"join-phase"}}
	analyzers := append([]*analyze.Analyzer{broken}, analyze.All()...)
	assert.Panics(t, func() { _, _ = replay.ReadWith(logs, options(), analyzers) }, "in a test")

	got, err := replay.ReadAsForUsers(logs, options(), analyzers)
	require.NoError(t, err)
	assert.Equal(t, whole.Report.Findings, got.Report.Findings)
	assert.Equal(t, whole.Report.Incidents, got.Report.Incidents)
	require.Len(t, got.Report.Withheld, 1)
	assert.Contains(t, got.Report.Summary[0], "incomplete: findings of the kind join-phase may be missing")
	assert.Equal(t, whole.Report.Summary[0], got.Report.Summary[1])
}
