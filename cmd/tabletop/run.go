package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"tabletop/cmd/tabletop/internal/logfs"
	"tabletop/cmd/tabletop/internal/material"
	"tabletop/cmd/tabletop/internal/runprint"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/internal/export/postmortem"
	"tabletop/internal/export/storyboard"
	"tabletop/replay"
	"tabletop/replay/decode"
	"tabletop/replay/source"
	"tabletop/scenes"
)

// runFlags are what a run can be told.
type runFlags struct {
	options scenes.Options
	asJSON  bool
	trace   traceFile
}

func (f *runFlags) define(set *pflag.FlagSet) {
	runOptions(set, &f.options)
	set.BoolVar(&f.asJSON, "json", false, "print the report as JSON")
	traceOption(set, &f.trace)
}

func (f *runFlags) execute(args []string, s streams) error { return runTarget(args[0], *f, s) }

// runOptions adds the flags that choose one run of a scene.
func runOptions(set *pflag.FlagSet, o *scenes.Options) {
	variantOptions(set, o)
	set.Func("seed", "seed the simulation with `N`, a whole number from 1 (default: the scene's seed)", seed(o))
}

// variantOptions adds the flags that run, export and hunt share.
func variantOptions(set *pflag.FlagSet, o *scenes.Options) {
	set.StringVar(&o.Variant, "variant", "", "run the variant `NAME`; \"tabletop scenes ID\" lists them (default: the scene's first)")
	set.Func("set", "change any setting of the scene or its system, as `KEY=VALUE`; see docs/reference/commands.md "+
		"(may be repeated; \"tabletop scenes ID\" lists the defaults)", setting(o))
}

// seed returns what reads a seed.
func seed(o *scenes.Options) func(text string) error {
	return func(text string) error {
		n, err := strconv.ParseUint(text, 10, 64)
		if err != nil || n == 0 || n > scenes.MaxSeed {
			return fmt.Errorf("a whole number from 1 to %d is expected", uint64(scenes.MaxSeed))
		}
		o.Seed = n
		return nil
	}
}

// setting returns what reads a KEY=VALUE flag.
func setting(o *scenes.Options) func(pair string) error {
	return func(pair string) error {
		key, value, ok := strings.Cut(pair, "=")
		if !ok || key == "" {
			return errors.New("KEY=VALUE is expected")
		}
		o.Settings = append(o.Settings, trace.Setting{Key: key, Value: value})
		return nil
	}
}

// runTarget tells scenes from files: an id wins, then whatever lies on the disk, told apart by its content.
func runTarget(target string, f runFlags, s streams) error {
	sc, t, err := sceneOf(target, s)
	if err != nil {
		return err
	}
	origin, err := originOf(sc, target)
	if err != nil {
		return err
	}
	defer logfs.Close(origin.Logs)
	if err := f.trace.prepare(s, origin, target); err != nil {
		return err
	}
	if sc == nil {
		return reportTrace(target, t, f, s)
	}
	return runAndReport(sc, f, s)
}

// sceneOf returns the scene of an id or a file, or the trace that a file holds.
func sceneOf(target string, s streams) (*scenes.Scene, *trace.Trace, error) {
	sc, unknown := scenes.Find(target)
	info, err := os.Stat(target)
	switch {
	case unknown == nil && (sc.ID == target || err != nil): // A file outranks an id that is not spelt exactly.
		sayIfRetired(s.err, target, sc)
		return sc, nil, nil
	case err != nil && strings.Contains(target, "#scene="):
		return nil, nil, usagef("a link opens in a browser; here, give only the id that follows its scene=")
	case errors.Is(err, fs.ErrNotExist) && !looksLikePath(target):
		return nil, nil, asUsage(unknown)
	case err != nil:
		return nil, nil, err
	case info.IsDir():
		return nil, nil, &notRun{fmt.Sprintf("%s: is a directory: a scene or a trace is expected; tabletop replay reads directories of logs", target)}
	case !info.Mode().IsRegular(): // some have no end
		return nil, nil, fmt.Errorf("%s: is not a regular file: expected a scene or a trace", target)
	}
	f, err := logfs.Open(target)
	if err != nil {
		return nil, nil, err
	}
	defer logfs.Close([]source.File{f})
	text := io.NewSectionReader(f, 0, f.Size)
	const most = 64 << 20 // far more than a scene may have, which says so itself
	switch kind := replay.Kind(f, reading()); {
	case postmortem.Is(string(head(f))):
		return nil, nil, &notRun{f.Name + ": is no scene but a post-mortem: open it in a browser"}
	case kind == "unknown" && f.Size > most:
		return nil, nil, fmt.Errorf("%s: has %d bytes and is no trace: a scene or a trace is expected", f.Name, f.Size)
	case kind == "trace" && trace.Begins(head(f)):
		status := newStatus(s.err)
		defer status.clear()
		status.show("reading the trace")
		t, err := readTrace(f.Name, text)
		return nil, t, err
	case kind == "unknown", holdsScene(f):
		source, err := io.ReadAll(decode.Reader(text))
		if err != nil {
			return nil, nil, err
		}
		sc, err := scenes.Parse(f.Name, source)
		return sc, nil, err
	case kind == "members":
		return nil, nil, &notRun{f.Name + ": is no scene but a list of nodes, which names those in the logs beside it"}
	default:
		return nil, nil, &notRun{fmt.Sprintf("%s: is no scene but %s: tabletop replay %s", f.Name, kindWords(kind), f.Name)}
	}
}

