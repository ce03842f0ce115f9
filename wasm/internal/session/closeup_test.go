package session

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/wasm/internal/protocol"
)

func drawnWords(s *Session) (words []string) {
	for _, op := range frameOf(s).Ops {
		words = append(words, op.String)
	}
	return words
}

func TestASandboxKeepsACloseUpOpenUntilItIsClickedAgain(t *testing.T) {
	s, click := learning(t, "kudu-live"), protocol.Intent{Type: "select", Node: "M2", On: true}
	do(t, s, click, protocol.Intent{Type: "select", Node: "ts-1"}, protocol.Intent{Type: "command", Text: "crash ts-1"})
	assert.Contains(t, drawnWords(s), "lost in a crash")
	do(t, s, click)
	assert.NotContains(t, drawnWords(s), "lost in a crash")
}

func TestAPreviewIsLabelledAndGoneWithTheFirstStep(t *testing.T) {
	s := learning(t, "failover")
	assert.Subset(t, drawnWords(s), []string{"paused", "Preview. Step starts at the beginning."})
	do(t, s, protocol.Intent{Type: "step", Unit: "stop", Animate: true})
	assert.NotContains(t, drawnWords(s), "paused")
}

func TestAScreenReaderIsToldOfTheInstantThatIsDrawn(t *testing.T) {
	s := learning(t, "recover-dead-master")
	const beforeCrash = 3
	seekPosition(t, s, beforeCrash)
	assert.NotContains(t, s.State().Twin, "crashed")
	seekPosition(t, s, beforeCrash+1)
	assert.Contains(t, s.State().Twin, "crashed")
}
