package incidents

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/analyze"
	"tabletop/replay/internal/cause"
	"tabletop/replay/internal/claim"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/report"
)

// Effects are tied to a fault that began up to lead later, as its beginning is estimated, or that ended up to tail before: connections
// come back late, and a member that returns may depose the leader.
const lead, tail = 2_000_000, 7_000_000

// span is a time in which a fault held.
type span struct {
	corrected.Span
	fault   *cause.Fault
	of      *Incident
	longest int // of the spans up to this one, that which ends last
}

// effect is something that a fault may explain.
type effect struct {
	corrected.Span
	nodes    claim.Nodes
	tail     int64
	alarming bool // if nothing explains it, it is an incident of its own
	open     bool // the logs show no end
	ofLeader bool // only a fault of the leader's kind of server explains it: tablet servers do not elect a master
	tie      func(*Incident)
}

func (c *cluster) indexSpans() {
	c.spans = c.spans[:0]
	for _, n := range c.incidents {
		for _, f := range n.Faults {
			for _, s := range f.Spans[:len(f.Spans)*numeric.Bit(f.Role == cause.Explains)] {
				if s.Open && f.Holds { // a condition lasts until it is seen to end
					s.To.At = timeline.Forever
				}
				c.spans = append(c.spans, span{Span: corrected.Span{From: s.From.At, To: s.To.At}, fault: f, of: n})
			}
		}
	}
	slices.SortStableFunc(c.spans, func(a, b span) int { return cmp.Compare(a.From, b.From) })
	for i := range c.spans {
		if c.spans[i].longest = i; i > 0 && c.spans[c.spans[i-1].longest].To > c.spans[i].To {
			c.spans[i].longest = c.spans[i-1].longest
		}
	}
}

// around returns the spans near a time, the latest first.
func (c *cluster) around(from, to corrected.Time, after int64) (all []span) {
	const few = 16
	end := sort.Search(len(c.spans), func(i int) bool { return c.spans[i].From > to+lead })
	for i := end - 1; i >= max(0, end-few-1); i-- {
		s := c.spans[i]
		if i == end-few-1 {
			s = c.spans[s.longest]
		}
		if from <= s.To.Add(after) {
			all = append(all, s)
		}
	}
	return all
}

// owner returns the incident that explains an effect best: one whose fault held then, on the same node, of a known kind, the latest.
func (c *cluster) owner(e effect) (best *Incident) {
	most := -1
	for _, s := range c.around(e.From, e.To, e.tail) {
		peer := func(n roster.NodeIndex) bool { return c.Nodes[n].Kind == c.Nodes[e.nodes[0]].Kind || s.fault.Injected }
		if e.ofLeader && len(e.nodes) > 0 && s.fault.Kind != claim.Unrecognised && !slices.ContainsFunc(s.fault.Nodes, peer) {
			continue
		}
		if score := 4*numeric.Bit(s.From <= e.To && e.From <= s.To) + 2*numeric.Bit(s.fault.Shares(e.nodes)) + numeric.Bit(s.fault.Cause != report.CauseUnknown); score > most {
			best, most = s.of, score
		}
	}
	return best
}

// tie gives each incident its effects, and makes incidents of unknown cause of the harm that is left.
func (c *cluster) tie() {
	var unknown *Incident
	all := c.effects()
	for _, e := range all {
		if !e.alarming {
			continue
		}
		n := c.owner(e)
		if n == nil {
			n = c.planned(e)
		}
		if n == nil && unknown != nil && e.From.Sub(unknown.To) < apart {
			n = unknown
		} else if n == nil && !c.Causes.Calm(c.number, e.From) {
			f := &cause.Fault{Claim: claim.New(claim.Unrecognised), Cause: report.CauseUnknown, Cluster: c.number}
			unknown = &Incident{Span: e.Span, Cluster: c.number, Cause: f, Faults: []*cause.Fault{f}, Told: -1}
			n, c.incidents = unknown, append(c.incidents, unknown)
		}
		if n != nil {
			e.tie(n)
		}
		if n != nil && n == unknown {
			n.To = max(n.To, e.To)
			for _, node := range e.nodes {
				if c.Nodes[node].Kind != trace.Client && len(n.Cause.Nodes) < threshold.MaxRefs && !slices.Contains(n.Cause.Nodes, node) {
					n.Cause.Nodes = append(n.Cause.Nodes, node)
				}
			}
			n.Cause.Claim = n.Cause.During(n.From, n.To)
			n.Cause.Spans[0].Open = e.open
		}
	}
	c.indexSpans()
	for _, e := range all {
		if n := c.owner(e); n != nil && !e.alarming {
			e.tie(n)
		}
	}
}

