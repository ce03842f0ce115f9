package text_test

import (
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"

	"tabletop/replay/text"
)

func TestWithoutMiddle(t *testing.T) {
	const chain = "cannot start the server: cannot open the store: cannot read the log: no space left on device"
	assert.Equal(t, chain, string(text.WithoutMiddle([]byte(chain), len(chain))))
	assert.Equal(t, "cannot start the … the log: no space left on device", string(text.WithoutMiddle([]byte(chain), 60)))
}

func FuzzWithoutMiddle(f *testing.F) {
	f.Add("größer: äöü äöü äöü äöü äöü", uint8(7))
	f.Fuzz(func(t *testing.T, message string, room uint8) {
		most := len(" … ") + int(room)
		got := text.WithoutMiddle([]byte(message), most)
		assert.LessOrEqual(t, len(got), most)
		assert.True(t, utf8.Valid(got) || !utf8.ValidString(message))
	})
}
