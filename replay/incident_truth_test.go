package replay_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/capturetest"
	"tabletop/replay/report"
	"tabletop/replay/source"
)

// injected is a fault of a recording's ground truth. Nodes are named as their logs are.
type injected struct {
	kind     report.CauseKind
	nodes    []string
	from, to time.Time
}

// faultRun is a real cluster's logs and client history, with what was done to it.
type faultRun struct {
	name    string
	logs    []captured
	clients captured
	faults  []injected
}

// faultRecordings returns those of the repository, the shared ones, and those in the folder that TABLETOP_RECORDINGS names.
func faultRecordings(t *testing.T) (all []faultRun) {
	t.Helper()
	folders := []string{"testdata/incidents"}
	if shared, ok := capturetest.Find(t, "captures/etcd-faults"); ok {
		folders = append(folders, shared)
	}
	if own := os.Getenv("TABLETOP_RECORDINGS"); own != "" {
		folders = []string{own}
	}
	for _, folder := range folders {
		truths, err := filepath.Glob(filepath.Join(folder, "*", "truth.ndjson"))
		require.NoError(t, err)
		for _, truth := range truths {
			r := faultRun{name: filepath.Base(filepath.Dir(truth))}
			var done []byte
			for _, c := range capturedBelow(t, filepath.Dir(truth)) {
				switch c = decompressed(t, c); {
				case c.name == "truth.ndjson":
					done = c.data
				case c.name == "clients.ndjson":
					r.clients = c
				case strings.HasSuffix(c.name, ".log"):
					r.logs = append(r.logs, c)
				}
			}
			r.faults = groundTruth(t, done, len(r.logs))
			all = append(all, r)
		}
	}
	return all
}

func decompressed(t *testing.T, c captured) captured {
	t.Helper()
	name := strings.TrimSuffix(strings.TrimSuffix(c.name, ".xz"), ".gz")
	if name == c.name {
		return c
	}
	entries, skipped := source.Open([]source.File{c.file()}, options().Source)
	require.Empty(t, skipped)
	data, err := io.ReadAll(io.NewSectionReader(&entries[0], 0, 1<<30))
	require.NoError(t, err)
	return captured{name, data}
}

// groundTruth reads what was done. Steps of one kind within half a second are one fault.
func groundTruth(t *testing.T, lines []byte, members int) (all []injected) {
	t.Helper()
	begins := map[string]report.CauseKind{"cut": report.CauseLink, "kill": report.CauseCrash, "stop": report.CauseShutdown, "pause": report.CausePause, "slow-disk": report.CauseSlowDisk}
	ends := map[string][]report.CauseKind{"heal": {report.CauseLink}, "start": {report.CauseCrash, report.CauseShutdown}, "resume": {report.CausePause}, "disk-normal": {report.CauseSlowDisk}}
	for line := range bytes.Lines(lines) {
		var step struct {
			TS             time.Time
			Kind, Node     string
			Nodes, Between []string
			Links          [][]string
		}
		require.NoError(t, json.Unmarshal(line, &step))
		nodes := slices.Concat(step.Nodes, step.Between, strings.Fields(step.Node), slices.Concat(step.Links...))
		if kind, ok := begins[step.Kind]; ok {
			if n := len(all) - 1; n < 0 || all[n].kind != kind || step.TS.Sub(all[n].from) > time.Second/2 {
				all = append(all, injected{kind: kind, from: step.TS})
			}
			all[len(all)-1].nodes = append(all[len(all)-1].nodes, nodes...)
		}
		for i, f := range all {
			if slices.Contains(ends[step.Kind], f.kind) && f.to.IsZero() && (len(nodes) == 0 || slices.Contains(f.nodes, nodes[0])) {
				all[i].to = step.TS
			}
		}
	}
	for i := range all {
		all[i] = withSides(all[i], members)
	}
	return all
}

