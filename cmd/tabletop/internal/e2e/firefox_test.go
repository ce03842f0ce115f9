//go:build e2e

package e2e

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gobwas/ws"
	"github.com/gobwas/ws/wsutil"
	"github.com/stretchr/testify/require"

	"tabletop/cmd/tabletop/internal/site"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
)

// firefox is a tab of Firefox, driven by WebDriver BiDi.
type firefox struct {
	t       *testing.T
	process *os.Process
	conn    net.Conn
	context string
	calls   int
}

type object = map[string]any

func startFirefox(t *testing.T) *firefox {
	testsize.NeedsRelease(t)
	program, err := exec.LookPath("firefox-esr")
	if err != nil {
		program, err = exec.LookPath("firefox")
	}
	if err != nil {
		require.NotContains(t, os.Getenv("TABLETOP_REQUIRE"), "firefox", err)
		t.Skip("no firefox-esr or firefox on PATH")
	}
	dir := profile(t)
	cmd := exec.Command(program, "--headless", "--no-remote", "--profile", dir, "--remote-debugging-port", "0", "--width",
		"1280", "--height", "800")
	cmd.Env = append(os.Environ(), "HOME="+dir, "TMPDIR="+dir)
	stderr, err := cmd.StderrPipe()
	require.NoError(t, err)
	require.NoError(t, cmd.Start())
	f := &firefox{t: t, process: cmd.Process}
	t.Cleanup(func() { _, _ = cmd.Process.Kill(), cmd.Wait() })
	started := f.killIfItHangs()
	address := ""
	for lines := bufio.NewScanner(stderr); address == "" && lines.Scan(); {
		_, address, _ = strings.Cut(lines.Text(), "WebDriver BiDi listening on ")
	}
	go func() { _, _ = io.Copy(io.Discard, stderr) }()
	started()
	f.conn, _, _, err = ws.Dial(t.Context(), address+"/session")
	require.NoError(t, err)
	f.call("session.new", object{"capabilities": object{}})
	f.context = f.call("browsingContext.create", object{"type": "tab"})["context"].(string)
	return f
}

// killIfItHangs kills Firefox unless done is called in time, which also ends any wait for its answer.
func (f *firefox) killIfItHangs() (done func()) {
	wait, cancel := patiently(f.t.Context())
	spare := context.AfterFunc(wait, func() { _ = f.process.Kill() })
	return func() { spare(); cancel() }
}

func (f *firefox) call(method string, params object) object {
	f.t.Helper()
	defer f.killIfItHangs()()
	f.calls++
	request, err := json.Marshal(object{"id": f.calls, "method": method, "params": params})
	require.NoError(f.t, err)
	require.NoError(f.t, wsutil.WriteClientText(f.conn, request))
	text, err := wsutil.ReadServerText(f.conn) // The test subscribes to no events, so this is the answer.
	require.NoError(f.t, err)
	var answer struct {
		Error  string
		Result object
	}
	require.NoError(f.t, json.Unmarshal(text, &answer))
	require.Empty(f.t, answer.Error, "%s", text)
	return answer.Result
}

func (f *firefox) evaluate(expression string) any {
	f.t.Helper()
	answer := f.call("script.evaluate",
		object{"expression": expression, "target": object{"context": f.context}, "awaitPromise": true})
	require.Equal(f.t, "success", answer["type"], answer)
	return answer["result"].(object)["value"]
}

func (f *firefox) until(expression string) {
	f.t.Helper()
	eventually(f.t, expression, func() bool { return f.evaluate(expression) == true })
}

func (f *firefox) click(selector string) {
	f.t.Helper()
	f.evaluate(fmt.Sprintf(`document.querySelector(%q).scrollIntoView({block: "nearest"}), true`, selector))
	box := fmt.Sprintf("document.querySelector(%q).getBoundingClientRect()", selector)
	move := object{"type": "pointerMove", "x": f.evaluate("Math.round(" + box + ".x + 10)"),
		"y": f.evaluate("Math.round(" + box + ".y + 10)")}
	f.call("input.performActions", object{"context": f.context, "actions": []object{{"type": "pointer", "id": "mouse",
		"actions": []object{move, {"type": "pointerDown", "button": 0}, {"type": "pointerUp", "button": 0}}}}})
}

func TestALessonInFirefox(t *testing.T) {
	t.Parallel()
	f := startFirefox(t)
	command(t)
	f.call("browsingContext.navigate", object{"context": f.context,
		"url": plainServer(t, filepath.Join(work, "site")).URL + "/course/", "wait": "complete"})
	f.evaluate("tabletop.ready")
	f.click(firstLesson)
	f.until(`tabletop.state().scene === "keeping-copies" && document.querySelector("#front").hidden`)
	want := ran(t, scenes.Catalogue()[0], scenes.Options{})
	require.Equal(t, want.Hash, f.evaluate("tabletop.state().trace_hash"))
	for _, n := range want.Path() {
		stop := want.Stops[n-1]
		f.click("#step")
		f.until(fmt.Sprintf(`document.querySelector("#caption").textContent === %q && !tabletop.state().moving`, stop.Caption))
	}
	f.until(`tabletop.state().frame.frames > 0`)
	for _, step := range []string{"1", "2", "3", "undefined"} { // These are the cure's screens, and the closing card.
		f.click("#step")
		f.until(fmt.Sprintf(`tabletop.state().cure?.step === %s && !tabletop.state().moving`, step))
	}
	f.click("#step")
	f.until(`document.querySelector("#closing").textContent.includes("In the real system")`)
	f.click("#onward .main")
	f.until(`tabletop.state().scene === "raft-leader-election"`)
}

// pagesWithWorkers has an address at which workers count, and one at which a worker reads logs. Each comes with a condition that
// is true once that is done.
var pagesWithWorkers = [][2]string{
	{"#scene=keeping-copies&cure=ask-majority&step=outcomes", allRunsCounted},
	{"#file=example-slow-disk", `tabletop.state().source === "log"`},
}

const noAlert = `document.querySelector("#alert").hidden`

func TestWorkersInFirefox(t *testing.T) {
	t.Parallel()
	f := startFirefox(t)
	command(t)
	dir := filepath.Join(work, "site")
	for _, base := range []string{plainServer(t, dir).URL + "/course/", "file://" + filepath.Join(dir, site.SingleName)} {
		for _, page := range pagesWithWorkers {
			f.call("browsingContext.navigate", object{"context": f.context, "url": "about:blank", "wait": "complete"})
			f.call("browsingContext.navigate", object{"context": f.context, "url": base + page[0], "wait": "complete"})
			f.evaluate("tabletop.ready")
			f.until(page[1])
			require.Equal(t, true, f.evaluate(noAlert), "a worker has failed")
		}
	}
}
