package scenes

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/cassandra"
	"tabletop/engine/check"
)

// The bounds are what so few runs of the real test allow. docs/calibration.md has the table that this prints.
func TestCalibrationOfTheEchoRace(t *testing.T) {
	s, seeds, before := find(t, "cassandra-17461"), seedsOf(300, 4000), 0
	for _, c := range []struct {
		machine, delay string
		least, most    int // per cent
	}{
		{"fresh-jvm", "0s", 3, 30}, {"loaded", "0s", 28, 58}, {"idle", "0s", 20, 45},
		{"idle", "1ms", 0, 100}, {"idle", "2ms", 0, 100}, {"idle", "3ms", 0, 100}, {"idle", "5ms", 0, 100}, {"idle", "10ms", 90, 100},
	} {
		tally := hunt(t, s, Options{Settings: set("machine", c.machine, "echo-delay", c.delay)}, seeds)
		t.Log(c.machine, c.delay, share(tally.Timeouts, tally.Runs), milliseconds(Distribute(tally.Measures.Durations[cassandra.LearnToAlive])),
			milliseconds(Distribute(tally.Measures.Durations[cassandra.PrepareToPrepare])))
		assert.Zero(t, tally.Anomalies+tally.NotLinearizable)
		assert.Equal(t, tally.Timeouts, tally.AsDocumented, "every timeout is the race that the lesson tells")
		assert.InDelta(t, (c.least+c.most)/2, 100*tally.Timeouts/tally.Runs, float64(c.most-c.least)/2, "%v", c)
		if c.delay != "0s" {
			assert.Greater(t, tally.Timeouts, before, c.delay)
		}
		before = tally.Timeouts
	}
}

func TestTheFixesOfTheEchoRaceNeverFail(t *testing.T) {
	s := find(t, "cassandra-17461")
	for _, o := range []Options{{Variant: "v2-retry"}, {Variant: "v2-retry", Settings: set("echo", "natural", "machine", "loaded")},
		{Variant: "v2-wait", Settings: set("echo", "late")}, {Variant: "v2", Settings: set("machine", "fresh-jvm")}} {
		seeds := seedsOf(100, 2000)
		if o.Settings == nil {
			seeds = seedsOf(100, 10_000)
		}
		tally := hunt(t, s, o, seeds)
		assert.Equal(t, tally.Runs, tally.Clean, "%v", o)
		assert.Zero(t, tally.NotLinearizable, "%v", o)
	}
}

func TestAVariantGivesTheDefaultOfASettingThatTheSceneOffers(t *testing.T) {
	s := find(t, "cassandra-17461")
	own := run(t, s, Options{Variant: "v2"})
	assert.Equal(t, "ahead", own.Report().Settings["echo"])
	assert.Empty(t, own.Changed())
	late := run(t, s, Options{Variant: "v2", Settings: set("echo", "late")})
	assert.Equal(t, check.Timeout, late.Outcome)
	assert.Equal(t, set("echo", "late"), late.Changed())
}

func TestASceneGivesNodesTheirTokens(t *testing.T) {
	s, err := Parse("x.scene", []byte(`-- scene --
id x
title X
system cassandra
-- cluster --
nodes a=-4000000000000000000 b=100 c=0
clients client
-- variants --
default clean linearizable replication-factor=2 Two replicas.
-- script --
expect cell a owners/0 c b * : Key 0 lies between a and c.
`))
	require.NoError(t, err)
	assert.True(t, run(t, s, Options{}).AsDocumented)
}

func BenchmarkMeasureCassandra(b *testing.B) {
	s := find(b, "cassandra-17461")
	for seed := uint64(1); b.Loop(); seed++ {
		_, err := s.Measure(Options{Seed: seed})
		require.NoError(b, err)
	}
}

// With gossip on, node1 may know of node4 while its ring does not have it yet.
func TestPaxosV2IsSafeWhileGossipChangesTheRing(t *testing.T) {
	tally := hunt(t, find(t, "cassandra-17461"), Options{Settings: set("gossip", "on")}, seedsOf(50, 2000))
	assert.Zero(t, tally.Anomalies+tally.NotLinearizable)
}

func TestCaptionsOfTheEchoRaceAreStruckWhereTheyAreFalse(t *testing.T) {
	s := find(t, "cassandra-17461")
	for caption, o := range map[string]Options{
		"Nobody asks it":           {Settings: set("echo", "ahead")},
		"the test tries again":     {Variant: "v2-retry", Settings: set("echo", "ahead")},
		"Both inserts are applied": {Variant: "v1", Settings: set("speculative-retry", "99p")},
	} {
		stops := run(t, s, o).Stops
		i := slices.IndexFunc(stops, func(stop Stop) bool { return strings.Contains(stop.Caption, caption) })
		assert.False(t, stops[i].Occurred, caption)
	}
}
