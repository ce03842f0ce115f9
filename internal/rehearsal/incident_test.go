package rehearsal

import (
	"bytes"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/internal/rehearsal/cure"
	"tabletop/internal/rehearsal/recorded"
	"tabletop/internal/rehearsal/scenefile"
	"tabletop/internal/testkit/capturetest"
	"tabletop/internal/testkit/testsize"
	"tabletop/replay"
	"tabletop/replay/formats"
	"tabletop/replay/source"
	"tabletop/scenes"
	"tabletop/scenes/drill"
)

var rewrite = flag.Bool("rewrite", false, "write the golden scene")

// logsBelow imports the logs in a folder. The arguments replace are pairs of old and new strings, which are substituted
// in every file.
func logsBelow(t *testing.T, dir string, replace ...string) *replay.Import {
	t.Helper()
	var files []source.File
	require.NoError(t, filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := os.ReadFile(path)
		text = []byte(strings.NewReplacer(replace...).Replace(string(text)))
		files = append(files, source.File{Name: path, Size: int64(len(text)), ReaderAt: bytes.NewReader(text)})
		return err
	}))
	logs, err := replay.Read(files, formats.All())
	require.NoError(t, err)
	return logs
}

func rehearse(t *testing.T, in *recorded.Incident, seeds int) (Rehearsal, *scenes.Scene) {
	t.Helper()
	r, err := Rehearse(in, seeds, nil)
	require.NoError(t, err)
	scene, err := scenes.Parse("incident.scene", []byte(r.Text))
	require.NoError(t, err, r.Text)
	return r, scene
}

func ofLogs(t *testing.T, logs *replay.Import, o recorded.Options) *recorded.Incident {
	t.Helper()
	in, err := recorded.OfLogs(logs, -1, o)
	require.NoError(t, err)
	return in
}

func anomalies(t *testing.T, scene *scenes.Scene, variant string, seeds int) (n int) {
	for seed := range uint64(seeds) {
		s, err := scene.Measure(scenes.Options{Variant: variant, Seed: seed + 1})
		require.NoError(t, err)
		if s.Outcome == check.Anomaly {
			n++
		}
	}
	return n
}

const staleLeader = "../../scenes/recorded/kudu-3266-recorded"

func TestTheSceneOfARecording(t *testing.T) {
	const golden = "testdata/kudu-3266.scene"
	r, scene := rehearse(t, ofLogs(t, logsBelow(t, staleLeader), recorded.Options{}), 50)
	if *rewrite {
		require.NoError(t, os.WriteFile(golden, []byte(r.Text), 0o644))
	}
	want, err := os.ReadFile(golden)
	require.NoError(t, err)
	assert.Equal(t, string(want), r.Text, "go test ./internal/rehearsal -rewrite")
	for _, v := range scene.Variants {
		run, err := scene.Run(scenes.Options{Variant: v.ID})
		require.NoError(t, err)
		assert.True(t, run.AsDocumented, v.ID)
	}
}

func TestStaleAnswersOfKudu(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	n := testsize.ForRelease(100, cure.MostRuns)
	r, scene := rehearse(t, ofLogs(t, logsBelow(t, capturetest.Path(t, "captures/kudu/run1-3266")), recorded.Options{}), n)
	assert.Positive(t, r.Fit.Shown)
	assert.Equal(t, r.Fit.Shown, anomalies(t, scene, "default", n))
	assert.Zero(t, anomalies(t, scene, "read-index", n))
}

func TestLeaderChangesOfEtcd(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	logs := logsBelow(t, capturetest.Path(t, "captures/etcd/run1"))
	in := ofLogs(t, logs, recorded.Options{})
	r, scene := rehearse(t, in, 30)
	assert.Greater(t, r.Fit.AsMany, 15)
	run, err := scene.Run(scenes.Options{})
	require.NoError(t, err)
	isNoElection := func(e trace.Event) bool { return e.Kind != trace.Elected }
	assert.Equal(t, len(logs.Report.Leaders), len(slices.DeleteFunc(slices.Clone(run.Trace.Events), isNoElection)))
	assert.Equal(t, "etcd", scene.System)

	// This window begins during the pause of m2, and ends during the pause of m3.
	part := ofLogs(t, logs, recorded.Options{Since: new(trace.Time(20e6)), Until: new(trace.Time(27e6))})
	assert.Equal(t, []string{"pause B", "resume B", "pause C"}, faultsOf(part))
}

