package summary

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/warning"
	"tabletop/replay/report"
)

// Effects are tied to a fault that began up to lead later, as its beginning is estimated, or that ended up to tail before: connections
// come back late, and a member that returns may depose the leader.
const (
	lead = 2_000_000
	tail = 7_000_000
	// apart separates two incidents of which no cause is known, or whose causes are errors of one kind.
	apart = 8_000_000
)

// incident is a report's incident while its effects are gathered.
type incident struct {
	report.Incident
	told     int   // the finding whose words stand for the cause, as an index into the cluster's; -1 for none
	passive  bool  // it explains nothing else
	findings []int // indexes into the cluster's
	changes  []change
	gaps     []outage
	failed   []report.Operation
}

// span is a time in which the fault of an incident held.
type span struct {
	from, to trace.Time
	of       *incident
	longest  int // of the spans up to this one, that which ends last
}

// effect is something that an incident may explain.
type effect struct {
	from, to string
	nodes    []string
	tail     trace.Time
	alarming bool // if nothing explains it, it is an incident of its own
	tie      func(*incident)
	ofLeader bool // only a fault of the leader's kind of server explains it: tablet servers do not elect a master
}

// tie completes the incidents: it adds those whose cause a finding states, gives each its effects, and makes incidents of unknown cause
// of the harm that is left.
func (c *cluster) tie() {
	for _, n := range c.Incidents {
		c.incidents = append(c.incidents, &incident{Incident: n, told: -1})
	}
	c.indexSpans()
	stated := c.statedErrors()
	c.indexSpans()
	var unknown *incident
	for _, e := range c.effects(stated) {
		n := c.owner(e)
		if near := unknown != nil && between(unknown.To, e.from) < apart; n == nil && near {
			n = unknown
		} else if n == nil && e.alarming && !c.calm(e.from) {
			unknown = &incident{told: -1, Incident: report.Incident{Cluster: c.number, From: e.from, To: e.to,
				Cause: report.Cause{Kind: report.CauseUnknown, Evidence: report.Inferred, Nodes: []string{}, Refs: []report.Ref{}}}}
			n, c.incidents = unknown, append(c.incidents, unknown)
		}
		if n != nil {
			e.tie(n)
		}
		if n != nil && n == unknown && e.alarming {
			n.To, n.Cause.Nodes = max(n.To, e.to), c.union(n.Cause.Nodes, e.nodes)
			n.Cause.Spans = []report.Span{{From: n.From, To: n.To}}
		}
	}
	for _, n := range c.incidents {
		c.describe(n)
	}
	if slices.SortStableFunc(c.incidents, byHarm); len(c.incidents) > 0 {
		c.incidents[0].Main = true
	}
}

// calm reports whether a moment lies before a new cluster's first leader, or in its teardown.
func (c *cluster) calm(at string) bool {
	if c.Teardown != "" && at >= c.Teardown {
		return true
	}
	return len(c.Leaders) > 0 && c.Leaders[0].FromKnown && at < c.Leaders[0].From && c.Began != "" && between(c.Began, c.Leaders[0].From) < threshold.StartupTime
}

func (c *cluster) indexSpans() {
	c.spans = c.spans[:0]
	for _, n := range c.incidents {
		for _, s := range n.Cause.Spans {
			if !n.passive {
				c.spans = append(c.spans, span{from: micros(s.From), to: micros(s.To), of: n})
			}
		}
	}
	slices.SortStableFunc(c.spans, func(a, b span) int { return cmp.Compare(a.from, b.from) })
	for i := range c.spans {
		if c.spans[i].longest = i; i > 0 && c.spans[c.spans[i-1].longest].to > c.spans[i].to {
			c.spans[i].longest = c.spans[i-1].longest
		}
	}
}

// around returns the spans near a time, the latest first.
func (c *cluster) around(from, to, after trace.Time) (all []span) {
	const few = 16
	end := sort.Search(len(c.spans), func(i int) bool { return c.spans[i].from > to+lead })
	for i := end - 1; i >= max(0, end-few-1); i-- {
		s := c.spans[i]
		if i == end-few-1 {
			s = c.spans[s.longest]
		}
		if from <= s.to+after {
			all = append(all, s)
		}
	}
	return all
}

