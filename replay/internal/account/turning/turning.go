// Package turning is the stage of an import that finds an incident's turning points: the few instants at which somebody
// who steps through it should stop. It infers nothing. The incident's claims say what happened, and the trace says where
// the picture shows that, and what else it shows then.
package turning

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/verify"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// MaxPoints is how many points an incident has at most.
const MaxPoints = 12

// Point is one turning point.
type Point struct {
	Place
	Phase    trace.Phase
	Says     claim.Claim // its first line is the one to show
	Subjects []Subject
	Diagram  query.Diagram
	Silence  *Silence // from which it is inferred, nil for none
	// Second is a line to show below the first, where the two enclose what is inferred.
	Second *logfile.Ref
	// Marked is the claim whose label stands beside the first subject, if that is not Says.
	Marked *claim.Claim

	// Quotable says that its first line shows it. No one line shows a silence or a state, nor does one from long before.
	Quotable bool

	// Unproven says that its first line is not even worth a look: it is only the first of a process, or old.
	Unproven bool

	need need
}

// Key returns the places of the few points that tell an incident between its cause and its end state.
func Key(points []Point) (places []int) {
	const most = 7
	for i, p := range points {
		saysLittle := p.Says.Kind == claim.NowAsks || p.Says.Kind == claim.NowOver && len(points) > most
		if p.Phase != trace.PhaseBefore && p.Phase != trace.PhaseEnd && p.need < optional && !saysLittle {
			places = append(places, i)
		}
	}
	slices.SortStableFunc(places, func(a, b int) int { return cmp.Compare(points[a].need, points[b].need) })
	return places[:min(len(places), most)]
}

// Minor reports whether a point adds little to the one before: it is routine, it only shows how the fault before it
// was noticed, or the picture has not changed. A fault, the first and the last never do.
func Minor(points []Point, i int) bool {
	p := &points[i]
	if i == 0 || i == len(points)-1 || p.need == essential || p.Phase == trace.PhaseFault {
		return false
	}
	routine := p.need == optional || p.need == useful && p.Phase == trace.PhaseRebuilt
	noticesFault := p.Says.Kind == claim.NowUnreached && points[i-1].Phase == trace.PhaseFault
	return routine || noticesFault || p.After == points[i-1].After
}

// Place is an instant of the trace. Events of one time may lie on both sides of it.
type Place struct {
	At    corrected.Time
	After trace.EventID // the last event that has happened
}

func (p Place) compare(other Place) int {
	return cmp.Or(cmp.Compare(p.At, other.At), cmp.Compare(p.After, other.After))
}

// Subject is a node, or with a Peer the link between two.
type Subject struct{ Node, Peer roster.NodeIndex }

// Silence is a time in which a node wrote nothing, by one moment in it.
type Silence struct {
	Node roster.NodeIndex
	At   corrected.Time
}

// need says which points go first where there are too many.
type need uint8

const (
	essential need = iota
	important
	useful
	optional
)

// Input is what the stages before have made.
type Input struct {
	incidents.Input
	Incidents []*incidents.Incident // all, by time
	Trace     *trace.Trace
	Refs      []logfile.Ref // the line of each event
	Origin    corrected.Time
	Checker   *verify.Checker
}

// search gathers the points of one incident.
type search struct {
	*Finder
	incident *incidents.Incident
	cluster  *clusterEvents
	diagram  query.Diagram
	began    Place          // of the first fault
	horizon  corrected.Time // from which on what happens belongs to the next incident, or to the teardown
	// nextFault is where another incident's fault begins, while the harm of this one may last. Else it is the horizon.
	nextFault corrected.Time
	points    []Point
	returned  map[roster.NodeIndex]Place // the nodes whose fault has ended
}

// Points returns those of an incident, in the order of time.
func (f *Finder) Points(n *incidents.Incident) []Point {
	s := &search{
		Finder:   f,
		incident: n,
		cluster:  f.clusters[n.Cluster],
		began:    f.placeAt(n.From),
		returned: map[roster.NodeIndex]Place{},
	}
	if s.cluster == nil {
		return nil
	}
	if n.Harm != nil || s.onlyOfServers() {
		s.diagram = query.TabletsDiagram
	}
	s.horizon = s.findHorizon()
	s.nextFault = s.findNextFault()

	s.addFaults()
	s.addGaps()
	s.addCampaigns()
	s.addNoticing()
	s.addElections()
	s.addStepDowns()
	s.addTablets()
	s.addUnled()
	s.addClients()
	s.addFindings()
	s.addRebuilding()
	s.keepMostNeeded(MaxPoints - 2)
	s.addEnd()
	s.addBefore()
	return s.points
}

