package states

import (
	"cmp"
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// Outage is a time in which some clients could not be served. Its claim has a kind if it is told as it stands.
type Outage struct {
	claim.Claim
	What  report.OutageKind
	Gap   *leadership.Gap // that it is, or nil
	Fault *cause.Fault    // that is an outage by itself, or nil
	Table string
	Count int // of tablets or requests
	Total int // of the table's tablets, 0 if that is not known
}

func (c *cluster) findOutages() {
	c.addGaps()
	c.addMembers()
	c.addStated()
	c.addTablets()
	c.extendToSilence()
	c.addClients()
	slices.SortStableFunc(c.Outages, func(a, b Outage) int { return cmp.Compare(a.From(), b.From()) })
}

var kindsOfGaps = map[claim.Kind]report.OutageKind{
	claim.NoLeader:   report.OutageNoLeader,
	claim.NoMajority: report.OutageNoMajority,
}

// addGaps adds the times in which the cluster had no leader, or its leader no majority. Those of a first start and of
// a last stop are none.
func (c *cluster) addGaps() {
	for _, g := range c.groups {
		for _, gaps := range [][]leadership.Gap{g.Gaps, g.Alone} {
			for i := range gaps {
				gap := &gaps[i]
				besideLeader := c.ofMinority(gap) && slices.ContainsFunc(c.Members, func(n roster.NodeIndex) bool {
					return c.Nodes[n].At(gap.From()).State == report.StateLeading
				})
				if gap.Outage() && !besideLeader && !c.Causes.Calm(c.number, gap.From()) {
					what := cmp.Or(kindsOfGaps[gap.Kind], report.OutageNoLeaderKnown)
					c.Outages = append(c.Outages, Outage{Claim: gap.Claim, What: what, Gap: gap})
				}
			}
		}
	}
}

// addStated adds the outages that a fault is by itself.
func (c *cluster) addStated() {
	for i := range c.Causes.Faults {
		f := &c.Causes.Faults[i]
		operation, _ := f.Value("operation").(claim.Claim)
		switch {
		case f.Cluster != c.number:
		case isAlarm(f):
			endUnlogged := f.Kind == claim.NoSpaceEndUnlogged || f.Kind == claim.CorruptEndUnlogged
			span := f.Span()
			span.Open = span.Open && !endUnlogged
			says := claim.New(claim.WritesRefused).Over(span).By(f.Lines...).With("endUnlogged", claim.Flag(endUnlogged))
			c.Outages = append(c.Outages, Outage{Claim: says, What: report.OutageWritesRefused, Fault: f})
		case operation.Kind == claim.Defragmented && f.Role == cause.Explains && !f.Span().Open:
			c.Outages = append(c.Outages, Outage{Claim: operation.As(claim.ServedNobody), What: report.OutageMember, Fault: f})
		}
	}
}

// isAlarm reports whether a fault makes etcd refuse all writes.
func isAlarm(f *cause.Fault) bool {
	return slices.Contains([]claim.Kind{claim.NoSpace, claim.NoSpaceEndUnlogged, claim.Corrupt, claim.CorruptEndUnlogged}, f.Kind)
}

// addMembers adds the times in which a member ran and served nobody, while the cluster had a leader.
func (c *cluster) addMembers() {
	ofCluster := slices.Clone(c.Outages)
	for _, n := range c.Members {
		for _, says := range c.Evidence.UnansweredReads(n) {
			state := c.Nodes[n].At(says.From().Add(threshold.TooLate)).State
			ran := state != report.StateHung && state != report.StateDown
			if ran && outlasts(says.Span(), ofCluster) && !c.Causes.Calm(c.number, says.From()) {
				c.Outages = append(c.Outages, Outage{Claim: says, What: report.OutageMember})
			}
		}
	}
}

// outlasts reports whether so much of a time lies outside of some outages that they do not explain it.
func outlasts(span claim.Span, outages []Outage) bool {
	const reconnecting = 5_000_000
	left := span.To.At.Sub(span.From.At)
	for _, o := range outages {
		left -= max(0, min(span.To.At, o.To()+reconnecting).Sub(max(span.From.At, o.From()-threshold.CauseEstimate)))
	}
	return left >= reconnecting
}

// addTablets adds the times in which tablets of a table were unavailable, or else under-replicated.
func (c *cluster) addTablets() {
	for _, table := range c.Tables.Tables() {
		if table.Cluster != c.number {
			continue
		}
		var all []Outage
		for i, counts := range table.Counts {
			span := claim.Unended(claim.At(c.Tables.At(counts.Since)), c.end)
			if i+1 < len(table.Counts) {
				span = claim.Between(span.From.At, c.Tables.At(table.Counts[i+1].Since))
			}
			o := Outage{Claim: claim.Claim{}.Over(span), What: report.OutageUnavailable, Table: table.Name, Count: counts.Unavailable}
			if o.Count == 0 {
				o.What, o.Count = report.OutageUnderReplicated, counts.UnderReplicated
			}
			if !table.AtLeast {
				o.Total = table.SizeAt(counts.Since)
			}
			if o.Count > 0 && !c.Causes.Calm(c.number, o.From()) {
				all = appendJoined(all, o)
			}
		}
		c.Outages = append(c.Outages, all...)
	}
}

// appendJoined joins an outage of tablets to the one before, if one of them is only a step on the way to the other. The
// tablets of one server fail one after the other.
func appendJoined(all []Outage, o Outage) []Outage {
	if len(all) == 0 {
		return append(all, o)
	}
	last := &all[len(all)-1]
	before, length := last.To().Sub(last.From()), o.To().Sub(o.From())
	passing := min(before, length) < threshold.TooLate && !o.Span().Open
	if last.What != o.What || last.To() != o.From() || last.Count != o.Count && !passing {
		return append(all, o)
	}
	if length >= before {
		last.Count, last.Total = o.Count, o.Total
	}
	last.Spans[0].To, last.Spans[0].Open = o.Span().To, o.Span().Open
	return all
}

// extendToSilence moves the beginning of each outage that a restart of all nodes shows to the last line of any log.
// No node was left to tell of it before.
func (c *cluster) extendToSilence() {
	for _, f := range c.faults {
		for i := range c.Outages {
			o := &c.Outages[i]
			total := o.What == report.OutageNoLeader || o.What == report.OutageUnavailable
			if f.Whole != nil && total && f.Whole.From < o.From() && o.From() <= f.Whole.To+threshold.TooLate {
				span := o.Span()
				span.From = claim.Moment{At: f.Whole.From, Bound: claim.Lower}
				o.Claim = o.Over(span)
			}
		}
	}
}

// addClients adds what histories and the servers' own lines say of requests.
func (c *cluster) addClients() {
	failed := slices.Clone(c.Failed[c.number])
	var wrong []corrected.Span
	for i := range c.Findings {
		f := &c.Findings[i]
		if f.Cluster == c.number && check.Contradicts(f.Kind) {
			wrong = append(wrong, corrected.Span{From: f.Claim.To(), To: f.Claim.To()})
		}
	}
	c.addRequests(report.OutageFailedRequests, failed)
	c.addRequests(report.OutageWrongAnswers, wrong)
}

// addRequests joins those that follow each other closely.
func (c *cluster) addRequests(what report.OutageKind, requests []corrected.Span) {
	slices.SortFunc(requests, func(a, b corrected.Span) int { return cmp.Compare(a.From, b.From) })
	for i, r := range requests {
		if i == 0 || c.Outages[len(c.Outages)-1].To()+threshold.PromptRead < r.From {
			c.Outages = append(c.Outages, Outage{Claim: claim.Claim{}.During(r.From, r.To), What: what})
		}
		o := &c.Outages[len(c.Outages)-1]
		o.Count++
		o.Spans[0].To.At = max(o.To(), r.To)
	}
}
