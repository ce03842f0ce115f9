package engine

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
)

func TestSeveralNodesAreHitAsIfOneAfterTheOther(t *testing.T) {
	together, singly := newCluster(t, 1), newCluster(t, 1)
	together.script(t, "5s", "pause B A", "1s", "resume A B first=C", "1s", "crash C A", "1s", "restart A C", "5s")
	singly.script(t, "5s", "pause B", "pause A", "1s", "resume A first=C", "resume B first=C", "1s",
		"crash C", "crash A", "1s", "restart A", "restart C", "5s")
	assert.Equal(t, trace.Hash(singly.Record().Trace()), trace.Hash(together.Record().Trace()))
}

func TestNoNodeIsHitIfOneIsRefused(t *testing.T) {
	c := newCluster(t, 1)
	c.script(t, "5s", "pause A", "crash B")
	before := c.Record().Len()
	for text, want := range map[string]string{
		"pause C A":          "A is not running",
		"crash A C B":        "B has crashed already",
		"restart B C":        "C has not crashed",
		"resume A C":         "C is not paused",
		"crash C X":          `unknown node "X"`,
		"crash C old-leader": "no leader has been followed",
		"resume first=C":     "want resume NODE…",
		"resume A first=C B": "want resume NODE…",
		"crash A first=C":    `unknown node "first=C"`,
	} {
		command, err := ParseCommand(text)
		require.NoError(t, err)
		assert.ErrorContains(t, c.Do(command), want, text)
		require.Equal(t, before, c.Record().Len(), text)
	}
}

func TestRolesAreResolvedBeforeTheFirstNodeIsHit(t *testing.T) {
	c := newCluster(t, 1)
	c.script(t, "5s", "pause A B", "resume B paused")
	stillPaused, err := c.Resolve("paused")
	require.NoError(t, err)
	assert.Equal(t, "A", c.Record().Info(stillPaused).ID)
}

// narrated gives commands to an etcd cluster, which supports every fault. It returns the trace's explanation of the
// last command.
func narrated(t *testing.T, commands ...string) string {
	nodes := map[string][]string{"members": {"A", "B", "C"}, "clients": {"client"}}
	c, err := New(Config{System: "etcd", Nodes: nodes, Header: trace.Header{Seed: 1}, Details: true})
	require.NoError(t, err)
	last := len(commands) - 1
	c.script(t, commands[:last]...)
	first := c.last() + 1
	c.do(t, commands[last])
	return c.Record().Trace().Reason(first).Rule
}

func TestCommandsAreNarrated(t *testing.T) {
	for commands, want := range map[string]string{
		"crash A B C A":          "A, B and C crash. They lose their memory, and keep their disks.",
		"crash A B;restart B A":  "B and A are restarted from their disks.",
		"pause A;isolate paused": "A is cut off from everyone, clients too.",
		"drop A B 30%":           "The link between A and B now loses 30% of its messages.",
		"slow-disk A 0s":         "The disk of A is fast again.",
		"clock-rate A 50":        "The clock of A now runs at 50% of the normal rate.",
		"clock-rate A 100":       "The clock of A runs at the normal rate.",
	} {
		assert.Equal(t, want, narrated(t, strings.Split(commands, ";")...))
	}
}

// This test catches a row of the fault table that has no implementation, or whose recovery or sentence does not fit its
// arguments.
func TestEveryFaultThatIsSearchedCanBeGivenAndEnded(t *testing.T) {
	example := strings.NewReplacer("NODE NODE", "A B", "NODE…", "A", "NODE", "A", "MEMBER", "A",
		"DURATION", "1s", "PERCENT", "50%", "{1}", "A", "{2}", "B")
	for row := range fault.All() {
		command := row.Name + " " + example.Replace(row.Args.Usage)
		if row.Draw != "" {
			assert.NotContains(t, narrated(t, command), "{")
		}
		if row.Recovery != "" {
			assert.NotContains(t, narrated(t, command, example.Replace(row.Recovery)), "{")
		}
	}
}
