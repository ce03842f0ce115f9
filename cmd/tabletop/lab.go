package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/signal"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"tabletop/cmd/internal/localserver"
	"tabletop/cmd/tabletop/internal/lab"
	"tabletop/cmd/tabletop/internal/outfile"
	"tabletop/cmd/tabletop/internal/replayprint"
	"tabletop/cmd/tabletop/internal/site"
	"tabletop/engine/trace"
	"tabletop/replay/calls"
	"tabletop/replay/source"
)

// labFlags holds the arguments of "tabletop lab".
type labFlags struct {
	dir, run, out string
	times         int
	limit         time.Duration
	open, force   bool
	fields        map[string]string
}

// labRun is one run of a lab's test. A test may create several labrpc networks, and labRun holds the recorded RPCs of
// only the one that labFlags.judge has chosen.
type labRun struct {
	lab.Run
	folder      *lab.Folder
	name        string
	text        []byte        // The file of calls, or nil if the test recorded nothing.
	judged      *calls.Result // The verdict on text. It is nil if text is nil or cannot be parsed.
	readErr     error
	interrupted bool
}

// stalls reports whether the calls show a lack of progress that breaks no rule of Raft. The test may have passed or
// failed.
func (r *labRun) stalls() bool { return r.judged != nil && len(r.judged.Stalls) > 0 }

func (r *labRun) broken() bool { return r.judged != nil && len(r.judged.Findings) > 0 }

// hasNoCalls reports whether the test recorded no call. It is false for a recording that cannot be parsed.
func (r *labRun) hasNoCalls() bool {
	if r.judged == nil {
		return r.readErr == nil
	}
	return r.judged.Calls == 0
}

// replaces reports whether r should be reported instead of the run before it. An interrupted run may have barely
// started. So it replaces an earlier run only if it shows a broken rule or a stall, or has at least as many calls.
func (r *labRun) replaces(before *labRun) bool {
	switch {
	case before == nil:
		return true
	case !r.interrupted:
		return r.text != nil || r.Failed
	case r.judged == nil:
		return false
	}
	return r.broken() || len(r.judged.Stalls) > 0 || before.judged == nil || r.judged.Calls >= before.judged.Calls
}

func (f *labFlags) execute(args []string, s streams) error {
	if err := f.check(args); err != nil {
		return err
	}
	// Check --out now, so that a bad path is not discovered after an hour of tests.
	files := s.writer("--out", f.force, lab.SourcesBelow(f.dir)...)
	if err := files.Check(f.out, outfile.Calls); err != nil {
		return err
	}
	last, err := f.repeat(s)
	if failure := (*lab.BuildError)(nil); errors.As(err, &failure) {
		lab.PrintQuoted(s.err, strings.Split(strings.TrimSpace(failure.Output), "\n"))
	}
	if err != nil {
		return err
	}
	if last.interrupted && last.hasNoCalls() {
		return errors.New("interrupted before the first call, so nothing was saved")
	}
	failed := last.Failed && !last.interrupted
	if failed {
		last.folder.PrintFailure(s.out, last.Run)
	}
	var path string
	if last.text != nil {
		if path, err = f.save(files, last); err != nil {
			return err
		}
	}
	if failed || f.out == "" {
		output, err := f.saveOutput(files, last, path)
		if err != nil {
			return err
		}
		say(s.out, "\nThe output of %s is in %s", last.name, output)
	}
	if last.text == nil {
		say(s.out, "\n")
		return fmt.Errorf("%s added no server to a labrpc network, so there are no calls", last.name)
	}
	say(s.out, "\nThe calls of %s are in %s\n", last.name, path)
	if last.readErr != nil {
		_, err := judgeCalls(path, last.text)
		return err
	}
	replayprint.Calls(s.out, s.err, path, last.judged)
	if f.open && !last.interrupted {
		file := source.File{Name: filepath.Base(path), Size: int64(len(last.text)), ReaderAt: bytes.NewReader(last.text)}
		options := &serveOptions{addr: localserver.Addr{Host: "127.0.0.1", Port: 8080}, open: true}
		err = servePage(s, options, func(page *site.Page) (http.Handler, string, error) {
			return page.View(last.name, []source.File{file})
		})
	}
	if err == nil && (last.Failed || last.broken() || last.interrupted) {
		return deviation{}
	}
	return err
}

func (f *labFlags) define(set *pflag.FlagSet) {
	set.StringVar(&f.run, "run", ".", "run the tests that match `REGEXP`")
	set.IntVar(&f.times, "times", 10, "run each of them at most `N` times")
	set.StringVar(&f.out, "out", "", "save the calls of the last run in `FILE` (default: in a new temporary folder)")
	set.DurationVar(&f.limit, "timeout", 150*time.Second, "end a test that takes longer than `DURATION`")
	set.BoolVar(&f.open, "open", true, "serve the page with the calls, and open it in the browser; --open=false does neither")
	forceOption(set, &f.force)
	fieldOption(set, &f.fields)
}

