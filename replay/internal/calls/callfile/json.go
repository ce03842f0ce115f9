package callfile

import (
	"bytes"
	"encoding/json"
	"hash/fnv"
	"iter"
	"math"
	"strconv"

	"tabletop/replay/internal/jsonscan"
)

// The functions in this file read JSON that json.Valid has accepted. encoding/json would have to decode each line into
// maps, because the names of the fields are not known beforehand, and that takes several times as long.

// members yields the keys and values of an object, or the values of a list with nil keys. For any other value it yields
// nothing.
func members(v []byte) iter.Seq2[[]byte, []byte] {
	return func(yield func(key, value []byte) bool) {
		if isList(v) {
			jsonscan.Elements(v)(func(value []byte) bool { return yield(nil, value) })
			return
		}
		for f := jsonscan.Object(v); isObject(v) && f.Next(); {
			if !yield(jsonscan.Unescaped(f.Key), f.Value) {
				return
			}
		}
	}
}

func isObject(v []byte) bool { return len(v) > 0 && v[0] == '{' }
func isList(v []byte) bool   { return len(v) > 0 && v[0] == '[' }
func isNull(v []byte) bool   { return len(v) == 0 || v[0] == 'n' }

// number reads a number and drops its fraction. The number may be quoted, because protobuf's JSON quotes large numbers.
func number(v []byte) (int64, bool) {
	text := string(jsonscan.Decoded(v))
	if n, err := strconv.ParseInt(text, 10, 64); err == nil {
		return n, true
	}
	x, err := strconv.ParseFloat(text, 64)
	return int64(x), err == nil && math.Abs(x) < 1<<62
}

// boolean reads true or false, which may also be written as 1 or 0.
func boolean(v []byte) (value, ok bool) {
	value, err := strconv.ParseBool(string(jsonscan.Decoded(v)))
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
		v = jsonscan.Decoded(v)
	}
	h := fnv.New64a()
	_, _ = h.Write(v) // Writing to a hash cannot fail.
	return max(1, h.Sum64())
}
