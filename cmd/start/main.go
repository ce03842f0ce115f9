// Command start serves the page of a checkout sooner than the command tabletop can.
//
//	go run ./cmd/start [--addr HOST:PORT] [--open]
//
// It imports none of the product, so it compiles quickly and serves the front page at once. It then compiles the
// simulator, the reader of logs and the command, in that order. When the command runs, it gets all requests.
package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"

	"tabletop/cmd/internal/localserver"
	"tabletop/cmd/internal/wasmbuild"
)

const usage = `Usage: go run ./cmd/start [--addr HOST:PORT] [--open]

Builds the page and serves it. For everything else, see: go run ./cmd/tabletop help

  --addr HOST:PORT   listen there, or on the next free port if that one is taken
                     (default ` + localserver.DefaultAddr + `)
  --open             ` + localserver.OpenUsage + "\n"

func main() {
	server, err := parseFlags(os.Args[1:])
	switch {
	case errors.Is(err, flag.ErrHelp):
		fmt.Print(usage)
		return
	case err != nil:
		fmt.Fprintf(os.Stderr, "tabletop: %v\n\n%s", err, usage)
		os.Exit(2)
	}
	if err := serve(server); err != nil {
		fmt.Fprintln(os.Stderr, "tabletop:", err)
		os.Exit(1)
	}
}

func parseFlags(args []string) (server localserver.Server, err error) {
	flags := flag.NewFlagSet("start", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	addr := flags.String("addr", localserver.DefaultAddr, "")
	flags.BoolVar(&server.Open, "open", false, "")
	if err := flags.Parse(args); err != nil {
		return server, err
	}
	if flags.NArg() > 0 {
		return server, fmt.Errorf("unexpected argument %q", flags.Arg(0))
	}
	server.Stdout, server.Stderr = os.Stdout, os.Stderr
	server.Addr, err = localserver.ParseAddr(*addr)
	return server, err
}

func serve(server localserver.Server) error {
	ctx, stop := localserver.Interruptible()
	defer stop()
	builder := wasmbuild.New(server.Stderr)
	if builder.Checkout == "" {
		return errors.New("this runs only inside a clone of Tabletop; elsewhere, install and run the command tabletop")
	}
	sources := os.DirFS(builder.Checkout)
	job, err := builder.Start(ctx, sources)
	if err != nil && ctx.Err() != nil {
		return nil
	}
	if err != nil {
		return err
	}
	defer job.Stop()
	tabletop := newCommand(ctx, builder.Checkout)
	defer tabletop.stop()
	if server.Handler, err = newHandler(sources, job.Runtime, job, tabletop); err != nil {
		return err
	}
	server.Build = func() error {
		// The command finds the page's programs in the cache, so it must not start before they are saved.
		if _, err := job.Wait(); err != nil {
			return err
		}
		return tabletop.run(server.Stderr)
	}
	return server.Run(ctx)
}
