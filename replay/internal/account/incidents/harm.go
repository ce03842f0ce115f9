package incidents

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/engine/check"
	"tabletop/engine/trace/query"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/infer/tables"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// Who could not be served in an incident.

// harms says that, the gravest first. There are none if nothing is known to have suffered beyond the fault itself.
func (c *cluster) harms(n *Incident) claim.Claims {
	var outages, lesser claim.Claims
	add := func(isOutage bool, says ...claim.Claim) {
		if isOutage {
			outages = append(outages, said(says...)...)
		} else {
			lesser = append(lesser, said(says...)...)
		}
	}
	add(true, c.wrongAnswers(n))
	add(true, longest(n.outagesOf(report.OutageWritesRefused)))
	if n.Harm != nil {
		add(n.Harm.Count(query.Unavailable) > 0, c.suffered(n))
	}
	unserved := c.unserved(n)
	if unserved.To().Sub(unserved.From())/usualMembers > max(n.leaderless(), electionTime) && len(n.Failed) == 0 {
		add(true, unserved)
		unserved = claim.Claim{}
	}
	if n.Wrong == 0 {
		add(n.leaderless() >= electionTime, c.withoutLeader(n))
	}
	add(true, missingMasters(n), c.waited(n), c.withoutServers(n), c.forced(n))
	add(true, c.failedCalls(n), c.dropped(n), unserved, c.timeouts(n))
	if n.Harm == nil && len(n.copies) > 0 {
		add(false, tables.Copying(claim.CopiedUnexplained, n.copies))
	}
	all := append(outages, lesser...)
	if n.Told >= 0 && !toldAsHarm(c.Findings[n.Told].Claim.Kind, len(all) > 0) {
		all = append(all, Gist(&c.Findings[n.Told]))
	}
	if len(all) == 0 && n.lostLeaders() > 0 {
		all = c.changes(n)
	}
	return append(all, c.lastStepDown(n)...)
}

// toldAsHarm reports whether a finding of some kind adds nothing to the other harms. Timeouts outrank slowness.
func toldAsHarm(kind claim.Kind, othersTold bool) bool {
	return othersTold && (kind == claim.SlowRequests || isOfTimeouts(kind) || kind == claim.ReportedDrops)
}

func isOfTimeouts(kind claim.Kind) bool {
	return kind == claim.RequestsTimedOut || kind == claim.ReportedTimeouts
}

// said returns the claims that have a kind.
func said(all ...claim.Claim) claim.Claims {
	return slices.DeleteFunc(all, func(says claim.Claim) bool { return says.Kind == claim.None })
}

func (n *Incident) outagesOf(what report.OutageKind) (all claim.Claims) {
	for _, o := range n.Outages {
		if o.What == what {
			all = append(all, o.Claim)
		}
	}
	return all
}

// byLength orders claims. One without an end is longer than any other.
func byLength(a, b claim.Claim) int {
	switch {
	case a.Span().Open && !b.Span().Open:
		return 1
	case b.Span().Open && !a.Span().Open:
		return -1
	}
	return cmp.Compare(a.To().Sub(a.From()), b.To().Sub(b.From()))
}

// longest tells the longest of some times, and counts those that are of its order. It has no kind if there is none.
func longest(times claim.Claims) claim.Claim {
	const order = 4
	if len(times) == 0 {
		return claim.Claim{}
	}
	most := slices.MaxFunc(times, byLength)
	count := 0
	for _, t := range times {
		if t.Span().Open || order*t.To().Sub(t.From()) >= most.To().Sub(most.From()) {
			count++
		}
	}
	if count == 1 {
		return most
	}
	return most.Wrapped(claim.LongestOfGaps, "gap", most).With("count", claim.Counted(count))
}

// withoutLeader tells the times in which nobody led. A minority cannot know whether the others went on without it.
func (c *cluster) withoutLeader(n *Incident) claim.Claim {
	var gaps claim.Claims
	for _, gap := range n.Gaps {
		gaps = append(gaps, gap.Claim)
	}
	says := longest(gaps)
	lostQuorum := n.quorum != nil && n.quorum.Kind == claim.NoLeader && !slices.ContainsFunc(n.Faults, inWholeStop)
	if lostQuorum && len(gaps) > 0 && n.longestGap().Kind == claim.NoLeader {
		return says.Wrapped(claim.LostQuorum, "leaderless", says)
	}
	return says
}

