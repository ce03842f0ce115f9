package main

import (
	"io"

	"github.com/spf13/pflag"

	"tabletop/cmd/tabletop/internal/outfile"
	"tabletop/engine/trace"
	"tabletop/replay/source"
)

// forceOption adds the flag that every command has which writes files.
func forceOption(set *pflag.FlagSet, force *bool) {
	set.BoolVar(force, "force", false, "also replace a file of your own, an edited post-mortem, ticket or scene, or a failure that "+
		"lab has saved, but never an input; a picture or a CSV is replaced by another without this flag")
}

// writer returns what writes the output that a flag names. The call reads the files that inputs names, and perhaps more.
func (s streams) writer(flag string, force bool, inputs ...string) *outfile.Writer {
	w := &outfile.Writer{Flag: flag, Force: force, Stdout: s.out}
	w.Spare(inputs...)
	w.SpareStdin(s.in)
	return w
}

func namesOf(files []source.File) (names []string) {
	for _, f := range files {
		names = append(names, f.Name)
	}
	return names
}

// traceFile is the file that --trace names.
type traceFile struct {
	path   string // It is empty if the flag was not given.
	force  bool
	writer *outfile.Writer
	status *statusLine
}

// prepare refuses a file that may not be replaced, before the work begins.
func (f *traceFile) prepare(s streams, inputs ...string) error {
	f.writer, f.status = s.writer("--trace", f.force, inputs...), newStatus(s.err)
	return f.writer.Check(f.path, outfile.Other)
}

// write writes the trace, if --trace was given.
func (f *traceFile) write(t *trace.Trace) error {
	if f.path == "" {
		return nil
	}
	defer f.status.clear()
	f.status.show("writing the trace")
	return f.writer.Write(f.path, outfile.Other, func(w io.Writer) error { return trace.Write(w, t) })
}
