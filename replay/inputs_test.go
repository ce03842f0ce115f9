package replay_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay"
	"tabletop/replay/capturetest"
	"tabletop/replay/report"
)

// gist writes what a user sees of a report in lines that a table can ask for.
func gist(r report.Report) string {
	lines := append([]string{fmt.Sprintf("%d nodes in %d clusters, %d restarts", len(r.Nodes), r.Clusters, len(r.Restarts))}, r.Summary...)
	for _, l := range r.Leaders {
		lines = append(lines, fmt.Sprintf("%.2s leads %d from %s", l.Node, l.Term, l.From[11:23]))
	}
	for _, f := range r.Findings {
		lines = append(lines, "finding "+f.Kind+": "+f.Text)
	}
	for _, a := range r.Accidents() {
		lines = append(lines, a.At[11:23]+" "+a.What)
	}
	for _, f := range r.Files {
		lines = append(lines, "file "+f.Dialect+" "+f.Error)
	}
	if r.Linearizable != nil {
		lines = append(lines, fmt.Sprint("linearizable ", *r.Linearizable))
	}
	return strings.Join(lines, "\n")
}

// Each row is a form in which people bring logs. A text that begins with ! must not be in the answer.
func TestInputsThatPeopleBring(t *testing.T) {
	election := []string{"3 nodes", "b2 leads 7", "a1 leads 8", "!finding "}
	peerView := []string{"peer-view: B saw A as down for 5.5 s"}
	stale := []string{"finding stale-read", "linearizable false"}
	for path, want := range map[string][]string{
		"unnamed-writer/ring": {"3 nodes in 1 clusters", "192.0.2.1 was paused for about 24.15 s, in a garbage collection",
			"192.0.2.2 saw 192.0.2.1 as down for 5.5 s", "192.0.2.3 saw 192.0.2.1 as down for 5.3 s"},
		"unnamed-writer/etcd-slow-disk.log":         {"1 nodes", "finding slow-disk", " was slow: 3 syncs within 13.2 s took up to 5.2 s"},
		"unnamed-writer/etcd-removed.log":           {"1 nodes", "finding member-removed"},
		"cause-not-told/removed.log":                {"A cannot run, because it was removed from the cluster", ":3)"},
		"cause-not-told/certificate.log":            {"tls-failure: A could not reach C for at least 15 s", "certificate has expired", "!not explained"},
		"cause-not-told/clock-drift.log":            {"clock-difference: A says 3 times within 2 min that the clock of C is 45.2 s off"},
		"cause-not-told/deposed":                    {"leader-deposed: B missed a leader that was running and campaigned without a pre-vote", "no leader for 1.21 s"},
		"late-first-line/k3s.log":                   election,
		"journal-text/etcd-3.3.log":                 append(election, "a1 leads 8 from 10:05:00.000"),
		"journal-text/etcd-3.3.json":                {"b2 leads 7", "a1 leads 8 from 10:05:00.011"},
		"history-unknown-verb/stale.ndjson":         stale,
		"history-unknown-verb/sound.ndjson":         {"linearizable true"},
		"neighbours/history.edn":                    {"file jepsen", "linearizable false"},
		"neighbours/dgraph.log":                     {"file etcd-raft", "2 leads 7", "1 leads 8", "!finding "},
		"neighbours/swarm.log":                      election,
		"neighbours/vault.log":                      {"file hashicorp-raft", "2 nodes", "19 leads 8", "!\nfinding "},
		"line-numbers":                              {"1 restarts", "10:01:00.000 one restarted", "!finding "},
		"line-ends-and-colour/cassandra-spaces.log": peerView,
		"line-ends-and-colour/cassandra-colour.log": peerView,
		"line-ends-and-colour/etcd-grep-colour.log": election,
		"long-prefix/kudu-in-build.log":             {"a1 leads 4"},
		"leader-not-listed/stepped-down.log":        {"a1 leads 7", "b2 leads 8"},
		"history-times/time-with-space.ndjson":      stale,
		"history-times/time-offset.ndjson":          stale,
		"unhelpful-refusal/members":                 {"members.json:1: not valid JSON at column 67"},
		"unhelpful-refusal/cassandra-2-console.log": {"Cassandra's console output, which has no dates: give its system.log"},
		"clock-drift":                               {"6 nodes", "!clock-step", "!clock-unrepairable"},
	} {
		t.Run(path, func(t *testing.T) {
			m, _ := replay.Read(files(t, capturetest.Path(t, "inputs/"+path), func(string) bool { return true }), options())
			assertSays(t, gist(m.Report), want)
		})
	}
}

func TestVerdictsOfJepsenHistories(t *testing.T) {
	dir := capturetest.Path(t, "captures/jepsen-etcd")
	b, err := os.ReadFile(filepath.Join(dir, "verdicts.json"))
	require.NoError(t, err)
	var verdicts map[string]bool
	require.NoError(t, json.Unmarshal(b, &verdicts))
	require.Len(t, verdicts, 102)
	for name, want := range verdicts {
		require.Equal(t, &want, read(t, capturedBelow(t, filepath.Join(dir, name)), options()).Report.Linearizable, name)
	}
}

