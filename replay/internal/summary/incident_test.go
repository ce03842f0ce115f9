package summary

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/replay/report"
)

func TestATabletServerDoesNotChangeTheLeadingMaster(t *testing.T) {
	at := func(second int64) string { return report.Stamp((1_800_000_000 + second) * 1_000_000) }
	crash := func(node string, from, to int64) report.Incident {
		return report.Incident{From: at(from), To: at(to),
			Cause: report.Cause{Kind: report.CauseCrash, Nodes: []string{node}, Spans: []report.Span{{From: at(from), To: at(to)}}}}
	}
	r := report.Report{Clusters: 1,
		Nodes: []report.Node{{ID: "m1", Name: "m1", Kind: "master"}, {ID: "m2", Name: "m2", Kind: "master"}, {ID: "t1", Name: "t1", Kind: "tserver"}},
		Leaders: []report.Leader{{Group: trace.SysCatalog, Node: "m1", Term: 1, From: at(0), FromKnown: true},
			{Group: trace.SysCatalog, Node: "m2", Term: 2, From: at(103), FromKnown: true}},
		Incidents: []report.Incident{crash("m1", 100, 101), crash("t1", 102, 110)}}
	Conclude(&r, NewEvidence())
	require.Len(t, r.Incidents, 2)
	assert.Contains(t, r.Incidents[0].Headline, "m1 lost its place as leader to m2")
	assert.NotContains(t, r.Incidents[1].Headline, "lost its place")
}
