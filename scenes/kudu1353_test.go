package scenes

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes/internal/condition"
)

// The ticket names four ways out. What each does was predicted from how 0.7 works, before any was run: the event that
// unsticks the alter, or what is missing all the same.
func TestWhatEachProposalOfKUDU1353Does(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		variant string
		outcome check.Outcome
		happens []string // since M1 leads again
		never   []string
	}{
		{"default", check.Timeout, []string{"received M1 heartbeat from ts-1", "cell M1 replicas/* unknown"},
			[]string{"received M1 full report", "received M1 register", "sent M1 alter schema"}},
		{"full-report", check.Clean, []string{"received M1 full report from ts-1", "cell M1 replicas/* t*", "sent M1 alter schema"}, nil},
		// The picker finds the leader in the consensus state; what only reports tell is filled by the alter's own.
		{"hard-state", check.Clean, []string{"cell M1 disk tablet/* RUNNING t*", "sent M1 alter schema"},
			[]string{"received M1 full report"}},
		// The list holds servers, and it is replicas that are missing: not enough alone.
		{"persist-tservers", check.Timeout, []string{"cell M1 server/ts-1 *replica", "cell M1 replicas/* unknown"},
			[]string{"received M1 full report", "sent M1 alter schema"}},
		{"shipped", check.Clean, []string{"received M1 full report from ts-1", "sent M1 alter schema"}, nil},
	} {
		t.Run(c.variant, func(t *testing.T) {
			// The lesson goes on to end the stuck alter by force, which would hide what each proposal does by itself.
			s := continued(t, "kudu-1353-stuck-alter", "alter-table orders rename-to purchases within=15s", "wait 17s")
			r, _, err := s.runner(Options{Variant: c.variant}, false)
			require.NoError(t, err)
			require.NoError(t, r.play())
			run := r.finish(1)
			require.Equal(t, c.outcome, run.Outcome, "seed %d", run.Seed)
			require.True(t, run.AsDocumented, "seed %d", run.Seed)
			for _, text := range c.happens {
				require.Equal(t, condition.Met, r.judgeLine(t, text), text)
			}
			for _, text := range c.never {
				require.Equal(t, condition.Pending, r.judgeLine(t, text), text)
			}
		})
	}
}

// The lesson says that the reload empties M1's map and that nothing refills it. So the alter must get stuck although M1
// misses no report, and must succeed as soon as the map is kept, refilled or not needed.
func TestTheAlterIsStuckBecauseNothingRefillsTheMap(t *testing.T) {
	t.Parallel()
	source := string(read("kudu-1353-stuck-alter.scene"))
	const whileM2Leads = "mark calm\n"
	require.Equal(t, 1, strings.Count(source, whileM2Leads))

	for _, c := range []struct {
		name     string
		settings []string
		commands string // given while M2 leads
		result   string
	}{
		{name: "M1 misses no report", result: "TimedOut"},
		{name: "M1 gets every heartbeat", settings: []string{"tserver-heartbeats", "all"}, result: "TimedOut"},
		{name: "the list of servers is on disk", settings: []string{"tserver-list", "disk"}, result: "TimedOut"},
		{name: "the reload keeps the map", settings: []string{"tserver-heartbeats", "all-read"}, result: "OK"},
		{name: "full reports refill the map", settings: []string{"full-report", "new-leader"}, result: "OK"},
		{name: "a restart loses the list of servers", commands: "crash M1\nrestart M1\n", result: "OK"},
		{name: "the alter does not need the map", settings: []string{"tablet-leader", "rows"}, result: "OK"},
	} {
		t.Run(c.name, func(t *testing.T) {
			text := strings.Replace(source, whileM2Leads, c.commands+whileM2Leads, 1)
			sc, err := Parse("stuck-alter.scene", []byte(text))
			require.NoError(t, err)
			for seed := range testsize.Seeds[uint64](3) {
				r := run(t, sc, Options{Variant: "no-missed-report", Seed: seed + 1, Settings: set(c.settings...)})
				rename := lastOperation(r)
				require.Equal(t, "rename orders purchases", rename.Op)
				assert.Equal(t, c.result, rename.Result, "seed %d", seed+1)
				assert.True(t, r.Stops[reloadStop-1].Occurred, "seed %d: M1 leads again", seed+1)
			}
		})
	}
}

// reloadStop is the stop of the variant no-missed-report at which M1 has reloaded the catalog.
const reloadStop = 6

func TestTheReloadEmptiesAMapThatIsRight(t *testing.T) {
	sc := find(t, "kudu-1353-stuck-alter")
	for seed := range testsize.Seeds[uint64](3) {
		r := run(t, sc, Options{Variant: "no-missed-report", Seed: seed + 1, Details: true})
		require.True(t, r.AsDocumented, "seed %d", seed+1)
		mapAt := func(stop int) query.ReplicaMap {
			at := r.Trace.Cursor()
			at.Seek(r.Stops[stop-1].Event)
			return new(query.Index).At(at).ReplicaMap(r.Trace.Lookup("M1"), r.Trace.MainGroup())
		}
		before, after := mapAt(reloadStop-1), mapAt(reloadStop)
		assert.NotEmpty(t, before.Tablets[0].MappedLeader, "seed %d", seed+1)
		assert.Equal(t, before.Tablets[0].MappedLeader, after.Tablets[0].Leader, "seed %d: the entry was right", seed+1)
		assert.Empty(t, after.Tablets[0].MappedLeader, "seed %d", seed+1)
		servers, _ := after.FullReports()
		assert.Equal(t, 3, servers, "seed %d: the list of servers survives", seed+1)
	}
}

// judgeLine judges a condition of the script's language at the end of a run, messages since M1 leads again.
func (r *runner) judgeLine(t *testing.T, text string) condition.Verdict {
	p := &parser{scene: r.scene, cluster: r.cluster}
	p.scene.script = append(p.scene.script, line{mark: "killed"})
	if text[:4] != "cell" {
		text += " since killed"
	}
	all, err := p.conditions(text)
	require.NoError(t, err)
	return r.judge.VerdictOfAll(all)
}

func TestTheSoftStateOfALeaderIsRebuiltFromReports(t *testing.T) {
	t.Parallel()
	s, err := Find("kudu-1353-stuck-alter")
	require.NoError(t, err)
	run, err := s.Run(Options{Variant: "shipped"})
	require.NoError(t, err)
	c := run.Trace.Cursor()
	c.Seek(trace.EventID(len(run.Trace.Events) - 1))
	for _, cell := range c.Node(1).Cells {
		if run.Trace.Text(cell.Key) != "server/ts-2" {
			continue
		}
		e := run.Trace.Events[cell.Source]
		require.Equal(t, trace.Receive, e.Kind)
		require.Equal(t, "ts-2", run.Trace.Node(e.Peer).ID, "a cell says whose heartbeat it is from")
		return
	}
	require.Fail(t, "M1 knows nothing of ts-2")
}
