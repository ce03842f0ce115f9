package cause

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/coverage"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

const (
	// sameCutWindow groups link failures into one network cut. Nodes detect a cut with different timeouts, so their
	// reports can be this far apart.
	sameCutWindow = 6_000_000
	// flapWindow is the time within which a link that fails again counts as the same fault.
	flapWindow = 30_000_000
)

// cut is a group of link failures that began together, and so probably have one cause.
type cut struct {
	*finder
	fresh   []*linkFailure     // These are the link failures that began with this cut.
	all     []*linkFailure     // These are the failures in c.fresh, plus older ones that had not ended yet.
	at      corrected.Time     // By this time the nodes had noticed the cut.
	absent  []timeline.Spans   // These are the times in which each node did not run.
	members []roster.NodeIndex // These nodes were running and could have talked to each other.
	missing int                // This many other members were not running.
	stalled int                // This many of the missing members ran, but with a disk too slow to be witnesses.
	failed  map[pair]bool
}

// network groups the link failures of each cluster into cuts, and adds the faults that explain each cut. The evidence
// is a vote request that never arrives, or a line such as:
//
//	lost TCP streaming connection with remote peer
func (f *finder) network() {
	failures, absent := f.linkFailures(), spansOf(f.absent)
	f.out.unreached = f.findUnreached(failures, absent)
	open := make([]*cut, len(f.Roster.Nodes))
	flush := func(cluster int) {
		if c := open[cluster]; c != nil {
			c.explain()
		}
	}
	for i := range failures {
		b, cluster := &failures[i], f.Node(failures[i].To).Cluster
		if c := open[cluster]; c == nil || !c.includes(b) {
			flush(cluster)
			open[cluster] = &cut{finder: f, absent: absent}
			if c != nil && len(c.all) <= threshold.MaxVoters {
				// A node that loses its leader asks its other peers for votes. If such a request arrives a moment later
				// over a link that had failed earlier, that link works again and is no part of the new cut.
				ended := func(o *linkFailure) bool { return o.Until <= b.First+threshold.ReorderWindow }
				open[cluster].all = slices.DeleteFunc(slices.Clone(c.all), ended)
			}
		}
		open[cluster].fresh, open[cluster].all = append(open[cluster].fresh, b), append(open[cluster].all, b)
	}
	for cluster := range open {
		flush(cluster)
	}
}

// includes reports whether a failure belongs to this cut. A failure that is noticed late still belongs to it, unless
// its link is known to have worked after the cut began.
func (c *cut) includes(b *linkFailure) bool {
	first := c.fresh[0]
	recent := c.fresh[max(0, len(c.fresh)-threshold.MaxVoters):]
	overlaps := func(o *linkFailure) bool {
		mayStillLast := o.Open && b.First.Sub(o.Last) < sameCutWindow
		return b.Begun <= o.Until || mayStillLast
	}
	if !slices.ContainsFunc(recent, overlaps) {
		return false
	}
	if c.Talked(b.Link, corrected.Span{From: first.First + threshold.PromptRead, To: b.First - threshold.PromptRead}) ||
		c.works(pairOf(b.Link), corrected.Span{From: first.First + threshold.TooLate, To: b.Begun - threshold.TooLate}) {
		return false
	}
	within := [evidence.Signs]int64{
		evidence.UnreadCall:   sameCutWindow,
		evidence.MissedLeader: sameCutWindow,
		evidence.BrokenStream: sameCutWindow,
		evidence.MissedQuorum: c.Patience(b.To),
		evidence.MarkedDown:   threshold.LateReport,
		evidence.FailedCall:   threshold.LateReport,
	}
	return b.Begun.Sub(first.First) < within[b.Sign]
}

// works reports whether a link demonstrably worked in a period: a message got through, or one node kept following the
// other as its leader.
func (f *finder) works(p pair, within corrected.Span) bool {
	if within.From > within.To {
		return false
	}
	return f.Talked(evidence.Link{From: p[0], To: p[1]}, within) || f.follows(p, within.From)
}