// owner returns the incident that explains an effect best: one whose fault held then, on the same node, of a known kind, the latest.
func (c *cluster) owner(e effect) (best *incident) {
	from, to, most := micros(e.from), micros(e.to), -1
	for _, s := range c.around(from, to, e.tail) {
		peer := func(id string) bool { return c.kinds[id] == "" || c.kinds[id] == c.kinds[e.nodes[0]] }
		if nodes := s.of.Cause.Nodes; e.ofLeader && c.kinds[e.nodes[0]] != "" && len(nodes) > 0 && !slices.ContainsFunc(nodes, peer) {
			continue
		}
		score := 0
		for _, holds := range [...]bool{s.from <= to && from <= s.to, shares(s.of.Cause.Nodes, e.nodes), s.of.Cause.Kind != report.CauseUnknown} {
			if score *= 2; holds {
				score++
			}
		}
		if score > most {
			best, most = s.of, score
		}
	}
	return best
}

// effects returns the findings, changes of leader and failed operations, by time.
func (c *cluster) effects(stated map[int]bool) (all []effect) {
	for i, f := range c.Findings {
		e := effect{f.From, f.To, f.Nodes, tail, alarming(f), func(n *incident) {
			if n.findings = append(n.findings, i); check.Contradicts(f.Kind) {
				n.WrongAnswers++
			}
		}, false}
		if f.Kind == check.PeerView {
			e.tail = threshold.LateReport
		}
		if !e.alarming || len(c.around(micros(f.From), micros(f.From), tail)) > 0 || len(c.around(micros(f.From), micros(f.To), 0)) == 0 || f.Kind == check.LostQuorum {
			e.to = f.From // what lasts long is explained by its beginning
		}
		if e.alarming && c.owner(e) == nil {
			e.to = f.To
		}
		if !stated[i] {
			all = append(all, e)
		}
	}
	for _, k := range c.changes {
		all = append(all, effect{k.since, k.next.From, []string{k.old.Node}, tail, k.since < k.next.From && !c.handedOver(k), func(n *incident) {
			n.changes, n.To = append(n.changes, k), max(n.To, k.next.From)
		}, true})
	}
	for _, g := range c.gaps {
		all = append(all, effect{g.from, g.to, []string{g.node}, tail, false, func(n *incident) { n.gaps, n.To = append(n.gaps, g), max(n.To, g.to) }, true})
	}
	for _, o := range c.Operations {
		if o.GaveUp != nil {
			end := report.Stamp(int64(micros(o.Call) + o.GaveUp.WaitedUS))
			all = append(all, effect{o.Call, end, []string{o.Server}, tail, true, func(n *incident) { n.failed, n.To = append(n.failed, o), max(n.To, end) }, false})
		}
	}
	slices.SortStableFunc(all, func(a, b effect) int { return cmp.Compare(a.from, b.from) })
	return all
}

// alarming reports whether a finding is harm done. A term without a leader or a few slow requests happen in a healthy cluster.
func alarming(f report.Finding) bool {
	const many = 10
	switch f.Kind {
	case check.LostQuorum, check.ElectionStorm, check.DualLeader, check.LeaderDeposed, check.LeaderChurn, check.DoubleVote, check.TermRegression, check.ElectionSafety:
		return !f.Routine
	case check.SlowRequests, check.SlowDisk:
		return len(f.Refs) >= many || f.Kind == check.SlowDisk && between(f.From, f.To) >= threshold.TooLate
	}
	return check.Contradicts(f.Kind)
}

func (c *cluster) handedOver(k change) bool {
	first := sort.Search(len(c.Findings), func(i int) bool { return between(c.Findings[i].From, k.since) < lead })
	for _, f := range c.Findings[first:] {
		if f.From > k.next.From {
			break
		}
		if f.Kind == check.Handover {
			return true
		}
	}
	return false
}

// errorKinds are the findings in which a log states a cause, the most telling first.
var errorKinds = []string{check.MemberRemoved, check.FatalError, check.NoSpace, check.TLSFailure, check.ClusterMismatch, check.PeerError,
	check.NotJoined, check.RepeatedError, check.ClockDifference}