func faultsOf(in *recorded.Incident) (all []string) {
	for _, c := range in.Causes {
		if c.Client == "" {
			all = append(all, strings.TrimSpace(c.Verb+" "+strings.Join(c.Nodes, " ")))
		}
	}
	return all
}

func TestATraceOfLogsHasTheCausesOfItsReport(t *testing.T) {
	logs := logsBelow(t, "../../scenes/recorded/etcd-rejoin-recorded")
	want, err := recorded.OfLogs(logs, -1, recorded.Options{})
	require.NoError(t, err)
	got, err := recorded.Find(logs.Trace, logs.Findings, recorded.Options{})
	require.NoError(t, err)
	assert.Equal(t, []string{"split B", "heal"}, faultsOf(got))
	assert.Equal(t, want.Causes, got.Causes)

	logs = logsBelow(t, capturetest.CaseLogs(t, "election/campaign-without-a-pre-vote"))
	_, err = recorded.Find(logs.Trace, logs.Findings, recorded.Options{})
	assert.ErrorIs(t, err, recorded.ErrUnknown, "one campaign shows no cut")
}

// faultsIn lists what a run did to processes and links. It names each node by its kind and its position among the nodes
// of that kind, so that runs with different names can be compared.
func faultsIn(t *trace.Trace) (all []string) {
	names, count, crashed := []string{}, map[trace.NodeKind]int{}, map[trace.NodeID]bool{}
	for _, n := range t.Nodes() {
		if n.Kind != trace.Client {
			count[n.Kind]++
		}
		names = append(names, fmt.Sprint(n.Kind, count[n.Kind]))
	}
	for _, e := range t.Events {
		isRestart := e.Kind == trace.Start && crashed[e.Node]
		if e.Kind == trace.Command {
			words := strings.Fields(t.Text(e.Text))
			for i, word := range words {
				if n := t.Lookup(word); n != 0 {
					words[i] = names[n-1]
				}
			}
			if !slices.Contains([]string{"collect-log", "copy-catalog", "rewrite-config", "master-addresses"}, words[0]) {
				all = append(all, strings.Join(words, " "))
			}
		} else if e.Kind == trace.Pause || e.Kind == trace.Resume || e.Kind == trace.Crash || isRestart {
			all, crashed[e.Node] = append(all, e.Kind.String()+" "+names[e.Node-1]), true
		}
	}
	return all
}

func TestRoundTrip(t *testing.T) {
	testsize.NeedsRelease(t)
	t.Parallel()
	for _, scene := range scenes.Catalogue() {
		if scene.Kind == scenes.Recorded || scene.System != "kudu" || scene.Sandbox {
			continue
		}
		for seed := range uint64(testsize.ForRelease(1, 3)) {
			options := scenes.Options{Seed: seed * 7}
			if scene.IsDrill() {
				options.Variant = drill.Revealed // A drill's default variant hides its faults.
			}
			run, err := scene.Run(options)
			require.NoError(t, err)
			in, err := recorded.Find(run.Trace, run.Findings, recorded.Options{})
			if len(faultsIn(run.Trace)) == 0 { // Not every drill or lesson has a pause, a crash or a cut.
				require.ErrorIs(t, err, recorded.ErrNothing)
				continue
			}
			require.NoError(t, err, scene.ID)
			_, again := rehearse(t, in, 30)
			repeated, err := again.Run(scenes.Options{})
			require.NoError(t, err)
			assert.Equal(t, faultsIn(run.Trace), faultsIn(repeated.Trace), "%s, seed %d", scene.ID, run.Seed)
		}
	}
}

