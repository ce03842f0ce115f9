package incidents

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/analyze"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

const (
	// startSlack is the error that we allow in the estimated start of a fault. A fault can still explain an effect that
	// seems to precede it by this much.
	startSlack = threshold.CauseEstimate
	// tail is how long after a fault has ended its effects can still appear, in microseconds. Connections are restored
	// late, and a returning member may depose the leader.
	tail = 7_000_000
)

// span is an interval in which a fault was active.
type span struct {
	corrected.Span
	fault   *cause.Fault
	of      *Incident
	longest int // Of the spans in cluster.spans up to and including this one, this is the index of the span that ends last.
}

// assignEffects adds each effect, such as an outage or a change of leader, to the incident that explains it.
//
//  1. An alarming effect goes to the fault that explains it, or else to a planned operation under way when it began.
//  2. The remaining alarming effects form incidents of unknown cause, and so do changes of leader that cost requests.
//  3. The other effects go to any incident that explains them, including the incidents from step 2.
func (c *cluster) assignEffects() {
	c.indexSpans()
	effects := c.effects()
	var unknown *Incident // This is the most recent incident of unknown cause.
	for _, e := range effects {
		if !e.alarming {
			continue
		}
		n := c.owner(e)
		if n == nil {
			n = c.planned(e)
		}
		if n == nil && !e.unexplained {
			n = c.removalOf(e)
		}
		if n != nil {
			e.addTo(n)
			continue
		}
		if unknown == nil || e.From.Sub(unknown.To) >= incidentSeparation {
			if c.Causes.Calm(c.number, e.From) {
				continue
			}
			unknown = c.addUnknown(e.Span)
		}
		c.extendUnknown(unknown, e)
	}

	c.indexSpans()
	effects = slices.DeleteFunc(effects, func(e effect) bool { return e.alarming })
	effects = c.addHarmfulChanges(effects)
	c.indexSpans()
	for _, e := range effects {
		if n := c.owner(e); n != nil {
			e.addTo(n)
		}
	}
}

// addHarmfulChanges makes incidents of the changes of leader that cost requests and belong to none. It returns the other effects.
func (c *cluster) addHarmfulChanges(effects []effect) (others []effect) {
	var latest *Incident
	for _, e := range effects {
		if !e.didHarm || c.owner(e) != nil {
			others = append(others, e)
			continue
		}
		if latest == nil || e.From.Sub(latest.To) >= incidentSeparation {
			latest = c.addUnknown(e.Span)
		}
		c.extendUnknown(latest, e)
	}
	return others
}

func (c *cluster) addIncident(f *cause.Fault, during corrected.Span) *Incident {
	n := &Incident{Span: during, Cluster: c.number, Cause: f, Faults: []*cause.Fault{f}, Told: -1}
	c.incidents = append(c.incidents, n)
	return n
}

func (c *cluster) addUnknown(during corrected.Span) *Incident {
	fault := &cause.Fault{Claim: claim.New(claim.Unrecognised), Cause: report.CauseUnknown, Cluster: c.number}
	return c.addIncident(fault, during)
}

// extendUnknown adds an effect to an incident of unknown cause. Such an incident has no real fault, so it takes its
// nodes and its duration from its effects.
func (c *cluster) extendUnknown(n *Incident, e effect) {
	e.addTo(n)
	n.To = max(n.To, e.To)
	for _, node := range e.nodes {
		isServer := c.Nodes[node].Kind != trace.Client
		if isServer && len(n.Cause.Nodes) < threshold.MaxRefs && !slices.Contains(n.Cause.Nodes, node) {
			n.Cause.Nodes = append(n.Cause.Nodes, node)
		}
	}
	n.Cause.Claim = n.Cause.During(n.From, n.To)
	n.Cause.Spans[0].Open = e.open
}

// planned creates an incident for the planned operation that was under way when an effect began. It returns nil if
// there was no such operation.
func (c *cluster) planned(e effect) *Incident {
	for _, i := range slices.Backward(c.operations) {
		f := &c.Findings[i]
		if !f.Claim.Span().Overlaps(e.From-startSlack, e.From+startSlack) {
			continue
		}
		// A leader without a log may have failed for a reason of its own.
		isUnseen := func(n roster.NodeIndex) bool { return !c.Nodes[n].HasLines && !slices.Contains(f.Claim.Nodes, n) }
		if e.ofLeader && slices.ContainsFunc(e.nodes, isUnseen) {
			continue
		}
		return c.addPlanned(f)
	}
	return nil
}

