package story

import (
	"cmp"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/account/observe"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// This file finds the moments that no state shows: what happened to tables and members, and what the nodes logged.

// remark is a claim of the report that may get a stop.
type remark struct {
	at     corrected.Time
	phase  trace.Phase
	weight weight
	says   claim.Claim
	// standsIn is true for a harm that gets a stop only if the states show none.
	standsIn bool
}

func remarkOn(says claim.Claim, phase trace.Phase, w weight) remark {
	return remark{at: max(says.ShownAt, says.From()), phase: phase, weight: w, says: says}
}

// findRemarks returns the remarks on the story's incident. If the brief gives no cause, they are what the nodes logged.
func (s *search) findRemarks() []remark {
	if s.incident.Rolling != nil {
		return nil
	}
	return slices.Concat(s.remarksOnKudu(), s.remarksOnFindings(), s.remarksOnMembers(), s.toldToStop(), s.campaignsInVain(), s.lastSigns(),
		s.observed())
}

func (s *search) remarksOnKudu() (all []remark) {
	for _, says := range slices.Concat(s.incident.TabletEvents, s.incident.MasterEvents) {
		switch says.Kind {
		case claim.NoSpareServer:
			all = append(all, remarkOn(says, trace.PhaseRebuilt, useful))
		case claim.TableDropped, claim.LogCollected:
			all = append(all, remarkOn(says, trace.PhaseRebuilt, important))
		case claim.TabletsElected:
			if says.ShownAt.Sub(says.From()) < threshold.TooLate { // Otherwise the picture has long had most of them.
				all = append(all, remarkOn(says.As(claim.NowTabletsElected), trace.PhaseElection, minor))
			}
		case claim.TabletsSuffered, claim.ReplicasCopied: // The chronicle has these.
		default:
			if slices.ContainsFunc(s.incident.MasterEvents, func(other claim.Claim) bool { return other.Kind == says.Kind }) {
				all = append(all, remarkOn(says, trace.PhaseHarm, important))
			}
		}
	}
	return all
}

// shownByStates lists the kinds of findings that the stops about leaders and peers already show.
var shownByStates = []string{
	check.DualLeader, check.StaleLeader, check.ElectionStorm, check.BurntTerm, check.LeaderDeposed, check.PeerView, check.LostQuorum,
}

// remarksOnFindings returns a remark on the first finding of each kind that matters.
func (s *search) remarksOnFindings() (all []remark) {
	n, seen := s.incident, map[string]bool{}
	for _, i := range n.Findings {
		f := &s.Findings[i]
		if f.Claim.Kind == claim.SteppedDownForTerm && !incidents.OfOneTablet(f) {
			all = append(all, remark{at: f.Claim.From(), phase: trace.PhaseHarm, weight: vital, says: f.Claim.Shortened()})
			continue
		}
		addsLittle := n.Repeats(f) || slices.Contains(shownByStates, f.Kind) || !incidents.Matters(f) || incidents.OfOneTablet(f)
		isOfAnswer := check.Contradicts(f.Kind) && len(s.contradiction(f)) > 0
		if seen[f.Kind] || isOfAnswer || i != n.Told && (addsLittle || incidents.Slight(f)) {
			continue
		}
		seen[f.Kind] = true
		r := remark{at: f.Claim.From(), phase: trace.PhaseHarm, weight: important, says: incidents.Gist(f), standsIn: true}
		switch {
		case f.Claim.Kind == claim.UndatedAnswer:
			r.says, r.standsIn = f.Claim.As(claim.NowUndatedAnswer), false
		case n.Logged != nil:
			continue
		case f.Claim.Kind == claim.ReportedDrops: // Its own sentence lists every type of message, which is too long for a caption.
			r.says = incidents.Dropped(n.Drops).Over(f.Claim.Span()).By(f.Claim.Lines...).With("inAll", claim.Flag(len(n.Drops) > 1))
		}
		all = append(all, r)
	}
	return all
}

// remarksOnMembers returns a remark on each change of members that no fault tells of.
func (s *search) remarksOnMembers() (all []remark) {
	steps, w := s.cluster.MemberChanges, important
	if s.incident.Work != nil {
		steps, w = s.incident.Work, vital
	}
	for _, step := range steps {
		isFault := func(f fault) bool {
			return f.whole.Kind != claim.MembersChanged && f.Shares(step.Nodes) && f.Span().Overlaps(step.From(), step.To()) &&
				f.Cause == report.CauseMaintenance
		}
		isTold := step.Kind == claim.TakenOut || slices.ContainsFunc(s.faults, isFault) // A removal changes a node's condition.
		if at := s.time(step.From()); s.from <= at && at <= s.to && !isTold {
			all = append(all, remark{at: step.From(), phase: trace.PhaseNoticed, weight: w, says: step.Shortened()})
		}
	}
	return all
}

// toldToStop returns a remark on each leader that is told to stop, because that is why it hands over before it goes down.
func (s *search) toldToStop() (all []remark) {
	for _, c := range firstAndLast(s.incident.Changes) {
		signal := s.Evidence.Stated(c.Nodes[0], evidence.Stopping).Within(c.From()-threshold.TooLate, c.To()+threshold.TooLate).First()
		if c.HandedOver && signal != nil && s.cluster.Nodes[c.Nodes[0]].At(signal.At).IsLeader() {
			says := claim.New(claim.NowStopping).Of(c.Nodes[0]).During(signal.At, signal.At).By(signal.Ref)
			all = append(all, remarkOn(says, trace.PhaseFault, important))
		}
	}
	return all
}

// campaignsInVain returns a remark on the end of the longest run of failed campaigns by one node, while others had a leader.
func (s *search) campaignsInVain() (all []remark) {
	for _, g := range s.Leadership.Groups {
		if g.Cluster != s.number || !g.Main() {
			continue
		}
		counts, since, most := map[roster.NodeIndex]int{}, map[roster.NodeIndex]corrected.Time{}, threshold.StormRounds
		for _, k := range g.CampaignsWithin(s.corrected(s.from), s.incident.To) {
			start := g.Start(k)
			if won, ok := g.Won(k.Term); ok && won.Node == k.Node {
				counts[k.Node] = 0
			} else if g.Attempt(k) && !s.Evidence.LostVote(k.Node, start.At) {
				if counts[k.Node]++; counts[k.Node] == 1 {
					since[k.Node] = start.At
				}
			}
			if counts[k.Node] >= most {
				most = counts[k.Node]
				says := claim.New(claim.NowCampaignsInVain).Of(k.Node).During(start.At, start.At).By(start.Ref)
				says = says.With("count", claim.Counted(most)).With("since", claim.At(since[k.Node]))
				all = []remark{remarkOn(says, trace.PhaseElection, useful)}
			}
		}
	}
	return slices.DeleteFunc(all, func(r remark) bool { return s.Moment(s.time(r.at)).Outage(chronicle.NoLeader) != nil })
}

// lastSigns returns a remark on the end of each fault that stops no process.
func (s *search) lastSigns() (all []remark) {
	for _, f := range firstAndLast(s.incident.Faults) {
		says := claim.New(claim.NowLastSign).Of(f.Had()...).During(f.To(), f.To())
		switch {
		case isOpen(f) || f.To() <= f.From() || !s.incident.Names(f) || len(f.Had()) == 0 || s.refs[f.Had()[0]] == 0:
			continue
		case f.Cause == report.CauseSlowDisk:
			says = says.As(claim.NowLastSlowSync).With("ofDisk", claim.Flag(f.Kind != claim.SlowMachine))
		case f.Cause == report.CauseMaintenance && !f.Holds, f.Cause == report.CauseError && f.Holds && !f.EndsProcess():
			says = says.As(claim.NowOver).With("planned", claim.Flag(f.Cause == report.CauseMaintenance))
		case f.Cause != report.CauseError || f.EndsProcess():
			continue
		}
		for _, n := range f.Had() {
			if last := s.Evidence.Own(n).Within(f.To(), f.To()).Last(); last != nil {
				all = append(all, remarkOn(says.Of(n).By(last.Ref), trace.PhaseReturn, filler))
				break
			}
		}
	}
	return all
}

// phases has the phase for each kind of observation that does not belong to trace.PhaseNoticed.
var phases = map[claim.Kind]trace.Phase{
	claim.WroteElection:      trace.PhaseElection,
	claim.WroteLeader:        trace.PhaseElection,
	claim.WroteStepDown:      trace.PhaseElection,
	claim.WroteResignation:   trace.PhaseElection,
	claim.WroteTimeout:       trace.PhaseHarm,
	claim.WroteFailedRequest: trace.PhaseHarm,
	claim.WroteSlowRequest:   trace.PhaseHarm,
	claim.WroteSlowRead:      trace.PhaseHarm,
	claim.WroteDrops:         trace.PhaseHarm,
	claim.WroteNoLeader:      trace.PhaseHarm,
	claim.WroteContact:       trace.PhaseRebuilt,
	claim.WroteCopy:          trace.PhaseRebuilt,
	claim.WroteNoSpare:       trace.PhaseRebuilt,
}

// observed returns remarks on what the nodes logged: its harm, and anything else if the cause is unknown.
func (s *search) observed() (all []remark) {
	const mostUseful = 3
	n := s.incident
	for i, o := range n.ByWeight {
		r := remark{at: o.QuotedAt, phase: cmp.Or(phases[o.Kind], trace.PhaseNoticed), weight: filler}
		if o == n.Logged {
			r.weight = essential
		} else if !n.Diagnosed() && i < mostUseful {
			r.weight = useful
		}
		// The picture must show all the changes that the caption counts, and all the reports that it lists.
		if o.Kind == claim.WroteRegistration || o.Kind == claim.WroteFullReport || o.Gravity == observe.Turn {
			r.at = max(r.at, o.To)
		}
		r.says = o.Says().With("lines", claim.If(o.UntoldCount() > 1, claim.Counted(o.Count))).With("until", claim.At(o.To))
		isOfReturn := slices.Contains([]claim.Kind{claim.WroteStart, claim.WroteRegistration, claim.WroteNewIdentity}, o.Kind)
		isNews := r.phase == trace.PhaseNoticed && !n.Diagnosed() && !isOfReturn
		if o.Kind == claim.None && o == n.Logged { // The story has no line to show for it, so the sentence must quote that.
			r.says = n.Title
		} else if o.Kind == claim.None {
			continue
		}
		if len(o.Writers) > 0 && (r.weight == essential || r.phase == trace.PhaseHarm || isNews) {
			all = append(all, s.withoutStopped(r, o))
		}
	}
	return all
}

// withoutStopped leaves the writers out of a remark that were not running at its time. They logged the message later.
func (s *search) withoutStopped(r remark, o *observe.Observation) remark {
	running := slices.DeleteFunc(slices.Clone(o.Writers), func(n roster.NodeIndex) bool {
		k := s.cluster.Nodes[n].At(r.at).Condition
		return k == chronicle.Down || k == chronicle.Paused
	})
	countsAllWriters := o.Kind == claim.WroteTimeout || o.Kind == claim.WroteDrops || o.Gravity == observe.Turn || o.OfTablets()
	if len(running) > 0 && !countsAllWriters {
		r.says = r.says.Of(running...)
	}
	return r
}

func (w *writer) citeRemarks(all []remark) {
	for _, r := range all {
		f := w.factOf(r.says.Lines[:min(1, len(r.says.Lines))], r.at)
		if f == nil || w.refs[f.Node] == 0 || f.Kind == text.Start || r.at.Sub(f.At) > 2*threshold.CauseEstimate {
			continue
		}
		remark := chronicle.Event{At: w.time(f.At), Kind: chronicle.Remark, From: w.refs[f.Node], To: w.refs[f.Peer]}
		if len(r.says.Nodes) > 0 && r.says.Nodes[0] == f.Node {
			remark.Words = w.Teller.Words.Label(r.says)
		} else if len(r.says.Nodes) == 1 { // The line may give only the node's id, as that of a promotion does.
			remark.To = w.refs[r.says.Nodes[0]]
		}
		w.cited = append(w.cited, cited{Event: remark, ref: f.Ref})
	}
}

// showLine gives a candidate the first of its claim's lines that is cited by its time. The stop waits a moment for that line.
func (s *search) showLine(c *candidate, wait trace.Time) {
	fits := func(line cited) bool {
		// An earlier campaign had a lower term, so its line would contradict the term in the picture.
		isOutdated := line.Kind == chronicle.Campaign && line.At < c.at-threshold.CauseEstimate
		return line.At <= c.at+wait && !isOutdated
	}
	for _, ref := range c.says.Lines[:min(len(c.says.Lines), mostLinesSearched)] {
		if i := slices.IndexFunc(s.cited, func(line cited) bool { return line.ref == ref && fits(line) }); i >= 0 {
			c.at, c.events = max(c.at, s.cited[i].At), []int{i}
			return
		}
	}
}

// addRemarks adds the remarks that repeat no other candidate.
func (s *search) addRemarks() {
	for _, r := range s.remarks {
		isOfPhase := func(c candidate) bool { return c.phase == r.phase && c.weight < filler }
		if r.standsIn && slices.ContainsFunc(s.candidates, isOfPhase) {
			continue
		}
		if slices.ContainsFunc(s.candidates, func(c candidate) bool { return s.alreadyTells(c, r) }) {
			continue
		}
		c := candidate{at: s.time(r.at), phase: r.phase, weight: r.weight, nodes: s.refsOf(r.says.Nodes), says: r.says}
		if r.standsIn { // Its words may sum up some time, which must be over.
			c.at = min(s.to, max(c.at, s.time(r.says.To())))
		}
		if c.says.Kind == claim.NowUndatedAnswer { // It is placed at the line with which the old leader wakes.
			c.at = s.afterReturn(c.at - 1)
		}
		s.showLine(&c, threshold.TooLate)
		hasSameLine := func(other candidate) bool { return len(c.events) > 0 && slices.Contains(other.events, c.events[0]) }
		if r.weight == essential {
			s.candidates = slices.DeleteFunc(s.candidates, func(other candidate) bool {
				return hasSameLine(other) && other.phase == trace.PhaseHarm && !other.tellsHarm
			})
		}
		if r.weight <= important || !slices.ContainsFunc(s.candidates, hasSameLine) {
			c.at = max(c.at, s.from)
			s.add(c)
		}
	}
}

// alreadyTells reports whether a candidate of about the same time says what a remark would.
func (s *search) alreadyTells(c candidate, r remark) bool {
	apart := max(c.at-s.time(r.at), s.time(r.at)-c.at)
	switch r.says.Kind {
	case claim.WroteUnreached:
		hasSameWords := c.says.Value("unreached") != nil && apart < threshold.RejoinTime
		return c.phase == trace.PhaseFault && (apart < threshold.CauseEstimate || hasSameWords)
	case claim.WroteFailedRequest:
		return c.says.Kind == claim.TimedOutAt && apart < threshold.CauseEstimate && slices.Equal(r.says.Nodes, c.says.Nodes)
	case claim.WroteStepDown, claim.WroteFollower:
		return c.says.Kind == claim.NowStepsDown && apart < threshold.TooLate && slices.Equal(r.says.Nodes, c.says.Nodes[:1])
	}
	return false
}

// addFillers adds the first line in which each node fails to reach each other one.
func (s *search) addFillers() {
	told := map[[2]chronicle.NodeRef]bool{}
	for i, e := range s.Events {
		ends := [2]chronicle.NodeRef{e.From, e.To}
		if e.Kind != chronicle.FailedCall || e.To == 0 || told[ends] || e.At <= s.from {
			continue
		}
		isShown := func(c candidate) bool { return slices.Contains(c.events, i) }
		if told[ends] = !slices.ContainsFunc(s.candidates, isShown); told[ends] {
			says := s.claimAt(claim.NowUnreached, e.At, []int{i}, e.From, e.To)
			s.add(candidate{at: e.At, phase: trace.PhaseNoticed, weight: filler, says: says, nodes: ends[1:], events: []int{i}})
		}
	}
}
