package unittest

import (
	"encoding/json"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"tabletop/replay/internal/jsonscan"
)

// FuzzFields checks that iteration terminates on any input, and that it finds the same members as encoding/json in a
// valid object.
func FuzzFields(f *testing.F) {
	f.Add(`{"a":"b\"\u00e4\ud83d\ude00\\","n":1.5}`)
	f.Add("{ \"a\" :\t[{\"b\":\"]\"},\"}\"] , \"c\":{\"d\":null} }")
	f.Add(`{"a":"\u12`)
	f.Add(`{"a":[{"b`)
	f.Fuzz(func(t *testing.T, line string) {
		got, walk := map[string][]byte{}, jsonscan.Object([]byte(line))
		for walk.Lenient = true; walk.Next(); {
			got[string(jsonscan.Unescaped(walk.Key))] = walk.Value
			for element := range jsonscan.Objects(walk.Value) {
				require.EqualValues(t, '{', element[0])
			}
		}
		var want map[string]json.RawMessage
		err := json.Unmarshal([]byte(line), &want)
		if err != nil || !strings.HasPrefix(line, "{") || strings.Contains(line, "\n") || !utf8.ValidString(line) {
			return
		}
		require.Len(t, got, len(want))
		for key, value := range want {
			require.Equal(t, string(value), string(got[key]))
			var s string
			err := json.Unmarshal(value, &s)
			if value[0] == '"' && err == nil {
				require.Equal(t, s, string(jsonscan.Decoded(got[key])))
			}
		}
	})
}
