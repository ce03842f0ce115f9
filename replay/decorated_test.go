package replay_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"tabletop/engine/check"
	"tabletop/internal/testkit/testsize"
	"tabletop/replay/report"
)

func eachLine(log []byte, change func(number int, line string) string) (out []byte) {
	number := 0
	for line := range bytes.Lines(log) {
		number++
		out = append(append(out, change(number, strings.TrimSuffix(string(line), "\n"))...), '\n')
	}
	return out
}

// inPieces splits each line into several JSON records, as a log collector does with long lines.
func inPieces(log []byte, record func(piece string, last bool) map[string]string) []byte {
	return eachLine(log, func(_ int, line string) string {
		var records []string
		for runes, size := []rune(line), 150; ; runes = runes[size:] {
			b, _ := json.Marshal(record(string(runes[:min(size, len(runes))]), len(runes) <= size))
			records = append(records, string(b))
			if len(runes) <= size {
				return strings.Join(records, "\n")
			}
		}
	})
}

// decoration is a change that tools make to a log on its way to the user. The function decorations lists them in the
// order in which they can be combined.
type decoration struct {
	name  string
	apply func([]byte) []byte
}

func decorations() []decoration {
	lines := func(change func(int, string) string) func([]byte) []byte {
		return func(log []byte) []byte { return eachLine(log, change) }
	}
	word := regexp.MustCompile(`leader|term|DOWN`)
	return []decoration{
		{"prefix", lines(func(_ int, l string) string {
			return "[build] " + strings.Repeat("com.example.", 20) + "Runner STDERR: " + l
		})},
		{"colour", lines(func(_ int, l string) string {
			return "\x1b[32m" + word.ReplaceAllString(l, "\x1b[01;31m\x1b[K$0\x1b[m\x1b[K") + "\x1b[0m"
		})},
		{"blanks", lines(func(_ int, l string) string { return l + "  " })},
		{"other lines first", func(log []byte) []byte {
			return append(bytes.Repeat([]byte("another program says hello\n"), 5000), log...)
		}},
		{"collector: journal", func(log []byte) []byte {
			return inPieces(log, func(piece string, last bool) map[string]string {
				r := map[string]string{
					"MESSAGE": piece, "_HOSTNAME": "h", "SYSLOG_IDENTIFIER": "server", "__REALTIME_TIMESTAMP": "1700000000000000",
				}
				if !last {
					r["_LINE_BREAK"] = "line-max"
				}
				return r
			})
		}},
		{"collector: Fluent Bit", func(log []byte) []byte {
			return inPieces(log, func(piece string, last bool) map[string]string {
				return map[string]string{"log": piece, "stream": "stderr", "logtag": map[bool]string{true: "F", false: "P"}[last]}
			})
		}},
		{"grep -n", lines(func(n int, l string) string { return fmt.Sprintf("%d:%s", n, l) })},
		{"CRLF", lines(func(_ int, l string) string { return l + "\r" })},
		{"NULs", func(log []byte) []byte { return append(make([]byte, 20_000), log...) }},
		{"gzip", gzipped},
	}
}

func TestDecorationsDoNotMatter(t *testing.T) {
	testsize.NeedsRelease(t)
	t.Parallel()
	all := recordings(t)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		want := essence(t, read(t, all[name], options()))
		for seed := range seeds(4) {
			random, applied := rand.New(rand.NewPCG(seed, uint64(len(name)))), ""
			logs := slices.Clone(all[name])
			for _, d := range decorations() {
				isSecondCollector := strings.HasPrefix(d.name, "collector") && strings.Contains(applied, "collector")
				if random.IntN(5) >= 2 || isSecondCollector {
					continue
				}
				applied += d.name + ", "
				for i := range logs {
					if isLog(logs[i].name) {
						logs[i].data = d.apply(logs[i].data)
					}
				}
			}
			t.Run(name+" "+applied, func(t *testing.T) { require.Equal(t, want, essence(t, read(t, logs, options()))) })
		}
	}
}

// excerpt keeps a random window of each log, or the records that a random grep finds.
func excerpt(logs []captured, random *rand.Rand) (kept []captured, how string) {
	words := []string{"leader", "term", "vote", "elect", "warn", "^[WE]", "raft", "peer", "became", "fail", "down|up", "pause", "start"}
	pattern := regexp.MustCompile("(?i)" + words[random.IntN(len(words))] + "|" + words[random.IntN(len(words))])
	grep := random.IntN(2) == 0
	for _, c := range logs {
		lines := slices.Collect(bytes.Lines(c.data))
		switch {
		case !isLog(c.name):
		case grep:
			lines, how = slices.DeleteFunc(lines, func(l []byte) bool { return !pattern.Match(l) }), "grep "+pattern.String()
		default:
			a, b := random.IntN(len(lines)+1), random.IntN(len(lines)+1)
			lines, how = lines[min(a, b):max(a, b)], "windows"
		}
		kept = append(kept, captured{c.name, bytes.Join(lines, nil)})
	}
	return kept, how
}

