package intent

import (
	"encoding/json"
	"fmt"
	"strconv"
)

// Seed reads a seed from a number or from text. It rejects seeds above maxSafe, which JavaScript would silently round
// to another seed.
func Seed(v any) (uint64, error) {
	word := Text(v)
	seed, err := strconv.ParseUint(word, 10, 64)
	if err != nil || seed < 1 || seed > maxSafe {
		return 0, fmt.Errorf("seed %s: a whole number from 1 to %d is expected", word, uint64(maxSafe))
	}
	return seed, nil
}

// Text formats a JSON value as it would be typed on the command line.
func Text(v any) string {
	switch v := v.(type) {
	case nil:
		return ""
	case string:
		return v
	}
	word, err := json.Marshal(v)
	if err != nil {
		return fmt.Sprint(v)
	}
	return string(word)
}
