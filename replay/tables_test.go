package replay_test

import (
	"bytes"
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/replay/capturetest"
	"tabletop/replay/formats"
	"tabletop/replay/report"
)

// kuduTrials are the recordings of real tablet servers, with what their summaries must say. A text that begins with !
// must not be there.
var kuduTrials = map[string]struct {
	copies int
	says   []string
}{
	"quiet": {0, []string{"No incident"}},
	"kill": {18, []string{
		"18 of 24 tablets were under-replicated for up to about 18 s", "9 of 12 in orders", "7 tablets elected new leaders",
		"copy 18 replicas to t1, t3 and t4", "healthy again at 14:56:43", "!remained leader",
	}},
	"majority": {0, []string{
		"t1 and t3 crashed", "12 of 24 tablets were unavailable for about 20 s", "6 of 12 in orders, 4 of 8 in events",
		"12 more were under-replicated", "with t1 and t3 back", "!Repeated elections",
	}},
	"second-death": {18, []string{"when t4 crashed or was killed (inferred), 12 tablets lost their majority", "12 of 24 tablets were unavailable", "are still under-replicated"}},
	"pause":        {0, []string{"t3 was paused", "18 of 24 tablets were under-replicated", "!partition", "!Two leaders"}},
	"pause-long":   {0, []string{"t2 was paused", "Kudu copied no replica", "a service queue of t2 was full"}},
	"pause-longer": {18, []string{"t2 was paused", "after about 60.58 s Kudu began to copy 18 replicas"}},
	"failover": {0, []string{
		"m3 lost its place as leader to m2", "m2 had loaded the catalog", "all 4 tablet servers sent m2 a full report within about 430 ms",
		"completed the alter of orders", "all 4 tablet servers registered with m3 again",
	}},
	"rolling": {0, []string{"A rolling restart: t1, t2, t3 and t4", "none unavailable", "!crashed", "!more incident"}},
	"rebalance": {14, []string{
		"No incident", "t5 joined as a new tablet server", "moved 14 replicas of healthy tablets to t5", "!TABLET_NOT_FOUND",
	}},
	"disk-failed": {9, []string{"a data directory of t4 failed", "5 of 12 in orders, 3 of 8 in events and 1 of 4 in users", "3.1 s"}},
	"disk-full":   {0, []string{"t3 then exited", "14 of 18 in metrics and 7 of 9 in accounts", "21 tablets of accounts and metrics are still"}},
	"queue":       {0, []string{"a service queue of t1 was full", "a service queue of m2", "!could not reach"}},
	"memory":      {0, []string{"t2 was over its memory limit", "!could not reach"}},
}

// trialEvent is a line of truth.ndjson.
type trialEvent struct {
	Kind   string
	At     time.Time `json:"ts"`
	End    time.Time
	Tables map[string]json.RawMessage
}

type ksckCounts struct {
	Tablets         int
	Recovering      int
	UnderReplicated int `json:"under_replicated"`
	Unavailable     int
}

// kuduTrial returns the logs of a recording, without what ksck said, and what was done to it.
func kuduTrial(t *testing.T, name string) (logs []captured, truth []trialEvent) {
	dir := capturetest.Path(t, "trials/kudu/"+name)
	text, err := os.ReadFile(dir + "/truth.ndjson")
	require.NoError(t, err)
	for line := range bytes.Lines(text) {
		var e trialEvent
		require.NoError(t, json.Unmarshal(line, &e))
		truth = append(truth, e)
	}
	return slices.DeleteFunc(logsOf(t, dir), func(c captured) bool { return strings.HasPrefix(c.name, "ksck") }), truth
}

// countsAt returns how many tablets of some tables were not healthy at a moment.
func countsAt(t *testing.T, tables []report.Table, at time.Time) (underReplicated, unavailable int) {
	for _, table := range tables {
		for _, h := range table.Health {
			if stamp := report.Stamp(at.UnixMicro()); h.From <= stamp && (h.To == nil || stamp < *h.To) {
				underReplicated += h.UnderReplicated
				unavailable += h.Unavailable
			}
		}
		require.True(t, slices.IsSortedFunc(table.Health, func(a, b report.TableHealth) int { return strings.Compare(a.From, b.From) }))
	}
	return underReplicated, unavailable
}

