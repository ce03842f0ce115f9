package main

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/cmd/internal/localserver"
)

// The server answers while the page is still being built, so this does not wait for the build.
func TestServeAnswersAtTheAddressThatItPrints(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("Windows cannot send the interrupt that ends the server")
	}
	printed, stdout := io.Pipe()
	status := make(chan int)
	go func() {
		code := Main([]string{"serve", "--addr", "127.0.0.1:0"}, strings.NewReader(""), stdout, io.Discard)
		_ = stdout.Close()
		status <- code
	}()
	address, err := bufio.NewReader(printed).ReadString('\n')
	require.NoError(t, err)
	defer func() {
		self, err := os.FindProcess(os.Getpid())
		require.NoError(t, err)
		require.NoError(t, self.Signal(os.Interrupt))
		assert.Equal(t, exitOK, <-status)
	}()
	require.Regexp(t, `^http://127\.0\.0\.1:\d+/\n$`, address)

	response, err := http.Get(strings.TrimSpace(address))
	require.NoError(t, err)
	defer response.Body.Close()
	page, err := io.ReadAll(response.Body)
	require.NoError(t, err)
	assert.Equal(t, http.StatusOK, response.StatusCode)
	assert.True(t, strings.Contains(string(page), "Raft in five minutes"))
}

func TestTakenPort(t *testing.T) {
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer taken.Close()
	port := taken.Addr().(*net.TCPAddr).Port
	var stdout, stderr strings.Builder
	ctx, cancel := context.WithCancel(t.Context())
	server := localserver.Server{Addr: localserver.Addr{Host: "127.0.0.1", Port: port}, Stdout: &stdout, Stderr: &stderr,
		Build: func() error { cancel(); return nil }}
	require.NoError(t, server.Run(ctx))
	var next int
	_, err = fmt.Sscanf(stdout.String(), "http://127.0.0.1:%d/", &next)
	require.NoError(t, err)
	assert.Greater(t, next, port)
	assert.Equal(t, fmt.Sprintf("tabletop: port %d is taken, so the page is on port %d\n", port, next), stderr.String())
}

func TestWithoutGoOneLinePointsToThePackage(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{"PATH", "HOME", "XDG_CACHE_HOME", "LocalAppData"} {
		t.Setenv(name, t.TempDir())
	}
	for _, args := range []string{"serve", "bundle --out site", "export kudu-3266 --to html --out page.html"} {
		status, stdout, stderr := call(strings.Fields(args)...)
		assert.Equal(t, exitFail, status)
		assert.Empty(t, stdout)
		assert.Regexp(t, `^tabletop: .*Go, which is not on PATH.*package.*\n$`, stderr)
	}
}

func TestVersion(t *testing.T) {
	for _, arg := range []string{"version", "--version"} {
		status, stdout, _ := call(arg)
		assert.Equal(t, exitOK, status)
		assert.Regexp(t, `^tabletop \S+ go.+ \w+/\w+\n$`, stdout)
	}
}

func TestViewRefusesBeforeItServes(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, ".", "notes.txt", []byte("no log\n"))
	put(t, ".", "bad.scene", []byte("-- scene --\nnonsense here\n"))
	for _, c := range []struct {
		args, says string
		status     int
	}{
		{"view", "expected logs", exitUsage},
		{"view notes.txt --addr 0.0.0.0:0", "this machine only", exitUsage},
		{"view missing.log", "missing.log: ", exitFail},
		{"view notes.txt", "notes.txt: ", exitFail},
		{"view bad.scene", "bad.scene:2: ", exitFail},
	} {
		status, stdout, stderr := call(strings.Fields(c.args)...)
		assert.Equal(t, c.status, status, c.args)
		assert.Empty(t, stdout)
		assert.Contains(t, stderr, c.says)
		assert.Equal(t, 1, strings.Count(stderr, "\n"), stderr)
	}
}
