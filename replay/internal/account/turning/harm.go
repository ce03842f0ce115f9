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
)

// The points at which clients suffer, and at which state is rebuilt.

// addStep adds a step of the evidence in its own words, where the picture shows it best.
func (s *search) addStep(says claim.Claim, phase trace.Phase, diagram query.Diagram, need need) {
	p := Point{Place: s.placeAt(max(says.ShownAt, says.From())), Phase: phase, Says: says, Diagram: diagram, need: need}
	p.Subjects = s.subjects(says.Nodes...)
	if fact := s.factOf(says.Lines); fact != nil && len(p.Subjects) == 0 {
		p.Subjects = s.subjects(fact.Node)
	}
	s.add(p)
}

// addRebuilding adds what masters rebuilt in memory, and what went wrong meanwhile.
func (s *search) addRebuilding() {
	diagram := query.NoDiagram
	if slices.ContainsFunc(s.cluster.servers, func(n roster.NodeIndex) bool { return !s.isVoter(n) && s.Nodes[n].HasLines }) {
		diagram = query.MapDiagram // only the logs of tablet servers tell of reports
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

// addClients adds the first wrong answer, and the first request that got no definite one.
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
		s.add(Point{Place: s.placeAt(f.Claim.From()), Phase: trace.PhaseHarm, Says: f.Claim.As(claim.NowUndatedAnswer), need: essential})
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
		s.add(Point{Place: Place{At: s.timeOf(e), After: e}, Phase: trace.PhaseHarm, Says: says, need: essential})
		return
	}
	s.addStep(incidents.Gist(f).Shown(f.Claim.To()), trace.PhaseHarm, query.NoDiagram, essential)
}

// addWhatMakesItWrong adds the write that a wrong answer ignores, and its request if two nodes believed to lead then.
func (s *search) addWhatMakesItWrong(f *analyze.Finding, request trace.EventID) {
	add := func(e, invoke trace.EventID, says claim.Claim, subjects []Subject) {
		says = says.Of(nodeIndex(s.Trace.Events[e].Node)).With("operation", claim.Quote(s.Trace.Text(s.Trace.Events[invoke].Text)))
		if e > s.began.After {
			s.add(Point{Place: Place{At: s.timeOf(e), After: e}, Phase: trace.PhaseHarm, Says: says, Subjects: subjects, need: important})
		}
	}
	for _, e := range slices.Backward(f.Events) {
		write := &s.Trace.Events[e]
		if e < request && write.Kind == trace.Return && write.Cause != trace.NoEvent && s.Trace.Text(write.Text) == vocab.ResultOK {
			add(e, write.Cause, s.ofEvent(claim.NowAcknowledged, e), nil)
			break
		}
	}
	isOther := func(n roster.NodeIndex) bool { return !s.drawnAfter(request, n).has(trace.Leader) }
	if leaders := slices.DeleteFunc(slices.Clone(s.cluster.servers), isOther); len(leaders) == 2 {
		add(request, request, s.ofEvent(claim.NowAsks, request).With("leaders", leaders), s.subjects(leaders...))
	}
}

func (s *search) addFailedCall(call incidents.Call) {
	const worthTelling = 100_000
	waited := call.To.Sub(call.From)
	says := claim.New(claim.NowGivesUp).During(call.To, call.To).By(call.Line).
		With("timedOut", claim.Flag(call.TimedOut)).
		With("waited", claim.If(waited >= worthTelling, claim.Exactly(waited))).
		With("failed", claim.Counted(len(s.incident.Failed)))
	if call.Server != roster.None {
		says = says.Of(call.Server)
	}
	p := Point{Place: s.placeAt(call.To), Phase: trace.PhaseHarm, Says: says, need: essential}
	if e, ok := s.eventOf(call.Line, call.From); ok {
		invoke := &s.Trace.Events[e]
		p.Says = says.With("operation", claim.Quote(s.Trace.Text(invoke.Text)))
		p.Subjects = s.subjects(nodeIndex(invoke.Node))
	}
	s.add(p)
}

// toldByOthers has the findings that the points about elections tell already.
var toldByOthers = []string{
	check.DualLeader, check.StaleLeader, check.ElectionStorm, check.BurntTerm, check.LeaderDeposed, check.PeerView,
	check.LostQuorum,
}

// addFindings adds the first finding of each other kind in its own words, at its line.
func (s *search) addFindings() {
	n := s.incident
	seen := map[string]bool{}
	for _, i := range n.Findings {
		f := &s.Findings[i]
		told := seen[f.Kind] || n.Repeats(f) || check.Contradicts(f.Kind) || slices.Contains(toldByOthers, f.Kind)
		decides := i == n.Told || f.Claim.Kind == claim.SteppedDownForTerm && !incidents.OfOneTablet(f)
		if !decides && (told || !incidents.Matters(f) || incidents.OfOneTablet(f) || incidents.Slight(f)) {
			continue
		}
		seen[f.Kind] = true
		p := Point{Place: s.placeAt(f.Claim.From()), Phase: trace.PhaseHarm, Says: incidents.Gist(f), need: useful}
		if f.Claim.Kind == claim.ReportedDrops { // its own sentence lists every type of message
			p.Says = incidents.Dropped(claim.Claims{f.Claim}).By(f.Claim.Lines...)
		}
		if fact := s.factOf(f.Claim.Lines); fact != nil && f.Claim.Span().Overlaps(fact.At, fact.At) {
			p.Place = s.placeOfLine(fact.Ref, fact.At)
		}
		if decides {
			p.need = essential
		}
		if p.At <= s.horizon {
			s.add(p)
		}
	}
}
