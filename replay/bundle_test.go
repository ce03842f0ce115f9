package replay_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay"
	"tabletop/replay/capturetest"
	"tabletop/replay/report"
)

func TestOnlyTheServersOfASupportBundleAreNodes(t *testing.T) {
	const (
		proxy = `{"level":"info","ts":"2026-12-26T16:28:00.000000Z","caller":"etcdmain/main.go:40","msg":"Running: "}` + "\n" +
			`{"level":"warn","ts":"2026-12-26T16:28:01.000000Z","caller":"a/b.go:1","msg":"dial failed","error":"x509: unknown authority"}` + "\n"
		client = `{"level":"warn","ts":"2026-12-26T16:28:50.000000Z","caller":"v3/retry_interceptor.go:62","msg":"retrying of unary invoker failed"}` + "\n"
	)
	members := withoutHistory(logsOf(t, capturetest.Path(t, "cases/field/kill-two-3.5")))
	bundles, whole := map[string][]captured{}, "{\n    \"kind\": \"NodeList\",\n    \"items\": []\n}\n"
	pod := func(name string, containers ...[2]string) {
		dump := ""
		for _, c := range containers {
			bundles["must-gather"] = append(bundles["must-gather"], captured{fmt.Sprintf("namespaces/n/pods/%s/%s/%[2]s/logs/current.log", name, c[0]), []byte(c[1])})
			dump += fmt.Sprintf("==== START logs for container %s of pod n/%s ====\n%s==== END logs for container %[1]s of pod n/%[2]s ====\n", c[0], name, c[1])
		}
		bundles["a dump in folders"], whole = append(bundles["a dump in folders"], captured{"n/" + name + "/logs.txt", []byte(dump)}), whole+dump
	}
	for i, m := range members {
		pod(fmt.Sprint("etcd-", i), [2]string{"etcd", string(m.data)}, [2]string{"metrics", proxy})
	}
	pod("apiserver", [2]string{"apiserver", client})
	bundles["a dump in one file"] = []captured{{"dump.txt", []byte(whole)}}

	want := read(t, members, options()).Report
	for name, files := range bundles {
		r := read(t, files, options()).Report
		assert.Len(t, r.Nodes, 3, name)
		require.Len(t, r.Incidents, 1, name)
		assert.Equal(t, want.Incidents[0].Headline, r.Incidents[0].Headline, name)
		assert.Equal(t, 4, strings.Count(gist(r), "a sidecar or of another pod"), name)
	}
	requireCitesLinesOf(t, whole, read(t, bundles["a dump in one file"], options()), members, want)
	loose := read(t, append(members, captured{"elsewhere/fourth.log", []byte(proxy)}), options()).Report
	assert.NotContains(t, gist(loose), "sidecar", "who gives a log by itself means it")
}

// requireCitesLinesOf checks that an import of a dump cites the same lines as that of the logs in it, by their numbers in the dump.
func requireCitesLinesOf(t *testing.T, dump string, made *replay.Import, logs []captured, want report.Report) {
	t.Helper()
	inDump, inLogs := strings.Split(dump, "\n"), map[string][]string{}
	for _, l := range logs {
		inLogs[l.name] = strings.Split(string(l.data), "\n")
	}
	require.Len(t, made.Report.Findings, len(want.Findings))
	for i, f := range want.Findings {
		require.NotEmpty(t, f.Refs)
		for k, ref := range f.Refs {
			assert.Equal(t, inLogs[ref.File][ref.Line-1], inDump[made.Report.Findings[i].Refs[k].Line-1])
		}
	}
	shown := made.Lines(replay.Around{Before: 50, After: 50})
	require.NotEmpty(t, shown)
	for _, l := range shown {
		assert.Equal(t, l.Text, inDump[l.Number-1])
	}
}

func TestWarningsAreCountedByNodeAndHourWhereLogsSpanDays(t *testing.T) {
	const minute = 60_000_000
	hours := func(n int64) []report.HourCount {
		var log strings.Builder
		log.WriteString(zap(0, member(0)+" became leader at term 2"))
		for at := int64(minute); at < n*60*minute; at += 10 * minute {
			log.WriteString(zapAt("warn", at, "something is odd"))
			if at/(60*minute) == 2 {
				log.WriteString(zapAt("warn", at+1, "something is odd"))
			}
		}
		return read(t, []captured{{"m.log", []byte(log.String())}}, options()).Report.WarningsByHour
	}
	assert.Empty(t, hours(20))
	all := hours(400)
	require.Len(t, all, 400)
	assert.Contains(t, all[2].Hour, "2026-11-21T14:00:00")
	for i, h := range all {
		assert.Equal(t, map[bool]int{false: 6, true: 12}[i == 2], h.Count, h.Hour)
	}
}