// withSides makes a partition of cut links that divide the members, whose nodes are so far the ends of each link in turn.
func withSides(f injected, members int) injected {
	ends, links := slices.Compact(slices.Sorted(slices.Values(f.nodes))), len(f.nodes)/2
	lost := func(node string) int {
		return len(slices.DeleteFunc(slices.Clone(f.nodes), func(n string) bool { return n != node }))
	}
	smaller := slices.DeleteFunc(slices.Clone(ends), func(n string) bool { return 2*lost(n) <= members })
	if f.nodes = ends; f.kind == report.CauseLink && len(ends) == members && len(smaller)*(members-len(smaller)) == links {
		f.kind, f.nodes = report.CausePartition, smaller
	}
	return f
}

// faultsOf returns the cause of each incident, or its parts where those are of several kinds.
func faultsOf(r report.Report) (all []report.Cause) {
	for _, n := range r.Incidents {
		if slices.ContainsFunc(n.Cause.Parts, func(k report.Cause) bool { return k.Kind != n.Cause.Kind }) {
			all = append(all, n.Cause.Parts...)
		} else {
			all = append(all, n.Cause)
		}
	}
	return all
}

// causesOf returns the causes of a report, one for each span. names gives the logs' names by id.
func causesOf(t *testing.T, r report.Report, names map[string]string) (all []injected) {
	t.Helper()
	for _, f := range r.Files {
		if name, ok := strings.CutSuffix(f.Path, ".log"); ok && len(f.Nodes) == 1 {
			names[f.Nodes[0]] = name
		}
	}
	for _, k := range faultsOf(r) {
		for _, s := range k.Spans {
			f := injected{kind: k.Kind}
			require.NoError(t, f.from.UnmarshalText([]byte(s.From)))
			require.NoError(t, f.to.UnmarshalText([]byte(s.To)))
			for _, id := range k.Nodes {
				f.nodes = append(f.nodes, names[id])
			}
			slices.Sort(f.nodes)
			all = append(all, f)
		}
	}
	return all
}

// within reports whether a cause is a true fault, or a part of it. A connection comes back when TCP next retries, up to as long after
// the heal as the cut lasted.
func (f injected) within(truth injected) bool {
	return f.kind == truth.kind && f.to.After(truth.from) && f.from.Before(truth.to.Add(truth.to.Sub(truth.from))) &&
		!slices.ContainsFunc(f.nodes, func(n string) bool { return !slices.Contains(truth.nodes, n) })
}

func (f injected) String() string {
	return fmt.Sprint(f.kind, f.nodes, f.from.Format(" 15:04:05.0"), f.to.Format("-15:04:05.0"))
}

func TestRecordedFaultsAreTheIncidents(t *testing.T) {
	t.Parallel()
	for _, c := range faultRecordings(t) {
		for with, logs := range map[string][]captured{"logs": c.logs, "with clients": append(slices.Clone(c.logs), c.clients)} {
			t.Run(c.name+" "+with, func(t *testing.T) {
				r := read(t, logs, options()).Report
				got := causesOf(t, r, map[string]string{})
				require.Len(t, got, len(c.faults), "%v, but done was %v", got, c.faults)
				for i, f := range c.faults {
					assert.True(t, got[i].within(f) && slices.Equal(got[i].nodes, f.nodes), "%v, but done was %v", got[i], f)
					assert.WithinDuration(t, f.from, got[i].from, 2*time.Second, f)
				}
				for _, p := range r.Pauses {
					assert.True(t, slices.ContainsFunc(c.faults, func(f injected) bool { return f.kind == report.CausePause && report.Stamp(f.from.UnixMicro()) < *p.To }), p)
				}
				requireSoundIncidents(t, r)
				if len(c.faults) == 0 {
					require.Len(t, r.Summary, 1)
					assert.Contains(t, r.Summary[0], "No incident")
					assert.Equal(t, with == "with clients", strings.Contains(r.Summary[0], "the cluster was healthy"), "only a history shows that")
				}
			})
		}
	}
}

