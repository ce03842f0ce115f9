package session

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/player"
	"tabletop/replay/report"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// watch plays an incident of the logs that are shown as a lesson is played, with a stop for each step of its evidence. Step is its
// number in their report, from 1; 0 plays the tablet copies. Without one the stops go again, and the place stays.
func (s *Session) watch(x protocol.Intent) error {
	shown, ok := s.run.(*importedRun)
	if !ok || shown.capture == nil {
		return errors.New("watch: logs must be open")
	}
	if shown.carries() {
		return errors.New("watch: this trace has stops of its own")
	}
	r, run, at := *shown, *shown.Run, s.player.At()
	if r.Run, run.Stops = &run, nil; x.Step == nil {
		s.start(&r, scenes.Options{})
		s.player.SeekTime(at)
		return nil
	}
	if *x.Step == 0 {
		run.Stops = stopsOfCopies(r.Trace)
	} else if s.HasIncident(*x.Step) {
		run.Stops = r.stopsOf(r.capture.Incidents[*x.Step-1])
	}
	if len(run.Stops) == 0 {
		return fmt.Errorf("watch: this cluster has no incident %d", *x.Step)
	}
	s.start(&r, scenes.Options{})
	s.player.SetUnit(player.UnitStop)
	s.player.SeekEvent(run.StopEvents()[0])
	return nil
}

// HasIncident reports whether the cluster that is shown has the incident of a number in its report, from 1.
func (s *Session) HasIncident(number int) bool {
	r, ok := s.run.(*importedRun)
	if !ok || r.capture == nil || number < 1 || number > len(r.capture.Incidents) {
		return false
	}
	return r.capture.Incidents[number-1].Cluster == r.logs.cluster
}

// mainIncident returns the number of the cluster's main incident, else that of its first, 0 for none.
func (r *importedRun) mainIncident() int {
	if r.capture == nil {
		return 0
	}
	own := func(n report.Incident) bool { return n.Cluster == r.logs.cluster }
	main := func(n report.Incident) bool { return own(n) && n.Main }
	return cmp.Or(1+slices.IndexFunc(r.capture.Incidents, main), 1+slices.IndexFunc(r.capture.Incidents, own))
}

// stopsOf returns one stop just before an incident, and one for each of its first steps of each kind.
func (r *importedRun) stopsOf(n report.Incident) []scenes.Stop {
	const before, mostAlike = 200_000, 3
	t := r.Trace
	at := func(stamp string) trace.Time {
		wall, _ := time.Parse(time.RFC3339Nano, stamp) // the report wrote it
		return trace.Time(wall.UnixMicro() - t.Header.Origin.At)
	}
	clock := func(e trace.EventID) string {
		return trace.TimeOfDay(t.Header.Origin.At + int64(t.TimeOf(e)))[:len("15:04:05")]
	}
	var stops []scenes.Stop
	about, last := subjectOf(n), trace.EventID(0)
	told := map[report.StepKind]int{}
	for _, step := range n.Steps {
		if step.About == "" {
			told[step.Kind]++
		}
		if step.About == "" && told[step.Kind] > mostAlike {
			continue
		}
		stop := scenes.Stop{Event: firstFrom(t, at(step.At)), Caption: step.Text, Occurred: true}
		if step.About != "" { // all that it tells has happened by then
			stop.Event = max(0, t.At(at(*cmp.Or(step.ShownAt, &step.At))))
		}
		for e := t.At(at(n.From)) + 1; step.Kind == report.StepClients && n.WrongAnswers > 0 && e <= t.At(at(n.To)); e++ {
			if r.illegal[e] {
				stop.Event = e
				break
			}
		}
		if step.About == "" { // these keep their order: clients may suffer before the cluster reacts
			stop.Event = max(electedAt(t, step, stop.Event), last)
			last = stop.Event
		}
		// Among tablet servers a marked master is laid out in another way, and the nodes would move from stop to stop.
		if len(step.Nodes) > 0 && !hasKind(t.Nodes(), trace.TabletServer) {
			stop.Node = t.Lookup(step.Nodes[0])
		}
		stop.Show(focusOf(t, step, about))
		stop.Note = "At " + clock(stop.Event) + "."
		if step.Kind == report.StepCause && n.Cause.Evidence != report.Stated && n.Cause.Kind != report.CauseUnknown {
			stop.Note += " No line states this cause."
		}
		stops = append(stops, stop)
	}
	slices.SortStableFunc(stops, func(a, b scenes.Stop) int { return cmp.Compare(a.Event, b.Event) })
	first := max(0, min(t.At(at(n.From)-before), beforeCrash(t, n, t.At(at(n.From)))))
	if len(stops) > 0 {
		first = max(0, min(first, stops[0].Event-1))
	}
	opening := scenes.Stop{Event: first, Caption: "The cluster just before the incident.", Note: n.Headline, Occurred: true}
	opening.Show(focusOf(t, report.Step{}, about))
	stops = append([]scenes.Stop{opening}, stops...)
	return stops[:min(len(stops), len(t.Events))]
}

