package clean

import (
	"bytes"
	"strconv"
)

// grepForm is the kind of prefix that grep has added to each line. On context lines, grep writes hyphens instead of the
// colons.
type grepForm uint8

const (
	notGrepped    grepForm = iota
	fileAndNumber          // The prefix looks like "m1.log:12:".
	numberOnly             // The prefix looks like "12:", or like "12\t" if it comes from cat -n.
	fileOnly               // The prefix looks like "m1.log:".
)

// groupSeparator is the line that grep prints between groups of matches when it shows context.
const groupSeparator = "--"

// grepFormOf returns the kind of grep prefix that nearly all lines have, or notGrepped. Line numbers must increase
// within each file. The last line need not match, because the sample may have cut it short.
func grepFormOf(lines [][]byte) grepForm {
	for _, form := range []grepForm{fileAndNumber, numberOnly, fileOnly} {
		fit, misfit, matches := 0, 0, 0
		var before grepPrefix
		for i, line := range lines {
			p, ok := form.cut(line)
			switch rises := form == fileOnly || p.number > before.number || !bytes.Equal(p.file, before.file); {
			case ok && rises:
				fit++
				before = p
				if !p.context {
					matches++
				}
			case string(line) != groupSeparator && i < len(lines)-1:
				misfit++
			}
		}
		// Allow a few lines without a prefix, such as a shell prompt or "Binary file matches".
		if matches > 0 && fit > 10*misfit {
			return form
		}
	}
	return notGrepped
}

// grepPrefix is the parsed prefix that grep added to one line.
type grepPrefix struct {
	file    []byte
	number  int
	context bool
	size    int
}

func (f grepForm) cut(line []byte) (p grepPrefix, ok bool) {
	switch f {
	case numberOnly:
		blanks := len(line) - len(bytes.TrimLeft(line, " "))
		p, ok = numberAt(line, blanks)
		return p, ok && !beginsWithClock(line)
	case fileOnly:
		n := bytes.IndexByte(line, ':')
		ok = n > 0 && isPath(line[:n]) && !bytes.HasPrefix(line[n+1:], []byte("//"))
		return grepPrefix{file: line[:max(n, 0)], size: n + 1}, ok
	case fileAndNumber:
		return cutFileAndNumber(line)
	}
	return p, false
}

// cutFileAndNumber parses a prefix such as "m1.log:12:" or "m1.log-12-". It tries colons first, because a file name may
// itself contain hyphens and numbers.
func cutFileAndNumber(line []byte) (grepPrefix, bool) {
	word, _, _ := bytes.Cut(line, []byte{' '})
	for _, mark := range []byte{':', '-'} {
		for i, c := range word {
			if c != mark {
				continue
			}
			if p, ok := numberAt(line, i+1); ok && p.context == (mark == '-') && isPath(line[:i]) {
				p.file = line[:i]
				return p, true
			}
		}
	}
	return grepPrefix{}, false
}

// numberAt parses a line number and the separator after it, starting at the given offset. The separator may be missing
// at the end of the line: `cat -n` prints an empty line as a number and a tab, and that tab may have been trimmed.
func numberAt(line []byte, from int) (grepPrefix, bool) {
	end := from
	for end < len(line) && isDigit(line[end]) {
		end++
	}
	number, err := strconv.Atoi(string(line[from:end]))
	if err != nil || line[from] == '0' {
		return grepPrefix{}, false
	}
	if end == len(line) {
		return grepPrefix{number: number, context: true, size: end}, true
	}
	isSeparator := line[end] == ':' || line[end] == '-' || line[end] == '\t'
	return grepPrefix{number: number, context: line[end] == '-', size: end + 1}, isSeparator
}

func isPath(b []byte) bool {
	return bytes.ContainsAny(b, "./") && !bytes.ContainsAny(b, " \t:{\"[<")
}

func beginsWithClock(b []byte) bool {
	if len(b) <= 8 || b[2] != ':' || b[5] != ':' {
		return false
	}
	hasMinutesAndSeconds := isDigit(b[3]) && isDigit(b[4]) && isDigit(b[6]) && isDigit(b[7])
	endsAfterSeconds := b[8] == ' ' || b[8] == '.'
	return hasMinutesAndSeconds && endsAfterSeconds
}

func isDigit(c byte) bool { return c >= '0' && c <= '9' }

// appendBare appends a line to out without grep's line number. It keeps the file name, because that shows which node
// wrote the line, and writes it as "m1.log | " in the style of docker compose.
func (f grepForm) appendBare(out, line []byte) []byte {
	p, ok := f.cut(line)
	switch {
	case !ok:
		return append(out, line...)
	case len(p.file) > 0:
		out = append(append(out, p.file...), " | "...)
	}
	return append(out, line[p.size:]...)
}