// The report on the whole recording serves as the reference here. Other tests compare it with the ground truth.
func TestAnExcerptInventsNothing(t *testing.T) {
	testsize.NeedsRelease(t)
	t.Parallel()
	violations := []string{
		check.DoubleVote, check.TermRegression, check.ElectionSafety, check.StaleRead, check.NotFoundAfterCreate, check.Contradiction,
	}
	for _, path := range []string{
		"kudu/run1-3266", "kudu/run2-ddl", "kudu/run4-migrate", "etcd/run1", "etcd/run3-debug", "cassandra/run1-lwt",
	} {
		logs := recordedInput(t, "captures/"+path).logs()
		whole := read(t, logs, options()).Report
		for seed := range testsize.Seeds[uint64](4) {
			part, how := excerpt(logs, rand.New(rand.NewPCG(seed, 1)))
			m, _ := readPart(t, part)
			for _, f := range m.Report.Findings {
				if slices.Contains(violations, f.Kind) && len(texts(whole, f.Kind)) == 0 {
					t.Errorf("%s, seed %d, %s: %s: %s", path, seed, how, f.Kind, f.Text)
				}
			}
			for _, p := range m.Report.Pauses {
				isSame := func(q report.Pause) bool { return samePause(m.Report, whole, p, q) }
				if !p.Doubtful && !slices.ContainsFunc(whole.Pauses, isSame) {
					t.Errorf("%s, seed %d, %s: a pause of %s from %s to %s, by %s", path, seed, how, p.Node, p.From, *p.To, p.Evidence)
				}
			}
		}
	}
}

// samePause reports whether two pauses overlap and belong to the same node. Nodes are matched by their files,
// because an excerpt may lack the lines with their IDs.
func samePause(part, whole report.Report, p, q report.Pause) bool {
	return p.From <= *q.To && q.From <= *p.To && slices.ContainsFunc(whole.Files, func(w report.File) bool {
		isSameLog := func(f report.File) bool { return f.Path == w.Path && slices.Contains(f.Nodes, p.Node) }
		return slices.Contains(w.Nodes, q.Node) && slices.ContainsFunc(part.Files, isSameLog)
	})
}

// Clocks that each drift by less than 500 ppm never look as if one had been set.
func TestDriftIsNoStep(t *testing.T) {
	testsize.NeedsRelease(t)
	t.Parallel()
	for _, path := range []string{
		"kudu/run1-3266", "kudu/run2-ddl", "kudu/run3-verbose", "kudu/run4-migrate",
		"etcd/run1", "etcd/run3-debug", "cassandra/run1-lwt", "cassandra/run2-trace",
	} {
		logs := slices.DeleteFunc(recordedInput(t, "captures/"+path).logs(), func(c captured) bool { return !isLog(c.name) })
		stamp, layout := stampPattern(strings.HasPrefix(path, "etcd"))
		if strings.HasPrefix(path, "cassandra") {
			stamp, layout = regexp.MustCompile(`^[A-Z]+ +\[.*?\] (\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3})`), "2006-01-02 15:04:05,000"
		}
		clean := read(t, logs, options())
		origin := time.UnixMicro(clean.Origin).UTC()
		for seed := range seeds(3) {
			random, clocks, wrong := rand.New(rand.NewPCG(seed, 2)), map[string]plant{}, slices.Clone(logs)
			for i, c := range wrong {
				node, _, _ := strings.Cut(strings.ReplaceAll(c.name, ".", "/"), "/")
				if _, ok := clocks[node]; !ok {
					clocks[node] = plant{time.Duration(random.IntN(4000)-2000) * time.Millisecond, float64(random.IntN(999) - 499)}
				}
				shifted := func(at time.Time) time.Time { return clocks[node].shifted(at, origin) }
				wrong[i].data = restamped(t, c.data, stamp, layout, shifted)
			}
			r := read(t, wrong, options()).Report
			if steps := append(texts(r, check.ClockStep), texts(r, check.ClockUnrepairable)...); len(steps) > 0 {
				t.Errorf("%s, seed %d, %v: %s", path, seed, clocks, steps)
			}
		}
	}
}

func TestLogsWithoutAYearGiveTheSameReportAsWithOne(t *testing.T) {
	for _, swept := range []sweptInput{
		{"formats/dgraph", caseInput},
		{"captures/kudu-raft-election-itest/stderr.txt", recordedInput},
		{"seeds/kudu-3266.txt", recordedInput},
	} {
		t.Run(swept.name, func(t *testing.T) {
			logs, dated := swept.input(t).files, options()
			dated.Year = 2016
			want, got := read(t, logs, dated), read(t, logs, options())
			require.NotEmpty(t, want.Report.Nodes)
			require.Equal(t, essence(t, want), strings.ReplaceAll(essence(t, got), `"0000-`, `"2016-`))
		})
	}
}

func TestAQuotationIsOfItsOwnRecordBehindAPrefix(t *testing.T) {
	const log = `ERROR [Compaction:1] 2026-03-04 10:00:01,250 Daemon.java:7 - Exception in thread
java.lang.IllegalStateException: no such segment
INFO  [main] 2026-03-04 10:00:02,000 StorageService.java:9 - Another record
`
	for _, prefix := range []string{"", "n1 | ", "Mar 04 19:00:03 n1 cassandra[81]: ", strings.Repeat("[runner] ", 12)} {
		r := read(t, []captured{{"n1.log", prefixed([]byte(log), prefix)}}, options()).Report
		require.NotEmpty(t, r.Observations, prefix)
		require.Equal(t, "10:00:01,250", r.Observations[0].Stamp, prefix)
		require.Equal(t, "Exception in thread … java.lang.IllegalStateException: no such segment", r.Observations[0].Quote, prefix)
	}
}