// planned makes an incident of the planned operation in which some harm began, nil if there is none.
func (c *cluster) planned(e effect) *Incident {
	for _, i := range slices.Backward(c.operations) {
		if f := &c.Findings[i]; f.Claim.Span().Overlaps(e.From-lead, e.From+lead) {
			f.Fault = new(cause.Planned(f.Claim, true))
			f.Fault.Cluster = c.number
			n := &Incident{Span: corrected.Span{From: f.Claim.From(), To: f.Claim.To()}, Cluster: c.number, Cause: f.Fault, Faults: []*cause.Fault{f.Fault}, Told: -1}
			c.incidents = append(c.incidents, n)
			c.indexSpans()
			return n
		}
	}
	return nil
}

// Planned reports whether a finding is an operation that somebody ordered. A node's joining a ring is none here: it may take days, and
// would seem to explain all that happens in them.
func Planned(f *analyze.Finding) bool {
	return f.Kind == check.Handover || f.Kind == check.Maintenance || slices.Contains([]claim.Kind{claim.Added, claim.AddedAsLearner, claim.Promoted, claim.TakenOut}, f.Claim.Kind)
}

// effects returns the findings, changes of leader and failed operations, by time. A finding that tells a fault goes to its incident at once.
func (c *cluster) effects() (all []effect) {
	of := map[*cause.Fault]*Incident{}
	for _, n := range c.incidents {
		for _, f := range n.Faults {
			of[f] = n
		}
	}
	for _, i := range c.findings {
		f := &c.Findings[i]
		e := effect{corrected.Span{From: cmp.Or(f.Began, f.Claim.From()), To: f.Claim.To()}, f.Claim.Nodes, tail, Alarming(f), f.Claim.Span().Open, false, func(n *Incident) {
			n.Findings, n.Wrong = append(n.Findings, i), n.Wrong+numeric.Bit(check.Contradicts(f.Kind))
		}}
		if n := of[f.Fault]; n != nil {
			e.tie(n)
			continue
		}
		if f.Kind == check.PeerView {
			e.tail = threshold.LateReport
		}
		begins := e // what lasts long is explained by its beginning
		if begins.To = f.Claim.From(); !e.alarming || c.owner(begins) != nil {
			e = begins
		}
		all = append(all, e)
	}
	for _, g := range c.groups {
		for _, k := range g.Changes {
			if !c.Causes.Calm(c.number, k.To()) {
				all = append(all, effect{corrected.Span{From: k.From(), To: k.To()}, k.Nodes[:1], tail, false, false, true, func(n *Incident) {
					n.Changes, n.To = append(n.Changes, k), max(n.To, k.To())
				}})
			}
		}
	}
	for gap := range c.gaps {
		e := effect{corrected.Span{From: gap.From(), To: gap.To()}, gap.Nodes, tail, true, gap.Span().Open, true, func(n *Incident) { n.Gaps, n.To = append(n.Gaps, gap), max(n.To, gap.To()) }}
		if gap.Leader != roster.None {
			e.nodes = claim.Nodes{gap.Leader}
		}
		all = append(all, e)
	}
	for _, call := range c.calls {
		if call.GaveUp {
			all = append(all, effect{call.Span, claim.Nodes{call.Server}[:numeric.Bit(call.Server != roster.None)], tail, true, false, false, func(n *Incident) {
				n.Failed, n.To = append(n.Failed, call), max(n.To, call.To)
			}})
		}
	}
	slices.SortStableFunc(all, func(a, b effect) int { return cmp.Compare(a.From, b.From) })
	return all
}

// Alarming reports whether a finding is harm done. A term without a leader or a few slow requests happen in a healthy cluster.
func Alarming(f *analyze.Finding) bool {
	const many = 10
	switch f.Kind {
	case check.LostQuorum, check.ElectionStorm, check.DualLeader, check.LeaderDeposed, check.LeaderChurn, check.DoubleVote, check.TermRegression,
		check.ElectionSafety, check.NotJoined, check.RepeatedError:
		return Matters(f)
	case check.SlowDisk:
		return len(f.Claim.Lines) >= many || f.To-f.From >= threshold.TooLate
	}
	return f.Grave || check.Contradicts(f.Kind)
}

// Matters reports whether a finding is worth telling: it is no routine, the clocks are known well enough for it, and it does more than
// explain a line.
func Matters(f *analyze.Finding) bool {
	brief := (f.Kind == check.DualLeader || f.Kind == check.StaleLeader) && f.To-f.From < threshold.ReorderWindow // as in any handover
	return !f.Routine && !f.Doubtful && !brief && check.Rank(f.Kind, false) <= check.RankBeside
}
