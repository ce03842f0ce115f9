package incidents

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/engine/check"
	"tabletop/engine/trace/chronicle"
	"tabletop/engine/trace/query"
	"tabletop/replay/internal/account/states"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/infer/tables"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
)

// This file describes the harm of an incident: who could not be served, and for how long.

// harms lists the ways in which an incident hurt the cluster and its clients, with the worst first. Requests that failed
// come before the outages that explain them. The list is empty if the logs show no harm beyond the fault itself.
func (c *cluster) harms(n *Incident) claim.Claims {
	var outages, lesser claim.Claims
	add := func(isOutage bool, says ...claim.Claim) {
		if isOutage {
			outages = append(outages, nonZero(says...)...)
		} else {
			lesser = append(lesser, nonZero(says...)...)
		}
	}
	add(true, n.Harm.Gone(), c.wrongAnswers(n))
	add(true, longest(n.outagesOf(chronicle.WritesRefused)))
	// One or two failed requests say less about an incident than its outage does.
	var fewTimeouts claim.Claim
	timeouts := c.timeouts(n)
	if count, _ := timeouts.Value("count").(claim.Count); count.N <= 2 {
		fewTimeouts, timeouts = timeouts, claim.Claim{}
	}
	add(true, c.failedCalls(n), n.mostAway(), c.dropped(n), timeouts, c.failedWithoutLeader(n))
	if n.Harm != nil {
		add(n.Harm.Count(query.Unavailable) > 0, c.tabletHarm(n))
	}
	aborted, slow := mergeIfSame(c.abortedWrites(n), c.slowness(n))
	add(true, aborted)
	unserved := c.unserved(n)
	if unserved.To().Sub(unserved.From())/usualMembers > max(n.leaderless(), electionTime) && len(n.Failed) == 0 {
		add(true, unserved)
		unserved = claim.Claim{}
	}
	if n.Wrong == 0 {
		add(n.leaderless() >= electionTime, c.withoutLeader(n))
	}
	add(true, missingMasters(n), c.blockedTableChange(n), c.withoutServers(n), c.forced(n))
	add(true, unserved, fewTimeouts, slow)
	if n.Harm == nil && len(n.copies) > 0 {
		add(false, tables.Copying(claim.CopiedUnexplained, n.copies))
	}
	all := append(outages, lesser...)
	if n.Told >= 0 && !repeatsHarm(c.Findings[n.Told].Claim.Kind, len(all) > 0) {
		all = append(all, Gist(&c.Findings[n.Told]))
	}
	if len(all) == 0 && n.lostLeaders() > 0 {
		all = c.changes(n)
	}
	return append(all, c.lastStepDown(n)...)
}

// Suffers reports whether an outage of the incident's cluster is part of the incident's harm.
func (n *Incident) Suffers(o states.Outage) bool {
	during := o.Span().Overlaps(n.From, n.To)
	switch o.What {
	case chronicle.Unavailable, chronicle.UnderReplicated:
		return during && n.Harm != nil
	case chronicle.FailedRequests:
		return during && (len(n.Failed) > 0 || n.timedOut)
	case chronicle.WrongAnswers:
		return n.Wrong > 0 && o.To() >= n.From-tail // The start of a pause is only an estimate.
	}
	isSame := func(own states.Outage) bool { return own.From() == o.From() && slices.Equal(own.Nodes, o.Nodes) }
	return slices.Contains(n.Gaps, cmp.Or(o.Gap, o.ViewOf)) || slices.ContainsFunc(n.Outages, isSame)
}

// hurtRequests reports whether the harms of an incident tell of requests that failed, were slow or were not served.
func (c *cluster) hurtRequests(n *Incident) bool {
	ofRequests := nonZero(c.failedCalls(n), c.dropped(n), c.timeouts(n), c.failedWithoutLeader(n), c.abortedWrites(n),
		c.slowness(n), c.unserved(n))
	return len(ofRequests) > 0
}

// repeatsHarm reports whether a finding can be left out of an incident's list of harms. Slow requests, timeouts and
// dropped messages accompany most outages, so they are left out if any other harm is listed. A repeated message is
// no harm, and its observation already tells of it.
func repeatsHarm(kind claim.Kind, hasOtherHarms bool) bool {
	aboutRequests := kind == claim.SlowRequests || isOfTimeouts(kind) || kind == claim.ReportedDrops
	return hasOtherHarms && aboutRequests || kind == claim.RepeatedError
}

func isOfTimeouts(kind claim.Kind) bool {
	return kind == claim.RequestsTimedOut || kind == claim.ReportedTimeouts
}

// nonZero removes the zero claims, which functions return when they have nothing to report.
func nonZero(all ...claim.Claim) claim.Claims {
	return slices.DeleteFunc(all, func(says claim.Claim) bool { return says.Kind == claim.None })
}

