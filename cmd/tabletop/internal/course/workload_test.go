package course

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const oneLeaderOnEachServer = `lead ts-1 of orders #1
lead ts-2 of orders #2
lead ts-3 of orders #3
wait 1s
workload orders
wait 1.1s
`

func TestThePictureKeepsTheOperationsOfAWorkloadApart(t *testing.T) {
	wordsAfter := func(script string) []string {
		return pictureOf(afterScript(t, oneLeaderOnEachServer+script), desktop).words()
	}
	healthy := wordsAfter("stop answered write orders OK")
	assert.Subset(t, healthy, []string{"→ ts-1", "→ ts-2", "✓ 1 row written"})

	timedOut := wordsAfter("pause ts-1\nstop answered write orders TimedOut")
	assert.Subset(t, timedOut, []string{"?", "→ ts-2"})
	assert.NotContains(t, timedOut, "→ ts-1", "the client has marked it as failed")

	// The writes succeed, but that must not be written on the arrow of a refused open.
	refused := wordsAfter("crash M1 M2 M3\nwait 3s\nmark m\nstop received client connection refused since m")
	assert.NotContains(t, refused, "✓ 1 row written")
}

func TestAWriteThatTimedOutIsDrawnAtThePausedServer(t *testing.T) {
	const halfARow = 30
	for _, server := range []string{"ts-1", "ts-2", "ts-3"} {
		script := oneLeaderOnEachServer + "pause " + server + "\nstop answered write orders TimedOut"
		heights := map[string]float32{}
		for _, op := range pictureOf(afterScript(t, script), desktop).texts() {
			heights[op.String] = op.At.Y
		}
		require.Contains(t, heights, "1 row", server)
		assert.InDelta(t, heights["paused"], heights["1 row"], halfARow, server)
	}
}
