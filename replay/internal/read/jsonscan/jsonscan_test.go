package jsonscan

import (
	"encoding/json"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"
)

// Whatever the bytes, a walk ends; and in a line that is a JSON object it finds what encoding/json does.
func FuzzFields(f *testing.F) {
	for _, line := range []string{`{"a":"b\"\u00e4\ud83d\ude00\\","n":1.5}`, "{ \"a\" :\t[{\"b\":\"]\"},\"}\"] , \"c\":{\"d\":null} }", `{"a":"\u12`, `{"a":[{"b`} {
		f.Add(line)
	}
	f.Fuzz(func(t *testing.T, line string) {
		got, walk := map[string][]byte{}, Object([]byte(line))
		for walk.Lenient = true; walk.Next(); {
			got[string(Unescaped(walk.Key))] = walk.Value
			for element := range Objects(walk.Value) {
				require.EqualValues(t, '{', element[0])
			}
		}
		var want map[string]json.RawMessage
		if !strings.HasPrefix(line, "{") || strings.Contains(line, "\n") || !utf8.ValidString(line) || json.Unmarshal([]byte(line), &want) != nil {
			return
		}
		require.Len(t, got, len(want))
		for key, value := range want {
			require.Equal(t, string(value), string(got[key]))
			var s string
			if value[0] == '"' && json.Unmarshal(value, &s) == nil {
				require.Equal(t, s, string(Decoded(got[key])))
			}
		}
	})
}
