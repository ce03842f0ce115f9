package turning

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// This file builds an incident's first and last points, which describe the state of the whole cluster.

// addBefore inserts a first point that shows the cluster just before the incident, if anything is known about it by
// then.
func (s *search) addBefore() {
	if len(s.points) == 0 {
		return
	}
	first := s.points[0].Place
	if s.began.compare(first) < 0 {
		first = s.began
	}
	if s.incident.From < first.At {
		first = s.placeAt(s.incident.From)
	}
	if harm := s.incident.Harm; harm != nil && harm.Began() < first.At {
		first = s.placeAt(harm.Began())
	}
	place := s.justBefore(first)
	// If several nodes stopped together, the fault is shown when the last of them stops. Move further back, to a time
	// when all of those nodes were still running.
	for _, n := range s.incident.Faults[0].Had() {
		if d := s.stateAfter(place.After, n); d.stopped() && stopsProcess(s.incident.Faults[0]) {
			place = s.justBefore(Place{At: s.timeOf(d.process.Source), After: d.process.Source})
		}
	}
	place = s.beforeNewTerm(s.whileLeading(s.whileSurelyRunning(place)))
	if place.After < s.cluster.first {
		return
	}
	rest := s.points
	s.points = nil
	s.addState(place, trace.PhaseBefore, claim.NowBefore)
	s.points = append(s.points, rest...)
}

// whileSurelyRunning helps to choose the moment that shows the cluster before a crash. The node may have crashed long
// before the trace says so, and in that case the position is moved back to the node's last log line. The position never
// moves back past an event that changes any node's process, role or leader.
func (s *search) whileSurelyRunning(p Place) Place {
	first := s.points[0]
	if first.Says.Kind != claim.NowCrashed || first.At.Sub(s.incident.From) <= noticeablyLater {
		return p
	}
	// If the whole cluster stopped, there is no need to move back. Such a fault is already dated at the last line that
	// any node logged.
	if s.incident.Faults[0].Whole != nil {
		return p
	}
	heard := s.Evidence.Own(first.Says.Nodes[0]).Until(p.At).Last()
	if heard == nil {
		return p
	}
	earlier := s.placeAt(heard.At)
	for e := range s.within(s.cluster.changes, heard.At, p.At) {
		if e <= p.After {
			earlier = last(earlier, s.placeOf(e))
		}
	}
	return earlier
}

// whileLeading helps to choose the moment that shows the cluster before its leader failed. If the trace already shows no
// leader at the given position, it returns the last position at which the failed node was known to lead.
func (s *search) whileLeading(p Place) Place {
	if s.leaderAfter(p.After, anyLeader) != roster.None {
		return p
	}
	for _, g := range s.Leadership.Groups {
		if g.Cluster != s.incident.Cluster || !g.Main() || g.GapAt(p.At) != nil {
			continue
		}
		l := g.Latest(p.At)
		vanished := l != nil && !l.SteppedDown && l.To <= p.At
		if vanished && s.incident.Faults[0].Shares(claim.Nodes{l.Node}) {
			return s.placeAt(max(l.From, l.To-1))
		}
	}
	return p
}

// beforeNewTerm moves a position back to before the incident's first election. With timestamps in whole seconds, an
// election can appear to precede the fault that caused it.
func (s *search) beforeNewTerm(p Place) Place {
	const second = 1_000_000
	if len(s.incident.Changes) == 0 || s.incident.Changes[0].To() > p.At+second {
		return p
	}
	oldTerm := s.stateAfter(s.placeAt(p.At-second).After, s.incident.Changes[0].Nodes[0]).term
	for e := range s.within(s.cluster.changes, p.At-second, p.At) {
		term := s.stateAfter(e, nodeIndex(s.Trace.Events[e].Node)).term
		if e <= p.After && oldTerm.Known() && term.V > oldTerm.V {
			return s.justBefore(Place{At: s.timeOf(e), After: e})
		}
	}
	return p
}

// justBefore returns a position 100 microseconds before the given one. The margin skips inferred events, which are
// placed just before the event that implies them. At the very start of the trace, it steps back by only one event.
func (s *search) justBefore(p Place) Place {
	const alongWith = 100
	if earlier := s.placeAt(p.At - alongWith); earlier.At < p.At && earlier.After >= s.cluster.first {
		return earlier
	}
	return Place{At: p.At, After: p.After - 1}
}