// agrees reports whether tables had ksck's counts at some moment near one of its runs. A tablet that is being copied
// is "recovering" to ksck, whether a voter is missing or not.
func agrees(t *testing.T, tables []report.Table, run trialEvent, want ksckCounts) bool {
	const slack, step = 2 * time.Second, 20 * time.Millisecond
	for at := run.At.Add(-slack); at.Before(run.End.Add(slack)); at = at.Add(step) {
		underReplicated, unavailable := countsAt(t, tables, at)
		beyond := underReplicated - want.UnderReplicated
		if unavailable == want.Unavailable && 0 <= beyond && beyond <= want.Recovering {
			return true
		}
	}
	return false
}

func ksckRuns(t *testing.T, truth []trialEvent, each func(run trialEvent, tables map[string]ksckCounts)) {
	runs := 0
	for _, e := range truth {
		if e.Kind != "ksck" {
			continue
		}
		tables := map[string]ksckCounts{}
		for name, text := range e.Tables {
			var counts ksckCounts
			require.NoError(t, json.Unmarshal(text, &counts))
			tables[name] = counts
		}
		each(e, tables)
		runs++
	}
	require.GreaterOrEqual(t, runs, 3)
}

func TestHealthFromLogsIsThatOfKsck(t *testing.T) {
	t.Parallel()
	for name, c := range kuduTrials {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			logs, truth := kuduTrial(t, name)
			r := reportOf(t, logs)
			assertSays(t, strings.Join(r.Summary, "\n"), c.says)
			assert.Len(t, r.Copies, c.copies)
			ksckRuns(t, truth, func(run trialEvent, tables map[string]ksckCounts) {
				require.Len(t, r.Tables, len(tables))
				for _, table := range r.Tables {
					assert.Equal(t, tables[table.Name].Tablets, table.Tablets)
					assert.False(t, table.AtLeast)
					assert.True(t, agrees(t, []report.Table{table}, run, tables[table.Name]), "%s at %s", table.Name, run.At)
				}
			})
		})
	}
}

func TestTheComparisonWithKsckCatchesAHealthyReport(t *testing.T) {
	_, truth := kuduTrial(t, "majority")
	differences := 0
	ksckRuns(t, truth, func(run trialEvent, tables map[string]ksckCounts) {
		if !agrees(t, []report.Table{{Name: "orders"}}, run, tables["orders"]) {
			differences++
		}
	})
	assert.Equal(t, 1, differences)
}

// cutBeforeFault returns logs that begin 5 s before the first run of ksck, which the fault follows at once.
func cutBeforeFault(logs []captured, truth []trialEvent) (cut []captured) {
	first := truth[slices.IndexFunc(truth, func(e trialEvent) bool { return e.Kind == "ksck" })]
	from := first.End.Add(-5 * time.Second).Format("20060102 15:04:05.000000")
	for _, c := range logs {
		var kept []byte
		begun := c.name == "members.json"
		for line := range bytes.Lines(c.data) {
			isHeader := len(line) > len(from) && line[1] == '2' && line[9] == ' '
			begun = begun || isHeader && string(line[1:1+len(from)]) >= from
			if begun {
				kept = append(kept, line...)
			}
		}
		if len(kept) > 0 {
			cut = append(cut, captured{c.name, kept})
		}
	}
	return cut
}

func assertTotalsAreKscks(t *testing.T, r report.Report, truth []trialEvent) {
	ksckRuns(t, truth, func(run trialEvent, tables map[string]ksckCounts) {
		var sum ksckCounts
		for _, counts := range tables {
			sum.Recovering += counts.Recovering
			sum.UnderReplicated += counts.UnderReplicated
			sum.Unavailable += counts.Unavailable
		}
		assert.True(t, agrees(t, r.Tables, run, sum), "at %s", run.At)
	})
}

func TestLogsThatBeginAfterTheTablesWereMade(t *testing.T) {
	t.Parallel()
	for name, c := range kuduTrials {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			logs, truth := kuduTrial(t, name)
			r := reportOf(t, cutBeforeFault(logs, truth))
			assertTotalsAreKscks(t, r, truth)
			assert.Len(t, r.Copies, c.copies)
			for _, table := range r.Tables {
				assert.True(t, table.AtLeast || name == "failover", "only a new leader lists all tablets of %q", table.Name)
			}
		})
	}
}

