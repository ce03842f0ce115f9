package playback_test

import (
	"bytes"
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/internal/chronicle"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
	"tabletop/render/view"
	"tabletop/replay"
	"tabletop/replay/formats"
	"tabletop/replay/report"
	"tabletop/replay/source"
)

// recordings returns the folders that contain a truth file, which lists the faults injected during the recording.
func recordings(t *testing.T) (all []string) {
	for _, dir := range []string{"../../testkit/capturetest", "../../../replay"} {
		require.NoError(t, filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
			if err == nil && entry.Name() == truthFile {
				all = append(all, filepath.Dir(path))
			}
			return err
		}))
	}
	require.NotEmpty(t, all)
	return all
}

// action is one entry of a truth file: something that was done to the recorded cluster, such as pausing a node.
type action struct {
	At    time.Time `json:"ts"`
	Kind  string
	Node  string
	Nodes []string
	// These name the ends of a cut.
	Between, Side, Others []string
	Links                 [][]string
	// Cut numbers the network cuts, so that a heal can name the one that it ends.
	Cut int
}

// endedBy gives the action that ends each kind of cause, and how long before or after it the logs may show the end. A
// slow disk seems to end early, at its last slow sync. A link seems to heal late, because TCP backs off before
// retrying.
var endedBy = map[report.CauseKind]struct {
	kind          string
	before, after time.Duration
}{
	report.CausePause:       {"resume", time.Second, time.Second},
	report.CauseCrash:       {"start", time.Second, 4 * time.Second},
	report.CauseShutdown:    {"start", time.Second, 3 * time.Second},
	report.CauseLink:        {"heal", time.Second, 15 * time.Second},
	report.CausePartition:   {"heal", time.Second, 15 * time.Second},
	report.CauseSlowDisk:    {"disk-normal", 3 * time.Second, 4 * time.Second},
	report.CauseMaintenance: {"defrag-done", time.Second, time.Second},
}

func truthOf(t *testing.T, dir string) (all []action) {
	text, err := os.ReadFile(filepath.Join(dir, truthFile))
	require.NoError(t, err)
	for line := range bytes.Lines(text) {
		var d action
		require.NoError(t, json.Unmarshal(line, &d))
		if d.Kind == "restart" { // This is the word of the tool that records Cassandra.
			d.Kind = "start"
		}
		all = append(all, d)
	}
	return all
}

// showsEnd reports whether playback pauses at the end of a fault. The stop must be close both to the real end in the
// truth file and to the end that the report gives.
func showsEnd(played *trace.Trace, cause report.Cause, truth []action) bool {
	rule := endedBy[cause.Kind]
	reported, _ := time.Parse(time.RFC3339Nano, cause.Spans[len(cause.Spans)-1].To)
	return slices.ContainsFunc(played.Header.Lesson.Stops, func(stop trace.Stop) bool {
		at := time.UnixMicro(played.Header.Origin.At + int64(played.TimeOf(stop.Event)))
		ends := func(d action) bool {
			return d.Kind == rule.kind && at.After(d.At.Add(-rule.before)) && at.Before(d.At.Add(rule.after))
		}
		nearReportedEnd := at.Sub(reported).Abs() < 2*time.Second
		return stop.Turn.Phase == trace.PhaseReturn && nearReportedEnd && slices.ContainsFunc(truth, ends)
	})
}

func TestEveryRecordingPlaysToItsRecovery(t *testing.T) {
	testsize.NeedsRelease(t)
	all, ends, quoted := recordings(t), 0, 0
	require.GreaterOrEqual(t, len(all), 40)
	for _, dir := range all {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			files, truth := filesBelow(t, dir), truthOf(t, dir)
			m, lines := read(t, files...), linesOf(t, files)
			verdict := check.Check(m.Trace).Linearizable
			for i, n := range m.Report.Incidents {
				played := play(m, i)
				ends += requireEnds(t, played, n, truth)
				quoted += requireStops(t, played, lines)
				if n.Main {
					assert.Equal(t, verdict, check.Check(played).Linearizable, "that clients gave up changes no verdict")
				}
			}
		})
	}
	t.Logf("%d ends, %d lines", ends, quoted)
	assert.GreaterOrEqual(t, ends, 40)
	assert.GreaterOrEqual(t, quoted, 300)
}

// requireEnds checks that playback shows the end of each of an incident's faults, and returns how many it checked.
func requireEnds(t *testing.T, played *trace.Trace, n report.Incident, truth []action) (compared int) {
	causes := n.Cause.Parts
	if len(causes) == 0 {
		causes = []report.Cause{n.Cause}
	}
	for _, cause := range causes {
		_, known := endedBy[cause.Kind]
		last := cause.Spans[len(cause.Spans)-1]
		// Kudu does not log that a server's heartbeats get through again, nor etcd that a closed port is open again.
		isOfNetwork := cause.Kind == report.CauseLink || cause.Kind == report.CausePartition
		endIsUnlogged := last.Open || isOfNetwork && last.ToBound == chronicle.OrLater
		if !known || endIsUnlogged || cause.Reason == report.Sealed {
			continue
		}
		compared++
		assert.True(t, showsEnd(played, cause, truth), "%s of %s: %q", cause.Kind, n.Headline, captionsOf(played))
		assert.GreaterOrEqual(t, len(n.Stops), 5, n.Headline)
	}
	return compared
}