// check takes the folder from the arguments, and refuses flags that cannot work.
func (f *labFlags) check(args []string) error {
	f.dir = append(args, ".")[0]
	switch _, wrong := regexp.Compile(f.run); {
	case len(args) > 1:
		return usagef("lab: expected one folder, found %d", len(args))
	case wrong != nil:
		return usagef("lab: --run: %v", wrong)
	case f.times < 1 || f.limit <= 0:
		return usagef("lab: --times and --timeout must be more than 0")
	case f.out == "-":
		return usagef("lab: --out takes a file, because the report goes to the standard output")
	}
	return nil
}

// repeat runs the tests until one shows a mistake or is interrupted, and returns the last run.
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
	defer func() { _ = os.RemoveAll(temporary) }() // A leftover temporary folder does no harm.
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
		now := &labRun{Run: run, folder: folder, name: name, interrupted: ctx.Err() != nil}
		f.judge(now)
		say(s.out, "%s, %.1f s\n", now.status(), time.Since(began).Seconds())
		for _, warning := range now.Warnings() {
			say(s.out, "  | warning: %s\n", warning)
		}
		if now.replaces(last) {
			last = now
		}
		last.interrupted = now.interrupted
		showsMistake := now.Failed || now.broken() || now.stalls() || now.Warnings() != nil
		if showsMistake || now.interrupted || now.readErr != nil {
			break
		}
	}
	return last, nil
}

// judge checks the calls of each network that a test created. It keeps in r the first network whose calls break a rule
// or cannot be parsed, or else the last network.
func (f *labFlags) judge(r *labRun) {
	for i, network := range r.Networks {
		test := r.test(network)
		if i < len(r.Networks)-1 { // The test went on to another network, so it had not failed on this one.
			test = calls.Test{Version: calls.TestVersion, Name: r.name, Result: calls.TestPassed}
		}
		r.text = withTest(withFields(network.Calls, f.fields), test)
		r.judged, r.readErr = calls.Read(r.text, nil)
		if r.broken() || r.readErr != nil {
			break
		}
	}
}

func (r *labRun) test(network lab.Network) calls.Test {
	test := calls.Test{Version: calls.TestVersion, Name: r.name, Result: calls.TestPassed,
		Message: r.Message(), Warnings: r.Warnings(), EndedUS: network.Lasted.Microseconds()}
	switch {
	case r.interrupted:
		test.Result, test.Message = calls.TestInterrupted, ""
	case r.Hung():
		test.Result = calls.TestHung
	case r.Failed:
		test.Result = calls.TestFailed
	}
	return test
}

func (r *labRun) status() string {
	status := "passed"
	switch {
	case r.interrupted:
		status = "interrupted"
	case r.Failed:
		status = "FAILED"
	}
	if r.broken() {
		status += ", a rule is broken"
	} else if r.stalls() && !r.Failed {
		status += ", but something stalls"
	}
	if r.judged == nil {
		return status
	}
	return status + ", " + trace.Counted(r.judged.Calls, "call")
}

// save saves the calls of a run, and returns the path. If --out cannot be written, they go to a temporary folder,
// because the run cannot be repeated.
func (f *labFlags) save(files *outfile.Writer, r *labRun) (string, error) {
	var failure error
	if f.out != "" {
		if failure = files.WriteBytes(f.out, outfile.Calls, r.text); failure == nil {
			return f.out, nil
		}
	}
	dir, err := os.MkdirTemp("", "tabletop-lab-")
	path := filepath.Join(dir, r.name+".ndjson")
	if err == nil {
		err = files.WriteBytes(path, outfile.Calls, r.text)
	}
	if err == nil && failure != nil {
		return "", fmt.Errorf("%w; the calls are in %s instead", failure, path)
	}
	return path, cmp.Or(failure, err)
}

// saveOutput saves what a test printed, and returns the path. It always uses a temporary folder, because --out may
// point into the student's own folder.
func (f *labFlags) saveOutput(files *outfile.Writer, r *labRun, calls string) (string, error) {
	dir := filepath.Dir(calls)
	if f.out != "" || calls == "" {
		var err error
		if dir, err = os.MkdirTemp("", "tabletop-lab-"); err != nil {
			return "", err
		}
	}
	path := filepath.Join(dir, r.name+".txt")
	return path, files.WriteBytes(path, outfile.TestOutput, []byte(r.Output))
}