// addEnd adds the last point, which shows the cluster after its recovery, or else at the end of the logs.
func (s *search) addEnd() {
	n := s.incident
	lastPoint := s.began
	if len(s.points) > 0 {
		lastPoint = s.points[len(s.points)-1].Place
	}
	place := last(s.placeAt(min(n.To, s.nextFault)), lastPoint)
	// Place the incident's end after the last wrong answer. Such an answer can reach its client after the stale node has
	// already caught up.
	for _, i := range n.Findings {
		if f := &s.Findings[i]; check.Contradicts(f.Kind) && f.Exact {
			place = last(place, s.placeAt(min(s.horizon, f.Claim.To())))
		}
	}
	healthy, recovered := s.recovery()
	if recovered {
		place = last(healthy, lastPoint)
		for _, election := range s.awaitedLeaders(healthy) {
			place = last(place, s.placeOf(election))
		}
	}
	place = last(place, s.rejoined(place))

	kind := claim.NowAfter
	// The page draws a disk as slow until its last slow sync is over, so place the incident's end just after that sync.
	if n.Cause.Cause == report.CauseSlowDisk {
		kind, place = claim.NowAfterLastSign, last(place, s.placeAt(n.Cause.To()+1))
	}
	logsEnd := s.placeAt(max(s.timeOf(s.cluster.last), s.Leadership.End(n.Cluster), s.Evidence.End(s.anyNode())))
	if !recovered && s.isOpen() {
		kind = claim.NowUnended
		if logsEnd.At <= s.horizon || len(n.Obstacles) > 0 {
			place = last(place, logsEnd)
		}
	}
	if kind == claim.NowAfter && place.At > s.nextFault && s.nextFault < n.To {
		kind = claim.NowNextBegun
	}
	if place.At >= logsEnd.At-threshold.ReorderWindow {
		kind, place = claim.NowLogsEnd, last(place, logsEnd)
	}
	i := slices.IndexFunc(n.Faults, func(f *cause.Fault) bool { return s.lastsUnseen(f, place) })
	if i >= 0 && n.Harm == nil {
		s.addUnended(n.Faults[i], place)
		return
	}
	s.addState(place, trace.PhaseEnd, kind)
}

// lastsUnseen reports whether a fault may still continue although its nodes are running at the given position, as with a
// full disk. A caption that said only that the nodes are running would wrongly suggest a recovery.
func (s *search) lastsUnseen(f *cause.Fault, p Place) bool {
	stopped := func(n roster.NodeIndex) bool { return s.stateAfter(p.After, n).stopped() }
	unended := f.Span().Open || f.Kind == claim.NoSpaceEndUnlogged
	return unended && len(f.Had()) > 0 && !slices.ContainsFunc(f.Had(), stopped)
}

func (s *search) addUnended(f *cause.Fault, place Place) {
	beginning := s.beginning(f)
	says := claim.New(claim.NowFaultUnended).Of(f.Had()...).By(f.Lines...)
	if s.cluster.group != 0 && s.diagram != query.TabletsDiagram {
		says = says.With("state", s.raftState(place, trace.PhaseEnd).parts)
	}
	s.add(Point{Place: place, Phase: trace.PhaseEnd, Says: says, Subjects: beginning.Subjects, Marked: &beginning.Says})
}

func (s *search) anyNode() roster.NodeIndex { return nodeIndex(s.Trace.Events[s.cluster.first].Node) }

// isOpen reports whether the incident still has a fault, a leaderless interval or another problem when the logs end.
func (s *search) isOpen() bool {
	n := s.incident
	return len(n.Obstacles) > 0 || slices.ContainsFunc(n.Faults, func(f *cause.Fault) bool { return f.Span().Open }) ||
		slices.ContainsFunc(n.Gaps, func(g *leadership.Gap) bool { return g.Span().Open })
}

