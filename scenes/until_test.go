package scenes

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func parsed(t *testing.T, settings, script string) *Scene {
	s, err := Parse("x.scene", []byte("-- scene --\nid x\ntitle X\nsystem kudu\n-- cluster --\nmasters A B C\nclients client\n"+
		"-- variants --\ndefault clean linearizable X\n-- settings --\n"+settings+"\n-- script --\n"+script))
	require.NoError(t, err)
	return s
}

func TestAScriptWithoutStopsIsJudgedToo(t *testing.T) {
	s := parsed(t, "", "lead A\nuntil 2s\nsplit A\nuntil 12s\ncreate-table t masters=B,C\nuntil 13s\n"+
		"open-table t masters=A\nuntil 14s\n")
	require.Equal(t, new(false), run(t, s, Options{}).Linearizable)
}

func TestAScriptsOwnSettingMayHaveAKeyOfTheSandbox(t *testing.T) {
	r := run(t, parsed(t, "workload = 2s how long", "wait $workload\n"), Options{})
	require.Equal(t, "2s", r.End.String())
	require.Len(t, r.Trace.Nodes(), 4)
}
