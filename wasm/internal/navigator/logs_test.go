package navigator

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/workerproto"
	"tabletop/replay"
	"tabletop/replay/formats"
	"tabletop/replay/report"
	"tabletop/replay/source"
	"tabletop/scenes/recorded"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// imported is what the worker makes of a recorded scene's logs, in the encoding in which the page receives it.
type imported struct {
	logs  []byte
	trace string
}

// imports caches the results of importOnce by scene id, because many tests read the same logs.
var imports sync.Map

func importOnce(t *testing.T, scene string) imported {
	t.Helper()
	if cached, ok := imports.Load(scene); ok {
		return cached.(imported)
	}
	var files []source.File
	for _, f := range recorded.Files(scene) {
		files = append(files, source.File{Name: f.Name, Size: int64(len(f.Bytes)), ReaderAt: bytes.NewReader(f.Bytes)})
	}
	result := importFiles(t, files)
	imports.Store(scene, result)
	return result
}

func importFiles(t *testing.T, files []source.File) imported {
	t.Helper()
	o := formats.All()
	o.Stops = true
	m, err := replay.Read(files, o)
	require.NoError(t, err)
	var b strings.Builder
	require.NoError(t, trace.Write(&b, m.Trace))
	l := workerproto.Logs{Name: "my logs", Illegal: m.Illegal()}
	l.Stories, l.Chronicles, l.GaveUp = report.StoriesOf(m.Report.Incidents), m.Report.Chronicles, m.GaveUp()
	reported, err := json.Marshal(m.Report)
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(reported, &l)) // The findings and the verdict have the same JSON names in both types.
	for _, k := range m.Marks() {
		l.Marks = append(l.Marks, workerproto.Mark{AtUs: trace.Time(k.At - m.Origin), Node: k.Node, Text: k.Text})
	}
	logs, err := json.Marshal(l)
	require.NoError(t, err)
	return imported{logs: logs, trace: b.String()}
}

// read gives the session a recorded scene's logs, after edit has changed them. It returns the number of the import.
func read(t *testing.T, s *Navigator, scene string, edit ...func(*workerproto.Logs)) *int {
	t.Helper()
	return importOnce(t, scene).giveTo(t, s, edit...)
}

func (made imported) giveTo(t *testing.T, s *Navigator, edit ...func(*workerproto.Logs)) *int {
	t.Helper()
	var l workerproto.Logs
	require.NoError(t, json.Unmarshal(made.logs, &l))
	for _, change := range edit {
		change(&l)
	}
	number, err := s.Page.Library.Receive(l, strings.NewReader(made.trace))
	require.NoError(t, err)
	return &number
}

func TestARecordedSceneIsWalkedAsOthersAre(t *testing.T) {
	s := emptyInDetails()
	require.NoError(t, s.try(script{Type: "open", Scene: "kudu-3266-recorded", Logs: read(t, s, "kudu-3266-recorded")}))
	st := s.State()
	require.Equal(t, "log", st.Source)
	require.Equal(t, 8, st.Steps)
	for range st.Steps {
		require.NoError(t, s.try(script{Type: "step"}))
	}
	require.Contains(t, s.State().Caption, "there it is")
	require.Equal(t, "2026-11-21", s.State().Wall.Date)
	require.Regexp(t, `^05:05:1`, s.State().Wall.Clock)
	require.ErrorContains(t, s.try(script{Type: "command", Text: "pause m1"}), "is recorded")
	again := script{
		Type: "open", Scene: "kudu-3266-recorded", Logs: read(t, s, "kudu-3266-recorded"), Beside: "recorded",
	}
	require.ErrorContains(t, s.try(again), "only simulated runs can be compared")
	require.ErrorContains(t, s.try(script{Type: "set", Key: "rtt", Value: "1ms"}), "is recorded")
	require.ErrorContains(t, s.try(script{Type: "knob"}), "only a simulated lesson")
	found := 0
	for _, f := range s.Lesson().Findings {
		require.NotEmpty(t, f.Refs)
		if f.Alarm {
			found++
		}
	}
	require.Equal(t, 12, found)
}

