package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace/query"
	"tabletop/render/view/internal/text/machinetext"
)

func TestClockWordings(t *testing.T) {
	for name, c := range map[string]struct {
		clock query.Clock
		want  []string
	}{
		"correct":                    {query.Clock{}, nil},
		"off by under a millisecond": {query.Clock{Ahead: 999}, nil},
		"behind":                     {query.Clock{Ahead: -2_000_000}, []string{"Clock 2 s behind"}},
		"slow":                       {query.Clock{Gains: -50}, []string{"Clock at 50 %"}},
		"fast and ahead": {query.Clock{Gains: 10, Ahead: 1000},
			[]string{"Clock at 110 %, 1 ms ahead", "Clock at 110 %"}},
		"stopped": {query.Clock{Stopped: true, Gains: 10}, []string{"Clock stands still", "Clock stopped"}},
	} {
		m := machinetext.Machine{Clock: c.clock}
		assert.Equal(t, c.want, m.ClockWordings(), name)
		assert.Equal(t, c.want != nil, m.ClockOff(), name)
		assert.Equal(t, c.want != nil, m.Sentences() != "", name)
	}
}

func TestDiskWordings(t *testing.T) {
	stalled := query.Disk{Syncing: true, Stalled: true, Since: 1_000_000}
	stalled.Write.Takes = 3_000_000
	for name, c := range map[string]struct {
		disk query.Disk
		want []string
	}{
		"healthy":        {query.Disk{}, nil},
		"slow":           {query.Disk{Every: 200_000}, []string{"Slow disk: 200 ms a sync", "Slow disk"}},
		"about to stall": {query.Disk{Every: 200_000, Next: 3_000_000}, []string{"Disk will stall for 3 s", "Disk will stall"}},
		"stalled":        {stalled, []string{"Disk stalled: 2 s left", "Disk stalled"}},
	} {
		assert.Equal(t, c.want, machinetext.Machine{Disk: c.disk, Now: 2_000_000}.DiskWordings(), name)
	}
}
