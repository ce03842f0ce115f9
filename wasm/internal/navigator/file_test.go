package navigator

import (
	"bytes"
	"os"
	"reflect"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// bare is a scene without settings and notes.
const bare = `-- scene --
id      bare
title   Two words
system  kudu
source  nowhere

-- cluster --
masters  A B C
clients  client

-- variants --
default  clean  linearizable  As it is.

-- script --
stop ready leader within 10s
  caption  {leader} is elected.
`

// requireLists fails for a nil list anywhere in a value: in JSON it would be null, on which the page cannot iterate.
func requireLists(t *testing.T, v reflect.Value, path string) {
	t.Helper()
	switch v.Kind() {
	case reflect.Slice:
		require.False(t, v.IsNil(), "%s is null", path)
		if v.Type().Elem().Kind() == reflect.Uint8 {
			return
		}
		for i := range v.Len() {
			requireLists(t, v.Index(i), path+"[]")
		}
	case reflect.Struct:
		for i := range v.NumField() {
			requireLists(t, v.Field(i), path+"."+v.Type().Field(i).Name)
		}
	case reflect.Map:
		require.False(t, v.IsNil(), "%s is null", path)
	}
}

func requireShown(t *testing.T, s *Navigator) {
	t.Helper()
	requireLists(t, reflect.ValueOf(s.Lesson()), "lesson")
	requireLists(t, reflect.ValueOf(s.State()), "state")
	requireLists(t, reflect.ValueOf(s.Page.Library.Entries()), "entries")
}

func TestListsAreNeverNull(t *testing.T) {
	s := emptyInDetails()
	requireLists(t, reflect.ValueOf(s.State()), "state")
	for _, e := range testsize.Sample(t, s.Page.Library.Entries(), 6) {
		x := script{Type: "open", Scene: e.ID}
		if e.Kind == scenes.Recorded {
			require.ErrorContains(t, s.try(x), "not read yet")
			x.Logs = read(t, s, e.ID)
		}
		require.NoError(t, s.try(x))
		requireShown(t, s)
	}
	require.NoError(t, s.try(script{Type: "open", Files: []protocol.File{{Name: "bare.scene", Text: bare}}}))
	requireShown(t, s)
	require.NoError(t, s.try(script{Type: "step"}))
	assert.Equal(t, 1, s.State().Step)
}

func TestAnAuthorIsToldOfAnUnknownCell(t *testing.T) {
	for key, notice := range map[string]string{
		"term": "",
		"trem": `The scene, line 17: no node has a cell "trem" in this run: did you mean term?`,
	} {
		s, file := emptyInDetails(), protocol.File{Name: "bare.scene", Text: bare + "  point cell A " + key + "\n"}
		require.NoError(t, s.try(script{Type: "open", Files: []protocol.File{file}}))
		assert.Equal(t, notice, s.Page.Notice)
	}
}

// traceOf returns the file form of the run shown.
func traceOf(t *testing.T, s *Navigator) protocol.File {
	t.Helper()
	var text bytes.Buffer
	require.NoError(t, trace.Write(&text, s.Session().Data().Trace))
	return protocol.File{Name: "mine.ndjson", Text: text.String()}
}

func TestTraceFile(t *testing.T) {
	s := opened(t)
	want, findings := s.State(), len(s.Session().Data().Findings)
	f := traceOf(t, s)
	require.NoError(t, s.try(script{Type: "open", Files: []protocol.File{f}}))
	requireShown(t, s)
	got := s.State()
	assert.Equal(t, "simulation", got.Source)
	assert.Equal(t, want.TraceHash, got.TraceHash)
	assert.Equal(t, got.Events, got.Steps)
	assert.Equal(t, "event", got.Unit)
	assert.True(t, got.Trace)
	assert.Equal(t, want.SeedText, got.SeedText)
	assert.Equal(t, "mine.ndjson", got.File)
	assert.NotEmpty(t, s.Lesson().Findings)
	assert.LessOrEqual(t, len(s.Session().Data().Findings), findings)
	for n := range got.Events {
		require.NoError(t, s.try(script{Type: "step"}))
		require.Equal(t, n+1, s.State().Step)
		require.NotEmpty(t, s.State().Caption)
	}
	require.NoError(t, s.try(script{Type: "seek", Step: number(7)}))
	assert.Equal(t, 7, s.State().Event)
	for _, x := range []script{{Type: "command", Text: "pause A"}, {Type: "set", Key: "machine", Value: "idle"},
		{Type: "seed", Seed: "2"}, {Type: "variant", Variant: "default"}, {Type: "undo"},
		{Type: "open", Files: []protocol.File{f}, Acts: []protocol.Act{{After: 1, Text: "pause A"}}}} {
		require.Error(t, s.try(x), "%+v", x)
	}
	assert.Equal(t, 7, s.State().Event)
	require.NoError(t, s.try(script{Type: "open", File: "mine.ndjson"}), "it is still there")
	require.NoError(t, s.try(script{Type: "open"}))
	assert.Equal(t, want.TraceHash, s.State().TraceHash)
	assert.False(t, s.State().Trace)
}

func TestForeignTrace(t *testing.T) {
	b := trace.NewBuilder(trace.Header{Producer: "test", Seed: 1<<64 - 1})
	a := b.AddNode(trace.Node{ID: "A", Name: "A", Kind: trace.Master})
	b.Emit(trace.Event{Kind: trace.Start, Node: a, Cause: trace.NoEvent, Prov: trace.Logged})
	var text bytes.Buffer
	require.NoError(t, trace.Write(&text, b.Trace()))
	s := emptyInDetails()
	require.NoError(t, s.try(script{Type: "open", Files: []protocol.File{{Name: "empty.ndjson", Text: text.String()}}}))
	requireShown(t, s)
	assert.Equal(t, "18446744073709551615", s.State().SeedText)
	assert.Equal(t, "log", s.State().Source, "its event was logged")
	for _, name := range []string{"step", "back", "play", "stop", "reset"} {
		require.NoError(t, s.try(script{Type: name}))
	}
	require.GreaterOrEqual(t, len(s.Lesson().Axis), 2, "a scale has two ends")
}

// A scene file that is passed to the server never replaces another scene.
func TestOfferedScenes(t *testing.T) {
	builtIn, err := os.ReadFile("../../../scenes/lessons/kudu-3266.scene")
	require.NoError(t, err)
	s := opened(t)
	known := len(s.Page.Library.Entries())
	for name, text := range map[string]string{"known id": string(builtIn), "broken": "nonsense",
		"no id": "-- scene --\ntitle x\n" + bare[len("-- scene --\nid      bare\ntitle   Two words\n"):]} {
		require.Error(t, s.try(script{Type: "offer", Files: []protocol.File{{Name: "a.scene", Text: text}}}), name)
	}
	require.Len(t, s.Page.Library.Entries(), known)
	require.NoError(t, s.try(script{Type: "offer", Files: []protocol.File{{Name: "a.scene", Text: bare}}}))
	require.Error(t, s.try(script{Type: "offer", Files: []protocol.File{{Name: "b.scene", Text: bare}}}))
	require.NoError(t, s.try(script{Type: "open", Scene: "bare"}))
	assert.Empty(t, s.State().File, "the server has it after a reload, too")
}

// An address can name a file, but cannot hold its content.
func TestReloadLosesFiles(t *testing.T) {
	s := emptyInDetails()
	require.NoError(t, s.try(script{Type: "open", Files: []protocol.File{{Name: "bare.scene", Text: bare}}}))
	require.NoError(t, s.try(script{Type: "open", Scene: "bare", File: "bare.scene"}), "in the same visit it is there")
	again := emptyInDetails()
	err := again.try(script{Type: "open", Scene: "bare", File: "bare.scene"})
	require.EqualError(t, err, "the page keeps no files when it is reloaded: open bare.scene again")
}

// A command may be given at the very start of a run.
func TestActsBeforeTheFirstEvent(t *testing.T) {
	s := opened(t)
	require.NoError(t, s.try(script{Type: "command", Text: "pause C"}))
	acts := s.Lesson().Acts
	require.Zero(t, acts[0].After)
	again := emptyInDetails()
	require.NoError(t, again.try(script{Type: "open", Acts: acts}))
	assert.Equal(t, s.State().TraceHash, again.State().TraceHash)
}

func TestTraceWithoutEvents(t *testing.T) {
	b := trace.NewBuilder(trace.Header{Producer: "test"})
	b.AddNode(trace.Node{ID: "A", Name: "A", Kind: trace.Master})
	var text bytes.Buffer
	require.NoError(t, trace.Write(&text, b.Trace()))
	s := emptyInDetails()
	require.NoError(t, s.try(script{Type: "open", Files: []protocol.File{{Name: "empty.ndjson", Text: text.String()}}}))
	requireShown(t, s)
	for _, name := range []string{"step", "back", "play", "stop", "reset"} {
		require.NoError(t, s.try(script{Type: name}))
	}
	require.GreaterOrEqual(t, len(s.Lesson().Axis), 2, "a scale has two ends")
}
