package lab

import (
	"fmt"
	"io"
	"strings"

	"tabletop/cmd/tabletop/internal/escape"
	"tabletop/engine/trace"
)

// PrintFailure prints the last lines of a failed test. For a test that hung, it lists where the student's goroutines
// were waiting.
func (f *Folder) PrintFailure(w io.Writer, r Run) {
	if !r.Hung() {
		PrintQuoted(w, r.LastLines())
		return
	}
	PrintQuoted(w, r.LastLines()[:1]) // The later lines are Go's stack dump, which is summarized below.
	escape.Fprintf(w, "If it was only slow, give it more time with --timeout.\n")
	const mostGroups, mostFrames = 8, 3
	waiting := f.Waiting(r.Output)
	if len(waiting) == 0 {
		escape.Fprintf(w, "\nThe test did not end, and no goroutine was in your code.\n")
		return
	}
	escape.Fprintf(w, "\nWhere your goroutines were when the test was ended\n")
	for _, group := range waiting[:min(len(waiting), mostGroups)] {
		var frames []string
		for _, frame := range group.Frames[:min(len(group.Frames), mostFrames)] {
			frames = append(frames, fmt.Sprintf("%s:%d in %s", frame.File, frame.Line, frame.Function))
		}
		escape.Fprintf(w, "  %5d  %-16s %s\n", group.Count, waitsFor(group), strings.Join(frames, ", from "))
	}
	if rest := len(waiting) - mostGroups; rest > 0 {
		escape.Fprintf(w, "  and at %s\n", trace.Counted(rest, "other place"))
	}
}

func waitsFor(group Waiting) string {
	switch {
	case group.InCall:
		return "in an RPC"
	case group.ForLock():
		return "wait for a lock"
	}
	return group.State
}

// PrintQuoted prints another program's output, with a bar before each line.
func PrintQuoted(w io.Writer, lines []string) {
	for _, line := range lines {
		escape.Fprintf(w, "  | %s\n", strings.ReplaceAll(line, "\t", "    "))
	}
}
