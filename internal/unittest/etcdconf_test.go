package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/internal/rehearsal/etcdconf"
)

func TestEtcdAcceptsTimersWithinItsLimits(t *testing.T) {
	for timers, want := range map[etcdconf.Timers]bool{
		{Heartbeat: 100_000, Election: 500_000}:    true,
		{Heartbeat: 100_000, Election: 499_000}:    false,
		{Heartbeat: 100_000, Election: 50_000_000}: true,
		{Heartbeat: 100_000, Election: 50_001_000}: false,
		{Heartbeat: 100_500, Election: 1_000_000}:  false,
		{Heartbeat: 0, Election: 1_000_000}:        false,
	} {
		assert.Equal(t, want, timers.Valid(), timers)
	}
}

func TestAShorterElectionTimeoutShortensTheHeartbeatIntervalOnlyIfItMust(t *testing.T) {
	for name, c := range map[string]struct{ before, after etcdconf.Timers }{
		"longer timeout":          {etcdconf.Timers{Heartbeat: 100_000, Election: 1_000_000}, etcdconf.Timers{Heartbeat: 100_000, Election: 5_000_000}},
		"ten intervals are kept":  {etcdconf.Timers{Heartbeat: 100_000, Election: 1_000_000}, etcdconf.Timers{Heartbeat: 50_000, Election: 500_000}},
		"five intervals are kept": {etcdconf.Timers{Heartbeat: 500_000, Election: 2_500_000}, etcdconf.Timers{Heartbeat: 250_000, Election: 1_250_000}},
		"more than ten remain":    {etcdconf.Timers{Heartbeat: 100_000, Election: 5_000_000}, etcdconf.Timers{Heartbeat: 100_000, Election: 2_500_000}},
	} {
		assert.Equal(t, c.after, c.before.WithElection(c.after.Election), name)
	}
}
