//go:build e2e

package e2e

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/cmd/tabletop/internal/site"
	"tabletop/internal/testkit/testsize"
)

// webkit is a window of WebKitGTK, driven by WebDriver.
type webkit struct {
	t       *testing.T
	session string // The URL of the WebDriver session.
}

func startWebKit(t *testing.T) *webkit {
	testsize.NeedsRelease(t)
	for _, program := range []string{"WebKitWebDriver", "Xvfb"} {
		if _, err := exec.LookPath(program); err != nil {
			require.NotContains(t, os.Getenv("TABLETOP_REQUIRE"), "webkit", err)
			t.Skipf("no %s on PATH", program)
		}
	}
	start := func(cmd *exec.Cmd) {
		require.NoError(t, cmd.Start())
		t.Cleanup(func() { _, _ = cmd.Process.Kill(), cmd.Wait() })
	}
	server := exec.Command("Xvfb", "-displayfd", "1", "-nolisten", "tcp", "-screen", "0", "1400x900x24")
	stdout, err := server.StdoutPipe()
	require.NoError(t, err)
	start(server)
	display, err := bufio.NewReader(stdout).ReadString('\n')
	require.NoError(t, err)

	free, err := net.Listen("tcp", "127.0.0.1:0") // The driver cannot choose a free port itself.
	require.NoError(t, err)
	require.NoError(t, free.Close())
	dir := profile(t)
	driver := exec.Command("WebKitWebDriver", "--host=127.0.0.1", fmt.Sprintf("--port=%d", free.Addr().(*net.TCPAddr).Port))
	driver.Env = append(os.Environ(), "DISPLAY=:"+strings.TrimSpace(display), "HOME="+dir, "TMPDIR="+dir)
	start(driver)
	eventually(t, "the driver listens", func() bool {
		conn, err := net.Dial("tcp", free.Addr().String())
		return err == nil && conn.Close() == nil
	})

	w := &webkit{t: t, session: "http://" + free.Addr().String() + "/session"}
	w.session += "/" + w.call(http.MethodPost, "", object{"capabilities": object{}}).(object)["sessionId"].(string)
	t.Cleanup(func() { w.call(http.MethodDelete, "", object{}) })
	// The method call has its own timeout, which allows for load.
	w.call(http.MethodPost, "/timeouts", object{"script": 3_600_000})
	return w
}

func (w *webkit) call(method, path string, body object) any {
	w.t.Helper()
	ctx, cancel := patiently(context.Background()) // The test's own context has ended by the time the session is closed.
	defer cancel()
	text, err := json.Marshal(body)
	require.NoError(w.t, err)
	request, err := http.NewRequestWithContext(ctx, method, w.session+path, bytes.NewReader(text))
	require.NoError(w.t, err)
	response, err := http.DefaultClient.Do(request)
	require.NoError(w.t, err)
	defer response.Body.Close()
	var answer struct{ Value any }
	require.NoError(w.t, json.NewDecoder(response.Body).Decode(&answer))
	require.Equal(w.t, http.StatusOK, response.StatusCode, "%s: %v", text, answer.Value)
	return answer.Value
}

func (w *webkit) evaluate(expression string) any {
	w.t.Helper()
	return w.call(http.MethodPost, "/execute/sync", object{"script": "return " + expression, "args": []any{}})
}

func (w *webkit) until(expression string) {
	w.t.Helper()
	eventually(w.t, expression, func() bool { return w.evaluate(expression) == true })
}

func (w *webkit) click(selector string) {
	w.t.Helper()
	const elementKey = "element-6066-11e4-a52e-4f735466cecf" // The WebDriver standard defines this key.
	found := w.call(http.MethodPost, "/element", object{"using": "css selector", "value": selector}).(object)
	w.call(http.MethodPost, fmt.Sprintf("/element/%s/click", found[elementKey]), object{})
}

func TestALessonInWebKit(t *testing.T) {
	t.Parallel()
	w, want := startWebKit(t), runOf(t, "kudu-3266")
	w.call(http.MethodPost, "/url", object{"url": sharedServer(t) + "#scene=kudu-3266&at=6"})
	w.until(`document.querySelector("body:not(.starting) #step:enabled") !== null`)
	require.Equal(t, want.Hash, w.evaluate("tabletop.state().trace_hash"))
	var decorations []any
	for _, stop := range want.Stops[6:want.PathEnd()] {
		if stop.Skipped {
			continue
		}
		w.click("#step")
		// Cut the step short, because slow motion takes seconds.
		w.evaluate(`tabletop.do({type: "stop"}).then(() => true)`)
		w.until(fmt.Sprintf(`document.querySelector("#caption").textContent === %q`, stop.Caption))
		terms := w.evaluate(`[...document.querySelectorAll("#note .term")].map((e) => getComputedStyle(e).textDecorationLine)`)
		decorations = append(decorations, terms.([]any)...)
	}
	require.NotEmpty(t, decorations)
	require.Subset(t, []any{"underline"}, decorations, "of the glossary's terms")
	w.until(`tabletop.state().frame.frames > 0`)

	for _, screen := range []string{"knob", "changes", "cure"} {
		w.click("#step")
		w.until(fmt.Sprintf(`tabletop.state().screen === %q`, screen))
	}
	w.until(`tabletop.state().cure.original.share === "160 of 200 runs"`)
	w.click("#back")
	w.click(`#stops [data-screen="remember"]`)
	w.until(fmt.Sprintf(`document.querySelector("#closing").innerText.includes(%q)`, want.Scene.Remember[0]))
}

func TestWorkersInWebKit(t *testing.T) {
	t.Parallel()
	w := startWebKit(t)
	for _, base := range []string{sharedServer(t), "file://" + filepath.Join(work, "site", site.SingleName)} {
		for _, page := range pagesWithWorkers {
			w.call(http.MethodPost, "/url", object{"url": "about:blank"})
			w.call(http.MethodPost, "/url", object{"url": base + page[0]})
			w.until(`document.querySelector("body:not(.starting)") !== null`)
			w.until(page[1])
			require.Equal(t, true, w.evaluate(noAlert), "a worker has failed")
		}
	}
}
