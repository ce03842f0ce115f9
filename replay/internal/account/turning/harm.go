package turning

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/infer/analyze"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
)

// This file finds the turning points at which clients are harmed, and at which Kudu's masters rebuild their state.

// addStep adds a point that uses an existing claim as its caption, at the time when the picture shows that claim best.
func (s *search) addStep(says claim.Claim, phase trace.Phase, diagram query.Diagram, priority priority) {
	place := s.placeAt(max(says.ShownAt, says.From()))
	p := Point{Place: place, Phase: phase, Says: says, Diagram: diagram, priority: priority}
	p.Subjects = s.subjects(says.Nodes...)
	if fact := s.factOf(says.Lines); fact != nil && len(p.Subjects) == 0 {
		p.Subjects = s.subjects(fact.Node)
	}
	s.add(p)
}

// addRebuilding adds points for Kudu's masters rebuilding their in-memory state, and for what went wrong meanwhile.
func (s *search) addRebuilding() {
	diagram := query.NoDiagram
	isLoggedTabletServer := func(n roster.NodeIndex) bool { return !s.isVoter(n) && s.Nodes[n].HasLines }
	if slices.ContainsFunc(s.cluster.servers, isLoggedTabletServer) {
		// The map diagram shows the tablet reports that masters receive. We know those only from tablet servers' logs.
		diagram = query.MapDiagram
	}
	for _, says := range s.incident.MasterEvents {
		if says.Kind == claim.LedWithoutServers {
			s.addStep(says, trace.PhaseHarm, diagram, important)
		} else {
			s.addStep(says, trace.PhaseHarm, query.NoDiagram, essential)
		}
	}
	rebuilt, _ := s.incident.SoftState.Value("parts").(claim.Claims)
	for _, says := range rebuilt {
		switch {
		case says.Kind == claim.ChangeCompleted && says.Value("pending") != claim.Flag(true):
			s.addStep(says, trace.PhaseRebuilt, diagram, optional)
		case says.Value("none") == nil:
			s.addStep(says, trace.PhaseRebuilt, diagram, useful)
		}
	}
}

// addClients adds points for the first wrong answer and for the first failed request, preferably one sent to a faulty
// node.
func (s *search) addClients() {
	n := s.incident
	if i := slices.IndexFunc(n.Findings, func(i int) bool { return check.Contradicts(s.Findings[i].Kind) }); i >= 0 {
		s.addWrongAnswer(&s.Findings[n.Findings[i]])
	}
	if len(n.Failed) == 0 {
		return
	}
	afterFault := func(c incidents.Call) bool { return c.To > s.began.At }
	atFault := func(c incidents.Call) bool { return afterFault(c) && slices.Contains(n.Cause.Had(), c.Server) }
	i := slices.IndexFunc(n.Failed, atFault)
	if i < 0 {
		i = max(0, slices.IndexFunc(n.Failed, afterFault))
	}
	s.addFailedCall(n.Failed[i])
}

func (s *search) addWrongAnswer(f *analyze.Finding) {
	if f.Claim.Kind == claim.UndatedAnswer {
		says := f.Claim.As(claim.NowUndatedAnswer)
		s.add(Point{Place: s.placeAt(f.Claim.From()), Phase: trace.PhaseHarm, Says: says, priority: essential})
		return
	}
	for _, e := range slices.Backward(f.Events) {
		answer := &s.Trace.Events[e]
		if answer.Kind != trace.Return || answer.Cause == trace.NoEvent {
			continue
		}
		says := s.ofEvent(claim.NowWrongAnswer, e).Of(nodeIndex(answer.Node)).
			With("operation", claim.Quote(s.Trace.Text(s.Trace.Events[answer.Cause].Text))).
			With("result", claim.Quote(s.Trace.Text(answer.Text))).
			With("why", incidents.Gist(f)).
			With("serverUnknown", claim.Flag(answer.Peer == 0))
		if answer.Peer != 0 {
			says = says.Of(nodeIndex(answer.Node), nodeIndex(answer.Peer))
		}
		s.addWhatMakesItWrong(f, answer.Cause)
		s.add(Point{Place: Place{At: s.timeOf(e), After: e}, Phase: trace.PhaseHarm, Says: says, priority: essential})
		return
	}
	s.addStep(incidents.Gist(f).Shown(f.Claim.To()), trace.PhaseHarm, query.NoDiagram, essential)
}

