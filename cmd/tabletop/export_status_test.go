package main

import (
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAnExportThatIsHeldBackWritesNothingIfItFails(t *testing.T) {
	var out strings.Builder
	status := &statusLine{out: io.Discard, terminal: true}
	err := status.writing(simulatingRuns, &out, func(w io.Writer) error {
		say(w, "half")
		status.counting("slide")(3, 24)
		require.Equal(t, "export: slide 3 of 24", status.text)
		return io.ErrUnexpectedEOF
	})
	require.ErrorIs(t, err, io.ErrUnexpectedEOF)
	require.Empty(t, out.String())
	require.Empty(t, status.text)
}
