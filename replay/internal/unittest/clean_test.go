package unittest

import (
	"bytes"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/replay/internal/read/clean"
)

func cleaned(t testing.TB, text []byte) []byte {
	t.Helper()
	plan, needed := clean.Inspect(text)
	if !needed {
		return text
	}
	out, err := io.ReadAll(plan.Reader(bytes.NewReader(text)))
	require.NoError(t, err)
	return out
}

func TestCleaning(t *testing.T) {
	long := strings.Repeat("x ", 200_000) + "y"
	for name, c := range map[string]struct{ text, want string }{
		"colours":                {"\x1b[32mINFO a\x1b[0m\nb \x1b[01;31m\x1b[Kc\x1b[m\x1b[K\n", "INFO a\nb c\n"},
		"trailing blanks":        {"a \t\nb \r\n", "a\nb\n"},
		"NULs in front":          {strings.Repeat("\x00", 600_000) + "1:a\n2:b\n", "a\nb\n"},
		"carriage returns alone": {"a\rb\rc\r", "a\nb\nc\n"},
		"no-break spaces":        {"a\u00a0b ©\n", "a b ©\n"},
		"grep -n with context":   {"3-a\n4:b\n--\n90:2025-05-06 c\n", "a\nb\n--\n2025-05-06 c\n"},
		"coloured grep -n":       {"\x1b[32m\x1b[K4\x1b[m\x1b[K\x1b[36m\x1b[K:\x1b[m\x1b[Ka\n", "a\n"},
		"grep -rn": {
			"x/m-1-a.log:7:a\nx/m2.log:3:b\nx/m2.log-4-c\n",
			"x/m-1-a.log | a\nx/m2.log | b\nx/m2.log | c\n",
		},
		"grep -r":              {"m1.log:a\nm2.log:{\"b\"}\n", "m1.log | a\nm2.log | {\"b\"}\n"},
		"cat -n":               {"     1\ta\n     2\t\n     3\tb\n", "a\n\nb\n"},
		"a long line":          {"1:" + long + " \n2:b\n", long + "\nb\n"},
		"dates are no numbers": {"2025-05-06 a\n2026-05-06 b\n", "2025-05-06 a\n2026-05-06 b\n"},
		"nor are times":        {"10:00:00 a\n11:00:00 b\n", "10:00:00 a\n11:00:00 b\n"},
	} {
		require.Equal(t, c.want, string(cleaned(t, []byte(c.text))), name)
	}
}

func FuzzLinesKeepTheirNumbers(f *testing.F) {
	f.Add([]byte("\x00\x001:\x1b[32ma \n--\n3-b\u00a0\n"))
	f.Add([]byte("a.log:1:x\na.log-2-\x1b[\n"))
	f.Fuzz(func(t *testing.T, text []byte) {
		text = append([]byte("1:first\n"), append(text, "end\n"...)...)
		require.Equal(t, bytes.Count(text, []byte{'\n'}), bytes.Count(cleaned(t, text), []byte{'\n'}))
	})
}
