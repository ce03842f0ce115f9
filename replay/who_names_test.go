package replay_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Two nodes to which members.json gives one name are kept apart by their ids.
func TestOneNameForTwoNodes(t *testing.T) {
	log := yearless("1231", "23:59:58.000000", nodeA, 1, "Starting leader election (detected failure of leader "+nodeB+")")
	members := `{"members":{"` + nodeA + `":"m","` + nodeB + `":"m"}}`
	r := read(t, []captured{{"x.log", []byte(log)}, {"members.json", []byte(members)}}, options()).Report
	names := map[string]string{}
	for _, n := range r.Nodes {
		names[n.ID] = n.Name
	}
	require.Equal(t, map[string]string{nodeA: "m (" + nodeA + ")", nodeB: "m (" + nodeB + ")"}, names)
}

// A tablet server without a name gets none that members.json has given to another one.
func TestNamesThatAreTaken(t *testing.T) {
	a, b := strings.Repeat("a", 32), strings.Repeat("b", 32)
	log := dated(0, 1, strings.Repeat("4", 32), a, "[term 5 FOLLOWER]: Starting leader election (detected failure of leader "+b+")")
	r := read(t, []captured{{"x.log", []byte(log)}, {"members.json", []byte(`{"members":{"` + b + `":"T1"}}`)}}, options()).Report
	require.Len(t, r.Nodes, 2)
	require.Equal(t, []string{"T2", "T1"}, []string{r.Nodes[0].Name, r.Nodes[1].Name})
}

// A node of which only others speak is a node.
func TestALogThatNamesOnlyPeers(t *testing.T) {
	line := "INFO  [GossipStage:1] 2026-11-21 05:00:00,000 Gossiper.java:1253 - InetAddress /10.0.0.5:7000 is now DOWN\n"
	r := read(t, []captured{{"system.log", []byte(line)}}, options()).Report
	require.Len(t, r.Nodes, 2)
	require.Equal(t, []string{"10.0.0.5", "system"}, []string{r.Nodes[0].ID, r.Nodes[1].ID}, "and so is the writer")
}