// follows reports whether either node of a pair kept the other as its Raft leader after the given time.
func (f *finder) follows(p pair, at corrected.Time) bool {
	first := f.Follows(p[0], at)
	second := f.Follows(p[1], at)
	return first == p[1] || second == p[0]
}

// keptMaster reports whether a master of Kudu went on hearing the leading master during a cut. A follower does not log
// whom it follows, but it campaigns when heartbeats stop. So it heard them if it still ran long after the cut began, and
// its log has no campaign until then.
func (c *cut) keptMaster(follower, leader roster.NodeIndex) bool {
	if c.Node(follower).Kind != trace.Master {
		return false
	}
	later := c.Own(follower).After(c.at.Add(c.Patience(follower))).First()
	if later == nil || later.At > c.fresh[0].Until-threshold.TooLate {
		return false
	}
	during := corrected.Span{From: c.fresh[0].Begun, To: later.At}
	led := c.Led(leader, trace.SysCatalog, evidence.Dawn, during.To)
	if len(led) == 0 {
		return false
	}
	last := led[len(led)-1]
	ledThroughout := last.Node == leader && last.From <= during.From && last.To >= during.To
	campaigned := len(c.Stated(follower, evidence.Campaigning).Within(during.From, during.To)) > 0
	return ledThroughout && !campaigned && c.Coverage(follower).Has(coverage.AllLines, during)
}

// explain adds the faults for a cut. It is a partition if the failed links divide the members. It is a single bad link
// if the two nodes are still connected through others. Both conclusions need proof that the nodes on both sides ran.
func (c *cut) explain() {
	c.gather()
	confirmed := slices.ContainsFunc(c.fresh, (*linkFailure).confirmed)
	lasting := slices.ContainsFunc(c.fresh, (*linkFailure).markedDown)
	if fault, found := c.silentFollower(); found {
		c.add(fault, c.fresh[0].From)
		return
	}
	if !confirmed || len(c.members) > threshold.MaxVoters {
		if confirmed || lasting {
			c.unknown(c.fresh)
		}
		return
	}
	rest := c.fresh
	if sides := c.sides(); len(sides) > 1 {
		rest = c.partitions(sides)
	}
	joined := components(c.members, func(p pair) bool {
		worked := c.works(p, c.window()) || c.keptMaster(p[0], p[1]) || c.keptMaster(p[1], p[0])
		return !c.failed[p] && worked && !c.mayHaveFailedUnseen(p)
	})
	var links, others []*linkFailure
	for _, b := range rest {
		oneWay := b.markedDown() && b.Until.Sub(b.First) > c.Patience(b.From) && c.follows(pairOf(b.Link), b.First)
		connected := sideOf(joined, b.From) == sideOf(joined, b.To) && !c.logBeginsLate(b.From) && !c.logBeginsLate(b.To)
		onlyThisLink := oneWay || connected
		switch {
		case c.proven(b) && onlyThisLink:
			links = append(links, b)
		case b.confirmed() || b.markedDown():
			others = append(others, b)
		}
	}
	if len(links) > 0 {
		fault := c.fault(report.CauseLink, claim.LinkFailed, links)
		for _, b := range links {
			fault.Links = append(fault.Links, pairOf(b.Link))
		}
		c.add(fault, ends(links)...)
	}
	if len(others) > 0 {
		c.unknown(others)
	}
}

// mayHaveFailedUnseen reports whether a link is known to work in only one direction: a candidate whose log is missing
// sent a vote request over it. The candidate may have campaigned because nothing arrived in the other direction.
func (c *cut) mayHaveFailedUnseen(p pair) bool {
	during, link := c.window(), evidence.Link{From: p[0], To: p[1]}
	during.From = min(during.From, c.fresh[0].First)
	return slices.ContainsFunc([]evidence.Link{link, link.Reverse()}, func(l evidence.Link) bool {
		if c.Node(l.To).HasLines || c.follows(p, during.From) || !slices.Contains(ends(c.fresh), l.From) {
			return false
		}
		asked := len(c.Reported(l.From, l.To, voteRequests).Within(during.From, during.To)) > 0
		contact, heard := c.Heard(l, during.From)
		return asked && (!heard || contact.At > during.To)
	})
}