func TestHealthWithoutTheLogOfTheLostServer(t *testing.T) {
	for name, server := range map[string]string{"kill": "t2/", "majority": "t1/", "pause": "t3/"} {
		t.Run(name, func(t *testing.T) {
			logs, truth := kuduTrial(t, name)
			r := reportOf(t, slices.DeleteFunc(logs, func(c captured) bool { return strings.HasPrefix(c.name, server) }))
			assertTotalsAreKscks(t, r, truth)
		})
	}
}

func TestTheMastersLogsAloneGiveBounds(t *testing.T) {
	logs, _ := kuduTrial(t, "kill")
	r := reportOf(t, slices.DeleteFunc(logs, func(c captured) bool { return strings.HasPrefix(c.name, "t") }))
	assert.Regexp(t, `at least \d+ tablets were under-replicated for at least`, r.Summary[0])
}

func TestADeathIsNoRebalanceWithoutTheMastersLogs(t *testing.T) {
	logs, truth := kuduTrial(t, "kill")
	r := reportOf(t, slices.DeleteFunc(logs, func(c captured) bool { return strings.HasPrefix(c.name, "m") }))
	assertTotalsAreKscks(t, r, truth)
	assertSays(t, strings.Join(r.Summary, "\n"), []string{"t2 crashed", "!rebalance"})
}

func TestWarningsAloneTellNothingOfHealth(t *testing.T) {
	logs, _ := kuduTrial(t, "majority")
	for i, c := range logs {
		if c.name != "members.json" {
			kept := slices.DeleteFunc(slices.Collect(bytes.Lines(c.data)), func(line []byte) bool { return line[0] != 'W' })
			logs[i].data = bytes.Join(kept, nil)
		}
	}
	r := reportOf(t, logs)
	assert.Empty(t, r.Tables)
	assertSays(t, r.Summary[0], []string{"lost their connections to t1 and t3", "!tablets"})
}

func TestARenamedTableIsOneTable(t *testing.T) {
	logs, _ := kuduTrial(t, "disk-failed")
	for i, c := range logs { // the master names a table when a replica has been deleted, long after its creation
		logs[i].data = bytes.ReplaceAll(c.data, []byte("(table orders [id="), []byte("(table sales [id="))
	}
	r := reportOf(t, logs)
	require.Len(t, r.Tables, 3)
	assert.Equal(t, "sales", r.Tables[0].Name)
	assert.Equal(t, 12, r.Tables[0].Tablets)
}

func TestSavedKsckOutputNamesTables(t *testing.T) {
	logs, truth := kuduTrial(t, "majority")
	cut := cutBeforeFault(logs, truth)
	assertSays(t, reportOf(t, cut).Summary[0], []string{"at least 12 tablets were unavailable", "!orders"})

	ksck, err := os.ReadFile(capturetest.Path(t, "trials/kudu/majority") + "/ksck-before.txt")
	require.NoError(t, err)
	r := reportOf(t, append(slices.Clone(cut), captured{"saved.txt", ksck}))
	assertSays(t, r.Incidents[0].Harm, []string{"12 of 24 tablets were unavailable", "6 of 12 in orders"})

	r = reportOf(t, append(cut, captured{"saved.txt", ksck[:300]}))
	broken := r.Files[slices.IndexFunc(r.Files, func(f report.File) bool { return f.Path == "saved.txt" })]
	assert.Contains(t, broken.Error, "names no table")
	assert.Contains(t, r.Summary[0], "at least 12 tablets were unavailable")
}

func TestARefusingServerWithoutItsLogIsNotUnreachable(t *testing.T) {
	logs, _ := kuduTrial(t, "queue")
	r := reportOf(t, slices.DeleteFunc(logs, func(c captured) bool { return strings.HasPrefix(c.name, "t1/") }))
	assertSays(t, strings.Join(r.Summary, "\n"), []string{"t1 refused calls of", "!could not reach"})
}

func TestASavedTraceKeepsTablesAndCopies(t *testing.T) {
	logs, _ := kuduTrial(t, "kill")
	whole := read(t, logs, formats.All())
	var file bytes.Buffer
	require.NoError(t, trace.Write(&file, whole.Trace))
	saved := read(t, []captured{{"t.ndjson", file.Bytes()}}, formats.All()).Report
	assert.Equal(t, whole.Report.Tables, saved.Tables)
	assert.Equal(t, whole.Report.Copies, saved.Copies)
}
