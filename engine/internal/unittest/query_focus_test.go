package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace/query"
)

func TestParseShow(t *testing.T) {
	for text, want := range map[string]query.Show{
		"nodes": {},
		"values only A with leader": {Diagram: query.ValuesDiagram, Nodes: []string{"A"},
			ValuesStyle: query.ValuesStyle{Only: true, WithLeader: true}},
		" map  M1 M2":           {Diagram: query.MapDiagram, Nodes: []string{"M1", "M2"}},
		"map close-up M1":       {Diagram: query.MapDiagram, Nodes: []string{"M1"}, CloseUp: true},
		"log ts-1 of orders #1": {Diagram: query.LogDiagram, Nodes: []string{"ts-1"}, Tablet: "orders #1"},
	} {
		got, err := query.ParseShow(text)
		require.NoError(t, err, text)
		assert.Equal(t, want, got, text)
	}
	for text, want := range map[string]string{
		"":             "want map, log",
		"tree A":       `unknown diagram "tree"`,
		"values only":  "want a node after only",
		"map close-up": "want masters after close-up",
		"log of":       "want a tablet",
		"beliefs A B":  "one node",
		"map of t #1":  "after log or members",
	} {
		_, err := query.ParseShow(text)
		assert.ErrorContains(t, err, want, text)
	}
}

func FuzzParseShow(f *testing.F) {
	f.Add("members A B of orders #1")
	f.Add("nodes close-up M1 M2")
	f.Add("values only A with leader")
	f.Fuzz(func(t *testing.T, text string) {
		if s, err := query.ParseShow(text); err == nil {
			again, err := query.ParseShow(s.String())
			require.NoError(t, err)
			require.Equal(t, s, again)
		}
	})
}
