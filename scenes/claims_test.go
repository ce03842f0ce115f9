package scenes

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
)

// What scenes/calibration.md says of the switches, beside the table of the recorded cluster.
func TestWhatTheSwitchesDo(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	s := find(t, "kudu-3266")
	n := testsize.ForRelease[uint64](100, 2000)
	share := func(variant string, settings ...string) float64 {
		tally := hunt(t, s, Options{Variant: variant, Settings: set(settings...)}, n)
		require.Zero(t, tally.ExpectationsFailed, "%s %v", variant, settings)
		require.Zero(t, tally.Disagreements)
		return float64(tally.Anomalies) / float64(tally.Runs)
	}
	kept := share("default")
	require.InDelta(t, 0.05, kept, 0.03)
	require.Equal(t, kept, share("retry"), "the fix that was made cures the test, not the answer")
	require.Greater(t, share("default", "sockets", "reset"), 5*kept)
	require.Zero(t, share("default", "gap", "100ms"))
	require.Zero(t, share("default", "client-delay", "1s"))
	require.LessOrEqual(t, share("default", "client-delay", "20ms"), kept)
	require.Zero(t, share("default", "machine", "loaded"), "setting up a connection takes longer than the window")
}

// Reads that a quorum or a lease vouches for are never stale, whatever the machine.
func TestVouchedReadsAreNeverStale(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	s := find(t, "kudu-3266")
	for _, machine := range []string{"idle", "loaded", "slow-build"} {
		unvouched := 0
		for _, more := range [][]string{nil, {"sockets", "reset"}, {"client", "connected"}, {"masters", "restarted"}} {
			settings := set(append([]string{"machine", machine}, more...)...)
			for _, variant := range []string{"read-index", "clock-lease"} {
				require.Zero(t, hunt(t, s, Options{Variant: variant, Settings: settings}, testsize.Seeds[uint64](40)).Anomalies, "%s %s %v", variant, machine, more)
			}
			if unvouched == 0 {
				unvouched = hunt(t, s, Options{Settings: settings}, testsize.Seeds[uint64](40)).Anomalies
			}
		}
		require.Positive(t, unvouched, "as many seeds catch local reads on the machine %s", machine)
	}
}

// Who notices last wins, and a burnt term beside a frozen voter costs two calls that time out.
func TestElectionsOfKudu(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	tally := hunt(t, find(t, "kudu-3266"), Options{Settings: set("machine", "idle")}, testsize.ForRelease[uint64](300, 2000))
	require.Greater(t, float64(tally.Measures.LastWon), 0.95*float64(tally.Measures.Detected))
	for _, d := range tally.Measures.BurntFailovers {
		require.Greater(t, d, trace.Time(5_500_000))
		require.Less(t, d, trace.Time(9_000_000))
	}
	if testsize.IsRelease() {
		require.NotEmpty(t, tally.Measures.BurntFailovers)
	}
}

// The viewer may choose another seed. But for what is a race, which the anomalies are, it tells the same story, with the same
// answers to its questions: in few runs another master than the script's is the first to lead.
func TestOtherSeedsTellTheSameStory(t *testing.T) {
	testsize.NeedsRelease(t)
	t.Parallel()
	n := testsize.Seeds[uint64](10)
	for _, s := range simulations() {
		for _, v := range s.Variants {
			splitsByChance := s.ID == "raft-leader-election" && v.ID == s.DefaultVariant
			racesForEcho := v.ID == "v2-race" || s.ID == "cassandra-echo-race" && v.Outcome == check.Timeout
			if v.Outcome == check.Anomaly || racesForEcho || splitsByChance {
				continue
			}
			own, told := run(t, s, Options{Variant: v.ID}), uint64(0)
			for seed := uint64(1); seed <= n; seed++ {
				r := run(t, s, Options{Variant: v.ID, Seed: seed})
				if !r.AsDocumented {
					continue
				}
				told++
				for i, q := range questionsOf(r) {
					require.Equal(t, questionsOf(own)[i].Answer, q.Answer, "%s %s seed %d: %s", s.ID, v.ID, seed, q.Text)
				}
			}
			least := n * 9 / 10
			if s.ID == "keeping-copies" && v.ID == "tour" {
				least = n / 5 // Its story needs C's timeout to end before B's, which happens in about half of the runs.
			}
			assert.GreaterOrEqual(t, told, least, "%s %s: of %d seeds", s.ID, v.ID, n)
		}
	}
}
