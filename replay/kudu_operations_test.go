package replay_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/capturetest"
	"tabletop/replay/formats"
	"tabletop/replay/report"
)

// kuduAnswer is what must be said of a recording of real Kudu. A text that begins with ! must not be there.
type kuduAnswer struct {
	folder       string
	only         string // a pattern for the folders of the nodes whose logs are given; empty for all
	since        string // the time of day at which the logs were rotated
	early, until string // a pattern for the nodes whose logs were collected early, and the time of day of that
	ksck         string // its saved output
	incidents    int
	summary      []string
	stops        []string // of the main incident, in this order
}

var kuduOperations = []kuduAnswer{
	{folder: "kill-late", early: "t?", until: "05:12:12", incidents: 1, summary: []string{"replaced the lost replicas of 7", "!still"}},
	{folder: "kill-late", early: "t1", until: "05:12:12", incidents: 1, summary: []string{"copy 7 replicas", "!still"}},
	{folder: "kill-late", only: "?3", incidents: 1, summary: []string{"began to copy at least"}},
	{folder: "kill-late", incidents: 1, summary: []string{"t2 crashed", "7 of 10 tablets were under-", "copy 7 replicas", "!Planned"}},
	{
		folder: "unsafe", incidents: 1,
		summary: []string{"t1 and t2 crashed", "forced a new configuration on 5 tablets", "may have lost writes", "!kudu-tools"},
		stops:   []string{"5 of 12 tablets are unavailable", "An operator forced", "t1 and t2 are down"},
	},
	{folder: "unsafe", only: "m?", incidents: 1, summary: []string{"at least 5 tablets were unavailable", "on 5 tablets", "!healthy again"}},
	{
		folder: "master-wiped-kill", incidents: 1,
		summary: []string{"there was no leader from 05:00:39", "no master leads", "m1 has no vote", "delete nothing", "!#_recovering_from_a_dead"},
		stops:   []string{"m1 starts again, with an empty disk", "m3 crashes", "The cluster has no leader"},
	},
	{
		folder: "master-wiped", incidents: 1,
		summary: []string{"only supports adding one master at a time", "m2 is down", "#_recovering_from_a_dead"},
		stops:   []string{"with an empty disk", "m2 failed to start", "m2 is down"},
	},
	{folder: "grow", summary: []string{"No incident", "m2 was added", "m3 was added", "m2 was removed", "!crashed"}},
	{
		folder: "grow-kill", incidents: 1,
		summary: []string{"m2 led with no tablet server registered until the logs end", "--tserver_master_addrs", "m3 was added"},
		stops:   []string{"Before the incident, m1 leads", "m2 is elected", "no tablet server registered"},
	},
	{
		folder: "cold", incidents: 1,
		summary: []string{"because the whole cluster was stopped"},
		stops:   []string{"Before the incident, all 6 tablets are healthy.", "m1, m2 and m3 start again"},
	},
	{
		folder: "ddl-pause", incidents: 1,
		summary: []string{"m2 completed the pending create of invoices", "drop of users", "asked 3.53 s after", "!pending alter"},
	},
	{
		folder: "followers-down", incidents: 1,
		summary: []string{"a request to create invoices waited 17.04 s at m3"},
		stops:   []string{"m3 still leads, but has no majority", "waited 17.04 s", "!sync"},
	},
	{folder: "masters-down", incidents: 1, stops: []string{"m1 starts again", "m1 is elected", "m2 starts again"}},
	{
		folder: "mixed", incidents: 1,
		summary: []string{"staging", "cache is still unavailable, with a single replica", "ledger are still under-replicated, and there is no spare"},
	},
	{folder: "mixed", only: "m?", incidents: 1, summary: []string{"at least 1 tablet is still unavailable", "at least 3 tablets", "is unknown"}},
	{folder: "too-few", incidents: 1, summary: []string{"8 of 8 tablets were under-replicated for about 79"}},
	{folder: "too-few", only: "m?", incidents: 1, summary: []string{"with t3 back", "!do not show it back", "!still under-"}},
	{folder: "server-wiped", incidents: 1, summary: []string{"an empty disk and a new UUID", "copy 9 replicas"}},
	{folder: "server-wiped", only: "m?", incidents: 1, summary: []string{"t2 came back with a new UUID", "replaced the lost replicas of 9"}},
	{
		folder: "paused-for-good", incidents: 2,
		summary: []string{"t2 stopped answering", "1 of 13 tablets was unavailable until the logs end", "m2 and t2 do not answer", "!Planned"},
		stops:   []string{"t2 does not answer by now", "elected new leaders"},
	},
	{folder: "wiped-while-idle", since: "21:31:32", incidents: 2, summary: []string{"At 21:31:37 (UTC assumed), at least 5 tablets", "an empty disk and a new UUID"}},
	{folder: "all-killed", incidents: 2, summary: []string{"the whole cluster was stopped", "10 of 10 tablets were unavailable for at least"}},
	{folder: "only-master-killed", incidents: 1, summary: []string{"m1 crashed", "the only master is missing"}},
	{folder: "only-master-paused", incidents: 2, summary: []string{"the leader m1 was paused for at least 17 s"}},
	{folder: "rotated-with-warnings", incidents: 1, summary: []string{"with t1 and t3 back"}},
}

