//go:build e2e

package e2e

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestFromALinesMeaningToItsLessonAndBack(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	p := learner(t, "#scene=kudu-3266", 1280, 720)
	logs, err := filepath.Abs("../../../../scenes/recorded/etcd-slow-disk-recorded")
	require.NoError(t, err)
	p.drop(memberLogs(logs)...)
	p.sees("#incident .turns", "One sync of the write-ahead log")
	const link = `#incident .line-meaning a[href$="at=stall"]`
	p.run(execute(`document.querySelector('` + link + `').scrollIntoView({block: "center"})`))
	p.shot("meanings")
	p.press(link)
	p.sees("#caption", "disk stalls")
	p.shot("meaning-lesson")
	p.run(execute(`history.back()`))
	p.sees("#incident h1", "disk")

	// A story shows the lines up to its instant, and a slow sync is logged only at its end. So take the other incident.
	const other = "#incident .others button"
	p.run(execute(`document.querySelector('` + other + `').scrollIntoView({block: "center"})`))
	p.press(other)
	p.sees("#incident h1", "requests at m2 and m3")
	p.press(`[data-key="Watch it"]`)
	p.press("#step")
	p.sees("#logs-rows .line-meaning", "one heartbeat to a follower late")
	p.inSight("#logs-rows .line-meaning a")
	p.shot("meaning-in-story")
	p.press("#logs-rows .line-meaning a")
	p.sees("#caption", "sends no heartbeats")
	p.run(execute(`history.back()`))
	p.sees(".bar", "Stop 2 of")
	p.quiet()
	p.accessible()
}

func TestOneLineGetsItsMeaningOnThePage(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=kudu-3266", 1280, 720)
	for _, c := range []struct{ line, meaning string }{
		{
			"INFO  [main] 2026-03-04 10:15:17,000 NoSpamLogger.java:91 - Maximum memory usage reached (512.000MiB), " +
				"cannot allocate chunk of 1.000MiB",
			"One such line alone is harmless.",
		},
		{"prober found high clock drift", "A delayed reply gives the same reading."},
	} {
		path := filepath.Join(t.TempDir(), "line.log")
		require.NoError(t, os.WriteFile(path, []byte(c.line), 0o600))
		p.drop(path)
		p.sees("body", c.meaning)
		p.shot("one-line")
	}
}
