package unittest

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/replay/internal/read/edn"
)

func TestEqualValuesHaveOneText(t *testing.T) {
	for text, want := range map[string]string{
		"+1N":                      "1",
		"10e-1":                    "1.0",
		`"\u0061"`:                 `"a"`,
		"( :a,b ;c\n #_ 1 \\d)":    `[:a b \d]`,
		"#{[2] 1}":                 "#{1 [2]}",
		"#a.B{:y nil, [:x] false}": "#a.B {:y nil, [:x] false}",
	} {
		v, err := edn.Decode(text)
		require.NoError(t, err, text)
		require.Equal(t, want, v.Text)
	}
}

func FuzzCut(f *testing.F) {
	f.Add([]byte(`#a.B{:a [1 2.5 "x\"" \a #{nil}], #_ 1 [2] #inst "2020-01-01T00:00:00Z"} ; c`))
	f.Add([]byte(`(##Inf #'a #"b" 1N #base64 "YQ==")`))
	f.Fuzz(func(t *testing.T, text []byte) {
		value, rest, err := edn.Cut(text)
		if err != nil {
			return
		}
		require.NotEmpty(t, value)
		require.True(t, bytes.HasSuffix(text[:len(text)-len(rest)], value))
		entries, _ := edn.Entries(value)
		for _, entry := range entries {
			require.NotEmpty(t, entry)
		}
		if v, err := edn.Decode(string(value)); err == nil {
			again, _ := edn.Decode(string(value))
			require.Equal(t, v, again)
		}
	})
}