// The leader is silent for 1.2 s of a sync that goes on for as long again.
func TestASyncThatOutlastsASilenceIsNoPause(t *testing.T) {
	var logs []captured
	for _, c := range capturedBelow(t, "testdata/long-sync") {
		logs = append(logs, decompressed(t, c))
	}
	r := read(t, logs, options()).Report
	assert.Empty(t, r.Pauses)
	require.Len(t, r.Incidents, 2)
	assert.Contains(t, r.Incidents[1].Headline, "the disk of the leader m3 was slow")
}

// requireSoundIncidents checks what holds of the incidents of every report.
func requireSoundIncidents(t *testing.T, r report.Report) {
	t.Helper()
	require.NotNil(t, r.Incidents)
	require.True(t, slices.IsSortedFunc(r.Incidents, func(a, b report.Incident) int { return strings.Compare(a.From, b.From) }))
	order := []report.StepKind{report.StepCause, report.StepCluster, report.StepClients}
	for _, n := range r.Incidents {
		require.LessOrEqual(t, n.From, n.To, n.Headline)
		require.NotEmpty(t, n.Cause.Spans, n.Headline)
		require.Equal(t, report.StepCause, n.Steps[0].Kind, n.Headline)
		require.True(t, slices.IsSortedFunc(n.Steps, func(a, b report.Step) int { return slices.Index(order, a.Kind) - slices.Index(order, b.Kind) }), n.Headline)
		main := r.Incidents[r.MainIncident(n.Cluster)]
		require.LessOrEqual(t, slices.Compare([]int{n.WrongAnswers, n.FailedOperations}, []int{main.WrongAnswers, main.FailedOperations}), 0, n.Headline)
		for _, i := range n.Findings {
			require.Equal(t, n.Cluster, r.Findings[i].Cluster)
		}
	}
}

var clockOfLine = regexp.MustCompile(`[T ](\d\d:\d\d:\d\d(?:\.\d{3})?)`)

// linesBetween keeps the lines of a time. One whose stamp has whole seconds was not written before the line above it.
func linesBetween(c captured, from, to time.Time) captured {
	var kept []byte
	at := ""
	for line := range bytes.Lines(c.data) {
		if m := clockOfLine.FindSubmatch(line); m != nil && !bytes.HasPrefix(line, []byte("built by")) {
			at = max(at, string(m[1]))
		}
		if from.Format("15:04:05.000") <= at && at < to.Format("15:04:05.000") {
			kept = append(kept, line...)
		}
	}
	return captured{c.name, kept}
}

// With less evidence a cause may become unknown or less exact, but never another one.
func TestAPartOfARecordingNeverContradictsItsTruth(t *testing.T) {
	t.Parallel()
	for _, c := range faultRecordings(t) {
		names, whole := map[string]string{}, read(t, c.logs, options())
		causesOf(t, whole.Report, names)
		begin, length := time.UnixMicro(whole.Origin).UTC(), int64(whole.Trace.End())+10_000_000
		for seed := range seeds(15) {
			random, files, how := rand.New(rand.NewPCG(seed, 3)), slices.Clone(c.logs), "all logs"
			if random.IntN(2) == 0 {
				left := random.IntN(len(files))
				how, files = "without "+c.logs[left].name, slices.Delete(files, left, left+1)
			}
			if random.IntN(3) == 0 {
				how, files = how+", with clients", append(files, c.clients)
			}
			if a, b := random.Int64N(length), random.Int64N(length); random.IntN(4) > 0 {
				from, to := begin.Add(time.Duration(min(a, b))*time.Microsecond), begin.Add(time.Duration(max(a, b))*time.Microsecond)
				how += from.Format(", from 15:04:05.000") + to.Format(" to 15:04:05.000")
				for i := range files {
					files[i] = linesBetween(files[i], from, to)
				}
			}
			m, _ := readPart(t, files)
			requireSoundIncidents(t, m.Report)
			for _, f := range causesOf(t, m.Report, names) {
				if f.kind != report.CauseUnknown && !slices.ContainsFunc(c.faults, f.within) {
					t.Errorf("%s, seed %d, %s: %v, but done was %v", c.name, seed, how, f, c.faults)
				}
			}
		}
	}
}
