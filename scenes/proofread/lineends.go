package proofread

import (
	"bytes"
	"regexp"
)

var (
	lineEnd    = regexp.MustCompile(`[ \t\r]+\n`)
	colourCode = regexp.MustCompile("\x1b\\[[0-9;]*[mK]")
)

// PlainLines removes the invisible characters that editors and terminals add, because txtar would read them as part of
// a section's name: a byte order mark, colour codes, no-break spaces and trailing blanks. A carriage return ends a line
// only in a file without line feeds.
func PlainLines(source []byte) []byte {
	source = bytes.ReplaceAll(colourCode.ReplaceAll(bytes.TrimLeft(source, "\x00"), nil), []byte("\u00a0"), []byte(" "))
	if !bytes.Contains(source, []byte("\n")) {
		source = bytes.ReplaceAll(source, []byte("\r"), []byte("\n"))
	}
	return lineEnd.ReplaceAll(bytes.TrimPrefix(source, []byte("\ufeff")), []byte("\n"))
}
