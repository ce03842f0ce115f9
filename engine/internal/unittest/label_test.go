package unittest

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace/label"
)

// The texts in these tests are in stored traces, and must keep their meaning.

func TestOperations(t *testing.T) {
	for text, want := range map[string]label.Operation{
		"list":        {Verb: label.List},
		"open orders": {Verb: label.Open, Object: "orders"},
		"rename a b":  {Verb: label.Rename, Object: "a", Arguments: []string{"b"}},
		"put k = x y": {Verb: "put", Object: "k", Value: "x y"},
	} {
		assert.Equal(t, want, label.ParseOperation(text))
		assert.Equal(t, text, want.String())
	}
	for text, want := range map[string]string{"create my table": "my table", "created orders": "", "create": ""} {
		table, creates := label.ParseOperation(text).CreatedTable()
		assert.Equal(t, want, table)
		assert.Equal(t, want != "", creates, text)
	}
	assert.True(t, label.ParseOperation("get k serializable").Serializable())
	assert.False(t, label.ParseOperation("get serializable").Serializable())
	assert.True(t, label.ParseOperation("alter t add-column c").AddsColumn())
	assert.False(t, label.ParseOperation("alter t drop-column c").AddsColumn())
}

func TestRefusals(t *testing.T) {
	for text, want := range map[string]label.Reason{
		"term is 7":        label.HigherTerm,
		"term is unknown":  label.OtherReason,
		"connection reset": label.NoConnection,
		"NOT_THE_LEADER":   label.ErrorCode,
		"no my_table":      label.OtherReason,
	} {
		assert.Equal(t, want, label.ParseRefusal(text).Reason, text)
		assert.Equal(t, text, label.ParseRefusal(text).String())
	}
}

func TestLabelsOfKuduAndCassandra(t *testing.T) {
	assert.Equal(t, label.Task{Verb: label.Create}, label.ParseTask("create tablet 44d2", "44d2"))
	assert.Equal(t, label.Task{Verb: "evict", Part: "replica"}, label.ParseTask("evict replica 44d2 ts-1", "44d2"))
	assert.Equal(t, "led by ts-1 ts-2", label.Locations{Leaders: "ts-1 ts-2"}.String())
	assert.Equal(t, "1 rows", label.RowCount(1).String())
	assert.True(t, label.ParseFilter("prepare,commit").Discards("commit red"))
	assert.False(t, label.ParseFilter("prepare,commit").Discards("propose red"))
}

func FuzzLabels(f *testing.F) {
	for _, seed := range []string{"rename a b", "put k = v", "term is 07", "12 rows", "node4's proposal", " "} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if isTidy := text == strings.Join(strings.Fields(text), " "); isTidy {
			require.Equal(t, text, label.ParseOperation(text).String())
		}
		refusal := label.ParseRefusal(text)
		require.Equal(t, refusal, label.ParseRefusal(refusal.String()))
		require.True(t, strings.HasPrefix(text, string(label.ParseTask(text, "44d2").Verb)))
		require.NotEmpty(t, label.ParseFilter(text))
		if proposal, ok := label.ParseProposal(text); ok {
			require.Equal(t, text, proposal.String())
		}
		if rows, ok := label.ParseRowCount(text); ok {
			again, _ := label.ParseRowCount(rows.String())
			require.Equal(t, rows, again)
		}
	})
}