// logBeginsLate reports whether a node's log begins just before the cut, and after those of the others. Its other
// links may then have failed in the lines that are missing.
func (c *cut) logBeginsLate(n roster.NodeIndex) bool {
	before := c.fresh[0].Begun - sameCutWindow
	_, startIsLogged := c.Start(n, c.at)
	return c.Node(n).HasLines && !startIsLogged && c.Extent(n).From < before && before < c.First(n)
}

// logBeginsInCut reports whether a node's log lacks the start of the cut, and has only its last seconds. The node may
// have been stalled until its first line, which would look the same to its peers.
func (c *cut) logBeginsInCut(n roster.NodeIndex) bool {
	failure, begins := c.fresh[0], c.First(n)
	return c.logBeginsLate(n) && max(failure.Begun, failure.Until-sameCutWindow) < begins && begins < failure.Until
}

// silentFollower handles a suspected network cut whose only evidence is timed-out calls to one silent follower. This is
// not a partition, because a follower that was cut off would log that it lost its leader. The returned fault has an
// unknown cause, unless the follower also left a client waiting without logging anything. Then the cause is a pause,
// because a running node warns about slow requests.
func (c *cut) silentFollower() (Fault, bool) {
	b := c.fresh[0]
	n, at := b.From, b.Begun.Add(-c.Patience(b.From))
	other := func(o *linkFailure) bool {
		return o.From != n || o.bothWays || o.closedBy != roster.None || o.Counts[evidence.FailedCall] < o.count()
	}
	wasFollower := c.Follows(n, at) != roster.None
	if !wasFollower || slices.ContainsFunc(c.fresh, other) || c.Acted(n, corrected.Span{From: at, To: b.Last}) {
		return Fault{}, false
	}
	fault := c.fault(report.CauseUnknown, claim.Silent, c.fresh)
	fault.Candidates = claim.Causes{report.CausePause, report.CauseLink}
	waited, clientWaited := c.Unanswered(n, b.Begun)
	if clientWaited && !c.Wrote(n, corrected.Span{From: waited.From, To: waited.To - threshold.TooLate}) {
		fault.Cause, fault.Kind, fault.Candidates = report.CausePause, claim.Paused, nil
		fault.Spans, fault.recurWindow = estimated(waited.From, waited.To, false), 0
	}
	return fault, true
}

// gather fills in the cut's time, failed links and members. The members are the voters that a candidate asked. If those
// are unknown, they are all nodes of the same kind, such as all masters.
func (c *cut) gather() {
	c.members, c.failed, c.at = ends(c.all), map[pair]bool{}, c.fresh[0].First
	for _, b := range c.all {
		c.failed[pairOf(b.Link)] = true
		if b.First.Sub(c.fresh[0].First) < sameCutWindow {
			c.at = max(c.at, b.First)
		}
	}
	var others []roster.NodeIndex
	for _, b := range c.all[:min(len(c.all), threshold.MaxVoters)] {
		others = append(others, b.voters...)
	}
	if len(others) == 0 {
		otherKind := func(n roster.NodeIndex) bool { return c.Node(n).Kind != c.Node(c.members[0]).Kind }
		others = slices.DeleteFunc(slices.Clone(c.Members(c.members[0])), otherKind)
	}
	sorting.Sort(others)
	slow := spansOf(c.slow)
	for _, n := range slices.Compact(others) {
		if len(c.members) > threshold.MaxVoters || slices.Contains(c.members, n) {
			continue
		}
		_, gone := c.absent[n].Open(c.at+threshold.TooLate, c.fresh[0].Begun)
		_, stalled := slow[n].Open(c.at+threshold.TooLate, c.fresh[0].Begun)
		switch {
		case gone || c.Unstarted(n, c.at-threshold.TooLate):
			c.missing++
		case stalled && len(c.failed) > 1:
			// A member that waits for its disk does not campaign, so its silence does not show that its links work.
			// A single failed link is told as that, because it would be a guess to put the member on either side.
			c.missing++
			c.stalled++
		default:
			c.members = append(c.members, n)
		}
	}
}

