//go:build e2e

package e2e

import (
	"path"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/capturetest"
)

// kuduRecording returns the logs of real tablet servers and their masters, and the file that names them.
func kuduRecording(t testing.TB, name string) []string {
	dir := capturetest.Path(t, path.Join("trials/kudu", name))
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
	p.press(`#incident [data-key="Watch it"]`)
	p.sees("#caption", "all 24 tablets are healthy")
	p.inSight("#logs-track")
	p.shot("tablets-outage")
}

func TestTheCuresOfLostTabletServersAndTheirSandbox(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	p := learner(t, "#scene=kudu-3266", 1280, 720)
	p.drop(kuduRecording(t, "../kudu-cures/one-replica")...)
	p.until(tableShown)
	p.sees(".remedies", "3 replicas instead of 1")
	p.sees(".remedies", "set_replication_factor")
	p.shot("tablets-cures")
	p.press(`#incident [data-key="Open as a sandbox"]`)
	p.until(`tabletop.state().scene === "incident-sandbox"`)
	p.sees("#text", "crash t2")
	p.shot("tablets-sandbox")
}

// BenchmarkCuresOfTablets is the time from dropping the logs of 5 servers with 20 tablets to the table of cures.
func BenchmarkCuresOfTablets(b *testing.B) {
	benchmarkCures(b, kuduRecording(b, "../kudu-cures/three-die"))
}

func TestARebalanceOnThePage(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=kudu-3266", 1280, 720)
	p.drop(kuduRecording(t, "rebalance")...)
	p.sees("#incident", "moved 14 replicas")
	p.press(`#incident [data-key="Watch the copies"]`)
	p.until(`tabletop.state().diagram === "tablets"`)
}
