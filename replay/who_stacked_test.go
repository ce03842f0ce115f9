package replay_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The logs of a ring in one stream, one behind the other, are those of its nodes, wherever a region ends.
func TestStackedLogsOfCassandra(t *testing.T) {
	logs, all := ring(t), ""
	for _, node := range slices.Sorted(maps.Keys(logs)) {
		all += logs[node]
	}
	want := reported(t, logs)
	require.NotEmpty(t, want.Pauses)
	for _, size := range []int{0, 977, 20_000} {
		o := options()
		o.RegionSize = size
		got := read(t, []captured{{"all.log", []byte(all)}}, o).Report
		require.Equal(t, want.TraceHash, got.TraceHash, "regions of %d bytes", size)
		require.Equal(t, counted(want), counted(got))
		require.Empty(t, got.Limits)
	}
}

// What Go prints when it ends a process has no time. It is the last word of the log before it, also where a region ends between them
// and another log follows.
func TestPanicBetweenStackedLogs(t *testing.T) {
	logs := map[string]string{}
	for _, c := range capturedBelow(t, accidentsDir) {
		logs[c.name] = string(c.data)
	}
	all := logs["m1.log"] + "panic: runtime error\n" + logs["m2.log"] + logs["m3.log"]
	for _, size := range []int{0, len(logs["m1.log"]) - 100} {
		o := options()
		o.RegionSize, o.Workers = size, 2
		got := read(t, []captured{{"all.log", []byte(all)}}, o).Report
		require.Equal(t, []string{"m1 exited with an error: panic: runtime error"}, texts(got, "fatal-error"), "regions of %d bytes", size)
	}
}

// Merged by time, with nothing that tells who wrote a line, they are nobody's, and the report says so.
func TestLinesThatAreNobodys(t *testing.T) {
	r := reported(t, map[string]string{"all.log": stream(ring(t), "%.0s")})
	require.Len(t, r.Limits, 1)
	require.Regexp(t, `^all\.log: \d+ of \d+ statements are left out: no line that Tabletop knows shows which node wrote them$`, r.Limits[0])
	require.Empty(t, reported(t, map[string]string{"all.log": stream(ring(t), "%s | ")}).Limits)
	two := strings.Repeat(gossiped(0, "GossipStage:1", "Gossiper.java", "InetAddress /127.0.0.1:7000 is now UP"), 2)
	require.Empty(t, reported(t, map[string]string{"a.log": cassandraNode(0), "tool.log": two}).Limits)
}
