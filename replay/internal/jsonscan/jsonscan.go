// Package jsonscan reads selected fields from a line of JSON without decoding the rest. We cannot use encoding/json,
// because it processes every byte, although most are of no interest, and because it rejects truncated lines.
package jsonscan

import (
	"bytes"
	"iter"
	"strconv"
	"unicode/utf16"
	"unicode/utf8"
)

// Fields iterates over the members of a JSON object without decoding them, so a caller can stop as soon as it has seen
// a log record's message. The iteration ends at the first invalid JSON.
type Fields struct {
	b  []byte
	at int
	// Key is the current member's name without its quotes. Value is the member's raw JSON text.
	Key, Value []byte
	// Lenient makes Next accept a final value that is cut off by the end of the line.
	Lenient bool
}

// Object returns an iterator over the JSON object whose opening brace is b[0].
func Object(b []byte) Fields { return Fields{b: b, at: 1} }

// Next advances to the object's next member, and reports whether there is one.
func (f *Fields) Next() bool {
	b, i := f.b, f.at
	for i < len(b) && isSeparator(b[i]) {
		i++
	}
	if i >= len(b) || b[i] != '"' {
		return false
	}
	end := StringEnd(b, i+1)
	if end < 0 {
		return false
	}
	f.Key = b[i+1 : end]
	i = end + 1
	for i < len(b) && isSpace(b[i]) {
		i++
	}
	if i >= len(b) || b[i] != ':' {
		return false
	}
	i++
	for i < len(b) && isSpace(b[i]) {
		i++
	}
	end = valueEnd(b, i)
	if end < 0 {
		end = len(b)
		if !f.Lenient || i == end {
			return false
		}
	}
	f.Value, f.at = b[i:end], end
	return true
}

func isSpace(c byte) bool { return c == ' ' || c == '\t' || c == '\r' }

func isSeparator(c byte) bool { return c == ',' || isSpace(c) }

// Rest returns the bytes after the current member.
func (f *Fields) Rest() []byte { return f.b[f.at:] }

// StringEnd returns the index of the closing quote of the JSON string whose content starts at b[i]. It returns -1 if
// the string is not closed.
func StringEnd(b []byte, i int) int {
	from := i
	for i <= len(b) {
		n := bytes.IndexByte(b[i:], '"')
		if n < 0 {
			return -1
		}
		end := i + n
		k := end
		for k > from && b[k-1] == '\\' {
			k--
		}
		if (end-k)%2 == 0 {
			return end
		}
		i, from = end+1, end+1
	}
	return -1
}

// valueEnd returns the index just past the JSON value that starts at b[i], or -1 if the value does not end within b.
func valueEnd(b []byte, i int) int {
	if i >= len(b) {
		return -1
	}
	switch b[i] {
	case '"':
		end := StringEnd(b, i+1)
		if end < 0 {
			return -1
		}
		return end + 1
	case '{', '[':
		return nestedEnd(b, i)
	}
	for k := i; k < len(b); k++ {
		if b[k] == ',' || b[k] == '}' || b[k] == ']' || isSpace(b[k]) {
			if k == i {
				return -1
			}
			return k
		}
	}
	return -1
}

func nestedEnd(b []byte, i int) int {
	depth := 0
	for ; i < len(b); i++ {
		switch b[i] {
		case '{', '[':
			depth++
		case '}', ']':
			depth--
			if depth == 0 {
				return i + 1
			}
		case '"':
			end := StringEnd(b, i+1)
			if end < 0 {
				return -1
			}
			i = end
		}
	}
	return -1
}

// Field returns the value of the object's member with the given name, or nil if there is none. A string is unquoted,
// and any other value is returned as raw JSON.
func Field(object []byte, name string) []byte { return Decoded(RawField(object, name)) }

