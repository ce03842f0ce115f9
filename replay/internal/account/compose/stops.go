package compose

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/internal/chronicle"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/account/loglines"
	"tabletop/replay/internal/account/story"
	"tabletop/replay/internal/account/turning"
	"tabletop/replay/internal/account/words"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// firstWithStops is how many of the earliest incidents can be played on the page, in addition to the worst.
// The page lists incidents by time, so these are the ones that a user sees first.
const firstWithStops = 60

// The stories of the worst few incidents also quote some lines between their stops.
const richStories, linesBetweenStops = 10, 60

// stopWriter turns an incident's turning points into stops, the moments at which the page pauses and shows a caption.
type stopWriter struct {
	*turning.Finder
	words  *words.Writer
	reader *loglines.Reader
	wanted bool // This is true if Options.Stops is set and there are logs to quote.
	early  map[*incidents.Incident]bool
}

// newStopWriter returns a stopWriter for the given incidents, which must be sorted by time. It returns nil if there are
// no incidents.
func (m *Composer) newStopWriter(in incidents.Input, all []*incidents.Incident, o Options) *stopWriter {
	if len(all) == 0 {
		return nil
	}
	s := &stopWriter{
		Finder: turning.NewFinder(m.turningInput(in, all)),
		reader: m.LogLines,
		wanted: o.Stops && m.LogLines != nil,
		early:  map[*incidents.Incident]bool{},
	}
	if s.wanted {
		s.words = m.wordsOfStops()
	}
	for _, n := range all[:min(len(all), firstWithStops)] {
		s.early[n] = true
	}
	return s
}

func (m *Composer) turningInput(in incidents.Input, all []*incidents.Incident) turning.Input {
	return turning.Input{Input: in, Incidents: all, Trace: m.Shown, Refs: m.Refs, Origin: m.Origin, Checker: m.Checker}
}

// wordsOfStops returns a writer that calls the nodes by their names in the trace.
func (m *Composer) wordsOfStops() *words.Writer {
	return m.Words.For(slices.Concat(m.LogLines.Nodes, m.Causes.Outsiders)).Rounding()
}

// addChronicles puts a chronicle of each cluster's whole logs into the header of the trace.
func (m *Composer) addChronicles(r *report.Report, in incidents.Input, all []*incidents.Incident) {
	teller := story.Teller{Finder: turning.NewFinder(m.turningInput(in, all)), Words: m.wordsOfStops(), Lines: m.LogLines}
	var chronicles []*chronicle.Chronicle
	for cluster := range m.states {
		if c := teller.Whole(cluster); c != nil {
			from, to := c.Times()
			c.SetChart(r.ChartBetween(cluster, from, to))
			chronicles = append(chronicles, c)
		}
	}
	m.Shown.Header.Chronicles = chronicle.Encode(chronicles...)
}

// stops returns the moments at which the page pauses and shows a caption while it plays an incident. Each quotes log
// lines, which are slow to read again, so only the worst and the earliest incidents get stops.
func (s *stopWriter) stops(n *incidents.Incident, points []turning.Point, rank int) (all []report.Stop) {
	selected := n.Main || rank <= quotedIncidents || s.early[n]
	if !s.wanted || !selected || len(points) == 0 {
		return nil
	}
	for i, observed := range s.Observed(n, points) {
		stop := s.stop(n, points[i])
		stop.Minor = turning.Minor(points, i)
		for _, p := range observed {
			stop.Observed = append(stop.Observed, s.stop(n, p))
		}
		all = append(all, stop)
	}
	// Few of very many incidents are ever watched, so the lesser ones quote only the lines of their stops.
	moreLines := 0
	if rank <= richStories {
		moreLines = linesBetweenStops
	}
	teller := story.Teller{Finder: s.Finder, Words: s.words, Lines: s.reader}
	if c := teller.Of(n, points, moreLines); c != nil {
		all[0].Story = chronicle.Encode(c)
	}
	return all
}

func (s *stopWriter) stop(n *incidents.Incident, p turning.Point) report.Stop {
	stop := report.Stop{At: Stamp(p.At), Ahead: s.ahead(p.Place, n.Cluster), Note: s.words.Note(p.Says)}
	stop.Phase, stop.Diagram, stop.Lines = p.Phase, string(p.Diagram), s.lines(p)
	if p.Phase != trace.PhaseEnd && p.Phase != trace.PhaseBefore {
		stop.Waiting = s.waiting(n, p.At)
	}
	stop.Caption = s.words.Caption(p.Says, len(stop.Lines) > 0)
	for _, about := range p.Subjects {
		subject := trace.StopSubject{Node: s.id(about.Node), Peer: s.id(about.Peer), Part: about.Part, Tablet: about.Tablet}
		// The names of nodes need no phrase, since the page finds them in any text.
		isNode := about.Part == "" && about.Peer == roster.None && s.Nodes[about.Node].Kind != trace.Client
		if !isNode {
			subject.Phrase = s.words.Phrase(p.Says)
		}
		stop.Subjects = append(stop.Subjects, subject)
	}
	if len(stop.Subjects) > 0 {
		stop.Subjects[0].Words = s.words.Label(*cmp.Or(p.Marked, &p.Says))
	}
	return stop
}

// waiting returns the slow requests of an incident that had begun at the given time, and had not ended before it.
func (s *stopWriter) waiting(n *incidents.Incident, at corrected.Time) (all []trace.WaitingRequest) {
	for _, o := range n.Observed {
		for _, f := range o.Requests {
			// Requests that wait for the same thing are logged within milliseconds of each other.
			if f.Began() < at && at <= f.At+threshold.ReorderWindow {
				all = append(all, trace.WaitingRequest{Node: s.id(f.Node), Name: o.RequestName(), Waited: trace.Time(at.Sub(f.Began()))})
			}
		}
	}
	return all
}

func (s *stopWriter) id(n roster.NodeIndex) string {
	if n == roster.None {
		return ""
	}
	return s.Nodes[n].ID
}

// ahead counts the cluster's events that come after the given position in the trace, but have the same timestamp. A time
// alone would not tell the page between which of those events to pause.
func (s *stopWriter) ahead(p turning.Place, cluster int) (count int) {
	for _, e := range s.Trace.Events[p.After+1:] {
		if s.Origin.Add(int64(e.At)) != p.At {
			break
		}
		if s.Trace.Node(e.Node).Cluster == cluster {
			count++
		}
	}
	return count
}

// lines returns the log lines to show at a turning point. For a node that fell silent, it prefers the node's last line
// before the silence and its first line afterwards. If there is no such pair, it adds up to two lines that the point
// cites, unless the point is marked as Unproven.
func (s *stopWriter) lines(p turning.Point) (all []trace.LogLine) {
	if p.Silence != nil {
		all = s.reader.AroundSilence(p.Silence.Node, p.Silence.At)
	}
	if len(all) == 2 || len(p.Says.Lines) == 0 || p.Unproven {
		return all
	}
	refs := p.Says.Lines[:1:1]
	if p.Second != nil {
		refs = append(refs, *p.Second)
	}
	return s.reader.Append(all, refs...)
}
