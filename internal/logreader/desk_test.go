package logreader

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/workerproto"
	"tabletop/replay/source"
	"tabletop/scenes/recorded"
)

func ask(t *testing.T, d *Desk, text string, files []source.File, answer any) {
	t.Helper()
	got, _ := d.Answer(text, files, func(int64, int64) {})
	require.NoError(t, json.Unmarshal([]byte(got), answer), got)
}

func recordings(t *testing.T) []source.File {
	t.Helper()
	archive, err := recorded.Archive()
	require.NoError(t, err)
	return []source.File{{Name: "recordings.zip", Size: int64(len(archive)), ReaderAt: bytes.NewReader(archive)}}
}

func TestARecordedSceneAndItsLines(t *testing.T) {
	d := &Desk{}
	var a workerproto.Imported
	text, ndjson := d.Answer(`{"type":"recorded","scene":"kudu-3266-log"}`, recordings(t), func(int64, int64) {})
	require.NoError(t, json.Unmarshal([]byte(text), &a), text)
	read, err := trace.Read(bytes.NewReader(ndjson))
	require.NoError(t, err)
	require.Equal(t, a.Report.TraceHash, trace.Hash(read))
	require.False(t, read.Header.Origin.YearKnown)

	var lines []workerproto.Line
	ask(t, d, `{"type":"lines","at_us":0,"before":2,"after":3,"cluster":1}`, nil, &lines)
	require.NotEmpty(t, lines)
	require.LessOrEqual(t, len(lines), 5)
	require.Contains(t, lines[len(lines)-1].Text, "00e14f42918b444bb2a05e9b4f2ac855")
}

func TestWhatTheWorkerRefuses(t *testing.T) {
	d := &Desk{}
	for text, want := range map[string]string{
		`{"type":"dance"}`: "unknown request", `{`: "unexpected end", `{"type":"recorded","scene":"kudu-1"}`: "no logs of this scene",
		`{"type":"open"}`: "no node found in any file",
	} {
		var a struct{ Error string }
		ask(t, d, text, nil, &a)
		require.Contains(t, a.Error, want)
	}
	file := source.File{Name: "<b>.txt", Size: 5, ReaderAt: strings.NewReader("hello")}
	var a struct{ Error string }
	ask(t, d, `{"type":"open"}`, []source.File{file}, &a)
	require.Contains(t, a.Error, "<b>.txt: unknown format")
	require.NotContains(t, a.Error, "no node found")
	ask(t, d, `{"type":"recorded","scene":"kudu-1"}`, recordings(t), &a)
	require.Contains(t, a.Error, "no logs of this scene")
	ask(t, d, `{"type":"recorded","scene":"kudu-3266-log"}`, []source.File{file}, &a)
	require.Contains(t, a.Error, "not a valid zip file")
}

func TestALessonThatIsReadInAdvanceEqualsOneThatIsReadOnDemand(t *testing.T) {
	archive, err := recorded.Archive()
	require.NoError(t, err)
	text, err := ReadLessons(archive)
	require.NoError(t, err)
	var all map[string]lesson
	require.NoError(t, json.Unmarshal(text, &all))
	answer, ndjson := new(Desk).Answer(`{"type":"recorded","scene":"kudu-3266-log"}`, recordings(t), nil)
	require.JSONEq(t, answer, string(all["kudu-3266-log"].Answer))
	require.Equal(t, string(ndjson), all["kudu-3266-log"].Trace)

	_, err = ReadLessons([]byte("no archive"))
	require.ErrorContains(t, err, "not a valid zip file")
}
