package scenes

import (
	"os"
	"slices"
	"testing"

	"tabletop/engine/trace/query"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The stops of these scenes say what a real Kudu did under the same faults, or what its source does.
func TestTheModelDoesWhatKuduDoes(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"no-majority", "failed-write", "master-wiped"} {
		text, err := os.ReadFile("testdata/" + name + ".scene")
		require.NoError(t, err)
		s, err := Parse(name, text)
		require.NoError(t, err)
		r := run(t, s, Options{})
		require.NotEmpty(t, r.Stops)
		for _, stop := range r.Stops {
			assert.True(t, stop.Occurred, "%s Instead: %s", stop.Caption, stop.Instead)
		}
		assert.True(t, r.AsDocumented, name)
	}
}

// With Kudu's defaults a master gives up on a server long before a tablet's leader does.
func TestTheLessonPlacesNoReplicaOnADeadServer(t *testing.T) {
	t.Parallel()
	hasNewReplica := func(o Options) bool {
		r := run(t, find(t, "kudu-server-dies"), o)
		failedWrite := r.Stops[7].Event // no running server is left to take a replica
		return slices.ContainsFunc(new(query.TabletReader).Read(r.Trace).All, func(h *query.TabletHistory) bool {
			status, _ := h.At(failedWrite)
			return len(status.Replicas) > 3
		})
	}
	assert.False(t, hasNewReplica(Options{}))
	assert.True(t, hasNewReplica(Options{Settings: set("presumed-dead", "60s")}))
}
