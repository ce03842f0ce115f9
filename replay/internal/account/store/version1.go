package store

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/engine/trace/query"
	"tabletop/replay/report"
)

// This file converts a report of version 1. That had its states in their JSON form, and for each incident a list of steps,
// a list of numbered stops, and perhaps a story inside the first of those stops.

type version1 struct {
	Incidents []struct {
		Steps []step1 `json:"steps"`
	} `json:"incidents"`
	Stops  [][]stop1       `json:"stops"`
	States []report.States `json:"states"`
}

type step1 struct {
	report.Step
	About   string `json:"about"`
	ShownAt string `json:"shown_at"`
}

type stop1 struct {
	report.Stop
	Observed []report.Stop   `json:"observed"`
	Story    json.RawMessage `json:"story"`
}

func (s *stored) upgrade(text json.RawMessage) error {
	var old version1
	if err := json.Unmarshal(text, &old); err != nil {
		return err
	}
	for _, states := range old.States {
		if !validTimes(states.From, states.To) || len(states.Nodes) == 0 {
			return fmt.Errorf("the states of cluster %d", states.Cluster)
		}
		s.chronicles = append(s.chronicles, withCuts(states.Chronicle(), s.Incidents))
	}
	for i := range s.Incidents {
		n, steps := &s.Incidents[i], inOrderOfTime(&s.Incidents[i], old.Incidents[i].Steps)
		story := storyOfSteps(n, steps)
		if i < len(old.Stops) && len(old.Stops[i]) > 0 {
			story = storyOfStops(old.Stops[i])
		}
		n.Steps, s.Stories = nil, append(s.Stories, story)
		for _, step := range steps {
			n.Steps = append(n.Steps, step.Step)
		}
	}
	return nil
}

// withCuts adds the failed links to a chronicle, which the states had only as a trouble of their ends.
func withCuts(c *chronicle.Chronicle, incidents []report.Incident) *chronicle.Chronicle {
	refOf := func(id string) chronicle.NodeRef {
		return chronicle.NodeRef(1 + slices.IndexFunc(c.Nodes, func(n chronicle.Node) bool { return n.ID == id }))
	}
	for _, n := range incidents {
		for _, k := range n.Cause.Each() {
			for _, ends := range k.Links {
				for _, s := range k.Spans {
					cut := chronicle.Link{Span: c.SpanOf(s.From, s.To, s.Open), A: refOf(ends[0]), B: refOf(ends[1])}
					if cut.Inferred = k.Evidence == report.Inferred; n.Cluster == c.Cluster && cut.A != 0 && cut.B != 0 {
						c.Cuts = append(c.Cuts, cut)
					}
				}
			}
		}
	}
	return c
}

var phases = map[report.StepKind]trace.Phase{
	report.StepCause:   trace.PhaseFault,
	report.StepCluster: trace.PhaseNoticed,
	report.StepClients: trace.PhaseHarm,
}

// inOrderOfTime sorts steps, which were ordered by their kind. They lose their numbers, which were those of other stops.
func inOrderOfTime(n *report.Incident, steps []step1) []step1 {
	noCauseFits := n.Cause.Kind == report.CauseUnknown && len(n.Cause.Candidates) == 0
	switch {
	case slices.ContainsFunc(steps, func(s step1) bool { return s.Stop > 0 }):
		steps = slices.DeleteFunc(steps, func(s step1) bool { return s.Stop == 0 })
		sorting.SortFunc(steps, func(a, b step1) int { return a.Stop - b.Stop })
	case noCauseFits && len(steps) > 1 && len(steps[0].Refs) == 0: // The first step says that the cause is unknown.
		steps[0].At = n.To
		steps = append(steps[1:], steps[0])
		fallthrough
	default:
		sorting.SortStableFunc(steps, func(a, b step1) int { return cmp.Compare(a.At, b.At) })
	}
	for i := range steps {
		steps[i].Stop, steps[i].Phase = 0, phases[steps[i].Kind]
	}
	return steps
}

// storyOfStops returns the story inside the first stop or, if there is none, a story of those stops themselves.
func storyOfStops(stops []stop1) (story report.Story) {
	var words []struct {
		Stops []struct{ Caption, Note, Watch string }
	}
	pictures := chronicle.Decode(stops[0].Story)
	if len(pictures) == 1 && json.Unmarshal(stops[0].Story, &words) == nil && len(words) == 1 && len(words[0].Stops) > 0 {
		story = report.StoryIn(pictures[0])
		for i, told := range words[0].Stops {
			story.Stops[i].Caption, story.Stops[i].Note, story.Stops[i].Watch = told.Caption, told.Note, told.Watch
		}
		return story
	}
	for _, stop := range stops {
		story.Stops = append(story.Stops, stop.Stop)
		for _, observed := range stop.Observed {
			observed.Minor = true
			story.Stops = append(story.Stops, observed)
		}
	}
	return story
}

// storyOfSteps returns a stop for each of an incident's first ten steps, with one before the incident and one at its end.
func storyOfSteps(n *report.Incident, steps []step1) (story report.Story) {
	const mostSteps, before = 10, 200 * time.Millisecond
	diagrams := map[string]query.Diagram{"tablets": query.TabletsDiagram, "soft-state": query.MapDiagram}
	var whole query.Diagram
	if slices.ContainsFunc(steps, func(s step1) bool { return s.About == "tablets" }) {
		whole = query.TabletsDiagram
	}
	stopOf := func(s step1) report.Stop {
		if s.At = cmp.Or(s.ShownAt, s.At); len(s.Nodes) == 0 {
			s.Nodes = n.Cause.Nodes
		}
		s.Nodes = s.Nodes[:min(1, len(s.Nodes))]
		stop := s.AsStop()
		stop.Diagram = string(cmp.Or(diagrams[s.About], whole))
		return stop
	}
	first, end := n.From, n.To
	for _, step := range steps[:min(len(steps), mostSteps)] {
		stop := stopOf(step)
		story.Stops, first, end = append(story.Stops, stop), min(first, stop.At), max(end, stop.At)
	}
	began, _ := time.Parse(time.RFC3339Nano, first) // An invalid time is reported when the incident is validated.
	opening := report.Step{
		At: report.Stamp(began.Add(-before).UnixMicro()), Phase: trace.PhaseBefore, Text: "The cluster shortly before the incident.",
	}
	ending := report.Step{At: end, Phase: trace.PhaseEnd, Text: "The cluster at the last sign of the incident."}
	story.Stops = slices.Concat([]report.Stop{stopOf(step1{Step: opening})}, story.Stops, []report.Stop{stopOf(step1{Step: ending})})
	return story
}
