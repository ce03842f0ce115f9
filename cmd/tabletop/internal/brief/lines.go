package brief

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"tabletop/engine/trace"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

func isFatal(l report.GraveLine) bool { return l.Level == report.LevelFatal }

func isFatalOfServer(l report.GraveLine) bool { return isFatal(l) && l.Program == "" }

func isNotAtEnd(l report.GraveLine) bool { return !l.Level.AtEnd() }

func (w *writer) isCited(l report.GraveLine) bool {
	return slices.ContainsFunc(w.report.Findings, func(f report.Finding) bool { return slices.Contains(f.Refs, l.Ref) })
}

// quoteOf returns the text to quote from the log line of a turning point. A warning or an error is quoted whole,
// because it may say why the event happened. Any other line is shortened to an excerpt, if the report has one.
func (w *writer) quoteOf(step report.Step) string {
	for _, l := range w.report.GraveLines {
		if l.Ref == step.Quote.Ref && l.Text != "" {
			return l.Text
		}
	}
	return cmp.Or(step.Excerpt, step.Quote.Text)
}

// unreportedLines returns the warnings and errors that no other part of the brief covers.
func (w *writer) unreportedLines() []report.GraveLine {
	if w.account.Number > 0 {
		return w.account.Lines
	}
	isQuiet := len(w.about(report.TopicQuiet)) > 0
	return slices.DeleteFunc(slices.Clone(w.report.GraveLines), func(l report.GraveLine) bool {
		return isQuiet && l.Level == report.LevelWarning && w.isCited(l)
	})
}

// graveLines quotes warnings and errors until the screen is full, and counts the rest. The first error and the first
// few fatal lines are quoted even if the screen is full.
func (w *writer) graveLines(heading string) {
	const screen, leastFatal, most, longest = 30, 5, 8, 600
	lines := w.unreportedLines()
	for i, l := range lines {
		isFirstError := i == 0 && l.Level != report.LevelWarning && l.Level != ""
		needed := isFirstError || isFatal(l) && i < leastFatal
		isFull := len(w.lines) >= screen || i == most
		if l.Text == "" || !needed && isFull {
			w.countLines(lines[i:])
			return
		}
		if i == 0 {
			w.add(row{text: heading, style: strong})
		}
		quote := row{label: stampLabel(l.Stamp), text: l.Text, quote: true, aside: w.cite.Lines([]report.Ref{l.Ref})}
		if isNotAtEnd(l) {
			quote.text = string(text.WithoutMiddle([]byte(l.Text), longest))
		}
		if l.Count > 1 {
			quote.aside += fmt.Sprintf(" and %d similar", l.Count-1)
		}
		if isFatalOfServer(l) {
			quote.style, quote.aside = red, "fatal, "+quote.aside
		} else if isFatal(l) {
			w.add(row{label: stampLabel(""), text: "Another program, " + trace.Visible(l.Program) + ", has a fatal error:"})
		}
		w.add(quote)
	}
}

// stampLabel returns a line's timestamp, padded so that it lines up with the times of the turning points.
func stampLabel(stamp string) string {
	return cells.FillRight("  "+cells.Truncate(trace.Visible(stamp), len(time.TimeOnly), ""), len("  15:04:05.0  "))
}

// countLines prints how many lines of each log level were not quoted.
func (w *writer) countLines(lines []report.GraveLine) {
	counts := map[report.LineLevel]int{}
	for _, l := range lines {
		counts[l.Level] += l.Count
	}
	var parts []string
	count := func(level report.LineLevel, what, where string) {
		if counts[level] > 0 {
			parts = append(parts, trace.Counted(counts[level], what)+where)
		}
	}
	count(report.LevelFatal, "fatal line", "")
	count(report.LevelLastError, "error", " at the end of a process or a log")
	count(report.LevelError, "error", "")
	count(report.LevelWarning, "warning", "")
	w.labelled("  Not shown", strings.Join(parts, ", "))
}
