package text

import (
	"strings"

	"tabletop/replay/internal/read/wording"
)

// Continued extends an error message with the lines below it that explain the error: the rest of a wrapped line, an
// exception, and the last "Caused by:" line. It leaves out stack frames.
func Continued(message, below []byte) []byte {
	lines := append([]string{string(message)}, wording.Continuation(string(message), below)...)
	return []byte(strings.Join(lines, " "))
}
