package compose

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/account/loglines"
	"tabletop/replay/internal/account/story"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/report"
)

// firstWithStops is how many of the earliest incidents get a story, in addition to the worst. The page
// lists incidents by time, so these are the ones that a user sees first.
const firstWithStops = 60

// The stories of the worst few incidents also quote some lines between their stops.
const richStories, linesBetweenStops = 10, 60

// newTeller returns a teller for incidents that are in order of time. It calls the nodes as the report does.
func (m *Composer) newTeller(r *report.Report, in incidents.Input, all []*incidents.Incident) *story.Teller {
	t := &story.Teller{
		Input: in, Incidents: all, Chronicles: r.Chronicles, Trace: m.Shown, Refs: m.Refs, Origin: m.Origin, Checker: m.Checker,
		Words: m.Words.Rounding(),
	}
	if m.LogLines != nil {
		lines := m.LogLines.Input
		lines.Nodes = slices.Clone(m.Roster.Nodes)
		for n := range roster.ByNode(lines.Nodes) {
			lines.Nodes[n].Name = m.Words.Name(n)
		}
		t.Lines = loglines.NewReader(lines)
	}
	return t
}

// addWholeChronicles puts a chronicle of each cluster's whole logs, with their lines, into the header of the trace.
func (m *Composer) addWholeChronicles(teller *story.Teller) {
	var all []*chronicle.Chronicle
	for cluster := range m.states {
		if c := teller.Whole(cluster); c != nil {
			all = append(all, c)
		}
	}
	m.Shown.Header.Chronicles = chronicle.Encode(all...)
}

// steps returns the stops of a story for the JSON.
func (m *Composer) steps(told *story.Story) (all []report.Step) {
	for i, stop := range told.Stops {
		step := report.Step{
			Stop: i + 1, Kind: report.StepCluster, Phase: stop.Phase, At: Stamp(stop.At), Text: stop.Caption,
			Nodes: m.IDs(stop.Nodes), Refs: m.citeFirst(stop.Lines),
		}
		if stop.OfClients {
			step.Kind = report.StepClients
		} else if stop.Phase == trace.PhaseFault {
			step.Kind = report.StepCause
		}
		step.Quote = m.quote(stop.Lines[:stop.Shown])
		all = append(all, step)
	}
	return all
}

// onlyStep stands in for the story of one of very many incidents.
func onlyStep(n *report.Incident) report.Step {
	return report.Step{
		Stop: 1, Kind: report.StepCause, Phase: trace.PhaseFault, At: n.From, Text: n.Title, Nodes: n.Cause.Nodes, Refs: n.Cause.Refs,
	}
}

// storyReport returns what the playback of an incident with some rank needs.
func (m *Composer) storyReport(told *story.Story, rank int) report.Story {
	r := report.StoryIn(told.Picture(linesBetweenStops * numeric.Bit(rank <= richStories)))
	for i, s := range told.Stops {
		stop := &r.Stops[i]
		stop.Caption, stop.Note, stop.Watch = s.Caption, s.Note, s.Watch
		if r.Picture == nil && len(s.Nodes) > 0 {
			stop.Subjects = []trace.StopSubject{{Node: m.IDs(s.Nodes)[0]}}
		}
	}
	return r
}
