//go:build e2e

package e2e

import (
	"bufio"
	"context"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// gatedGo is a fake go command. It waits to build or run a program until the test has written a gate file with the
// program's name. If that file has text, the build fails with that text.
const gatedGo = `#!/bin/sh
if [ "$1" = build ] || [ "$1" = run ]; then
  for word; do case "$word" in ./*) package=$word ;; esac; done
  gate="$(dirname "$0")/$(basename "$package")"
  until [ -e "$gate" ]; do sleep 0.1; done
  if [ -s "$gate" ]; then cat "$gate" >&2; exit 1; fi
fi
exec %q "$@"
`

// serveWithEmptyCache prepares a server that has to build the page, and returns the folder of its gates. The argument
// "start" stands for the launcher.
func serveWithEmptyCache(t *testing.T, args ...string) (cmd *exec.Cmd, gates string) {
	if runtime.GOOS != "linux" {
		t.Skip("it moves the page's cache as Linux does")
	}
	realGo, err := exec.LookPath("go")
	require.NoError(t, err)
	gates = t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(gates, "go"), fmt.Appendf(nil, gatedGo, realGo), 0o700))
	cmd = command(t, args...)
	if args[0] == "start" {
		cmd = launcher(t)
	}
	cmd.Env = append(cmd.Environ(),
		"PATH="+gates+string(os.PathListSeparator)+os.Getenv("PATH"),
		"XDG_CACHE_HOME="+t.TempDir(),
		"GOCACHE="+output(t, exec.Command("go", "env", "GOCACHE")))
	return cmd, gates
}

// The test of the launcher takes the same way, without the stills.
func TestTheFrontPageIsReadDuringTheBuildAndComesAliveByItself(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	browser := context.WithValue(sharedBrowser(t), newcomer{}, true)
	cmd, gates := serveWithEmptyCache(t, "serve")
	base := serving(t, cmd)
	answer, err := http.Get(base)
	require.NoError(t, err)
	require.NoError(t, answer.Body.Close())
	require.Equal(t, http.StatusOK, answer.StatusCode)

	p := person{openTab(t, browser, base, "", 1280, 720), "mouse"}
	p.sees("#front h1", "See how replicated systems fail")
	p.sees("#loading", "Compiling the simulator")
	p.shot("building-front")
	require.True(t, p.is(`window.neverReloaded = true`))
	p.press("#front-theme")
	p.holds(`document.documentElement.dataset.theme === "light"`)
	p.press(`#front nav [href="#log"]`)
	p.sees("#first h2", "Your logs")
	p.is(`(location.hash = "#course") !== ""`)
	p.press("#start")
	p.sees("#loading", "Compiling the simulator")
	p.seesStill(runOf(t, "keeping-copies").Scene.Question)
	p.press("#step")

	saveInto(t, gates, "wasm", "")
	p.ready()
	p.shows("keeping-copies")
	p.seesStop(1)
	p.press("#step")
	p.seesStop(2)

	// The worker's build has not even begun. Logs wait for it, and say so.
	p.is(`(location.hash = "#file=example-stale-leader") !== ""`)
	p.sees("#opening", "still being compiled")
	p.shot("building-logs")
	saveInto(t, gates, "worker", "")
	p.until(`tabletop.state().source === "log"`)
	assert.True(t, p.is(`window.neverReloaded === true`))
	p.quiet()
}

func TestAFailedBuildIsShownAndEndsTheCommand(t *testing.T) {
	t.Parallel()
	const complaint = "wasm/main_js.go:1:1: <b>syntax</b> error"
	for name, c := range map[string]struct{ args, program, shownIn string }{
		"simulator": {"serve", "wasm", "#loading"},
		"talk":      {"serve --scenes " + root + "/docs/talk", "wasm", "#loading"},
		"launcher":  {"start", "wasm", "#loading"},
		"worker":    {"serve", "worker", "#alert"},
		"logs":      {"view " + root + "/scenes/recorded/kudu-3266-recorded", "worker", "#loading"},
	} {
		t.Run(name, func(t *testing.T) {
			oneWalk(t, name == "simulator")
			browser := context.WithValue(sharedBrowser(t), newcomer{}, true)
			cmd, gates := serveWithEmptyCache(t, strings.Fields(c.args)...)
			var stderr strings.Builder
			cmd.Args, cmd.Stderr = append(cmd.Args, "--addr", "127.0.0.1:0"), &stderr
			stdout, err := cmd.StdoutPipe()
			require.NoError(t, err)
			require.NoError(t, cmd.Start())
			t.Cleanup(func() { _ = cmd.Process.Signal(os.Interrupt) })
			base, err := bufio.NewReader(stdout).ReadString('\n')
			require.NoError(t, err)

			p := person{openTab(t, browser, strings.TrimSpace(base), "", 1280, 720), "mouse"}
			p.sees("#loading", "Compiling the simulator")
			if c.program == "worker" {
				saveInto(t, gates, "wasm", "")
				p.until(`tabletop.state().scene !== "" || document.querySelector("#loading").textContent.includes("reader of logs")`)
			}
			saveInto(t, gates, c.program, complaint+"\n")
			p.sees(c.shownIn, complaint)
			p.shot("building-failed-" + name)
			assert.Error(t, cmd.Wait())
			assert.Equal(t, 1, cmd.ProcessState.ExitCode())
			assert.Contains(t, stderr.String(), "tabletop: build the wasm: "+complaint+"\n")
		})
	}
}
