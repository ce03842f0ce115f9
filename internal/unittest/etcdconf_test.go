package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/internal/rehearsal/etcdconf"
)

func TestEtcdAcceptsTimersWithinItsLimits(t *testing.T) {
	for timers, want := range map[etcdconf.Timers]bool{
		{100_000, 500_000}:    true,
		{100_000, 499_000}:    false,
		{100_000, 50_000_000}: true,
		{100_000, 50_001_000}: false,
		{100_500, 1_000_000}:  false,
		{0, 1_000_000}:        false,
	} {
		assert.Equal(t, want, timers.Valid(), timers)
	}
}

func TestAShorterElectionTimeoutShortensTheHeartbeatIntervalOnlyIfItMust(t *testing.T) {
	for name, c := range map[string]struct{ before, after etcdconf.Timers }{
		"longer timeout":          {etcdconf.Timers{100_000, 1_000_000}, etcdconf.Timers{100_000, 5_000_000}},
		"ten intervals are kept":  {etcdconf.Timers{100_000, 1_000_000}, etcdconf.Timers{50_000, 500_000}},
		"five intervals are kept": {etcdconf.Timers{500_000, 2_500_000}, etcdconf.Timers{250_000, 1_250_000}},
		"more than ten remain":    {etcdconf.Timers{100_000, 5_000_000}, etcdconf.Timers{100_000, 2_500_000}},
	} {
		assert.Equal(t, c.after, c.before.WithElection(c.after.Election), name)
	}
}
