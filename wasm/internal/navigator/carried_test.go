package navigator

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/wasm/internal/protocol"
)

func TestATraceWithStopsOfItsOwnPlaysAsALesson(t *testing.T) {
	const text = `{"format":"tabletop-trace","version":1,"nodes":[{"id":"A","kind":"member"},{"id":"B","kind":"member"}],` +
		`"lesson":{"version":1,"title":"A ping","stops":[` +
		`{"event":1,"caption":"A asks."},{"event":3,"caption":"B is gone.","scene":"raft-leader-election"}]}}
{"at":0,"kind":"start","node":"A"}
{"at":5,"kind":"request","node":"A","peer":"B","text":"ping"}
{"at":9,"kind":"receive","node":"B","peer":"A","text":"ping","cause":1}
{"at":20,"kind":"crash","node":"B"}`
	s := emptyInDetails()
	require.NoError(t, s.try(script{Type: "open", Files: []protocol.File{{Name: "t.ndjson", Text: text}}}))
	st, lesson := s.State(), s.Lesson()
	assert.Equal(t, []any{1, 2, "A asks.", []string{"A"}}, []any{st.Step, st.Steps, st.Caption, st.Focus})
	assert.Equal(t, []any{true, "t.ndjson · A ping", "raft-leader-election"}, []any{lesson.Carried, lesson.Title, lesson.Stops[1].Scene})
	require.NoError(t, s.try(script{Type: "step"}))
	assert.Equal(t, "B is gone.", s.State().Caption)
	require.NoError(t, s.try(script{Type: "seek", Step: number(1)}))
	assert.Equal(t, 2, s.State().Event)
}
