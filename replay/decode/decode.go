// Package decode turns the bytes of a user's file into UTF-8. A file is taken for UTF-8 unless it begins with the byte
// order mark of UTF-16, as files from Windows often do. The mark is removed.
package decode

import (
	"io"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Bytes decodes a whole file.
func Bytes(file []byte) []byte {
	text, _, _ := transform.Bytes(unicode.BOMOverride(transform.Nop), file) // An invalid character becomes U+FFFD.
	return text
}

// Reader decodes a stream.
func Reader(file io.Reader) io.Reader {
	return transform.NewReader(file, unicode.BOMOverride(transform.Nop))
}
