package material

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace/query"
	"tabletop/scenes"
)

func TestEveryListedLessonHasAQuestionOneArrangementAndSomethingToDo(t *testing.T) {
	checked := 0
	for _, l := range allLessons(t) {
		sc := l.Run.Scene
		if sc.Sandbox || sc.IsDrill() || sc.Unlisted && sc.Kind != scenes.Recorded {
			continue
		}
		checked++
		assert.NotEmpty(t, sc.Question, sc.ID)
		var diagrams []query.Diagram
		hasTask := false
		for i, stop := range l.Run.Stops {
			diagrams = append(diagrams, stop.Focus().Diagram)
			hasTask = hasTask || stop.Turn != nil || stop.Question != nil
			if sc.Kind != scenes.Recorded && l.Run.Variant.ID == sc.DefaultVariant {
				assert.NotEmpty(t, stop.Watch, "%s, stop %d", l.name(), i+1)
				words := stop.Caption + " " + stop.Note
				assert.NotRegexp(t, `(?i)\b(uuids?|killed)\b`, words, l.name())
				if !slices.Contains(followTickets, sc.ID) {
					assert.NotRegexp(t, `(?i)\b(tickets?|(KUDU|CASSANDRA)-\d+)\b`, words, l.name())
				}
			}
		}
		// With tablet servers, all diagrams share one arrangement, so a lesson may use several.
		if len(sc.Servers) == 0 {
			assert.Len(t, slices.Compact(diagrams), 1, l.name())
		}
		assert.True(t, hasTask || l.Run.Variant.ID != sc.DefaultVariant, l.name())
	}
	assert.Greater(t, checked, 60)
}

func TestAnUnlistedLessonIsOffTheFrontPageAndStillOpens(t *testing.T) {
	front, err := List(nil, scenes.Catalogue(), nil)
	require.NoError(t, err)
	assert.Contains(t, string(front), "scene=lease-clock")
	assert.NotContains(t, string(front), "scene=kudu-3266-recovered")
	assert.True(t, lessonNamed(t, "kudu-3266-recovered").Run.AsDocumented)
}
