package etcd_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine"
	"tabletop/engine/check"
	"tabletop/engine/internal/etcd"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/internal/testkit/testsize"
)

// randomRun mixes changes of members with requests and faults, in a cluster that cuts its log every few entries.
type randomRun struct {
	cluster *engine.Cluster
	system  *etcd.System
	nodes   []string
	plant   func(*etcd.System, trace.NodeID) // It is called after each snapshot that a member restores.

	read     int
	stateAt  map[uint64]string
	script   []string
	diverged string
	restored int
	// announced has the instants at which a member began or ceased to serve clients.
	announced []announcement
	serves    map[trace.NodeID]bool
}

type announcement struct {
	node          trace.NodeID
	before, after trace.EventID // These are the last events before and after the simulation's step.
	done          bool
}

func newRandomRun(t *testing.T, seed uint64, plant func(*etcd.System, trace.NodeID)) *randomRun {
	r := rand.New(rand.NewPCG(seed, 2))
	pick := func(of ...string) string { return of[r.IntN(len(of))] }
	founders := strings.Fields(pick("A", "A B", "A B C", "A B C", "A B C", "A B C D E"))
	run := &randomRun{nodes: append(founders, "X", "Y"), plant: plant, stateAt: map[uint64]string{}, serves: map[trace.NodeID]bool{}}
	entry, err := engine.FindSystem("etcd")
	require.NoError(t, err)
	build := entry.New
	entry.New = func(k *sim.Kernel, b *trace.Builder, c engine.Config) (engine.Model, error) {
		model, err := build(k, b, c)
		run.system, _ = model.(*etcd.System)
		return model, err
	}
	config := engine.Config{Custom: &entry, Nodes: map[string][]string{"members": founders}, Joining: []string{"X", "Y"},
		Clients: []string{"a"}, Header: trace.Header{Seed: seed}, Details: seed%10 == 0}
	for _, s := range [][2]string{{"snapshot-count", pick("1", "2", "5")}, {"snapshot-catchup-entries", pick("1", "2", "4")},
		{"snapshot-transfer", pick("0s", "200ms", "2s")}, {"strict-reconfig-check", pick("true", "false")},
		{"prevote", pick("true", "true", "false")}} {
		config.Settings = append(config.Settings, trace.Setting{Key: s[0], Value: s[1]})
	}
	run.cluster, err = engine.New(config)
	require.NoError(t, err)
	run.script = []string{fmt.Sprint("seed ", seed, founders, config.Settings)}

	node := func() string { return pick(run.nodes...) }
	target := func() string { return pick(node(), node(), "leader") }
	run.do("lead A")
	run.wait(5_500_000)
	for i := range 20 + r.IntN(25) {
		at, value, added := " within=3s"+pick("", "", " at="+node()), strconv.Itoa(i), node()
		run.do(pick(
			"member-add "+added+pick("", " learner")+at, "member-add "+added+" learner;restart "+added,
			"member-promote "+node()+at, "member-remove "+target()+at, pick("member-replace "+target(), "heal"),
			"restart "+node(), "restart "+node()+";restart "+node(), "resume paused;heal",
			pick("crash ", "power-off ", "pause ", "split ")+target(),
			pick("cut "+node()+" "+node(), "duplicate "+node()+" "+node()+" 50%", "slow-disk "+target()+" 40ms",
				"clog "+node()+" "+node(), "campaign "+node(), "transfer-leadership "+node()),
			"put x "+value+at, "put y "+value+";put z "+value+";put z 0", "put y "+value+";delete z", "get x"+at, "get x"+at))
		run.wait([]trace.Time{0, 300, 1_000, 50_000, 300_000, 1_100_000, 2_500_000}[r.IntN(7)])
	}
	run.do("heal")
	run.wait(3_000_000)
	for _, name := range run.nodes {
		run.do("get x at=" + name)
	}
	run.wait(1_000_000)
	return run
}

// do gives some commands, of which the cluster may refuse any.
func (r *randomRun) do(commands string) {
	for text := range strings.SplitSeq(commands, ";") {
		command, _ := engine.ParseCommand(text)
		if r.cluster.Do(command) == nil {
			r.script = append(r.script, fmt.Sprint(trace.Duration(r.cluster.Now()), " ", text))
		}
	}
}

