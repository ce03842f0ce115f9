package engine_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/scenes"
)

func TestSystemsRefuseTheFaultsThatTheyDoNotModel(t *testing.T) {
	for _, c := range [][3]string{
		{"kudu\n-- cluster --\nmasters A", "slow-disk A 1s", "slow-disk: system kudu does not model a disk"},
		{"kudu\n-- cluster --\nmasters A", "power-off A", "power-off: system kudu does not model a disk"},
		{"cassandra\n-- cluster --\nnodes A B C", "stall-disk A 1s", "stall-disk: system cassandra does not model a disk"},
		{"cassandra\n-- cluster --\nnodes A B C", "suspend A", "suspend: system cassandra does not model clocks"},
	} {
		text := "-- scene --\nid x\ntitle x\nsystem " + c[0] +
			"\n-- variants --\ndefault clean linearizable x\n-- script --\n" + c[1]
		_, err := scenes.Parse("x.scene", []byte(text))
		assert.ErrorContains(t, err, "x.scene:10: "+c[2])
	}
}

// The old leader is cut off from the other masters, so that only its lease or a majority can decide what it answers.
func TestALeaseIsAsGoodAsTheLeadersClock(t *testing.T) {
	const text = `-- scene --
id x
title x
system kudu
-- cluster --
masters A B C
clients client
-- variants --
default clean linearizable machine=idle read=%s x
-- script --
lead A
wait 2s
split A
%s
wait 12s
create-table t masters=B,C
wait 1s
resume A
may-time-out open-table t masters=A within=2s
wait 3s
`
	for _, c := range []struct {
		read, fault string
		stale       int
	}{
		{"clock-lease", "pause A", 0}, {"clock-lease", "suspend A", 30},
		{"clock-lease", "clock-rate A 95", 0}, {"clock-lease", "clock-rate A 3", 30},
		{"read-index", "suspend A", 0}, {"read-index", "clock-rate A 3", 0},
	} {
		s, err := scenes.Parse("x.scene", fmt.Appendf(nil, text, c.read, c.fault))
		require.NoError(t, err)
		var tally scenes.Tally
		for seed := range uint64(30) {
			sample, violations, err := s.Judge(scenes.Options{Seed: seed + 1})
			require.NoError(t, err)
			require.Empty(t, violations)
			tally.Add(sample)
		}
		assert.Equal(t, c.stale, tally.Anomalies, "%s, %s", c.read, c.fault)
		assert.Zero(t, tally.TimedOut)
	}
}
