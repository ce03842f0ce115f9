package clean

import (
	"bufio"
	"bytes"
	"io"
	"regexp"
	"unicode/utf8"

	"tabletop/replay/internal/numeric"
)

// wrapping is how a terminal or a mail program has broken the long lines of a text. The zero value is none.
type wrapping struct {
	width       int
	record      *regexp.Regexp // the beginning of one
	quote       []byte         // with which a mail program begins each line
	keepsBlanks bool           // a line that was broken at a blank ends with it
	inWords     bool           // lines were broken at the width, and not at the blank before it
}

// The widths that are taken for wrapping. Servers write longer lines, so a text without any was narrowed.
const narrowest, mailWidth, widest = 40, 80, 240

// header is the beginning of a record of any system that is read.
const header = `(?:[IWEF]\d{4}(?:\d{4})? \d\d:\d\d:|(?:raft)?\d{4}[-/]\d\d[-/]\d\d[ T]\d\d:|[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:` +
	`|\{"@?(?:level|caller|ts|log)"|(?:TRACE|DEBUG|INFO|WARN|ERROR) +\[|==> |Log file created at)`

var (
	bareRecord     = regexp.MustCompile(`^ *` + header)
	prefixedRecord = regexp.MustCompile(`^(?:[\w.-]+(?::| \|)?)? *` + header)
)

// exception is a line that Java or glog writes below a record.
var exception = regexp.MustCompile(`^(?:Caused by: |<[A-Z]|\t|\s\s+(?:at|@) |(?:\w+\.)+\w+(?:Exception|Error)\b)`)

// wrappingOf looks at the beginning of a text.
func wrappingOf(head []byte) wrapping {
	var lines [][]byte
	w, bare, prefixed := wrapping{record: bareRecord, quote: quoteOf(head)}, 0, 0
	for line := range bytes.Lines(head) {
		if !bytes.HasSuffix(line, []byte{'\n'}) && len(lines) > 0 && len(line) < narrowest/2 { // it may be a header that was cut
			break
		}
		line = w.bare(line)
		if bytes.Contains(bytes.TrimSpace(line), []byte{' '}) { // a long word may stand out
			w.width = max(w.width, utf8.RuneCount(line))
		}
		if w.width > widest {
			return wrapping{}
		}
		lines = append(lines, line)
	}
	for _, line := range lines {
		bare += numeric.Bit(bareRecord.Match(line))
		prefixed += numeric.Bit(prefixedRecord.Match(line))
	}
	if prefixed > 2*bare {
		w.record = prefixedRecord
	}
	if w.width < narrowest || prefixed == 0 {
		return wrapping{}
	}

	var broken, twice, blanks int
	full := map[string]bool{} // by their ends, as the longest record may just be repeated
	for i := 0; i+1 < len(lines); i++ {
		if !w.goesOn(lines[i], lines[i+1]) {
			continue
		}
		blanks += numeric.Bit(bytes.HasSuffix(lines[i], []byte{' '}) && len(lines[i]) < w.width)
		if w.fills(lines[i]) {
			full[string(lines[i][len(lines[i])-narrowest/2:])] = true
		} else if 4*len(lines[i]) > 3*w.width {
			broken++
		}
		twice += numeric.Bit(i > 0 && w.record.Match(lines[i-1]) && w.goesOn(lines[i-1], lines[i]))
	}
	const many = 3
	w.keepsBlanks = blanks >= many && 2*blanks > broken
	w.inWords = len(full) > max(1, 2*broken) && !w.keepsBlanks
	// A record may have a second line of its own, but not one that begins where its first would be too long.
	atBlanks := twice > 0 || broken >= many || w.keepsBlanks || w.width <= mailWidth && broken+len(full) > 0
	if !w.inWords && !atBlanks {
		return wrapping{}
	}
	return w
}

// quoteOf returns the mark of a quoted mail if nearly all lines have it.
func quoteOf(head []byte) []byte {
	const mark = "> "
	if 10*bytes.Count(head, []byte("\n"+mark)) < 8*bytes.Count(head, []byte{'\n'}) {
		return nil
	}
	return []byte(mark)
}

// bare returns a line without its end and its quote.
func (w wrapping) bare(line []byte) []byte {
	return bytes.TrimPrefix(bytes.TrimRight(line, "\r\n"), w.quote)
}

func (w wrapping) fills(line []byte) bool {
	return len(line) == w.width || utf8.RuneCount(line) == w.width
}

// goesOn reports whether a line was broken, and the next one has more of it.
func (w wrapping) goesOn(line, next []byte) bool {
	if len(next) == 0 || w.record.Match(next) {
		return false
	}
	if w.inWords {
		return len(line) >= w.width-1 // a blank at its end may have been dropped
	}
	if w.keepsBlanks {
		return len(line) >= w.width || bytes.HasSuffix(line, []byte{' '})
	}
	if exception.Match(next) {
		return false
	}
	word, _, _ := bytes.Cut(bytes.TrimLeft(next, " "), []byte{' '})
	return len(line)+1+len(word) >= w.width
}

// join appends the next piece of a line, of which last is the piece before.
func (w wrapping) join(whole, last, next []byte) []byte {
	brokenInWord := (w.inWords || w.keepsBlanks) && len(last) >= w.width
	if !w.inWords && !w.keepsBlanks { // a paste may be indented
		next = bytes.TrimLeft(next, " ")
	}
	if !brokenInWord && !bytes.HasSuffix(last, []byte{' '}) {
		whole = append(whole, ' ')
	}
	return append(whole, next...)
}

// unwrapper reads a text with its lines joined again. Empty lines stand in the places of their other pieces.
type unwrapper struct {
	wrapping
	in    *bufio.Reader
	ahead []byte // the next line with its end, which was read to see that it is none of the last one
	out   bytes.Buffer
	err   error
}

func (u *unwrapper) Read(p []byte) (int, error) {
	for u.out.Len() == 0 && (u.err == nil || len(u.ahead) > 0) {
		u.nextRecord()
	}
	if u.out.Len() == 0 {
		return 0, u.err
	}
	return u.out.Read(p)
}

// advance reads the next line, or as much of it as the buffer holds.
func (u *unwrapper) advance() {
	u.ahead = nil
	if u.err != nil {
		return
	}
	line, err := u.in.ReadSlice('\n')
	u.ahead = bytes.Clone(line)
	if err != bufio.ErrBufferFull {
		u.err = err
	}
}

func (u *unwrapper) nextRecord() {
	const mostPieces = 1 << 10
	bare := u.bare
	ends := func(line []byte) int { return bytes.Count(line, []byte{'\n'}) }

	last := u.ahead
	whole, newlines := bytes.Clone(bare(last)), ends(last)
	for u.advance(); ends(last) > 0 && newlines < mostPieces && u.goesOn(bare(last), bare(u.ahead)); u.advance() {
		whole = u.join(whole, bare(last), bare(u.ahead))
		last, newlines = u.ahead, newlines+ends(u.ahead)
	}
	u.out.Write(whole)
	u.out.Write(bytes.Repeat([]byte{'\n'}, newlines))
}

// reader returns the text of r without the wrapping.
func (w wrapping) reader(r io.Reader) io.Reader {
	if w.width == 0 {
		return r
	}
	return &unwrapper{wrapping: w, in: bufio.NewReader(r)}
}
