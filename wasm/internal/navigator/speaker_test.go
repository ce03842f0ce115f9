package navigator

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/internal/testkit/testsize"
	"tabletop/wasm/internal/protocol"
)

// click chooses the entry of a node's short menu whose label begins with some words. Without a node it chooses a button
// of the action bar.
func (h *learner) click(node, words string) {
	h.t.Helper()
	offered := h.Session().Menus().Common(node)
	i := slices.IndexFunc(offered, func(s protocol.Shortcut) bool { return strings.HasPrefix(s.Label, words) })
	require.GreaterOrEqual(h.t, i, 0, "%s has no %q among %v", node, words, offered)
	h.act(0, offered[i].Command)
}

// pass lets simulated time pass, and leaves the run playing.
func (h *learner) pass(d trace.Time) {
	h.send(script{Type: "seek", AtUs: new(h.ShortState().AtUs + d)})
	h.send(script{Type: "play"})
}

func (h *learner) leader() string {
	nodes := h.ShortState().Nodes
	return nodes[slices.IndexFunc(nodes, func(n protocol.Node) bool { return n.Role == "leader" && !n.Stale })].ID
}

func labels(shortcuts []protocol.Shortcut) (all []string) {
	for _, s := range shortcuts {
		all = append(all, s.Label)
	}
	return all
}

func TestAPausedMasterAnswersWronglyAtAnyPace(t *testing.T) {
	paces := testsize.Sample(t, []trace.Time{0, 700_000, 2_500_000, 12_000_000}, 2)
	if testsize.IsRelease() {
		paces = append(paces, 1000, 200_000, 1_200_000, 1_600_000, 2_000_000, 4_000_000, 9_900_000, 31_000_000, 70_000_000)
	}
	for _, scene := range []string{"kudu-live", "sandbox"} {
		for i := range len(paces) * len(paces) {
			beforeCreate, beforeAsk := paces[i/len(paces)], paces[i%len(paces)]
			t.Run(fmt.Sprint(scene, "/", beforeCreate, "/", beforeAsk), func(t *testing.T) {
				h := playing(t, scene)
				h.pass(3_000_000 + trace.Time(i)*37_123)
				master := h.leader()
				h.click(master, "Pause")
				h.pass(beforeCreate)
				h.click("", "Create a table")
				h.pass(beforeAsk)
				h.click(master, "Ask it for table-1")
				h.pass(100_000)
				assert.Equal(t, check.Anomaly, h.Lesson().Outcome, h.Place().String())
			})
		}
	}
}

func TestAskingAPausedMasterIsOneMoveWithARace(t *testing.T) {
	h := playing(t, "kudu-live")
	h.click("M1", "Pause")
	assert.NotContains(t, labels(h.Session().Menus().Common("M1"))[0], "Ask", "it lacks no table yet")
	h.click("", "Create a table")
	before := h.Lesson().Do
	h.click("M1", "Ask it for table-1")
	h.watch(15)
	require.NotNil(t, h.View().Waking)
	assert.Equal(t, "Client: does table-1 exist?", h.View().Waking.Racers[0])
	assert.True(t, h.race().Outcomes[0].Bad)
	assert.Equal(t, h.ShortState().TraceHash, visit(t, desktop, h.Place().String()).ShortState().TraceHash)

	h.order(1)
	h.watch(15)
	assert.False(t, h.race().Outcomes[0].Bad, "the other order is harmless")
	do(t, h.Navigator, script{Type: "undo"}, script{Type: "undo"})
	assert.Equal(t, before, h.Lesson().Do)

	for _, text := range []string{"ask-master M1 nothing", "ask-master ts-1 table-1", "ask-master M1", "heal-partition M1 X"} {
		assert.NotEmpty(t, h.Do(script{Type: "act", Text: text}).Error, text)
	}
}

func TestASandboxAsksForNoOrderByItself(t *testing.T) {
	for _, node := range []string{"M1", "ts-2"} {
		h := playing(t, "kudu-live")
		for _, command := range []string{
			"pause " + node, "write-row orders", "read-rows orders", "open-table orders masters=M1",
		} {
			h.act(2, command)
			require.True(t, h.ShortState().Playing, command)
		}
		h.send(script{Type: "stop"})
		assert.Nil(t, h.View().Waking)
		h.send(script{Type: "hold"})
		assert.NotNil(t, h.View().Waking)
		assert.True(t, h.View().Step, "the question is optional")
		h.send(script{Type: "play"})
		h.click(node, "Resume")
		assert.True(t, h.ShortState().Playing)
	}
}

