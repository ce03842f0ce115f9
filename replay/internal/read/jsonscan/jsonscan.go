// Package jsonscan reads parts of a line of JSON without decoding the rest. Most of a log's bytes are of no interest, and a line may be cut
// anywhere; encoding/json can skip neither.
package jsonscan

import (
	"bytes"
	"iter"
	"strconv"
	"unicode/utf16"
	"unicode/utf8"
)

// Fields walks through the members of a JSON object without decoding them: most lines are of no interest behind their
// message. What is no JSON ends the walk.
type Fields struct {
	b  []byte
	at int
	// Key is without its quotes, Value as it stands in the line.
	Key, Value []byte
	// Lenient has a value that the line's end cuts off count as the last.
	Lenient bool
}

// Object returns a walk through the object that begins at the first byte of b.
func Object(b []byte) Fields { return Fields{b: b, at: 1} }

// Next goes on to the next member, and reports whether there is one.
func (f *Fields) Next() bool {
	b, i := f.b, f.at
	for i < len(b) && (b[i] == ',' || isSpace(b[i])) {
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
		if end = len(b); !f.Lenient || i == end {
			return false
		}
	}
	f.Value, f.at = b[i:end], end
	return true
}

func isSpace(c byte) bool { return c == ' ' || c == '\t' || c == '\r' }

// Rest returns what stands behind the current member.
func (f *Fields) Rest() []byte { return f.b[f.at:] }

// StringEnd returns where the closing quote of a string is whose first byte is at i, or -1.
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

// valueEnd returns where the value ends that begins at i, or -1 if it does not end in b.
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
			if depth--; depth == 0 {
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

// Field returns the value of a member of the object, decoded if it is a string; nil if there is none.
func Field(object []byte, name string) []byte { return Decoded(RawField(object, name)) }

// RawField returns the value of a member of the object as it stands; nil if there is none.
func RawField(object []byte, name string) []byte {
	for f := Object(object); f.Next(); {
		if string(f.Key) == name {
			return f.Value
		}
	}
	return nil
}

// Objects yields the objects that are elements of an array, the last one as far as it is there.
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

// Inner returns what stands between the quotes of a string value, nil for other values.
func Inner(value []byte) []byte {
	if len(value) < 2 || value[0] != '"' {
		return nil
	}
	return value[1 : len(value)-1]
}

// Decoded returns the content of a string value, and other values as they stand. It copies only what has escapes.
func Decoded(value []byte) []byte {
	in := Inner(value)
	if in == nil {
		return value
	}
	return Unescaped(in)
}

// Unescaped returns what the content of a string stands for. It copies only what has escapes.
func Unescaped(in []byte) []byte {
	if bytes.IndexByte(in, '\\') < 0 {
		return in
	}
	return AppendUnescaped(make([]byte, 0, len(in)), in)
}

// AppendUnescaped appends what the content of a string stands for. A \u without its four digits becomes U+FFFD.
func AppendUnescaped(out, in []byte) []byte {
	for i := 0; i < len(in); {
		plain := bytes.IndexByte(in[i:], '\\')
		if plain < 0 {
			return append(out, in[i:]...)
		}
		if out, i = append(out, in[i:i+plain]...), i+plain; i+1 == len(in) {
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
		default: // a quote, a slash of either kind; what JSON does not know stays as it is
			out = append(out, c)
		}
		i += 2
	}
	return out
}

// escapedRune reads \u00e4, or two of them that make one rune, and returns how many bytes it took.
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

// hex4 reads the number of an escape that begins at b.
func hex4(b []byte) (rune, bool) {
	if len(b) < 6 || b[0] != '\\' || b[1] != 'u' {
		return 0, false
	}
	v, err := strconv.ParseUint(string(b[2:6]), 16, 16)
	return rune(v), err == nil
}
