package replay_test

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace/chronicle"
	"tabletop/internal/testkit/testsize"
	"tabletop/replay/report"
)

// looksOf returns how the bars of each lane are drawn, in order and without repeats.
func looksOf(c *report.Chart) map[string][]chronicle.Look {
	all := map[string][]chronicle.Look{}
	for _, lane := range c.Lanes {
		for _, bar := range lane.Bars {
			all[lane.Name] = slices.Compact(append(all[lane.Name], bar.Look))
		}
	}
	return all
}

func TestAChartShowsOnlyWhatTheLogsCover(t *testing.T) {
	r := caseInput(t, "election/one-server-knows-no-leader").report(t)
	assert.NotContains(t, looksOf(r.Account(r.Ranked()[0]).Chart)["birch"], chronicle.Leads)

	r = caseInput(t, "identity/long-names-with-a-common-prefix").report(t)
	assert.Contains(t, looksOf(r.Account(0).Chart), "control-3")
}

// statesProblems lists the ways in which the nodes' states contradict each other, the end state or the incidents.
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
			// The end state also counts a node as down of which its peers show only that it does not answer.
			isDown := slices.Contains(end.Down, n.Node)
			wrong(last.State != report.StateSilent && (last.State == report.StateDown) != isDown, n.Name, "ends", string(last.State))
			wrong(end.Leader != nil && *end.Leader == n.Node && last.State != report.StateLeading, n.Name, "does not end leading")
			wrong(end.Leaderless != nil && *end.Leaderless && last.State == report.StateLeading, n.Name, "ends leading")
		}
		for _, o := range s.Outages {
			// The start of an incident may be an estimate, so it gets two seconds of tolerance.
			overlaps := func(n report.Incident) bool {
				return n.Cluster == s.Cluster && clockOf(n.From)-2*time.Second <= clockOf(o.To) && o.From <= n.To
			}
			ofTablets := o.Kind == chronicle.Unavailable || o.Kind == chronicle.UnderReplicated
			// Servers log one change of a tablet at slightly different times, which can look like a very short outage.
			momentary := ofTablets && clockOf(o.To)-clockOf(o.From) < time.Second
			// A client may get a wrong answer after the incident that caused it has ended.
			answered := o.Kind == chronicle.WrongAnswers
			mustBeInAnIncident := !momentary && !answered
			wrong(mustBeInAnIncident && !slices.ContainsFunc(r.Incidents, overlaps),
				string(o.Kind), "at", o.From, "is in no incident")
		}
	}
	return problems
}

func TestStatesAgreeWithTheEndAndTheIncidents(t *testing.T) {
	t.Parallel()
	outages := 0
	for _, swept := range sweptInputs(t) {
		r := swept.input(t).report(t)
		assert.Empty(t, statesProblems(r), swept.name)
		for _, s := range r.States {
			outages += len(s.Outages)
		}
	}
	require.Greater(t, outages, testsize.Choose(t, 5, 200))

	r := recordedInput(t, "random-faults/8123-all").report(t)
	r.AtEnd = slices.Clone(r.AtEnd)
	r.Incidents, r.AtEnd[0].Down = r.Incidents[:1], nil
	assert.Len(t, statesProblems(r), 2, "an outage without its incident, and a node that ends down unsaid")
}

func TestEachStepQuotesItsLine(t *testing.T) {
	r := caseInput(t, "slow-disk/leader-loses-its-place").report(t)
	var quotes []report.Quote
	for _, s := range r.Incidents[r.MainIncident(0)].Steps {
		isCauseOrElection := s.Kind == report.StepCause || strings.Contains(s.Text, "is elected")
		if s.Quote != nil && isCauseOrElection {
			quotes = append(quotes, *s.Quote)
		}
	}
	assert.Equal(t, []report.Quote{
		{Ref: report.Ref{File: "m1.log", Line: 9}, Stamp: "10:02:40.300000",
			Text: `slow fdatasync … took=1.7s`},
		{Ref: report.Ref{File: "m2.log", Line: 10}, Stamp: "10:02:40.340000", Text: "b2b2b2b2b2b2b2b2 became leader at term 5"},
	}, quotes)
}

func TestTheSummaryOfACutLink(t *testing.T) {
	want, err := os.ReadFile("testdata/cut-link.golden")
	require.NoError(t, err)
	logs := slices.DeleteFunc(capturedBelow(t, "testdata/incidents/link-leader-follower-3.7"), func(c captured) bool {
		return c.name == "truth.ndjson"
	})
	require.Equal(t, string(want), strings.Join(read(t, logs, options()).Report.Summary, "\n")+"\n")
}

func TestTheSummarySaysInItsThirdLineWhatClientsSaw(t *testing.T) {
	testsize.NeedsFull(t)
	assert.Contains(t, recordedInput(t, "captures/kudu/run1-3266").report(t).Summary[2], "The first wrong answer came at")
	assert.Contains(t, recordedInput(t, "captures/kudu/run2-ddl").report(t).Summary[2], "client operations got an answer")
}

func TestNobodyLeadsInAWindowAfterTheLastLine(t *testing.T) {
	o := options()
	o.Since = new(time.Date(2026, 12, 27, 0, 0, 0, 0, time.UTC).UnixMicro())
	logs := withoutHistory(recordedInput(t, "cases/field/kill-two-3.5").files)
	assert.NotContains(t, read(t, logs, o).Report.Summary[0], "led throughout")
}
