// Package storyboard prepares a scene, or an incident from logs, for drawing outside the page. It runs the scene or
// imports its logs, and returns the stops as a slide.Story. The exports and the tests of the picture both use it.
package storyboard

import (
	"bytes"
	"fmt"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/internal/export/playback"
	"tabletop/internal/export/runstory"
	"tabletop/render/slide"
	"tabletop/replay"
	"tabletop/replay/formats"
	"tabletop/replay/source"
	"tabletop/scenes"
	"tabletop/scenes/recorded"
)

// Lesson is one run of a scene, ready to be drawn.
type Lesson struct {
	Run   *scenes.Run
	Story slide.Story
	// Import has the imported logs of a recorded scene. It is nil for a simulated scene.
	Import *replay.Import
}

// Play simulates a scene. For a recorded scene, it imports the scene's logs instead.
func Play(sc *scenes.Scene, o scenes.Options) (*Lesson, error) {
	if sc.Kind == scenes.Recorded {
		return playRecorded(sc, o.Variant)
	}
	o.Details = true // The diagrams need the details to name log entries and tablets.
	run, err := sc.Run(o)
	if err != nil {
		return nil, err
	}
	return &Lesson{Run: run, Story: runstory.Of(run, check.Illegal(run.Trace, run.Findings))}, nil
}

// playRecorded imports a recorded scene's logs. The import decides which answers are illegal, because it knows how the
// nodes' clocks differ.
func playRecorded(sc *scenes.Scene, variant string) (*Lesson, error) {
	var files []source.File
	for _, f := range recorded.Files(sc.ID) {
		files = append(files, source.File{Name: f.Name, Size: int64(len(f.Bytes)), ReaderAt: bytes.NewReader(f.Bytes)})
	}
	if len(files) == 0 {
		return nil, fmt.Errorf("%s: the logs of this recorded scene are missing from the program", sc.ID)
	}
	o := formats.All()
	o.StageNames, o.Chronicles = true, sc.IsDrawnFromLines()
	imported, err := replay.Read(files, o)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", sc.ID, err)
	}
	run, err := sc.Play(imported.Trace, variant)
	if err != nil {
		return nil, err
	}
	logs, err := slide.OfLogs("", imported.Trace, imported.Findings, run.Variant.Cluster())
	if err != nil {
		return nil, err
	}
	story := runstory.Of(run, logs.Illegal)
	story.Trace = logs.Trace // This trace has the same events, and also knows the time of day.
	var events []trace.EventID
	for _, stop := range run.Stops {
		events = append(events, stop.Event)
	}
	for i, lines := range imported.Quotes(run.Variant.Cluster(), events) {
		story.Grounds = append(story.Grounds, slide.Grounds{Lines: run.Stops[i].QuotesOr(lines)})
	}
	return &Lesson{run, story, imported}, nil
}

// TellIncident returns a trace with the stops of one incident of imported logs. Index is the incident's position in the report.
func TellIncident(logs *replay.Import, index int) *trace.Trace {
	cluster := logs.Report.Incidents[index].Cluster
	played := playback.Source{
		Trace:     logs.Trace,
		Cluster:   cluster,
		Incidents: logs.Report.Incidents,
		GaveUp:    logs.GaveUp(),
		Report:    &logs.Report,
		Wrong:     logs.Illegal()[cluster],
	}
	played.Trace = played.Trace.Renamed(namesInReport(logs))
	if played.Trace.Clusters() > 1 {
		played.Trace, _ = played.Trace.OfCluster(cluster)
	}
	return played.Story(index).Trace
}

// namesInReport returns the report's name for each node of the trace. The trace itself may name the nodes only by
// letters.
func namesInReport(logs *replay.Import) (names []string) {
	for _, n := range logs.Trace.Nodes() {
		name := n.Name
		for _, reported := range logs.Report.Nodes {
			if reported.ID == n.ID && reported.Cluster == n.Cluster {
				name = reported.Name
			}
		}
		names = append(names, name)
	}
	return names
}
