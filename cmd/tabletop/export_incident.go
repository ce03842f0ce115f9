package main

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/internal/export/postmortem"
	"tabletop/internal/export/storyboard"
	"tabletop/internal/teaching/course"
	"tabletop/render/slide"
	"tabletop/replay/report"
)

// This file exports an incident from logs as a series of stops, like a lesson. It also reads and writes post-mortems.

// followsStops reports whether an export of logs should show one incident as a series of stops, like a lesson. That
// depends on the format. It is also false if --at names an event or a time, because those are positions in the whole
// logs.
func (f *exportFlags) followsStops() bool {
	if slices.Contains([]string{"png", "svg", "html"}, f.to) {
		_, err := strconv.Atoi(strings.TrimPrefix(f.at, chronicle.StopPrefix))
		return f.at == "" || err == nil
	}
	return slices.Contains([]string{"gif", "sheet", "handout", slidesForm}, f.to)
}

// playIncident makes the export show the stops of one incident: the one that the user chose, or else the cluster's main
// incident. It leaves x.story unchanged if the logs have no incident, or already have stops.
func (x *exported) playIncident() error {
	r := &x.logs.Report
	cluster, index := max(0, x.cluster), x.incident-1
	switch {
	case x.incident > len(r.Incidents):
		return usagef("export: there is no incident %d: these logs have %s", x.incident, trace.Counted(len(r.Incidents), "incident"))
	case x.incident == 0:
		index = r.MainIncident(cluster)
	case x.cluster >= 0 && x.cluster != r.Incidents[index].Cluster:
		return usagef("export: incident %d is not of cluster %d", x.incident, x.cluster)
	}
	if index < 0 || x.logs.Trace.Header.Lesson != nil || len(x.logs.Trace.Events) == 0 {
		return nil
	}
	x.story = slide.OfLesson(x.story.Title, storyboard.TellIncident(x.logs, index))
	return nil
}

// sayChosenStop prints the sentence of the stop that --at names, if that is a stop of an incident in logs.
func (x *exported) sayChosenStop(w io.Writer, at string) {
	isOfRawLogs := x.logs != nil && x.logs.Trace.Header.Lesson == nil
	if number, _ := strconv.Atoi(at); isOfRawLogs && number > 0 && number <= len(x.story.Stops) {
		sayChosenStops(w, []course.ChosenStop{{Of: x.story.Title, Number: number, Sentence: x.story.Stops[number-1].Caption}})
	}
}

func writePostMortem(w io.Writer, x *exported) error {
	if x.story.Trace.Header.Lesson == nil {
		return usagef("export: a handout is made of a scene or of an incident: %s has neither", x.story.Title)
	}
	return postmortem.Write(w, filepath.Base(x.story.Title), postmortem.WithRehearsal(x.story.Trace, x.rehearsalToKeep()))
}

// rehearsalToKeep simulates the exported incident with and without possible fixes, and returns the results to store in
// a post-mortem. It returns nil if the incident cannot be simulated. It also returns nil if the input is a saved
// post-mortem, which has no logs and keeps its earlier results.
func (x *exported) rehearsalToKeep() *report.Rehearsal {
	rehearsed := *x
	rehearsed.incident = postmortem.IncidentOf(x.story.Trace)
	if x.logs == nil || x.logs.Trace.Header.Lesson != nil || rehearsed.incident == 0 {
		return nil
	}
	_, a, err := rehearsed.assess()
	if err != nil {
		return nil
	}
	return a.Kept()
}

// savedPostMortem returns the trace embedded in a post-mortem file. It returns nil if the file is not a post-mortem.
func savedPostMortem(name string) (*trace.Trace, error) {
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() {
		return nil, nil // The caller reads the path next as a scene or as logs, and reports the error then.
	}
	file, err := os.Open(name)
	if err != nil {
		return nil, nil
	}
	defer file.Close()
	head := make([]byte, 128)
	n, _ := io.ReadFull(file, head) // A short read is enough to tell whether this is a post-mortem.
	if !postmortem.Is(string(head[:n])) {
		return nil, nil
	}
	rest, err := io.ReadAll(file)
	if err != nil {
		return nil, err
	}
	ndjson, err := postmortem.Trace(string(head[:n]) + string(rest))
	if err != nil {
		return nil, err
	}
	return trace.Read(strings.NewReader(ndjson))
}

// reopened prepares the export of a saved post-mortem. The arguments t and readErr are the results of savedPostMortem.
func (f *exportFlags) reopened(name string, t *trace.Trace, readErr error) (*exported, error) {
	switch {
	case readErr != nil:
		return nil, fmt.Errorf("export: %s: %w", name, readErr)
	case f.rehearses() || len(f.ofLogs) > 0:
		return nil, usagef("export: %s is a post-mortem: it has the stops of one incident, and not its logs", name)
	}
	return f.logs(name, t, nil)
}
