package replay_test

import (
	"bytes"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine/check"
)

func changedLines(t *testing.T, path string, change func([][]byte) [][]byte) (logs []captured) {
	for _, c := range recordedInput(t, path).logs() {
		if regexp.MustCompile(`m\d\.log|kudu-master.*INFO`).MatchString(c.name) {
			logs = append(logs, captured{c.name, bytes.Join(change(slices.Collect(bytes.Lines(c.data))), nil)})
		}
	}
	require.NotEmpty(t, logs)
	return logs
}

func TestLeaderWhoseStepDownWasFilteredOut(t *testing.T) {
	r := read(t, changedLines(t, "captures/kudu/run2-ddl", func(lines [][]byte) [][]byte {
		return slices.DeleteFunc(lines, func(line []byte) bool { return !bytes.Contains(bytes.ToLower(line), []byte("leader")) })
	}), options()).Report
	require.Len(t, texts(r, check.DualLeader), 1, "the other leaders were killed")
}

func TestNewestFirst(t *testing.T) {
	forward := read(t, changedLines(t, "captures/etcd/run1", func(lines [][]byte) [][]byte { return lines }), options()).Report
	backward := read(t, changedLines(t, "captures/etcd/run1", func(lines [][]byte) [][]byte {
		slices.Reverse(lines)
		return lines
	}), options()).Report
	require.Empty(t, texts(backward, check.ClockStep))
	require.Len(t, backward.Pauses, len(forward.Pauses))
	require.Equal(t, forward.Downtimes, backward.Downtimes)
}
