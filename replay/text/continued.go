package text

import (
	"bytes"
	"regexp"
)

var (
	// nextRecord matches a line that starts a new log record, because it has its own timestamp or level.
	nextRecord = regexp.MustCompile(
		`^.{0,80}\d:\d\d:\d\d|^\W*(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL|panic:|fatal error:|Check failed:|==>)|^\{"`)
	stackFrame = regexp.MustCompile(
		`^(?:at |@|\*\*\*|goroutine |PC: |Wrote minidump|\.\.\.|\x60|/\S+\.go:|\S+\.\S+\(.*\)$|\w+\.\w+/)`)
)

// Continued extends an error message with the lines below it that explain the error: the rest of a wrapped line, an
// exception, and the last "Caused by:" line. It leaves out stack frames.
func Continued(message, below []byte) []byte {
	const mostLines = 4
	var cause []byte
	whole, left := bytes.Clone(message), mostLines
	for line := range bytes.Lines(below) {
		line = bytes.TrimSpace(line)
		if nextRecord.Match(line) {
			break
		}
		switch {
		case bytes.HasPrefix(line, []byte("Caused by: ")):
			cause, left = append([]byte{' '}, line...), 0
		case len(line) == 0 && bytes.HasSuffix(whole, []byte{':'}):
			// The message so far ends in a colon, so its explanation is still to come. Skip this empty line.
		case len(line) == 0 || stackFrame.Match(line):
			left = 0
		case left > 0 && !bytes.Contains(whole, line):
			whole = append(append(whole, ' '), line...)
			left--
		}
	}
	return append(whole, cause...)
}
