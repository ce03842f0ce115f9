//go:build e2e

package e2e

import (
	"bufio"
	"context"
	"html"
	"io"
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

// launcher prepares a call of the README's first command.
func launcher(t testing.TB) *exec.Cmd {
	command(t)
	return exec.Command(filepath.Join(work, "start"))
}

func fetchText(t testing.TB, url string) (status int, text string) {
	t.Helper()
	answer, err := http.Get(url)
	require.NoError(t, err)
	defer answer.Body.Close()
	body, err := io.ReadAll(answer.Body)
	require.NoError(t, err)
	return answer.StatusCode, string(body)
}

func TestALessonRunsWhileTheLauncherBuildsTheCommand(t *testing.T) {
	t.Parallel()
	browser := context.WithValue(sharedBrowser(t), newcomer{}, true)
	cmd, gates := serveWithEmptyCache(t, "start")
	base := serving(t, cmd)
	p := person{openTab(t, browser, base, "", 1280, 720), "mouse"}
	p.sees("#loading", "Compiling the simulator")
	p.sees("#lesson-list", runOf(t, "kudu-3266").Scene.Title)
	p.press("#hero-act")
	p.holds(`document.querySelector("#hero > :nth-child(2)").ariaHidden === "false"`)
	p.shot("launcher-front")
	require.True(t, p.is(`window.neverReloaded = true`))
	p.press("#start")
	p.sees("#first h2", "Raft in five minutes")
	p.is(`(location.hash = "#course") !== ""`)
	p.press(`.ways-in [href="#scene=kudu-3266"]`)

	saveInto(t, gates, "wasm", "")
	p.ready()
	p.shows("kudu-3266")
	for stop := 1; stop <= 2; stop++ {
		p.press("#step")
		p.seesStop(stop)
	}
	status, article := fetchText(t, base+"lessons/kudu-3266/")
	assert.Equal(t, http.StatusServiceUnavailable, status)
	assert.Contains(t, article, "still being built")

	logs, err := filepath.Glob(root + "/scenes/recorded/kudu-3266-recorded/*")
	require.NoError(t, err)
	for i := range logs {
		logs[i], err = filepath.Abs(logs[i])
		require.NoError(t, err)
	}
	p.press("#home")
	p.drop(logs...)
	p.sees("#toast", "The reader of logs is still being compiled")
	p.shot("launcher-dropped")
	saveInto(t, gates, "worker", "")
	p.until(`tabletop.state().source === "log" && document.querySelector("#front").hidden`)
	assert.Equal(t, importRecorded(t, "kudu-3266-recorded").Report.TraceHash, p.state().TraceHash)

	p.is(`(location.hash = "#file=example-slow-disk") !== ""`)
	p.sees("#opening", "recorded logs are still being built")
	p.shot("launcher-example")
	saveInto(t, gates, "tabletop", "")
	p.until(`tabletop.state().file === "example-slow-disk"`)
	status, article = fetchText(t, base+"lessons/kudu-3266/")
	assert.Equal(t, http.StatusOK, status)
	assert.Contains(t, article, "<svg")
	assert.True(t, p.is(`window.neverReloaded === true`))
	p.quiet()
}

func TestLessonsStillRunIfTheLauncherCannotBuildTheCommand(t *testing.T) {
	t.Parallel()
	const complaint = "cmd/tabletop/main.go:1:1: <b>syntax</b> error"
	browser := context.WithValue(sharedBrowser(t), newcomer{}, true)
	cmd, gates := serveWithEmptyCache(t, "start")
	cmd.Env = append(cmd.Env, "XDG_CACHE_HOME="+os.Getenv("XDG_CACHE_HOME")) // The usual cache has the page's programs.
	base := serving(t, cmd)
	p := person{openTab(t, browser, base, "", 390, 664), "touch"}
	p.ready()
	p.sees("#loading", "Articles and recorded logs are still being built")
	p.holds(`document.querySelector("#progress").value < 100`)
	p.holds(`document.querySelector("#loading").getBoundingClientRect().bottom <= innerHeight`)
	p.shot("launcher-phone")

	saveInto(t, gates, "tabletop", complaint+"\n")
	p.sees("#loading", complaint)
	p.shot("launcher-failed")
	_, article := fetchText(t, base+"lessons/kudu-3266/")
	assert.Contains(t, article, html.EscapeString(complaint))
	p.run(execute(`document.querySelector("#alert").replaceChildren(); location.hash = "#file=example-slow-disk"`))
	p.sees("#alert", complaint)
	assert.True(t, strings.HasSuffix(p.text("#alert"), complaint), "no second error follows from the first")
	require.Empty(t, p.do(`{type: "open", scene: "soft-state"}`))
	p.press("#step")
	p.seesStop(1)
}

func TestTheCommandEndsWithAKilledLauncher(t *testing.T) {
	leftToRelease(t)
	if runtime.GOOS != "linux" {
		t.Skip("it finds the command in /proc")
	}
	t.Parallel()
	const mark = "LAUNCHED_FOR="
	cmd := launcher(t)
	cmd.Args, cmd.Env = append(cmd.Args, "--addr", "127.0.0.1:0"), append(cmd.Environ(), mark+work)
	stdout, err := cmd.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, cmd.Start())
	t.Cleanup(func() { _, _ = cmd.Process.Kill(), cmd.Wait() })
	base, err := bufio.NewReader(stdout).ReadString('\n')
	require.NoError(t, err)
	status, _ := fetchText(t, strings.TrimSpace(base)+"recordings.zip") // The launcher holds this until the command answers.
	require.Equal(t, http.StatusOK, status)

	marked := func() (processes int) {
		files, _ := filepath.Glob("/proc/[0-9]*/environ")
		for _, file := range files {
			if environment, _ := os.ReadFile(file); strings.Contains(string(environment), mark+work) {
				processes++
			}
		}
		return processes
	}
	require.Greater(t, marked(), 1)
	require.NoError(t, cmd.Process.Kill())
	eventually(t, "the end of the command", func() bool { return marked() == 0 })
}
