package main

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"tabletop/cmd/tabletop/internal/lab"
	"tabletop/engine/trace"
)

// What lab prints of a test that failed, beside what its calls show.

func writeFailure(w io.Writer, r *labRun) {
	if !r.Hung() {
		sayLines(w, r.LastLines())
		return
	}
	sayLines(w, r.LastLines()[:1]) // the rest is the testing package's own
	say(w, "If it was only slow, give it more time with --timeout.\n")
	const mostGroups, mostFrames = 8, 3
	waiting := r.folder.Waiting(r.Output)
	if len(waiting) == 0 {
		say(w, "\nThe test did not end, and no goroutine was in your code.\n")
		return
	}
	say(w, "\nWhere your goroutines were when the test was ended\n")
	for _, group := range waiting[:min(len(waiting), mostGroups)] {
		var frames []string
		for _, f := range group.Frames[:min(len(group.Frames), mostFrames)] {
			frames = append(frames, fmt.Sprintf("%s:%d in %s", f.File, f.Line, f.Function))
		}
		say(w, "  %5d  %-16s %s\n", group.Count, waitsFor(group), strings.Join(frames, ", from "))
	}
	if rest := len(waiting) - mostGroups; rest > 0 {
		say(w, "  and at %s\n", trace.Counted(rest, "other place"))
	}
}

func waitsFor(group lab.Waiting) string {
	switch {
	case group.InCall:
		return "in an RPC"
	case group.ForLock():
		return "wait for a lock"
	}
	return group.State
}

// saveOutput keeps what a test printed. That never goes beside --out, which may be in a folder of the student's.
func (f *labFlags) saveOutput(r *labRun, calls string) (string, error) {
	dir := filepath.Dir(calls)
	if f.out != "" || calls == "" {
		var err error
		if dir, err = os.MkdirTemp("", "tabletop-lab-"); err != nil {
			return "", err
		}
	}
	path := filepath.Join(dir, r.name+".txt")
	return path, os.WriteFile(path, []byte(r.Output), 0o644)
}

func sayLines(w io.Writer, lines []string) {
	for _, line := range lines {
		say(w, "  | %s\n", strings.ReplaceAll(line, "\t", "    "))
	}
}
