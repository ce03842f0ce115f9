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
	out := fs.String("out", "", "write the site into `DIR` (required)")
	scenesDir := fs.String("scenes", "", "also offer the course and the scene files in `DIR`")
	url := fs.String("url", "", "the `ADDRESS` at which the site will be published, for the pictures in link previews")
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
	address, err := site.ParseAddress(*url)
	if err != nil {
		return usagef("bundle: --url %q: %v", *url, err)
	}
	if info, err := os.Stat(*scenesDir); *scenesDir != "" && (err != nil || !info.IsDir()) {
		return fmt.Errorf("read the scenes: %s is not a directory", *scenesDir)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	page, err := site.Load(ctx, s.err)
	if err != nil {
		return err
	}
	page, problems, err := page.WithScenes(*scenesDir)
	if err != nil {
		return err
	}
	for _, problem := range problems {
		say(s.err, "tabletop: %s\n", problem)
	}
	if len(problems) > 0 {
		return fmt.Errorf("bundle: nothing was written, as not all scenes in %s can be used", *scenesDir)
	}
	warnBeforeShipping(s.err, page.Own())
	warnOfPrivateText(s.err, page.Own().Course)
	fmt.Fprintln(s.err, "writing an article for each lesson; the first time, this can take a minute")
	if err := page.WriteDir(*out, address); err != nil {
		return fmt.Errorf("write the site: %w", err)
	}
	if err := writeOut(filepath.Join(*out, site.SingleName), nil, func(w io.Writer) error { return page.WriteSingle(w, site.Opening{}) }); err != nil {
		return fmt.Errorf("write the site: %w", err)
	}
	fmt.Fprintf(s.err, "the site is in %s; serve it with any web server, or open %s alone, without one\n", *out, site.SingleName)
	return nil
}
