package replayprint

import (
	"io"
	"slices"

	"tabletop/cmd/tabletop/internal/escape"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/calls"
)

// Calls prints the verdict on a file of calls, with the calls that prove it. Warnings about the file go to their own
// writer.
func Calls(out, warnings io.Writer, path string, r *calls.Result) {
	if failure := r.Failure(); failure != "" {
		escape.Fprintf(out, "%s\n\n", failure)
	}
	escape.Fprintf(out, "%s\n", r.Verdict())
	for i, f := range r.Findings {
		if i == 0 {
			writeProof(out, path, r.Trace, f)
			continue
		}
		if i == 1 {
			escape.Fprintf(out, "\nLater, perhaps as a consequence\n")
		}
		escape.Fprintf(out, "  %s: %s (%s:%d)\n", check.Title(f.Kind), f.Text, path, f.Proof[len(f.Proof)-1].Line)
	}
	for _, f := range r.Stalls {
		heading := "What stalls"
		if len(r.Findings) > 0 {
			heading = "What stalled before that"
		}
		escape.Fprintf(out, "\n%s: %s.\n", heading, f.Text)
		writeProof(out, path, r.Trace, f)
	}
	for _, line := range slices.Concat([]string{r.Conclusion, r.Advice}, r.Remarks) {
		if line != "" {
			escape.Fprintf(out, "%s\n", line)
		}
	}
	escape.Fprintf(out, "\n%s of %s. Roles, terms, votes, logs and commits are inferred from them.\n",
		trace.Counted(r.Calls, "call"), trace.Counted(len(r.Trace.Nodes()), "server"))
	for _, line := range r.Mapping() {
		escape.Fprintf(out, "  %s\n", line)
	}
	for _, line := range r.Warnings() {
		escape.Fprintf(warnings, "tabletop: %s: %s\n", path, line)
	}
}

func writeProof(w io.Writer, path string, t *trace.Trace, f calls.Finding) {
	escape.Fprintf(w, "%s\n\n", f.Rule)
	for _, step := range f.Steps() {
		escape.Fprintf(w, "  %8.3f s  %s (%s:%d)\n", float64(t.TimeOf(step.Event))/1e6, step.Text, path, step.Line)
	}
	if f.Advice != "" {
		escape.Fprintf(w, "\n%s\n", f.Reasons())
	}
	if f.Scene != "" {
		escape.Fprintf(w, "\nThe lesson on it: tabletop view %s\n", f.Scene)
	}
}
