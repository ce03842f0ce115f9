package logreader

import (
	"bytes"
	"slices"
	"strings"

	"tabletop/internal/workerproto"
	"tabletop/replay/formats"
	"tabletop/replay/report"
	"tabletop/replay/source"
)

// longestCited is how many bytes of a cited line are shown.
const longestCited = 2 << 10

// cited returns the log lines that some references name. The lines may be far apart or in a client history, so they are
// found by line number and not by time. A line that can no longer be read has no text.
func (d *Desk) cited(refs []report.Ref) []workerproto.Line {
	lines := make([]workerproto.Line, len(refs))
	for i, r := range refs {
		lines[i] = workerproto.Line{File: d.fullPath(r.File), Line: r.Line}
	}
	// Open only the files that hold a cited line. Compare prefixes, because the path of a file inside an archive begins
	// with the archive's path.
	files := slices.DeleteFunc(slices.Clone(d.files), func(f source.File) bool {
		return !slices.ContainsFunc(lines, func(l workerproto.Line) bool { return strings.HasPrefix(l.File, f.Name) })
	})
	entries, _ := source.Open(files, formats.All().Source)
	for _, e := range entries {
		wanted := map[int]*workerproto.Line{}
		for i := range lines {
			if lines[i].File == e.Path {
				wanted[lines[i].Line] = &lines[i]
			}
		}
		if len(wanted) > 0 {
			readLines(&e, wanted)
		}
	}
	return lines
}

// fullPath returns the path under which a file was read. The stops of an incident leave out the folder that all files
// have in common.
func (d *Desk) fullPath(file string) string {
	if d.made == nil {
		return file
	}
	r := &d.made.Report
	if slices.ContainsFunc(r.Files, func(f report.File) bool { return f.Path == file }) {
		return file
	}
	return r.CommonFolder() + file
}

// readLines fills in the text of lines, by their numbers.
func readLines(e *source.Entry, wanted map[int]*workerproto.Line) {
	number := e.LinesBefore
	_ = e.Scan(0, new(source.Window), func(p source.Piece) { // After an error, keep the lines that were read before it.
		for at := 0; at < p.Own && len(wanted) > 0; {
			text, _, _ := bytes.Cut(p.Bytes[at:], []byte("\n"))
			number++
			at += len(text) + 1
			if wanted[number] != nil {
				wanted[number].Text = string(bytes.TrimSpace(text[:min(len(text), longestCited)]))
				delete(wanted, number)
			}
		}
	})
}