func (c *cluster) addPlanned(f *analyze.Finding) *Incident {
	f.Fault = new(cause.Planned(f.Claim, true))
	f.Fault.Cluster = c.number
	n := c.addIncident(f.Fault, corrected.Span{From: f.Claim.From(), To: f.Claim.To()})
	c.indexSpans()
	return n
}

// removalOf returns the incident in which an effect's node was removed from the cluster, or nil if it is a member. A
// removal takes a moment, but it explains every request that fails at that node afterwards.
func (c *cluster) removalOf(e effect) *Incident {
	if len(e.nodes) != 1 || e.ofLeader || c.state().Nodes[e.nodes[0]].At(e.From).Condition != chronicle.Removed {
		return nil
	}
	removes := func(f *cause.Fault) bool {
		operation, _ := f.Value("operation").(claim.Claim)
		return operation.Kind == claim.TakenOut && f.Shares(e.nodes) && f.From() <= e.From
	}
	for _, n := range slices.Backward(c.incidents) {
		if slices.ContainsFunc(n.Faults, removes) {
			return n
		}
	}
	for _, i := range slices.Backward(c.operations) {
		f := &c.Findings[i]
		if f.Claim.Kind == claim.TakenOut && f.Claim.Nodes[0] == e.nodes[0] && f.Claim.From() <= e.From {
			return c.addPlanned(f)
		}
	}
	return nil
}

func (c *cluster) indexSpans() {
	c.spans = c.spans[:0]
	for _, n := range c.incidents {
		for _, f := range n.Faults {
			if f.Role != cause.Explains {
				continue
			}
			for i, s := range f.Spans {
				held := corrected.Span{From: s.From.At, To: s.To.At}
				// A shutdown counts from the line that announces it, because a leader hands over before its process
				// ends.
				if i == 0 {
					held.From = f.Began().At
				}
				// Some faults, such as a node being down, are not logged repeatedly. They last until a line shows their
				// end.
				if s.Open && f.Holds {
					held.To = timeline.Forever
				}
				if f.Wipe != nil && c.Nodes[f.Wipe.Node].Kind == trace.Master {
					held.To = max(held.To, f.Wipe.Votes)
				}
				c.spans = append(c.spans, span{Span: held, fault: f, of: n})
			}
		}
	}
	sorting.SortStableFunc(c.spans, func(a, b span) int { return cmp.Compare(a.From, b.From) })
	longest := 0
	for i := range c.spans {
		if c.spans[i].To >= c.spans[longest].To {
			longest = i
		}
		c.spans[i].longest = longest
	}
}

// around returns the spans of the faults that were active during the given interval, or up to maxAge microseconds before
// it. The latest span comes first. To stay fast on long logs, it checks only the 16 spans that began most recently, and
// one older span: the one that ends last.
func (c *cluster) around(from, to corrected.Time, maxAge int64) (all []span) {
	const few = 16
	end := sort.Search(len(c.spans), func(i int) bool { return c.spans[i].From > to+startSlack })
	for i := end - 1; i >= max(0, end-few-1); i-- {
		s := c.spans[i]
		if i == end-few-1 {
			s = c.spans[s.longest]
		}
		if from <= s.To.Add(maxAge) {
			all = append(all, s)
		}
	}
	return all
}

// owner returns the incident that best explains an effect, or nil if none does. The latest fault wins a tie.
func (c *cluster) owner(e effect) (best *Incident) {
	if e.unexplained {
		return nil
	}
	most := -1
	for _, s := range c.around(e.From, e.To, e.tail) {
		if e.ofLeader && !c.mayCostLeader(s, e) {
			continue
		}
		if e.series != (corrected.Span{}) && !s.of.accountsFor(e.series) {
			continue
		}
		if score := fit(s, e); score > most {
			best, most = s.of, score
		}
	}
	return best
}

