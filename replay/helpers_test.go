package replay_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
	"tabletop/replay"
	"tabletop/replay/formats"
	"tabletop/replay/internal/casefile"
	"tabletop/replay/report"
)

// reportOf reads files as the command does, and requires that nothing is withheld.
func reportOf(t *testing.T, files []captured) report.Report {
	t.Helper()
	r := read(t, files, formats.All()).Report
	require.Empty(t, r.Withheld)
	return r
}

// readPart imports logs that were cut, filtered or mixed at random. Too little may be left to find any node, so the
// caller must also import the whole logs, or count the parts that have nodes.
func readPart(t *testing.T, files []captured) (m *replay.Import, hasNodes bool) {
	t.Helper()
	m, err := replay.Read(sources(files), options())
	if err != nil {
		require.ErrorIs(t, err, replay.ErrNothing)
		return m, false
	}
	require.NotEmpty(t, m.Trace.Nodes())
	return m, true
}

// assertSays checks that a text contains each phrase. A phrase that begins with "!" must be absent instead.
func assertSays(t *testing.T, text string, all []string) {
	t.Helper()
	for _, words := range all {
		if absent, ok := strings.CutPrefix(words, "!"); ok {
			assert.NotContains(t, text, absent)
		} else {
			assert.Contains(t, text, words)
		}
	}
}

// requireSoundIncidents checks the invariants that the incidents of every report must meet.
func requireSoundIncidents(t *testing.T, r report.Report) {
	t.Helper()
	require.NotNil(t, r.Incidents)
	require.True(t, slices.IsSortedFunc(r.Incidents, func(a, b report.Incident) int { return strings.Compare(a.From, b.From) }))
	for _, n := range r.Incidents {
		require.LessOrEqual(t, n.From, n.To, n.Headline)
		require.NotEmpty(t, n.Cause.Spans, n.Headline)
		require.NotEmpty(t, n.Steps, n.Headline)
		require.True(t, slices.IsSortedFunc(n.Steps, func(a, b report.Step) int { return strings.Compare(a.At, b.At) }), n.Headline)
		main := r.Incidents[r.MainIncident(n.Cluster)]
		harm, mainHarm := []int{n.WrongAnswers, n.FailedOperations}, []int{main.WrongAnswers, main.FailedOperations}
		require.LessOrEqual(t, slices.Compare(harm, mainHarm), 0, n.Headline)
		for _, i := range n.Findings {
			require.Equal(t, n.Cluster, r.Findings[i].Cluster)
		}
	}
}

// zapAt returns a line in etcd's JSON format with the given log level.
func zapAt(level string, at int64, message string, fields ...string) string {
	return strings.Replace(zap(at, message, fields...), `"info"`, `"`+level+`"`, 1)
}

func oneFile(text string) []captured { return []captured{{name: "all.log", data: []byte(text)}} }

// seeds returns how many seeds a property is tried with.
func seeds(usual int) uint64 { return testsize.Seeds(uint64(usual)) }

func summaryOf(r report.Report) string { return strings.Join(r.Summary, "\n") }

// linesBetween returns a log with only the lines that were written between two times of day.
func linesBetween(c captured, from, to time.Time) captured {
	const layout = "15:04:05.000"
	return captured{c.name, casefile.LinesBetween(c.data, from.Format(layout), to.Format(layout))}
}

// withoutLogsOf returns the files without the logs that one node wrote, according to the report on all files.
func withoutLogsOf(files []captured, node report.Node, whole report.Report) []captured {
	return slices.DeleteFunc(slices.Clone(files), func(c captured) bool {
		return slices.ContainsFunc(whole.Files, func(f report.File) bool {
			return f.Path == c.name && slices.Equal(f.Nodes, []string{node.ID})
		})
	})
}

// asTraceFile saves a trace, and returns the file as the input of another import.
func asTraceFile(t testing.TB, saved *trace.Trace) []captured {
	t.Helper()
	var file bytes.Buffer
	require.NoError(t, trace.Write(&file, saved))
	return []captured{{"t.ndjson", file.Bytes()}}
}

// fileErrors returns the reasons why files were left out or read only in part, one on each line.
func fileErrors(r report.Report) (text string) {
	for _, f := range r.Files {
		text += f.Error + "\n"
	}
	return text
}
