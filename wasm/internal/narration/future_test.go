package narration

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/service"
	"tabletop/internal/testkit/testsize"
	"tabletop/wasm/internal/protocol"
)

// These tests hold what the troubles say against what the engine does next.

// copied returns a run that has the same past, and a future of its own.
func (p playground) copied(s sandbox) sandbox {
	twin := openSandbox(s.t, p.scene, p.settings...)
	for _, action := range s.run.Journal[len(twin.run.Journal):] {
		twin.run.Redo(action)
	}
	twin.runTo(s.trace.End())
	return twin
}

// comesTrue runs on until a condition holds, but at most for the time that a few replacements of a replica take.
func (s sandbox) comesTrue(holds func() bool) bool {
	for end := s.trace.End() + 240*second; !holds() && s.trace.End() < end; {
		s.play("500ms")
	}
	return holds()
}

// hasSucceededSince reads the clients' own record, so that it does not depend on the narrator's model.
func (s sandbox) hasSucceededSince(at trace.Time, kind service.Kind) bool {
	succeeded := func(r service.Request) bool { return r.Return >= at && r.OutcomeAt(s.now()) != service.Failed }
	return slices.ContainsFunc(s.clients.log.Series, func(series *service.Series) bool {
		return series.Kind == kind && slices.ContainsFunc(series.Requests, succeeded)
	})
}

// canWrite has the second client, whose links are never cut alone, write a key at each node in turn.
func (s sandbox) canWrite(keyAndOptions string) bool {
	client, since := trace.NodeID(len(s.trace.Nodes())), s.trace.End()
	s.play("workload " + keyAndOptions + " by=" + s.trace.Node(client).ID)
	kind := service.Kind{Routine: true, Client: client, Verb: label.CompareAndSet}
	return s.comesTrue(func() bool { return s.hasSucceededSince(since, kind) })
}

// isOverSoon reports whether the cost or the risk of a trouble ends without a further command.
func (s sandbox) isOverSoon(t trouble) bool {
	since := s.trace.End()
	if len(t.stranded) > 0 {
		return s.canWrite("0 at=" + s.trace.Node(t.stranded[0]).ID)
	}
	isServed := func(c cost) bool {
		return s.comesTrue(func() bool { return s.hasSucceededSince(since, c.series.Kind) })
	}
	recovers := func(name groupName) bool {
		if name.isKey() {
			return s.canWrite(name.key)
		}
		g := s.cluster.group(name.id)
		if t.effect == votersMissing {
			return s.comesTrue(func() bool { return len(g.working) >= g.wanted })
		}
		return s.comesTrue(func() bool { return g.leader != 0 })
	}
	return every(t.waits.costs(), isServed) && every(t.groups, recovers)
}

// needsLaterTry reports whether the next success of some waiting requests is preceded by a new message of their client.
func (s sandbox) needsLaterTry(t trouble) bool {
	since, series := s.step.last, t.waits[0].series
	s.isOverSoon(t)
	for _, twin := range s.clients.log.Series {
		if twin.Kind != series.Kind {
			continue
		}
		i := slices.IndexFunc(twin.Requests, func(r service.Request) bool {
			return r.End > since && r.OutcomeAt(s.now()) != service.Failed
		})
		for id := since + 1; i >= 0 && id < twin.Requests[i].End; id++ {
			if s.trace.Events[id].Kind == trace.Request && query.InvokeBehind(s.trace, id) == twin.Requests[i].Invoke {
				return true
			}
		}
	}
	return false
}

// repair gives a trouble's commands, and waits for the answer to each request as the page does.
func (s sandbox) repair(t protocol.Trouble) {
	isOperators := func(c *call) bool { return c.workload == nil }
	for _, command := range t.Commands {
		s.play(command)
		s.comesTrue(func() bool { return !slices.ContainsFunc(s.clients.calls, isOperators) })
	}
}

