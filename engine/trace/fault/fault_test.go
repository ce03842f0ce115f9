package fault

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
)

var nodes = []trace.Node{{ID: "A", Kind: trace.Member}, {ID: "B", Kind: trace.Member}, {ID: "c", Kind: trace.Client}}

func stateAfter(commands string) (s State) {
	for i, text := range strings.Split(commands, ";") {
		s.Read(text, trace.EventID(i), nodes)
	}
	return s
}

func TestRowsAreComplete(t *testing.T) {
	for row := range All() {
		assert.Same(t, row, Named(row.Name), "two rows are called %s", row.Name)
		if row.Target == Network {
			assert.Equal(t, row.Name == Heal, row.Links == nil, "%s: Links", row.Name)
			assert.True(t, row.Effect != AnyEffect || row.Ends, "%s: Effect", row.Name)
		}
		assert.True(t, row.OfOneSystem || row.Help != "" && row.Says != "", "%s: Help and Says", row.Name)
		assert.Equal(t, row.Args.MoreNodes, row.SaysOfSeveral != "", "%s: SaysOfSeveral", row.Name)
		assert.Equal(t, row.Needs != nil, row.Otherwise != "", "%s: Otherwise", row.Name)
		assert.Equal(t, row.Draw != "", row.Family != "", "%s: Family", row.Name)
	}
}

func TestFaultyLinks(t *testing.T) {
	for commands, want := range map[string]string{
		"isolate A":                      "isolate A↔B, isolate A↔c",
		"split A":                        "split A↔B",
		"cut A B":                        "cut A→B",
		"cut A B; cut B A":               "cut B↔A",
		"partition A B; partition B A":   "partition A↔B",
		"cut A B; clog A B; unclog B A":  "cut A→B",
		"delay A B 1s; delay B A 2s":     "delay B↔A 2s",
		"drop A B 10%; drop A B 0%":      "",
		"filter A B x; filter A B y":     "filter A→B x, filter A→B y",
		"isolate A; heal-link B A":       "isolate A↔c",
		"isolate A; heal":                "",
		"cut A nobody; cut A A; pause A": "",
	} {
		var got []string
		for _, f := range stateAfter(commands).Faulty {
			arrow := "→"
			if f.BothWays {
				arrow = "↔"
			}
			got = append(got, strings.TrimSpace(f.Verb.Name+" "+nodes[f.From-1].ID+arrow+nodes[f.To-1].ID+" "+f.Value))
		}
		assert.Equal(t, want, strings.Join(got, ", "), commands)
	}
}

func TestEndingOneWayLeavesTheOther(t *testing.T) {
	for _, command := range []string{"partition A B", "partition B A"} {
		s := stateAfter(command)
		s.end(Link{From: 1, To: 2}, Cuts)
		assert.False(t, s.Blocked(1, 2), command)
		assert.True(t, s.Blocked(2, 1), command)
	}
}

func FuzzLinkCommands(f *testing.F) {
	for _, seed := range []string{"split A c; heal-link A B", "delay A B 200ms", "isolate nobody", "cut A", ""} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if command, ok := ParseLinkCommand(text); ok {
			require.Equal(t, strings.Fields(text), strings.Fields(command.String()))
		}
		for _, link := range stateAfter(text).Faulty {
			require.NotEqual(t, nodes[link.From-1], nodes[link.To-1])
		}
	})
}
