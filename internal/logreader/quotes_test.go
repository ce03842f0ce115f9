package logreader

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/workerproto"
	"tabletop/scenes"
)

func TestEachStopOfARecordedLessonHasALine(t *testing.T) {
	stops := 0
	for _, outline := range scenes.Outlines() {
		if outline.Kind != scenes.Recorded {
			continue
		}
		sc, err := scenes.Find(outline.ID)
		require.NoError(t, err)
		d, answer := &Desk{}, workerproto.Imported{}
		ask(t, d, `{"type":"recorded","scene":"`+sc.ID+`"}`, recordings(t), &answer)
		for _, v := range sc.Variants {
			run, err := sc.Play(d.made.Trace, v.ID)
			require.NoError(t, err)
			for i, stop := range run.Stops {
				assert.NotEmpty(t, answer.Logs.Quotes[v.Cluster()][stop.Event], "%s, stop %d: %s", sc.ID, i+1, stop.Caption)
				stops++
			}
		}
	}
	assert.Greater(t, stops, 40)
}
