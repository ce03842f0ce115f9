package replay_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay"
)

func TestTheConfigurationIsTheOneThatTheClusterWasRecordedWith(t *testing.T) {
	const millisecond = 1000
	for name, want := range map[string]replay.Configuration{
		"cases/advice/etcd-slow-profile": {
			Version: replay.Version{Major: 3, Minor: 4}, Heartbeat: 500 * millisecond, ElectionTimeout: 2500 * millisecond,
		},
		"captures/etcd/run1": {
			Version: replay.Version{Major: 3, Minor: 7}, Heartbeat: 100 * millisecond, ElectionTimeout: 1000 * millisecond,
		},
	} {
		imported, err := recordedInput(t, name).whole()
		require.NoError(t, err)
		assert.Equal(t, want, imported.Configuration(0, imported.Trace.End()), name)
		assert.Equal(t, want.ElectionTimeout, imported.ElectionTimeout(0), name)
	}
}
