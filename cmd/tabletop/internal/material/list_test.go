package material

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/scenes"
)

func TestAnUnlistedLessonIsOffTheFrontPageAndStillOpens(t *testing.T) {
	front, err := List(nil, scenes.Catalogue(), nil)
	require.NoError(t, err)
	assert.Contains(t, string(front), "scene=lease-clock")
	assert.NotContains(t, string(front), "scene=kudu-3266-recovered")
	assert.True(t, played(t, "kudu-3266-recovered", scenes.Options{}).Run.AsDocumented)
}
