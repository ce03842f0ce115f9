package course

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestThePictureKeepsTheOperationsOfAWorkloadApart(t *testing.T) {
	wordsAfter := func(script string) []string {
		const setUp = "lead ts-1 of orders #1\nlead ts-2 of orders #2\nlead ts-3 of orders #3\nwait 1s\nworkload orders\nwait 1.1s\n"
		return pictureOf(afterScript(t, setUp+script), desktop).words()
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