// The marks of a client history are drawn only when the viewer asks for them.
func TestMarksOfAHistoryAreShownOnDemand(t *testing.T) {
	s := emptyInDetails()
	require.NoError(t, s.try(script{Type: "open", Scene: "kudu-3266-recorded", Logs: read(t, s, "kudu-3266-recorded")}))
	require.Equal(t, 2, s.Lesson().HistoryMarks)
	require.Empty(t, modelOf(&s.Session().Display.Pane).Marks)
	require.NoError(t, s.try(script{Type: "marks", On: true}))
	require.True(t, s.State().Marked)
	require.Len(t, modelOf(&s.Session().Display.Pane).Marks, 2)
	require.Equal(t, "m1", s.Session().Data().Trace.Node(modelOf(&s.Session().Display.Pane).Marks[0].Node).Name)
	require.NoError(t, s.try(script{Type: "marks"}))
	require.Empty(t, modelOf(&s.Session().Display.Pane).Marks)
}

func TestTheTwoClustersOfTheTicket(t *testing.T) {
	s := emptyInDetails()
	require.NoError(t, s.try(script{Type: "open", Scene: "kudu-3266-log", Logs: read(t, s, "kudu-3266-log")}))
	require.Len(t, s.State().Nodes, 3)
	require.Regexp(t, "year unknown", s.State().Wall.Date)
	first := s.State().Nodes[0].Name
	require.NoError(t, s.try(script{Type: "variant", Variant: "second"}))
	require.NotEqual(t, first, s.State().Nodes[0].Name)
	require.Len(t, s.State().Nodes, 3)
}

func TestLogsThatSomebodyDropped(t *testing.T) {
	s := opened(t)
	require.NoError(t, s.try(script{Type: "open", Logs: read(t, s, "kudu-3266-log")}))
	st := s.State()
	require.Equal(t, "log", st.Source)
	require.True(t, st.Trace)
	require.Equal(t, []protocol.Variant{{ID: "cluster 0", Text: "Kudu: cd7, cba, 6fb, 17 March 09:18", Outcome: ""},
		{ID: "cluster 1", Text: "Kudu: B, A, C, 17 March 17:04", Outcome: ""}}, s.Lesson().Variants)
	require.NoError(t, s.try(script{Type: "variant", Variant: "cluster 1"}))
	require.Equal(t, 1, s.State().Cluster)
	require.Contains(t, s.Lesson().Date, "year unknown")
	require.NoError(t, s.try(script{Type: "reset"}))
	require.Equal(t, "Logs of B, A, C.", s.State().Caption, "the caption names the servers of every cluster")
	require.NoError(t, s.try(script{Type: "step"}))
	require.NotEmpty(t, s.State().Caption)
	_, err := s.Page.Library.Receive(workerproto.Logs{}, strings.NewReader("{"))
	require.Error(t, err)
	require.ErrorContains(t, s.try(script{Type: "open", Logs: new(99)}), "no logs were received as number 99")
	require.Equal(t, 1, s.State().Cluster, "what was open stays")
}

// The page's state, its list of findings and stepping by finding all agree with the report on the logs.
func TestFindingsOfLogsAreThoseOfTheReport(t *testing.T) {
	s := emptyInDetails()
	require.NoError(t, s.try(script{Type: "open", Logs: read(t, s, "kudu-3266-recorded")}))
	l := s.Session().Run.(*runs.Imported).Capture.Logs
	st, shown := s.State(), s.Lesson().Findings
	require.Len(t, st.Findings, len(l.Findings))
	require.Len(t, shown, len(l.Findings))
	var at []trace.Time
	for i, f := range l.Findings {
		require.Equal(t, f.Text, st.Findings[i].Text)
		require.Equal(t, f.Text, shown[i].Text)
		require.Len(t, st.Findings[i].Refs, len(f.Refs))
		require.NotEmpty(t, shown[i].Title)
		at = append(at, shown[i].AtUs)
	}
	slices.Sort(at)
	at = slices.Compact(at)
	require.NoError(t, s.try(script{Type: "reset"}))
	for _, want := range at {
		require.NoError(t, s.try(script{Type: "step", Unit: "finding"}))
		require.Equal(t, want, s.State().AtUs)
		require.Contains(t, s.State().Caption, ": ", "the caption tells the finding")
	}
	require.NotContains(t, s.Lesson().Units, "stop")
	require.ErrorContains(t, s.try(script{Type: "step", Unit: "stop"}), "there is no stop here; valid: event")
	require.ErrorContains(t, s.try(script{Type: "unit", Unit: "stop"}), "there is no stop here")
}

