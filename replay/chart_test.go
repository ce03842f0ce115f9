package replay_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace/chronicle"
	"tabletop/replay/report"
)

// lanesOf returns what each lane of the worst incident's chart shows, in order of time.
func lanesOf(t *testing.T, r report.Report) map[string][]chronicle.Look {
	chart, all := r.Account(r.Ranked()[0]).Chart, map[string][]chronicle.Look{}
	require.NotNil(t, chart)
	for _, lane := range chart.Lanes {
		for _, bar := range lane.Bars {
			all[lane.Name] = append(all[lane.Name], bar.Look)
		}
	}
	return all
}

func TestAChartHasTheLeadersAndEveryFaultOfItsTime(t *testing.T) {
	const leads, paused, noLeader = chronicle.Leads, chronicle.Look(chronicle.Paused), chronicle.Look(chronicle.NoLeader)
	in := recordedInput(t, "scenes/recorded/kudu-3266-recorded")
	assert.Equal(t, map[string][]chronicle.Look{
		"clients": {chronicle.Look(chronicle.WrongAnswers)}, "masters": {noLeader, noLeader, noLeader},
		"m1": {leads, paused}, "m2": {leads, paused}, "m3": {paused, leads},
	}, lanesOf(t, in.report(t)))

	withoutM1 := slices.DeleteFunc(in.logs(), func(f captured) bool { return f.name == "m1.log" })
	assert.Equal(t, map[string][]chronicle.Look{
		"clients": {chronicle.Look(chronicle.WrongAnswers)}, "masters": {noLeader, noLeader}, "m2": {leads, leads}, "m3": {leads},
	}, lanesOf(t, read(t, withoutM1, userOptions()).Report), "m2 is not drawn as leading while there was no leader")
}

func TestACutIsDrawnFromItsEffectToItsLastComplaint(t *testing.T) {
	r := recordedInput(t, "trials/judged/15101-again").report(t)
	own := r.Incidents[r.Ranked()[0]].States
	require.Len(t, own.Nodes, 1)
	require.Len(t, own.Nodes[0].Intervals, 1)
	cut := own.Nodes[0].Intervals[0]
	assert.Equal(t, report.StateCutOff, cut.State)
	// The port was closed from 11:11:20.2 to 11:11:32.3.
	assert.Equal(t, [2]string{"11:11:22", "11:11:31"}, [2]string{cut.From[11:19], cut.To[11:19]})
}
