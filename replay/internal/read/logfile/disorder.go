package logfile

import (
	"path"
	"slices"
	"strings"

	"tabletop/replay/internal/threshold"
	"tabletop/replay/source"
	"tabletop/replay/text"
)

// Disorder is a place where a log's timestamps go back. The clock may have been set back, or pieces may have been pasted
// in the wrong order. The file does not tell which, so the times stay as they were logged.
type Disorder struct {
	// These are the numbers of the two lines between which the timestamps go back.
	Before, Line int
	// The timestamps go back from Latest to Earliest. The true order of the lines between those times is unknown.
	Latest, Earliest int64
}

// maxLineGap is the longest gap that we expect between two consecutive lines, in microseconds. It is the tolerance with
// which we test explanations for a backward jump of the timestamps.
const maxLineGap = 60_000_000

// findDisorders finds the places at which the logs of single nodes are out of order.
func findDisorders(logs []*Log) {
	findSoleWriters(logs)
	for _, l := range logs {
		if l.Dialect != nil && l.SoleWriter != "" {
			l.findDisorders()
		}
	}
}

// findSoleWriters sets each log's SoleWriter. Some logs, such as a file of warnings, never name their node. Such a log
// takes the node from another file of the same process, which we recognize by the folder and the PID in the file name.
func findSoleWriters(logs []*Log) {
	type folderProcess struct {
		folder string
		pid    int
	}
	processOf := func(l *Log) folderProcess { return folderProcess{path.Dir(l.Path), source.Process(l.Path)} }
	owners, several := map[folderProcess]string{}, map[folderProcess]bool{}
	for _, l := range logs {
		id, ok := l.Writer()
		if l.hasSeveralHosts() {
			id, ok = "", false
		}
		l.SoleWriter = id
		key := processOf(l)
		owner := owners[key]
		conflicts := owner != "" && id != "" && owner != id
		if !ok || conflicts {
			several[key] = true
		} else if id != "" {
			owners[key] = id
		}
	}
	for _, l := range logs {
		if key := processOf(l); l.SoleWriter == "" && key.pid != 0 && !several[key] {
			l.SoleWriter = owners[key]
		}
	}
}

// hasSeveralHosts reports whether the prefixes of a log's lines name more than one host or container. Those have clocks
// of their own, even if only one of them gives its ID. The file names that grep puts before lines do not count.
func (l *Log) hasSeveralHosts() bool {
	hosts := map[string]bool{}
	for _, name := range l.Sink.Sources {
		isFileName := strings.Contains(name, "/") || strings.Contains(name, ".log")
		if name != "" && !isFileName {
			hosts[name] = true
		}
	}
	return len(hosts) > 1
}

// Writer returns the ID of the only node that identifies itself in the log, or "" if none does. It returns false if
// several do.
func (l *Log) Writer() (id string, ok bool) {
	for i := range l.Statements {
		switch st := &l.Statements[i]; {
		case st.Told || st.Node == "" || st.Node == id:
		case id == "":
			id = st.Node
		default:
			return "", false
		}
	}
	return id, true
}

// findDisorders finds the points at which a log's timestamps jump back without a harmless explanation. It skips a log
// whose timestamps jump back all the time, since that log is in reverse order or was merged from machines with
// different clocks.
func (l *Log) findDisorders() {
	if len(l.Sink.Parts) == text.MaxParts || l.Sink.NewestFirst() {
		return
	}
	for i := 1; i < len(l.Sink.Parts); i++ {
		last, part := &l.Sink.Parts[i-1], &l.Sink.Parts[i]
		_, end := last.Ends()
		begin, _ := part.Ends()
		isNewYear := l.Sink.Yearless && end < FirstYears && end-begin >= halfYear
		if !isNewYear && !l.isAppendedLog(i) && !l.writtenLate(i) {
			l.Disorders = append(l.Disorders, Disorder{Before: last.To, Line: part.From, Latest: end, Earliest: begin})
		}
	}
}

// writtenLate reports whether the timestamps jump back at the start of l.Sink.Parts[i] only because one line was
// written late. That happens when a thread is suspended between reading the clock and writing its line. The following
// lines return to the current time.
func (l *Log) writtenLate(i int) bool {
	part := &l.Sink.Parts[i]
	_, end := l.Sink.Parts[i-1].Ends()
	begin, _ := part.Ends()
	nextLineCatchesUp := len(part.Gaps) > 0 && part.Gaps[0].From == begin && part.Gaps[0].To >= end-text.MinGap
	return part.Lines == 1 || nextLineCatchesUp
}

