package replayprint

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/replay/report"
)

func TestWarningsByHourAreOneRowForANodeAndDay(t *testing.T) {
	r, out := report.Report{Nodes: []report.Node{{ID: "a1", Name: "oak"}}}, &strings.Builder{}
	writeHours(out, r)
	assert.Empty(t, out.String())
	r.WarningsByHour = []report.HourCount{
		{Node: "a1", Hour: "2026-03-01T00:00:00.000000Z", Count: 3},
		{Node: "a1", Hour: "2026-03-01T06:00:00.000000Z", Count: 120},
		{Node: "a1", Hour: "2026-03-03T23:00:00.000000Z", Count: 10},
	}
	writeHours(out, r)
	assert.Contains(t, out.String(), "  2026-03-01  1.....3.................  oak: 123\n"+
		"  2026-03-03  .......................2  oak: 10\n")
}
