package etcd_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
)

// The recorded figures in this file are those of calibration.md.

func TestCalibrationOfTheFailover(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	m := hunt(t, parse(t, "", "wait 3s to 4s\ncrash leader\nwait 5s"), testsize.ForRelease(300, 2000)).Measures
	all := slices.Sorted(slices.Values(slices.Concat(m.Failovers, m.BurntFailovers)))
	at := func(percent int) trace.Time { return all[(len(all)-1)*percent/100] / 1000 }
	t.Logf("%d failovers, ms: %d / %d / %d / %d / %d; %d terms without a leader",
		len(all), at(0), at(10), at(50), at(90), at(100), m.BurntTerms)
	assert.InEpsilon(t, 1200, int(at(50)), 0.1)
	assert.LessOrEqual(t, 50*m.BurntTerms, len(all)+m.BurntTerms, "at most 2 % of the terms")
}

func TestCalibrationOfOneStalledSync(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	n := testsize.ForRelease(150, 2000)
	share := func(ms int) float64 {
		script := fmt.Sprintf("wait 3s to 4s\nmark stalled\nstall-disk leader %dms\nput x 1\nwait %dms\n"+
			"count elections 1 since stalled : new term", ms, ms+400)
		elected := 100 * float64(hunt(t, parse(t, "", script), n).Counts[0].Runs) / float64(n)
		t.Logf("stall of %4d ms: an election in %5.1f %% of %d runs", ms, elected, n)
		return elected
	}
	assert.Zero(t, share(800))
	for _, recorded := range [][2]int{{1000, 8}, {1150, 35}, {1300, 52}, {1500, 83}, {1750, 98}} {
		assert.InDelta(t, recorded[1], share(recorded[0]), 18, "%d ms", recorded[0])
	}
	assert.EqualValues(t, 100, share(2200))
}

// Each case repeats the faults of one recording, with the same first leader and the same clients. There is a client at
// each member, which puts and gets every 0.3 s and waits up to 2 s for an answer.
func TestCalibrationOfTheRecordings(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	// This flapping link would stop causing elections if the third member won one, which never happened in the
	// recording.
	const flap = "partition B A\nwait 7s\nheal\nwait 3s\n"
	for _, c := range []struct {
		name, settings, leader, faults string
		elections                      [2]int // the smallest and the largest median that agree with the recording
		suffering                      string // the members whose clients had failures in the recording
	}{
		{"quiet-3.7", "", "A", "wait 10s", [2]int{0, 0}, ""},
		{"partial-3.4", "prevote=false", "A",
			"partition A B\nwait 30s\nexpect not elections 1 since start : none during the cut\nheal", [2]int{1, 1}, "B"},
		{"flap-3.4", "prevote=false", "B", strings.Repeat(flap, 6), [2]int{3, 6}, "ABC"},
		{"rejoin-3.7", "", "A",
			"split B\nwait 10s\nheal\nwait 10s\nexpect not elections 1 since start : none for the follower\n" +
				"split A\nwait 10s\nheal",
			[2]int{1, 1}, "AB"},
		{"slow-leader-3.7", "", "C",
			"slow-disk C 500ms\nwait 15s\nslow-disk C 0s\nwait 10s\n" +
				"expect not elections 1 since start : none at 500 ms\n" +
				"slow-disk C 3s\nwait 15s\nslow-disk C 0s", [2]int{1, 1}, "C"},
		{"slow-followers-3.7", "", "C",
			"slow-disk A 3s\nwait 15s\nslow-disk A 0s\nwait 10s\n" +
				"expect not elections 1 since start : none for one follower\n" +
				"slow-disk A 3s\nslow-disk B 3s\nwait 15s\nexpect steps-down C since start : " +
				"the healthy leader steps down\nslow-disk A 0s\nslow-disk B 0s",
			[2]int{1, 3}, "ABC"},
		{"kill-pause-3.4", "prevote=false", "B",
			"crash B\nwait 6s\nrestart B\nwait 10s\npause leader\nwait 6s\nresume paused", [2]int{2, 2}, "B"},
		{"partial with pre-vote", "", "A", "partition A B\nwait 30s\nheal", [2]int{0, 0}, "B"},
		{"flap with pre-vote", "", "B", strings.Repeat(flap, 6), [2]int{0, 0}, "A"},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			s := parse(t, c.settings, "lead "+c.leader+"\nwait 2s\n"+
				"workload k-a at=A by=a within=2s\nwait 0s to 300ms\nworkload k-b at=B by=b within=2s\n"+
				"wait 0s to 300ms\nworkload k-c at=C by=c within=2s\n"+
				"wait 4s\nmark start\n"+c.faults+"\nwait 10s")
			var elections []int
			var failed [3][]int
			n, broken := testsize.ForRelease(9, 41), 0
			for seed := range uint64(n) {
				r, err := s.Run(scenes.Options{Seed: seed + 1})
				require.NoError(t, err)
				require.True(t, *r.Linearizable)
				won, lost := observe(r.Trace)
				elections = append(elections, won-1)
				for i := range failed {
					failed[i] = append(failed[i], lost[i])
				}
				if slices.ContainsFunc(r.Expectations, func(e scenes.Expectation) bool { return !e.OK }) {
					broken++
				}
			}
			t.Logf("%s: elections %s; failed requests %s, %s, %s; another course in %d of %d",
				c.name, spread(elections), spread(failed[0]), spread(failed[1]), spread(failed[2]), broken, n)
			assert.GreaterOrEqual(t, median(elections), c.elections[0])
			assert.LessOrEqual(t, median(elections), c.elections[1])
			assert.LessOrEqual(t, 5*broken, n)
			suffering := ""
			for i, member := range "ABC" {
				if median(failed[i]) > 3 { // An election or two can cost any client up to three requests by chance.
					suffering += string(member)
				}
			}
			assert.Equal(t, c.suffering, suffering)
		})
	}
}

func observe(t *trace.Trace) (elections int, failed [3]int) {
	for _, e := range t.Events {
		if e.Kind == trace.Elected {
			elections++
		}
	}
	for _, o := range trace.Operations(t) {
		if o.Result == "TimedOut" || o.Result == "Unavailable" {
			failed[o.Client-4]++
		}
	}
	return elections, failed
}

func median(all []int) int { return slices.Sorted(slices.Values(all))[len(all)/2] }

func spread(all []int) string {
	return fmt.Sprintf("%d (%d-%d)", median(all), slices.Min(all), slices.Max(all))
}

func BenchmarkTenSeconds(b *testing.B) {
	s := parse(b, "", "wait 3s\nput x 1\nwait 1s\ncrash leader\nwait 3s\nget x\nwait 3s")
	b.ReportAllocs()
	for seed := uint64(1); b.Loop(); seed++ {
		_, err := s.Measure(scenes.Options{Seed: seed})
		require.NoError(b, err)
	}
}