func (p playground) checkTroubles(t *testing.T, s sandbox) {
	for i, listed := range s.bulletinAt(s.step.last).troubles {
		said := s.TroublesAt(s.step.last)[i]
		if said.Passes || said.Grave && listed.outlook == stays {
			assert.Equal(t, said.Passes, p.copied(s).isOverSoon(listed), "left alone: %+v", said)
		}
		if strings.HasPrefix(said.Outlook, "A later try") {
			assert.True(t, p.copied(s).needsLaterTry(listed), "%+v", said)
		}
		if said.Repair == "" {
			continue
		}
		repaired := p.copied(s)
		repaired.repair(said)
		repaired.play("3s")
		assert.NotContains(t, repaired.TroublesAt(repaired.step.last), said)
		assert.True(t, !said.Grave || repaired.isOverSoon(listed), "repaired: %+v", said)
	}
}

// checkWorkingGroups has a new client write to each group that is said to work, if the client can find and reach it.
func (p playground) checkWorkingGroups(t *testing.T, s sandbox) {
	c, nodes := &s.cluster, s.trace.Nodes()
	client, name := trace.NodeID(len(nodes)), nodes[len(nodes)-1].ID
	for _, g := range c.groups {
		if !c.exists(g) || g.leader == 0 || !c.linked(client, g.leader) {
			continue
		}
		kind := service.Kind{Routine: true, Client: client, Verb: label.Put}
		command := fmt.Sprintf("workload z at=%s by=%s", s.trace.Node(g.leader).ID, name)
		if len(c.servers) > 0 {
			kind.Verb, kind.Table, kind.Tablet = label.Write, g.name.table, g.name.number
			command = "workload orders by=" + name
			if g == c.main || !c.willGetThrough(&fact{topic: topic{kind: outage, series: &service.Series{Kind: kind}}}) {
				continue
			}
		}
		twin := p.copied(s)
		twin.play(command)
		assert.True(t, twin.comesTrue(func() bool { return twin.hasSucceededSince(s.trace.End(), kind) }), "%+v", g.name)
	}
}

func TestTroublesHoldAgainstTheFuture(t *testing.T) {
	testsize.NeedsFull(t)
	kudu := []string{"clients=2", "considered-failed=25s"}
	etcd, opening := []string{"clog NODE ANY", "cut ANY NODE", "slow-disk NODE 200ms"}, []string{"3s", "workload x"}
	for i, p := range []playground{
		{scene: "kudu-live", settings: kudu, moves: []string{"clog NODE ANY", "wipe-server NODE", "enter-maintenance NODE"}},
		{scene: "kudu-live", settings: kudu, moves: slices.Repeat([]string{"crash NODE", "wipe NODE", "wipe NODE"}, 4)},
		{scene: "sandbox-etcd", settings: []string{"client-count=2"}, opening: opening, moves: etcd},
		{scene: "sandbox-etcd", settings: []string{"client-count=2", "check-quorum=false"}, opening: opening, moves: etcd},
		{scene: "cassandra-live", settings: []string{"client-count=2"}, moves: []string{"crash NODE", "clog NODE ANY"}},
		{scene: "kudu-live", settings: kudu, moves: []string{"delay NODE ANY 2s", "drop NODE ANY 70%"}, length: 3},
	} {
		for seed := range testsize.Seeds[uint64](5) {
			t.Run(fmt.Sprint(i, "/", seed), func(t *testing.T) {
				s, script := p.improvise(t, seed)
				t.Log(strings.Join(script, ", "))
				p.checkTroubles(t, s)
				p.checkWorkingGroups(t, s)
			})
		}
	}
}

func TestNoWriteIsPromisedThroughANodeThatIsAboutToLearnOfAPendingReplica(t *testing.T) {
	s := openSandbox(t, "cassandra-live")
	s.play("split node1", "4s", "join node5", "2s", "crash node5", "crash node4", "partition node1 client", "7s")
	s.play("heal")
	for _, said := range s.TroublesAt(s.step.last) {
		assert.False(t, said.Passes, "%+v", said)
	}
	assert.False(t, s.isOverSoon(s.bulletinAt(s.step.last).troubles[0]))
}

func TestTheFutureRefutesAPromiseThatLacksASpareServer(t *testing.T) {
	s := openSandbox(t, "kudu-live", "considered-failed=25s")
	s.play("crash ts-1", "5s")
	promised := s.bulletinAt(s.step.last).troubles[0]
	require.Equal(t, passes, promised.outlook)
	s.play("enter-maintenance ts-4", "1s")
	assert.False(t, s.TroublesAt(s.step.last)[0].Passes)
	assert.False(t, s.isOverSoon(promised))
}