// A test of Jepsen's leaves the same operations in several files; two tests have nothing to do with each other.
func TestSeveralJepsenHistories(t *testing.T) {
	edn := func(value int) []byte {
		return fmt.Appendf(nil, "{:process 0, :type :invoke, :f :write, :value %[1]d}\n{:process 0, :type :ok, :f :write, :value %[1]d}\n"+
			"{:process 1, :type :invoke, :f :read, :value nil}\n{:process 1, :type :ok, :f :read, :value %[1]d}\n", value)
	}
	var log []byte
	for i, op := range []string{"0\t:invoke\t:write\t1", "0\t:ok\t:write\t1", "1\t:invoke\t:read\tnil", "1\t:ok\t:read\t1"} {
		log = fmt.Appendf(log, "2025-05-06 10:00:0%d,100{GMT}\tINFO\t[jepsen worker 0] jepsen.util: %s\n", i, op)
	}
	r := read(t, []captured{{"history.edn", edn(1)}, {"jepsen.log", log}}, options()).Report
	require.Len(t, r.Operations, 2)
	require.Equal(t, "2025-05-06T10:00:00.100000000Z", r.Operations[0].Call)
	r = read(t, []captured{{"a.edn", edn(1)}, {"b.edn", edn(2)}}, options()).Report
	require.Len(t, r.Operations, 4)
	require.Equal(t, new(true), r.Linearizable)
}

// badDay is the log of three members that elect every 20 s and serve slowly in between.
func badDay(terms int) (all []captured) {
	logs := make([]string, 3)
	for term := 2; term < terms+2; term++ {
		at, leader := int64(term)*20e6, member(term%3)
		logs[term%3] += zap(at, fmt.Sprintf("%s became leader at term %d", leader, term))
		for i := range logs {
			if i != term%3 {
				logs[i] += zap(at-1000, fmt.Sprintf("%s became follower at term %d", member(i), term))
			}
			logs[i] += zap(at+1000, fmt.Sprintf("raft.node: %s elected leader %s at term %d", member(i), leader, term))
			slow := zap(at+5e6, "apply request took too long", fmt.Sprintf(`,"took":"%dms"`, 100+400*(term%3)))
			logs[i] += strings.Replace(slow, `"info"`, `"warn"`, 1)
		}
	}
	for i, log := range logs {
		all = append(all, captured{fmt.Sprintf("m%d.log", i), []byte(log)})
	}
	return all
}

func TestRepeatsAreOneEntry(t *testing.T) {
	r := read(t, badDay(300), options()).Report
	require.Len(t, texts(r, "leader-churn"), 1)
	require.Contains(t, texts(r, "leader-churn")[0], "299 times within 1 h 39 min, every 20 s")
	require.Len(t, texts(r, "slow-requests"), 3)
	require.Contains(t, texts(r, "slow-requests")[0], "300 slow requests within 1 h 40 min: 100 ms to 900 ms, median 500 ms")
	require.Empty(t, r.Warnings)
	require.Len(t, r.Summary, 3)
}

func TestTheAnswerComesFirst(t *testing.T) {
	for path, want := range map[string][]string{
		"kudu/run1-3266": {"clients got 12 wrong answers", "The first wrong answer came at 05:05:08", "m1 lost its place as leader to m2", "This is KUDU-3266."},
		"kudu/run2-ddl":  {"the leader m2 was paused", "11 of 12 client operations got an answer", "2 crashes of m1 and t2", "both claimed to lead"},
	} {
		summary := read(t, capturedBelow(t, capturetest.Path(t, "captures/"+path)), options()).Report.Summary
		require.LessOrEqual(t, len(summary), 6)
		require.Contains(t, summary[0], want[0], "the headline")
		require.Contains(t, summary[2], want[1], "what clients suffered in all")
		for _, words := range want {
			require.Contains(t, strings.Join(summary, "\n"), words)
		}
	}
	all := read(t, capturedBelow(t, capturetest.Path(t, "captures/cassandra/castest")), options()).Report.Summary
	require.LessOrEqual(t, len(all), 6, "of many clusters too")
}

