package message

import (
	"bytes"

	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/stamp"
	"tabletop/replay/text"
)

// Lines goes through a region of a Go program's log, which has one message a line. With a method Field it is a Reader.
type Lines struct {
	Match
	Sink    *text.Sink
	Scanner *text.Scanner
	// Here says when and where the line at hand was written.
	Here Place
	// names holds one copy of each identity: a file repeats a handful of them thousands of times.
	names map[string]string
	// headers is how many the sink had before the line at hand.
	headers int
}

// Place is when and where a line was written.
type Place struct {
	At, Blur, Offset int64
	Line             int
	Writer, Key      uint64
}

// NewLines returns the lines of a region, before the first one.
func NewLines(r text.Region, s *text.Sink) Lines {
	s.Stacked = true
	return Lines{Sink: s, Scanner: text.NewScanner(r), names: map[string]string{}}
}

// Next moves to the next line and counts it.
func (l *Lines) Next() bool {
	if l.Scanner.Number() >= 0 {
		l.Sink.Inspect(l.Scanner.Line(), l.Scanner.Number(), l.Sink.Headers > l.headers)
	}
	l.headers = l.Sink.Headers
	if !l.Scanner.Next() {
		return false
	}
	l.Sink.Lines++
	l.Sink.Cut += numeric.Bit(l.Scanner.Cut())
	return true
}

// Header counts a header that begins start bytes into the line.
func (l *Lines) Header(s stamp.Stamp, writer, key uint64, start int) {
	offset, at := int64(l.Scanner.Offset()+start), s.At
	l.Sink.Yearless = l.Sink.Yearless || s.Yearless
	if !s.Zoned && l.Sink.ZoneKnown {
		at, s.Zoned = at-l.Sink.Zone, true
	}
	l.Sink.Zoned, l.Sink.Local = l.Sink.Zoned || s.Zoned, l.Sink.Local || !s.Zoned
	l.Here = Place{at, 0, offset, l.Scanner.Number(), writer, key}
	if s.Whole {
		l.Here.At, l.Here.Blur = l.Sink.Within(at, writer, key, offset, l.Scanner.Number())
	} else {
		l.Sink.Header(at, writer, key, offset, l.Scanner.Number())
	}
	if writer != 0 {
		l.Sink.Prefixed(writer, l.Scanner.Line()[:start])
	}
}

// Warn counts the header at hand as a warning or an error, with the error that its line has apart from the message.
func (l *Lines) Warn(isError bool, message, cause []byte) {
	if isError {
		l.Sink.Error(l.Here.Writer, l.Here.Line, message, cause)
	} else {
		l.Sink.Warn(l.Here.Writer, l.Here.Line, message, cause)
	}
}

// State adds a statement of the line at hand.
func (l *Lines) State(s text.Statement) {
	s.At, s.Blur, s.Offset, s.Line, s.Writer, s.Key = l.Here.At, l.Here.Blur, l.Here.Offset, l.Here.Line, l.Here.Writer, l.Here.Key
	l.Sink.State(s)
}

// Panicked reports whether a line is the one with which Go ends a process.
func Panicked(line []byte) bool {
	return bytes.HasPrefix(line, []byte("panic: ")) || bytes.HasPrefix(line, []byte("fatal error: ")) ||
		bytes.HasPrefix(line, []byte("SIGBUS: ")) || bytes.HasPrefix(line, []byte("SIGSEGV: "))
}

// Crash states that Go ended the process, if a line says so. It has no stamp: it was written behind the one before it.
func (l *Lines) Crash(line []byte) {
	if l.Sink.Headers > 0 && Panicked(line) {
		l.Sink.State(text.Statement{Kind: text.Dies, Undated: true, At: l.Sink.Latest(), Offset: int64(l.Scanner.Offset()),
			Line: l.Scanner.Number(), Key: Hash(0, line), Text: LastWords(line)})
	}
}

// MaxText is how much of a line's text is kept, in bytes: requests and errors repeat whole keys and addresses.
const MaxText = 200

// Keep returns b as a string, cut to MaxText, the same one for equal bytes.
func (l *Lines) Keep(b []byte) string {
	if len(b) == 0 {
		return ""
	}
	b = b[:min(len(b), MaxText)]
	if s, ok := l.names[string(b)]; ok {
		return s
	}
	s := string(b)
	l.names[s] = s
	return s
}

// LastWords returns the error with which a process ends. That is rare, so all of its reason is kept.
func LastWords(b []byte) string { return string(text.Shorten(b, text.MaxReason)) }

// KeepError is Keep for an error, of which the end says most.
func (l *Lines) KeepError(b []byte) string { return l.Keep(text.Shorten(b, MaxText)) }
