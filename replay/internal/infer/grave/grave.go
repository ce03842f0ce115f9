// Package grave picks the most severe log lines, which a search for "panic|fatal|error|warn" would find. It goes by
// severity instead of by known messages, so it also keeps lines that the other stages do not understand.
//
// Lines that differ only in times, numbers and ids are listed once, with a count. A report lists up to 1,000, and
// quotes up to 20 of each level. The level must stand in a line's first 400 bytes. In a file of unknown format, the
// first 64 MiB are searched. If known logs are given too, only that file's fatal lines count, and none in a manifest
// or another document. In a support bundle, a fatal line of another container is told under its name.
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

// Line represents all log lines that have the same message, apart from times and IDs.
type Line struct {
	Level report.LineLevel
	Ref   logfile.Ref // Ref is the occurrence that the report quotes.
	Count int
	// Stamp and Text are the line's timestamp and message. They are filled in for only the first maxQuoted lines of each
	// severity.
	Stamp, Text string
}

// Input holds the results of earlier stages that Find needs.
type Input struct {
	Evidence *evidence.Record
	Causes   *cause.Result
	Window   corrected.Span
	Warnings []*warning.Group // Warnings holds only the warnings that the report should list.
}

// maxQuoted limits how many lines of each level are quoted, because each must be read from its file again.
const maxQuoted = 20

var levels = []report.LineLevel{report.LevelFatal, report.LevelLastError, report.LevelError, report.LevelWarning}

// Find returns the fatal lines, errors and warnings of all logs, with the most severe first.
func Find(in Input) []Line {
	var all []Line
	for i, l := range in.Evidence.Roster.Logs {
		all = slices.Concat(all, in.flaggedByParser(int32(i), l), in.ofUnknownText(int32(i), l))
	}
	all = slices.Concat(in.warnings(), all, in.lastErrors())
	slices.SortStableFunc(all, func(a, b Line) int { return slices.Index(levels, a.Level) - slices.Index(levels, b.Level) })
	return in.quoted(all)
}

func (in Input) inWindow(at corrected.Time) bool { return in.Window.From <= at && at <= in.Window.To }

// flaggedByParser returns the errors and fatal lines that Sink.Inspect collected while a log was parsed.
func (in Input) flaggedByParser(number int32, l *logfile.Log) (all []Line) {
	for _, g := range l.Sink.Grave {
		line := Line{Level: report.LevelError, Ref: logfile.Ref{Log: number, Line: int32(g.Line)}, Count: g.Count}
		if g.Fatal {
			line.Level = report.LevelFatal
		}
		if g.At == 0 || in.inWindow(corrected.Time(l.Stamp(g.At))) {
			all = append(all, line)
		}
	}
	return all
}

// ofUnknownText finds the severe lines in a file of unknown format. If the import also has logs of a known format, only
// fatal lines count, and documents such as manifests are skipped.
func (in Input) ofUnknownText(number int32, l *logfile.Log) (all []Line) {
	const maxDistinct = 1000
	hasKnownLogs := len(in.Evidence.Roster.Nodes) > 0
	if hasKnownLogs && l.IsDocument() {
		return nil
	}
	known := map[string]int{}
	for i, raw := range l.UnknownLines() {
		line := Line{Ref: logfile.Ref{Log: number, Line: int32(i)}}
		switch level := severity.Of(raw); {
		case level == severity.Fatal:
			line.Level = report.LevelFatal
		case hasKnownLogs || len(all) >= maxDistinct:
			continue
		case l.IsKsck && ksck.IsHeading(raw):
			continue
		case level == severity.Error:
			line.Level = report.LevelError
		case level == severity.Warning, level == severity.Unknown && wording.Alarming(raw):
			line.Level = report.LevelWarning
		default:
			continue
		}
		key := text.Likeness(string(raw))
		if _, seen := known[key]; !seen {
			known[key] = len(all)
			all = append(all, line)
		}
		all[known[key]].Count++
	}
	return all
}

// lastErrors returns the errors that may explain why a process or its log ended. That is the fatal error if the process
// died of one, and otherwise the last error shortly before the end.
func (in Input) lastErrors() (all []Line) {
	const lookback = 30_000_000
	add := func(n roster.NodeIndex, from, end corrected.Time) {
		line, found := in.Evidence.Warnings.LatestError(n, corrected.Span{From: max(from, end-lookback), To: end})
		if found && in.inWindow(end) {
			all = append(all, Line{Level: report.LevelLastError, Ref: line, Count: 1})
		}
	}
	for _, s := range in.Causes.Stops {
		if s.Process.Died == nil {
			add(s.Node, in.Evidence.Corrected(s.Node, s.Process.From), s.Last)
		} else if in.inWindow(s.Last) {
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

// warnings converts the warnings to lines. Warnings about failures come before mere advice, and frequent warnings
// before rare ones.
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

// rank scores how informative a warning is: 2 for a specific failure, 1 if it only says that a peer did not answer, and
// 0 for anything else.
func rank(message string) int {
	switch {
	case wording.Symptom(message):
		return 1
	case wording.Failure(message):
		return 2
	}
	return 0
}

// quoted fills in the text of the first maxQuoted lines of each level, and merges lines that have the same message.
func (in Input) quoted(lines []Line) (all []Line) {
	read := map[report.LineLevel]int{}
	indexes := map[logfile.Ref]int{}
	for _, line := range lines {
		i, seen := indexes[line.Ref]
		if !seen && read[line.Level] < maxQuoted {
			read[line.Level]++
			line.Stamp, line.Text = in.Evidence.Roster.Logs[line.Ref.Log].WholeReason(int(line.Ref.Line))
			i = slices.IndexFunc(all, line.repeats)
			seen = i >= 0
		}
		if !seen {
			i = len(all)
			all = append(all, line)
		}
		// Adding the counts would overcount, because a node's files may repeat a line and several rules may find it.
		all[i].Count = max(all[i].Count, line.Count)
		indexes[line.Ref] = i
	}
	return all
}

// repeats reports whether a line adds nothing to an earlier line. For example, Go's runtime prints a logged panic
// again, and glog follows a fatal line with "*** SIGABRT".
func (l Line) repeats(earlier Line) bool {
	if earlier.Level == report.LevelFatal && earlier.Ref.Log == l.Ref.Log && wording.Aborted(l.Text) {
		return true
	}
	said := text.Likeness(wording.PanicValue(l.Text))
	return said != "" && strings.Contains(text.Likeness(earlier.Text), said)
}
