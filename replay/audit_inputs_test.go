package replay_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/sweeptest"
	"tabletop/engine/trace"
	"tabletop/replay"
	"tabletop/replay/capturetest"
	"tabletop/replay/report"
)

// auditedFolders returns the folders of all test inputs that are logs.
func auditedFolders(t *testing.T) (all []string) {
	patterns := []string{"testdata/*", "testdata/public/*", "testdata/incidents/*", "testdata/kudu-pauses/*",
		"testdata/rules/*", "testdata/views/*", "testdata/next-step/*", "testdata/next-step/etcd/*", "../scenes/recorded/*"}
	for _, below := range []string{"captures/*/*", "cases/*/*", "cases/claims/*/*", "trials/kudu/*", "trials/kudu-operations/*", "trials/kudu-1.18/*"} {
		patterns = append(patterns, "capturetest/_recorded/"+below)
	}
	for _, pattern := range patterns {
		found, err := filepath.Glob(pattern)
		require.NoError(t, err)
		for _, dir := range found {
			logs, _ := filepath.Glob(dir + "/*.log*")
			nested, _ := filepath.Glob(dir + "/*/*.log*")
			if len(logs)+len(nested) > 0 && !slices.ContainsFunc(patterns, func(p string) bool { return strings.HasPrefix(p, dir+"/") }) {
				all = append(all, dir)
			}
		}
	}
	if cases, ok := capturetest.Find(t, "cases/logs"); ok {
		list, err := os.ReadFile("testdata/audited-shared-inputs.txt")
		require.NoError(t, err)
		for _, below := range strings.Fields(string(list)) {
			dir := filepath.Join(cases, "..", "..", below)
			require.DirExists(t, dir)
			all = append(all, dir)
		}
	}
	return all
}

// logsOf returns the files of a folder, unpacked and without what was done to the cluster.
func logsOf(t *testing.T, dir string) (all []captured) {
	for _, c := range capturedBelow(t, dir) {
		if c = decompressed(t, c); c.name != "truth.ndjson" {
			all = append(all, c)
		}
	}
	return all
}

// input is a folder of logs. The sweeps share it, and must not change it.
type input struct {
	read  sync.Once
	files []captured
	// whole imports all files, and ofServers those that are no client history.
	whole, ofServers func() (*replay.Import, error)
}

var inputs sync.Map // by folder

// inputOf reads and imports each folder only once.
func inputOf(t *testing.T, dir string) *input {
	entry, _ := inputs.LoadOrStore(dir, &input{})
	in := entry.(*input)
	in.read.Do(func() {
		o := options()
		o.Stops = true
		importOnce := func(files []captured) func() (*replay.Import, error) {
			return sync.OnceValues(func() (*replay.Import, error) { return replay.Read(sources(files), o) })
		}
		in.files = logsOf(t, dir)
		in.whole = importOnce(in.files)
		in.ofServers = in.whole
		if logs := withoutHistory(in.files); len(logs) < len(in.files) {
			in.ofServers = importOnce(logs)
		}
	})
	return in
}

// historiesAlone lists the audited folders that have no log of a server, by the ends of their paths.
var historiesAlone = []string{"testdata/jepsen", "logs/jepsen-result-block", "logs/partition-not-told/nemesis"}

// hasServers checks the import of an audited folder. None may fail, and only those in historiesAlone may lack servers.
func hasServers(t *testing.T, dir string, m *replay.Import, err error) bool {
	t.Helper()
	require.NoError(t, err, dir)
	isListed := func(end string) bool { return strings.HasSuffix(filepath.ToSlash(dir), end) }
	if slices.ContainsFunc(historiesAlone, isListed) {
		require.Empty(t, m.Report.Nodes, dir)
		return false
	}
	require.NotEmpty(t, m.Report.Nodes, dir)
	return true
}

// readPart imports what is left of logs that were cut, filtered or mixed at random. That may be too little to tell of
// any node, so the caller must also read the whole logs, or count the parts that have nodes.
func readPart(t *testing.T, files []captured) (m *replay.Import, hasNodes bool) {
	t.Helper()
	m, err := replay.Read(sources(files), options())
	if err != nil {
		require.ErrorIs(t, err, replay.ErrNothing)
		return m, false
	}
	require.NotEmpty(t, m.Trace.Nodes())
	return m, true
}

// isVaried reports whether a folder is among those whose logs are also cut, mixed and taken apart.
func isVaried(dir string) bool { return sweeptest.Takes(filepath.Base(dir), 4) }

func withoutHistory(all []captured) []captured {
	return slices.DeleteFunc(slices.Clone(all), func(c captured) bool { return strings.HasSuffix(c.name, ".ndjson") })
}

var warns = regexp.MustCompile(`"level":"(warn|error|fatal|panic)"|^[WEF]\d{4}|^(WARN|ERROR)| [WEC] \| |"@level":"(warn|error)"| \[(WARN|ERROR)\] `)

