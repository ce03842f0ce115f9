package text_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/replay/text"
)

func TestALineEndsBeforeItsLastBlanksUnlessItIsCut(t *testing.T) {
	log := []byte("plain\npadded \t\r\n \n\ncut short ")
	var lines []string
	for s := text.NewScanner(text.Region{Bytes: log, Own: len(log), First: true, Last: true}); s.Next(); {
		lines = append(lines, string(s.Line()))
	}
	require.Equal(t, []string{"plain", "padded", "", "", "cut short "}, lines)
}
