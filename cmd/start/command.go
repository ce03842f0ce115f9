package main

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"tabletop/cmd/internal/progress"
)

// command is `go run ./cmd/tabletop serve` on a port of its own. The go command keeps the linked program in its cache,
// so a later start does not even link it.
type command struct {
	ctx     context.Context
	cancel  context.CancelFunc
	build   progress.Build
	running sync.Mutex // It is held while the go command runs.
	percent atomic.Int64

	started chan struct{} // It is closed once proxy or err is set.
	proxy   http.Handler
	err     error
}

func newCommand(ctx context.Context, checkout string) *command {
	c := &command{started: make(chan struct{})}
	c.ctx, c.cancel = context.WithCancel(ctx)
	c.build = progress.Build{Package: "./cmd/tabletop", Command: func(args ...string) *exec.Cmd {
		cmd := exec.CommandContext(c.ctx, "go", args...)
		cmd.Dir = checkout
		return cmd
	}}
	return c
}

// run builds and runs the command, and returns why it has ended. It prints the progress if anything is compiled.
func (c *command) run(stderr io.Writer) error {
	c.running.Lock()
	defer c.running.Unlock()
	var tasks sync.WaitGroup
	defer tasks.Wait()
	printProgress := sync.OnceFunc(func() { tasks.Go(func() { progress.Print(stderr, "the command", c) }) })
	err := c.runGo(func(percent int) {
		c.percent.Store(int64(percent))
		printProgress()
	})
	if c.proxy != nil {
		return fmt.Errorf("the command has ended: %w", err)
	}
	c.err = fmt.Errorf("build the command: %w", err)
	close(c.started)
	return c.err
}

// runGo returns an error in any case, because a server does not end by itself.
func (c *command) runGo(advance func(percent int)) error {
	cmd := c.build.Command("run", "-v", c.build.Package, "serve", "--addr", "127.0.0.1:0", "--end-with-input")
	stdin, errIn := cmd.StdinPipe()
	stdout, errOut := cmd.StdoutPipe()
	stderr, errErr := cmd.StderrPipe()
	// The interrupt ends the go command while it builds. Later it ignores that, and the end of the input ends the server.
	cmd.Cancel = func() error { return cmp.Or(stdin.Close(), cmd.Process.Signal(os.Interrupt)) }
	cmd.WaitDelay = 3 * time.Second
	if err := cmp.Or(errIn, errOut, errErr); err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	var reading sync.WaitGroup
	reading.Go(func() { c.passRequestsTo(stdout) })
	complaint := c.build.Follow(stderr, advance)
	reading.Wait()
	err := cmp.Or(cmd.Wait(), errors.New("it was stopped"))
	if complaint != "" {
		return errors.New(strings.TrimPrefix(complaint, "tabletop: "))
	}
	return err
}

// passRequestsTo waits for the address that the command prints.
func (c *command) passRequestsTo(stdout io.Reader) {
	line, errRead := bufio.NewReader(stdout).ReadString('\n')
	address, errParse := url.Parse(strings.TrimSpace(line))
	if errRead == nil && errParse == nil {
		proxy := httputil.NewSingleHostReverseProxy(address)
		proxy.ErrorLog = log.New(io.Discard, "", 0) // It would print a line for each request that a browser gives up.
		c.proxy = proxy
		close(c.started)
	}
}

// stop ends the build or the server, and waits for that.
func (c *command) stop() {
	c.cancel()
	c.running.Lock()
	defer c.running.Unlock()
}

// server returns the handler of the running command, or nil if there is none yet.
func (c *command) server() http.Handler {
	select {
	case <-c.started:
		return c.proxy
	default:
		return nil
	}
}

func (c *command) Phase() progress.Phase {
	return progress.Phase{Doing: "it adds articles and recorded logs", Percent: int(c.percent.Load())}
}

func (c *command) Ended() <-chan struct{} { return c.started }

func (c *command) Err() error {
	select {
	case <-c.started:
		return c.err
	default:
		return nil
	}
}