// isAppendedLog reports whether the timestamps jump back at the start of l.Sink.Parts[i] because an older log was
// appended to the file, and not because the clock was set back. Any of these observations is enough:
//
//   - A Raft term is lower after the jump than before it.
//   - The lines after the jump repeat earlier lines.
//   - A process starts at the jump, and nothing proves that it ran after the processes above it in the file.
//   - The lines after the jump end just when earlier lines begin, as with rotated files joined in the wrong order.
//     This counts only if no process starts at or before the jump.
func (l *Log) isAppendedLog(i int) bool {
	part, from := &l.Sink.Parts[i], l.Sink.Parts[i-1].To
	begin, _ := part.Ends()
	started, starts := false, false
	terms := map[string]uint64{}
	for k := range l.Statements {
		switch st := &l.Statements[k]; {
		case st.Told || st.Line > part.To:
		case st.Line <= from:
			started = started || marksStart(st)
			if st.Kind == text.RoleIs {
				terms[st.Group] = max(terms[st.Group], st.Term)
			}
		case st.Kind == text.FileDate, marksStart(st) && st.At < begin+threshold.StartBanner:
			starts = true
		case st.Kind == text.RoleIs && st.Now && 0 < st.Term && st.Term < terms[st.Group]:
			return true
		}
	}
	if starts {
		return !l.isLaterProcess(i) || l.repeatsEarlierLines(i)
	}
	filesOutOfOrder := !started && l.endsWhereEarlierPartBegins(i)
	return filesOutOfOrder || l.repeatsEarlierLines(i)
}

// isLaterProcess examines a process that starts where the timestamps jump back, at l.Sink.Parts[i]. It reports whether
// that process really ran after the ones above it in the file. Either of these observations proves that:
//
//   - Its timestamps overlap those of the lines above. A node runs one process at a time, so the clock was set back.
//   - It reached a higher Raft term than the first term in the file, and terms never decrease.
//
// The caller has already checked that the terms do not fall at the jump.
func (l *Log) isLaterProcess(i int) bool {
	part := &l.Sink.Parts[i]
	overlaps := func(p text.Part) bool { return p.First < part.Last && part.First < p.Last }
	if l.Sink.Exact && slices.ContainsFunc(l.Sink.Parts[:i], overlaps) {
		return true
	}
	first := map[string]uint64{}
	for k := range l.Statements {
		switch st := &l.Statements[k]; {
		case st.Told || st.Kind != text.RoleIs || st.Term == 0 || st.Line > part.To:
		case st.Line >= part.From:
			if was := first[st.Group]; 0 < was && was < st.Term {
				return true
			}
		case first[st.Group] == 0:
			first[st.Group] = st.Term
		}
	}
	return false
}

// endsWhereEarlierPartBegins detects rotated files that were concatenated in the wrong order. A log is split into parts
// wherever its timestamps jump back. The result is true if part i ends shortly before the first timestamp of a part
// further up in the file.
func (l *Log) endsWhereEarlierPartBegins(i int) bool {
	_, end := l.Sink.Parts[i].Ends()
	return slices.ContainsFunc(l.Sink.Parts[:i], func(p text.Part) bool {
		begin, _ := p.Ends()
		return end <= begin && begin-end < maxLineGap
	})
}

// marksStart reports whether a statement marks the start of a process or of a log file.
func marksStart(st *text.Statement) bool {
	return st.Kind == text.Start || st.Kind == text.Boot || st.Kind == text.FileDate
}

// repeatsEarlierLines reports whether l.Sink.Parts[i], the lines after a backward jump of the timestamps, repeats lines
// from further up in the file.
func (l *Log) repeatsEarlierLines(i int) bool {
	from := 0
	seen := map[uint64]bool{}
	for _, p := range l.Sink.Parts[:i] {
		for _, k := range l.Sink.Keys[from : from+p.Lines] {
			seen[k] = true
		}
		from += p.Lines
	}
	shared := 0
	keys := l.Sink.Keys[from : from+l.Sink.Parts[i].Lines]
	for _, k := range keys {
		if seen[k] {
			shared++
		}
	}
	if l.Sink.Exact && shared > 0 {
		return true
	}
	// With millisecond timestamps some lines are identical by chance, so half of the lines must match.
	return 2*shared >= len(keys)
}
