package navigator

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/workerproto"
	"tabletop/wasm/internal/output"
	"tabletop/wasm/internal/protocol"
)

func TestAnIncidentIsWatchedInStops(t *testing.T) {
	s, logs := emptyInDetails(), workerproto.Logs{}
	require.NoError(t, s.try(script{Type: "open", Logs: read(t, s, "kudu-3266-recorded", func(l *workerproto.Logs) {
		logs = *l
	})}))
	events, last := s.State().Events, len(logs.Incidents)
	require.ErrorContains(t, watch(s, last+1), "no incident")
	require.NoError(t, watch(s, last))
	stops := logs.Stories[last-1].Stops
	require.Len(t, s.Lesson().Stops, len(stops))
	for i, stop := range stops {
		require.NoError(t, s.try(script{Type: "seek", Event: &s.Lesson().Stops[i].Event}))
		state := s.State()
		assert.Equal(t, []any{i + 1, stop.Caption}, []any{state.Step, state.Caption})
		assert.Len(t, state.Lines, len(stop.Lines))
	}
	assert.Len(t, output.TraceToSave(s.Session()).Events, events, "the trace that is saved is that of the logs")
	at := s.State().AtUs
	require.NoError(t, s.try(script{Type: "watch"}))
	assert.Equal(t, []any{events, at}, []any{s.State().Steps, s.State().AtUs}, "steps are events again, and the place stays")
}

func TestARehearsalHasTheNodesOfItsRecordingInTheSamePlaces(t *testing.T) {
	const scene = "-- scene --\nid incident\ntitle t\nsystem kudu\n-- cluster --\nmasters m1 m2 m3\nclients c\n-- variants --\n" +
		"default clean linearizable As it was.\nother clean linearizable Another.\n-- script --\nwait 9s\n"
	s, ids := emptyInDetails(), map[string]string{}
	require.NoError(t, s.try(script{Type: "open", Logs: read(t, s, "kudu-3266-recorded")}))
	for _, n := range s.Session().Trace().Nodes() {
		ids[n.Name] = n.ID
	}
	require.NoError(t,
		s.try(script{Type: "rehearse", Files: []protocol.File{{Name: "a.scene", Text: scene}}, Variant: "other",
			IDs: ids, AtUs: new(trace.Time(5e6)), On: true}))
	assert.Equal(t, "other", s.State().Variant)
	assert.Equal(t, layoutOf(&s.Session().Display.Pane).Places, layoutOf(s.Session().Display.Beside()).Places)
	var names []string
	for _, n := range s.Session().Display.Beside().Run().Trace.Nodes() {
		names = append(names, n.Name)
	}
	assert.Equal(t, []string{"m1", "m2", "m3", "not logged"}, names)
}