// window returns the period in which the network was surely still cut. Any link that worked in that period was not
// affected by the cut. The period covers only about the first half of a link's failure: TCP doubles its wait after each
// retry, so a link can stay silent for that long after the network is repaired.
func (c *cut) window() corrected.Span {
	within := corrected.Span{From: c.at, To: c.at.Add(max(sameCutWindow, c.Timers(c.fresh[0].To).Campaign))}
	for _, b := range c.fresh {
		if !b.Open {
			within.To = min(within.To, max(c.at, min(b.Until-threshold.TooLate, b.Begun.Add(b.Until.Sub(b.Begun)/2))))
		}
	}
	return corrected.Span{From: within.From - threshold.ReorderWindow, To: within.To + threshold.PromptRead}
}

// sides returns the sides of a partition with the largest first, or nil if the failures do not divide the members. Not
// every link between the sides must be known to have failed. It is enough that most did, that every member lost a peer,
// and that no link between the sides is known to work.
func (c *cut) sides() [][]roster.NodeIndex {
	sides := components(c.members, func(p pair) bool { return !c.failed[p] })
	if len(sides) > 1 {
		return sides
	}
	// Assume that two nodes are on the same side if both lost the same third node.
	sides = components(c.members, func(p pair) bool {
		return slices.ContainsFunc(c.members, func(n roster.NodeIndex) bool {
			return c.failed[pairOf(evidence.Link{From: p[0], To: n})] && c.failed[pairOf(evidence.Link{From: p[1], To: n})]
		})
	})
	if len(sides) != 2 || 2*len(c.failed) <= len(sides[0])*len(sides[1]) || len(ends(c.all)) < len(c.members) {
		return nil
	}
	for _, a := range sides[0] {
		for _, b := range sides[1] {
			if p := pairOf(evidence.Link{From: a, To: b}); !c.failed[p] && c.works(p, c.window()) {
				return nil
			}
		}
	}
	return sides
}

// partitions adds a fault for each smaller side that has just lost contact with the largest side. It returns the
// failures between nodes of the same side, which a partition does not explain.
func (c *cut) partitions(sides [][]roster.NodeIndex) (rest []*linkFailure) {
	// Normally the smaller sides count as cut off from the largest. If two sides tie for largest and do not make up the
	// whole cluster, there is no telling which was cut off.
	tie := len(sides[0]) == len(sides[1])
	if tie && (len(sides) > 2 || c.missing > c.stalled) {
		c.unknown(c.fresh)
		return nil
	}
	// Between two equal sides, the side that noticed the cut first counts as cut off.
	// If a stalled member may be on either side, it is the side of the leader, because that lost its majority.
	first := c.fresh[0]
	firstIsCutOff := slices.Contains(sides[0], first.From) == (first.Sign == evidence.UnreadCall)
	if c.stalled > 0 {
		elected := c.InCluster(first.From, elections).Until(first.Begun).Last()
		firstIsCutOff = elected != nil && slices.Contains(sides[0], elected.Node)
	}
	if tie && firstIsCutOff {
		sides[0], sides[1] = sides[1], sides[0]
	}
	crossing := make([][]*linkFailure, len(sides))
	for _, b := range c.fresh {
		if from, to := sideOf(sides, b.From), sideOf(sides, b.To); from == to {
			rest = append(rest, b)
		} else if min(from, to) == 0 {
			crossing[max(from, to)] = append(crossing[max(from, to)], b)
		}
	}
	for i, side := range sides {
		if len(crossing[i]) == 0 {
			continue
		}
		proven := !slices.ContainsFunc(side, c.silent) && slices.ContainsFunc(crossing[i], c.proven)
		onsetIsLogged := !slices.ContainsFunc(sides[0], c.logBeginsInCut)
		// If the other side is silent or has no logs, it may have been paused as a whole.
		lacksLog := func(n roster.NodeIndex) bool { return !c.Node(n).HasLines }
		bothWrote := func(b *linkFailure) bool {
			return !lacksLog(b.From) && !lacksLog(b.To) && !c.anyWroteNothing([]*linkFailure{b})
		}
		othersRan := !slices.ContainsFunc(sides[0], lacksLog) || slices.ContainsFunc(crossing[i], bothWrote)
		if proven && othersRan && onsetIsLogged && !slices.ContainsFunc(crossing[i], c.coincidence) {
			fault := c.fault(report.CausePartition, claim.CutOff, crossing[i])
			fault.Others = sides[0]
			fault.Claim = c.withDirection(fault, side)
			c.add(fault, side...)
		} else {
			c.unknown(crossing[i], side...)
		}
	}
	return rest
}

