package logfile

import (
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/replay/source"
	"tabletop/replay/text"
)

// A sparse file begins like any other.
func TestRoomForLinesIsNotMadeByTheSizeAlone(t *testing.T) {
	l := &Log{Entry: &source.Entry{Size: 1 << 50}, Sink: &text.Sink{Keys: make([]uint64, 5000)}}
	l.Sink.Keys = expect(l.Sink.Keys, source.Piece{Region: text.Region{Own: source.RegionSize, First: true}}, l.Entry.Size, 1<<22)
	require.Len(t, l.Sink.Keys, 5000)
	require.Less(t, 8*cap(l.Sink.Keys), 50<<20)
}
