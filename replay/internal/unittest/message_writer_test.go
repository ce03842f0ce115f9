package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/replay/internal/read/message"
)

func TestWriterIsTheNameInAPrefix(t *testing.T) {
	writers := [][]string{
		{"", "> ", "\ufeff", "\t\x1b[0m", "2025-05-06T10:00:00.123Z ", "May  6 10:00:00 "},
		{
			"m1 | ", "\x1b[36mm1  |\x1b[0m ", "\ufeffm1 | ", "> m1 | ",
			"May 06 23:59:59 m1 | ", "May 07 00:00:00 m1 | ", "[10:00:00] m1 | ",
			"[00:01] m1 | ", "[123:59] m1 | ", "0:03:12 m1 | ", "+25:10:03.5 m1 | ",
		},
		{"m2 | "},
		{"1\t"},
		{"2\t"},
		{"10.0.0.1:7051 | "},
		{"10.0.0.2:7051 | "},
		{"fd00::1:21 | "},
		{"fd00::1:22 | "},
	}
	seen := map[uint64]bool{}
	for _, prefixes := range writers {
		first := message.Writer([]byte(prefixes[0]))
		assert.False(t, seen[first], "%q is another writer", prefixes[0])
		seen[first] = true
		for _, prefix := range prefixes {
			assert.Equal(t, first, message.Writer([]byte(prefix)), "%q", prefix)
		}
	}
	assert.Zero(t, message.Writer(nil))
}
