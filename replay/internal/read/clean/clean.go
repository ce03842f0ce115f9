// Package clean removes what terminals, mail programs, grep, editors and log rotation have added to a log, such as
// colour codes and line wrapping. It runs before the log is parsed, and keeps every line at its original line number.
package clean

import (
	"bufio"
	"bytes"
	"errors"
	"io"
)

// Plan says how to clean a text. It is based on a sample of many lines, because one line does not show whether, for
// example, a leading number was added by grep or belongs to the log.
type Plan struct {
	carriageReturns bool // Lines end with "\r" instead of "\n".
	grep            grepForm
	wrapping        wrapping
}

// Inspect makes a Plan from samples of a text, and reports whether the text needs cleaning at all. The first sample
// must be the start of the text.
func Inspect(pieces ...[]byte) (p Plan, needed bool) {
	if len(pieces) == 0 {
		return p, false
	}
	head := bytes.TrimPrefix(bytes.TrimLeft(pieces[0], "\x00"), []byte(byteOrderMark))
	p.carriageReturns = bytes.Count(head, []byte{'\r'}) > 1 && !bytes.Contains(bytes.TrimRight(head, "\n"), []byte{'\n'})
	if p.carriageReturns {
		head = bytes.ReplaceAll(head, []byte{'\r'}, []byte{'\n'})
	}
	var lines [][]byte
	for line := range bytes.Lines(head) {
		if plain := appendPlain(nil, line); len(plain) > 0 {
			lines = append(lines, plain)
		}
	}
	p.grep = grepFormOf(lines)
	if !p.carriageReturns {
		p.wrapping = wrappingOf(head)
	}
	startsWithNUL := len(pieces[0]) > 0 && pieces[0][0] == 0
	needed = p.carriageReturns || p.wrapping.width > 0 || p.grep != notGrepped || startsWithNUL
	for _, piece := range pieces {
		needed = needed || decorated(piece)
	}
	return p, needed
}

const (
	byteOrderMark = "\ufeff"
	noBreakSpace  = "\u00a0"
	escape        = 0x1b
)

// decorated reports whether a sample has colour codes, no-break spaces, runs of NULs, or trailing whitespace on many
// lines. A few trailing spaces do not count, because servers write some themselves, and cleaning halves the reading
// speed.
func decorated(piece []byte) bool {
	padded := 0
	for _, end := range []string{" \n", " \r\n", "\t\n", "\t\r\n", "\r\r\n"} {
		padded += bytes.Count(piece, []byte(end))
	}
	return 4*padded > bytes.Count(piece, []byte{'\n'}) || bytes.Contains(piece, []byte{escape, '['}) ||
		bytes.Contains(piece, []byte(noBreakSpace)) || bytes.Contains(piece, make([]byte, 16))
}

// appendPlain appends a line to out without its line ending, trailing whitespace, colour codes and NUL bytes.
func appendPlain(out, line []byte) []byte {
	from := len(out)
	out = appendVisible(out, line)
	return out[:from+len(bytes.TrimRight(out[from:], " \t\r\n"))]
}

func appendVisible(out, b []byte) []byte {
	for {
		n := 0
		for n < len(b) && b[n] != escape && b[n] != 0 && b[n] != noBreakSpace[0] {
			n++
		}
		out, b = append(out, b[:n]...), b[n:]
		if len(b) == 0 {
			return out
		}
		switch size := Sequence(b); {
		case size > 0:
			b = b[size:]
		case b[0] == 0:
			b = bytes.TrimLeft(b, "\x00")
		case bytes.HasPrefix(b, []byte(noBreakSpace)):
			out, b = append(out, ' '), b[len(noBreakSpace):]
		default:
			out, b = append(out, b[0]), b[1:]
		}
	}
}

// Reader returns a reader that yields the text of r, cleaned according to the plan.
func (p Plan) Reader(r io.Reader) io.Reader {
	const buffer = 256 << 10
	return &reader{Plan: p, in: bufio.NewReaderSize(p.wrapping.reader(r), buffer)}
}

type reader struct {
	Plan
	in        *bufio.Reader
	line, out []byte
	taken     int  // This many bytes of out have already been returned by Read.
	begun     bool // The first line, which may have a byte order mark, has been read.
	midLine   bool // We are in the middle of a line that is longer than the buffer.
	err       error
}

func (r *reader) Read(p []byte) (int, error) {
	for r.taken == len(r.out) {
		if r.err != nil {
			return 0, r.err
		}
		const atOnce = 32 << 10
		for r.out, r.taken = r.out[:0], 0; r.err == nil && len(r.out) < atOnce; {
			r.next()
		}
	}
	n := copy(p, r.out[r.taken:])
	r.taken += n
	return n, nil
}

// next cleans the next input line and appends it to r.out. A line that is longer than the buffer takes several calls.
func (r *reader) next() {
	end := byte('\n')
	if r.carriageReturns {
		end = '\r'
	}
	raw, err := r.in.ReadSlice(end)
	if !r.begun {
		raw, r.begun = bytes.TrimPrefix(raw, []byte(byteOrderMark)), true
	}
	if err == nil {
		r.line = appendPlain(r.line[:0], raw)
	} else {
		r.line = appendVisible(r.line[:0], raw)
	}
	if r.midLine {
		r.out = append(r.out, r.line...)
	} else {
		r.out = r.grep.appendBare(r.out, r.line)
	}
	switch full := errors.Is(err, bufio.ErrBufferFull); {
	case full:
		r.midLine = r.midLine || len(r.line) > 0 // If the buffer held only NULs, the real line has not begun yet.
	case err == nil:
		r.out, r.midLine = append(r.out, '\n'), false
	default:
		r.err = err
	}
}
