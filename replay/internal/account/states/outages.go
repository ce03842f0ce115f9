package states

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// Outage is an interval in which some clients could not be served. For outages of tablets and requests, the embedded
// Claim holds only the time span, and cannot be written as a sentence.
type Outage struct {
	claim.Claim
	What   chronicle.OutageKind
	Gap    *leadership.Gap // Gap is set if the outage is an interval without a working leader.
	ViewOf *leadership.Gap // ViewOf is set if the outage is a further member's view of such an interval.
	Fault  *cause.Fault    // Fault is set if a fault is itself the outage, such as an etcd alarm.
	Table  string
	Count  int // Count is the number of affected tablets or requests.
	Total  int // Total is the number of tablets in the table, or 0 if that is unknown.
	// earliest is set if the outage may have begun well before its claim does, at a time that no node was left to log.
	earliest claim.Moment
}

// shown returns the time for which the outage is drawn.
func (o *Outage) shown() claim.Span {
	span := o.Span()
	span.From = cmp.Or(o.earliest, span.From)
	return span
}

func (c *cluster) findOutages() {
	c.addGaps()
	c.addMembers()
	c.addOtherViews()
	c.addStated()
	c.addTablets()
	c.extendToSilence()
	c.Outages = slices.DeleteFunc(c.Outages, func(o Outage) bool {
		return c.Evidence.OutOfOrder(c.number, corrected.Span{From: o.From(), To: o.To()})
	})
	c.addClients()
	sorting.SortStableFunc(c.Outages, func(a, b Outage) int { return cmp.Compare(a.From(), b.From()) })
}

var kindsOfGaps = map[claim.Kind]chronicle.OutageKind{
	claim.NoLeader:   chronicle.NoLeader,
	claim.NoMajority: chronicle.NoMajority,
}

// addGaps adds an outage for each interval in which the cluster had no leader, or its leader had no majority. It skips
// the cluster's first start and final shutdown.
func (c *cluster) addGaps() {
	for _, g := range c.groups {
		for _, gaps := range [][]leadership.Gap{g.Gaps, g.Alone} {
			for i := range gaps {
				gap := &gaps[i]
				besideLeader := c.ofMinority(gap) && slices.ContainsFunc(c.Members, func(n roster.NodeIndex) bool {
					return c.Nodes[n].At(gap.From()).IsLeader()
				})
				if gap.Outage() && !besideLeader && !c.Causes.Calm(c.number, gap.From()) {
					what := cmp.Or(kindsOfGaps[gap.Kind], chronicle.KnowsNoLeader)
					c.Outages = append(c.Outages, Outage{Claim: gap.Claim, What: what, Gap: gap})
				}
			}
		}
	}
}

var missesLeader = evidence.Where(func(f *timeline.Fact) bool {
	return f.Says(text.Stands) || f.Statement.Reason == text.ReasonNoLeader
})

var namesLeader = evidence.OfKind(text.LeaderIs)

// addOtherViews completes an outage that is known only from the view of some members. Any other member that logged
// the lack of a leader meanwhile gets an outage from its first such line until it names a leader, or else
// until its last such line.
func (c *cluster) addOtherViews() {
	for _, o := range c.Outages {
		if o.What != chronicle.KnowsNoLeader || c.ofKudu() {
			continue
		}
		for _, n := range c.Members {
			lines := c.Evidence.Stated(n, missesLeader).From(o.From())
			if !o.Span().Open {
				lines = lines.Until(o.To())
			}
			if len(lines) > 0 && !slices.Contains(o.Nodes, n) {
				until := lines.Last().At
				named := c.Evidence.Stated(n, namesLeader).After(until).First()
				if named != nil && !c.Evidence.Started(n, until, named.At) {
					until = max(until, min(named.At, o.To()))
				}
				view := claim.Claim{}.Of(n).During(lines.First().At, until).By(lines.First().Ref)
				c.Outages = append(c.Outages, Outage{Claim: view, What: o.What, ViewOf: o.Gap})
			}
		}
	}
}

