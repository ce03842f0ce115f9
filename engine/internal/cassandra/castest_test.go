package cassandra_test

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
)

var rewrite = flag.Bool("rewrite", false, "write the golden files")

// ring is a cluster under test.
type ring struct {
	*engine.Cluster
	t testing.TB
}

func start(t testing.TB, seed uint64, nodes, joining string, settings ...string) ring {
	config := engine.Config{System: "cassandra", Header: trace.Header{Seed: seed}, Details: true,
		Nodes: map[string][]string{"nodes": strings.Fields(nodes), "joining": strings.Fields(joining), "clients": {"client"}}}
	for _, s := range settings {
		key, value, _ := strings.Cut(s, "=")
		config.Settings = append(config.Settings, trace.Setting{Key: key, Value: value})
	}
	c, err := engine.New(config)
	require.NoError(t, err)
	return ring{c, t}
}

// startCASTest starts the four nodes of CASTest.
func startCASTest(t testing.TB, seed uint64, settings ...string) ring {
	return start(t, seed, "node1 node2 node3 node4", "", append([]string{"gossip=off", "write-timeout=1s"}, settings...)...)
}

func (r ring) try(text string) error {
	c, err := engine.ParseCommand(text)
	require.NoError(r.t, err)
	return r.Do(c)
}

// do gives commands, separated by semicolons, and waits for the answer to each query. "wait" lets time pass.
func (r ring) do(script string) {
	for line := range strings.SplitSeq(script, ";") {
		if d, ok := strings.CutPrefix(strings.TrimSpace(line), "wait "); ok {
			span, err := trace.ParseDuration(d)
			require.NoError(r.t, err)
			for to := (engine.Position{At: r.Now() + span}); r.StepTowards(to); {
			}
			continue
		}
		require.NoError(r.t, r.try(line))
		open := slices.ContainsFunc(r.operations(), trace.Operation.Open)
		for open {
			seen := r.Record().Len()
			require.True(r.t, r.Step())
			open = !slices.ContainsFunc(r.Record().Events()[seen:], func(e trace.Event) bool { return e.Kind == trace.Return })
		}
	}
}

func (r ring) trace() *trace.Trace { return r.Record().Trace() }

func (r ring) operations() []trace.Operation { return trace.Operations(r.trace()) }

// results returns the client's results. A timeout is shortened to the form "timeout 1 of 2".
func (r ring) results() (all []string) {
	short := strings.NewReplacer("CasWriteTimeoutException: received", "timeout",
		" required responses after 0 contention retries", "")
	for _, o := range r.operations() {
		all = append(all, short.Replace(o.Result))
	}
	return all
}

func (r ring) cell(node string, shelf trace.Shelf, key string) string {
	id, err := r.Resolve(node)
	require.NoError(r.t, err)
	text, _ := r.Record().Cell(id, 0, shelf, key)
	return text
}

// These are the building blocks of casTests, which restates the six tests of Cassandra's CASTest in which the ring
// changes.
const (
	w1, w2  = "insert 0 v1=1 commit=one at=", "insert 0 v2=2 commit=one at="
	booting = "forget node1 node4; learn node2 node4 BOOT; learn node3 node4 BOOT; learn node4 node4 BOOT;"
	joined  = "wait 20ms; learn node1 node4 NORMAL; learn node2 node4 NORMAL; learn node3 node4 NORMAL; " +
		"learn node4 node4 NORMAL;"
	dropFrom1 = "filter node1 node3 prepare,propose,commit; filter node1 node2 commit;"
	partial   = "filter node4 node1 prepare,propose; filter node4 node2 propose; filter node4 node3 propose; " +
		"may-time-out insert 0 v1=1 at=node4;"
)

var casTests = map[string]string{
	"T1": "forget node1 node4;" + dropFrom1 + w1 + "node1;" + joined + "filter node4 node2 prepare,propose;" + w2 + "node4",
	"T2": "forget node1 node4; filter node4 node2 prepare,propose,commit;" + w1 +
		"node4; wait 20ms; filter node1 node3 prepare,propose,commit;" + w2 + "node1",
	"T3": booting + dropFrom1 + w1 + "node1;" + joined + "filter node3 node2 prepare; read 0 at=node3",
	"T4": booting + dropFrom1 + w1 + "node1;" + joined + "filter node3 node2 prepare;" + w2 + "node3",
	"T5": booting + partial + "heal;" + dropFrom1 + w2 + "node1;" + joined +
		"filter node3 node2 prepare,propose; read 0 at=node3",
	"T6": booting + partial + dropFrom1 + w2 + "node1;" + joined + "filter node3 node2 prepare,propose;" + w2 + "node3",
}

