package clean

import (
	"bufio"
	"bytes"
	"io"
	"regexp"
	"unicode/utf8"
)

// wrapping describes how a terminal or a mail program has broken the long lines of a text. The zero value means that
// the text is not wrapped.
type wrapping struct {
	width       int
	record      *regexp.Regexp // This matches the start of a log record.
	quote       []byte         // This is the "> " that begins each line of a quoted mail, or nil.
	keepsBlanks bool           // A line that was broken at a space still ends with that space.
	inWords     bool           // Lines were broken exactly at the width, even in the middle of a word.
}

// We suspect wrapping only if a text's longest line has 40 to 240 columns, because unwrapped server logs have longer
// lines. In a text of at most 80 columns, the usual width of a mail, a single broken line is enough evidence.
const narrowest, mailWidth, widest = 40, 80, 240

// widestTerminal is the limit for lines that were broken exactly at the width. That leaves clearer evidence than breaks
// at blanks do, so it is safe to recognise in a wider text.
const widestTerminal = 512

// header is a pattern for the start of a log record in any of the supported formats.
const header = `(?:[IWEF]\d{4}(?:\d{4})? \d\d:\d\d:|(?:raft)?\d{4}[-/]\d\d[-/]\d\d[ T]\d\d:` +
	`|[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:` +
	`|\{"@?(?:level|caller|ts|log)"|(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL) +\[|==> |Log file created at)`

var (
	bareRecord     = regexp.MustCompile(`^ *` + header)
	prefixedRecord = regexp.MustCompile(`^(?:[\w.-]+(?::| \|)?)? *` + header)
)

// exception matches the lines of an exception or stack trace that Java, Go or glog writes below a record. They must not
// be mistaken for the rest of a wrapped line.
var exception = regexp.MustCompile(`^(?:Caused by: |panic: |fatal error: |Exception (?:\(|in thread )` +
	`|<[A-Z]|\t|\s\s+(?:at|@) |(?:\w+\.)+\w+(?:Exception|Error)\b)`)

// wrappingOf detects from the start of a text whether its lines were wrapped, and how.
func wrappingOf(head []byte) wrapping {
	var lines [][]byte
	w, bare, prefixed := wrapping{record: bareRecord, quote: quoteOf(head)}, 0, 0
	for line := range bytes.Lines(head) {
		// Ignore a short, incomplete last line. It may be a header that the end of the sample cut off.
		if !bytes.HasSuffix(line, []byte{'\n'}) && len(lines) > 0 && len(line) < narrowest/2 {
			break
		}
		line = w.bare(line)
		// A line with only one word does not count, because a long word may exceed the wrapping width.
		if bytes.Contains(bytes.TrimSpace(line), []byte{' '}) {
			w.width = max(w.width, utf8.RuneCount(line))
		}
		if w.width > widestTerminal {
			return wrapping{}
		}
		lines = append(lines, line)
	}
	for _, line := range lines {
		if bareRecord.Match(line) {
			bare++
		}
		if prefixedRecord.Match(line) {
			prefixed++
		}
	}
	if prefixed > 2*bare {
		w.record = prefixedRecord
	}
	if w.width < narrowest || prefixed == 0 {
		return wrapping{}
	}

	var broken, twice, blanks int
	// Many lines of exactly the maximum width suggest wrapping, unless they are one long message that is repeated. So
	// count only the lines that end differently.
	full := map[string]bool{}
	for i := 0; i+1 < len(lines); i++ {
		if !w.continues(lines[i], lines[i+1]) {
			continue
		}
		if bytes.HasSuffix(lines[i], []byte{' '}) && len(lines[i]) < w.width {
			blanks++
		}
		if w.fills(lines[i]) {
			full[string(lines[i][len(lines[i])-narrowest/2:])] = true
		} else if 4*len(lines[i]) > 3*w.width {
			broken++
		}
		if i > 0 && w.record.Match(lines[i-1]) && w.continues(lines[i-1], lines[i]) {
			twice++
		}
	}
	const many = 3
	w.keepsBlanks = blanks >= many && 2*blanks > broken
	w.inWords = len(full) > max(1, 2*broken) && !w.keepsBlanks
	// A record may really have a second line, so one apparent break is enough only if the text is as narrow as a mail.
	narrowAndBroken := w.width <= mailWidth && broken+len(full) > 0
	atBlanks := twice > 0 || broken >= many || w.keepsBlanks || narrowAndBroken
	if !w.inWords && (!atBlanks || w.width > widest) {
		return wrapping{}
	}
	return w
}

// quoteOf returns "> " if nearly all lines begin with it, as in a quoted mail. Otherwise it returns nil.
func quoteOf(head []byte) []byte {
	const mark = "> "
	if 10*bytes.Count(head, []byte("\n"+mark)) < 8*bytes.Count(head, []byte{'\n'}) {
		return nil
	}
	return []byte(mark)
}

// bare returns a line without its line ending, and without the "> " of a quoted mail.
func (w wrapping) bare(line []byte) []byte {
	return bytes.TrimPrefix(bytes.TrimRight(line, "\r\n"), w.quote)
}

func (w wrapping) fills(line []byte) bool {
	return len(line) == w.width || utf8.RuneCount(line) == w.width
}

// continues reports whether line was wrapped, so that next is its continuation.
func (w wrapping) continues(line, next []byte) bool {
	if len(next) == 0 || w.record.Match(next) {
		return false
	}
	if w.inWords {
		return len(line) >= w.width-1 // Allow one column less, because a trailing space may have been dropped.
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

// join appends the next fragment of a wrapped line to the text that has been rejoined so far. The previous fragment
// shows whether the line break replaced a space, which is then restored.
func (w wrapping) join(whole, last, next []byte) []byte {
	mayBreakWords := w.inWords || w.keepsBlanks
	brokenInWord := mayBreakWords && len(last) >= w.width
	if !mayBreakWords {
		// Pasted text may be indented.
		next = bytes.TrimLeft(next, " ")
	}
	if !brokenInWord && !bytes.HasSuffix(last, []byte{' '}) {
		whole = append(whole, ' ')
	}
	return append(whole, next...)
}

// unwrapper is a reader that rejoins wrapped lines. It writes an empty line for each continuation that it has joined,
// so that line numbers stay the same.
type unwrapper struct {
	wrapping
	in    *bufio.Reader
	ahead []byte // This is the next input line, which was read ahead to see whether it is a continuation.
	out   bytes.Buffer
	err   error
}

func (u *unwrapper) Read(p []byte) (int, error) {
	for u.out.Len() == 0 && u.hasInput() {
		u.nextRecord()
	}
	if u.out.Len() == 0 {
		return 0, u.err
	}
	return u.out.Read(p)
}

func (u *unwrapper) hasInput() bool { return u.err == nil || len(u.ahead) > 0 }

// advance reads the next line into u.ahead. A line that is longer than the buffer takes several calls.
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
	for u.advance(); ends(last) > 0 && newlines < mostPieces && u.continues(bare(last), bare(u.ahead)); u.advance() {
		whole = u.join(whole, bare(last), bare(u.ahead))
		last, newlines = u.ahead, newlines+ends(u.ahead)
	}
	u.out.Write(whole)
	u.out.Write(bytes.Repeat([]byte{'\n'}, newlines))
}

// reader returns a reader that yields the text of r with its wrapped lines rejoined.
func (w wrapping) reader(r io.Reader) io.Reader {
	if w.width == 0 {
		return r
	}
	return &unwrapper{wrapping: w, in: bufio.NewReader(r)}
}
