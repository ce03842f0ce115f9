package replay_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/capturetest"
	"tabletop/replay/report"
)

// sentencesOf returns those of an account, a line each.
func sentencesOf(a report.Account) string {
	all := []string{a.Headline}
	for _, part := range a.Parts {
		all = append(all, part.Label+": "+part.Text)
	}
	for _, step := range a.Steps {
		all = append(all, step.At[11:19]+" "+step.Text)
		if step.Quote != nil {
			all = append(all, "> "+step.Quote.Text)
		}
	}
	for _, other := range a.Others {
		all = append(all, "Other: "+other.Text)
	}
	for _, line := range a.Lines {
		all = append(all, "> "+line.Text)
	}
	if a.NextStep != nil {
		all = append(all, "Next: "+a.NextStep.Text)
	}
	return strings.Join(all, "\n")
}

func TestTheAccountOfTheWorstIncident(t *testing.T) {
	const views = "testdata/views/"
	for folder, want := range map[string][]string{
		views + "8105-all": {"Harm: The cluster refused writes for 28.99 s.", "Other: There was no running leader", "!likely overloaded"},
		views + "8123-all": {"no leader from 11:05:06 on", "When m2 was shut down, 1 of 2 voters was left",
			"m1 is down; m3 has been removed from the cluster; too few members", "Next: Run `etcdctl endpoint status "},
		views + "8129-all": {"until the logs end, because m2 ran, and got no answer", "Harm: Reads timed out at m2 from 11:11:51 until the logs end",
			"when the leader m1 crashed or was killed (inferred), 1 of 3 voters was left", "reads still time out at m2"},
		views + "8184-all": {"m1 has handed over to m2", "!times out", "Other: m2 served nobody for 5.04 s"},
		views + "kudu-7013": {"m1 was leader without a majority for at least 12 s", "!until the logs end",
			"when m3 crashed or was killed (inferred), 1 of 3 voters was left"},
		views + "kudu-9105": {"when t4 ended while in maintenance mode (inferred), 2 tablets lost their majority",
			"Next: Run `ps -e -o pid,stat,comm` on the host that does not answer", "!backup", "!from here on"},
		views + "kudu-9108": {"there was no leader for at least 14 s", "Other: 2 of 13 tablets were unavailable",
			"one more failure would leave the masters without a majority", "Next: Run `kudu cluster ksck MASTERS`"},
		views + "kudu-9110": {"unavailable for at least 2.4 s and at most 13 s", "11:13:23 All logs fall silent", "!non-default flags"},
		capturetest.Path(t, "trials/kudu-operations/master-wiped-kill"): {
			"came back with an empty disk and could not vote; when ", "1 of 3 voters was left", "!such times",
			"Generated new instance metadata", "!Tablet server has"},
		views + "kudu-auto-join":                {"m2 led with no tablet server registered", "!Other:"}, // a master that joins refuses calls at first
		"../scenes/recorded/kudu-3266-recorded": {"Two leaders: m1 and m2 both claimed to lead", "only m2 could commit writes"},
		publicDir + "timeouts-untold":           {"Harm: 3 requests timed out at m3."},
	} {
		t.Run(folder, func(t *testing.T) {
			r := reportOf(t, logsOf(t, folder))
			assertSays(t, sentencesOf(r.Account(r.Ranked()[0])), want)
		})
	}
}

func TestSlowRequestsDuringAnOutageAreCounted(t *testing.T) {
	r := reportOf(t, logsOf(t, publicDir+"slow-count-cut"))
	assert.Contains(t, strings.Join(texts(r, "slow-requests"), "\n"), "40 more, of up to 340 ms, while a node was paused or down: 43 in all")
}

func TestAMasterThatWakesDoesNotUndoARename(t *testing.T) {
	var names []string
	for _, table := range reportOf(t, logsOf(t, "testdata/views/kudu-9401")).Tables {
		names = append(names, table.Name)
	}
	assert.ElementsMatch(t, []string{"events_v2", "metrics", "orders"}, names)
}

// looksOf returns those of each lane, in order.
func looksOf(c *report.Chart) map[string][]report.Look {
	all := map[string][]report.Look{}
	for _, lane := range c.Lanes {
		for _, bar := range lane.Bars {
			all[lane.Name] = slices.Compact(append(all[lane.Name], bar.Look))
		}
	}
	return all
}

func TestAChartShowsOnlyWhatTheLogsCover(t *testing.T) {
	r := reportOf(t, logsOf(t, publicDir+"leader-and-no-leader"))
	assert.NotContains(t, looksOf(r.Account(r.Ranked()[0]).Chart)["birch.example.test"], report.LookLeads)

	r = reportOf(t, logsOf(t, publicDir+"same-labels"))
	assert.Contains(t, looksOf(r.Account(0).Chart), "control-3")
}

// statesProblems returns how the states of a report disagree with themselves, its end states and its incidents.
func statesProblems(r report.Report) (problems []string) {
	wrong := func(holds bool, what ...string) {
		if holds {
			problems = append(problems, strings.Join(what, " "))
		}
	}
	for _, s := range r.States {
		end := r.AtEnd[s.Cluster]
		for _, n := range s.Nodes {
			at := s.From
			for _, i := range n.Intervals {
				wrong(i.From != at || i.To < i.From, n.Name, "has a gap or an overlap at", at)
				at = i.To
			}
			last := n.Intervals[len(n.Intervals)-1]
			wrong((last.State == report.StateDown) != slices.Contains(end.Down, n.Node), n.Name, "ends", string(last.State))
			wrong(end.Leader != nil && *end.Leader == n.Node && last.State != report.StateLeading, n.Name, "does not end leading")
			wrong(end.Leaderless != nil && *end.Leaderless && last.State == report.StateLeading, n.Name, "ends leading")
		}
		for _, o := range s.Outages {
			overlaps := func(n report.Incident) bool { // the beginning of a fault may be an estimate
				return n.Cluster == s.Cluster && clockOf(n.From)-2*time.Second <= clockOf(o.To) && o.From <= n.To
			}
			ofTablets := o.Kind == report.OutageUnavailable || o.Kind == report.OutageUnderReplicated
			passing := ofTablets && clockOf(o.To)-clockOf(o.From) < time.Second // the lines of one change come one after the other
			answered := o.Kind == report.OutageWrongAnswers                     // an answer may come after its incident
			wrong(!passing && !answered && !slices.ContainsFunc(r.Incidents, overlaps), string(o.Kind), "at", o.From, "is in no incident")
		}
	}
	return problems
}

func TestStatesAgreeWithTheEndAndTheIncidents(t *testing.T) {
	t.Parallel()
	outages := 0
	for _, dir := range auditedFolders(t) {
		whole, err := inputOf(t, dir).whole()
		if !hasServers(t, dir, whole, err) {
			continue
		}
		assert.Empty(t, statesProblems(whole.Report), dir)
		for _, s := range whole.Report.States {
			outages += len(s.Outages)
		}
	}
	require.Greater(t, outages, 200)

	r := reportOf(t, logsOf(t, "testdata/views/8123-all"))
	r.Incidents, r.AtEnd[0].Down = r.Incidents[:1], nil
	assert.Len(t, statesProblems(r), 2, "an outage without its incident, and a node that ends down unsaid")
}