// statedErrors makes incidents of the findings that state a cause, and returns which those are. Such a cause replaces what was inferred
// of the same nodes and time.
func (c *cluster) statedErrors() map[int]bool {
	stated, replaced := map[int]bool{}, map[*incident]bool{}
	var made []*incident
	for i, f := range c.Findings {
		rank := slices.Index(errorKinds, f.Kind)
		if rank < 0 || len(f.Nodes) == 0 || c.calm(f.From) && f.Kind == check.PeerError && c.calm(f.To) {
			continue
		}
		// A node that cannot join, or repeats a timeout, may suffer from any fault.
		symptom := f.Kind == check.NotJoined || f.Kind == check.RepeatedError && (warning.Symptom(f.Reason()) || between(f.From, f.To) < apart)
		if symptom && len(c.around(micros(f.From), micros(f.To), tail)) > 0 {
			continue
		}
		stated[i] = true
		// A handshake with no known peer may be that of any client.
		passive := f.Kind == check.ClockDifference || f.Kind == check.TLSFailure && len(f.Nodes) == 1
		var n *incident
		for _, s := range c.around(micros(f.From), micros(f.To), 0) {
			switch k := s.of.Cause; {
			case passive || !shares(k.Nodes, f.Nodes):
			case k.Reason != "" && k.Kind != report.CausePause && slices.Contains(k.Nodes, f.Nodes[0]), k.Injected && f.Kind == check.PeerError:
				n = s.of
			case k.Kind == report.CauseShutdown && f.Kind == check.MemberRemoved, len(k.Others)+len(k.Links)+len(k.Candidates) > 0 && !k.Injected:
				replaced[s.of] = true
			}
		}
		for _, o := range made[max(0, len(made)-threshold.MaxNames):] {
			if n == nil && (c.Findings[o.told].Kind == f.Kind || symptom && !o.passive) && between(o.To, f.From) < apart {
				n = o
			}
		}
		if n == nil {
			n = &incident{told: i, passive: passive, Incident: report.Incident{Cluster: c.number, From: f.From,
				Cause: report.Cause{Kind: report.CauseError, Evidence: report.Stated, Refs: f.Refs, Reason: f.Reason()}}}
			if symptom {
				n.Cause.Kind, n.Cause.Evidence = report.CauseUnknown, report.Inferred
			}
			made = append(made, n)
		}
		if n.findings = append(n.findings, i); n.Cause.Kind == report.CauseError && (n.told < 0 || rank < slices.Index(errorKinds, c.Findings[n.told].Kind)) {
			n.told = i
		}
		if slices.Contains(made[max(0, len(made)-threshold.MaxNames-1):], n) {
			who := f.Nodes
			if f.Kind != check.NoSpace && f.Kind != check.ClusterMismatch { // the others are its peers
				who = who[:1]
			}
			n.To, n.Cause.Nodes = max(n.To, f.To), c.union(n.Cause.Nodes, who)
			n.Cause.Spans = []report.Span{{From: n.From, To: n.To, Open: true}}
		}
	}
	c.incidents = append(slices.DeleteFunc(c.incidents, func(n *incident) bool { return replaced[n] && len(n.findings) == 0 }), made...)
	return stated
}

// byHarm orders incidents: wrong answers, failed operations, time without a leader, then the kind and the length of the fault.
func byHarm(a, b *incident) int {
	leaderless := func(n *incident) (sum trace.Time) {
		for _, g := range n.gaps {
			sum += g.length
		}
		return sum
	}
	weight := func(n *incident) int {
		if n.passive {
			return -1
		}
		return map[report.CauseKind]int{report.CauseError: 1, report.CauseUnknown: -1, report.CauseShutdown: -2}[n.Cause.Kind]
	}
	if order := cmp.Or(b.WrongAnswers-a.WrongAnswers, len(b.failed)-len(a.failed), cmp.Compare(leaderless(b), leaderless(a))); order != 0 {
		return order
	}
	if a.Cause.Kind != b.Cause.Kind || a.passive != b.passive {
		if order := weight(b) - weight(a); order != 0 {
			return order
		}
	}
	return cmp.Compare(between(b.From, b.To), between(a.From, a.To))
}

func shares(a, b []string) bool {
	return slices.ContainsFunc(b, func(id string) bool { return slices.Contains(a, id) })
}

// union adds those of some ids that are servers.
func (c *cluster) union(have, more []string) []string {
	for _, id := range more {
		if _, known := c.names[id]; known && len(have) < threshold.MaxRefs && !slices.Contains(have, id) {
			have = append(have, id)
		}
	}
	return have
}
