package navigator

import (
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/wasm/internal/protocol"
)

func TestACommandAtTheStartIsSeenAtOnce(t *testing.T) {
	for _, at := range []trace.EventID{-1, 0, 1, 2, 3} {
		s := opened(t)
		mustDo(t, s, script{Type: "seek", Event: new(protocol.EventNumber(at))}, script{Type: "command", Text: "crash A"})
		require.Equal(t, "crashed", s.State().Nodes[0].Process, "after event %d", at)
	}
}