// addStated adds the faults that are outages in themselves: an etcd alarm, which blocks writes, and a defragmentation,
// which blocks one member.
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
			says := claim.New(claim.WritesRefused).Of(f.Nodes...).Over(span).By(f.Lines...).
				With("endUnlogged", claim.Flag(endUnlogged))
			c.Outages = append(c.Outages, Outage{Claim: says, What: chronicle.WritesRefused, Fault: f})
		case operation.Kind == claim.Defragmented && f.Role == cause.Explains && !f.Span().Open:
			says := operation.As(claim.ServedNobody)
			c.Outages = append(c.Outages, Outage{Claim: says, What: chronicle.AnswersNoReads, Fault: f})
		}
	}
}

// isAlarm reports whether a fault makes etcd refuse all writes.
func isAlarm(f *cause.Fault) bool {
	alarms := []claim.Kind{claim.NoSpace, claim.NoSpaceEndUnlogged, claim.Corrupt, claim.CorruptEndUnlogged}
	return slices.Contains(alarms, f.Kind)
}

// addMembers adds an outage for each interval in which a running member answered no reads, although the cluster had a
// leader.
func (c *cluster) addMembers() {
	ofCluster := slices.Clone(c.Outages)
	for _, n := range c.Members {
		for _, says := range c.throughSyncs(n, fromFirstTimeout(c.Evidence.UnansweredReads(n))) {
			state := c.Nodes[n].At(says.From().Add(threshold.TooLate)).Condition
			ran := state != chronicle.Paused && state != chronicle.Down
			if ran && outlasts(says.Span(), ofCluster) && !c.Causes.Calm(c.number, says.From()) {
				c.Outages = append(c.Outages, Outage{Claim: says, What: chronicle.AnswersNoReads})
			}
		}
	}
}

var (
	slowSyncs = evidence.OfKind(text.SlowDisk)
	timeouts  = evidence.Where(func(f *timeline.Fact) bool { return f.Statement.Reason == text.ReasonTimedOut })
)

// throughSyncs joins the timeouts that a member logged during a single sync into one outage. etcd confirms no read while
// it waits for a sync, so none was served between them.
func (c *cluster) throughSyncs(n roster.NodeIndex, runs claim.Claims) (all claim.Claims) {
	for _, run := range runs {
		span := run.Span()
		if len(all) > 0 && !span.Open && run.To() <= all[len(all)-1].To() {
			continue
		}
		sync := c.Evidence.Stated(n, slowSyncs).From(run.To()).First()
		if sync != nil && !span.Open && sync.Began() <= run.From() {
			if during := c.Evidence.Stated(n, timeouts).Within(sync.Began(), sync.At); len(during) > 0 {
				span.From.At = min(run.From(), max(sync.Began(), during.Began()))
				span.To.At = max(run.To(), during.Last().At)
				run = run.Over(span).By(during.Last().Ref)
			}
		}
		all = append(all, run)
	}
	return all
}

// fromFirstTimeout moves the start of a member's outage that lasts until the logs end back to its first timeout. Reads
// that kept timing out are one outage, even if some got through in between.
func fromFirstTimeout(runs claim.Claims) claim.Claims {
	for last := len(runs) - 1; last > 0 && runs[last].Span().Open; last-- {
		earlier := runs[last-1]
		if runs[last].From().Sub(earlier.To()) > threshold.RetryTime {
			break
		}
		runs[last-1] = earlier.Over(claim.Unended(earlier.Span().From, runs[last].To())).By(runs[last].Lines...)
		runs = runs[:last]
	}
	return runs
}

// outlasts reports whether at least five seconds of a span lie outside the given outages. Each outage is extended by a
// few seconds for this purpose, because nodes need time to reconnect.
func outlasts(span claim.Span, outages []Outage) bool {
	const reconnecting = 5_000_000
	left := span.To.At.Sub(span.From.At)
	for _, o := range outages {
		left -= max(0, min(span.To.At, o.To()+reconnecting).Sub(max(span.From.At, o.From()-threshold.CauseEstimate)))
	}
	return left >= reconnecting
}