func TestNoNameOfTheLogsIsInTheFile(t *testing.T) {
	logs := logsBelow(t, staleLeader, "table-3", "payroll\\n--_script_--", "127.0.0.1", "10.77.66.1", `"m1"`,
		`"secret-host\npause B"`, "c1", "alice")
	in := ofLogs(t, logs, recorded.Options{})
	require.Contains(t, in.WhoIsWho(), "secret-host")
	r, _ := rehearse(t, in, 5)
	planted := []string{"payroll", "10.77", "secret", "alice", "2026", "recorded/"}
	for _, n := range logs.Report.Nodes {
		planted = append(planted, n.ID)
	}
	for _, word := range planted {
		assert.NotContains(t, r.Text, word)
	}
}

// written builds a trace of masters with the given names. The first master is elected, and then the commands in events
// follow, one a second.
func written(names []string, events ...string) *trace.Trace {
	b := trace.NewBuilder(trace.Header{System: "kudu"})
	for _, name := range names {
		b.AddNode(trace.Node{ID: name, Name: name, Kind: trace.Master})
	}
	group := b.Group(trace.SysCatalog)
	b.Emit(trace.Event{Kind: trace.Elected, Node: 1, Group: group, Term: 1, Cause: trace.NoEvent})
	b.SetField(1, group, trace.FieldRole, uint64(trace.Leader))
	for i, text := range events {
		b.EmitText(trace.Event{At: trace.Time(i+3) * 1e6, Kind: trace.Command, Cause: trace.NoEvent}, text)
	}
	return b.Trace()
}

func TestWhatCannotBeRehearsed(t *testing.T) {
	_, err := recorded.Find(written(strings.Fields("a b c d e f g h i j"), "split a"), nil, recorded.Options{})
	assert.EqualError(t, err, "the cluster has too many nodes to rehearse: 10 members, and the engine takes 9")
	_, err = recorded.Find(written([]string{"a", "b", "c"}), nil, recorded.Options{})
	assert.ErrorIs(t, err, recorded.ErrNothing)
	_, err = recorded.Find(written([]string{"a", "b", "c"}, slices.Repeat([]string{"split a", "heal"}, 101)...), nil, recorded.Options{})
	assert.ErrorContains(t, err, "too long to rehearse")
	_, err = recorded.OfLogs(logsBelow(t, "../../scenes/recorded/cassandra-17461-v1"), -1, recorded.Options{})
	assert.ErrorIs(t, err, recorded.ErrSystem)
}

func TestAFitOfZeroAllowsNoConclusion(t *testing.T) {
	testsize.NeedsFull(t)
	in, err := recorded.Find(written([]string{"a", "b", "c"}, "partition b c", "heal"),
		[]check.Finding{{Kind: check.DualLeader, From: 3e6, To: 4e6}}, recorded.Options{})
	require.NoError(t, err)
	r, _ := rehearse(t, in, 20)
	assert.Contains(t, r.Text, "shows that in 0 of 20 seeds")
	assert.Contains(t, r.Text, "draw no conclusion")
}

// Whatever text a trace contains, none of it reaches the script, and the scene still parses.
func FuzzTextStaysOutOfTheScript(f *testing.F) {
	f.Add("b", "delay a b 20ms")
	f.Add("b\ncrash A", "drop a c 5%\ncrash")
	f.Add("--", "filter a -- x")
	f.Fuzz(func(t *testing.T, name, command string) {
		in, err := recorded.Find(written([]string{"a", name + "zz", "c"}, "split a", command), nil, recorded.Options{})
		require.NoError(t, err)
		text := scenefile.Write(in, scenefile.Choice{ByRole: true, Machine: "idle"})
		assert.NotContains(t, text, "zz")
		_, err = scenes.Parse("incident.scene", []byte(text))
		require.NoError(t, err)
	})
}

func TestASceneOfAnEarlierReleaseRuns(t *testing.T) {
	text, err := os.ReadFile("testdata/released.scene")
	require.NoError(t, err)
	scene, err := scenes.Parse("released.scene", text)
	require.NoError(t, err)
	run, err := scene.Run(scenes.Options{})
	require.NoError(t, err)
	assert.True(t, run.AsDocumented)
}
