// Package grave is the stage of an import that picks the lines which a search for "panic|fatal|error|warn" would find,
// the gravest first. It has no rule for any message, so it keeps what the other stages do not understand.
package grave

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/warning"
	"tabletop/replay/internal/read/ksck"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/severity"
	"tabletop/replay/internal/read/wording"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// Line stands for all that say the same, but for times and ids.
type Line struct {
	Level report.LineLevel
	Ref   logfile.Ref // of the one that is quoted
	Count int
	// Stamp and Text are empty for a line that is only counted.
	Stamp, Text string
}

// Input is what the stages before have made.
type Input struct {
	Evidence *evidence.Record
	Causes   *cause.Result
	Window   corrected.Span
	Warnings []*warning.Group // that are worth telling
}

// mostQuoted is how many lines of each level are read again.
const mostQuoted = 20

var levels = []report.LineLevel{report.LevelFatal, report.LevelLastError, report.LevelError, report.LevelWarning}

// Find returns the lines, by their levels.
func Find(in Input) []Line {
	var all []Line
	for i, l := range in.Evidence.Roster.Logs {
		all = slices.Concat(all, in.noted(int32(i), l), in.ofUnknownText(int32(i), l))
	}
	all = slices.Concat(in.warnings(), all, in.lastErrors())
	slices.SortStableFunc(all, func(a, b Line) int { return slices.Index(levels, a.Level) - slices.Index(levels, b.Level) })
	return in.quoted(all)
}

func (in Input) shows(at corrected.Time) bool { return in.Window.From <= at && at <= in.Window.To }

// noted returns the lines that a log's dialect has passed to Sink.Inspect.
func (in Input) noted(number int32, l *logfile.Log) (all []Line) {
	for _, g := range l.Sink.Grave {
		line := Line{Level: report.LevelError, Ref: logfile.Ref{Log: number, Line: int32(g.Line)}, Count: g.Count}
		if g.Fatal {
			line.Level = report.LevelFatal
		}
		if g.At == 0 || in.shows(corrected.Time(l.Stamp(g.At))) {
			all = append(all, line)
		}
	}
	return all
}

// ofUnknownText reads a file of no known format. Beside logs, only what is fatal counts, and nothing in a document.
func (in Input) ofUnknownText(number int32, l *logfile.Log) (all []Line) {
	const mostKinds = 1000
	alone := len(in.Evidence.Roster.Nodes) == 0
	if !alone && l.IsDocument() {
		return nil
	}
	known := map[string]int{}
	for i, raw := range l.UnknownLines() {
		line := Line{Ref: logfile.Ref{Log: number, Line: int32(i)}}
		switch level := severity.Of(raw); {
		case level == severity.Fatal:
			line.Level = report.LevelFatal
		case !alone || len(all) >= mostKinds || l.IsKsck && ksck.IsHeading(raw):
			continue
		case level == severity.Error:
			line.Level = report.LevelError
		case level == severity.Warning, level == severity.Unknown && wording.Alarming(raw):
			line.Level = report.LevelWarning
		default:
			continue
		}
		key := text.Likeness(string(raw))
		if _, met := known[key]; !met {
			known[key] = len(all)
			all = append(all, line)
		}
		all[known[key]].Count++
	}
	return all
}

// lastErrors returns the error that each process wrote shortly before it, or its log, ended.
func (in Input) lastErrors() (all []Line) {
	const shortly = 30_000_000
	add := func(n roster.NodeIndex, from, end corrected.Time) {
		line, found := in.Evidence.Warnings.LatestError(n, corrected.Span{From: max(from, end-shortly), To: end})
		if found && in.shows(end) {
			all = append(all, Line{Level: report.LevelLastError, Ref: line, Count: 1})
		}
	}
	for _, s := range in.Causes.Stops {
		if s.Process.Died == nil {
			add(s.Node, in.Evidence.Corrected(s.Node, s.Process.From), s.Last)
		} else if in.shows(s.Last) {
			all = append(all, Line{Level: report.LevelFatal, Ref: s.Process.Died.Ref, Count: 1})
		}
	}
	for n, p := range roster.ByNode(in.Evidence.Roster.Nodes) {
		if p.HasLines && p.End == nil && !in.Causes.Calm(p.Cluster, in.Evidence.Last(n)) {
			add(n, in.Evidence.Last(n)-threshold.TooLate, in.Evidence.Last(n))
		}
	}
	return all
}

// warnings returns those that say that something failed before those that only advise, and the frequent ones first.
func (in Input) warnings() (all []Line) {
	groups := slices.SortedStableFunc(slices.Values(in.Warnings), func(a, b *warning.Group) int {
		return cmp.Or(rank(b.Template)-rank(a.Template), b.Count-a.Count)
	})
	for _, g := range groups {
		line := Line{Level: report.LevelWarning, Ref: g.Refs[0], Count: g.Count}
		if g.Error {
			line.Level = report.LevelError
		}
		all = append(all, line)
	}
	return all
}

// rank is highest for a failure that says more than that a peer did not answer.
func rank(message string) int {
	switch {
	case wording.Symptom(message):
		return 1
	case wording.Failure(message):
		return 2
	}
	return 0
}

// quoted reads the first lines of each level, and joins those that say the same.
func (in Input) quoted(lines []Line) (all []Line) {
	read := map[report.LineLevel]int{}
	places := map[logfile.Ref]int{}
	for _, line := range lines {
		i, met := places[line.Ref]
		if !met && read[line.Level] < mostQuoted {
			read[line.Level]++
			line.Stamp, line.Text = in.Evidence.Roster.Logs[line.Ref.Log].WholeReason(int(line.Ref.Line))
			i = slices.IndexFunc(all, line.repeats)
			met = i >= 0
		}
		if !met {
			i = len(all)
			all = append(all, line)
		}
		// Files of one node hold copies, and several rules find one line, so a sum would be too high.
		all[i].Count = max(all[i].Count, line.Count)
		places[line.Ref] = i
	}
	return all
}

// repeats reports whether a line says nothing beyond an earlier one. A logger's panic is printed again by the runtime,
// and glog aborts after a fatal line.
func (l Line) repeats(earlier Line) bool {
	if earlier.Level == report.LevelFatal && earlier.Ref.Log == l.Ref.Log && wording.Aborted(l.Text) {
		return true
	}
	said := text.Likeness(wording.PanicValue(l.Text))
	return said != "" && strings.Contains(text.Likeness(earlier.Text), said)
}