// rejoined returns the position in the trace by which the running voters follow the leader again. It searches only a
// short time ahead of the given position, and returns that position unchanged if no voter rejoins.
func (s *search) rejoined(from Place) Place {
	leader := s.leaderAfter(from.After, runs)
	place := from
	for _, n := range s.cluster.servers {
		d := s.stateAfter(from.After, n)
		if leader == roster.None || n == leader || !s.isVoter(n) {
			continue
		}
		alreadyFollows := d.has(trace.Follower) && d.follows() == leader
		if d.stopped() || alreadyFollows {
			continue
		}
		until := from.At + threshold.TooLate
		if _, hadFault := s.returned[n]; hadFault {
			until = from.At + threshold.RejoinTime
		}
		isLeader := func(v uint64) bool { return trace.NodeID(v) == nodeID(leader) }
		if e, ok := s.firstChange(n, trace.FieldLeader, from.At, min(until, s.nextFault), isLeader); ok {
			place = last(place, s.placeOf(e))
		}
	}
	return place
}

func runs(_ roster.NodeIndex, d nodeState) bool { return !d.stopped() && !d.unreached }

// state describes a whole cluster at one position in the trace, with the evidence to show for it.
type state struct {
	parts    claim.Claims
	subjects claim.Nodes
	sources  []trace.EventID // sources has the events that led to this state, with the most relevant first.
	lines    []logfile.Ref   // If set, these log lines are quoted instead of the lines behind the events above.
	silence  *Silence        // If the cluster recovered because a paused node woke, this is the gap in its log.
}

func (s *search) addState(place Place, phase trace.Phase, kind claim.Kind) {
	var now state
	ofTablets := s.diagram == query.TabletsDiagram && s.tabletsAt(place).Tablets > 0
	switch {
	case ofTablets && phase == trace.PhaseBefore && s.noticedLate():
		now = s.tabletsState(place, phase)
		now.parts[0] = now.parts[0].With("unknown", claim.Flag(true))
	case ofTablets:
		now = s.tabletsState(place, phase)
	case s.cluster.group != 0:
		now = s.raftState(place, phase)
	}
	s.addProcesses(&now, place)
	if len(now.parts) == 0 {
		return
	}
	line := s.lineOfState(now, place, phase)
	if line.Log < 0 && phase == trace.PhaseBefore {
		return
	}
	says := claim.New(kind).With("state", now.parts).With("ofTablets", claim.Flag(ofTablets)).By(line)
	says = says.With("noticedLate", claim.Flag(s.noticedLate()))
	p := Point{Place: place, Phase: phase, Says: says, Subjects: s.subjects(now.subjects...), Silence: now.silence}
	if kind == claim.NowLogsEnd && len(s.incident.Obstacles) > 0 {
		s.showObstacle(&p)
	}
	s.add(p)
}

// noticedLate reports whether the incident's first fault may have begun well before the logs first show it.
func (s *search) noticedLate() bool {
	first := s.incident.Faults[0]
	return first.Span().From.Bound == claim.Upper || first.Kind == claim.StoppedAnswering
}

// showObstacle adds to an incident's final caption the reason why the cluster has not recovered. It prefers a reason
// that the page does not already draw, such as a master that runs but cannot vote.
func (s *search) showObstacle(p *Point) {
	shown := s.incident.Obstacles[0].Claim
	for _, o := range s.incident.Obstacles {
		if o.Kind == claim.LacksVote || o.Kind == claim.LacksServers {
			shown, p.Marked, p.Subjects = o.Claim, &o.Claim, s.subjects(o.Nodes...)
			break
		}
	}
	p.Says = p.Says.With("obstacle", shown).With("ofTablets", nil)
}

// tabletsState describes the health of all tablets at a position in the trace. At the end of an incident it also chooses
// the evidence to quote. If tablets are still unhealthy, that is the fault's log lines. If they recovered because a
// paused node woke, it is the lines around the pause.
func (s *search) tabletsState(place Place, phase trace.Phase) state {
	all := s.tabletsAt(place)
	now := state{parts: claim.Claims{all.claim()}, sources: []trace.EventID{s.Tables.LastChange(place.After)}}
	healthy, recovered := s.recovery()
	switch {
	case phase != trace.PhaseEnd:
	case all.Health() != query.Healthy:
		now.lines = s.incident.Cause.Lines
	case recovered && len(s.awaitedLeaders(healthy)) == 0:
		for _, p := range s.points {
			if p.Says.Kind == claim.NowWakes && p.At+threshold.TooLate >= healthy.At {
				now.silence = p.Silence
			}
		}
	}
	return now
}

