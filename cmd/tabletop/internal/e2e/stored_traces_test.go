//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/cmd/tabletop/internal/logfs"
	"tabletop/engine/trace"
	"tabletop/internal/teaching/archive"
	"tabletop/replay"
	"tabletop/replay/calls"
	"tabletop/replay/formats"
	"tabletop/replay/report"
	"tabletop/scenes"
)

// reports.json has the trace's observations.
func TestAStoredTraceOpensWholeWithoutItsRepair(t *testing.T) {
	t.Parallel()
	const file = "testdata/traces/21adf1fe/observations.trace"
	require.Contains(t, readText(t, file), "Bring back m3")
	for _, args := range []string{"replay " + file + " --brief", "replay " + file + " --full", "replay " + file + " --json",
		"export " + file + " --to ticket --out -", "export " + file + " --to handout --out -"} {
		status, stdout, stderr := call(t, strings.Fields(args)...)
		require.Equal(t, exitOK, status, stderr)
		words := strings.Join(strings.Fields(stdout), " ")
		assert.Contains(t, words, "m3 crashed or was killed", args)
		assert.Contains(t, words, "its advice has been withdrawn", args)
		assert.NotContains(t, words, "Bring back", args)
		assert.NotContains(t, words, "#replace-a-failed-machine", args)
	}

	_, stdout, _ := call(t, "replay", file, "--json")
	var r report.Report
	require.NoError(t, json.Unmarshal([]byte(stdout), &r))
	require.Len(t, r.Incidents, 1)
	assert.Equal(t, report.CauseCrash, r.Incidents[0].Cause.Kind)
	assert.NotEmpty(t, r.Incidents[0].Observations)
}

func TestAStoredFileOfCallsKeepsItsTest(t *testing.T) {
	t.Parallel()
	read, err := calls.Read([]byte(readText(t, "testdata/calls/4c574812/calls.ndjson")), nil)
	require.NoError(t, err)
	want := &calls.Test{
		Version:  1,
		Name:     "TestDisagrees",
		Result:   calls.TestFailed,
		Message:  "one(102) failed to reach agreement",
		Warnings: []string{"term changed"},
		EndedUS:  7502,
	}
	assert.Equal(t, want, read.Test)
}

// importReleased reads a file of beda305 as replay does.
func importReleased(t *testing.T, name string) *replay.Import {
	t.Helper()
	files, _, err := logfs.Collect([]string{"testdata/traces/beda305/" + name}, nil)
	require.NoError(t, err)
	defer logfs.Close(files)
	imported, err := replay.Read(files, formats.All())
	require.NoError(t, err)
	return imported
}

// reports.json covers this trace's incidents, findings and operations. This test covers the rest of its report, which a
// rehearsal needs.
func TestAStoredTraceKeepsWhatARehearsalNeeds(t *testing.T) {
	t.Parallel()
	imported := importReleased(t, "report.ndjson")
	got := imported.Configuration(0, imported.Trace.End())
	assert.Equal(t, replay.Version{Major: 3, Minor: 5}, got.Version)
	assert.Equal(t, trace.Time(100_000), got.Heartbeat)
	assert.Equal(t, trace.Time(1_000_000), got.ElectionTimeout)
	assert.Equal(t, []string{"25d6c83b370ba460", "84f6e37d896118ce"}, imported.Unlogged())
}

// writtenStop declares the released fields again, so that the test notices a change to those of trace.Stop.
type writtenStop struct {
	Event   trace.EventID `json:"event"`
	Caption string        `json:"caption"`
	Note    string        `json:"note"`
	Log     bool          `json:"log"`
	Index   uint64        `json:"index"`
	Scene   string        `json:"scene"`
}

// releasedStops returns the text of stops.ndjson, and the stops in its first line.
func releasedStops(t *testing.T) (string, []writtenStop) {
	t.Helper()
	text, err := os.ReadFile("testdata/traces/beda305/stops.ndjson")
	require.NoError(t, err)
	var header struct{ Lesson struct{ Stops []writtenStop } }
	require.NoError(t, json.NewDecoder(strings.NewReader(string(text))).Decode(&header))
	require.Len(t, header.Lesson.Stops, 3)
	return string(text), header.Lesson.Stops
}

func TestAStoredTraceKeepsItsStops(t *testing.T) {
	t.Parallel()
	_, want := releasedStops(t)
	read := importReleased(t, "stops.ndjson").Trace
	require.NotNil(t, read.Header.Lesson)
	assert.Equal(t, "Vote for an older log", read.Header.Lesson.Title)
	var got []writtenStop
	for _, s := range read.Header.Lesson.Stops {
		got = append(got, writtenStop{s.Event, s.Caption, s.Note, s.Log, s.Index, s.Scene})
	}
	assert.Equal(t, want, got)
	assert.Len(t, scenes.CarriedStops(read), len(want))
}

func TestAStoredTracePlaysItsStops(t *testing.T) {
	text, stops := releasedStops(t)
	p := sharedPage(t, "#scene=why-replicate")
	require.Empty(t, p.do(fmt.Sprintf(`{type: "open", files: [{name: "stops.ndjson", text: %q}]}`, text)))
	assert.Equal(t, len(stops), p.state().Steps)
	for i, stop := range stops {
		if i > 0 { // The trace opens at its first stop.
			p.press("#step")
		}
		p.sees("#caption", stop.Caption)
		p.sees("#note", stop.Note)
	}
	p.press("#taught")
	taught := archive.WithSuccessors([]string{stops[len(stops)-1].Scene}) // The link leads to the lesson's successor.
	p.until(fmt.Sprintf(`tabletop.state().scene === %q`, taught[len(taught)-1]))
	p.quiet()
}
