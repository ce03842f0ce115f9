package main

import (
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAMeterCountsOnOneLineAndErasesIt(t *testing.T) {
	var terminal strings.Builder
	m := &meter{w: &terminal}
	m.counting("slide")(3, 24)
	m.done()
	require.Equal(t, "\rslide 3 of 24 \r\x1b[K", terminal.String())
}

func TestTimedWorkThatFailsWritesNothing(t *testing.T) {
	var out strings.Builder
	err := writeTiming(&out, io.Discard, simulatingRuns, func(w io.Writer) error {
		say(w, "half")
		return io.ErrUnexpectedEOF
	})
	require.ErrorIs(t, err, io.ErrUnexpectedEOF)
	require.Empty(t, out.String())
}