// parts returns what people may bring of some logs.
func parts(all []captured, whole *replay.Import) map[string][]captured {
	logs := withoutHistory(all)
	parts := map[string][]captured{}
	if len(logs) < len(all) {
		parts["without a history"] = logs
	}
	for _, c := range logs {
		kept := slices.DeleteFunc(slices.Collect(bytes.Lines(c.data)), func(line []byte) bool { return !warns.Match(line) })
		parts["warnings only"] = append(parts["warnings only"], captured{c.name, bytes.Join(kept, nil)})
	}
	for seed := range seeds(2) {
		random, r := rand.New(rand.NewPCG(seed, 50)), whole.Report
		left := r.Nodes[random.IntN(len(r.Nodes))]
		parts["without "+left.Name] = slices.DeleteFunc(slices.Clone(all), func(c captured) bool {
			return slices.ContainsFunc(r.Files, func(f report.File) bool { return f.Path == c.name && slices.Equal(f.Nodes, []string{left.ID}) })
		})
		at := func() time.Time {
			return time.UnixMicro(whole.Origin + random.Int64N(int64(whole.Trace.End())+5_000_000)).UTC()
		}
		ends := []time.Time{at(), at()}
		slices.SortFunc(ends, time.Time.Compare)
		how := fmt.Sprint(ends[0].Format("from 15:04:05.000"), ends[1].Format(" to 15:04:05.000"))
		for _, c := range logs {
			parts[how] = append(parts[how], linesBetween(c, ends[0], ends[1]))
		}
	}
	return parts
}

func TestAuditOfAllInputs(t *testing.T) {
	t.Parallel()
	folders := auditedFolders(t)
	require.Greater(t, len(folders), 60)
	var mu sync.Mutex
	compared := map[string]int{}
	t.Cleanup(func() { // once the folders are done
		const least = 5
		for _, rule := range auditRules {
			assert.GreaterOrEqual(t, compared[rule], least, "comparisons of the rule %q", rule)
		}
	})
	for _, dir := range folders {
		t.Run(dir, func(t *testing.T) {
			t.Parallel()
			in := inputOf(t, dir)
			all := in.files
			whole, err := in.whole()
			if !hasServers(t, dir, whole, err) {
				return
			}
			result := runAudit(whole.Report, whole.Report, all)
			assert.Empty(t, result.problems)
			mu.Lock()
			for rule, n := range result.compared {
				compared[rule] += n
			}
			mu.Unlock()
			if isVaried(dir) {
				for how, files := range parts(all, whole) {
					m, _ := readPart(t, files)
					assert.Empty(t, audited(m.Report, m.Report, files), how)
				}
			}
			var file bytes.Buffer
			require.NoError(t, trace.Write(&file, whole.Trace))
			saved := read(t, []captured{{"t.ndjson", file.Bytes()}}, options()).Report
			assert.Equal(t, whole.Report.Incidents, saved.Incidents, "saved as a trace")
			assert.Equal(t, whole.Report.AtEnd, saved.AtEnd, "saved as a trace")
			saved.Pauses, saved.Downtimes = whole.Report.Pauses, whole.Report.Downtimes // events have no bounds
			assert.Empty(t, audited(saved, whole.Report, all), "saved as a trace")
		})
	}
}

func TestTheAuditCatchesPlantedFaults(t *testing.T) {
	for name, c := range map[string]struct {
		folder, want string
		plant        func(*report.Report)
	}{
		"a pause of a node that wrote": {"cases/field/loss-3.6", "but wrote", func(r *report.Report) {
			r.Incidents[0].Cause.Kind = report.CausePause
		}},
		"an end without a line": {"cases/claims/open-outage/all-die", "where there is no line", func(r *report.Report) {
			s := &r.Incidents[0].Cause.Parts[0].Spans[0]
			s.Open, s.To = false, s.To[:14]+"30:00.000000000Z"
		}},
		"a wrong count": {"cases/field/defrag-3.5", "the lines have 3 to 3", func(r *report.Report) {
			for i, f := range r.Findings {
				r.Findings[i].Text = strings.Replace(f.Text, "3 slow requests", "4 slow requests", 1)
			}
		}},
		"two numbers for one fact": {"cases/hashicorp/kill-consul", "is elsewhere", func(r *report.Report) {
			r.Incidents[0].Headline = strings.Replace(r.Incidents[0].Headline, "at least 16 s", "at least 17 s", 1)
		}},
		"a time an hour late": {"cases/field/kill-two-3.5", "is outside of its incident", func(r *report.Report) {
			r.Incidents[0].Headline = strings.Replace(r.Incidents[0].Headline, "At 16:", "At 17:", 1)
		}},
		"a length times ten": {"cases/hashicorp/kill-consul", "is longer than its incident", func(r *report.Report) {
			r.Incidents[0].Headline = strings.Replace(r.Incidents[0].Headline, "13 s", "130 s", 1)
		}},
		"an inference that is not marked": {"cases/hashicorp/kill-consul", "not marked", func(r *report.Report) {
			r.Incidents[0].Headline = strings.ReplaceAll(r.Incidents[0].Headline, " (inferred)", "")
		}},
		"a leader that is dead": {"cases/hashicorp/kill-consul", "but was down", func(r *report.Report) {
			r.Leaders[0].HeardUntil = new("2026-12-26T16:57:31.702105000Z")
		}},
		"a quote of another line": {"cases/field/defrag-3.5", "is not in", func(r *report.Report) {
			r.Incidents[0].Steps[0].Quote.Line++
		}},
		"a shutdown as a crash": {"cases/field/rolling-3.6", "said that it stops", func(r *report.Report) {
			r.Incidents[0].Cause.Kind, r.Incidents[0].Cause.Evidence = report.CauseCrash, report.Inferred
		}},
	} {
		t.Run(name, func(t *testing.T) {
			files := logsOf(t, capturetest.Path(t, c.folder))
			r := read(t, files, options()).Report
			require.Empty(t, audited(r, r, files))
			c.plant(&r)
			assert.Contains(t, strings.Join(audited(r, r, files), "\n"), c.want)
		})
	}
}
