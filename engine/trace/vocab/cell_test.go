package vocab_test

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace/vocab"
)

var rewrite = flag.Bool("rewrite", false, "write the table of cells in README.md")

func TestEachKindOfCellIsDeclaredCompletelyAndOnce(t *testing.T) {
	for _, kind := range vocab.CellKinds() {
		found, name := vocab.KindOfCell(kind.Key + kind.Per)
		assert.Same(t, kind, found, "an earlier kind matches the key %q", kind.Key)
		assert.Equal(t, kind.Per, name)
		assert.NotZero(t, kind.Of, kind.Key)
		assert.NotZero(t, kind.Where, kind.Key)
		assert.NotEmpty(t, kind.Holds, kind.Key)
		if kind.Look == vocab.DrawnPlainly {
			assert.NotEmpty(t, kind.Headings, kind.Key)
		}
	}
}

func TestAnUndeclaredCellComesLastAndIsNotDrawn(t *testing.T) {
	kind, name := vocab.KindOfCell("decision/tx-1")
	assert.Equal(t, &vocab.CellKind{Key: "decision/tx-1", Look: vocab.NotDrawn, Rank: len(vocab.CellKinds())}, kind)
	assert.Empty(t, name)
}

func TestATermIsWrittenOutForReaders(t *testing.T) {
	kind, _ := vocab.KindOfCell(vocab.Heard.Key("t1"))
	for text, words := range map[string]string{"t12": "term 12", "term 3": "term 3", vocab.Unknown: vocab.Unknown} {
		assert.Equal(t, words, kind.Say(text))
	}
}

func TestSimulatedKeysLeaveOutOtherSystemsAndLogs(t *testing.T) {
	keys := vocab.SimulatedKeys(vocab.EtcdMember)
	assert.Subset(t, keys, []string{"key/*", "term"})
	assert.NotContains(t, keys, "table/*")
	assert.NotContains(t, keys, vocab.KeyVoters)
}

func TestTheTableOfCellsIsCurrent(t *testing.T) {
	holders := map[vocab.Holders]string{
		vocab.KuduMaster: "a master's", vocab.KuduServer: "a tablet server's", vocab.KuduClient: "a Kudu client's", vocab.EtcdMember: "a store's",
		vocab.CassandraNode: "a Cassandra node's", vocab.RaftMember: "a raft member's", vocab.KuduMaster | vocab.KuduServer: "a Kudu raft member's",
	}
	shelves := map[vocab.Shelves]string{vocab.OnDisk: "disk", vocab.InMemory: "memory", vocab.OnDisk | vocab.InMemory: "disk and memory"}
	var table strings.Builder
	table.WriteString("| key | where | text |\n|---|---|---|\n")
	for _, kind := range vocab.CellKinds() {
		require.Contains(t, holders, kind.Of, "give these holders a name")
		where := holders[kind.Of] + " " + shelves[kind.Where]
		if kind.InLogs {
			where += ", only from logs"
		}
		fmt.Fprintf(&table, "| `%s%s` | %s | %s |\n", kind.Key, kind.Per, where, kind.Holds)
	}

	const begin, end = "<!-- generated: cells -->\n", "<!-- end -->"
	file, err := os.ReadFile("README.md")
	require.NoError(t, err)
	before, rest, _ := strings.Cut(strings.ReplaceAll(string(file), "\r", ""), begin)
	written, after, found := strings.Cut(rest, end)
	require.True(t, found)
	if *rewrite {
		require.NoError(t, os.WriteFile("README.md", []byte(before+begin+table.String()+end+after), 0o644))
		return
	}
	assert.Equal(t, table.String(), written, "run: go test ./engine/trace/vocab -rewrite")
}