// fit scores how well a fault explains an effect. Overlapping in time counts most, then being on the same node, and
// then being of a known kind.
func fit(s span, e effect) (score int) {
	if s.From <= e.To && e.From <= s.To {
		score += 4
	}
	if s.fault.Shares(e.nodes) {
		score += 2
	}
	if isOfKnownKind(s.fault) {
		score++
	}
	return score
}

// mayCostLeader reports whether a fault can explain the loss of a leader. It rules out these faults:
//   - a fault that is known to have begun after the loss
//   - a fault of another kind of server, since tablet servers do not elect a master
//   - the stop of a single follower, if the leader's log is missing or the cluster has long coped with that stop
//
// Only the first rule applies to faults that were injected by a test or are unrecognised.
func (c *cluster) mayCostLeader(s span, e effect) bool {
	if s.of.quorum == nil && c.beganAfter(s.of, e.From) {
		return false
	}
	if len(e.nodes) == 0 || s.fault.Kind == claim.Unrecognised || s.fault.Injected {
		return true
	}
	if c.hitOnlyFollower(s, e) {
		return false
	}
	return slices.ContainsFunc(s.fault.Nodes, func(n roster.NodeIndex) bool {
		return c.Nodes[n].Kind == c.Nodes[e.nodes[0]].Kind
	})
}

// beganAfter reports whether an incident's first fault is known to have begun after the given time. Even if its start
// is only an estimate, a process cannot have ended or been paused before its last line.
func (c *cluster) beganAfter(n *Incident, at corrected.Time) bool {
	if at >= n.From-startSlack {
		return false
	}
	if !n.beginningIsEstimated() {
		return true
	}
	first := n.Faults[0]
	stillRan := func(node roster.NodeIndex) bool {
		hasLog := int(node) < len(c.Evidence.Roster.Nodes)
		return hasLog && c.Evidence.Wrote(node, corrected.Span{From: at + startSlack, To: first.From()})
	}
	return affectsOnlyItsNodes(first) && slices.ContainsFunc(first.Nodes, stillRan)
}

// hitOnlyFollower reports whether a fault stopped just one follower, and so had no part in the loss of a leader. Losing
// one follower out of three or more members leaves a majority. The real reason is probably in the leader's log if that is
// missing, and a leader that was replaced long after the stop was not replaced because of it.
func (c *cluster) hitOnlyFollower(s span, e effect) bool {
	const voters = 3
	ended := s.fault.Cause == report.CauseShutdown || s.fault.Cause == report.CauseCrash || isRestart(s.fault)
	if !ended || len(s.fault.Nodes) > 1 || s.fault.Shares(e.nodes) {
		return false
	}
	majorityLeft := s.of.quorum == nil && len(c.state().Members) >= voters
	if !majorityLeft {
		return false
	}
	replacedLater := !e.alarming && e.From > s.From+tail && e.To < s.To
	return replacedLater || !c.Nodes[e.nodes[0]].HasLines
}

// beginningIsEstimated reports whether an incident's first fault may have begun well before the logs show it.
func (n *Incident) beginningIsEstimated() bool {
	bound := n.Faults[0].Span().From.Bound
	return bound == claim.About || bound == claim.Noticed || bound == claim.Upper
}

// backdate moves an incident's estimated start back to its first loss of a leader, since a cause cannot follow its
// effect.
func (c *cluster) backdate(n *Incident) {
	first := n.From
	for _, gap := range n.Gaps {
		first = min(first, gap.From())
	}
	for _, change := range n.Changes {
		first = min(first, change.From())
	}
	if first >= n.From-startSlack || !n.beginningIsEstimated() || n.quorum != nil {
		return
	}
	f := n.Faults[0]
	// The fault's own start time is supported by log lines. Leave it unchanged, and move only the incident's start.
	wroteSince := func(node roster.NodeIndex) bool {
		return c.Evidence.Wrote(node, corrected.Span{From: first, To: f.From()})
	}
	meansDown := slices.Equal(f.Candidates, claim.Causes{report.CauseCrash, report.CauseShutdown})
	stillRan := meansDown && slices.ContainsFunc(f.Nodes, wroteSince)
	if isOfKnownKind(f) || f.Kind == claim.Silent || stillRan {
		n.From = first
		return
	}
	f.Spans = slices.Clone(f.Spans)
	f.Spans[0].From = claim.Moment{At: first, Bound: claim.Upper}
	n.From = first
}
