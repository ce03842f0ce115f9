package scenes

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
)

// The bounds are wide, because the real test was run only a few times. scenes/calibration.md has the table that this test
// prints.
func TestCalibrationOfTheEchoRace(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	s, seeds, before := cassandraCase(t, "real-test"), testsize.ForRelease[uint64](300, 4000), 0
	for _, c := range []struct {
		machine, delay string
		least, most    int // per cent
	}{
		{"fresh-jvm", "0s", 3, 30}, {"loaded", "0s", 28, 58}, {"idle", "0s", 20, 45},
		{"idle", "1ms", 0, 100}, {"idle", "2ms", 0, 100}, {"idle", "3ms", 0, 100}, {"idle", "5ms", 0, 100},
		{"idle", "10ms", 90, 100},
	} {
		tally := hunt(t, s, Options{Settings: set("machine", c.machine, "echo-delay", c.delay)}, seeds)
		t.Log(c.machine, c.delay, share(tally.Timeouts, tally.Runs),
			milliseconds(distribute(tally.Measures.Durations["learn_to_alive_us"])),
			milliseconds(distribute(tally.Measures.Durations["prepare_to_prepare_us"])))
		assert.Zero(t, tally.Anomalies+tally.NotLinearizable)
		assert.Equal(t, tally.Timeouts, tally.AsDocumented, "every timeout is the race that the stops describe")
		assert.InDelta(t, (c.least+c.most)/2, 100*tally.Timeouts/tally.Runs, float64(c.most-c.least)/2, "%v", c)
		if c.delay != "0s" {
			assert.Greater(t, tally.Timeouts, before, c.delay)
		}
		before = tally.Timeouts
	}
}

func TestTheFixesOfTheEchoRaceNeverFail(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	s := cassandraCase(t, "real-test")
	for _, o := range []Options{{Variant: "retry"},
		{Variant: "retry", Settings: set("echo", "natural", "machine", "loaded")},
		{Variant: "wait", Settings: set("echo", "late")}, {Variant: "ahead", Settings: set("machine", "fresh-jvm")}} {
		seeds := testsize.ForRelease[uint64](100, 2000)
		if o.Settings == nil {
			seeds = testsize.ForRelease[uint64](100, 10_000)
		}
		tally := hunt(t, s, o, seeds)
		assert.Equal(t, tally.Runs, tally.Clean, "%v", o)
		assert.Zero(t, tally.NotLinearizable, "%v", o)
		o.Variant = "race"
		assert.Positive(t, hunt(t, s, o, min(seeds, 100)).Timeouts, "without the fix: %v", o)
	}
}

func TestAVariantGivesTheDefaultOfASettingThatTheSceneOffers(t *testing.T) {
	s := cassandraCase(t, "real-test")
	own := run(t, s, Options{Variant: "ahead"})
	assert.Equal(t, "ahead", own.Report().Settings["echo"])
	assert.Empty(t, own.Changed())
	late := run(t, s, Options{Variant: "ahead", Settings: set("echo", "late")})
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
	s := cassandraCase(b, "real-test")
	for seed := uint64(1); b.Loop(); seed++ {
		_, err := s.Measure(Options{Seed: seed})
		require.NoError(b, err)
	}
}

// With gossip on, node1 may know of node4 while its ring does not have it yet.
func TestPaxosV2IsSafeWhileGossipChangesTheRing(t *testing.T) {
	s := cassandraCase(t, "real-test")
	tally := hunt(t, s, Options{Settings: set("gossip", "on")}, testsize.Seeds[uint64](50))
	assert.Zero(t, tally.Anomalies+tally.NotLinearizable)
	twin := hunt(t, s, Options{Variant: "v1", Settings: set("gossip", "on")}, testsize.Seeds[uint64](50))
	assert.Positive(t, twin.Anomalies, "under v1")
}

func TestCaptionsOfTheEchoRaceAreStruckWhereTheyAreFalse(t *testing.T) {
	for _, c := range []struct {
		scene, caption string
		options        Options
	}{
		{"cassandra-echo-race", "but that is too late", Options{Settings: set("echo", "ahead")}},
		{"cassandra-echo-race", "bob tries again", Options{Variant: "retry", Settings: set("echo", "ahead")}},
		{"cassandra-two-rings", "The bicycle is sold twice", Options{Settings: set("speculative-retry", "99p")}},
	} {
		assert.False(t, stopSaying(t, run(t, find(t, c.scene), c.options), c.caption).Occurred, c.caption)
	}
}

func cassandraCase(t testing.TB, id string) *Scene {
	source, err := os.ReadFile("testdata/cassandra/" + id + ".scene")
	require.NoError(t, err)
	s, err := Parse(id, source)
	require.NoError(t, err)
	return s
}

// clientResults returns what the clients were told, in the order of their calls.
func clientResults(r *Run) (all []string) {
	for _, o := range trace.Operations(r.Trace) {
		all = append(all, o.Result)
	}
	return all
}

// withSceneText returns a scene with a part of its file replaced.
func withSceneText(t *testing.T, s *Scene, old, replacement string) *Scene {
	require.Contains(t, s.Text, old)
	changed, err := Parse(s.ID, []byte(strings.Replace(s.Text, old, replacement, 1)))
	require.NoError(t, err)
	return changed
}

