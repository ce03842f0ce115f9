package logfile

import (
	"bufio"
	"cmp"
	"io"
	"iter"
	"path"
	"regexp"
	"slices"
	"strings"

	"tabletop/replay/internal/format"
	"tabletop/replay/text"
)

// IsDocument reports whether the file's extension marks it as a manifest, configuration, script or document. Such a
// file may quote error messages that never occurred.
func (l *Log) IsDocument() bool {
	extensions := []string{".yaml", ".yml", ".md", ".html", ".xml", ".toml", ".conf", ".properties", ".sh"}
	return slices.Contains(extensions, path.Ext(l.Path))
}

// UnknownLines yields the lines of a text file that no dialect parses, with their numbers counted from 0. It reads only
// the first searchLimit bytes, and truncates each line to sampleSize bytes.
func (l *Log) UnknownLines() iter.Seq2[int, []byte] {
	return func(yield func(int, []byte) bool) {
		readAsJSON := l.Ksck != nil && l.Ksck.IsJSON // The lines of ksck's JSON output are data, not log messages.
		isOtherText := l.unrecognized || l.IsKsck
		if !isOtherText || l.Dialect != nil || readAsJSON {
			return
		}
		lines := bufio.NewReaderSize(io.NewSectionReader(l.Entry, 0, searchLimit), sampleSize)
		for number := 0; ; number++ {
			line, more, err := lines.ReadLine()
			if err != nil || !yield(number, line) {
				return
			}
			for more {
				_, more, _ = lines.ReadLine() // Ignore the error: reading the next line returns it again.
			}
		}
	}
}

// WholeReason returns the time of day and the message of an error line, counted from 0. The message includes any cause
// that the following lines give, as in a Java stack trace.
func (l *Log) WholeReason(line int) (stamp, words string) {
	const deepestStack = 150
	next := l.linesFrom(line)
	first := string(next())
	stamp, words = Words(first)
	var below []byte
	for i := 0; i < deepestStack && len(below) < text.MaxBody; i++ {
		below = append(append(below, next()...), '\n')
	}
	// A Go panic has no log header, so the function Words may have stripped the start of the message by mistake.
	// Restore the whole message.
	at := runtimeDeath.FindStringIndex(first)
	if at != nil && len(first)-at[0] > len(words) && !strings.HasSuffix(first, "}") {
		words = first[at[0]:]
	}
	words = leadingTime.ReplaceAllString(words, "")
	words = string(text.Continued([]byte(strings.TrimSpace(words)), below))
	return stamp, format.ClipError(strings.ToValidUTF8(cmp.Or(words, first), "\uFFFD"))
}

var leadingTime = regexp.MustCompile(`^[\s\d/T[-]*\d\d:\d\d:\d\d\S* +`)

var runtimeDeath = regexp.MustCompile(`\b(?:panic|fatal error): `)
