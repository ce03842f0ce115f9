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
	dir               string // The working directory of the tests.
}

// BuildError holds the go command's output for a lab that does not build.
type BuildError struct{ Output string }

func (e *BuildError) Error() string { return "the lab does not build" }

// Build builds the tests in the folder temporary, which the caller must keep until all tests have run.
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
	list, _ := json.Marshal(overlay) // Marshalling strings cannot fail.
	listed := filepath.Join(temporary, "overlay.json")
	if err := os.WriteFile(listed, list, 0o600); err != nil {
		return nil, err
	}
	t := &Tests{temporary: temporary, binary: filepath.Join(temporary, "raft.test.exe"), dir: f.Raft}
	err = f.goCommand(ctx, temporary, "test", "-c", "-vet=off", "-overlay", listed, "-o", t.binary, ".")
	if err != nil || f.daemon == "" {
		return t, err
	}
	// The tester expects the server's program in ../main, relative to its working directory.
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
	if f.imports == "labrpc" || strings.HasPrefix(f.imports, ".") { // This edition of the lab predates Go modules.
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

// Run is the result of one run of a test.
type Run struct {
	Failed bool
	// Output is what the test printed, with the middle cut out if it is very long. After a hang, the stacks of the
	// servers' processes are appended.
	Output   string
	Networks []Network
}

// Network is the recording of one labrpc network that a test created.
type Network struct {
	Calls  []byte        // The file of calls.
	Lasted time.Duration // The time from the start of its first server to the end of the test's process.
}

// Run runs a test in its own process. The calls are recorded even if the test fails, hangs, panics or is interrupted.
func (t *Tests) Run(ctx context.Context, name string, limit time.Duration) (run Run, err error) {
	dir, err := os.MkdirTemp(t.temporary, "calls")
	if err != nil {
		return run, err
	}
	defer func() { _ = os.RemoveAll(dir) }() // If this fails, dir is removed later with t.temporary.
	// The test's own timeout must fire before ours, because it prints the stacks of all goroutines.
	const grace = 5 * time.Second
	ctx, cancel := context.WithTimeout(ctx, limit+grace)
	defer cancel()
	cmd := exec.CommandContext(ctx, t.binary, "-test.run", "^"+name+"$", "-test.timeout", limit.String(), "-test.paniconexit0")
	cmd.Dir = t.dir
	cmd.Env = append(cmd.Environ(), "TABLETOP_CALLS="+dir)
	// Servers that are separate processes must write their stacks just before the timeout, because they end with the
	// test.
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
		// The recorder names each file after its start time.
		if nanoseconds, _ := strconv.ParseInt(began, 10, 64); isOfCalls {
			run.Networks = append(run.Networks, Network{text, ended.Sub(time.Unix(0, nanoseconds))})
		} else if run.Hung() {
			run.Output += "\n\nThe goroutines of a server's process:\n\n" + string(text)
		}
	}
	return run, err
}

// runGroup runs a command and returns its output. Afterwards it kills any processes that the command left running.
func runGroup(cmd *exec.Cmd) (string, error) {
	var output headAndTail
	cmd.Stdout, cmd.Stderr = &output, &output
	cmd.WaitDelay = 200 * time.Millisecond // A server that outlives the test would keep the output pipe open.
	ownGroup(cmd)
	cmd.Cancel = func() error { return killGroup(cmd.Process) }
	if err := cmd.Start(); err != nil {
		return "", err
	}
	err := cmd.Wait()
	_ = killGroup(cmd.Process) // This fails harmlessly if no process is left.
	if errors.Is(err, exec.ErrWaitDelay) {
		err = nil
	}
	return output.String(), err
}

// headAndTail is a writer that keeps only the start and the end of its input, because debugging output can reach
// gigabytes.
type headAndTail struct {
	head, tail []byte
	dropped    bool
}

const keptBytes = 16 << 20

func (e *headAndTail) Write(p []byte) (int, error) {
	n := min(len(p), keptBytes-len(e.head))
	e.head, e.tail = append(e.head, p[:n]...), append(e.tail, p[n:]...)
	if len(e.tail) > 2*keptBytes {
		e.tail, e.dropped = bytes.Clone(e.tail[len(e.tail)-keptBytes:]), true
	}
	return len(p), nil
}

func (e *headAndTail) String() string {
	if e.dropped {
		return string(e.head) + "\n…\n" + string(e.tail)
	}
	return string(e.head) + string(e.tail)
}
