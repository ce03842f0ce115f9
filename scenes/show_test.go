package scenes

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

func withShow(t *testing.T, line string) (*Scene, error) {
	file, err := os.ReadFile("lessons/kudu-3266.scene")
	require.NoError(t, err)
	source := string(file)
	require.Contains(t, source, "show     beliefs leader")
	return Parse("own.scene", []byte(strings.Replace(source, "show     beliefs leader", line, 1)))
}

func TestShowNamesNodesByTheirRoleAtTheStop(t *testing.T) {
	s, err := withShow(t, "show log B leader paused\n  [read-index] show beliefs C")
	require.NoError(t, err)
	r := run(t, s, Options{})
	assert.Equal(t, query.LogDiagram, r.Stops[0].Focus().Diagram)
	assert.Equal(t, []trace.NodeID{r.Trace.Lookup("B"), r.Trace.Lookup("A")}, r.Stops[0].Focus().Nodes, "nobody is paused")
	assert.Equal(t, query.BeliefsDiagram, run(t, s, Options{Variant: "read-index"}).Stops[0].Focus().Diagram)
	assert.Equal(t, run(t, find(t, "kudu-3266"), Options{}).Hash, r.Hash, "what is shown changes no run")
}

func TestAShowLineMayAskForTheLanes(t *testing.T) {
	s, err := withShow(t, "show log B with lanes\n  [read-index] show log B\n  [retry] show nodes with lanes")
	require.NoError(t, err)
	r := run(t, s, Options{})
	assert.True(t, r.Stops[0].Lanes())
	assert.Equal(t, query.LogDiagram, r.Stops[0].Focus().Diagram)
	assert.Equal(t, []trace.NodeID{r.Trace.Lookup("B")}, r.Stops[0].Focus().Nodes)
	assert.False(t, r.Stops[1].Lanes(), "only that stop")
	assert.False(t, run(t, s, Options{Variant: "read-index"}).Stops[0].Lanes(), "the last line for the variant counts")
	assert.True(t, run(t, s, Options{Variant: "retry"}).Stops[0].Lanes())
}

func TestABadShowLineIsExplained(t *testing.T) {
	for line, want := range map[string]string{"show": "want map, log", "show tree": `unknown diagram "tree"`,
		"show map Z": `"Z"`, "show log of": "want a tablet",
		"show with lanes": `unknown diagram "with"`, "show log A with tape": `"with"`,
		"show log with inbox": "want beliefs before",
		"point":               "want NODE, message", "point Z": `"Z"`, "point message A B": "want NODE, message",
		"point link A": "want NODE, message",
		"point wall A": "want NODE, message", "point A : {nobody}": "unknown placeholder",
		"point link A A": "want two nodes", "point answer A": "want a client",
		"point quorums": "has no ring", "watch": "want TEXT", "dim all": "want nothing after it"} {
		_, err := withShow(t, line)
		assert.ErrorContains(t, err, want, line)
		assert.ErrorContains(t, err, fmt.Sprint("own.scene:", lineOfTheFirstShow(t), ":"), line)
	}
}

func TestLineEndsDoNotMatter(t *testing.T) {
	file, err := os.ReadFile("testdata/rebuild.scene")
	require.NoError(t, err)
	var hashes []string
	for _, end := range []string{"\n", "  \n", "\t\r\n", "\r"} {
		s, err := Parse("own.scene", []byte(strings.ReplaceAll(string(file), "\n", end)))
		require.NoError(t, err, "%q", end)
		r := run(t, s, Options{})
		assert.Equal(t, query.MapDiagram, r.Stops[0].Focus().Diagram)
		hashes = append(hashes, r.Hash)
	}
	assert.Len(t, slices.Compact(hashes), 1)
}

func lineOfTheFirstShow(t *testing.T) int {
	before, _, found := strings.Cut(find(t, "kudu-3266").Text, "\n  show ")
	require.True(t, found)
	return strings.Count(before, "\n") + 2
}
