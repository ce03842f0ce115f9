package lab

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"
)

// Tests are a lab's tests, built with the recorder.
type Tests struct {
	temporary, binary string
	dir               string // in which they run
}

// BuildError is what the go command said of a lab that does not build.
type BuildError struct{ Output string }

func (e *BuildError) Error() string { return "the lab does not build" }

// Build builds the tests in a temporary folder, which must stay while they are run.
func (f *Folder) Build(ctx context.Context, temporary string) (*Tests, error) {
	files, err := f.overlay()
	if err != nil {
		return nil, err
	}
	overlay := struct{ Replace map[string]string }{map[string]string{}}
	for path, text := range files {
		overlay.Replace[path] = filepath.Join(temporary, strconv.Itoa(len(overlay.Replace))+".go")
		if err := os.WriteFile(overlay.Replace[path], text, 0o600); err != nil {
			return nil, err
		}
	}
	list, _ := json.Marshal(overlay) // of strings, which cannot fail
	listed := filepath.Join(temporary, "overlay.json")
	if err := os.WriteFile(listed, list, 0o600); err != nil {
		return nil, err
	}
	t := &Tests{temporary: temporary, binary: filepath.Join(temporary, "raft.test.exe"), dir: f.Raft}
	if err := f.goCommand(ctx, temporary, "test", "-c", "-vet=off", "-overlay", listed, "-o", t.binary, "."); err != nil || f.daemon == "" {
		return t, err
	}
	// The tester looks for the server's program in src/main, beside the folder that it runs in.
	t.dir = filepath.Join(temporary, "src", filepath.Base(f.Raft))
	if err := os.MkdirAll(t.dir, 0o700); err != nil {
		return nil, err
	}
	server := filepath.Join(temporary, "src", "main", strings.TrimSuffix(filepath.Base(f.daemon), ".go"))
	return t, f.goCommand(ctx, temporary, "build", "-overlay", listed, "-o", server, f.daemon)
}

func (f *Folder) goCommand(ctx context.Context, temporary string, args ...string) error {
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir = f.Raft
	cmd.Env = append(cmd.Environ(), "GOTMPDIR="+temporary)
	if f.imports == "labrpc" || strings.HasPrefix(f.imports, ".") { // from before modules
		cmd.Env = append(cmd.Env, "GO111MODULE=off")
	}
	if f.imports == "labrpc" {
		cmd.Env = append(cmd.Env, "GOPATH="+filepath.Dir(f.root))
	}
	output, err := runGroup(cmd)
	if exit := (*exec.ExitError)(nil); errors.As(err, &exit) && ctx.Err() == nil {
		return &BuildError{output}
	}
	return err
}

// List returns the names of the tests that match a pattern.
func (t *Tests) List(ctx context.Context, pattern string) (names []string, err error) {
	cmd := exec.CommandContext(ctx, t.binary, "-test.list", pattern)
	cmd.Dir = t.dir
	output, err := runGroup(cmd)
	if err != nil {
		return nil, fmt.Errorf("list the tests: %w: %s", err, output)
	}
	for line := range strings.Lines(output) {
		if name := strings.TrimSpace(line); strings.HasPrefix(name, "Test") && !strings.Contains(name, " ") {
			names = append(names, name)
		}
	}
	return names, nil
}

// Run is how one run of a test went.
type Run struct {
	Failed bool
	// Output is what it printed, without the middle of very much. After a hang the stacks of its servers' processes follow.
	Output   string
	Networks []Network
}

// Network is one that a test has made.
type Network struct {
	Calls  []byte        // its file
	Lasted time.Duration // from its first server until the test's process ended
}

// Run runs a test in a process of its own. One that fails, hangs, panics or is interrupted leaves its calls all the same.
func (t *Tests) Run(ctx context.Context, name string, limit time.Duration) (run Run, err error) {
	dir, err := os.MkdirTemp(t.temporary, "calls")
	if err != nil {
		return run, err
	}
	defer func() { _ = os.RemoveAll(dir) }() // else it goes with the temporary folder
	// The test's own limit comes first, since that prints where each goroutine waits.
	const grace = 5 * time.Second
	ctx, cancel := context.WithTimeout(ctx, limit+grace)
	defer cancel()
	cmd := exec.CommandContext(ctx, t.binary, "-test.run", "^"+name+"$", "-test.timeout", limit.String(), "-test.paniconexit0")
	cmd.Dir = t.dir
	cmd.Env = append(cmd.Environ(), "TABLETOP_CALLS="+dir)
	// Servers that are processes write their stacks just before that, since they end with the test.
	stacksAt := time.Now().Add(limit - min(limit/4, time.Second/2))
	cmd.Env = append(cmd.Env, "TABLETOP_STACKS_AT="+strconv.FormatInt(stacksAt.UnixNano(), 10))
	run.Output, err = runGroup(cmd)
	ended := time.Now()
	if exit := (*exec.ExitError)(nil); err != nil && !errors.As(err, &exit) && ctx.Err() == nil {
		return run, err
	}
	run.Failed = err != nil
	files, err := os.ReadDir(dir)
	for _, file := range files {
		text, err := os.ReadFile(filepath.Join(dir, file.Name()))
		if err != nil {
			return run, err
		}
		began, isOfCalls := strings.CutSuffix(file.Name(), ".ndjson")
		if nanoseconds, _ := strconv.ParseInt(began, 10, 64); isOfCalls { // the recorder has named it so
			run.Networks = append(run.Networks, Network{text, ended.Sub(time.Unix(0, nanoseconds))})
		} else if run.Hung() {
			run.Output += "\n\nThe goroutines of a server's process:\n\n" + string(text)
		}
	}
	return run, err
}

// runGroup runs a command, and ends whatever that has started.
func runGroup(cmd *exec.Cmd) (string, error) {
	var output ends
	cmd.Stdout, cmd.Stderr = &output, &output
	cmd.WaitDelay = 200 * time.Millisecond // a server that outlives the test keeps its output open
	ownGroup(cmd)
	cmd.Cancel = func() error { return killGroup(cmd.Process) }
	if err := cmd.Start(); err != nil {
		return "", err
	}
	err := cmd.Wait()
	_ = killGroup(cmd.Process) // it fails if nothing is left
	if errors.Is(err, exec.ErrWaitDelay) {
		err = nil
	}
	return output.String(), err
}

// ends keeps the beginning and the end of an output, since debugging prints may come to gigabytes.
type ends struct {
	head, tail []byte
	dropped    bool
}

const keptBytes = 16 << 20

func (e *ends) Write(p []byte) (int, error) {
	n := min(len(p), keptBytes-len(e.head))
	e.head, e.tail = append(e.head, p[:n]...), append(e.tail, p[n:]...)
	if len(e.tail) > 2*keptBytes {
		e.tail, e.dropped = bytes.Clone(e.tail[len(e.tail)-keptBytes:]), true
	}
	return len(p), nil
}

func (e *ends) String() string {
	if e.dropped {
		return string(e.head) + "\n…\n" + string(e.tail)
	}
	return string(e.head) + string(e.tail)
}