// wait runs the cluster, and checks that all members have the same members and keys at the same index.
func (r *randomRun) wait(span trace.Time) {
	end, record := r.cluster.Now()+span, r.cluster.Record()
	for at, due := r.cluster.Next(); due && at <= end; at, due = r.cluster.Next() {
		before := trace.EventID(record.Len() - 1)
		r.cluster.Step()
		for i := range trace.NodeID(len(r.nodes)) {
			if node := i + 1; r.system.Announced(node) != r.serves[node] {
				r.serves[node] = !r.serves[node]
				r.announced = append(r.announced, announcement{node, before, trace.EventID(record.Len() - 1), r.serves[node]})
			}
		}
		for ; r.read < record.Len(); r.read++ {
			e := record.Events()[r.read]
			_, restores := vocab.ParseRestoredNote(record.Text(e.Text))
			if restores {
				r.restored++
				r.plant(r.system, e.Node)
			} else if e.Kind != trace.Apply {
				continue
			}
			index, state, runs := r.system.Applied(e.Node)
			if first, known := r.stateAt[index]; runs && !known {
				r.stateAt[index] = state
			} else if runs && first != state {
				r.diverged = fmt.Sprintf("at index %d, %s has %s and another %s", index, record.Info(e.Node).ID, state, first)
			}
		}
	}
	r.cluster.Advance(end)
}

func (r *randomRun) trace() *trace.Trace { return r.cluster.Record().Snapshot(r.cluster.Now()) }

func (r *randomRun) isLinearizable() bool {
	operations := trace.Operations(r.trace())
	if verdict := check.Linearizable(operations); verdict != nil {
		return *verdict
	}
	// A run may lack a verdict only if no read or write has been answered.
	return !slices.ContainsFunc(operations, func(o trace.Operation) bool {
		isAnswered := !o.Open() && o.Result != vocab.ResultTimedOut && o.Result != vocab.ResultUnavailable
		return isAnswered && !strings.HasPrefix(o.Verb, "member-")
	})
}

func TestRandomChangesAndSnapshotsBreakNoInvariant(t *testing.T) {
	t.Parallel()
	results, restored := map[string]int{}, 0
	n := testsize.Seeds(testsize.Choose(t, 60, 300))
	for seed := range uint64(n) {
		run := newRandomRun(t, seed, func(*etcd.System, trace.NodeID) {})
		script := strings.Join(run.script, "\n")
		require.Empty(t, run.diverged, script)
		require.Empty(t, check.Invariants(run.trace()), script)
		require.True(t, run.isLinearizable(), script)
		restored += run.restored
		for _, o := range trace.Operations(run.trace()) {
			if strings.HasPrefix(o.Verb, "member-") {
				results[o.Verb+" "+o.Result]++
			}
		}
	}
	t.Logf("%d runs restored %d snapshots; %v", n, restored, results)
	assert.Greater(t, restored, n/4)
	for _, verb := range []string{"member-add", "member-promote", "member-remove"} {
		assert.Positive(t, results[verb+" OK"], verb)
	}
}

func TestTheSameRunsCatchAnIncompleteSnapshot(t *testing.T) {
	t.Parallel()
	var withoutMembers, withoutKeys int
	for seed := range uint64(60) {
		if newRandomRun(t, seed, (*etcd.System).LoseMembers).diverged != "" {
			withoutMembers++
		}
		if !newRandomRun(t, seed, (*etcd.System).LoseKeys).isLinearizable() {
			withoutKeys++
		}
	}
	t.Logf("of 60 runs, %d catch lost members, and %d lost keys", withoutMembers, withoutKeys)
	assert.Positive(t, withoutMembers)
	assert.Positive(t, withoutKeys)
}

func TestATraceShowsWhenAMemberHasAnnouncedItself(t *testing.T) {
	t.Parallel()
	afterRestarts := 0
	for seed := range uint64(testsize.Choose(t, 30, 300)) {
		run := newRandomRun(t, seed, func(*etcd.System, trace.NodeID) {})
		index, cursor, seen := new(query.Index), run.trace().Cursor(), map[trace.NodeID]bool{}
		serves := func(n trace.NodeID, at trace.EventID) bool {
			cursor.Seek(at)
			state := index.At(cursor)
			process, _ := state.Process(n)
			return process != trace.Crashed && state.Announced(n)
		}
		for _, a := range run.announced {
			require.Equal(t, a.done, serves(a.node, a.after), "%+v in %s", a, run.script)
			if a.done {
				require.False(t, serves(a.node, a.before), "%+v in %s", a, run.script)
				if seen[a.node] {
					afterRestarts++
				}
				seen[a.node] = true
			}
		}
	}
	assert.Positive(t, afterRestarts)
}
