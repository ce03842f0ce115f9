package unittest

import (
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/scenes/internal/stopsubject"
)

func TestParse(t *testing.T) {
	for text, want := range map[string]stopsubject.Point{
		"A":                          {Kind: query.NodeSubject, Node: "A"},
		"no-leader":                  {Kind: query.NoLeaderSubject},
		"message any B vote request": {Kind: query.MessageSubject, Peer: "B", Name: "vote request"},
		"cell A term":                {Kind: query.CellSubject, Node: "A", Name: "term"},
		"cell A disk term":           {Kind: query.CellSubject, Node: "A", Shelf: "disk", Name: "term"},
		"memory A":                   {Kind: query.ShelfSubject, Node: "A", Shelf: "memory"},
		"index 3":                    {Kind: query.IndexSubject, Index: 3},
		"tablet 2":                   {Kind: query.TabletSubject, Index: 2},
		"outage measured 1s to 2s":   {Kind: query.OutageSubject, Measured: query.Measured{Shortest: 1e6, Longest: 2e6}},
	} {
		got, ok := stopsubject.Parse(strings.Fields(text))
		assert.True(t, ok, text)
		assert.Equal(t, want, got, text)
	}
}

func TestParseRefusesOtherForms(t *testing.T) {
	for _, text := range []string{
		"", "wall A", "message A B", "link A", "cell A disk", "index 0", "tablet 0", "outage measured 2s to 1s",
	} {
		_, ok := stopsubject.Parse(strings.Fields(text))
		assert.False(t, ok, text)
	}
}

func TestResolveDropsARoleThatNoNodeHas(t *testing.T) {
	onlyA := func(name string) (trace.NodeID, error) {
		if name != "A" {
			return 0, errors.New("no such node")
		}
		return 1, nil
	}
	got := stopsubject.Resolve([]stopsubject.Point{{Node: "A"}, {Node: "leader"}, {Node: "A", Peer: "leader"}, {Peer: "A"}}, onlyA)
	assert.Equal(t, []stopsubject.Resolved{{Point: stopsubject.Point{Node: "A"}, From: 1}, {Point: stopsubject.Point{Peer: "A"}, To: 1}}, got)
}