// proven reports whether the network must be to blame for a failure, because the nodes at both ends were running. A log
// with only warnings cannot prove that, since it does not show when a link recovers.
func (c *cut) proven(b *linkFailure) bool {
	// If lines are missing from any log, they may hide a restart that explains the failure.
	omitted := c.AnyOmits(b.To, corrected.Span{From: b.Begun - threshold.ShutdownTime, To: b.Until})
	filtered := c.Filtered(b.To) || c.Coverage(b.From).Level == coverage.SomeLines
	// A node that refused connections may have been down. Only a log that has its start can rule that out.
	mayHaveBeenDown := false
	if b.closedBy != roster.None {
		_, startIsLogged := c.Start(b.closedBy, b.First)
		mayHaveBeenDown = !startIsLogged
	}
	logsComplete := !filtered && !omitted && !mayHaveBeenDown
	ran := func(n roster.NodeIndex) bool { return !c.silent(n) && !c.wasStillStarting(n, b) }
	return b.confirmed() && logsComplete && ran(b.From) && ran(b.To)
}

// raftBegins selects the first lines of Raft in a process of etcd. A new member begins in term 0.
var raftBegins = evidence.Where(func(f *timeline.Fact) bool {
	return f.Says(text.TermIs) && f.Statement.Reason == text.ReasonFromDisk || f.Says(text.RoleIs) && f.Statement.Term == 0
})

// wasStillStarting reports whether a node's log begins during a start that lasted into a link failure. Such a node writes
// lines, but answers no peer yet.
func (c *cut) wasStillStarting(n roster.NodeIndex, b *linkFailure) bool {
	first := c.Stated(n, raftBegins).Within(b.First, b.Until+threshold.TooLate).First()
	if first == nil || !c.Node(n).Profile.PeerStreams {
		return false
	}
	_, startIsLogged := c.Start(n, first.At)
	return !startIsLogged
}

// coincidence reports whether a link failure may be much older than the cut, and so unrelated to it. This concerns a
// link to a silent follower, where the only evidence is that the leader stepped down for lack of a quorum. The leader
// may have lost that follower long ago, and stepped down now only because its other follower was slow. The doubt is
// dropped if any follower also stopped hearing from the leader.
func (c *cut) coincidence(b *linkFailure) bool {
	return b.Counts[evidence.MissedQuorum] == b.count() && c.silent(b.From) &&
		!slices.ContainsFunc(c.fresh, func(o *linkFailure) bool { return o.Counts[evidence.MissedLeader] > 0 })
}