func TestTheExceptionsOfARefusedProposalAndOfALostCommit(t *testing.T) {
	const (
		refused     = "not applied: red"
		noResponses = "CasWriteTimeoutException: received 0 of 2 required responses after 0 contention retries"
		lostCommit  = "CasWriteTimeoutException: received 1 of 2 required responses after 0 contention retries"
		unknown     = "CasWriteUnknownResultException: proposal accepted by 1 but not a quorum of 2"
	)
	empty, commit := cassandraCase(t, "v2-empty-proposal"), cassandraCase(t, "commit-timeout")
	for name, c := range map[string]struct {
		scene   *Scene
		variant string
		want    []string
	}{
		"v2, a failed condition": {empty, "", []string{"applied", refused, noResponses, refused}},
		"v2, a read": {withSceneText(t, empty, "insert 0 blue", "read 0"), "",
			[]string{"applied", refused, noResponses, refused}},
		"v1, a read":   {cassandraCase(t, "v1-serial-read"), "", []string{"applied", unknown, "red"}},
		"v1, a commit": {commit, "v1", []string{lostCommit, lostCommit}},
		"v2, a commit": {commit, "v2", []string{lostCommit, refused}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for seed := range testsize.Seeds[uint64](10) {
				r := run(t, c.scene, Options{Variant: c.variant, Seed: seed + 1})
				require.Equal(t, c.want, clientResults(r), "seed %d", seed+1)
				require.True(t, r.AsDocumented, "seed %d", seed+1)
			}
		})
	}
}

// docs/models.md says that the model is safer here than Cassandra's source reads.
func TestAPromiseDoesNotCountWhileTheRingIsChanging(t *testing.T) {
	tally := hunt(t, cassandraCase(t, "v2-ring-window"), Options{}, testsize.Seeds[uint64](100))
	assert.Zero(t, tally.Anomalies+tally.NotLinearizable)
	requireRan(t, run(t, cassandraCase(t, "v2-ring-window"), Options{}).Trace)
}

func TestWhatTheCassandraLessonsPredict(t *testing.T) {
	type claim struct {
		scene   *Scene
		options Options
		holds   func(*Run) bool
	}
	documented := func(r *Run) bool { return r.AsDocumented }
	bothApplied := func(r *Run) bool { return slices.Equal(clientResults(r), []string{"applied", "applied"}) }
	timedOut := func(result string) bool { return strings.HasPrefix(result, "CasWriteTimeoutException") }
	race, movement := find(t, "cassandra-echo-race"), cassandraCase(t, "range-movement")
	const twoInserts = "-- script --\nforget node1 node4\npartition node4 node2\npartition node1 node3\n" +
		"insert 0 red at=node4\nwait 3s\ninsert 0 blue at=node1\nwait 6s\n"
	sandbox := withSceneText(t, find(t, "cassandra-live"), "-- script --\nmay-time-out workload 1\nwait 8500ms\n", twoInserts)
	claims := map[string]claim{
		"bob is refused": {find(t, "paxos-promises"), Options{}, documented},
		"without the crash node3 commits and answers alice": {continued(t, "paxos-promises",
			"  note     Only the commit is missing. Does the decision survive if it never comes?", "wait 1s"), Options{},
			func(r *Run) bool { return lastOperation(r).Result == "applied" }},
		"with the echo held back the first try always fails": {race, Options{Variant: "retry"},
			func(r *Run) bool { return r.AsDocumented && timedOut(clientResults(r)[3]) }},
		"a new node always counts as down at first": {race, Options{}, func(r *Run) bool {
			return slices.ContainsFunc(r.Stops, func(s Stop) bool {
				return s.Occurred && strings.Contains(s.Note, "counts node4 as down")
			})
		}},
		"the last hint solves the challenge": {withSceneText(t, find(t, "challenge-both-writes"), "-- script --\n",
			twoInserts), Options{}, bothApplied},
		"the manual's two inserts succeed in v1": {sandbox, Options{Settings: set("paxos", "v1", "gossip", "off")}, bothApplied},
		"the manual's second insert fails in v2": {sandbox, Options{Settings: set("paxos", "v2", "gossip", "off")},
			func(r *Run) bool { return clientResults(r)[1] == "not applied: red" || timedOut(clientResults(r)[1]) }},
	}
	for _, v := range movement.Variants {
		claims[v.ID+" ends as its text says"] = claim{movement, Options{Variant: v.ID}, documented}
	}
	for variant, write := range map[string]int{"t1": 0, "t3": 0, "t4": 0, "t5": 1, "t6": 1} {
		claims[variant+" times out with a late echo"] = claim{movement, Options{Variant: variant, Settings: set("echo", "late")},
			func(r *Run) bool { return timedOut(clientResults(r)[write]) }}
	}
	for name, c := range claims {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for seed := range testsize.Seeds[uint64](10) {
				c.options.Seed = seed + 1
				r := run(t, c.scene, c.options)
				require.True(t, c.holds(r), "seed %d: %q", seed+1, clientResults(r))
			}
		})
	}
	t.Run("without speculation v1 often times out", func(t *testing.T) {
		t.Parallel()
		tally := hunt(t, cassandraCase(t, "real-test"), Options{Variant: "v1", Settings: set("speculative-retry", "99p")}, testsize.Seeds[uint64](50))
		assert.Greater(t, 2*tally.Timeouts, tally.Runs)
	})
}
