package etcd_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
)

// schedule generates a random script of linearizable operations, mixed with faults of disks, clocks, processes and
// links. The script ends by repairing every fault.
func schedule(seed uint64, settings string) string {
	r := rand.New(rand.NewPCG(seed, 1))
	pick := func(of ...string) string { return of[r.IntN(len(of))] }
	members := strings.Fields(pick("A", "A B", "A B C", "A B C", "A B C", "A B C D E"))
	node := func() string { return pick(members...) }
	target := func() string { return pick(node(), node(), "leader") }
	span := func() string { return pick("0s", "200us", "600us", "1ms", "3ms", "50ms", "300ms", "1100ms", "2500ms") }
	lines := []string{"lead A", "wait 20ms"}
	for i := range 10 + r.IntN(15) {
		at := " within=3s at=" + target()
		lines = append(lines, pick(
			"slow-disk "+target()+" "+span(), "stall-disk "+target()+" "+span(), "power-off "+target(),
			"power-off "+node()+"\npower-off "+node(),
			"clock-rate "+target()+" "+pick("10", "50", "90", "100", "130", "400"),
			pick("suspend ", "pause ", "crash ")+target(),
			"resume paused", "restart "+node(), "restart "+node()+"\nrestart "+node(), "heal",
			pick("split "+target(), "cut "+node()+" "+node(), "duplicate "+node()+" "+pick(node(), "a")+" 50%",
				"clog "+node()+" "+node(), "campaign "+node(), "transfer-leadership "+node()),
			fmt.Sprintf("put x %d", i)+at, fmt.Sprintf("put x %d", i)+at, fmt.Sprintf("put x %d", i)+at, "get x"+at,
			"get x"+at, "get x"+at,
			pick(fmt.Sprintf("cas x %d %d", r.IntN(i+1), i), fmt.Sprintf("cas x NotFound %d", i), "delete x")+at),
			"wait "+span())
	}
	lines = append(lines, "heal")
	for _, m := range members {
		lines = append(lines, "resume "+m, "restart "+m, "slow-disk "+m+" 0s", "stall-disk "+m+" 0s", "clock-rate "+m+" 100")
	}
	lines = append(lines, "stop ready leader within 60s\ncaption leads", "wait 100ms", "get x by=b within=60s",
		"stop answered get x to b within 60s\ncaption reads")
	return sceneText(strings.Join(members, " "), settings+pick(" prevote=true", " prevote=false")+
		pick(" check-quorum=true", " check-quorum=false"), strings.Join(lines, "\n"))
}

func judge(t *testing.T, seed uint64, settings string) (scenes.Sample, []check.Finding, string) {
	text := schedule(seed, settings)
	s, err := scenes.Parse("drawn.scene", []byte(text))
	require.NoError(t, err, text)
	sample, violations, err := s.Judge(scenes.Options{Seed: seed})
	require.NoError(t, err, text)
	return sample, violations, fmt.Sprintf("seed %d\n%s", seed, text)
}

func TestRandomSchedulesKeepRaftsInvariantsAndLinearizability(t *testing.T) {
	t.Parallel()
	const shards = 4
	for shard := range shards {
		t.Run(fmt.Sprint(shard), func(t *testing.T) {
			t.Parallel()
			for seed := 1 + shard; seed <= testsize.Seeds(testsize.Choose(t, 60, 400)); seed += shards {
				sample, violations, text := judge(t, uint64(seed), "")
				require.Empty(t, violations, text)
				require.True(t, sample.Linearizable != nil && *sample.Linearizable, text)
				require.NotEqual(t, check.Anomaly, sample.Outcome, text)
				require.Zero(t, sample.Missed, "the repaired cluster serves again: "+text)
			}
		})
	}
}

func TestTheSameSchedulesCatchAnAcknowledgementBeforeTheSync(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	n, violated, wrong := testsize.Seeds(400), 0, 0
	for seed := range uint64(n) {
		sample, violations, _ := judge(t, seed+1, "sync=after-ack")
		violated += min(1, len(violations))
		if sample.Linearizable != nil && !*sample.Linearizable {
			wrong++
		}
	}
	t.Logf("of %d schedules %d break an invariant, and %d are not linearizable", n, violated, wrong)
	assert.Positive(t, violated)
	assert.Positive(t, wrong)
}

func TestAHuntSeesTheSameRunAsThePage(t *testing.T) {
	t.Parallel()
	for seed := range uint64(40) {
		s, err := scenes.Parse("drawn.scene", []byte(schedule(seed, "")))
		require.NoError(t, err)
		plain, err := s.Run(scenes.Options{})
		require.NoError(t, err)
		detailed, err := s.Run(scenes.Options{Details: true})
		require.NoError(t, err)
		require.Equal(t, plain.Hash, detailed.Hash)
		isReceipt := func(e trace.Event) bool { return e.Kind == trace.Receive }
		require.True(t, slices.ContainsFunc(plain.Trace.Events, isReceipt), "the cluster ran")
		for i, e := range detailed.Trace.Events {
			if m, _ := detailed.Trace.Message(trace.EventID(i)); e.Kind.IsSend() {
				require.NotEmpty(t, m.Type)
			}
			require.NotContains(t, detailed.Trace.Reason(trace.EventID(i)).Rule, "%!")
		}
		outlined, err := s.Measure(scenes.Options{})
		require.NoError(t, err)
		whole, _, err := s.Judge(scenes.Options{})
		require.NoError(t, err)
		require.Equal(t, whole, outlined)
	}
}