// Logs open at the first finding that misled a client, even if a lesser finding comes earlier.
func TestLogsOpenWhereSomethingIsToBeSeen(t *testing.T) {
	s := emptyInDetails()
	require.NoError(t, s.try(script{Type: "open", Logs: read(t, s, "kudu-3266-recorded")}))
	first := slices.IndexFunc(s.Lesson().Findings, func(f protocol.Finding) bool { return f.Alarm })
	require.Positive(t, first)
	require.Equal(t, s.Lesson().Findings[first].AtUs, s.State().AtUs)
	what, why, _ := strings.Cut(s.Lesson().Findings[first].Text, ": ")
	require.Equal(t, s.Lesson().Findings[first].Title+": "+what+".", s.State().Caption, "the panel has the rest: %s", why)
	routine := func(l *workerproto.Logs) {
		for i := range l.Findings {
			l.Findings[i].Kind, l.Findings[i].Routine = "peer-view", true
		}
	}
	require.NoError(t, s.try(script{Type: "open", Logs: read(t, s, "kudu-3266-recorded", routine)}))
	require.Equal(t, trace.Pause, s.Session().Data().Trace.Events[protocol.EventID(s.State().Event)].Kind,
		"what was done on purpose does not stand out; an accident does")
	require.Equal(t, "m3 is paused (begun up to 4 s earlier).", s.State().Caption)
	require.NoError(t, s.try(script{Type: "open", Logs: read(t, s, "kudu-3266-log", func(l *workerproto.Logs) {
		l.Findings = nil
	})}))
	require.True(t, slices.ContainsFunc(s.State().Nodes, func(n protocol.Node) bool {
		return n.Role != "" || n.Process != "unknown"
	}),
		"without findings at the first sign of a node")
}

// Opening other logs clears the selected node. Importing the same logs again keeps it.
func TestASelectionEndsWithItsLogs(t *testing.T) {
	s := opened(t)
	require.NoError(t, s.try(script{Type: "select", Node: "B"}))
	require.NoError(t, s.try(script{Type: "open", Logs: read(t, s, "kudu-3266-recorded")}))
	require.Empty(t, s.State().Selected)
	second := s.State().Nodes[1].ID
	require.NoError(t, s.try(script{Type: "select", Node: second}))
	require.NoError(t, s.try(script{Type: "open", Logs: read(t, s, "kudu-3266-recorded")}))
	require.Equal(t, second, s.State().Selected)
	require.NoError(t, s.try(script{Type: "open", Logs: read(t, s, "kudu-3266-log")}))
	require.Empty(t, s.State().Selected)
	require.NoError(t, s.try(script{Type: "open", Scene: "kudu-3266"}))
	require.Empty(t, s.State().Selected)
}

// If Kudu's logs are opened together with another system's, each cluster still shows its own raft group.
func TestTheMainGroupIsOneOfTheClusterShown(t *testing.T) {
	b := trace.NewBuilder(trace.Header{})
	master := b.AddNode(trace.Node{ID: "m", Kind: trace.Master})
	member := b.AddNode(trace.Node{ID: "e", Kind: trace.Member, Cluster: 1})
	b.Emit(trace.Event{
		Kind: trace.Elected, Node: master, Group: b.Group("00000000000000000000000000000000"), Term: 1,
		Cause: trace.NoEvent,
	})
	b.Emit(trace.Event{Kind: trace.Elected, Node: member, Group: b.Group("other"), Term: 1, Cause: trace.NoEvent})
	whole := b.Trace()
	part, _ := whole.OfCluster(1)
	require.Equal(t, "other", part.Group(part.MainGroup()))
	part, _ = whole.OfCluster(0)
	require.Equal(t, "00000000000000000000000000000000", part.Group(part.MainGroup()))
}
