package scenes

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAScriptThatWaitsTooLongIsRefusedBeforeItRuns(t *testing.T) {
	prepare := func(script string) error {
		_, _, err := sceneWith(t, script).runner(Options{}, false)
		return err
	}
	assert.ErrorContains(t, prepare("repeat 100 : wait 10m\n"), "shorten the waits up to line")
	assert.NoError(t, prepare("repeat 12 : wait 10m\n"))
	assert.NoError(t, prepare("mark start\nrepeat 100 : wait 10m after start\n"), "these waits all end at the same time")
}
