package logfile

import (
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/replay/source"
	"tabletop/replay/text"
)

// A huge sparse file begins like any other log, so its size alone must not decide how much memory is reserved.
func TestRoomForLinesIsNotMadeByTheSizeAlone(t *testing.T) {
	l := &Log{Entry: &source.Entry{Size: 1 << 50}, Sink: &text.Sink{Keys: make([]uint64, 5000)}}
	first := source.Piece{Region: text.Region{Own: source.RegionSize, First: true}}
	l.Sink.Keys = reserve(l.Sink.Keys, first, l.Entry.Size, 1<<22)
	require.Len(t, l.Sink.Keys, 5000)
	require.Less(t, 8*cap(l.Sink.Keys), 50<<20)
}
