package clean

import (
	"bytes"
	"strconv"
)

// grepForm is what grep has put in front of each line. Lines of context have hyphens for the colons.
type grepForm uint8

const (
	notGrepped    grepForm = iota
	fileAndNumber          // m1.log:12:
	numberOnly             // 12: or, from cat -n, 12 and a tab
	fileOnly               // m1.log:
)

// groupSeparator stands between two matches with their context.
const groupSeparator = "--"

// grepFormOf returns the form that all lines have, with numbers that rise within each file. The last line may be cut short.
func grepFormOf(lines [][]byte) grepForm {
	for _, form := range []grepForm{fileAndNumber, numberOnly, fileOnly} {
		fit, misfit, matches := 0, 0, 0
		var before grepPrefix
		for i, line := range lines {
			p, ok := form.cut(line)
			switch rises := form == fileOnly || p.number > before.number || !bytes.Equal(p.file, before.file); {
			case ok && rises:
				if fit, before = fit+1, p; !p.context {
					matches++
				}
			case string(line) != groupSeparator && i < len(lines)-1:
				misfit++
			}
		}
		if matches > 0 && fit > 10*misfit { // a shell's prompt or "Binary file matches" may be among them
			return form
		}
	}
	return notGrepped
}

// grepPrefix is what stands in front of a line.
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
		return grepPrefix{file: line[:max(n, 0)], size: n + 1}, n > 0 && isPath(line[:n]) && !bytes.HasPrefix(line[n+1:], []byte("//"))
	case fileAndNumber:
		return cutFileAndNumber(line)
	}
	return p, false
}

// cutFileAndNumber prefers colons: names have hyphens and numbers too.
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

// numberAt reads a line's number and the mark behind it. An empty line of cat -n has lost its tab.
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
	return grepPrefix{number: number, context: line[end] == '-', size: end + 1}, line[end] == ':' || line[end] == '-' || line[end] == '\t'
}

func isPath(b []byte) bool {
	return bytes.ContainsAny(b, "./") && !bytes.ContainsAny(b, " \t:{\"[<")
}

func beginsWithClock(b []byte) bool {
	return len(b) > 8 && b[2] == ':' && b[5] == ':' && isDigit(b[3]) && isDigit(b[4]) && isDigit(b[6]) && isDigit(b[7]) && (b[8] == ' ' || b[8] == '.')
}

func isDigit(c byte) bool { return c >= '0' && c <= '9' }

// appendBare appends a line without its number. Its file stays, as docker compose would write it: that tells the writers apart.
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
