package main

import (
	"fmt"
	"io"
	"net/http"
	"os"

	"github.com/spf13/pflag"

	"tabletop/cmd/internal/localserver"
	"tabletop/cmd/tabletop/internal/site"
)

type serveFlags struct {
	serveOptions
	scenes string
}

func (f *serveFlags) define(set *pflag.FlagSet) {
	f.serveOptions.define(set)
	set.StringVar(&f.scenes, "scenes", "", "also offer the scene files and the course in `DIR`, and reload them when they change")
	// Package cmd/start uses this flag. A pipe also closes when the launcher is killed, and on systems without signals.
	set.BoolVar(&f.endsWithInput, "end-with-input", false, "stop when the standard input ends")
	_ = set.MarkHidden("end-with-input") // The line above has added it.
}

func (f *serveFlags) execute(_ []string, s streams) error {
	if err := f.parse("serve"); err != nil {
		return err
	}
	if info, err := os.Stat(f.scenes); f.scenes != "" && (err != nil || !info.IsDir()) {
		return fmt.Errorf("read the scenes: %s is not a directory", f.scenes)
	}
	return servePage(s, &f.serveOptions, func(page *site.Page) (http.Handler, string, error) {
		handler, problems, err := page.Handler(f.scenes)
		for _, problem := range problems {
			say(s.err, "tabletop: %s\n", problem)
		}
		return handler, "", err
	})
}

type serveOptions struct {
	typedAddr           string
	addr                localserver.Addr
	open, endsWithInput bool
}

// define adds the flags that serve and view share.
func (o *serveOptions) define(set *pflag.FlagSet) {
	set.StringVar(&o.typedAddr, "addr", localserver.DefaultAddr, localserver.AddrUsage)
	set.BoolVar(&o.open, "open", false, localserver.OpenUsage)
}

func (o *serveOptions) parse(command string) (err error) {
	if o.addr, err = localserver.ParseAddr(o.typedAddr); err != nil {
		return usagef("%s: %v", command, err)
	}
	return nil
}

// servePage serves the page until it is interrupted or its build fails. It answers while the page is being built.
// The only line on standard output is the URL, which ends in the path from mount.
func servePage(s streams, o *serveOptions, mount func(*site.Page) (http.Handler, string, error)) error {
	ctx, stop := localserver.Interruptible()
	defer stop()
	if o.endsWithInput {
		go func() {
			_, _ = io.Copy(io.Discard, s.in)
			stop()
		}()
	}
	page, err := site.Start(ctx, s.err)
	if err != nil && ctx.Err() != nil {
		return nil
	}
	if err != nil {
		return err
	}
	defer page.Close()
	pages, path, err := mount(page)
	if err != nil {
		return err
	}
	return localserver.Server{
		Addr: o.addr, Handler: pages, Path: path, Open: o.open, Build: page.Built, Stdout: s.out, Stderr: s.err,
	}.Run(ctx)
}
