package logfile

import (
	"bufio"
	"bytes"
	"io"
	"slices"
	"sort"
	"strings"

	"tabletop/replay/text"
)

// An import keeps no line's text. What needs it reads the file again, from the nearest mark.

// Record returns a line, counted from 0, with the one below it, which may hold its exception. It is empty if the line
// cannot be read.
func (l *Log) Record(line int) string {
	next := l.linesFrom(line)
	record := next()
	if below := next(); len(record) > 0 && len(below) > 0 && l.Dialect != nil && !l.isHeader(below, text.NewSink()) {
		record = slices.Concat(record, []byte("\n"), below)
	}
	return strings.ToValidUTF8(string(record), "\uFFFD")
}

// linesFrom returns a function that reads one line after the other, and nothing where there is none.
func (l *Log) linesFrom(line int) func() []byte {
	const farthest, longest = 64 << 20, 64 << 10 // bytes from a mark, and of a line
	if l.Entry == nil || l.Sink == nil {
		return func() []byte { return nil }
	}
	marks := l.Sink.Marks
	var from text.Mark
	if i := sort.Search(len(marks), func(i int) bool { return marks[i].Line > line }); i > 1 {
		from = marks[i-1]
	}
	lines := bufio.NewReaderSize(io.NewSectionReader(l.Entry, from.Offset, farthest), longest)
	next := func() []byte {
		b, more, _ := lines.ReadLine() // what could be read is enough
		b = bytes.Clone(b)
		for more {
			_, more, _ = lines.ReadLine()
		}
		return b
	}
	for range line - from.Line {
		next()
	}
	return next
}

// isHeader parses a line into a sink, in which the dialect keeps its parser for the next call.
func (l *Log) isHeader(line []byte, s *text.Sink) bool {
	s.Reset()
	l.Dialect.Parse(text.Region{Bytes: line, Own: len(line), First: true, Last: true}, s)
	return s.Headers > 0
}