// notRun is the complaint about logs where a scene or a trace is expected.
type notRun struct{ text string }

func (e *notRun) Error() string { return e.text }

// kindWords says what a file is that can be read but not run.
func kindWords(kind string) string {
	switch kind {
	case "calls":
		return "a file of calls"
	case "trace":
		return "a packed trace"
	case "history", "jepsen":
		return "a client history"
	}
	return "a log (" + kind + ")"
}

// head returns the beginning of a file.
func head(f source.File) []byte {
	b := make([]byte, min(f.Size, 64<<10))
	n, _ := f.ReadAt(b, 0)
	return b[:n]
}

// holdsScene reports whether a file has the section of a scene that every one has; in its notes it may quote a log.
func holdsScene(f source.File) bool {
	text := head(f)
	return bytes.HasPrefix(text, []byte("-- scene --")) || bytes.Contains(text, []byte("\n-- scene --"))
}

// readTrace reads a trace of a file.
func readTrace(path string, r io.Reader) (*trace.Trace, error) {
	t, err := trace.Read(r)
	var line *trace.LineError
	if errors.As(err, &line) {
		return nil, line.In(path)
	}
	if err == nil {
		replay.MakePathsPortable(t) // It may be written again.
	}
	return t, err
}

func looksLikePath(target string) bool {
	return strings.ContainsAny(target, `/\`) || len(filepath.Ext(target)) > len(".")
}

func runAndReport(sc *scenes.Scene, f runFlags, s streams) error {
	if sc.Kind == scenes.Recorded {
		return reportRecorded(sc, f, s)
	}
	status := newStatus(s.err)
	defer status.clear()
	status.show("run: simulating")
	run, err := sc.Run(f.options)
	status.clear()
	if err != nil {
		return asUsage(err)
	}
	if err := f.trace.write(run.Trace); err != nil {
		return err
	}
	status.show("run: checking what the stops point at")
	if err := warnOfReferences(run, f.options); err != nil {
		return err
	}
	status.clear()
	if f.asJSON {
		err = printJSON(s.out, run.Report())
	} else {
		buffered(s.out, func(w io.Writer) { runprint.Run(w, run) })
		err = compareSeeds(s.out, status, run, f.options)
	}
	if err == nil && !run.AsDocumented {
		return deviation{}
	}
	return err
}

// asUsage gives a scene's complaint about its arguments the exit status of wrong usage.
func asUsage(err error) error {
	var wrong *scenes.UsageError
	if errors.As(err, &wrong) {
		return &usageError{err.Error()}
	}
	return err
}

const listsScenes = `"tabletop scenes" lists the scenes, such as kudu-3266`

// traceOption adds the flags that name a file for the trace.
func traceOption(set *pflag.FlagSet, file *traceFile) {
	forceOption(set, &file.force)
	set.Func("trace", "also write the trace to `FILE`, as NDJSON", func(text string) error {
		if text == "-" {
			return errors.New("a file is expected: the report goes to the standard output, where export --to ndjson --out - writes the trace alone")
		}
		file.path = text
		return nil
	})
}

// reportTrace judges a trace that was written earlier, by this command or another producer.
func reportTrace(path string, t *trace.Trace, f runFlags, s streams) error {
	o := f.options
	if o.Variant != "" || o.Seed != 0 || len(o.Settings) > 0 {
		return usagef("run: %s is a trace: it has its variant, seed and settings already", path)
	}
	if err := f.trace.write(t); err != nil {
		return err
	}
	if f.trace.path != "" && isOfLogs(t) {
		disclose(s.err, holdsTrace)
	}
	status := newStatus(s.err)
	status.show("run: checking the trace")
	report := check.Check(t)
	status.clear()
	if f.asJSON {
		return printJSON(s.out, runprint.TraceReport(t, report))
	}
	buffered(s.out, func(w io.Writer) { runprint.Trace(w, t, report) })
	return nil
}

// warnOfReferences adds to a run's warnings those about its references. It does so only for the scene's own seed and
// settings, because another run may rightly lack something.
func warnOfReferences(run *scenes.Run, o scenes.Options) error {
	hasPhrase := func(s query.Subject) bool { return s.Phrase != "" }
	refers := func(s scenes.Stop) bool {
		return slices.ContainsFunc(s.Focus().Subjects, hasPhrase) || len(s.Focus().Played) > 0
	}
	isOwnRun := run.Seed == run.Scene.Seed && len(run.Changed()) == 0
	if !isOwnRun || !slices.ContainsFunc(run.Stops, refers) {
		return nil
	}
	lesson, err := storyboard.Play(run.Scene, o) // The pictures need details that a plain run does not record.
	if err != nil {
		return err
	}
	run.Warnings = append(run.Warnings, material.ReferenceWarnings(lesson)...)
	return nil
}
