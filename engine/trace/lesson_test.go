package trace_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
)

func withLesson(lesson string) (*trace.Trace, error) {
	return trace.Read(strings.NewReader(`{"format":"tabletop-trace","version":1,` +
		`"nodes":[{"id":"A","kind":"member"}],"lesson":` + lesson + `}
{"at":0,"kind":"start","node":"A"}
{"at":5,"kind":"crash","node":"A"}`))
}

func TestStopsAreKeptOutsideTheHash(t *testing.T) {
	plain, err := withLesson(`null`)
	require.NoError(t, err)
	read, err := withLesson(`{"version":1,"title":"T",` +
		`"stops":[{"event":1,"caption":"A crashes.","note":"N","log":true,"index":2,"scene":"S"}]}`)
	require.NoError(t, err)
	var written strings.Builder
	require.NoError(t, trace.Write(&written, read))
	again, err := trace.Read(strings.NewReader(written.String()))
	require.NoError(t, err)
	assert.Equal(t, &trace.Lesson{Title: "T", Stops: []trace.Stop{{Event: 1,
		Caption: "A crashes.", Note: "N", Log: true, Index: 2, Scene: "S"}}}, again.Header.Lesson)
	assert.Equal(t, trace.Hash(plain), trace.Hash(again))

	part, _ := read.Between(0, 1)
	assert.Nil(t, part.Header.Lesson, "a part has other events")
	later, err := withLesson(`{"version":2,"stops":"of another form"}`)
	require.NoError(t, err)
	assert.Nil(t, later.Header.Lesson)
}

func TestStopsMustFitTheirTrace(t *testing.T) {
	for lesson, want := range map[string]string{
		`{"version":1,"stops":[{"event":2,"caption":"x"}]}`: "stop 1: expected an event from 0 to 1, found 2",
		`{"version":1,"stops":[{"event":0,"caption":"x"},{"event":0,"caption":"y"}]}`: "stop 2: " +
			"expected an event from 1 to 1, found 0",
		`{"version":1,"stops":[{"event":0}]}`: "stop 1: expected a caption",
		`{"version":1,"stops":[]}`:            "expected at least one stop",
		`{"stops":[]}`:                        "expected version 1",
	} {
		_, err := withLesson(lesson)
		assert.ErrorContains(t, err, "line 1: lesson: "+want)
	}
}
