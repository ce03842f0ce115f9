// Package clean takes out of a text what terminals, mail programs, grep, editors and log rotation have added, before any
// format reads it. Every line keeps its number.
package clean

import (
	"bufio"
	"bytes"
	"errors"
	"io"
)

// Plan is how a text is to be cleaned. It is made from a sample, as single lines do not tell a number of grep's from a log's own.
type Plan struct {
	carriageReturns bool // end the lines
	grep            grepForm
	wrapping        wrapping
}

// Inspect looks at pieces of a text, of which the first is its beginning, and reports whether the text needs cleaning.
func Inspect(pieces ...[]byte) (p Plan, needed bool) {
	if len(pieces) == 0 {
		return p, false
	}
	head := bytes.TrimPrefix(bytes.TrimLeft(pieces[0], "\x00"), []byte(byteOrderMark))
	if p.carriageReturns = bytes.Count(head, []byte{'\r'}) > 1 && !bytes.Contains(bytes.TrimRight(head, "\n"), []byte{'\n'}); p.carriageReturns {
		head = bytes.ReplaceAll(head, []byte{'\r'}, []byte{'\n'})
	}
	var lines [][]byte
	for line := range bytes.Lines(head) {
		if line = appendPlain(nil, line); len(line) > 0 {
			lines = append(lines, line)
		}
	}
	p.grep = grepFormOf(lines)
	if !p.carriageReturns {
		p.wrapping = wrappingOf(head)
	}
	needed = p.carriageReturns || p.wrapping.width > 0 || p.grep != notGrepped || len(pieces[0]) > 0 && pieces[0][0] == 0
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

// decorated reports whether some lines hold what appendPlain takes out. Servers end a few lines with a blank themselves, and a
// text that is cleaned is read at half the speed.
func decorated(piece []byte) bool {
	padded := 0
	for _, end := range []string{" \n", " \r\n", "\t\n", "\t\r\n", "\r\r\n"} {
		padded += bytes.Count(piece, []byte(end))
	}
	return 4*padded > bytes.Count(piece, []byte{'\n'}) || bytes.Contains(piece, []byte{escape, '['}) ||
		bytes.Contains(piece, []byte(noBreakSpace)) || bytes.Contains(piece, make([]byte, 16))
}

// appendPlain appends a line without its end, its trailing blanks, colour codes and runs of NULs.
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
		if out, b = append(out, b[:n]...), b[n:]; len(b) == 0 {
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

// Reader returns the clean text of r.
func (p Plan) Reader(r io.Reader) io.Reader {
	const buffer = 256 << 10
	return &reader{Plan: p, in: bufio.NewReaderSize(p.wrapping.reader(r), buffer)}
}

type reader struct {
	Plan
	in        *bufio.Reader
	line, out []byte
	taken     int  // of out
	begun     bool // the first line was read
	within    bool // a line that is longer than the buffer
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

// next cleans a line, or as much of it as the buffer holds.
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
	if r.within {
		r.out = append(r.out, r.line...)
	} else {
		r.out = r.grep.appendBare(r.out, r.line)
	}
	switch full := errors.Is(err, bufio.ErrBufferFull); {
	case full:
		r.within = r.within || len(r.line) > 0 // behind NULs alone the line is still to begin
	case err == nil:
		r.out, r.within = append(r.out, '\n'), false
	default:
		r.err = err
	}
}
