package picturetest

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/render/draw"
)

const oneLeaderOnEachServer = `lead ts-1 of orders #1
lead ts-2 of orders #2
lead ts-3 of orders #3
wait 1s
workload orders
wait 1.1s
`

func TestThePictureKeepsTheOperationsOfAWorkloadApart(t *testing.T) {
	wordsAfter := func(script string) string {
		return strings.Join(pictureOf(afterScript(t, oneLeaderOnEachServer+script), desktop).words(), " ")
	}
	healthy := wordsAfter("stop answered write orders OK")
	assert.Contains(t, healthy, "keeps writing 1 row written")

	timedOut := wordsAfter("pause ts-1\nstop answered write orders TimedOut")
	assert.Contains(t, timedOut, "keeps writing waits for ts-1 write timed out at tablet 1")

	// The workload's writes succeed, but their result must not appear on the arrow of the refused request to open the
	// table.
	refused := wordsAfter("crash M1 M2 M3\nwait 3s\nmark m\nstop received client connection refused since m")
	assert.NotContains(t, refused, "1 row written")
}

func TestAWriteThatTimedOutIsDrawnAtThePausedServer(t *testing.T) {
	for _, server := range []string{"ts-1", "ts-2", "ts-3"} {
		m := afterScript(t, oneLeaderOnEachServer+"pause "+server+"\nstop answered write orders TimedOut")
		assert.Equal(t, server, serverAtArrow(m, draw.Alarm))
	}
}