// subjectOf returns what an incident is about as a whole: its tablets, if it harmed any.
func subjectOf(n report.Incident) report.StepSubject {
	if slices.ContainsFunc(n.Steps, func(s report.Step) bool { return s.About == report.AboutTablets }) {
		return report.AboutTablets
	}
	return ""
}

// focusOf returns the picture for a step of an incident. Soft state is drawn as in the lessons, by a master's map.
func focusOf(t *trace.Trace, step report.Step, whole report.StepSubject) query.Focus {
	switch cmp.Or(step.About, whole) {
	case report.AboutTablets:
		return query.Focus{Diagram: query.TabletsDiagram}
	case report.AboutSoftState:
		if len(step.Nodes) > 0 && t.Lookup(step.Nodes[0]) != 0 {
			return query.Focus{Diagram: query.MapDiagram, Nodes: []trace.NodeID{t.Lookup(step.Nodes[0])}}
		}
	}
	return query.Focus{}
}

// stopsOfCopies returns a stop before a trace's first tablet copy, one at it, and one when the tablets last changed.
func stopsOfCopies(t *trace.Trace) []scenes.Stop {
	tablets := new(query.TabletReader).Read(t)
	if len(tablets.Copies) == 0 {
		return nil
	}
	first, completed := tablets.Copies[0], 0
	for _, c := range tablets.Copies {
		if c.Completed != trace.NoEvent {
			completed++
		}
	}
	stops := []scenes.Stop{
		{Event: max(0, first.Began-1), Caption: "The tablets before the first copy."},
		{Event: first.Began, Caption: t.Node(first.Target).Name + " begins to copy a tablet."},
		{
			Event:   tablets.LastChange(trace.EventID(len(t.Events))),
			Caption: "In all, the servers have copied " + trace.Counted(completed, "replica") + ".",
		},
	}
	for i := range stops {
		stops[i].Occurred = true
		stops[i].Show(query.Focus{Diagram: query.TabletsDiagram})
	}
	return stops
}

// electedAt returns the event with which the second node of a step becomes leader, if that follows at once on the step's
// own event. A candidate counts its votes a moment before it leads.
func electedAt(t *trace.Trace, step report.Step, e trace.EventID) trace.EventID {
	const atOnce = 20_000
	if step.Kind != report.StepCluster || len(step.Nodes) != 2 {
		return e
	}
	for next := e; int(next) < len(t.Events) && t.TimeOf(next) <= t.TimeOf(e)+atOnce; next++ {
		if event := &t.Events[next]; event.Kind == trace.Elected && t.Node(event.Node).ID == step.Nodes[1] {
			return next
		}
	}
	return e
}

// beforeCrash returns the last event up to one at which an incident's crashed nodes still ran. A trace has a crash
// earlier than the moment at which others noticed it.
func beforeCrash(t *trace.Trace, n report.Incident, e trace.EventID) trace.EventID {
	c := t.Cursor()
	c.Seek(e)
	for _, id := range n.Cause.Nodes {
		if node := t.Lookup(id); node != 0 && n.Cause.Kind == report.CauseCrash {
			if process := c.Node(node).Process; process.Known() && trace.Process(process.V) == trace.Crashed {
				e = min(e, process.Source-1)
			}
		}
	}
	return e
}
