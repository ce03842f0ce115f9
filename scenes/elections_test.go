package scenes

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
)

// raft-leader-election says that random timeouts make split votes less likely. Kudu's own timeouts without pre-vote do not.
func TestOnlyRandomizedTimeoutsMakeSplitVotesRare(t *testing.T) {
	testsize.NeedsFull(t)
	n := testsize.ForRelease[uint64](100, 3000)
	burnt := func(s *Scene, variant string) float64 {
		m := hunt(t, s, Options{Variant: variant}, n).Measures
		require.Len(t, append(m.Failovers, m.BurntFailovers...), int(n))
		return float64(len(m.BurntFailovers)) / float64(n)
	}
	lesson := continued(t, "raft-leader-election", "-- script --",
		"lead A\nwait 1s to 2s\nmark crashed\ncrash A\nstop ready leader since crashed\ncaption The next leader.")
	// The lesson's nodes are far apart, so that it can show a tie.
	lesson = withSceneText(t, lesson, "rtt                 200ms", "rtt 10ms")
	assert.Less(t, burnt(lesson, "default"), 0.03)
	assert.Less(t, burnt(lesson, "pre-vote"), 0.03)
	crash := fromTestdata(t, "leader-crash")
	assert.Less(t, burnt(crash, "etcd"), 0.01, "real etcd had none in 100")
	assert.Greater(t, burnt(crash, "default"), 0.95)
}

// An etcd candidate that misses a dead voter never gives up, and its term is burnt all the same.
func TestAHuntCountsTheBurntTermsThatFindingsName(t *testing.T) {
	for _, c := range []struct {
		variant  string
		settings []trace.Setting
	}{{"default", nil}, {"etcd", set("rtt", "400ms")}} { // slow links make ties common
		s, total := fromTestdata(t, "leader-crash"), 0
		for seed := uint64(1); seed <= testsize.Seeds[uint64](40); seed++ {
			o := Options{Variant: c.variant, Seed: seed, Settings: c.settings}
			r, named := run(t, s, o), 0
			for _, f := range r.Findings {
				if f.Kind == check.BurntTerm && f.Events[0] > r.Stops[0].Event {
					named++
				}
			}
			sample, err := s.Measure(o)
			require.NoError(t, err)
			require.Equal(t, named, sample.BurntTerms, "%s seed %d", c.variant, seed)
			total += named
		}
		require.Positive(t, total, c.variant)
	}
}

// Until raft-replication crashes a node, nothing is lost or reordered, so every append fits.
func TestAHealthyFollowerRefusesNoAppend(t *testing.T) {
	s := continued(t, "raft-replication", "heal", "wait 1s")
	for seed := uint64(1); seed <= testsize.Seeds[uint64](40); seed++ {
		tr := run(t, s, Options{Seed: seed}).Trace
		requireRan(t, tr)
		for i, e := range tr.Events {
			require.NotEqual(t, "log does not match", tr.Text(e.Text), "seed %d, event %d", seed, i)
		}
	}
}

// raft-partition says that the entry may yet be committed. A heal at that stop mostly comes too late.
func TestAnEntryThatTimedOutMayBeCommittedOrLost(t *testing.T) {
	s := fromTestdata(t, "heal-now")
	ops := trace.Operations(run(t, s, Options{}).Trace)
	assert.Equal(t, "NotFound", ops[len(ops)-1].Result)
	tally := hunt(t, s, Options{}, 300)
	assert.Positive(t, tally.AsDocumented, "committed")
	assert.Greater(t, tally.Deviates, tally.AsDocumented, "lost")
	assert.Zero(t, tally.NotLinearizable)
}

// At these seeds a second node campaigns before the first has won, so the latest candidate is not the leader.
func TestAStopFollowsTheCandidateThatWins(t *testing.T) {
	for _, seed := range []uint64{85, 197, 226, 231} {
		r := run(t, fromTestdata(t, "two-candidates"), Options{Seed: seed})
		assert.True(t, r.AsDocumented, "seed %d", seed)
		candidates := map[trace.NodeID]bool{}
		for _, e := range r.Trace.Events {
			if e.Kind == trace.PreCampaign {
				candidates[e.Node] = true
			}
		}
		assert.Greater(t, len(candidates), 1, "seed %d", seed)
	}
}
