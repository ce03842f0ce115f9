package session

import (
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/scenes"
)

func TestACommandAtTheStartIsSeenAtOnce(t *testing.T) {
	for _, at := range []trace.EventID{-1, 0, 1, 2, 3} {
		s := New()
		sc, err := s.Library.Find("kudu-3266")
		require.NoError(t, err)
		require.NoError(t, s.openScene(sc, scenes.Options{}))
		if at >= 0 {
			s.player.SeekEvent(at)
		}
		require.NoError(t, s.command("crash A", false))
		require.Equal(t, "crashed", s.State().Nodes[0].Process, "after event %d", at)
	}
}