// silent reports whether a node gave no sign of life during the cut, so that it may have been paused or down instead of
// cut off. Signs of life include the node's own lines, a peer hearing from it, and a running follower keeping it as
// leader. They count only until the first of the node's links recovers.
func (c *cut) silent(n roster.NodeIndex) bool {
	var first *linkFailure
	for _, b := range slices.Backward(c.all) {
		if first != nil && b.First < c.fresh[0].First {
			// The remaining failures began before this cut, so they cannot show whether the node ran during the cut.
			break
		}
		if b.From != n && b.To != n {
			continue
		}
		if first == nil || marksEndBetter(b, first) {
			first = b
		}
	}
	if first == nil || c.ran(n, first) {
		return false
	}
	within := corrected.Span{From: first.First.Add(c.Timeout(n)), To: first.Until - threshold.TooLate}
	return !slices.ContainsFunc(c.members, func(other roster.NodeIndex) bool {
		leader := c.Follows(other, first.First)
		heard, ok := c.Heard(evidence.Link{From: n, To: other}, within.From)
		if leader == n && c.Acted(other, within) {
			return true
		}
		heardDuringCut := ok && heard.At < within.To
		return heardDuringCut && c.Acted(other, corrected.Span{From: first.First, To: heard.At - threshold.TooLate})
	})
}

// marksEndBetter reports whether the first link failure dates the end of a cut better than the second. The link that
// recovered earlier is the better one. If neither recovered, the one that is known to have failed until later is.
func marksEndBetter(a, b *linkFailure) bool {
	if a.Open {
		return b.Open && a.Until > b.Until
	}
	return b.Open || a.Until < b.Until
}

// unknown adds a fault with an unknown cause for some link failures, and lists the causes that would fit. If no nodes
// are given, the fault names the one node that all the links share, or else every node on those links.
func (c *cut) unknown(failures []*linkFailure, nodes ...roster.NodeIndex) {
	woke := func(n roster.NodeIndex, at corrected.Time) bool {
		_, ok := c.absent[n].Open(at, at-threshold.PromptRead)
		return ok
	}
	// If a link recovered just as one of its nodes resumed, blame that node's pause and not the network. The pause
	// probably began earlier than was estimated.
	unexplained := func(b *linkFailure) bool {
		endedByResume := woke(b.From, b.Until) || woke(b.To, b.Until)
		return b.Open || !endedByResume
	}
	if !slices.ContainsFunc(failures, unexplained) {
		return
	}
	fault, all := c.fault(report.CauseUnknown, claim.MessagesLost, failures), ends(failures)
	if len(nodes) == 0 && len(all) > 2 {
		nodes = commonEnd(failures)
	}
	// With only two members, nothing shows which of them is at fault.
	if len(nodes) == 0 || len(c.members) == 2 {
		nodes, fault.Candidates = all, claim.Causes{report.CauseLink}
		if len(all) == 2 {
			fault.Kind = claim.MessagesLostBetween
		}
		fault.Claim = fault.With("among", claim.Flag(len(all) > 2))
	}
	fault.Candidates = append(fault.Candidates, report.CausePartition)
	if len(all) > threshold.MaxVoters || slices.ContainsFunc(all, c.silent) || c.anyWroteNothing(failures) {
		fault.Candidates = append(fault.Candidates, report.CausePause)
	}
	if lacking, _ := c.Uncovered(all, corrected.Span{From: fault.From(), To: fault.To()}); len(lacking) > 0 {
		fault.Candidates = slices.Compact(append(fault.Candidates, report.CausePause, report.CauseCrash, report.CauseShutdown))
	}
	fault.Claim = c.withUnreached(fault, failures)
	oneEndOnly := func(b *linkFailure) bool { return len(b.witnesses) < 2 }
	fault.Unconfirmed = fault.Value("unreached") == nil && slices.ContainsFunc(failures, oneEndOnly)
	c.add(fault, nodes...)
}

// anyWroteNothing reports whether a node at either end of a failed link logged nothing while it failed. Whatever else
// suggests that the node ran, a pause cannot then be ruled out.
func (c *cut) anyWroteNothing(failures []*linkFailure) bool {
	return slices.ContainsFunc(failures, func(b *linkFailure) bool {
		during := corrected.Span{From: b.First, To: b.Until - threshold.TooLate}
		return during.From < during.To && !(c.Wrote(b.From, during) && c.Wrote(b.To, during))
	})
}

