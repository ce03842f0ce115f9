package testsize

import (
	"flag"
	"os"
	"sync"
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

// checkFewerCases lowers rapid's number of cases, unless the user has chosen one.
var checkFewerCases = sync.OnceFunc(func() {
	isChosen := os.Getenv("RAPID_CHECKS") != ""
	flag.Visit(func(f *flag.Flag) { isChosen = isChosen || f.Name == "rapid.checks" })
	if !isChosen {
		setFlag("rapid.checks", "20")
	}
})

// Check is like [rapid.Check], but uses a fixed seed and writes no file. Property tests must use it in place of
// rapid's. RAPID_SEED=0 draws fresh seeds, and RAPID_CHECKS sets the number of cases, which is 20 in the short run and
// 100 in any other. A failure prints its seed.
func Check(t testing.TB, property func(*rapid.T)) {
	t.Helper()
	if IsShort(t) {
		checkFewerCases()
	}
	rapid.Check(t, property)
}
