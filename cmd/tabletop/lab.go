package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"tabletop/cmd/tabletop/internal/lab"
	"tabletop/cmd/tabletop/internal/site"
	"tabletop/engine/calls"
	"tabletop/engine/trace"
	"tabletop/replay/source"
)

// labFlags are what lab can be told.
type labFlags struct {
	dir, run, out string
	times         int
	limit         time.Duration
	open          bool
	fields        map[string]string
}

// labRun is a run of one test, with the calls that say most.
type labRun struct {
	lab.Run
	name        string
	text        []byte        // nil if it recorded nothing
	judged      *calls.Result // nil too if the calls cannot be read
	unread      error
	interrupted bool
}

func (r *labRun) broken() bool { return r.judged != nil && len(r.judged.Findings) > 0 }

func runLab(args []string, s streams) error {
	f, err := labArgs(args)
	if err != nil {
		return err
	}
	last, err := f.repeat(s)
	if failure := (*lab.BuildError)(nil); errors.As(err, &failure) {
		sayLines(s.err, strings.Split(strings.TrimSpace(failure.Output), "\n"))
	}
	if err != nil {
		return err
	}
	if last.Failed && !last.interrupted {
		sayLines(s.out, failureLines(last.Output))
	}
	if last.text == nil {
		return fmt.Errorf("%s added no server to a labrpc network, so there are no calls", last.name)
	}
	path, err := f.save(last)
	if err != nil {
		return err
	}
	say(s.out, "\nThe calls of %s are in %s\n", last.name, path)
	if last.unread != nil {
		_, err := judgeCalls(path, last.text)
		return err
	}
	summarizeCalls(s, path, last.judged)
	if f.open && !last.interrupted {
		file := source.File{Name: filepath.Base(path), Size: int64(len(last.text)), ReaderAt: bytes.NewReader(last.text)}
		err = servePage(s, &serveOptions{host: "127.0.0.1", port: 8080, open: true}, func(page *site.Page) (http.Handler, string, error) {
			return page.View(last.name, []source.File{file})
		})
	}
	if err == nil && (last.Failed || last.broken() || last.interrupted) {
		return deviation{}
	}
	return err
}

func labArgs(args []string) (f labFlags, err error) {
	set := flags("lab")
	set.StringVar(&f.run, "run", ".", "run the tests that match `REGEXP`")
	set.IntVar(&f.times, "times", 10, "run each of them at most `N` times")
	set.StringVar(&f.out, "out", "", "save the calls of the last run in `FILE` (default: in a new temporary folder)")
	set.DurationVar(&f.limit, "timeout", 150*time.Second, "end a test that takes longer than `DURATION`")
	set.BoolVar(&f.open, "open", true, "serve the page with the calls, and open it in the browser; --open=false does neither")
	fieldOption(set, &f.fields)
	rest, err := parse(set, args)
	if err != nil {
		return f, err
	}
	f.dir = append(rest, ".")[0]
	switch _, wrong := regexp.Compile(f.run); {
	case len(rest) > 1:
		return f, usagef("lab: expected one folder, found %d", len(rest))
	case wrong != nil:
		return f, usagef("lab: --run: %v", wrong)
	case f.times < 1 || f.limit <= 0:
		return f, usagef("lab: --times and --timeout must be more than 0")
	case f.out == "":
		return f, nil
	}
	// Both are better said before the tests than after an hour of them.
	if info, err := os.Stat(filepath.Dir(f.out)); err != nil || !info.IsDir() {
		return f, fmt.Errorf("--out %s: there is no folder %s", f.out, filepath.Dir(f.out))
	}
	if info, err := os.Stat(f.out); err == nil && info.Size() > 0 {
		if had, _ := os.ReadFile(f.out); !calls.Begins(had) {
			return f, usagef("lab: --out %s would overwrite what is no file of calls: choose another name", f.out)
		}
	}
	return f, nil
}

// repeat runs the tests until one fails, a rule is broken or it is interrupted, and returns the last run.
func (f *labFlags) repeat(s streams) (last *labRun, err error) {
	folder, err := lab.Find(f.dir)
	if err != nil {
		return nil, err
	}
	ctx, stop := signal.NotifyContext(context.Background(), lab.EndSignals()...)
	defer stop()
	temporary, err := os.MkdirTemp("", "tabletop-build-")
	if err != nil {
		return nil, err
	}
	defer func() { _ = os.RemoveAll(temporary) }() // nothing depends on it
	say(s.err, "building the tests of %s\n", folder.Raft)
	var names []string
	tests, err := folder.Build(ctx, temporary)
	if err == nil {
		names, err = tests.List(ctx, f.run)
	}
	switch {
	case ctx.Err() != nil:
		return nil, errors.New("interrupted before the first test")
	case err != nil:
		return nil, err
	case len(names) == 0:
		all, _ := tests.List(ctx, ".")
		return nil, usagef("lab: no test matches --run %s; valid: %s", f.run, strings.Join(all, ", "))
	}
	for i := range f.times * len(names) {
		name, began := names[i%len(names)], time.Now()
		say(s.out, "run %d of %d  %s  ", 1+i/len(names), f.times, name)
		run, err := tests.Run(ctx, name, f.limit)
		if err != nil {
			return nil, err
		}
		now := f.judge(name, run)
		now.interrupted = ctx.Err() != nil
		say(s.out, "%s, %.1f s\n", now.words(), time.Since(began).Seconds())
		if now.text != nil || last == nil || now.Failed && !now.interrupted {
			last = now
		}
		if last.interrupted = now.interrupted; now.Failed || now.broken() || now.interrupted || now.unread != nil {
			break
		}
	}
	return last, nil
}

// judge takes, of a test's networks, the first on which a rule is broken, else the last.
func (f *labFlags) judge(name string, run lab.Run) *labRun {
	r := &labRun{Run: run, name: name}
	for _, text := range run.Calls {
		r.text = withFields(text, f.fields)
		if r.judged, r.unread = calls.Read(r.text, nil); r.broken() || r.unread != nil {
			break
		}
	}
	return r
}

func (r *labRun) words() string {
	words := "passed"
	switch {
	case r.interrupted:
		words = "interrupted"
	case r.Failed:
		words = "FAILED"
	}
	if r.broken() {
		words += ", a rule is broken"
	}
	if r.judged == nil {
		return words
	}
	return words + ", " + trace.Counted(r.judged.Calls, "call")
}

// save writes the calls. What a failed test printed goes beside them, unless that could be a folder of the student's.
func (f *labFlags) save(r *labRun) (string, error) {
	if f.out != "" {
		return f.out, os.WriteFile(f.out, r.text, 0o644)
	}
	dir, err := os.MkdirTemp("", "tabletop-lab-")
	if err != nil {
		return "", err
	}
	path := filepath.Join(dir, r.name+".ndjson")
	return path, cmp.Or(os.WriteFile(path, r.text, 0o644), os.WriteFile(filepath.Join(dir, r.name+".txt"), []byte(r.Output), 0o644))
}

// failureLines returns what a test printed from its panic on, else at its end.
func failureLines(output string) []string {
	const most = 20
	lines := strings.Split(strings.TrimSpace(output), "\n")
	if i := slices.IndexFunc(lines, func(l string) bool { return strings.HasPrefix(l, "panic: ") || strings.HasPrefix(l, "fatal error: ") }); i >= 0 {
		return lines[i:min(len(lines), i+most)]
	}
	return lines[max(0, len(lines)-most):]
}

func sayLines(w io.Writer, lines []string) {
	for _, line := range lines {
		say(w, "  | %s\n", strings.ReplaceAll(line, "\t", "    "))
	}
}
