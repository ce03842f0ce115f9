package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/export/runstory"
	"tabletop/render/slide"
	"tabletop/scenes"
)

func TestACaptionAppearsOnlyWhenItsStepHasEnded(t *testing.T) {
	sc, err := scenes.Find("etcd-add-member")
	require.NoError(t, err)
	run, err := sc.Run(scenes.Options{Details: true})
	require.NoError(t, err)
	story := runstory.Of(run, nil)
	camera := slide.NewCamera(&story)
	words := func() (text string) {
		for _, op := range camera.Frame().Ops {
			text += op.String
		}
		return text
	}
	camera.Player.SeekStop(1)
	camera.Step()
	now := int64(0)
	for ; now < 200_000; now += 50_000 {
		camera.Player.Tick(now)
	}
	assert.Contains(t, words(), "and the client writes")
	assert.NotContains(t, words(), "still a majority")
	for camera.Player.Tick(now) {
		now += 50_000
	}
	assert.Contains(t, words(), "still a majority")
}
