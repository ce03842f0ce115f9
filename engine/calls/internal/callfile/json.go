package callfile

import (
	"bytes"
	"encoding/json"
	"hash/fnv"
	"iter"
	"math"
	"strconv"
)

// The functions here walk JSON that json.Valid has accepted. The names of the fields are not known beforehand, and decoding each line
// into maps takes several times as long.

// members yields the keys and values of an object, or the values of a list with nil for a key. Of any other value it yields nothing.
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

// skip passes over space and separators.
func skip(v []byte, i int) int {
	for v[i] <= ' ' || v[i] == ',' || v[i] == ':' {
		i++
	}
	return i
}

// endOf returns the end of a value inside an object or a list.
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
		case depth == 0 && (c <= ' ' || c == ',' || c == '}' || c == ']'):
			return i
		case c == '}' || c == ']':
			if depth--; depth == 0 {
				return i + 1
			}
		}
	}
}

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

// number reads a number, without its fraction. It may be quoted, as protobuf's JSON has large ones.
func number(v []byte) (int64, bool) {
	text := string(unquote(v))
	if n, err := strconv.ParseInt(text, 10, 64); err == nil {
		return n, true
	}
	x, err := strconv.ParseFloat(text, 64)
	return int64(x), err == nil && math.Abs(x) < 1<<62
}

// truth reads true or false, or 1 or 0.
func truth(v []byte) (value, ok bool) {
	value, err := strconv.ParseBool(string(unquote(v)))
	return value, err == nil
}

// digest identifies a value whatever its spacing, its escapes and the order of its keys. It is never 0.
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
	_, _ = h.Write(v) // a hash cannot fail
	return max(1, h.Sum64())
}
