package source

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"slices"

	"tabletop/replay/text"
)

// unwrapping reads the lines of a container without what is wrapped around them, one for each line of the file, so that all
// keep their numbers. A line that was cut is joined where it begins; in the places of its other pieces are empty lines.
type unwrapping struct {
	in    *bufio.Reader
	out   []byte
	taken int       // of out
	cut   []unended // the lines that go on
	piece []byte
	long  bool // the next bytes go on with a line that is longer than the buffer of in
	err   error
}

// unended is a line of which more may come.
type unended struct {
	output output
	source string // the name of its place: a collector has the lines of several
	end    int    // where it ends in out
	pieces int
}

const (
	// readAhead is how much is unwrapped at a time.
	readAhead = 64 << 10
	// maxPieces are joined: text.MaxLine in pieces of 1 KiB, which is less than any collector cuts.
	maxPieces = text.MaxLine / (1 << 10)
)

// newUnwrapping returns a reader of what is in the lines of another, of which the size may be known.
func newUnwrapping(r io.Reader, size int64) io.Reader {
	buffer := text.MaxLine
	if size >= 0 {
		buffer = int(min(size+1, text.MaxLine))
	}
	return &unwrapping{in: bufio.NewReaderSize(r, buffer)}
}

func (u *unwrapping) Read(p []byte) (int, error) {
	if u.taken == len(u.out) {
		u.fill()
		if len(u.out) == 0 && len(p) > 0 {
			return 0, u.err
		}
	}
	n := copy(p, u.out[u.taken:])
	u.taken += n
	return n, nil
}

// fill unwraps some lines, and as many more as may hold the rest of one of them.
func (u *unwrapping) fill() {
	u.out, u.taken, u.cut = u.out[:0], 0, u.cut[:0]
	for u.err == nil && (len(u.out) < readAhead || len(u.cut) > 0 && len(u.out) < text.MaxLine) {
		line, err := u.in.ReadSlice('\n')
		full := errors.Is(err, bufio.ErrBufferFull)
		if !full {
			u.err = err
		}
		if u.long {
			u.out = append(u.out, line...)
		} else {
			u.take(line)
		}
		u.long = full
	}
}

// maxUnended is how many lines are waited for at a time.
const maxUnended = 64

// take unwraps a line.
func (u *unwrapping) take(line []byte) {
	line, ended := bytes.CutSuffix(line, []byte{'\n'})
	w := unwrap(line)
	u.piece = w.place.appendName(u.piece[:0])
	i := slices.IndexFunc(u.cut, func(l unended) bool { return l.output == w.output && l.source == string(u.piece) })
	switch {
	case i >= 0:
		u.join(&u.cut[i], &w)
		if !w.goesOn || u.cut[i].pieces == maxPieces {
			u.cut = slices.Delete(u.cut, i, i+1)
		}
	default:
		u.out = w.appendTo(w.place.appendTo(u.out))
		if w.goesOn && len(u.cut) < maxUnended {
			u.cut = append(u.cut, unended{w.output, string(u.piece), len(u.out), 1})
		}
	}
	if ended {
		u.out = append(u.out, '\n')
	}
}

// join adds a piece to a line that has begun.
func (u *unwrapping) join(begun *unended, w *wrapping) {
	u.piece = w.appendTo(u.piece[:0])
	at := begun.end
	u.out = slices.Insert(u.out, at, u.piece...)
	for i := range u.cut {
		if u.cut[i].end >= at {
			u.cut[i].end += len(u.piece)
		}
	}
	begun.pieces++
}