// FieldOrLoss is like Field, but also reports whether a missing member may have been cut off, because the object lacks
// its closing brace.
func FieldOrLoss(object []byte, name string) (value []byte, mayBeLost bool) {
	value = Field(object, name)
	return value, value == nil && len(object) > 0 && valueEnd(object, 0) < 0
}

// RawField returns the raw JSON value of the object's member with the given name, or nil if there is none.
func RawField(object []byte, name string) []byte {
	for f := Object(object); f.Next(); {
		if string(f.Key) == name {
			return f.Value
		}
	}
	return nil
}

// Objects yields each object in a JSON array. If the array is truncated, the last object may be incomplete.
func Objects(array []byte) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		for i := 1; i < len(array); i++ {
			if array[i] != '{' && array[i] != '"' {
				continue
			}
			end := valueEnd(array, i)
			if end < 0 {
				end = len(array)
			}
			if array[i] == '{' && !yield(array[i:end]) {
				return
			}
			i = end - 1
		}
	}
}

// Elements yields the raw JSON of each value in an array. It ends at the first invalid JSON.
func Elements(array []byte) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		for i := 1; i < len(array); {
			if isSeparator(array[i]) {
				i++
				continue
			}
			end := valueEnd(array, i)
			if end < 0 || !yield(array[i:end]) {
				return
			}
			i = end
		}
	}
}

// Inner returns the bytes between the quotes of a JSON string, or nil if the value is not a string.
func Inner(value []byte) []byte {
	if len(value) < 2 || value[0] != '"' {
		return nil
	}
	return value[1 : len(value)-1]
}

// Decoded unquotes and unescapes a JSON string, and returns any other value unchanged. It allocates only if the string
// has escape sequences.
func Decoded(value []byte) []byte {
	in := Inner(value)
	if in == nil {
		return value
	}
	return Unescaped(in)
}

// Unescaped resolves the escape sequences in the content of a JSON string. It allocates only if there are any.
func Unescaped(in []byte) []byte {
	if bytes.IndexByte(in, '\\') < 0 {
		return in
	}
	return AppendUnescaped(make([]byte, 0, len(in)), in)
}

// AppendUnescaped appends the content of a JSON string to out, with its escape sequences resolved. A \u without four
// hex digits becomes U+FFFD.
func AppendUnescaped(out, in []byte) []byte {
	for i := 0; i < len(in); {
		plain := bytes.IndexByte(in[i:], '\\')
		if plain < 0 {
			return append(out, in[i:]...)
		}
		out = append(out, in[i:i+plain]...)
		i += plain
		if i+1 == len(in) {
			break
		}
		switch c := in[i+1]; c {
		case 'n':
			out = append(out, '\n')
		case 't':
			out = append(out, '\t')
		case 'r':
			out = append(out, '\r')
		case 'b':
			out = append(out, '\b')
		case 'f':
			out = append(out, '\f')
		case 'u':
			r, n := escapedRune(in[i:])
			out = utf8.AppendRune(out, r)
			i += n
			continue
		default: // For \", \\, \/ and any invalid escape, keep the character after the backslash.
			out = append(out, c)
		}
		i += 2
	}
	return out
}

// escapedRune decodes an escape such as \u00e4, or a surrogate pair of two escapes. It also returns the number of bytes
// consumed.
func escapedRune(b []byte) (rune, int) {
	first, ok := hex4(b)
	if !ok {
		return utf8.RuneError, 2
	}
	if !utf16.IsSurrogate(first) {
		return first, 6
	}
	if second, ok := hex4(b[6:]); ok {
		if r := utf16.DecodeRune(first, second); r != utf8.RuneError {
			return r, 12
		}
	}
	return utf8.RuneError, 6
}

// hex4 parses the \uXXXX escape at the start of b.
func hex4(b []byte) (rune, bool) {
	if len(b) < 6 || b[0] != '\\' || b[1] != 'u' {
		return 0, false
	}
	v, err := strconv.ParseUint(string(b[2:6]), 16, 16)
	return rune(v), err == nil
}