func TestTheOutcomesOfCASTest(t *testing.T) {
	const refused, none = "not applied: v1=1", "<not found>"
	for _, row := range []struct {
		test, paxos, echo string
		outcome           check.Outcome
		results           []string
	}{
		{"T1", "v1", "ahead", check.Anomaly, []string{"applied", "applied"}},
		{"T1", "v1", "late", check.Anomaly, []string{"applied", "applied"}},
		{"T1", "v2", "ahead", check.Clean, []string{"applied", refused}},
		{"T1", "v2", "late", check.Timeout, []string{"timeout 1 of 2", "applied"}},
		{"T2", "v1", "ahead", check.Anomaly, []string{"applied", "applied"}},
		{"T2", "v1", "late", check.Anomaly, []string{"applied", "applied"}},
		{"T2", "v2", "ahead", check.Clean, []string{"applied", refused}},
		{"T2", "v2", "late", check.Timeout, []string{"applied", "timeout 1 of 2"}},
		{"T3", "v1", "ahead", check.Anomaly, []string{"applied", none}},
		{"T3", "v1", "late", check.Anomaly, []string{"applied", none}},
		{"T3", "v2", "ahead", check.Clean, []string{"applied", "v1=1"}},
		{"T3", "v2", "late", check.Timeout, []string{"timeout 2 of 3", none}},
		{"T4", "v1", "ahead", check.Anomaly, []string{"applied", "applied"}},
		{"T4", "v1", "late", check.Anomaly, []string{"applied", "applied"}},
		{"T4", "v2", "ahead", check.Clean, []string{"applied", refused}},
		{"T4", "v2", "late", check.Timeout, []string{"timeout 2 of 3", "applied"}},
		{"T5", "v1", "ahead", check.Anomaly, []string{"timeout 1 of 4", "applied", "v1=1"}},
		{"T5", "v1", "late", check.Anomaly, []string{"timeout 1 of 4", "applied", "v1=1"}},
		{"T5", "v2", "ahead", check.Clean, []string{"timeout 1 of 3", refused, "v1=1"}},
		{"T5", "v2", "late", check.Timeout, []string{"timeout 1 of 3", "timeout 2 of 3", "v1=1"}},
		{"T6", "v1", "ahead", check.Anomaly, []string{"timeout 1 of 4", "applied", refused}},
		{"T6", "v1", "late", check.Anomaly, []string{"timeout 1 of 4", "applied", refused}},
		{"T6", "v2", "ahead", check.Clean, []string{"timeout 1 of 3", refused, refused}},
		{"T6", "v2", "late", check.Timeout, []string{"timeout 1 of 3", "timeout 2 of 3", refused}},
	} {
		t.Run(row.test+" "+row.paxos+" "+row.echo, func(t *testing.T) {
			for seed := range testsize.Seeds[uint64](20) {
				r := startCASTest(t, seed+1, "paxos="+row.paxos, "echo="+row.echo)
				r.do(casTests[row.test])
				require.Equal(t, row.results, r.results(), "seed %d", seed+1)
				report := check.Check(r.trace())
				require.Equal(t, row.outcome, check.OutcomeOf(r.trace(), report.Findings))
				require.Equal(t, new(row.outcome != check.Anomaly), report.Linearizable)
			}
		})
	}
}

// story returns what the nodes sent, dropped and decided during the last operation.
func story(t *trace.Trace) string {
	var out strings.Builder
	operations := trace.Operations(t)
	for _, e := range t.Events[operations[len(operations)-1].Invoke:] {
		switch node, text := t.Node(e.Node).ID, t.Text(e.Text); {
		case e.Kind.IsSend() && e.Term != 0:
			fmt.Fprintf(&out, "%s > %s  b%d %s\n", node, t.Node(e.Peer).ID, e.Term, text)
		case e.Kind.IsSend():
			fmt.Fprintf(&out, "%s > %s  %s\n", node, t.Node(e.Peer).ID, text)
		case e.Kind == trace.Drop:
			fmt.Fprintf(&out, "%s drops b%d %s\n", node, e.Term, text)
		case e.Kind == trace.Note || e.Kind == trace.Return:
			fmt.Fprintf(&out, "%s: %s\n", node, text)
		}
	}
	return out.String()
}

func TestT2FollowsItsGoldenTrace(t *testing.T) {
	for _, echo := range []string{"ahead", "late"} {
		r := startCASTest(t, 1, "echo="+echo)
		r.do(casTests["T2"])
		path := "testdata/t2-echo-" + echo + ".txt"
		if *rewrite {
			require.NoError(t, os.WriteFile(path, []byte(story(r.trace())), 0o644))
		}
		want, err := os.ReadFile(path)
		require.NoError(t, err)
		assert.Equal(t, string(want), story(r.trace()))
	}
}

// In all traced runs of the real test, three things were either all true or all false: node4 was marked up before the
// second prepare, node4 was asked, and the write was answered.
func TestTheOrderOfEchoAndPrepareDecidesT2(t *testing.T) {
	lost := uint64(0)
	for seed := range testsize.Seeds[uint64](100) {
		r := startCASTest(t, seed+1)
		r.do(casTests["T2"])
		text, second := story(r.trace()), r.operations()[1]
		up, chosen := strings.Index(text, "node4 is up"), strings.Index(text, "to promise ballot 3")
		require.Equal(t, up < chosen, strings.Contains(text, "node1 > node4  b3 prepare"))
		require.Equal(t, up < chosen, second.Result == "not applied: v1=1")
		if up > chosen {
			lost++
			require.Equal(t, "timeout 1 of 2", r.results()[1])
			require.InDelta(t, 1_000_000, int64(second.Return-second.Call), 6_000,
				"the deadline, and the way from and to the client")
			require.NotContains(t, text, "ballot 4", "no third prepare")
		}
	}
	require.Positive(t, lost)
}

// Without immediate speculative retry, v1 fails for a different reason: its read waits for the replica that is cut off.
func TestAV1ReadThatDoesNotSpeculateTimesOut(t *testing.T) {
	seen := map[string]bool{}
	for seed := range uint64(20) {
		r := startCASTest(t, seed+1, "paxos=v1", "speculative-retry=99p")
		r.do(casTests["T2"])
		for i, o := range r.operations() {
			seen[r.results()[i]] = true
			if o.Result != "applied" && !strings.HasPrefix(o.Result, "not") {
				require.InDelta(t, 2_500_000, int64(o.Return-o.Call), 40_000)
			}
		}
	}
	require.True(t, seen["timeout 0 of 3"] && seen["applied"], "%v", seen)
}
