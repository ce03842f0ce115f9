package replay_test

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/replay"
	"tabletop/replay/internal/infer/analyze"
)

func TestAnAnalyzerThatFailsCostsOnlyItsFindings(t *testing.T) {
	logs := files(t, "testdata/quorum-lost", nil)
	whole, err := replay.Read(logs, options())
	require.NoError(t, err)
	require.Empty(t, whole.Report.Withheld)

	broken := &analyze.Analyzer{Name: "broken", Kinds: []string{"join-phase"}} // it has nothing to run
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

func TestAdviceOfAnEarlierReleaseIsNotRepeated(t *testing.T) {
	m := read(t, logsOf(t, "testdata/advice/etcd-leader-corrupt"), options())
	reread := func() string {
		var file bytes.Buffer
		require.NoError(t, trace.Write(&file, m.Trace))
		r := read(t, []captured{{"trace.ndjson", file.Bytes()}}, options()).Report
		return strings.Join(r.Summary, "\n") + r.Incidents[0].NextStep.Text
	}
	assertSays(t, reread(), []string{"Keep a copy", "!withdrawn"})

	current, err := json.Marshal(strings.TrimSuffix(m.Report.Incidents[0].NextStep.Text, "."))
	require.NoError(t, err)
	m.Trace.Header.Report = bytes.ReplaceAll(m.Trace.Header.Report, bytes.Trim(current, `"`), []byte("Replace the member"))
	assertSays(t, reread(), []string{"advice has been withdrawn", "!Replace the member"})
}