// addWhatMakesItWrong adds turning points that show why a client's answer was wrong. The first is the earlier,
// acknowledged write that the answer contradicts. If two nodes were leading when the client sent its request, that
// request is shown too.
func (s *search) addWhatMakesItWrong(f *analyze.Finding, request trace.EventID) {
	add := func(e, invoke trace.EventID, says claim.Claim, subjects []Subject) {
		says = says.Of(nodeIndex(s.Trace.Events[e].Node)).
			With("operation", claim.Quote(s.Trace.Text(s.Trace.Events[invoke].Text)))
		if e > s.began.After {
			place := Place{At: s.timeOf(e), After: e}
			s.add(Point{Place: place, Phase: trace.PhaseHarm, Says: says, Subjects: subjects, priority: important})
		}
	}
	for _, e := range slices.Backward(f.Events) {
		write := &s.Trace.Events[e]
		isAnswer := write.Kind == trace.Return && write.Cause != trace.NoEvent
		if e < request && isAnswer && s.Trace.Text(write.Text) == vocab.ResultOK {
			add(e, write.Cause, s.ofEvent(claim.NowAcknowledged, e), nil)
			break
		}
	}
	isOther := func(n roster.NodeIndex) bool { return !s.stateAfter(request, n).has(trace.Leader) }
	if leaders := slices.DeleteFunc(slices.Clone(s.cluster.servers), isOther); len(leaders) == 2 {
		add(request, request, s.ofEvent(claim.NowAsks, request).With("leaders", leaders), s.subjects(leaders...))
	}
}

func (s *search) addFailedCall(call incidents.Call) {
	const noticeableWait = 100_000
	waited := call.To.Sub(call.From)
	says := claim.New(claim.NowGivesUp).During(call.To, call.To).By(call.Line).
		With("timedOut", claim.Flag(call.TimedOut)).
		With("waited", claim.If(waited >= noticeableWait, claim.Exactly(waited))).
		With("failed", claim.Counted(len(s.incident.Failed)))
	if call.Server != roster.None {
		says = says.Of(call.Server)
	}
	p := Point{Place: s.placeAt(call.To), Phase: trace.PhaseHarm, Says: says, priority: essential}
	if e, ok := s.eventOf(call.Line, call.From); ok {
		invoke := &s.Trace.Events[e]
		p.Says = says.With("operation", claim.Quote(s.Trace.Text(invoke.Text)))
		p.Subjects = s.subjects(nodeIndex(invoke.Node))
	}
	s.add(p)
}

// coveredKinds lists the kinds of findings that the points about elections and peers already show.
var coveredKinds = []string{
	check.DualLeader, check.StaleLeader, check.ElectionStorm, check.BurntTerm, check.LeaderDeposed, check.PeerView,
	check.LostQuorum,
}

// addFindings adds a point for the first finding of each kind that no other point shows.
func (s *search) addFindings() {
	n := s.incident
	seen := map[string]bool{}
	for _, i := range n.Findings {
		f := &s.Findings[i]
		covered := seen[f.Kind] || n.Repeats(f) || check.Contradicts(f.Kind) || slices.Contains(coveredKinds, f.Kind)
		leaderSteppedDown := f.Claim.Kind == claim.SteppedDownForTerm && !incidents.OfOneTablet(f)
		decides := i == n.Told || leaderSteppedDown
		addsLittle := covered || !incidents.Matters(f) || incidents.OfOneTablet(f) || incidents.Slight(f)
		if !decides && addsLittle {
			continue
		}
		seen[f.Kind] = true
		p := Point{Place: s.placeAt(f.Claim.From()), Phase: trace.PhaseHarm, Says: incidents.Gist(f), priority: useful}
		// The finding's own sentence lists every type of dropped message, which is too long for a caption.
		// Only the first report gets a point, so that point gives the incident's total.
		if f.Claim.Kind == claim.ReportedDrops {
			sumsReports := len(n.Drops) > 1 || f.Claim.To().Sub(f.Claim.From()) > threshold.LateReport
			p.Says = incidents.Dropped(n.Drops).By(f.Claim.Lines...).With("inAll", claim.Flag(sumsReports))
		}
		if fact := s.factOf(f.Claim.Lines); fact != nil && f.Claim.Span().Overlaps(fact.At, fact.At) {
			p.Place = s.placeOfLine(fact.Ref, fact.At)
		}
		if f.Kind == check.SlowRequests && f.Grave {
			p.priority = important
		}
		if decides {
			p.priority = essential
		}
		if p.At <= s.horizon {
			s.add(p)
		}
	}
}
