package replay_test

import (
	"bytes"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/replay/report"
)

// requireStopped checks that pauses are those that were made, within their bounds.
func requireStopped(t *testing.T, want [][2]signal, r report.Report) {
	t.Helper()
	require.Len(t, r.Pauses, len(want))
	for _, s := range want {
		require.True(t, slices.ContainsFunc(r.Pauses, func(p report.Pause) bool {
			return named(r, p.Node) == s[0].node && !p.Doubtful && when(t, p.From).Sub(s[0].at).Abs().Microseconds() <= *p.FromBoundUS &&
				when(t, *p.To).Sub(s[1].at).Abs().Microseconds() <= *p.ToBoundUS
		}), "%s stopped at %s", s[0].node, s[0].at)
	}
}

// Followers read at once what their former leader had sent them for seconds; and a whole cluster says when it wakes that it slept. That all
// were silent shows nothing by itself: without the streams that timed out only the leader's late heartbeats are left. Followers that ran would have
// stood meanwhile; where no line says how long they wait, a disk explains it too.
func TestFollowersAndAWholeClusterWerePaused(t *testing.T) {
	const dir = "testdata/frozen"
	stopped := stops(truth(t, dir))
	require.Len(t, stopped, 7)
	logs := slices.DeleteFunc(capturedBelow(t, dir), func(c captured) bool { return !isLog(c.name) })
	requireStopped(t, stopped, read(t, logs, options()).Report)

	for i := range logs {
		lines := slices.Collect(bytes.Lines(logs[i].data))
		logs[i].data = bytes.Join(slices.DeleteFunc(lines, func(l []byte) bool { return bytes.Contains(l, []byte("i/o timeout")) }), nil)
	}
	r := read(t, logs, options()).Report
	require.Len(t, r.Pauses, 6)
	members := map[string]bool{}
	for _, p := range r.Pauses[3:] {
		require.True(t, p.Whole)
		require.False(t, p.Doubtful)
		members[p.Node] = true
	}
	require.Len(t, members, 3, "also of those that logged nothing when they woke")

	for i := range logs {
		logs[i].data = bytes.ReplaceAll(logs[i].data, []byte(`"election-timeout"`), []byte(`"other"`))
	}
	r = read(t, logs, options()).Report
	require.Len(t, r.Pauses, 4)
	require.True(t, r.Pauses[3].Doubtful)
}

// Where raft's lines have whole seconds a leader is missed up to a second later than they say.
func TestPausesInColumns(t *testing.T) {
	const dir = "testdata/frozen-columns"
	logs := slices.DeleteFunc(capturedBelow(t, dir), func(c captured) bool { return !isLog(c.name) })
	requireStopped(t, stops(truth(t, dir))[1:], read(t, logs, options()).Report)
}
