package navigator

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestASandboxKeepsACloseUpOpenUntilItIsClickedAgain(t *testing.T) {
	s, click := inLearn(t, "kudu-live"), script{Type: "select", Node: "M2", On: true}
	mustDo(t, s, click, script{Type: "select", Node: "ts-1"}, script{Type: "command", Text: "crash ts-1"})
	assert.Contains(t, drawnTexts(s), "lost in a crash")
	mustDo(t, s, click)
	assert.NotContains(t, drawnTexts(s), "lost in a crash")
}

func TestAPreviewIsLabelledAndGoneWithTheFirstStep(t *testing.T) {
	s := inLearn(t, "failover")
	assert.Subset(t, drawnTexts(s), []string{"paused", "Preview. Step starts at the beginning."})
	mustDo(t, s, script{Type: "step", Unit: "stop", Animate: true})
	assert.NotContains(t, drawnTexts(s), "paused")
}

func TestAScreenReaderIsToldOfTheInstantThatIsDrawn(t *testing.T) {
	s := inLearn(t, "recover-dead-master")
	const beforeCrash = 3
	seekPosition(t, s, beforeCrash)
	assert.NotContains(t, s.State().Twin, "crashed")
	seekPosition(t, s, beforeCrash+1)
	assert.Contains(t, s.State().Twin, "crashed")
}

func drawnTexts(s *Navigator) (texts []string) {
	for _, op := range frameOf(s).Ops {
		texts = append(texts, op.String)
	}
	return texts
}
