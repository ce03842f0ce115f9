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

// IsDocument reports whether a file is named as a manifest, a configuration or a text for people, which may quote any line.
func (l *Log) IsDocument() bool {
	return slices.Contains([]string{".yaml", ".yml", ".md", ".html", ".xml", ".toml", ".conf", ".properties", ".sh"}, path.Ext(l.Path))
}

// UnknownLines yields the first lines of a text that nothing else reads, with their numbers from 0. Each is cut short
// where no reason could still be going on.
func (l *Log) UnknownLines() iter.Seq2[int, []byte] {
	return func(yield func(int, []byte) bool) {
		readAsJSON := l.Ksck != nil && l.Ksck.IsJSON // its lines are no messages
		if !l.unrecognized && !l.IsKsck || l.Dialect != nil || readAsJSON {
			return
		}
		lines := bufio.NewReaderSize(io.NewSectionReader(l.Entry, 0, searched), sampleSize)
		for number := 0; ; number++ {
			line, more, err := lines.ReadLine()
			if err != nil || !yield(number, line) {
				return
			}
			for more {
				_, more, _ = lines.ReadLine() // an error comes again with the next line
			}
		}
	}
}

// WholeReason returns the time of day of a line, counted from 0, and its message with all that may be the reason.
func (l *Log) WholeReason(line int) (stamp, words string) {
	const deepestStack = 150
	next := l.linesFrom(line)
	first := string(next())
	stamp, words = Words(first)
	var below []byte
	for i := 0; i < deepestStack && len(below) < text.MaxBody; i++ {
		below = append(append(below, next()...), '\n')
	}
	// Without a header of its own, what looks like the end of one is part of the message.
	if at := runtimeDeath.FindStringIndex(first); at != nil && len(first)-at[0] > len(words) && !strings.HasSuffix(first, "}") {
		words = first[at[0]:]
	}
	words = leadingTime.ReplaceAllString(words, "")
	words = string(text.Continued([]byte(strings.TrimSpace(words)), below))
	return stamp, format.ClipError(strings.ToValidUTF8(cmp.Or(words, first), "\uFFFD"))
}

var leadingTime = regexp.MustCompile(`^[\s\d/T[-]*\d\d:\d\d:\d\d\S* +`)

var runtimeDeath = regexp.MustCompile(`\b(?:panic|fatal error): `)
