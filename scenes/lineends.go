package scenes

import (
	"bytes"
	"regexp"
)

var lineEnd = regexp.MustCompile(`[ \t\r]+\n`)

// plainLines removes what editors add unseen, and txtar would take for a part of a section's name: a byte order mark, and blanks at
// the ends of lines. A carriage return ends a line only in a file without line feeds.
func plainLines(source []byte) []byte {
	if !bytes.Contains(source, []byte("\n")) {
		source = bytes.ReplaceAll(source, []byte("\r"), []byte("\n"))
	}
	return lineEnd.ReplaceAll(bytes.TrimPrefix(source, []byte("\ufeff")), []byte("\n"))
}
