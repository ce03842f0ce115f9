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

// run builds and runs the command, and returns why it has ended. It prints the progress if anything is compiled. A failed
// build is only printed, because lessons and logs work without the command.
func (c *command) run(stderr io.Writer) error {
	c.running.Lock()
	defer c.running.Unlock()
	var printing sync.WaitGroup
	printProgress := sync.OnceFunc(func() { printing.Go(func() { progress.Print(stderr, "the command tabletop", c) }) })
	err := c.runGo(func(percent int) {
		c.percent.Store(int64(percent))
		printProgress()
	}, func() {
		printing.Wait()
		fmt.Fprintln(stderr, "everything is ready; Ctrl-C stops the server")
	})
	if c.proxy != nil {
		return fmt.Errorf("the command has ended: %w", err)
	}
	c.err = fmt.Errorf("the command tabletop could not be built: %w", err)
	close(c.started)
	printing.Wait()
	if !errors.Is(err, errStopped) {
		fmt.Fprintf(stderr, "tabletop: %v\nlessons and your own logs still work; Ctrl-C stops the server\n", c.err)
	}
	return nil
}

var errStopped = errors.New("it was stopped")

// runGo returns an error in any case, because a server does not end by itself. It calls ready once the server answers.
func (c *command) runGo(advance func(percent int), ready func()) error {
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
	if err := cmd.Start(); errors.Is(err, context.Canceled) {
		return errStopped
	} else if err != nil {
		return err
	}
	var reading sync.WaitGroup
	reading.Go(func() {
		if c.passRequestsTo(stdout); c.proxy != nil {
			ready()
		}
	})
	complaint := c.build.Follow(stderr, advance)
	reading.Wait()
	// Ctrl-C reaches the go command as early as the launcher. It then ends without a message.
	if _ = cmd.Wait(); complaint == "" || c.ctx.Err() != nil {
		return errStopped
	}
	return errors.New(strings.TrimPrefix(complaint, "tabletop: "))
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
	return progress.Phase{Doing: "for articles and recorded logs", Percent: int(c.percent.Load())}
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
