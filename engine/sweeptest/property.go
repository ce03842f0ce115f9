package sweeptest

import (
	"flag"
	"os"
	"testing"

	"pgregory.net/rapid"
)

// defaultSeed makes a property test draw the same cases in every clone.
const defaultSeed = "1"

// This runs before the command line is parsed, so rapid's own flags still override it.
func init() {
	// Otherwise rapid saves a failing case to a file, and replays it in every later run in this checkout.
	setFlag("rapid.nofailfile", "true")
	if os.Getenv("RAPID_SEED") == "" {
		setFlag("rapid.seed", defaultSeed)
	}
}

func setFlag(name, value string) {
	err := flag.Set(name, value)
	if err != nil {
		panic(err)
	}
}

// Check is like [rapid.Check], but uses a fixed seed and writes no file. Property tests must use it in place of
// rapid's. RAPID_SEED=0 draws fresh seeds, and RAPID_CHECKS sets the number of cases. A failure prints its seed.
func Check(t testing.TB, property func(*rapid.T)) {
	t.Helper()
	rapid.Check(t, property)
}
