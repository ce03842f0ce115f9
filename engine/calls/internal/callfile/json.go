package callfile

import (
	"bytes"
	"encoding/json"
	"hash/fnv"
	"iter"
	"math"
	"strconv"
)

// The functions in this file walk JSON that json.Valid has accepted. encoding/json would have to decode each line into
// maps, because the names of the fields are not known beforehand, and that takes several times as long.

// members yields the keys and values of an object, or the values of a list with nil keys. For any other value it yields
// nothing.
func members(v []byte) iter.Seq2[[]byte, []byte] {
	return func(yield func(key, value []byte) bool) {
		if !isObject(v) && !isList(v) {
			return
		}
		for i := skip(v, 1); v[i] != '}' && v[i] != ']'; {
			var key []byte
			if isObject(v) {
				end := endOf(v, i)
				key, i = unquote(v[i:end]), skip(v, end)
			}
			end := endOf(v, i)
			if !yield(key, v[i:end]) {
				return
			}
			i = skip(v, end)
		}
	}
}

// skip returns the index of the first byte from i on that is neither white space nor a separator.
func skip(v []byte, i int) int {
	for v[i] <= ' ' || v[i] == ',' || v[i] == ':' {
		i++
	}
	return i
}

// endOf returns the index just after the value that begins at i. The value must be inside an object or a list.
func endOf(v []byte, i int) int {
	for depth := 0; ; i++ {
		switch c := v[i]; {
		case c == '"':
			for i++; v[i] != '"'; i++ {
				if v[i] == '\\' {
					i++
				}
			}
			if depth == 0 {
				return i + 1
			}
		case c == '{' || c == '[':
			depth++
		case depth == 0 && endsLiteral(c):
			return i
		case c == '}' || c == ']':
			depth--
			if depth == 0 {
				return i + 1
			}
		}
	}
}

// endsLiteral reports whether a byte ends a number, true, false or null.
func endsLiteral(c byte) bool { return c <= ' ' || c == ',' || c == '}' || c == ']' }

func isObject(v []byte) bool { return len(v) > 0 && v[0] == '{' }
func isList(v []byte) bool   { return len(v) > 0 && v[0] == '[' }
func isNull(v []byte) bool   { return len(v) == 0 || v[0] == 'n' }

// unquote returns the text of a string, and any other value as it is written.
func unquote(v []byte) []byte {
	if len(v) == 0 || v[0] != '"' {
		return v
	}
	var text string
	if bytes.IndexByte(v, '\\') < 0 || json.Unmarshal(v, &text) != nil {
		return v[1 : len(v)-1]
	}
	return []byte(text)
}

// number reads a number and drops its fraction. The number may be quoted, because protobuf's JSON quotes large numbers.
func number(v []byte) (int64, bool) {
	text := string(unquote(v))
	if n, err := strconv.ParseInt(text, 10, 64); err == nil {
		return n, true
	}
	x, err := strconv.ParseFloat(text, 64)
	return int64(x), err == nil && math.Abs(x) < 1<<62
}

// boolean reads true or false, which may also be written as 1 or 0.
func boolean(v []byte) (value, ok bool) {
	value, err := strconv.ParseBool(string(unquote(v)))
	return value, err == nil
}

// digest returns a hash of a value that ignores spacing, escapes and the order of keys. The hash is never 0.
func digest(v []byte) uint64 {
	var decoded any
	if (isObject(v) || isList(v) || bytes.ContainsAny(v, `\.`)) && json.Unmarshal(v, &decoded) == nil {
		if text, isText := decoded.(string); isText {
			v = []byte(text)
		} else if canonical, err := json.Marshal(decoded); err == nil {
			v = canonical
		}
	} else {
		v = unquote(v)
	}
	h := fnv.New64a()
	_, _ = h.Write(v) // Writing to a hash cannot fail.
	return max(1, h.Sum64())
}
