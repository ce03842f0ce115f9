// Package escape prints untrusted text safely. File names, node names and log messages may hold characters that a
// terminal would act on, or that would break a table.
package escape

import (
	"fmt"
	"io"
	"strconv"
	"strings"
	"unicode/utf8"
)

// Fprintf is fmt.Fprintf with every string argument escaped by Text. It drops write errors, because the command
// reports a failed standard output once, when it ends.
func Fprintf(w io.Writer, format string, args ...any) {
	for i, arg := range args {
		if text, ok := arg.(string); ok {
			args[i] = Text(text)
		}
	}
	_, _ = fmt.Fprintf(w, format, args...)
}

// Text replaces what is not printable with Go's escape sequences. That covers control characters, invalid UTF-8, and
// characters that change the direction of writing.
func Text(text string) string {
	var out strings.Builder
	for len(text) > 0 {
		r, size := utf8.DecodeRuneInString(text)
		if part := text[:size]; strconv.IsPrint(r) && (r != utf8.RuneError || size > 1) {
			out.WriteString(part)
		} else {
			quoted := strconv.Quote(part)
			out.WriteString(quoted[1 : len(quoted)-1])
		}
		text = text[size:]
	}
	return out.String()
}
