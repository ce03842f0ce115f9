package incidents

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/account/states"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/analyze"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// This file sums up what the servers logged about requests that failed or were slow.

// timeouts adds up the request timeouts that servers logged. It returns the zero claim if failed client operations
// already account for them, or a member's outage that lasted at least half as long.
func (c *cluster) timeouts(n *Incident) claim.Claim {
	if len(n.Failed) > 0 {
		return claim.Claim{}
	}
	all := c.findingsOf(n, func(f *analyze.Finding) bool { return isOfTimeouts(f.Claim.Kind) })
	says := TotalOf(claim.TimedOutAt, all)
	if len(all) == 0 {
		return says
	}
	from, to, otherError := all[0].Began, all[0].Claim.To(), false
	for _, f := range all {
		from, to, otherError = min(from, f.Began), max(to, f.Claim.To()), otherError || f.Claim.Value("otherError") == claim.Flag(true)
	}
	if unserved := c.unserved(n); unserved.Kind != claim.None && !isMuchLonger(to.Sub(from), unserved) {
		return claim.Claim{}
	}
	// The length of one request is only the client's patience, if others failed before and after it.
	longest, _ := says.Value("longest").(claim.Length)
	period := claim.If(to.Sub(from) > max(2*longest.US, threshold.CauseEstimate), claim.AtLeast(to.Sub(from)))
	return says.During(from, to).With("period", period).With("otherError", claim.Flag(otherError))
}

// slowness adds up the requests that were seriously slow. It returns the zero claim if requests also failed or there
// was no leader, because the slow ones then add little, unless they went on for much longer than reads timed out.
func (c *cluster) slowness(n *Incident) claim.Claim {
	if n.timedOut || len(n.Failed) > 0 || n.leaderless() >= electionTime {
		return claim.Claim{}
	}
	// A fault cannot explain slowness that was serious before the fault began.
	cameWithIt := func(f *analyze.Finding) bool {
		return isSeriousSlowness(f) && (n.Cause.Kind == claim.Unrecognised || f.Claim.From() >= n.From-tail)
	}
	slow, unserved := TotalOf(claim.SlowAt, c.findingsOf(n, cameWithIt)), c.unserved(n)
	if unserved.Kind == claim.None {
		return slow
	}
	if lasted := slow.To().Sub(slow.From()); isMuchLonger(lasted, unserved) {
		return slow.With("lasted", claim.Length{US: lasted, Bound: claim.About})
	}
	return claim.Claim{}
}

func isMuchLonger(length int64, outage claim.Claim) bool {
	return length > 2*outage.To().Sub(outage.From()) && !outage.Span().Open
}

func isSeriousSlowness(f *analyze.Finding) bool { return f.Claim.Kind == claim.SlowRequests && f.Grave }

func (c *cluster) findingsOf(n *Incident, wanted func(*analyze.Finding) bool) (all []*analyze.Finding) {
	for _, i := range n.Findings {
		if wanted(&c.Findings[i]) {
			all = append(all, &c.Findings[i])
		}
	}
	return all
}

// TotalOf returns a claim of the given kind with the nodes of some findings, and the duration of their slowest request.
// It has the time and the lines of the first finding, and is zero if there is none. Its count is not for a sentence,
// because servers merge and suppress such lines, and may log several for one request.
func TotalOf(kind claim.Kind, findings []*analyze.Finding) claim.Claim {
	if len(findings) == 0 {
		return claim.Claim{}
	}
	var nodes claim.Nodes
	var total int
	var slowest int64
	for _, f := range findings {
		count, _ := f.Claim.Value("count").(claim.Count)
		nodes = append(nodes, f.Claim.Nodes...)
		total += count.N
		slowest = max(slowest, SlowestOf(f))
	}
	says := findings[0].Claim.Wrapped(kind, "count", claim.Counted(total))
	return says.Of(nodes...).With("longest", claim.Exactly(slowest))
}

// SlowestOf returns how many microseconds the slowest request of a finding took, or 0 if no line says so.
func SlowestOf(f *analyze.Finding) int64 {
	longest, _ := f.Claim.Value("longest").(claim.Length)
	return longest.US
}

// failedWithoutLeader counts the requests that servers turned down during an incident because they knew of no leader.
// The count is a lower bound, since only some kinds of request are logged.
func (c *cluster) failedWithoutLeader(n *Incident) claim.Claim {
	if len(n.Failed) > 0 || len(c.state().Members) == 0 {
		return claim.Claim{}
	}
	failed := c.Evidence.InCluster(c.state().Members[0], evidence.RequestsWithoutLeader).Within(n.From, n.To)
	if len(failed) == 0 {
		return claim.Claim{}
	}
	says := claim.New(claim.FailedWithoutLeader).During(failed[0].At, failed.Last().At).By(failed.Telling()...)
	for _, f := range failed {
		if !slices.Contains(says.Nodes, f.Node) {
			says.Nodes = append(says.Nodes, f.Node)
		}
	}
	return says.With("count", claim.Count{N: len(failed), Bound: claim.Lower})
}

// abortedWrites counts the writes that Kudu's tablet servers gave up during an incident, when they learned that they no
// longer led the tablet:
//
//	failed op from …: Aborted: Op aborted by new leader
func (c *cluster) abortedWrites(n *Incident) claim.Claim {
	says, count := claim.New(claim.WritesAborted), 0
	for _, g := range c.Evidence.Warnings.Stating(text.ReasonWriteAborted) {
		if g.Node == roster.None || c.Nodes[g.Node].Kind != trace.TabletServer || !slices.Contains(n.Suffered(), g.Node) {
			continue
		}
		for _, b := range g.Bursts {
			if n.From <= b.From && b.To <= n.To+tail {
				says = says.Of(slices.Compact(append(says.Nodes, g.Node))...).By(b.First)
				count += b.Count
			}
		}
	}
	if count == 0 || len(n.Failed) > 0 {
		return claim.Claim{}
	}
	return says.With("count", claim.Counted(count))
}

// mergeIfSame gives the aborted writes the duration of the slow requests, and drops those, if both are the same requests.
// A write waits until it is aborted, so Kudu logs it in both ways.
func mergeIfSame(aborted, slow claim.Claim) (_, _ claim.Claim) {
	sameRequests := aborted.Value("count") == slow.Value("count") && slices.Equal(aborted.Nodes, slow.Nodes)
	if aborted.Kind == claim.None || !sameRequests {
		return aborted, slow
	}
	return aborted.Over(slow.Span()).With("longest", slow.Value("longest")), claim.Claim{}
}

// explainsSlowness reports whether a known fault or an outage can explain that requests were slow at some nodes at the
// given time. Another node that has long been down cannot, as long as the cluster has its majority.
func (c *cluster) explainsSlowness(nodes claim.Nodes, at corrected.Time) bool {
	const recovery = 2 * tail
	explains := func(s span) bool {
		longGone := s.fault.Holds && s.fault.Span().Open && at.Sub(s.From) > recovery
		return !longGone || s.fault.Shares(nodes)
	}
	during := func(o states.Outage) bool {
		isOfTheseRequests := o.Kind == claim.RequestsTimedOut
		return !isOfTheseRequests && o.Span().Overlaps(at-recovery, at+startSlack)
	}
	return slices.ContainsFunc(c.around(at, at+tail, recovery), explains) || slices.ContainsFunc(c.state().Outages, during)
}
