package loglines

import (
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
)

// longestQuoted is the number of bytes after which a quoted line is cut.
const longestQuoted = 2 << 10

// line prepares a log line for display. It returns false if the line cannot be read again.
func (r *Reader) line(ref logfile.Ref) (trace.LogLine, bool) {
	if ref.Log < 0 || r.logs[ref.Log].Trace {
		return trace.LogLine{}, false
	}
	log := r.logs[ref.Log]
	record := log.Record(int(ref.Line))
	raw, _, _ := strings.Cut(record, "\n")
	if strings.TrimSpace(raw) == "" {
		return trace.LogLine{}, false
	}
	place := Cite(log, int(ref.Line))
	line := trace.LogLine{File: place.File, Line: place.Line, Text: raw, Cut: len(raw) > longestQuoted}
	if line.Cut {
		line.Text = strings.ToValidUTF8(raw[:longestQuoted], "")
	}
	if writer := r.Writer(ref); writer != roster.None {
		line.Node, line.Writer = r.Nodes[writer].ID, r.Nodes[writer].Name
	}
	if log.Dialect == nil {
		if line.Writer != "" && !strings.HasPrefix(line.Writer, "client") {
			line.Writer = "client " + line.Writer
		}
		line.Excerpt = excerptOfOperation(raw)
		return line, true
	}
	q := log.Quote(int(ref.Line))
	line.Stamp, line.Excerpt, line.Meaning = q.Stamp, excerpt(q.Message), q.Row.Meaning()
	return line, true
}

// Append reads the referenced log lines and adds them to a list, skipping duplicates. If the list has the two lines that
// a node logged before and after a silence, the new lines go between those two.
func (r *Reader) Append(lines []trace.LogLine, refs ...logfile.Ref) []trace.LogLine {
	for _, ref := range refs {
		line, ok := r.line(ref)
		same := func(l trace.LogLine) bool { return l.File == line.File && l.Line == line.Line }
		if ok && !slices.ContainsFunc(lines, same) {
			lines = append(lines, line)
		}
	}
	order := map[trace.Side]int{trace.BeforeSilence: -1, trace.AfterSilence: 1}
	sorting.SortStableFunc(lines, func(a, b trace.LogLine) int { return order[a.Side] - order[b.Side] })
	return lines
}

// Writer returns the node or the client that wrote a line, or roster.None if that is unknown.
func (r *Reader) Writer(ref logfile.Ref) roster.NodeIndex {
	log := r.logs[ref.Log]
	if log.Dialect == nil {
		return roster.NodeIndex(r.clientOf(ref)) - 1
	}
	if st := log.StatementAt(int(ref.Line)); st != nil && st.Undated {
		// A line without a timestamp is a test's own output, printed between the lines of its servers.
		return roster.None
	}
	if n := r.Evidence.Writer(ref); n != roster.None || len(log.IDs) == 0 {
		return n
	}
	first, known := r.Evidence.Roster.Index[log.IDs[0]]
	isOther := func(id string) bool { return r.Evidence.Roster.Index[id] != first }
	if !known || slices.ContainsFunc(log.IDs, isOther) {
		return roster.None
	}
	return first
}

func (r *Reader) clientOf(ref logfile.Ref) trace.NodeID {
	if r.clientsByLine == nil {
		r.clientsByLine = map[logfile.Ref]trace.NodeID{}
		for id, e := range r.Trace.Events {
			if e.Kind == trace.Invoke || e.Kind == trace.Return {
				r.clientsByLine[r.Refs[id]] = e.Node
			}
		}
	}
	return r.clientsByLine[ref]
}

// AroundSilence returns a node's last line before a moment and its first line after it. Either may be missing.
func (r *Reader) AroundSilence(n roster.NodeIndex, moment corrected.Time) (all []trace.LogLine) {
	node, at := &r.Nodes[n], logfile.Shown(int64(moment))
	sides := map[trace.Side]Line{}
	for i, log := range r.logs {
		if _, wrote := node.FirstInLog[i]; !wrote || log.Dialect == nil {
			continue
		}
		for side, l := range sidesOf(r.linesAround(i, at), node.ID, at) {
			other, met := sides[side]
			closerBefore := side == trace.BeforeSilence && l.At > other.At
			closerAfter := side == trace.AfterSilence && l.At < other.At
			if !met || closerBefore || closerAfter {
				sides[side] = l
			}
		}
	}
	for _, side := range []trace.Side{trace.BeforeSilence, trace.AfterSilence} {
		nearest, met := sides[side]
		if !met {
			continue
		}
		if line, ok := r.line(nearest.Ref); ok {
			line.Node, line.Writer, line.Side = node.ID, node.Name, side
			all = append(all, line)
		}
	}
	return all
}

// sidesOf returns a node's last line before the given time and its first line after that time. Lines that are less than
// a second apart are taken in file order, because a log may round some of its timestamps to whole seconds.
func sidesOf(lines []Line, node string, at int64) map[trace.Side]Line {
	const second = 1_000_000
	sides := map[trace.Side]Line{}
	for _, l := range lines {
		before, hasBefore := sides[trace.BeforeSilence]
		after, hasAfter := sides[trace.AfterSilence]
		replacesBefore := !hasBefore || l.At > before.At-second
		replacesAfter := !hasAfter || l.At <= after.At-second
		switch {
		case l.Node != node:
		case l.At <= at && replacesBefore:
			sides[trace.BeforeSilence] = l
		case l.At > at && replacesAfter:
			sides[trace.AfterSilence] = l
		}
	}
	return sides
}

// linesAround returns the lines of a log that are near a moment, without their text. It returns all lines of a small
// log with several writers, because such a log may be a ticket that quotes lines in any order.
func (r *Reader) linesAround(number int, at int64) (all []Line) {
	log := r.logs[number]
	pages := r.Pages(number)
	next := pages.After(at)
	from, to := max(0, next-2), min(len(log.Sink.Marks), next+1)
	if len(log.IDs) > 1 && log.Entry.Size <= SmallLog {
		from, to = 0, len(log.Sink.Marks)
	}
	for page := from; page < to; page++ {
		key := pageOfLog{number, page}
		if _, read := r.pages[key]; !read {
			r.pages[key] = pages.Read(page)
			for i := range r.pages[key] { // Drop the text to keep the cache small.
				r.pages[key][i].Text = ""
			}
		}
		all = append(all, r.pages[key]...)
	}
	return all
}
