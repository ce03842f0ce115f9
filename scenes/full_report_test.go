package scenes_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/scenes"
)

func TestAFullReportIsDatedByTheLatest(t *testing.T) {
	sc, err := scenes.Find("kudu-1353-stuck-alter")
	require.NoError(t, err)
	for variant, want := range map[string]uint64{"default": 1, "full-report": 3} {
		run, err := sc.Run(scenes.Options{Variant: variant, Details: true})
		require.NoError(t, err)
		at := run.Trace.Cursor()
		at.Seek(trace.EventID(len(run.Trace.Events) - 1))
		m := new(query.Index).At(at).ReplicaMap(run.Trace.Lookup("M1"), run.Trace.MainGroup())
		servers, term := m.FullReports()
		assert.Equal(t, 3, servers, variant)
		assert.Equal(t, want, term, variant)
	}
}

func TestOnlyFollowersThatReadReportsKnowTheTabletsLeaderWhenElected(t *testing.T) {
	sc, err := scenes.Find("kudu-1353-stuck-alter")
	require.NoError(t, err)
	const elected = 5
	for heartbeats, knows := range map[string]bool{"all-read": true, "all": false} {
		settings := []trace.Setting{{Key: "tserver-heartbeats", Value: heartbeats}}
		run, err := sc.Run(scenes.Options{Variant: "followers-read", Settings: settings, Details: true})
		require.NoError(t, err)
		at := run.Trace.Cursor()
		at.SeekTime(run.Trace.TimeOf(run.Stops[elected].Event) + 1_000_000)
		m := new(query.Index).At(at).ReplicaMap(run.Trace.Lookup("M1"), run.Trace.MainGroup())
		_, term := m.FullReports()
		assert.EqualValues(t, 1, term, "%s: no new full report has helped", heartbeats)
		assert.Equal(t, knows, m.Tablets[0].MappedLeader != "", heartbeats)
	}
}

func TestWhyAnAlterIsNotDoneNamesTheLessonsCause(t *testing.T) {
	for id, cause := range map[string]string{
		"kudu-1353-stuck-alter": "no report since its election has named the tablet's leader",
		"kudu-1374":             "It has no task that sends the alter",
	} {
		sc, err := scenes.Find(id)
		require.NoError(t, err)
		run, err := sc.Run(scenes.Options{Details: true})
		require.NoError(t, err)
		reply := run.Stops[run.DecisiveStop()-1].Event
		for e := run.Trace.Events; !e[reply].Kind.IsSend() || run.Trace.Text(e[reply].Text) != "not yet"; {
			reply--
		}
		assert.Contains(t, query.DecidingRule(run.Trace, reply), cause, id)
	}
}