func TestWarningsInCopiesAndPieces(t *testing.T) {
	var info, warnings []byte
	info = []byte(becomes(0, nodeA, 1))
	for i := range 1000 {
		warnings = fmt.Appendf(warnings, "W20261121 13:%02d:%02d.000000 %d odd.cc:7] queue \"q%c\" of 10.0.0.%d is %d%% full\n", i/60, i%60, 100+i%7, 'a'+i%26, i%9, i)
	}
	half := bytes.IndexByte(warnings[len(warnings)/2:], '\n') + len(warnings)/2 + 1
	for name, logs := range map[string][]captured{
		"one file": {{"m.INFO", slices.Concat(info, warnings)}},
		"copies":   {{"m.INFO", slices.Concat(info, warnings)}, {"m.WARNING", warnings}},
		"pieces":   {{"m.log.1", slices.Concat(info, warnings[:half])}, {"m.log", warnings[half:]}},
	} {
		got := read(t, logs, options()).Report.Warnings
		require.Len(t, got, 1, name)
		w := got[0]
		w.Refs = nil
		require.Equal(t, report.Warning{Node: nodeA, Template: "queue * of * is *% full", Count: 1000, First: "2026-11-21T13:00:00.000000000Z",
			Last: "2026-11-21T13:16:39.000000000Z", Sample: `queue "qa" of 10.0.0.0 is 0% full`}, w, name)
	}
}

func TestWarningsOfEndlessKindsAreAllCounted(t *testing.T) {
	const lines = 20_000
	log := []byte(becomes(0, nodeA, 1))
	for i := range lines {
		log = fmt.Appendf(log, "E20261121 13:00:00.%06d 7 odd.cc:7] %c%c%c%c failed\n", i, 'a'+i%26, 'a'+i/26%26, 'a'+i/676%26, 'a'+i/17576)
	}
	m := read(t, []captured{{"m.log", log}}, options())
	require.Len(t, m.Report.Warnings, 1000)
	require.Equal(t, lines-4096, m.Report.Warnings[0].Count, "those beyond what is told apart")
	total := 0
	for _, b := range m.Bursts() {
		total += b.Count
	}
	require.Equal(t, lines, total)
}

func TestUnnamedWriters(t *testing.T) {
	slow := func(prefix string, at int64) string {
		return prefix + strings.Replace(zap(at, "slow fdatasync", `,"took":"2s"`), `"info"`, `"warn"`, 1)
	}
	leads := zap(1e6, member(1)+" became leader at term 2")
	for name, c := range map[string]struct {
		logs []captured
		want []string
	}{
		"beside a log that names its node": {[]captured{{"x/a.log", []byte(leads)}, {"x/b.log", []byte(slow("", 5e6))}}, []string{"A", "b"}},
		"pieces of one log":                {[]captured{{"e.log.1", []byte(slow("", 5e6))}, {"e.log", []byte(slow("", 9e6))}}, []string{"e"}},
		"in folders":                       {[]captured{{"x/n1/e.log", []byte(slow("", 5e6))}, {"x/n2/e.log", []byte(slow("", 9e6))}}, []string{"n1", "n2"}},
		"behind prefixes":                  {[]captured{{"all", []byte("e1 | " + leads + slow("e2 | ", 5e6) + slow("e1 | ", 6e6))}}, []string{"A", "e2"}},
		"called as in members.json": {[]captured{{"a.log", []byte(leads)}, {"one.log", []byte(slow("", 5e6))},
			{"members.json", []byte(`{"members":{"` + member(1) + `":"one"}}`)}}, []string{"one"}},
	} {
		r := read(t, c.logs, options()).Report
		var names []string
		for _, n := range r.Nodes {
			names = append(names, n.Name)
		}
		require.Equal(t, c.want, names, name)
		require.Equal(t, 1, r.Clusters, name)
	}
}

// Logs without a year tell the same as with one.
func TestTheYearDoesNotMatter(t *testing.T) {
	for _, path := range []string{"captures/kudu-raft-election-itest", "seeds/kudu-3266.txt", "inputs/neighbours/dgraph.log"} {
		logs, dated := files(t, capturetest.Path(t, path), func(string) bool { return true }), options()
		dated.Year = 2016
		want, err := replay.Read(logs, dated)
		require.NoError(t, err)
		require.NotEmpty(t, want.Report.Nodes, path)
		got, err := replay.Read(logs, options())
		require.NoError(t, err)
		require.Equal(t, essence(t, want), strings.ReplaceAll(essence(t, got), `"0000-`, `"2016-`), path)
	}
}

func TestTheManualsExampleIsWhatIsPrinted(t *testing.T) {
	manual, err := os.ReadFile("../docs/replay.md")
	require.NoError(t, err)
	logs := slices.DeleteFunc(capturedBelow(t, "testdata/incidents/link-leader-follower-3.7"), func(c captured) bool { return c.name == "truth.ndjson" })
	require.Contains(t, string(manual), "[cm]*\n    "+strings.Join(read(t, logs, options()).Report.Summary, "\n    ")+"\n\n")
}

// assertSays checks that a text has each of some words, and none of those that begin with an exclamation mark.
func assertSays(t *testing.T, text string, all []string) {
	t.Helper()
	for _, words := range all {
		if absent, ok := strings.CutPrefix(words, "!"); ok {
			assert.NotContains(t, text, absent)
		} else {
			assert.Contains(t, text, words)
		}
	}
}