// onlyOfServers reports whether none but tablet servers had the incident's cause.
func (s *search) onlyOfServers() bool {
	isOther := func(n roster.NodeIndex) bool { return s.Nodes[n].Kind != trace.TabletServer }
	nodes := s.incident.Cause.Had()
	return len(nodes) > 0 && !slices.ContainsFunc(nodes, isOther) && s.tabletsAt(s.began).Tablets > 0
}

// aftermath is for how long after an incident lines are taken to be of its recovery.
const aftermath = 60_000_000

func (s *search) findHorizon() corrected.Time {
	n := s.incident
	horizon := n.To + aftermath
	if teardown, ok := s.Causes.Teardown[n.Cluster]; ok && teardown > n.To {
		horizon = min(horizon, teardown-1)
	}
	for _, next := range s.Incidents {
		if next.Cluster == n.Cluster && next.From > n.To {
			return min(horizon, next.From-1)
		}
	}
	return horizon
}

func (s *search) findNextFault() corrected.Time {
	n := s.incident
	over := n.From
	for _, f := range n.Faults {
		if f.Span().Open {
			return s.horizon
		}
		over = max(over, f.To()-threshold.CauseEstimate)
	}
	for _, next := range s.Incidents {
		if next.Cluster == n.Cluster && next.From > over {
			return min(s.horizon, next.From-1)
		}
	}
	return s.horizon
}

// add keeps a point whose claim passes its check. Without subjects it is about the first node of its claim.
func (s *search) add(p Point) {
	if p.Subjects == nil {
		p.Subjects = s.subjects(p.Says.Nodes[:min(1, len(p.Says.Nodes))]...)
	}
	if len(p.Subjects) == 0 {
		p.Subjects = s.subjects(s.incident.Cause.Nodes...)
	}
	if len(p.Subjects) == 0 {
		p.Subjects = s.subjects(s.cluster.servers...)
	}
	if p.Diagram == query.NoDiagram {
		p.Diagram = s.diagram
	}
	p.Says.Lines = slices.DeleteFunc(slices.Clone(p.Says.Lines), func(line logfile.Ref) bool { return line.Log < 0 })
	fact := s.factOf(p.Says.Lines)
	p.Unproven = p.Phase == trace.PhaseHarm && (fact != nil && fact.Kind == text.Start || s.citesOldLine(p))
	p.Quotable = s.isQuotable(p)
	if p.Says.Kind != claim.Withheld && s.Checker.Passes(p.Says) {
		s.points = append(s.points, p)
	}
}

func (s *search) isQuotable(p Point) bool {
	switch p.Says.Kind {
	case claim.NowStarts: // the line is just the first of a process, unless it has the new UUID
		return p.Says.Value("wiped") == claim.Flag(true) && len(p.Says.Lines) > 1
	case claim.NowTabletsUnled:
		return false
	}
	fact := s.factOf(p.Says.Lines)
	if fact != nil && fact.Kind == text.Start {
		return false
	}
	longBefore := p.Phase != trace.PhaseFault && s.citesOldLine(p)
	return p.Silence == nil && p.Second == nil && p.Phase != trace.PhaseEnd && !longBefore
}

// citesOldLine reports whether a point's first line was written well before it.
func (s *search) citesOldLine(p Point) bool {
	at, dated := s.timeOfLine(p.Says.Lines)
	return dated && p.At.Sub(at) > 2*threshold.CauseEstimate
}

// subjects returns the first few of some nodes that the trace has.
func (s *search) subjects(nodes ...roster.NodeIndex) (all []Subject) {
	const most = 3
	for _, n := range nodes {
		if s.inTrace(n) && len(all) < most {
			all = append(all, Subject{Node: n, Peer: roster.None})
		}
	}
	return all
}

// keepMostNeeded drops the points beyond a number, and puts the rest in order.
func (s *search) keepMostNeeded(most int) {
	byPlace := func(a, b Point) int { return a.compare(b.Place) }
	order := make([]int, len(s.points)) // of equal places, the point that was added first stays first
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(s.points[a].need, s.points[b].need) })
	order = order[:min(len(order), most)]
	slices.Sort(order)
	var kept []Point
	for _, i := range order {
		kept = append(kept, s.points[i])
	}
	slices.SortStableFunc(kept, byPlace)
	s.points = kept
}

// last returns the later of two places.
func last(a, b Place) Place {
	if a.compare(b) < 0 {
		return b
	}
	return a
}