var kudu118 = []kuduAnswer{
	{folder: "unsafe-repair", summary: []string{"t1 and t2 crashed", "2 of 2 tablets were unavailable for about 18 s", "operator forced"}},
	{folder: "one-replica-rotated", ksck: "one-replica.txt", summary: []string{"1 of 12 tablets was unavailable", "in scratch), and 5 more"}},
	{folder: "one-replica-rotated", summary: []string{"at least 5 tablets were under-replicated"}},
	{folder: "one-replica", only: "?[1345]", summary: []string{"1 of 12 tablets was unavailable", "in scratch), and 5 more"}},
	{folder: "renamed", summary: []string{"3 of 3 in orders,", "2 of 2 in orders_old", "!orders_new"}},
	{folder: "renamed", ksck: "renamed.txt", summary: []string{"9 of 9 tablets", "3 of 3 in orders,"}},
	{folder: "crash-in-maintenance", summary: []string{"t2 died of SIGSEGV while in maintenance mode"}},
	{folder: "ksck-json", ksck: "compact.json", summary: []string{"9 of 9 tablets", "2 of 2 in impala::shop.events"}},
	{folder: "ksck-json", ksck: "pretty.json", summary: []string{"9 of 9 tablets", "2 of 2 in impala::shop.events"}},
	{folder: "slow-copy", summary: []string{"3 of 4 tablets were under-replicated for about 26 s"}},
	{folder: "wal-error", summary: []string{"Failed to read log index for op 1", "Input/output error", "!Status: OK"}},
	{folder: "leader-alone", summary: []string{"Bring back those", "can lose writes", "!#tablet_majority_down_recovery"}},
	{folder: "log-collected", summary: []string{"leaders had collected the log that t2 needed"}},
}

func kuduOperation(t *testing.T, name string) []captured {
	return slices.Clone(inputOf(t, capturetest.Path(t, "trials/kudu-operations/"+name)).files)
}

func ofNodes(all []captured, pattern string) []captured {
	return slices.DeleteFunc(slices.Clone(all), func(c captured) bool {
		matches, _ := path.Match(pattern, path.Dir(c.name))
		return !matches && isLog(c.name)
	})
}

func (c kuduAnswer) check(t *testing.T, below string) {
	logs := ofNodes(inputOf(t, capturetest.Path(t, below+c.folder)).files, cmp.Or(c.only, "*"))
	if c.since != "" {
		since, err := time.Parse(time.TimeOnly, c.since)
		require.NoError(t, err)
		logs = eachLog(logs, func(log captured) []captured { return []captured{linesBetween(log, since, since.Add(time.Hour))} })
	}
	if c.early != "" {
		until, err := time.Parse(time.TimeOnly, c.until)
		require.NoError(t, err)
		logs = eachLog(logs, func(log captured) []captured {
			if early, _ := path.Match(c.early, path.Dir(log.name)); early {
				log = linesBetween(log, until.Add(-time.Hour), until)
			}
			return []captured{log}
		})
	}
	if c.ksck != "" {
		saved, err := os.ReadFile(capturetest.Path(t, below+"ksck/"+c.ksck))
		require.NoError(t, err)
		logs = append(logs, captured{c.ksck, saved})
	}
	o := formats.All()
	o.Stops = true
	r := read(t, logs, o).Report
	require.Empty(t, r.Withheld)
	require.Len(t, r.Incidents, c.incidents)
	assertSays(t, strings.Join(r.Summary, "\n"), append(c.summary, "!no finding explains"))
	var captions string
	for _, n := range r.Incidents {
		for _, stop := range n.Stops {
			if n.Main {
				captions += stop.Caption + "\n"
			}
		}
	}
	assertSays(t, captions, c.stops)
	for _, words := range c.stops {
		if !strings.HasPrefix(words, "!") {
			require.Contains(t, captions, words, "behind the stop before")
			_, captions, _ = strings.Cut(captions, words)
		}
	}
}

func TestAnswersForRealKudu(t *testing.T) {
	t.Parallel()
	for _, c := range kuduOperations {
		t.Run(c.folder+" "+c.only, func(t *testing.T) { c.check(t, "trials/kudu-operations/") })
	}
	for _, c := range kudu118 {
		c.incidents = 1
		t.Run(c.folder+" "+c.ksck, func(t *testing.T) { c.check(t, "trials/kudu-1.18/") })
	}
}

func TestEachServerIsOneNode(t *testing.T) {
	assert.Len(t, reportOf(t, kuduOperation(t, "rotated-with-warnings")).Nodes, 7)
	assert.Len(t, reportOf(t, kuduOperation(t, "unsafe")).Nodes, 8)

	withoutNames := slices.DeleteFunc(ofNodes(kuduOperation(t, "master-wiped-kill"), "?[23]"), func(c captured) bool { return !isLog(c.name) })
	assert.Len(t, reportOf(t, withoutNames).Nodes, 6, "a wiped master without its log")

	linked := kuduOperation(t, "grow")
	for i, c := range linked {
		linked[i].name = regexp.MustCompile(`/ed\..*\.(INFO|WARNING)\..*`).ReplaceAllString(c.name, "/ed.$1")
	}
	assert.Len(t, reportOf(t, linked).Nodes, 6, "a tool's log under the name of its link")
}

