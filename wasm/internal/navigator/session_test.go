package navigator

import (
	"encoding/json"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// opened returns a session with the first scene open.
func opened(t *testing.T) *Navigator {
	t.Helper()
	s := emptyInDetails()
	require.NoError(t, s.try(script{Type: "open"}))
	return s
}

func number[T any](v T) *T { return &v }

func TestWalkThereAndBack(t *testing.T) {
	s := opened(t)
	at := s.State()
	require.Zero(t, at.Step)
	var events []int
	for n := 1; n <= at.Steps; n++ {
		require.NoError(t, s.try(script{Type: "step"}))
		at = s.State()
		require.Equal(t, n, at.Step)
		assert.False(t, at.Moving, "without animate a step is complete at once")
		assert.NotEmpty(t, at.Caption)
		assert.NotEmpty(t, at.Twin)
		events = append(events, at.Event)
	}
	for n := at.Steps - 1; n > 0; n-- {
		require.NoError(t, s.try(script{Type: "back"}))
		assert.Equal(t, events[n-1], s.State().Event)
	}
	require.NoError(t, s.try(script{Type: "reset"}))
	assert.Zero(t, s.State().Event)
}

// Between two stops, the caption describes the current event and not the last stop.
func TestAShorterStepTellsItsEvent(t *testing.T) {
	s := opened(t)
	require.NoError(t, s.try(script{Type: "seek", Step: number(9)}))
	stop := s.State()
	require.False(t, stop.Between)
	require.NoError(t, s.try(script{Type: "unit", Unit: "event"}))
	require.NoError(t, s.try(script{Type: "step"}))
	at := s.State()
	assert.True(t, at.Between)
	assert.Equal(t, 9, at.Step)
	assert.Equal(t, view.Sentence(s.Session().Data().Trace, protocol.EventID(stop.Event+1)), at.Caption)
	require.NoError(t, s.try(script{Type: "back"}))
	assert.Equal(t, stop.Caption, s.State().Caption)
	require.NoError(t, s.try(script{Type: "step", Unit: "role change"}))
	assert.True(t, s.State().Between || s.State().Step == 10)
	require.NoError(t, s.try(script{Type: "step", Unit: "stop"}))
	assert.False(t, s.State().Between)
	require.NoError(t, s.try(script{Type: "seek", AtUs: number(s.Session().Data().Trace.End())}))
	assert.Equal(t, s.Session().Data().Run.Stops[len(s.Session().Data().Run.Stops)-1].Caption, s.State().Caption,
		"the end of the run is the end of the lesson")
}

// A stop names the node that it is about, whose memory the page shows beside the stage.
func TestAStopIsAboutANode(t *testing.T) {
	s := emptyInDetails()
	require.NoError(t, s.try(script{Type: "open", Scene: "kudu-1353-stuck-alter"}))
	assert.Empty(t, s.State().About)
	require.NoError(t, s.try(script{Type: "seek", Step: number(4)}))
	assert.Equal(t, "M1", s.State().About)
	require.NoError(t, s.try(script{Type: "open", Scene: "failover"}))
	require.NoError(t, s.try(script{Type: "seek", Step: number(4)}))
	assert.Equal(t, "M2", s.State().About, "the new leader, and not the paused M1")
	mustDo(t, s, script{Type: "open", Scene: "kudu-server-dies"}, script{Type: "seek", Step: number(3)})
	require.Zero(t, s.Session().Data().Run.Stops[2].Node, "rows are counted, whoever leads")
	assert.Equal(t, "M1", s.State().About, "the node of the stop before stays")
}

func TestWhatHasNotStartedHasNotCrashed(t *testing.T) {
	s := emptyInDetails()
	mustDo(t, s, script{Type: "open", Scene: "one-to-three"})
	crashes := 0
	for _, m := range s.Lesson().Marks {
		if m.Kind == "crash" {
			require.Positive(t, m.AtUs, m.Title)
			crashes++
		}
	}
	require.Positive(t, crashes)
}

func TestAnimatedStepTakesTime(t *testing.T) {
	s := opened(t)
	require.NoError(t, s.try(script{Type: "step", Animate: true}))
	assert.True(t, s.Tick(1_000_000))
	assert.Zero(t, s.State().Step)
	for now := int(1_100_000); s.Session().Player.Moving(); now += 100_000 {
		s.Tick(int64(now))
	}
	assert.Equal(t, 1, s.State().Step)
	assert.False(t, s.Tick(9_000_000), "nothing moves, so no frame is drawn")
}

// A refused command does not stop the run from playing.
func TestARefusedCommand(t *testing.T) {
	s := opened(t)
	require.NoError(t, s.try(script{Type: "play"}))
	require.Error(t, s.try(script{Type: "command", Text: "crash nobody"}))
	assert.True(t, s.State().Playing)
}

// Undo takes back the latest change of variant or setting first, and stays at the same stop.
func TestUndoOfASwitch(t *testing.T) {
	s := opened(t)
	require.NoError(t, s.try(script{Type: "seek", Step: number(3)}))
	require.NoError(t, s.try(script{Type: "command", Text: "crash C"}))
	crashed := s.State()
	require.NoError(t, s.try(script{Type: "variant", Variant: "read-index"}))
	require.NoError(t, s.try(script{Type: "set", Key: "machine", Value: "idle"}))
	for _, want := range []string{"read-index slow-build", "default slow-build"} {
		require.NoError(t, s.try(script{Type: "undo"}))
		now := s.State()
		assert.Equal(t, want, now.Variant+" "+now.Settings["machine"])
		assert.Equal(t, 3, now.Step)
	}
	assert.Equal(t, []any{crashed.TraceHash, crashed.Branch}, []any{s.State().TraceHash, s.State().Branch},
		"what was done by hand is there again")
	require.NoError(t, s.try(script{Type: "undo"}))
	require.Error(t, s.try(script{Type: "undo"}))
}

// A command of the user's changes only what follows it, and the original run is kept.
func TestBranch(t *testing.T) {
	s := opened(t)
	require.NoError(t, s.try(script{Type: "seek", Step: number(1)}))
	before := s.State()
	require.NoError(t, s.try(script{Type: "command", Text: "pause C"}))
	after := s.State()
	assert.Len(t, after.Branches, 2)
	assert.NotEqual(t, before.TraceHash, after.TraceHash)
	original, branch := s.Session().Tree.Branches[0].Source.Open().Data().Trace, s.Session().Tree.Branches[1].Source.Open().Data().Trace
	assert.Equal(t, original.PrefixHash(protocol.EventID(before.Event)), branch.PrefixHash(protocol.EventID(before.Event)))
	require.NoError(t, s.try(script{Type: "undo"}))
	undone := s.State()
	assert.Equal(t, before.TraceHash, undone.TraceHash)
	assert.Equal(t, before.Event, undone.Event)
	assert.Equal(t, before.AtUs, undone.AtUs)
	require.Error(t, s.try(script{Type: "undo"}))
	require.NoError(t, s.try(script{Type: "branch", ID: "1"}))
	assert.Equal(t, after.TraceHash, s.State().TraceHash)
}

// An intent that fails leaves the state as it was, except for the error.
func TestErrorsChangeNothing(t *testing.T) {
	s := opened(t)
	require.NoError(t, s.try(script{Type: "seek", Step: number(2)}))
	before := s.State()
	for _, x := range []script{
		{Type: "nonsense"}, {Type: ""},
		{Type: "open", Scene: "no-such-scene"},
		{Type: "open", Variant: "none"},
		{Type: "open", Seed: "many"},
		{Type: "open", Files: []protocol.File{{Name: "mine.scene", Text: "nonsense"}}},
		{Type: "variant", Variant: "none"},
		{Type: "set", Key: "none", Value: "1"},
		{Type: "set", Key: "machine", Value: "none"},
		{Type: "seek"},
		{Type: "seek", Step: number(99)},
		{Type: "seek", Step: number(-1)},
		{Type: "seek", Event: number(-1)},
		{Type: "seek", Event: number(1 << 30)},
		{Type: "seek", AtUs: number(trace.Time(-1))},
		{Type: "seek", AtUs: number(s.Session().Data().Trace.End() + 1)},
		{Type: "seed", Seed: ""},
		{Type: "seed", Seed: "0"},
		{Type: "seed", Seed: "9007199254740993"},
		{Type: "open", Seed: json.Number("9007199254740992")},
		{Type: "open", Seed: json.Number("-1")},
		{Type: "open", Seed: json.Number("1.5")},
		{Type: "open", Acts: []protocol.Act{{After: -1, Text: "pause A"}}},
		{Type: "open", Acts: []protocol.Act{{After: 1 << 30, Text: "pause A"}}},
		{Type: "open", Acts: []protocol.Act{{After: 9, Text: "pause A"}, {After: 8, Text: "pause B"}}},
		{Type: "open", Acts: []protocol.Act{{After: 9, Text: "pause Z"}}},
		{Type: "open", Acts: make([]protocol.Act, 101)},
		{Type: "open", Scene: "mine", File: "mine.scene"},
		{Type: "open", Files: []protocol.File{{Name: "mine.ndjson", Text: "{}"}}},
		{Type: "select", Node: "Z"},
		{Type: "branch", ID: "7"},
		{Type: "unit", Unit: "none"},
		{Type: "command", Text: "pause Z"},
		{Type: "command", Text: "nonsense A"},
		{Type: "command", Text: ""},
	} {
		err := s.try(x)
		require.Error(t, err, "%+v", x)
		after := s.State()
		assert.Equal(t, err.Error(), after.Error)
		after.Error = ""
		assert.Equal(t, before, after, "%+v", x)
	}
	require.NoError(t, s.try(script{Type: "step"}))
	assert.Empty(t, s.State().Error)
}

// The commands in an address lead to exactly the same state.
func TestLinkRestoresBranches(t *testing.T) {
	s := opened(t)
	require.NoError(t, s.try(script{Type: "seek", Step: number(1)}))
	require.NoError(t, s.try(script{Type: "command", Text: "pause C"}))
	require.NoError(t, s.try(script{Type: "step"}))
	require.NoError(t, s.try(script{Type: "command", Text: "crash B"}))
	want := s.State()
	again := emptyInDetails()
	require.NoError(t, again.try(script{Type: "open", Scene: want.Scene, Acts: s.Lesson().Acts}))
	require.NoError(t, again.try(script{Type: "seek", Event: &want.Event}))
	assert.Equal(t, want.TraceHash, again.State().TraceHash)
	assert.Equal(t, want.Event, again.State().Event)
}

// TestStateHasTheContractsFields guards the names that scripts rely on.
func TestStateHasTheContractsFields(t *testing.T) {
	s := opened(t)
	text, err := json.Marshal(s.State())
	require.NoError(t, err)
	var fields map[string]any
	require.NoError(t, json.Unmarshal(text, &fields))
	for _, name := range []string{"source", "scene", "variant", "seed", "settings", "unit", "step", "steps", "event",
		"events", "at_us", "playing", "caption", "branch", "branches", "trace_hash", "error", "cluster", "nodes",
		"operations", "findings", "frame"} {
		assert.Contains(t, fields, name)
	}
	node, ok := fields["nodes"].([]any)[0].(map[string]any)
	require.True(t, ok)
	for _, name := range []string{"id", "name", "kind", "role", "term", "process", "cells"} {
		assert.Contains(t, node, name)
	}
}

func TestOwnSceneFile(t *testing.T) {
	source, err := os.ReadFile("../../../scenes/lessons/kudu-3266.scene")
	require.NoError(t, err)
	s := opened(t)
	want := s.State().TraceHash
	known := len(s.Page.Library.Entries())
	require.NoError(t, s.try(script{Type: "open", Files: []protocol.File{{Name: "mine.scene", Text: string(source)}}}))
	assert.Equal(t, want, s.State().TraceHash)
	assert.Len(t, s.Page.Library.Entries(), known, "a scene with a known id takes its place")
	assert.Equal(t, "mine.scene", s.State().File)
	assert.Contains(t, s.Page.Library.Entries()[known-1].Heading, "mine.scene", "and the list says so")
	assert.Equal(t, "Your scenes", s.Page.Library.Entries()[known-1].Chapter)
	assert.Equal(t, "Copies and a leader", s.Page.Library.Entries()[0].Chapter)
}

// One event may satisfy several stops, and each of them is still a separate step.
func TestStopsOfOneInstant(t *testing.T) {
	s := opened(t)
	run := *s.Session().Data().Run
	last := trace.EventID(len(run.Trace.Events) - 1)
	run.Stops = []scenes.Stop{{Event: 5}, {Event: 5}, {Event: 6}, {Event: last}, {Event: last}}
	assert.Equal(t, []trace.EventID{5, 6, 7, last - 1, last}, run.StopEvents())
}
