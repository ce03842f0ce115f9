package rehearsal

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace/chronicle"
	"tabletop/engine/trace/query"
	"tabletop/internal/rehearsal/cure"
	"tabletop/internal/rehearsal/recorded"
	"tabletop/internal/rehearsal/remedy"
	"tabletop/internal/rehearsal/sample"
	"tabletop/internal/rehearsal/scenefile"
	"tabletop/internal/testkit/capturetest"
	"tabletop/internal/testkit/testsize"
	"tabletop/replay"
	"tabletop/replay/formats"
	"tabletop/replay/source"
	"tabletop/scenes"
)

// kuduLogs reads the logs of some nodes of a recording of Kudu, chosen by a pattern for their folders.
func kuduLogs(t testing.TB, name, nodes string) *replay.Import {
	t.Helper()
	dir := capturetest.Path(t, "trials/"+name)
	paths, err := filepath.Glob(filepath.Join(dir, nodes, "*INFO.*"))
	require.NoError(t, err)
	members, err := filepath.Glob(filepath.Join(dir, "members.json"))
	require.NoError(t, err)
	var files []source.File
	for _, path := range append(paths, members...) {
		files = append(files, fileAt(t, path))
	}
	logs, err := replay.Read(files, formats.All())
	require.NoError(t, err)
	return logs
}

func assessKudu(t *testing.T, name string) (*replay.Import, *Assessment) {
	t.Helper()
	return assessOnce(t, name, recorded.Options{}, testsize.ForRelease(3, 10), func() *replay.Import { return kuduLogs(t, name, "*") })
}

func effects(a *Assessment) map[string]cure.Effect {
	all := map[string]cure.Effect{}
	for _, c := range a.Cures[1:] {
		all[c.Variant] = c.Effect
	}
	return all
}

func TestKuduIsOfferedOnlyTheCuresThatBearOnTheCause(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]map[string]cure.Effect{
		"kudu-cures/one-replica":      {remedy.MoreReplicas: cure.Helps},
		"kudu-cures/late-replacement": {remedy.MoreReplicas: cure.Helps, remedy.EarlierReplacement: cure.Helps},
		"kudu-cures/no-spare":         {remedy.MoreReplicas: cure.Helps, remedy.SpareServer: cure.Helps},
		"kudu-cures/three-die":        {remedy.MoreReplicas: cure.Worse},
		"kudu-cures/stop-while-one-hangs": {remedy.MoreReplicas: cure.HelpsPartly, remedy.NoSingleReplicas: cure.HelpsPartly,
			remedy.WaitForKsck: cure.HelpsPartly, remedy.ReplicasAndKsck: cure.Helps},
		"kudu-operations/master-wiped-kill":  {remedy.MoreMasters: cure.Helps, remedy.ReplaceMaster: cure.Helps},
		"kudu-operations/followers-down":     {remedy.MoreMasters: cure.Helps},
		"kudu-operations/only-master-killed": {remedy.MoreMasters: cure.Helps},
		"kudu-operations/unsafe":             {remedy.MoreReplicas: cure.Helps},
		"kudu-operations/cold":               {},
		"kudu/failover":                      {},
		"kudu/rolling":                       {},
		// Both pauses last longer than the configured replacement delay. Real Kudu replaces replicas only after the
		// longer one.
		"kudu/pause-long":   {},
		"kudu/pause-longer": {},
	} {
		t.Run(name, func(t *testing.T) {
			testsize.NeedsFullExcept(t, "failover", "cold")
			t.Parallel()
			_, a := assessKudu(t, name)
			require.True(t, a.Fit.Good(), "%v", a.Fit.Observations())
			assert.Equal(t, want, effects(a))
			assert.Equal(t, len(want) == 0, a.NoCures() != "")
			for _, c := range a.Cures[1:] {
				assert.NotEmpty(t, c.Cost, c.Variant)
				if c.Flag+c.Link == "" {
					assert.Contains(t, c.Cost, "delete nothing", c.Variant)
				}
			}
		})
	}
}

func TestPredictedCuresAreWhatRealKuduDid(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	for name, variant := range map[string]string{
		"one-replica": remedy.MoreReplicas, "late-replacement": remedy.EarlierReplacement,
		"no-spare": remedy.SpareServer, "three-die": remedy.MoreReplicas,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			_, a := assessKudu(t, "kudu-cures/"+name)
			measured := 0
			for _, n := range kuduLogs(t, "kudu-cures/"+name+"-cured", "*").Report.Incidents {
				if loss, found := (recorded.Recording{Losses: n.Losses}).Loss(chronicle.Unavailable); found {
					measured += loss.Count
				}
			}
			predicted := cureOf(t, a, variant).Tablets
			assert.Equal(t, []int{measured, measured}, []int{predicted.Fewest, predicted.Most})
			assert.NotEqual(t, measured, a.Cures[0].Tablets.Most)
		})
	}
}