func tableNamed(t *testing.T, r report.Report, name string) report.Table {
	i := slices.IndexFunc(r.Tables, func(table report.Table) bool { return table.Name == name })
	require.GreaterOrEqual(t, i, 0, name)
	return r.Tables[i]
}

func TestAReplicaThatNeverExistedIsMissingUntilItIsCopied(t *testing.T) {
	r := reportOf(t, kuduOperation(t, "too-few"))
	started, err := time.Parse(time.RFC3339Nano, r.Restarts[0].At)
	require.NoError(t, err)
	underReplicated, _ := countsAt(t, []report.Table{tableNamed(t, r, "early")}, started.Add(time.Second))
	assert.Equal(t, 2, underReplicated)
}

func TestATableGoesByItsLastName(t *testing.T) {
	assert.False(t, tableNamed(t, reportOf(t, kuduOperation(t, "mixed")), "sales").AtLeast)
}

func TestHealthIsUnknownWhereNoLogCoversIt(t *testing.T) {
	logs := kuduOperation(t, "mixed")
	assert.Empty(t, tableNamed(t, reportOf(t, logs), "ledger").Unknown)
	assert.NotEmpty(t, tableNamed(t, reportOf(t, ofNodes(logs, "m?")), "ledger").Unknown)
	assert.NotEmpty(t, tableNamed(t, reportOf(t, kuduOperation(t, "all-killed")), "events").Unknown)
}

func TestCopiesArePlannedOnlyIfALineShowsThePlan(t *testing.T) {
	logs, _ := kuduTrial(t, "rebalance")
	for i, c := range logs {
		logs[i].data = bytes.ReplaceAll(c.data, []byte("replace: true"), []byte("replace: false"))
	}
	assertSays(t, strings.Join(reportOf(t, logs).Summary, "\n"), []string{"no line shows that this was planned", "!rebalance"})
}

func TestHowAClusterStandsAtTheEnd(t *testing.T) {
	for _, c := range []struct{ folder, only, want string }{
		{"trials/kudu-operations/kill-late", "*", "leader m3, leaderless false, down [t2]"},
		{"trials/kudu-operations/kill-late", "t?", "leader , leaderless null, down [t2]"},
		{"trials/kudu-operations/master-wiped-kill", "*", "leader , leaderless true, down [m3]"},
		{"trials/kudu-operations/grow-kill", "?[23]", "leader m2, leaderless false, down [m1]"},
		{"trials/kudu-operations/paused-for-good", "*", "leader m1, leaderless false, down []"},
		{"trials/kudu-operations/cold", "*", "leader m3, leaderless false, down []"},
		{"cases/advice/cassandra-disk-failure", "*", "leader , leaderless null, down [n2]"},
		{"cases/claims/open-outage/all-die", "*", "leader , leaderless true, down [elm fir oak]"},
	} {
		r := reportOf(t, ofNodes(inputOf(t, capturetest.Path(t, c.folder)).files, c.only))
		require.Len(t, r.AtEnd, 1)
		names, end := map[string]string{}, r.AtEnd[0]
		for _, n := range r.Nodes {
			names[n.ID] = n.Name
		}
		var down []string
		for _, id := range end.Down {
			down = append(down, names[id])
		}
		slices.Sort(down)
		leaderless, err := json.Marshal(end.Leaderless)
		require.NoError(t, err)
		got := fmt.Sprintf("leader %s, leaderless %s, down %v", names[*cmp.Or(end.Leader, new(""))], leaderless, down)
		assert.Equal(t, c.want, got, "%s of %s", c.only, c.folder)
	}
}

func TestNoLeaderIsNamedAfterTheMastersLogsEnd(t *testing.T) {
	firstProcesses := slices.DeleteFunc(kuduOperation(t, "cold"), func(c captured) bool {
		return strings.HasPrefix(c.name, "m") && strings.Contains(c.name, "-045554")
	})
	end := reportOf(t, firstProcesses).AtEnd[0]
	assert.Nil(t, end.Leader)
	assert.Contains(t, end.Text, "the logs of m1, m2 and m3 end earlier")
}

func TestALogThatEndsWithAShutdownShowsNoPartition(t *testing.T) {
	logs := slices.Clone(inputOf(t, capturetest.Path(t, "cases/field/rolling-3.6")).files)
	m1 := &logs[slices.IndexFunc(logs, func(c captured) bool { return c.name == "m1.log" })]
	closed := bytes.Index(m1.data, []byte("closed etcd server"))
	m1.data = m1.data[:closed+bytes.IndexByte(m1.data[closed:], '\n')+1]
	assertSays(t, strings.Join(reportOf(t, logs).Summary, "\n"), []string{"m1", "shut down", "!cut off"})
}