func (s *search) raftState(place Place, phase trace.Phase) (now state) {
	leader := s.leaderAfter(place.After, runs)
	if leader == roster.None {
		return state{parts: claim.Claims{claim.New(claim.NowNoLeader)}}
	}
	own := s.stateAfter(place.After, leader)
	now.sources = []trace.EventID{own.role.Source}
	var followers claim.Nodes
	for _, n := range s.cluster.servers {
		d := s.stateAfter(place.After, n)
		followsLeader := d.has(trace.Follower) && d.follows() == leader
		if n == leader || !runs(n, d) || !followsLeader || s.Evidence.Sealed(n, place.At) {
			continue
		}
		followers = append(followers, n)
		// Cite the last follower to rejoin, since that completes the recovery.
		if phase == trace.PhaseEnd && d.leader.Source > now.sources[0] {
			now.sources = slices.Insert(now.sources, 0, d.leader.Source)
		}
	}
	says := claim.New(claim.NowLeads).Of(leader).With("term", own.termValue()).With("followers", followers)
	if s.Trace.Events[own.role.Source].Prov == trace.Inferred {
		says = says.Known(claim.Inferred)
	}
	now.parts, now.subjects = claim.Claims{says}, claim.Nodes{leader}
	return now
}

// addProcesses extends the description of a cluster with the nodes that are down, paused or unreachable. It also lists
// the running nodes if the description was empty so far.
func (s *search) addProcesses(now *state, place Place) {
	byProcess := map[trace.Process]claim.Nodes{}
	var unreached claim.Nodes
	for _, n := range s.cluster.servers {
		if d := s.stateAfter(place.After, n); d.unreached && !d.stopped() {
			unreached = append(unreached, n)
		} else if d.process.Known() {
			byProcess[trace.Process(d.process.V)] = append(byProcess[trace.Process(d.process.V)], n)
		}
	}
	describe := func(p trace.Process, kind claim.Kind) {
		if nodes := byProcess[p]; len(nodes) > 0 {
			now.parts = append(now.parts, claim.New(kind).Of(nodes...))
		}
	}
	if len(now.parts) == 0 {
		describe(trace.Running, claim.NowRunning)
	}
	describe(trace.Crashed, claim.NowDown)
	describe(trace.Paused, claim.NowStillPaused)
	if len(unreached) > 0 {
		now.parts = append(now.parts, claim.New(claim.EndUnreached).Of(unreached...))
	}
}

// anyRuns reports whether any server that has a log is running at the given position.
func (s *search) anyRuns(p Place) bool {
	return slices.ContainsFunc(s.cluster.servers, func(n roster.NodeIndex) bool {
		return s.Nodes[n].HasLines && !s.stateAfter(p.After, n).stopped()
	})
}

// lineOfState chooses the log line to quote for a cluster's state. It prefers the line that led to the state, and falls
// back to a node's most recent line.
func (s *search) lineOfState(now state, place Place, phase trace.Phase) logfile.Ref {
	if len(now.lines) > 0 {
		return now.lines[0]
	}
	for _, e := range now.sources {
		if e != trace.NoEvent && s.Refs[e].Log >= 0 {
			return s.Refs[e]
		}
	}
	for _, n := range slices.Concat(s.incident.Cause.Had(), s.cluster.servers) {
		longGone := phase == trace.PhaseEnd && s.stateAfter(place.After, n).stopped()
		if !s.inTrace(n) {
			continue
		}
		if longGone && s.anyRuns(place) {
			continue
		}
		until := place.At
		// The quote should show the cluster before the incident. A faulty node's last lines may already be about the
		// fault, so look a little earlier.
		if phase == trace.PhaseBefore && slices.Contains(s.incident.Cause.Had(), n) {
			until -= threshold.TooLate
		}
		if f := s.Evidence.Own(n).Until(until).Last(); f != nil {
			return f.Ref
		}
	}
	return logfile.NoLine
}
