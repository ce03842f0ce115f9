package e2e

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/replay/capturetest"
)

// kuduRecording returns the logs of real tablet servers and their masters, and the file that names them.
func kuduRecording(t testing.TB, name string) []string {
	dir := capturetest.Path(t, "trials/kudu/"+name)
	logs, err := filepath.Glob(filepath.Join(dir, "*", "*.gz"))
	require.NoError(t, err)
	return append(logs, filepath.Join(dir, "members.json"))
}

func TestAnOutageOfTablesOnThePage(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=kudu-3266", 1280, 720)
	p.drop(kuduRecording(t, "majority")...)
	p.sees("#incident h1", "12 of 24 tablets were unavailable")
	p.sees("#incident .time", "6 of 12 unavailable")
	p.sees("#incident .helps", "Not simulated")
	p.press(`#incident [data-key="Watch it"]`)
	p.until(`tabletop.state().diagram === "tablets"`)
	p.shot("tablets-outage")
}

func TestARebalanceOnThePage(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=kudu-3266", 1280, 720)
	p.drop(kuduRecording(t, "rebalance")...)
	p.sees("#incident", "moved 14 replicas")
	p.press(`#incident [data-key="Watch the copies"]`)
	p.until(`tabletop.state().diagram === "tablets"`)
}