// addTablets adds an outage for each interval in which a table had unavailable or under-replicated tablets. If it had
// both, only the unavailable tablets are counted.
func (c *cluster) addTablets() {
	for _, table := range c.Tables.Tables() {
		if table.Cluster != c.number {
			continue
		}
		var all []Outage
		health := c.Tables.Health(table)
		for i, counts := range health {
			span := claim.Unended(counts.Since, c.end)
			if i+1 < len(health) {
				span = claim.Span{From: counts.Since, To: claim.At(health[i+1].Since.At)}
			}
			o := Outage{Claim: claim.Claim{}.Over(span), What: chronicle.Unavailable, Table: table.Name, Count: counts.Unavailable}
			if o.Count == 0 {
				o.What, o.Count = chronicle.UnderReplicated, counts.UnderReplicated
			}
			if !table.AtLeast {
				o.Total = counts.Size
			}
			if o.Count > 0 && !c.Causes.Calm(c.number, o.From()) {
				all = appendJoined(all, o)
			}
		}
		c.Outages = append(c.Outages, all...)
	}
}

// appendJoined adds an outage of tablets to a list, merging it into the previous outage where possible. Two adjacent
// outages of the same kind stay separate only if the number of affected tablets changed for more than a moment. A
// server's tablets fail one after another, which would otherwise give many tiny outages.
func appendJoined(all []Outage, o Outage) []Outage {
	if len(all) == 0 {
		return append(all, o)
	}
	last := &all[len(all)-1]
	before, length := last.To().Sub(last.From()), o.To().Sub(o.From())
	transient := min(before, length) < threshold.TooLate && !o.Span().Open
	countChanged := last.Count != o.Count && !transient
	if last.What != o.What || last.To() != o.From() || countChanged {
		return append(all, o)
	}
	if length >= before {
		last.Count, last.Total = o.Count, o.Total
	}
	last.Spans[0].To, last.Spans[0].Open = o.Span().To, o.Span().Open
	return all
}

// extendToSilence finds the earliest start of a time without a leader during which the whole cluster was down. No node was
// running to log such an outage, so it seems to begin at the restart. It is drawn from the last line before the stop.
func (c *cluster) extendToSilence() {
	for _, f := range c.faults {
		if f.Whole == nil {
			continue
		}
		for i := range c.Outages {
			o := &c.Outages[i]
			if o.What == chronicle.NoLeader && f.Whole.From < o.From() && o.From() <= f.Whole.To+threshold.TooLate {
				o.earliest = claim.Moment{At: f.Whole.From, Bound: claim.Lower}
			}
		}
	}
}

// addClients adds outages for the client requests that failed or got wrong answers.
func (c *cluster) addClients() {
	failed := slices.Clone(c.Failed[c.number])
	var wrong []corrected.Span
	for i := range c.Findings {
		f := &c.Findings[i]
		if f.Cluster == c.number && check.Contradicts(f.Kind) {
			wrong = append(wrong, corrected.Span{From: f.Claim.To(), To: f.Claim.To()})
		}
		// Without a client history, only the servers' lines show which requests failed.
		ofServer := f.Claim.Kind == claim.RequestsTimedOut || f.Claim.Kind == claim.ReportedTimeouts
		if f.Cluster == c.number && ofServer && f.Grave && len(failed) == 0 && !c.Causes.Calm(c.number, f.Began) {
			c.Outages = append(c.Outages, Outage{Claim: f.Claim.During(f.Began, f.Claim.To()), What: chronicle.FailedRequests})
		}
	}
	c.addRequests(chronicle.FailedRequests, failed)
	c.addRequests(chronicle.WrongAnswers, wrong)
}

// addRequests adds an outage for each burst of requests that closely follow each other.
func (c *cluster) addRequests(what chronicle.OutageKind, requests []corrected.Span) {
	sorting.SortFunc(requests, func(a, b corrected.Span) int { return cmp.Compare(a.From, b.From) })
	for i, r := range requests {
		if i == 0 || c.Outages[len(c.Outages)-1].To()+threshold.PromptRead < r.From {
			c.Outages = append(c.Outages, Outage{Claim: claim.Claim{}.During(r.From, r.To), What: what})
		}
		o := &c.Outages[len(c.Outages)-1]
		o.Count++
		o.Spans[0].To.At = max(o.To(), r.To)
	}
}
