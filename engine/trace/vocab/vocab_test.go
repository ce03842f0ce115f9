package vocab_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace/vocab"
)

// parser parses a text, and reports whether the text was valid.
type parser func(string) (fmt.Stringer, bool)

func strict[T fmt.Stringer](parse func(string) (T, bool)) parser {
	return func(text string) (fmt.Stringer, bool) { return parse(text) }
}

func lenient[T fmt.Stringer](parse func(string) T) parser {
	return func(text string) (fmt.Stringer, bool) { return parse(text), true }
}

// The texts are those of trace format 1: rewording one would change how stored traces are drawn.
var wordings = []struct {
	text  string
	value fmt.Stringer
	parse parser
}{
	{"2.7", vocab.EntryID{Term: 2, Index: 7}, strict(vocab.ParseEntryID)},
	{"7: M1 M2 (M3#2)", vocab.Config{Index: 7, Voters: []vocab.Member{{Node: "M1"}, {Node: "M2"}}, NonVoters: []vocab.Member{{"M3", 1}}},
		strict(vocab.ParseConfig)},
	{"m1, m2", vocab.VoterList{"m1", "m2"}, lenient(vocab.ParseVoterList)},
	{"v2", vocab.Version(2), strict(vocab.ParseVersion)},
	{"2 of 7 tablets", vocab.Rebuilt{2, 7}, strict(vocab.ParseRebuilt)},
	{"ts-1* ts-2 ts-3~", vocab.Placement{Voters: []string{"ts-1", "ts-2"}, NonVoters: []string{"ts-3"}, Leader: "ts-1"},
		lenient(vocab.ParsePlacement)},
	{"unknown", vocab.Placement{}, lenient(vocab.ParsePlacement)},
	{"RUNNING ts-1*", vocab.TabletRow{vocab.Running, vocab.Placement{Voters: []string{"ts-1"}, Leader: "ts-1"}}, lenient(vocab.ParseTabletRow)},
	{"DELETED", vocab.TabletRow{State: vocab.Deleted}, lenient(vocab.ParseTabletRow)},
	{"key INT32 · v1 ALTERING", vocab.TableRow{"key INT32", 1, vocab.Altering}, lenient(vocab.ParseTableRow)},
	{"v0, 10 rows", vocab.ReplicaData{Rows: 10}, strict(vocab.ParseReplicaData)},
	{"tombstone", vocab.ReplicaData{Tombstone: true}, strict(vocab.ParseReplicaData)},
	{"try 6: no leader known", vocab.Attempt{Try: 6, Obstacle: vocab.NoLeaderKnown}, strict(vocab.ParseAttempt)},
	{"delay A B 200ms", vocab.LinkCommand{vocab.Delay, []string{"A", "B"}, "200ms"}, strict(vocab.ParseLinkCommand)},
	{"ballot 3 for key=0", vocab.Promise{3, "key=0"}, strict(vocab.ParsePromise)},
	{"v=1 (key=0, ballot 3)", vocab.Proposal{"v=1", "key=0", 3}, lenient(vocab.ParseProposal)},
}

func TestWordings(t *testing.T) {
	for _, w := range wordings {
		assert.Equal(t, w.text, w.value.String())
		got, ok := w.parse(w.text)
		assert.True(t, ok, w.text)
		assert.Equal(t, w.value, got, w.text)
	}
}

func TestKeysAndLabels(t *testing.T) {
	name, ok := vocab.Server.Name(vocab.Server.Key("ts-1"))
	assert.True(t, ok)
	assert.Equal(t, "ts-1", name)
	_, ok = vocab.Tablet.Name(vocab.Locations.Key("orders"))
	assert.False(t, ok, "tablets/ is no tablet/")
	for _, master := range []string{"", "M1"} {
		got, ok := vocab.ParseDirtyKey(vocab.DirtyKey(master))
		assert.True(t, ok)
		assert.Equal(t, master, got)
	}
	assert.Equal(t, "44d2", vocab.TaskTablet("alter schema 44d2"))
	index, _ := vocab.ParseCompactionNote(vocab.CompactionNote(12))
	assert.EqualValues(t, 12, index)
}

// Traces come from users' files, so no text may make a parser panic. A parser must also accept the String of any value
// that it has parsed.
func FuzzParsers(f *testing.F) {
	for _, w := range wordings {
		f.Add(w.text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		for _, w := range wordings {
			if value, ok := w.parse(text); ok {
				_, again := w.parse(value.String())
				require.True(t, again, "%T: %q is written %q", value, text, value)
			}
		}
		require.Contains(t, text, vocab.TaskTablet(text))
		require.LessOrEqual(t, vocab.ParsePhase(text), vocab.GossipStopped)
		vocab.ParseCompactionNote(text)
		master, _ := vocab.ParseDirtyKey(text)
		require.Contains(t, text, master)
	})
}