func TestTheBarSwitchesTheWorkload(t *testing.T) {
	bar := func(h *learner) []string { return labels(h.Session().Menus().Requests("", "")) }
	assert.Equal(t, []string{"Stop writing", "Create a table"}, bar(playing(t, "kudu-live")))
	for _, scene := range []string{"kudu-live", "sandbox-etcd"} {
		h := playing(t, scene)
		if scene == "kudu-live" {
			h.click("", "Stop writing")
		}
		before := len(h.State().Operations)
		h.click("", "Keep writing")
		h.pass(5e6)
		h.click("", "Stop writing")
		made := len(h.State().Operations)
		assert.Greater(t, made-before, 10)
		h.pass(5e6)
		assert.Len(t, h.State().Operations, made)
		h.click("", "Keep writing")
		h.act(0, "crash client", "restart client")
		assert.Equal(t, "Keep writing", bar(h)[0], "a workload ends with its client")
	}
}

func TestAServersMenuReachesMaintenance(t *testing.T) {
	h := playing(t, "kudu-live")
	for _, entry := range []string{"Begin maintenance", "End maintenance", "Begin maintenance", "Cut off", "Reconnect"} {
		h.click("ts-1", entry)
		h.pass(1e6)
	}
}

func TestAPartitionIsHealedAsAWhole(t *testing.T) {
	for others, commands := range [][]string{{"split M1"}, {"partition ts-1 ts-2", "split M1"}} {
		h := playing(t, "kudu-live")
		faults := func() []query.LinkFault {
			return query.LinkFaults(h.Session().Trace(), h.Session().Player.Cursor().Event())
		}
		h.act(1, commands...)
		cut := faults()
		heal := h.Session().Menus().For(protocol.Target{Node: "M2", Peer: "M1"})[0]
		require.Equal(t, "Heal", heal.Label)
		text := heal.Verb
		for _, arg := range heal.Args {
			text += " " + arg.Value
		}
		h.act(1, text)
		assert.Len(t, faults(), others)
		h.send(script{Type: "undo"})
		assert.Equal(t, cut, faults())
	}
}

func TestACutOffMasterAnswersWrongly(t *testing.T) {
	for _, scene := range []string{"kudu-live", "sandbox"} {
		h := playing(t, scene)
		h.pass(3e6)
		old := h.leader()
		h.click(old, "Cut off")
		h.pass(6e6)
		h.click(h.leader(), "Create a table here")
		h.pass(100_000)
		assert.Equal(t, check.Clean, h.Lesson().Outcome, scene)
		h.click(old, "Ask it for table-1")
		h.pass(100_000)
		assert.Equal(t, check.Anomaly, h.Lesson().Outcome, scene)
	}
}

func TestFurtherMastersContinueTheNumberingOnlyIfTheSceneSaysSo(t *testing.T) {
	further := func(n *Navigator) []string { return []string{n.ShortState().Nodes[3].ID, n.ShortState().Nodes[4].ID} }
	n := learning(t, "kudu-live&set=master-count:4,spare-masters:1")
	assert.Equal(t, []string{"M4", "M5"}, further(n))

	withoutDots := strings.NewReplacer("kudu-live", "own", "M3 ...", "M3", "master-count", "master-count 4",
		"spare-masters", "spare-masters 1")
	assert.Equal(t, []string{"A", "B"}, further(openText(t, withoutDots.Replace(n.Session().Tree.Scene.Text))))
}

func TestOneClickSendsTwoContendingWrites(t *testing.T) {
	h := playing(t, "cassandra-live")
	h.click("", "Stop writing")
	h.act(0, "crash node1")
	for _, verb := range []string{"insert", "cas"} {
		h.pass(30e6)
		before, made := h.Lesson().Do, len(h.State().Operations)
		h.click("", "Two writes at once")
		assert.True(t, h.ShortState().Playing)
		h.send(script{Type: "undo"})
		assert.Equal(t, before, h.Lesson().Do)

		h.click("", "Two writes at once")
		h.pass(5e6)
		writes := h.State().Operations[made:]
		require.Len(t, writes, 2)
		assert.Equal(t, writes[0].CallUS, writes[1].CallUS)
		assert.NotEqual(t, writes[0].Server, writes[1].Server)
		assert.NotEqual(t, writes[0].Result == "applied", writes[1].Result == "applied", "exactly one is applied: %+v", writes)
		assert.Equal(t, verb, strings.Fields(writes[0].Op)[0])
	}
	h.act(0, "crash node2 node3")
	assert.NotContains(t, labels(h.Session().Menus().Requests("", "")), "Two writes at once")
	assert.NotEmpty(t, h.Do(script{Type: "act", Text: "write-twice client"}).Error)
}
