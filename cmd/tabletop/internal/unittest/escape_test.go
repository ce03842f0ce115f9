package unittest

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/cmd/tabletop/internal/escape"
)

func TestTextEscapesWhatATerminalWouldActOn(t *testing.T) {
	for text, want := range map[string]string{
		"plain – µ ± ✓ é": "plain – µ ± ✓ é",
		"a\x1b[31mb\n\tc": `a\x1b[31mb\n\tc`,
		"\u202egol.exe":   `\u202egol.exe`,
		"\u009b31m":       `\u009b31m`,
		"\xff\xfe \ufffd": `\xff\xfe ` + "\ufffd",
	} {
		require.Equal(t, want, escape.Text(text))
	}
}

func TestFprintfEscapesArgumentsButNotTheFormat(t *testing.T) {
	var out strings.Builder
	escape.Fprintf(&out, "%s\t%d\n", "a\tb", 7)
	require.Equal(t, `a\tb`+"\t7\n", out.String())
}
