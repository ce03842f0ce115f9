package longtest

import (
	"os"
	"testing"
)

// Wanted reports whether TABLETOP_LONG asks for the slow tests too.
func Wanted() bool { return os.Getenv("TABLETOP_LONG") != "" }

// Only skips a test unless the slow ones are wanted. It never skips a benchmark, which runs only when it is asked for.
func Only(t testing.TB) {
	t.Helper()
	if _, isBenchmark := t.(*testing.B); !isBenchmark && !Wanted() {
		t.Skip("a slow test: set TABLETOP_LONG=1")
	}
}