// unserved tells of the members that served nobody. Those that did so at about one time are told together.
func (c *cluster) unserved(n *Incident) claim.Claim {
	all := n.outagesOf(report.OutageMember)
	if len(all) == 0 {
		return claim.Claim{}
	}
	most := slices.MaxFunc(all, byLength)
	for _, other := range all {
		alongside := other.From().Sub(most.From()) < threshold.CauseEstimate && most.To().Sub(other.To()) < threshold.CauseEstimate
		if alongside && other.Kind == most.Kind && other.Span().Open == most.Span().Open {
			most = most.Of(slices.Concat(most.Nodes, other.Nodes)...)
		}
	}
	return most
}

// timeouts sums up the requests of which servers logged that they timed out, where nothing else counts them.
func (c *cluster) timeouts(n *Incident) (says claim.Claim) {
	if len(n.Failed) > 0 || len(n.outagesOf(report.OutageMember)) > 0 {
		return says
	}
	var nodes claim.Nodes
	total := 0
	for _, i := range n.Findings {
		f := c.Findings[i].Claim
		if !isOfTimeouts(f.Kind) {
			continue
		}
		if total == 0 {
			says = f
		}
		count, _ := f.Value("count").(claim.Count)
		nodes, total = append(nodes, f.Nodes...), total+count.N
	}
	if total == 0 {
		return says
	}
	return says.Wrapped(claim.TimedOutAt, "count", claim.Counted(total)).Of(nodes...)
}

func (c *cluster) wrongAnswers(n *Incident) claim.Claim {
	notFound, first := 0, -1
	for _, i := range n.Findings {
		if c.Findings[i].Kind == check.NotFoundAfterCreate {
			notFound++
		}
		if first < 0 && check.Contradicts(c.Findings[i].Kind) {
			first = i
		}
	}
	if first < 0 {
		return claim.Claim{}
	}
	at := c.Findings[first].Claim.To()
	return claim.New(claim.WrongAnswers).During(at, at).
		With("count", claim.Counted(n.Wrong)).
		With("notFound", claim.Flag(notFound == n.Wrong))
}

func (c *cluster) failedCalls(n *Incident) claim.Claim {
	if len(n.Failed) == 0 {
		return claim.Claim{}
	}
	first := n.Failed[0]
	says := claim.New(claim.CallsFailed).During(first.From, first.To).
		With("count", claim.Counted(len(n.Failed))).
		With("timedOut", claim.Flag(!slices.ContainsFunc(n.Failed, func(o Call) bool { return !o.TimedOut })))
	if first.Server != roster.None && !slices.ContainsFunc(n.Failed, func(o Call) bool { return o.Server != first.Server }) {
		says = says.Of(first.Server)
	}
	return says
}

// noneFailed says that all operations during an incident got an answer. It has no kind unless a history shows that.
func (c *cluster) noneFailed(n *Incident) claim.Claim {
	first := sort.Search(len(c.calls), func(i int) bool { return c.calls[i].From >= n.From })
	end := sort.Search(len(c.calls), func(i int) bool { return c.calls[i].From > n.To })
	during := c.calls[first:end]
	if n.Wrong+len(n.Failed) > 0 || len(during) == 0 || slices.ContainsFunc(during, func(o Call) bool { return !o.Answered }) {
		return claim.Claim{}
	}
	return claim.New(claim.NoneFailed)
}

func (c *cluster) dropped(n *Incident) claim.Claim {
	if len(n.Drops) == 0 {
		return claim.Claim{}
	}
	if len(n.Drops) == 1 && n.Cause.Kind == claim.Unrecognised { // the types of the messages may hint at the cause
		return n.Drops[0]
	}
	return Dropped(n.Drops).Over(n.Drops[0].Span())
}

// Dropped sums up what nodes reported to have dropped.
func Dropped(reports claim.Claims) claim.Claim {
	var nodes claim.Nodes
	var writes, others int
	for _, r := range reports {
		all, _ := r.Value("count").(claim.Count)
		ofWrites, _ := r.Value("writes").(claim.Count)
		nodes = append(nodes, r.Nodes...)
		writes += ofWrites.N
		others += all.N - ofWrites.N
	}
	return claim.New(claim.Dropped).Of(nodes...).With("writes", claim.Counted(writes)).With("messages", claim.Counted(others))
}

// lastStepDown tells of a leader that has no successor in the logs, unless that stands in for the cause.
func (c *cluster) lastStepDown(n *Incident) (all claim.Claims) {
	for _, i := range n.Findings {
		f := &c.Findings[i]
		if f.Claim.Kind == claim.SteppedDownForTerm && i != n.Told && !OfOneTablet(f) {
			all = append(all, f.Claim)
		}
	}
	return all
}

// longestGap returns nil if there was none.
func (n *Incident) longestGap() *leadership.Gap {
	if len(n.Gaps) == 0 {
		return nil
	}
	return slices.MaxFunc(n.Gaps, func(a, b *leadership.Gap) int { return byLength(a.Claim, b.Claim) })
}