// requireStops checks the order, captions and pictures of a playback's stops, and compares each quoted line with its
// file. It returns the number of quoted lines.
func requireStops(t *testing.T, played *trace.Trace, files map[string][]string) (quoted int) {
	stops := played.Header.Lesson.Stops
	require.LessOrEqual(t, len(stops), 12)
	assert.Equal(t, trace.PhaseBefore, stops[0].Turn.Phase, stops[0].Caption)
	assert.Equal(t, trace.PhaseEnd, stops[len(stops)-1].Turn.Phase, stops[len(stops)-1].Caption)
	unquoted := 0
	for i, stop := range stops {
		if i > 0 {
			assert.Greater(t, stop.Event, stops[i-1].Event)
			assert.GreaterOrEqual(t, played.TimeOf(stop.Event), played.TimeOf(stops[i-1].Event))
		}
		assert.NotRegexp(t, `[{}\[\]]|  | [,.:]`, stop.Caption+stop.Note)
		assert.Empty(t, undrawn(played, stop), stop.Caption)
		if len(stop.Lines()) == 0 { // A stop that was inferred from several lines may have no single line to quote.
			unquoted++
		}
		for _, line := range stop.Lines() {
			require.LessOrEqual(t, line.Line, len(files[line.File]), line.File)
			whole := files[line.File][line.Line-1]
			isPrefix := line.Cut && strings.HasPrefix(whole, line.Text)
			assert.True(t, whole == line.Text || isPrefix, "%s:%d", line.File, line.Line)
			quoted++
		}
	}
	assert.LessOrEqual(t, unquoted, 2, "stops without a line")
	return quoted
}

// undrawn returns the nodes and links that a stop should highlight but its picture does not. It tries the sizes of a
// laptop screen and of an export.
func undrawn(t *trace.Trace, stop trace.Stop) (all []string) {
	m := view.Model{
		Cursor: t.Cursor(), At: t.TimeOf(stop.Event), Group: t.MainGroup(),
		Focus: query.FocusOf(t, stop), About: &stop.Event,
	}
	m.Alone, m.ActiveClientsOnly, m.Wall = true, true, true
	m.Cursor.Seek(stop.Event)
	if len(m.Focus.Subjects) == 0 || len(m.Focus.Subjects) != len(stop.Turn.Subjects) {
		return []string{"a subject"}
	}
	for _, size := range []draw.Point{{X: 1280, Y: 448}, {X: 960, Y: 384}} {
		marks := m.Marked(m.LearnLayout(size))
		for _, s := range m.Focus.Subjects {
			if !slices.ContainsFunc(marks, func(k view.Mark) bool { return k.Subject == s && !k.Told }) {
				all = append(all, view.SubjectText(t, s))
			}
		}
	}
	return all
}

// linesOf returns the lines of each file by path, after unpacking any archives.
func linesOf(t *testing.T, files []source.File) map[string][]string {
	entries, _ := source.Open(files, formats.All().Source)
	all := map[string][]string{}
	for _, e := range entries {
		var text strings.Builder
		require.NoError(t, e.Scan(0, new(source.Window), func(p source.Piece) { text.Write(p.Bytes[:p.Own]) }))
		all[e.Path] = strings.Split(text.String(), "\n")
	}
	return all
}

// This test shows that the helpers showsEnd and undrawn can fail. The fallback stops for an old trace miss the node's
// resume, and a member of Vault has no replica of a tablet to highlight.
func TestTheChecksOfStopsCatchWhatIsMissing(t *testing.T) {
	dir := "../../testkit/capturetest/_recorded/cases/hashicorp/pause-vault"
	m, truth := read(t, filesBelow(t, dir)...), truthOf(t, dir)
	played := play(m, 0)
	require.True(t, showsEnd(played, m.Report.Incidents[0].Cause, truth))

	stop := played.Header.Lesson.Stops[0]
	replica := trace.StopSubject{Node: played.Node(1).ID, Part: trace.PartReplica, Tablet: "none"}
	stop.Turn = &trace.TurningPoint{Subjects: []trace.StopSubject{replica}}
	assert.NotEmpty(t, undrawn(played, stop))

	m.Report.Incidents[0].Stops = nil
	assert.False(t, showsEnd(play(m, 0), m.Report.Incidents[0].Cause, truth))
}

func TestEveryStopOfARecordingsTraceIsKept(t *testing.T) {
	m := read(t, filesBelow(t, "../../../replay/testdata/incidents/overlap-3.7")...)
	var saved bytes.Buffer
	require.NoError(t, trace.Write(&saved, m.Trace))
	again, err := replay.Read([]source.File{fileOf("saved.ndjson", saved.Bytes())}, formats.All())
	require.NoError(t, err)
	require.Len(t, again.Report.Incidents, len(m.Report.Incidents))
	for i := range m.Report.Incidents {
		assert.Equal(t, play(m, i).Header.Lesson, play(again, i).Header.Lesson)
	}
}
