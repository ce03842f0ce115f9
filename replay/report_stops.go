package replay

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/account/turning"
	"tabletop/replay/internal/account/words"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/report"
)

// firstWithStops is how many of the earliest incidents get stops, beside the worst. The page lists the earliest.
const firstWithStops = 60

// stopTeller puts turning points into words.
type stopTeller struct {
	*turning.Finder
	words  *words.Writer
	quoter *quoter
	wanted bool // stops were asked for
	early  map[*incidents.Incident]bool
}

// newStopTeller returns nil if there is no incident. They are in the order of time.
func (m *inference) newStopTeller(done *Import, in incidents.Input, all []*incidents.Incident, o Options) *stopTeller {
	if len(all) == 0 {
		return nil
	}
	s := &stopTeller{
		Finder: turning.NewFinder(turning.Input{
			Input:     in,
			Incidents: all,
			Trace:     done.Trace,
			Refs:      done.refs,
			Origin:    m.origin,
			Checker:   m.Checker,
		}),
		words:  m.words.For(slices.Concat(done.stageNodes, m.Causes.Outsiders)).Rounding(),
		quoter: done.newQuoter(),
		wanted: o.Stops && done.made != nil,
		early:  map[*incidents.Incident]bool{},
	}
	for _, n := range all[:min(len(all), firstWithStops)] {
		s.early[n] = true
	}
	return s
}

// stops returns those of an incident that is among the worst or the earliest. Each reads the files again.
func (s *stopTeller) stops(n *incidents.Incident, points []turning.Point, amongWorst bool) (all []report.Stop) {
	if !s.wanted || !amongWorst && !s.early[n] {
		return nil
	}
	for i, p := range points {
		stop := report.Stop{At: stamp(p.At), Ahead: s.ahead(p.Place, n.Cluster), Note: s.words.Note(p.Says)}
		stop.Phase, stop.Diagram, stop.Minor = p.Phase, string(p.Diagram), turning.Minor(points, i)
		stop.Lines = s.lines(p, n.Cluster)
		stop.Caption = s.words.Caption(p.Says, len(stop.Lines) > 0)
		for _, about := range p.Subjects {
			stop.Subjects = append(stop.Subjects, trace.StopSubject{Node: s.id(about.Node), Peer: s.id(about.Peer)})
		}
		if len(stop.Subjects) > 0 {
			stop.Subjects[0].Words = s.words.Label(*cmp.Or(p.Marked, &p.Says))
		}
		all = append(all, stop)
	}
	return all
}

func (s *stopTeller) id(n roster.NodeIndex) string {
	if n == roster.None {
		return ""
	}
	return s.Nodes[n].ID
}

// ahead counts the events of a cluster that have the time of a place, and come after it.
func (s *stopTeller) ahead(p turning.Place, cluster int) (count int) {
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

// lines returns the lines on both sides of a point's silence. Where that has fewer, or there is none, it returns the
// line that decides the point.
func (s *stopTeller) lines(p turning.Point, cluster int) (all []trace.LogLine) {
	if p.Silence != nil {
		all = s.quoter.aroundSilence(p.Silence.Node, p.Silence.At)
	}
	if len(all) == 2 || len(p.Says.Lines) == 0 || p.Unproven {
		return all
	}
	refs := p.Says.Lines[:1:1]
	if p.Second != nil {
		refs = append(refs, *p.Second)
	}
	return s.quoter.adding(all, cluster, refs...)
}
