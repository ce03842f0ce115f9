package cassandra_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
	"tabletop/engine/trace/coordination"
	"tabletop/internal/testkit/testsize"
)

// pendingReplica is a node whose token makes it a replica of key 0.
const pendingReplica = "d=2305843009213693952"

func TestAPendingReplicaCountsInTheSizeOfAQuorum(t *testing.T) {
	const unavailable = "UnavailableException: 3 required, but only 2 alive"
	for _, paxos := range []string{"paxos=v1", "paxos=v2"} {
		for _, write := range []string{"insert 0 x", "put 0 x"} {
			r := start(t, 1, "a b c", pendingReplica, paxos)
			r.do("join d; wait 3s; crash d c; wait 30s; " + write + " at=a")
			assert.Equal(t, []string{unavailable}, r.results(), "%s, %s", paxos, write)

			r = start(t, 1, "a b c", pendingReplica, paxos)
			r.do("crash c; wait 30s; " + write + " at=a")
			assert.NotContains(t, r.results()[0], "Exception", "without the joiner, two replicas are enough")
		}
	}
}

func TestAJoinFailsOnlyIfANodeThatItNeedsIsDown(t *testing.T) {
	// With one replica, the joiner takes rows only from the next node clockwise, which is c.
	for down, want := range map[string]string{"c": "BOOT", "b": "NORMAL"} {
		r := start(t, 1, "a b c", "d=4611686018427387904", "replication-factor=1")
		r.do("crash " + down + "; wait 30s; join d; wait 30s")
		assert.Equal(t, want, r.cell("a", trace.Memory, "ring/d"), down)
		assert.Equal(t, want == "BOOT", r.noted("d", coordination.CannotJoin+down) > 0, down)
	}
}

func TestAJoinerThatExitedJoinsOnceItsSourceIsBack(t *testing.T) {
	r := start(t, 1, "a b c", pendingReplica)
	r.do("pause c; join d; wait 60s; resume c; wait 10s")
	assert.Equal(t, "BOOT", r.cell("a", trace.Memory, "ring/d"))
	r.do("restart d; wait 20s")
	assert.Equal(t, "NORMAL", r.cell("a", trace.Memory, "ring/d"))
}

func TestAHealthyRingTakesAJoinerAfterTheShortestDelay(t *testing.T) {
	for seed := range testsize.Seeds[uint64](5) {
		r := start(t, seed+1, "a b c", pendingReplica, "ring-delay=1s")
		r.do("join d; wait 20s")
		assert.Equal(t, "NORMAL", r.cell("a", trace.Memory, "ring/d"), "seed %d", seed+1)
	}
}
