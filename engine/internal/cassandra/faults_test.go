package cassandra

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine/check"
	"tabletop/engine/netsim"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/internal/testkit/testsize"
)

// randomRun has three clients contend for one row while nodes crash and pause and links fail. The ring does not change.
func randomRun(t testing.TB, seed uint64, o Options) []trace.Operation {
	return randomRunOf(t, seed, o, false)
}

func randomRunOf(t testing.TB, seed uint64, o Options, withoutPaxos bool) []trace.Operation {
	kernel, record := sim.New(seed), trace.NewOutline(trace.Header{})
	random := kernel.Stream("schedule")
	pick := func(n int) int { return int(random.Below(int64(n))) }
	count := 3 + pick(3)
	for i := range count {
		o.Nodes = append(o.Nodes, Member{ID: fmt.Sprint("node", i+1), Token: EvenToken(i, count)})
	}
	o.Clients, o.Machine, o.Gossip, o.ReplicationFactor = []string{"a", "b", "c"}, Idle(), true, []int{3, 3, count}[pick(3)]
	o.WriteTimeout, o.ContentionTimeout = 200_000, 200_000
	s := New(kernel, record, o)
	s.Start()
	verbs := s.Verbs(nil)
	run := func(d trace.Time) {
		to := kernel.Now() + d
		for next, ok := kernel.Next(); ok && next <= to; next, ok = kernel.Next() {
			kernel.Step()
		}
		kernel.Advance(to)
	}
	node := func() trace.NodeID { return trace.NodeID(1 + pick(count)) }
	ask := func(verb int, args ...string) {
		const read, get, put = 2, 3, 4
		switch {
		case withoutPaxos && (verb == read || pick(3) > 0):
			verb, args = get, args[:1]
		case withoutPaxos:
			verb, args = put, []string{args[0], args[len(args)-2]}
		}
		by := pick(3)
		if len(s.clients[by].calls) < 2 {
			require.NoError(t, verbs[verb].Do(append(args, "at="+s.name(node()), "by="+o.Clients[by]), trace.NoEvent))
		}
	}
	for step := range 60 {
		switch value, link := fmt.Sprint("v", step), s.network.Link(node(), node()); pick(14) {
		case 0, 1, 2, 3, 4: // One or two clients try to replace the value that some replica has.
			level := "commit=" + []string{"quorum", "one", "any"}[pick(3)]
			seen := s.nodes[node()-1].disk.rows[0].value
			for _, value := range []string{value, value + "0000"}[:1+pick(2)] {
				if seen == "" {
					ask(0, "0", value, level)
				} else {
					ask(1, "0", seen, value, level)
				}
			}
		case 5, 6:
			ask(2, "0")
		case 7, 8:
			p := s.Process(node())
			p.Crash(trace.NoEvent)
			run(random.Between(0, 2_000))
			p.Restart(trace.NoEvent)
		case 9:
			if p := s.Process(node()); !p.Resume(trace.NoEvent) && pick(2) == 0 {
				p.Pause(trace.NoEvent)
			}
		case 10:
			*link = []netsim.Link{{Cut: true}, {Lose: 400_000}, {Duplicate: 500_000}, {Filtered: 1 << commitRequest}}[pick(4)]
		case 11, 12: // A slow node keeps its rounds open while other nodes begin theirs.
			slow, delay := node(), random.Between(1_000, 20_000)
			for _, n := range s.nodes {
				s.network.Link(slow, n.id).Delay = delay
			}
		default:
			s.network.Heal()
			s.Process(node()).Resume(trace.NoEvent)
		}
		run(random.Between(0, []trace.Time{2_000, 8_000, 60_000}[pick(3)]))
	}
	s.network.Heal()
	for _, n := range s.nodes {
		n.process.Resume(trace.NoEvent)
	}
	run(clientTimeout)
	ask(2, "0")
	run(clientTimeout)
	return trace.Operations(record.Trace())
}

// randomRuns returns how many seeds to run. The test with a planted bug gets the same number, which shows that it is
// enough to find a bug.
func randomRuns(t testing.TB) uint64 { return testsize.Seeds(testsize.Choose[uint64](t, 30, 300)) }

func TestRandomFaultsLeaveAStableRingLinearizable(t *testing.T) {
	runs := randomRuns(t)
	for _, version := range []Version{V1, V2} {
		t.Run(fmt.Sprint("v", version), func(t *testing.T) {
			t.Parallel()
			applied := uint64(0)
			for seed := range runs {
				history := randomRun(t, seed+1, Options{Paxos: version})
				require.Equal(t, new(true), check.Linearizable(history), "seed %d", seed+1)
				require.NotEqual(t, check.Anomaly, check.OutcomeOfOperations(history), "seed %d", seed+1)
				require.False(t, slices.ContainsFunc(history, trace.Operation.Open), "seed %d", seed+1)
				require.Regexp(t, `^(v\d+|<not found>)$`, history[len(history)-1].Result,
					"a healed ring answers; seed %d", seed+1)
				for _, o := range history {
					if o.Result == "applied" {
						applied++
					}
				}
			}
			require.Greater(t, applied, 2*runs, "the faults must leave writes to check")
		})
	}
}

func TestAPromiseThatIsNotPersistedIsCaught(t *testing.T) {
	testsize.NeedsFull(t)
	for _, version := range []Version{V1, V2} {
		caught := false
		for seed := uint64(1); !caught && seed <= randomRuns(t); seed++ {
			verdict := check.Linearizable(randomRun(t, seed, Options{Paxos: version, volatilePromises: true}))
			caught = verdict != nil && !*verdict
			if caught {
				t.Logf("v%d: seed %d", version, seed)
			}
		}
		require.True(t, caught, "v%d", version)
	}
}

// readGoesBack reports whether reads that follow each other return a value again after a different one. Every write has
// a value of its own, so one of them has gone back.
func readGoesBack(history []trace.Operation) bool {
	seen, last := []string{vocab.ResultNoRow}, trace.NoEvent
	for _, o := range history {
		_, failed := vocab.ParseException(o.Result)
		if o.Verb != "get" || o.Server == 0 || failed || o.Invoke < last {
			continue
		}
		last = o.End
		if slices.Contains(seen[:len(seen)-1], o.Result) {
			return true
		}
		seen = slices.Compact(append(seen, o.Result))
	}
	return false
}

func TestQuorumReadsGoBackOnlyWithoutReadRepair(t *testing.T) {
	testsize.NeedsFull(t)
	caught := 0
	for seed := range randomRuns(t) {
		history := randomRunOf(t, seed+1, Options{Paxos: V2}, true)
		require.False(t, readGoesBack(history), "seed %d", seed+1)
		require.Equal(t, new(true), check.Linearizable(history), "seed %d", seed+1)
		if readGoesBack(randomRunOf(t, seed+1, Options{Paxos: V2, withoutReadRepair: true}, true)) {
			caught++
		}
	}
	t.Logf("without read repair, reads go back in %d of %d runs", caught, randomRuns(t))
	require.Positive(t, caught)
}

func TestTokensAreCassandras(t *testing.T) {
	require.Equal(t, int64(-3485513579396041028), key(0).token())
	require.Equal(t, []int64{-4611686018427387905, -3, 4611686018427387899, 9223372036854775801},
		[]int64{EvenToken(0, 4), EvenToken(1, 4), EvenToken(2, 4), EvenToken(3, 4)})
	require.Equal(t, int64(3074457345618258601), EvenToken(1, 3))
}
