package menu

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/wasm/internal/protocol"
)

// exampleTable has made-up verbs, one for each form of usage, in a cluster that has done nothing yet.
func exampleTable() Table {
	b := trace.NewBuilder(trace.Header{})
	for _, id := range []string{"A", "B"} {
		b.AddNode(trace.Node{ID: id, Name: id, Kind: trace.Member})
	}
	b.AddNode(trace.Node{ID: "c", Name: "c", Kind: trace.Client})
	return Table{Cursor: b.Trace().Cursor(), Offers: []engine.Offer{
		{Name: "slow-link", Usage: "NODE NODE DURATION", Menu: sim.Menu{Label: "Slow"}},
		{Name: "halt", Usage: "NODE…", Menu: sim.Menu{Label: "Halt"}},
		{Name: "elect", Usage: "MEMBER", Menu: sim.Menu{Label: "Elect"}},
		{Name: "fetch", Usage: "COUNT [at=MEMBER] [by=CLIENT]", Menu: sim.Menu{Label: "Fetch"}},
		{Name: "mend-all"},
	}}
}

func TestAVerbsUsageDecidesItsMenus(t *testing.T) {
	for target, want := range map[protocol.Target][]string{
		{}:                     {"More/Mend all: mend-all"},
		{Node: "A"}:            {"/Halt: halt A", "/Elect: elect A", "Links/Slow: slow-link A B 500ms"},
		{Node: "c"}:            {"/Fetch: fetch 10 by=c", "Process/Halt: halt c", "Links/Slow: slow-link c A 500ms"},
		{Node: "B", Peer: "A"}: {"/Slow: slow-link B A 500ms"},
	} {
		var got []string
		for _, a := range exampleTable().For(target) {
			got = append(got, a.Submenu+"/"+a.Label+": "+shortcut(a, "").Command)
		}
		assert.Equal(t, want, got, "%+v", target)
	}
}

func TestCompletionsOfACommandLine(t *testing.T) {
	for line, want := range map[string][]string{
		"s":               {"slow-link "},
		"elect ":          {"elect A ", "elect B "},
		"elect A ":        nil,
		"halt A ":         {"halt A B ", "halt A c "},
		"slow-link A B 5": {"slow-link A B 500ms ", "slow-link A B 50ms "},
		"fetch 1 a":       {"fetch 1 at=A ", "fetch 1 at=B "},
		"fetch 1 at=A ":   {"fetch 1 at=A by=c "},
		"explode ":        nil,
	} {
		var got []string
		for _, c := range exampleTable().Complete(line).Choices {
			got = append(got, c.Value)
		}
		assert.Equal(t, want, got, line)
	}
}