// fault combines link failures into one fault. A partition ends when its first link recovers, because the other links
// only wait for TCP to retry. Any other fault ends with its last link.
func (c *cut) fault(kind report.CauseKind, says claim.Kind, failures []*linkFailure) Fault {
	fault := Fault{Claim: claim.New(says), Cause: kind, recurWindow: flapWindow}
	from, last, back := failures[0].Begun, corrected.Time(0), corrected.Time(timeline.Forever)
	for _, b := range failures {
		from, last = min(from, b.Begun), max(last, b.Until)
		if len(fault.Details) < threshold.MaxNames {
			fault.Details, fault.Lines = append(fault.Details, b.claim()), append(fault.Lines, b.Refs...)
		}
		if !b.Open && (b.confirmed() || kind != report.CausePartition) {
			back = min(back, b.Until)
		}
	}
	if kind != report.CausePartition && back < last {
		back = last
		// The last complaint is no sign of a recovery.
		if slices.ContainsFunc(failures, func(b *linkFailure) bool { return b.Open && b.Until == last }) {
			back = timeline.Forever
		}
	}
	fault.Spans, fault.Basis = estimated(from, min(back, last), back == timeline.Forever), claim.Inferred
	complaint := c.lastComplaint(failures, fault.To())
	switch {
	case c.InRing(failures[0].To):
		// A ring marks a node as down long after the fault begins, and as up soon after it ends. That complaint stands
		// until then.
		span := &fault.Spans[0]
		span.From.Bound, complaint = claim.Noticed, span.To.At
		if !span.Open {
			span.To.Bound = claim.Upper
			fault.Claim = fault.With("lasted", claim.AtLeast(complaint.Sub(from)))
		}
	case fault.Spans[0].Open:
		fault.Spans[0].To.At = max(from, complaint)
		fault.Claim = fault.With("lasted", leastDuration(failures, from, complaint))
	case complaint > fault.To(): // The message that got through shows nothing about the other direction.
		fault.Spans[0].To = claim.Moment{At: complaint, Bound: claim.Lower}
		fault.Claim = fault.With("lasted", claim.AtLeast(complaint.Sub(from)/2))
	case kind == report.CausePartition && crossedOneWayAtOnce(failures, back):
		fault.Spans[0].To.Bound = claim.Lower
		fault.Claim = fault.With("lasted", leastDuration(failures, from, fault.To()))
	default:
		// The network may have healed well before a message next got through, because TCP waits longer after each retry.
		fault.Spans[0].To.Bound = claim.Upper
		fault.Claim = fault.With("lasted", leastDuration(failures, from, fault.To()))
	}
	c.noteLastComplaint(&fault, failures[0].To, complaint)
	if from <= c.Extent(failures[0].To).From { // The logs begin in the middle of the fault.
		fault.Spans[0].From.Bound = claim.Noticed
	}
	if slices.ContainsFunc(failures, func(b *linkFailure) bool { return c.Filtered(b.To) }) {
		// A log with only warnings does not show a recovery, so the fault may have ended earlier.
		fault.Spans[0].From.Bound, fault.Spans[0].To.Bound = claim.Noticed, claim.Upper
	}
	if b := failures[0]; b.Sign == evidence.FailedCall && b.First.Sub(b.Begun) >= threshold.LateReport {
		// Calls had been failing long before the first line about them, so the fault may have begun even earlier.
		fault.Spans[0].From.Bound = claim.Upper
	}
	// A chart draws the fault until a message next got through, so the sentence gives that length too.
	if span := fault.Span(); span.From.Bound == claim.About && span.To.Bound == claim.Upper {
		fault.Claim = fault.With("longest", claim.Length{US: span.Length().US, Bound: claim.About})
	}
	return fault
}

// estimated returns the span of a fault whose start is only estimated from timeouts.
func estimated(from, to corrected.Time, open bool) []claim.Span {
	began := claim.Moment{At: from, Bound: claim.About}
	if open {
		return []claim.Span{claim.Unended(began, to)}
	}
	return []claim.Span{{From: began, To: claim.At(max(from, to))}}
}
