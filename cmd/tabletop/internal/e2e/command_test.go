//go:build e2e

package e2e

import (
	"bufio"
	"context"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop"
	"tabletop/cmd/tabletop/internal/site"
	"tabletop/scenes"
)

const (
	root   = "../../../.."
	exitOK = 0
)

// work is the folder for the built command, its static site and the browsers' profiles.
var work string

// shared holds the functions that stop the servers and browsers that several tests use.
var shared struct {
	sync.Mutex
	stops []func()
}

func atExit(stop func()) {
	shared.Lock()
	defer shared.Unlock()
	shared.stops = append(shared.stops, stop)
}

func TestMain(m *testing.M) {
	var err error
	if work, err = os.MkdirTemp("", "tabletop-e2e-"); err != nil {
		panic(err)
	}
	m.Run()
	for _, stop := range shared.stops {
		stop()
	}
	ctx, cancel := patiently(context.Background())
	defer cancel()
	// A browser's helper processes may still be writing.
	for poll := time.Tick(20 * time.Millisecond); os.RemoveAll(work) != nil && ctx.Err() == nil; {
		<-poll
	}
}

// buildOnce compiles the command and its page, so that parallel tests find both.
var buildOnce = sync.OnceValues(func() ([]byte, error) {
	// These two lines make go test's cache notice edits to the page and to the command. The cache compares the test's
	// binary, from which the linker drops the embedded sources unless something reads them.
	_, _ = fs.Stat(tabletop.Sources(), "index.html")
	_, _ = filepath.Glob(root + "/cmd/*/*/*.*")
	build := exec.Command("go", "build", "-buildvcs=false", "-o", work, root+"/cmd/tabletop", root+"/cmd/start")
	if out, err := build.CombinedOutput(); err != nil {
		return out, err
	}
	return exec.Command(filepath.Join(work, "tabletop"), "bundle", "--out", filepath.Join(work, "site")).CombinedOutput()
})

// command prepares a call of this checkout's command.
func command(t testing.TB, args ...string) *exec.Cmd {
	t.Helper()
	out, err := buildOnce()
	require.NoError(t, err, "%s", out)
	return exec.Command(filepath.Join(work, "tabletop"), args...)
}

func call(t testing.TB, args ...string) (status int, stdout, stderr string) {
	t.Helper()
	var out, complaints strings.Builder
	cmd := command(t, args...)
	cmd.Stdout, cmd.Stderr = &out, &complaints
	_ = cmd.Run() // The caller checks the exit status.
	return cmd.ProcessState.ExitCode(), out.String(), complaints.String()
}

// serving starts a server on a free port and returns the URL that it prints. The server must print nothing else, and
// must exit cleanly on Ctrl-C.
func serving(t testing.TB, cmd *exec.Cmd) string {
	t.Helper()
	var stderr strings.Builder
	cmd.Args, cmd.Stderr = append(cmd.Args, "--addr", "127.0.0.1:0"), &stderr
	pipe, err := cmd.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, cmd.Start())
	stdout := bufio.NewReader(pipe)
	t.Cleanup(func() {
		if runtime.GOOS == "windows" { // Windows cannot send an interrupt.
			_, _ = cmd.Process.Kill(), cmd.Wait()
			return
		}
		_ = cmd.Process.Signal(os.Interrupt)
		rest, _ := io.ReadAll(stdout)
		assert.Empty(t, rest)
		assert.NoError(t, cmd.Wait(), &stderr)
	})
	line, err := stdout.ReadString('\n')
	require.NoError(t, err)
	return strings.TrimSpace(line)
}

func startServe(t testing.TB, scenesDir string) string {
	t.Helper()
	return serving(t, command(t, "serve", "--scenes", scenesDir))
}

var serveOnce = sync.OnceValues(func() (string, error) {
	cmd := exec.Command(filepath.Join(work, "tabletop"), "serve", "--addr", "127.0.0.1:0")
	cmd.Stderr = io.MultiWriter(os.Stderr) // With a pipe of its own, a server that outlives a panic blocks nobody.
	stdout, err := cmd.StdoutPipe()
	if err != nil {
		return "", err
	}
	if err := cmd.Start(); err != nil {
		return "", err
	}
	atExit(func() { _, _ = cmd.Process.Kill(), cmd.Wait() })
	line, err := bufio.NewReader(stdout).ReadString('\n')
	return strings.TrimSpace(line), err
})

// sharedServer returns the URL of a server that lasts for all tests, so that the page is assembled and its pictures
// are drawn once.
func sharedServer(t testing.TB) string {
	t.Helper()
	command(t)
	base, err := serveOnce()
	require.NoError(t, err)
	return base
}

func TestServePrintsItsAddress(t *testing.T) {
	t.Parallel()
	assert.Regexp(t, `^http://127\.0\.0\.1:\d+/$`, startServe(t, ""))
}

// pageFolder returns the folder of a static site's scripts and styles, whose name has their version.
func pageFolder(t testing.TB, dir string) string {
	t.Helper()
	folders, err := fs.Glob(os.DirFS(dir), "wasm/page-*")
	require.NoError(t, err)
	require.Len(t, folders, 1)
	return folders[0]
}

func TestBundle(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "site")
	status, stdout, stderr := call(t, "bundle", "--out", dir)
	require.Equal(t, exitOK, status, stderr)
	assert.Empty(t, stdout)
	page := pageFolder(t, dir)
	for _, name := range []string{"index.html", "main.wasm", "worker.wasm", "wasm_exec.js", page + "/boot.js",
		page + "/tokens.css", "wasm/page/article.css",
		"assets/fonts/inter-OFL.txt", "extra/scenes.json", site.SingleName} {
		assert.FileExists(t, filepath.Join(dir, filepath.FromSlash(name)))
	}
	for _, sc := range scenes.Outlines() {
		if sc.Unlisted {
			continue
		}
		article, err := os.ReadFile(filepath.Join(dir, "lessons", sc.ID, "index.html"))
		require.NoError(t, err)
		assert.True(t, strings.Contains(string(article), "<svg"), "the article of %s has a picture", sc.ID)
		assert.FileExists(t, filepath.Join(dir, "lessons", sc.ID, "preview.png"))
	}
	assert.NoFileExists(t, filepath.Join(dir, "assets", "assets.go"))
}
