package replayprint

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/replay/report"
)

func TestLinesBeyondTheLimitAreCounted(t *testing.T) {
	var r report.Report
	for i := range 100 {
		kind := []string{"dual-leader", "dual-leader", "dual-leader", "slow-disk", "late-line"}[i%5]
		r.Findings = append(r.Findings, report.Finding{Kind: kind, Text: fmt.Sprint("m", i)})
	}
	var out bytes.Buffer
	writeFindings(&out, r)
	require.Equal(t, mostAlike, strings.Count(out.String(), "dual-leader: "))
	require.Equal(t, mostExplained, strings.Count(out.String(), "late-line: "), "what only explains a line")
	require.Contains(t, out.String(), "  and 40 more dual-leader findings; --json has all\n")
	require.Contains(t, out.String(), "  and 17 more late-line findings; --json has all\n")
	require.Equal(t, mostAlike, strings.Count(out.String(), "slow-disk: "))
	require.NotContains(t, out.String(), "more slow-disk")

	out.Reset()
	writeNodesAndLeaders(&out, report.Report{Leaders: make([]report.Leader, 50)})
	require.Contains(t, out.String(), "\n  and 30 more leaders; --json has all\n")

	out.Reset()
	writeNodesAndLeaders(&out, report.Report{Leaders: slices.Repeat([]report.Leader{{Group: trace.SysCatalog}}, 22)})
	require.Contains(t, out.String(), "\n  and 2 more leaders of masters; --json has all\n")
}

func TestPausesAndRestartsAreSortedByTime(t *testing.T) {
	var out bytes.Buffer
	writePausesAndRestarts(&out, report.Report{
		Pauses: []report.Pause{{Node: "a", From: "2026-11-21T05:00:01.000000000Z"},
			{Node: "a", From: "2026-11-21T05:00:03.000000000Z"}},
		Restarts: []report.Restart{{Node: "b", At: "2026-11-21T05:00:02.000000000Z", Abrupt: true}},
	})
	require.Equal(t, "\nPauses and restarts\n"+
		"  2026-11-21 05:00:01.000000  a was paused from the start until the end: it was silent (inferred)\n"+
		"  2026-11-21 05:00:02.000000  b restarted: its previous process did not log a shutdown\n"+
		"  2026-11-21 05:00:03.000000  a was paused from the start until the end: it was silent (inferred)\n", out.String())
}

// Routine findings come from deliberate actions, so they are only counted. Changes of membership are still listed.
func TestRoutineFindingsAreOnlyCounted(t *testing.T) {
	var out bytes.Buffer
	writeFindings(&out, report.Report{Findings: []report.Finding{{Kind: "peer-view", Text: "A saw B as down"},
		{Kind: "peer-view", Text: "A saw C as down", Routine: true},
		{Kind: "join-phase", Text: "C left the ring", Routine: true}}})
	require.Contains(t, out.String(), "A saw B")
	require.NotContains(t, out.String(), "A saw C")
	require.Contains(t, out.String(), "C left the ring")
	require.Contains(t, out.String(), "  not listed: 1 routine finding, as when a node shuts down properly")
}
