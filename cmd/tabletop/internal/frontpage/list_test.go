package frontpage

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/scenes"
)

func TestAnUnlistedLessonIsOffTheFrontPageAndStillOpens(t *testing.T) {
	front, err := NewList(nil, scenes.Catalogue(), nil).HTML(func(string) string { return "" })
	require.NoError(t, err)
	assert.Contains(t, front, "scene=lease-clock")
	assert.NotContains(t, front, "scene=kudu-3266-recovered")
	sc, err := scenes.Find("kudu-3266-recovered")
	require.NoError(t, err)
	run, err := sc.Run(scenes.Options{})
	require.NoError(t, err)
	assert.True(t, run.AsDocumented)
}

func TestTheExampleGoesAsItsCaptionsSay(t *testing.T) {
	sc, err := exampleScene()
	require.NoError(t, err)
	run, err := sc.Run(scenes.Options{})
	require.NoError(t, err)
	assert.True(t, run.AsDocumented, run.Deviations())
	for _, stop := range run.Stops {
		assert.True(t, stop.Occurred, stop.Caption)
	}
}
