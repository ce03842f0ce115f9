package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"

	"tabletop/cmd/tabletop/internal/site"
)

func bundle(args []string, s streams) error {
	fs := flags("bundle")
	out := fs.String("out", "", "directory to write")
	rest, err := parse(fs, args)
	if err != nil {
		return err
	}
	if err := noArguments(fs, rest); err != nil {
		return err
	}
	if *out == "" {
		return usagef("bundle: --out DIR is missing")
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	page, err := site.Load(ctx, s.err)
	if err != nil {
		return err
	}
	if err := page.WriteDir(*out); err != nil {
		return fmt.Errorf("write the site: %w", err)
	}
	if err := writeOut(filepath.Join(*out, site.SingleName), nil, func(w io.Writer) error { return page.WriteSingle(w, site.Opening{}) }); err != nil {
		return fmt.Errorf("write the site: %w", err)
	}
	fmt.Fprintf(s.err, "%d files in %s; serve them with any web server that knows application/wasm, or open %s alone, without one\n",
		len(page.Files)+1, *out, site.SingleName)
	return nil
}
