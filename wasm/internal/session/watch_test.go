package session

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/workerproto"
)

func TestAnIncidentIsWatchedInStops(t *testing.T) {
	s, logs := New(), workerproto.Logs{}
	require.NoError(t, s.Do(protocol.Intent{Type: "open", Logs: read(t, s, "kudu-3266-recorded", func(l *workerproto.Logs) {
		logs = *l
	})}))
	events, last := s.State().Events, len(logs.Incidents)
	require.ErrorContains(t, watch(s, last+1), "no incident")
	require.NoError(t, watch(s, last))
	// The turning points lie between the named stops of the story. They have no numbers, so their events lead to them.
	points := slices.DeleteFunc(s.Lesson().Stops, func(stop protocol.Stop) bool { return stop.Name != "" })
	require.Len(t, points, len(logs.Stops[last-1]))
	for i, stop := range logs.Stops[last-1] {
		require.NoError(t, s.Do(protocol.Intent{Type: "seek", Event: &points[i].Event}))
		state := s.State()
		assert.Equal(t, stop.Caption, state.Caption)
		assert.NotEmpty(t, state.Subjects)
		require.Len(t, state.Lines, len(stop.Lines))
		assert.Equal(t, stop.Lines[0].Text, state.Lines[0].Text)
	}
	assert.Len(t, s.TraceToSave().Events, events, "the trace that is saved is that of the logs")
	at := s.State().AtUs
	require.NoError(t, s.Apply(false, s.StopWatching))
	assert.Equal(t, []any{events, at}, []any{s.State().Steps, s.State().AtUs}, "steps are events again, and the place stays")
}

func TestARehearsalHasTheNodesOfItsRecordingInTheSamePlaces(t *testing.T) {
	const scene = "-- scene --\nid incident\ntitle t\nsystem kudu\n-- cluster --\nmasters m1 m2 m3\nclients c\n-- variants --\n" +
		"default clean linearizable As it was.\nother clean linearizable Another.\n-- script --\nwait 9s\n"
	s, ids := New(), map[string]string{}
	require.NoError(t, s.Do(protocol.Intent{Type: "open", Logs: read(t, s, "kudu-3266-recorded")}))
	for _, n := range s.Trace().Nodes() {
		ids[n.Name] = n.ID
	}
	require.NoError(t,
		s.Do(protocol.Intent{Type: "rehearse", Files: []protocol.File{{Name: "a.scene", Text: scene}}, Variant: "other",
			IDs: ids, AtUs: new(trace.Time(5e6)), On: true}))
	assert.Equal(t, "other", s.State().Variant)
	assert.Equal(t, layoutOf(&s.Display.Pane).Places, layoutOf(s.Display.Beside()).Places)
	var names []string
	for _, n := range s.Display.Beside().Run().Trace.Nodes() {
		names = append(names, n.Name)
	}
	assert.Equal(t, []string{"m1", "m2", "m3", "not logged"}, names)
}
