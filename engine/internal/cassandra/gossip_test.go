package cassandra_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
)

// noted returns the time of a node's first note that begins with text, or -1 if there is none.
func (r ring) noted(node, text string) trace.Time {
	t := r.trace()
	i := slices.IndexFunc(t.Events, func(e trace.Event) bool {
		return e.Kind == trace.Note && e.Node == t.Lookup(node) && strings.HasPrefix(t.Text(e.Text), text)
	})
	if i < 0 {
		return -1
	}
	return t.Events[i].At
}

// On real nodes, nobody noticed a pause of 12 s. A longer pause or a kill was noticed after 18 to 20 s.
func TestTheFailureDetector(t *testing.T) {
	for seed := range testsize.Seeds[uint64](5) {
		r := start(t, seed+1, "a b c", "")
		r.do("wait 5s; pause c; wait 12s; resume c; wait 13s")
		assert.Negative(t, r.noted("a", "c is down"))
		r.do("pause c; wait 25s")
		assert.InDelta(t, 49_000_000, int64(r.noted("a", "c is down")), 2_500_000)
		r.do("resume c; wait 10s")
		assert.Equal(t, "UP", r.cell("a", trace.Memory, "sees c"))
		assert.Negative(t, r.noted("c", "a is down"), "who was paused does not blame the others")
	}
}

func TestACrashKeepsPaxosStateAndLosesTheGossipView(t *testing.T) {
	r := start(t, 1, "a b c", "")
	r.do("insert 0 x; wait 1s; crash b")
	assert.Equal(t, "x (key=0, ballot 1)", r.cell("b", trace.Disk, "committed/0"))
	assert.Empty(t, r.cell("b", trace.Memory, "sees a"))
	r.do("wait 1s; restart b")
	assert.Equal(t, "DOWN", r.cell("b", trace.Memory, "sees a"))
	assert.Equal(t, "2", r.cell("b", trace.Disk, "generation"))
	r.do("wait 1s; crash a; read 0")
	assert.Positive(t, r.noted("c", "b has restarted"))
	assert.Equal(t, []string{"applied", "x"}, r.results())
}

func TestWithoutAQuorumAWriteTimesOutAndLaterIsUnavailable(t *testing.T) {
	for _, paxos := range []string{"paxos=v1", "paxos=v2"} {
		r := start(t, 1, "a b c", "", paxos)
		r.do("crash b; crash c; insert 0 x; wait 25s; insert 0 y; read 0; insert 0 z at=b")
		results := r.results()
		assert.Equal(t, []string{"timeout 1 of 2", "UnavailableException: 2 required, but only 1 alive",
			"UnavailableException: 2 required, but only 1 alive",
			"NoHostAvailableException: b refused the connection"}, results)
	}
}

// A read's deadline is 5 s, but the sweep for expired callbacks fails its requests earlier.
func TestTheSweepEndsAReadBeforeItsDeadline(t *testing.T) {
	r := startCASTest(t, 1)
	r.do("wait 200ms; pause node3; pause node4; read 0 at=node2")
	read := r.operations()[0]
	assert.Equal(t, "ReadTimeoutException: received 1 of 2 required responses", read.Result)
	assert.InDelta(t, 1_500_000, int64(read.Return), 5_000)
}

func TestGossipRepairsAStaleRing(t *testing.T) {
	r := start(t, 1, "a b c d", "")
	r.do("forget a d")
	assert.Equal(t, "b c a (token -3485513579396041028)", r.cell("a", trace.Memory, "owners/0"))
	r.do("wait 1100ms")
	assert.Equal(t, "b c d (token -3485513579396041028)", r.cell("a", trace.Memory, "owners/0"))
	assert.Equal(t, "UP", r.cell("a", trace.Memory, "sees d"))
}

func TestNodesJoinAndLeaveWithTheirRows(t *testing.T) {
	for _, paxos := range []string{"paxos=v1", "paxos=v2"} {
		r := start(t, 1, "a b c", "d", paxos)
		r.do("insert 0 x; join d; wait 3s")
		assert.Equal(t, "b c a + d (token -3485513579396041028)", r.cell("a", trace.Memory, "owners/0"))
		r.do("wait 6s")
		assert.Equal(t, "b c d (token -3485513579396041028)", r.cell("a", trace.Memory, "owners/0"))
		assert.Equal(t, "x", r.cell("d", trace.Disk, "row/0"))
		r.do("cas 0 x y; decommission b; wait 3s")
		assert.Equal(t, "b c d + a (token -3485513579396041028)", r.cell("c", trace.Memory, "owners/0"))
		r.do("wait 6s; crash b; crash c; read 0 at=a")
		assert.Equal(t, "LEFT", r.cell("a", trace.Memory, "ring/b"))
		assert.Equal(t, []string{"applied", "applied", "y"}, r.results())
		assert.Equal(t, new(true), check.Check(r.trace()).Linearizable)
	}
}

func TestAJoiningNodeThatDiesIsForgottenAfterFiveMinutes(t *testing.T) {
	r := start(t, 1, "a b c", "d")
	r.do("join d; wait 3s; crash d; wait 295s")
	assert.Equal(t, "BOOT", r.cell("a", trace.Memory, "ring/d"))
	r.do("wait 10s")
	assert.Equal(t, "REMOVED", r.cell("a", trace.Memory, "sees d"))
	assert.Equal(t, "b c a (token -3485513579396041028)", r.cell("a", trace.Memory, "owners/0"))
}

func TestCommandsThatCannotBeCarriedOutSayWhy(t *testing.T) {
	for command, want := range map[string]string{
		"insert x 1":             `key "x": want a number from 0 to 99`,
		"insert 0 at=a":          "want a value before the option at=a",
		"insert 0 null":          "is reserved",
		"insert 0 a<b":           "want up to 16 letters",
		"insert 0 x at=z":        "at=z: want one of a, b, c, d",
		"insert 0 x commit=all":  "want quorum, one or any",
		"read 0 tries=2":         `unknown option "tries=2"`,
		"cas 0 x":                "want cas KEY OLD NEW",
		"filter a b PAXOS_X":     `unknown verb "PAXOS_X": want, joined by commas, any of prepare,`,
		"forget a a":             "cannot forget itself",
		"forget a client":        "client is not a node of the ring",
		"learn a b UP":           "want BOOT, NORMAL or LEFT",
		"learn a d":              "d has not joined",
		"join a":                 "has been started before",
		"decommission a":         "fewer nodes would be left than the replication factor, 3",
		"pause leader":           `unknown node "leader": want one of a, b, c, d, client, paused`,
		"create-table something": "unknown command",
	} {
		r := start(t, 1, "a b c", "d")
		events := r.Record().Len()
		require.ErrorContains(t, r.try(command), want)
		require.Equal(t, events, r.Record().Len(), command)
	}
}