func (n *Incident) outagesOf(what chronicle.OutageKind) (all claim.Claims) {
	for _, o := range n.Outages {
		if o.What == what {
			all = append(all, o.Claim)
		}
	}
	return all
}

// byLength compares claims by duration. A claim whose end the logs do not show counts as longer than any that ended.
func byLength(a, b claim.Claim) int {
	switch {
	case a.Span().Open && !b.Span().Open:
		return 1
	case b.Span().Open && !a.Span().Open:
		return -1
	}
	return cmp.Compare(a.To().Sub(a.From()), b.To().Sub(b.From()))
}

// longest sums up several outages by describing the longest and saying how many there were. That number ignores brief
// outages, which ended in less than a quarter of the longest one's time. An empty list gives the zero claim.
func longest(times claim.Claims) claim.Claim {
	const maxRatio = 4
	if len(times) == 0 {
		return claim.Claim{}
	}
	most := slices.MaxFunc(times, byLength)
	count := 0
	for _, t := range times {
		if t.Span().Open || maxRatio*t.To().Sub(t.From()) >= most.To().Sub(most.From()) {
			count++
		}
	}
	if count == 1 {
		return most
	}
	return most.Wrapped(claim.LongestOfGaps, "gap", most).With("count", claim.Counted(count))
}

// withoutLeader describes an incident's leaderless intervals. It says that the quorum was lost only if the whole cluster
// is known to have had no leader. The logs of a minority cannot show that, because the other nodes may have elected a
// leader.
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

// unserved describes the longest interval in which a member served no requests. It also names the other members that
// had the same outage at about the same time.
func (c *cluster) unserved(n *Incident) claim.Claim {
	all := n.outagesOf(chronicle.AnswersNoReads)
	if len(all) == 0 {
		return claim.Claim{}
	}
	most := slices.MaxFunc(all, byLength)
	for _, other := range all {
		alongside := other.From().Sub(most.From()) < threshold.CauseEstimate &&
			most.To().Sub(other.To()) < threshold.CauseEstimate
		if alongside && other.Kind == most.Kind && other.Span().Open == most.Span().Open {
			most = most.Of(slices.Concat(most.Nodes, other.Nodes)...)
		}
	}
	return most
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
	slowest := slices.MaxFunc(n.Failed, func(a, b Call) int { return cmp.Compare(a.To.Sub(a.From), b.To.Sub(b.From)) })
	if waited := slowest.To.Sub(slowest.From); waited >= threshold.TooLate {
		says = says.With("longest", claim.Exactly(waited))
	}
	atOtherServer := func(o Call) bool { return o.Server != first.Server }
	if first.Server != roster.None && !slices.ContainsFunc(n.Failed, atOtherServer) {
		says = says.Of(first.Server)
	}
	return says
}

// noneFailed says that every client operation during an incident was answered. It returns the zero claim unless a
// client history shows that.
func (c *cluster) noneFailed(n *Incident) claim.Claim {
	first := sort.Search(len(c.calls), func(i int) bool { return c.calls[i].From >= n.From })
	end := sort.Search(len(c.calls), func(i int) bool { return c.calls[i].From > n.To })
	during := c.calls[first:end]
	unanswered := func(o Call) bool { return !o.Answered }
	if n.Wrong+len(n.Failed) > 0 || len(during) == 0 || slices.ContainsFunc(during, unanswered) {
		return claim.Claim{}
	}
	return claim.New(claim.NoneFailed)
}

func (c *cluster) dropped(n *Incident) claim.Claim {
	if len(n.Drops) == 0 {
		return claim.Claim{}
	}
	// The cause is unknown, so list the types of the dropped messages instead of a total. They may give a hint.
	if len(n.Drops) == 1 && n.Cause.Kind == claim.Unrecognised {
		return n.Drops[0]
	}
	return Dropped(n.Drops).Over(n.Drops[0].Span())
}

// Dropped adds up the nodes' reports of dropped messages, counting writes and other messages separately.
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
	return claim.New(claim.Dropped).Of(nodes...).
		With("writes", claim.Counted(writes)).
		With("messages", claim.Counted(others))
}

// lastStepDown describes leaders that stepped down with no successor in the logs. It skips a step-down that is already
// shown in place of an unknown cause.
func (c *cluster) lastStepDown(n *Incident) (all claim.Claims) {
	for _, i := range n.Findings {
		f := &c.Findings[i]
		if f.Claim.Kind == claim.SteppedDownForTerm && i != n.Told && !OfOneTablet(f) {
			all = append(all, f.Claim)
		}
	}
	return all
}

// longestGap returns the incident's longest interval without a working leader, or nil if it has none.
func (n *Incident) longestGap() *leadership.Gap {
	if len(n.Gaps) == 0 {
		return nil
	}
	return slices.MaxFunc(n.Gaps, func(a, b *leadership.Gap) int { return byLength(a.Claim, b.Claim) })
}