func TestARehearsalOfTabletsWithoutItsFaultsOrWithOthersDoesNotFit(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	logs := kuduLogs(t, "kudu-cures/late-replacement", "*")
	for name, spoil := range map[string]func(*recorded.Incident){
		"healthy": func(in *recorded.Incident) {
			for i := range in.Causes {
				in.Causes[i].Verb = "heartbeat"
			}
		},
		"another server": func(in *recorded.Incident) { in.Causes[0].Nodes = []string{"ts-3"} },
		"back sooner":    func(in *recorded.Incident) { in.Causes[2].At = in.Causes[1].At + 2e6 },
	} {
		in := ofLogs(t, logs, recorded.Options{})
		spoil(in)
		a, err := Assess(in, 2, nil)
		require.NoError(t, err, name)
		assert.False(t, a.Fit.Good(), "%s: %v", name, a.Fit.Observations())
		assert.Empty(t, a.Cures, name)
	}
}

func TestTheFitHasTheFiguresOfTheAccount(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	for _, name := range []string{"kudu-cures/no-spare", "kudu-operations/followers-down"} {
		logs, a := assessKudu(t, name)
		compared := 0
		for _, o := range a.Fit.Observations() {
			if o.Decisive {
				compared++
				assert.Contains(t, logs.Report.Incidents[0].Harm, o.Recorded)
			}
		}
		assert.Positive(t, compared, name)
	}
}

func TestASceneOfTabletsHidesNamesAndRunsAsItSays(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	in := ofLogs(t, kuduLogs(t, "kudu-cures/stop-while-one-hangs", "*"), recorded.Options{})
	sent, err := json.Marshal(in) // The page's workers pass an incident as JSON.
	require.NoError(t, err)
	var received recorded.Incident
	require.NoError(t, json.Unmarshal(sent, &received))

	r, scene := rehearse(t, &received, 2)
	assert.Subset(t, r.Variants, []string{remedy.AsRecorded, remedy.ReadIndex, remedy.ClockLease, remedy.MoreReplicas,
		remedy.WaitForKsck})
	assert.NotRegexp(t, `cache|ledger|\bt[1-4]\b|127\.0`, r.Text)
	assert.Contains(t, r.Text, "falls silent. Why is unknown")
	for _, variant := range []string{remedy.AsRecorded, remedy.MoreReplicas, remedy.WaitForKsck} {
		run, err := scene.Run(scenes.Options{Variant: variant})
		require.NoError(t, err)
		assert.False(t, slices.ContainsFunc(run.Expectations, func(e scenes.Expectation) bool { return !e.OK }), variant)
	}
	named, _ := rehearse(t, received.Named(), 2)
	assert.Contains(t, named.Text, "create-table ledger replicas=1 hash=2 on=t")
	assert.Contains(t, named.Text, "t4 new1")
}

func TestASandboxHasTheRecordedClusterBeforeItsFirstFault(t *testing.T) {
	t.Parallel()
	for name, tablets := range map[string]int{"kudu-cures/three-die": 20, "kudu-operations/followers-down": 6} {
		in := ofLogs(t, kuduLogs(t, name, "*"), recorded.Options{}).Named()
		scene, err := scenes.Parse("sandbox.scene", []byte(scenefile.Sandbox(in)))
		require.NoError(t, err)
		require.True(t, scene.Sandbox)
		run, err := scene.Run(scenes.Options{})
		require.NoError(t, err)

		var want, got []string
		for _, table := range in.Placement.Tables {
			for _, tablet := range table.Tablets {
				var servers []string
				for _, i := range slices.Sorted(slices.Values(tablet.Servers)) {
					servers = append(servers, in.Placement.Servers[i].Name)
				}
				want = append(want, strings.Join(servers, " "))
			}
		}
		for _, tablet := range new(query.TabletReader).Read(run.Trace).All {
			status := tablet.Statuses[len(tablet.Statuses)-1]
			assert.Equal(t, query.Healthy, status.Health)
			var servers []string
			for _, replica := range status.Replicas {
				servers = append(servers, run.Trace.Node(replica.Server).Name)
			}
			got = append(got, strings.Join(servers, " "))
		}
		assert.Len(t, got, tablets)
		assert.ElementsMatch(t, want, got)
	}
}

func TestPartialLogsOfTabletServersAreRefusedPlainly(t *testing.T) {
	t.Parallel()
	logs := kuduLogs(t, "kudu-cures/no-spare", "t?")
	_, err := recorded.OfLogs(logs, -1, recorded.Options{})
	require.Error(t, err)
	ticket := Ticket(&logs.Report, 0, nil, err)
	assert.Contains(t, ticket, "tablets were unavailable")
	assert.Contains(t, ticket, "This incident cannot be rehearsed, because these logs show no master")

	_, err = recorded.OfLogs(kuduLogs(t, "kudu-1.18/one-replica-rotated", "*"), -1, recorded.Options{})
	assert.ErrorContains(t, err, "the logs show only some of the tablets")
}

func BenchmarkCuresOfTablets(b *testing.B) {
	in, err := recorded.OfLogs(kuduLogs(b, "kudu-cures/three-die", "*"), -1, recorded.Options{})
	require.NoError(b, err)
	for b.Loop() {
		_, err := Assess(in, sample.Affordable(in), nil)
		require.NoError(b, err)
	}
}

func fileAt(t testing.TB, path string) source.File {
	t.Helper()
	content, err := os.ReadFile(path)
	require.NoError(t, err)
	return source.File{Name: path, Size: int64(len(content)), ReaderAt: bytes.NewReader(content)}
}
