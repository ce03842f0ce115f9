package raftnode

import (
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
)

func TestEtcdMembersTickInPhasesOfTheirOwn(t *testing.T) {
	g := newGroup(t, Options{Etcd: true})
	phases := map[trace.Time]bool{}
	for _, m := range g.members() {
		phases[m.timers[Timer{Kind: TickTimer}]] = true
	}
	require.Len(t, phases, 3)
}

// A member whose peers are frozen campaigns once for each timeout that it draws, exactly at the deadline that it has
// recorded in the trace.
func TestTheEtcdTimeoutIsTenToNineteenTicks(t *testing.T) {
	g := newGroup(t, Options{Etcd: true})
	m := g.members()[0]
	for _, other := range g.others(m) {
		other.frozen = true
	}
	lengths := map[trace.Time]bool{}
	for term := range uint64(200) {
		deadline, _ := m.node.recorded().Timer.Get()
		if term > 0 {
			lengths[(trace.Time(deadline)-g.now)/m.node.Heartbeat] = true
		}
		g.run(trace.Time(deadline) - 1)
		require.Equal(t, term, m.node.Term())
		g.run(trace.Time(deadline))
		require.Equal(t, term+1, m.node.Term())
	}
	require.Len(t, lengths, etcdTicks)
	for ticks := range trace.Time(etcdTicks) {
		require.True(t, lengths[etcdTicks+ticks])
	}
}

func TestTheEtcdTimeoutStandsStillInAPause(t *testing.T) {
	g := newGroup(t, Options{Etcd: true})
	m := g.members()[0]
	phase := m.timers[Timer{Kind: TickTimer}] % m.node.Heartbeat
	for _, each := range g.members() {
		each.frozen = true
	}
	g.run(60_000_000)
	m.frozen = false
	g.run(g.now + (etcdTicks-2)*m.node.Heartbeat)
	require.Zero(t, m.node.Term())
	require.Equal(t, phase, m.timers[Timer{Kind: TickTimer}]%m.node.Heartbeat)
}

func TestAnEtcdLeaderBeatsOnlyAtItsTicks(t *testing.T) {
	g := newGroup(t, Options{Etcd: true})
	g.run(20_000_000)
	l := g.leader()
	require.True(t, proposed(l.node, "x"))
	g.run(g.now + 1)
	before := g.calls
	g.run(g.now + 20*l.node.Heartbeat)
	require.EqualValues(t, 2*20, g.calls-before)
}
